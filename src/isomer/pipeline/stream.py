"""The way from a frame to its alpha, from top to bottom: `_read`, `_draw` and `add_edges`.

Each step takes an iterator and returns one. Files, pipes, shards and cameras share them.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator
from contextlib import closing
from operator import itemgetter
from typing import TYPE_CHECKING

from isomer.flow import Flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.network_input import NetworkInput
from isomer.media import Frame, SegmentedFrame
from isomer.media.bars import mark_bars
from isomer.media.labels import replace_ids
from isomer.media.reading.sampling import chain_frames
from isomer.objects.cropping import crop_frames, restore_maps
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.regions.frame_tracker import track_stream
from isomer.objects.video_objects import add_labels
from isomer.options import SegmenterOptions
from isomer.pipeline.edges.edge_refiner import RefineEdges
from isomer.pipeline.frames.checked_frames import open_capture, validate_frames
from isomer.pipeline.frames.fork_guard import check_process
from isomer.pipeline.frames.still_frames import settle_maps
from isomer.pipeline.loop import MapTask, VideoLoop
from isomer.pipeline.maps.screen import key_screen
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.system.prefetch import prefetch
from isomer.system.timing import timed_items

if TYPE_CHECKING:
    from isomer.pipeline.frames.checked_frames import Frames


class Stream:
    """Gives the frames of a video their maps and edges, one after the other, in memory that does not grow.

    Several threads may use one stream, because all state of a video is in `isomer.pipeline.loop`.

    Raises:
        InputError: The model or the device does not exist, or this process is a fork of one with a stream.
    """

    def __init__(self, options: SegmenterOptions) -> None:
        check_process()
        self._options, self._networks = options, StreamNetworks(options)

    @property
    def tracks(self) -> bool:
        """Whether the tracker draws the objects and gives them their IDs; it never does for a camera."""
        return self._networks.sam is not None

    def segment(
        self, frames: Frames, object_threshold: float | None = None, task: MapTask = MapTask()
    ) -> Generator[SegmentedFrame, None, None]:
        """Yield the frames with their edges, and with `labels` unless the threshold is None; see `draw_maps`."""
        has_objects, is_tracked = object_threshold is not None, self.tracks and not task.is_live
        maps = self.draw_maps(frames, task._replace(has_objects=has_objects, has_flow=has_objects and not is_tracked))
        return self.add_edges(maps, object_threshold, task.is_live)

    def draw_maps(self, frames: Frames, task: MapTask = MapTask()) -> Generator[FrameMaps, None, None]:
        """Yield the maps of a video as results store them. Closing this ends its threads."""
        return self._draw(self._read(frames, task), task)

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        prepared_frames = self._networks.inputs.prepare(self._read(frames))
        return (prepared.network_input for prepared in prepared_frames if prepared.network_input)

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, so that the first frame does not wait for them to compile."""
        if window := self._options.window:
            height, width = (side.stop - side.start for side in window)
        self._networks.warm_up(width, height)

    def _read(self, frames: Frames, task: MapTask = MapTask()) -> Iterator[Frame]:
        """Return the validated frames, or the part of them to segment."""
        check_process()
        validated = timed_items("decode", validate_frames(open_capture(frames)))
        if self._options.bars and not task.is_for_hiding:
            validated = timed_items("cuts", mark_bars(validated, task.pictures, waits=not task.is_live))
        return crop_frames(validated, self._options.window)

    def _draw(self, frames: Iterator[Frame], task: MapTask) -> Generator[FrameMaps, None, None]:
        """Yield the maps of the whole frames, given the parts to segment."""
        first = next(frames)
        frames = chain_frames([first], frames)
        with VideoLoop(self._networks, self._options, task, first) as video:
            del first  # it may be large
            frames = video.read_ahead(frames)
            if task.is_live:
                maps = video.follow(frames)  # the newest map of the main network moves along the flow
            elif self.tracks:
                maps = video.track(frames)  # the main network votes, SAM 2 tracks key frames, the flow fills the rest
            else:
                maps = video.interpolate(frames)  # the main network draws key frames, and the flow fills the rest
            if not task.is_for_hiding:
                maps = map(key_screen, maps)  # before a green or blue screen, color decides the unsure pixels
            maps = settle_maps(maps)  # blank frames are empty, and repeated ones repeat their map
            maps = map(restore_maps, maps)  # from the part back to the whole frame
            if task.has_flow:
                backward = BackwardFlow()
                maps = (item._replace(flow=backward(item.frame, item.starts_shot)) for item in maps)
            yield from video.hand_over(maps)

    def add_edges(
        self,
        stream: Generator[FrameMaps, None, None],
        object_threshold: float | None = None,
        is_live: bool = False,
        wrap: Callable[[RefineEdges], RefineEdges] = lambda refine: refine,
    ) -> Generator[SegmentedFrame, None, None]:
        """Yield the frames of `draw_maps` with alpha at full size, and with labels unless the threshold is None.

        `wrap` may put stored edges in place of computed ones.
        """
        is_tracked, ahead = self.tracks and not is_live, 0 if is_live else min(self._options.ahead, 1)
        refine_edges = wrap(self._networks.edges.start_video(is_tracked))

        def refine(maps: FrameMaps) -> tuple[SegmentedFrame, Flow | None]:
            frame = refine_edges(maps.frame, maps.values, maps.hair)
            frame = frame.replace(starts_shot=True) if maps.starts_shot else frame
            if object_threshold is not None and maps.owners is not None:
                frame = add_labels(frame, replace_ids(maps.to_labels(object_threshold), maps.guesses), object_threshold)
            return frame, maps.flow

        with closing(stream), closing(prefetch(map(refine, stream), ahead)) as segmented:
            if object_threshold is None or is_tracked:
                yield from map(itemgetter(0), segmented)
            else:
                yield from track_stream(segmented, object_threshold)
