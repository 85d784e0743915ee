"""The way from a frame to its alpha. Read `Stream` from top to bottom.

                          ┌─ track ─────────┐
    frames ─▶ read, crop ─┼─ interpolate ───┼─▶ probability maps ─▶ edges ─▶ alpha
                          └─ follow camera ─┘

The networks are slow, so they run only on *key frames*, and the optical flow carries their maps to the frames between
them. The maps are small. Only the edges are drawn at the size of the frame.

Each step takes an iterator and returns one, so frames pass through one by one, and the memory does not grow with the
video. `threads` lets a step work ahead of the next one, and `timed_items` names it for `isomer benchmark`. Neither
changes a result.
"""

from collections.abc import Generator, Iterable, Iterator
from contextlib import closing
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, cast

from isomer.edges.edge_refiner import RefineEdges
from isomer.flow import Flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.network_input import NetworkInput
from isomer.masks import window_size
from isomer.media import Frame, SegmentedFrame
from isomer.media.bars import mark_bars
from isomer.media.labels import replace_ids
from isomer.media.reading.sampling import chain_frames
from isomer.objects.cropping import crop_frames, restore_maps
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.regions.frame_tracker import track_stream
from isomer.objects.video_objects import add_labels
from isomer.options import SegmenterOptions
from isomer.pipeline.frames.checked_frames import CheckedFrames, can_read_ahead, open_capture, validate_frames
from isomer.pipeline.frames.fork_guard import check_process
from isomer.pipeline.frames.seeking import KeptFrames, SeekingVideo
from isomer.pipeline.frames.shot_list import ShotList
from isomer.pipeline.frames.still_frames import settle_maps
from isomer.pipeline.frames.video_threads import VideoThreads
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.interpolated_frames import interpolate_frames
from isomer.pipeline.maps.key_intervals import group_by_key_frame
from isomer.pipeline.maps.live_frames import follow_live
from isomer.pipeline.maps.main_maps import LivePredictor, predict_key_frames
from isomer.pipeline.maps.median import take_medians
from isomer.pipeline.maps.ropes import ROPES_REACH, add_ropes
from isomer.pipeline.maps.screen import key_screen
from isomer.pipeline.maps.smoothing import smooth
from isomer.pipeline.maps.tracked_frames import TrackedVideo
from isomer.pipeline.resuming import skip_to_anchor_before, skip_to_second_anchor
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.storage.notes import SHOTS
from isomer.system.prefetch import prefetch
from isomer.system.steps import CUTTING, count_items, guess_count, plan_frames
from isomer.system.timing import timed, timed_items

if TYPE_CHECKING:
    from isomer.pipeline.frames.checked_frames import AnyFrame, Frames
    from isomer.storage.stored_edges import StoredEdges


class Stream:
    """Gives the frames of a video their maps and edges. Files, pipes, shards and cameras all go this way.

    It has the networks, but no state of a video, so several threads may use one stream.

    Raises:
        InputError: The model or the device does not exist, or this process is a fork of one with a stream.
    """

    def __init__(self, options: SegmenterOptions) -> None:
        check_process()
        self._options = options
        self._networks = StreamNetworks(options)

    @property
    def tracks(self) -> bool:
        """Whether the tracker draws the objects and gives them their IDs; it never does for a camera."""
        return self._networks.sam is not None

    def segment(
        self, frames: Frames, object_threshold: float | None = None, task: MapTask = MapTask()
    ) -> Generator[SegmentedFrame]:
        """Yield the frames with their alpha, and with `labels` unless the threshold is None.

        This is the whole way. The store calls its two halves itself, and keeps the maps between them.
        """
        if object_threshold is not None:
            is_tracked = self.tracks and not task.is_live
            # Without the tracker, the regions of the maps get their IDs along the flow.
            task = task._replace(has_objects=True, has_flow=not is_tracked)
        maps = self.draw_maps(frames, task)
        return self.add_edges(maps, object_threshold, task)

    def draw_maps(self, frames: Frames, task: MapTask = MapTask()) -> Generator[FrameMaps]:
        """Yield the probability maps of a video, as results store them. Closing this ends its threads."""
        parts = self._read(frames, task)  # outside of the generator, so that a wrong argument is refused at once
        return self._draw(frames, parts, task)

    def _read(self, frames: Frames, task: MapTask) -> Iterator[Frame]:
        """Return the part of each frame that the networks get: the picture inside of its bars and the user's crop."""
        check_process()
        decoded = timed_items("decode", validate_frames(open_capture(frames)))
        # Bars are only a guess, and a wrong one would leave visible what is to be hidden.
        if self._options.bars and not task.is_for_hiding:
            decoded = timed_items("cuts", mark_bars(decoded, task.pictures, waits=not task.is_live))
        return crop_frames(decoded, self._options.window)

    def _draw(self, video: Frames, frames: Iterator[Frame], task: MapTask) -> Generator[FrameMaps]:
        """Yield the maps of the whole frames of a video, given the parts of `_read`."""
        first_frame = next(frames)
        frames = chain_frames([first_frame], frames)
        with VideoThreads(self._options, task, first_frame) as threads:
            del first_frame  # it may be large

            if task.is_live:
                maps = self._follow_camera(threads.read_ahead(frames), task, threads)
            elif self.tracks:
                maps = self._track(video, frames, task, threads)
            else:
                maps = self._interpolate(threads.read_ahead(frames), task, threads)

            # Before a green or blue screen, color decides the unsure pixels. Like bars, a screen is only a guess.
            if not task.is_for_hiding:
                maps = map(key_screen, maps)

            # A blank frame has no object, and the outline must not move in a frame that repeats the one before.
            maps = settle_maps(maps)

            # Put the map of the cropped picture back in its place.
            maps = map(restore_maps, maps)

            if task.has_flow:
                maps = map(partial(_add_flow, BackwardFlow()), maps)
            yield from threads.hand_over(maps)

    def _track(
        self, video: Frames, frames: Iterator[Frame], task: MapTask, threads: VideoThreads
    ) -> Iterator[FrameMaps]:
        """Return the maps of the usual way: the main network votes for objects, and SAM 2 draws them."""
        preset, tracked = self._networks.preset, TrackedVideo(self._networks, task, threads)
        first = max(task.start - (ROPES_REACH if preset.has_ropes else 1), 0)  # the last two steps need earlier maps

        # A file is read once for its cuts, so that each shot can be judged as a whole. Most have none, so their
        # anchors are known, and need no reading of their own.
        if can_read_ahead(video) or task.choose_objects:
            kept, anchors = KeptFrames(threads), tracked.expect_anchors(guess_count(video) or 0)
            shots = _list_shots(video, kept.pick(threads.prefetch(frames), anchors), task)
            checked = video if isinstance(video, CheckedFrames) else CheckedFrames(cast("Iterable[AnyFrame]", video))
            maps = tracked.draw_file(SeekingVideo(checked, shots, self._options.window, threads, kept), shots, first)
        else:
            maps = tracked.draw_arriving(threads.read_ahead(frames))

        # A part that comes or goes for a single frame is flicker.
        if not task.is_for_hiding:
            maps = take_medians(maps)

        # Taut ropes and rods are thinner than a pixel of SAM 2's masks.
        if preset.has_ropes:
            maps = add_ropes(threads.prefetch(maps), first)

        return islice(map(threads.fetch_frame_of, maps), task.start - first, None)

    def _interpolate(self, frames: Iterator[Frame], task: MapTask, threads: VideoThreads) -> Iterator[FrameMaps]:
        """Return the maps of the fast way, without the tracker: the main network draws the key frames itself."""
        networks = self._networks
        preset = networks.preset

        # Find the cuts, select the key frames by the amount of motion, and give each an image of its optical flow.
        prepared_frames = timed_items("cuts", networks.inputs.prepare(frames))
        if task.start:
            prepared_frames = skip_to_anchor_before(prepared_frames, task)

        # Estimate the flow between neighboring key frames, and from the frames between them to both.
        matcher = None
        if preset.smoothing or preset.detail or preset.key_interval > 1:
            matcher = KeyFrameMatcher(preset.size)
        key_frames = threads.match_ahead(timed_items("matching", group_by_key_frame(prepared_frames, matcher)))

        # The main network makes other errors in each frame, so an average along the flow flickers less.
        key_maps = predict_key_frames(key_frames, networks)
        if preset.smoothing:
            key_maps = smooth(key_maps, preset.smoothing)
        key_maps = threads.prefetch(key_maps)
        if task.start:
            key_maps = skip_to_second_anchor(key_maps)

        # Keep the main object, add its limbs and gaps, and fill in the frames between the key frames.
        return interpolate_frames(
            key_maps, networks.detail, task.has_objects, threads.fetch, preset.has_faint_bystanders
        )

    def _follow_camera(self, frames: Iterator[Frame], task: MapTask, threads: VideoThreads) -> Iterator[FrameMaps]:
        """Return the maps of the live way, which cannot wait for the next key frame.

        The networks work beside the camera, and each frame gets their newest map, moved along the flow.
        """
        predictor = LivePredictor(self._networks, task)
        matcher = KeyFrameMatcher(self._networks.preset.size)
        maps = follow_live(frames, predictor, matcher, self._options.max_step, covers_changes=task.is_for_hiding)
        threads.callback(maps.close)
        return map(predictor.add_hair, maps)

    def add_edges(
        self,
        maps: Generator[FrameMaps],
        object_threshold: float | None = None,
        task: MapTask = MapTask(),
        stored_edges: StoredEdges | None = None,
    ) -> Generator[SegmentedFrame]:
        """Yield the frames of `draw_maps` with alpha at full size, and with labels unless the threshold is None."""
        is_tracked = self.tracks and not task.is_live

        # A small network estimates alpha in tiles along the outline, unless an earlier run has stored it.
        refine_edges = self._networks.edges.start_video(is_generous=task.is_for_hiding)
        if stored_edges:
            refine_edges = stored_edges.wrap(refine_edges)
        refined = map(partial(_refine_frame, refine_edges, object_threshold), maps)

        ahead = 0 if task.is_live else min(self._options.ahead, 1)  # frames with alpha are large
        with closing(maps), closing(prefetch(refined, ahead)) as frames_with_flow:
            if object_threshold is not None and not is_tracked:
                yield from track_stream(frames_with_flow, object_threshold)
                return
            for frame, _ in frames_with_flow:
                yield frame
                del frame  # it need not stay while the next one is computed

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        prepared_frames = self._networks.inputs.prepare(self._read(frames, MapTask()))
        return (prepared.network_input for prepared in prepared_frames if prepared.network_input)

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, so that the first frame does not wait for them to compile."""
        if self._options.window:
            width, height = window_size(self._options.window)
        self._networks.warm_up(width, height)


def _list_shots(video: Frames, frames: Iterator[Frame], task: MapTask) -> ShotList:
    """Return the shots of a video from the notes, or else by reading the frames."""
    if note := task.notes.read(SHOTS):
        return ShotList.from_bytes(note)
    plan_frames(CUTTING, video)
    with timed("cuts"):
        # A chosen object is sought after a white flash too.
        shots = ShotList.read(count_items(CUTTING, frames), ends_at_blank=task.search.point is None)
    task.notes.write(SHOTS, shots.to_bytes())
    return shots


def _add_flow(estimate_flow: BackwardFlow, maps: FrameMaps) -> FrameMaps:
    return maps._replace(flow=estimate_flow(maps.frame, maps.starts_shot))


def _refine_frame(
    refine_edges: RefineEdges, object_threshold: float | None, maps: FrameMaps
) -> tuple[SegmentedFrame, Flow | None]:
    """Return a frame with its alpha and the tracker's IDs, and its flow to the frame before."""
    frame = refine_edges(maps.frame, maps.values, maps.hair)
    if maps.starts_shot:
        frame = frame.replace(starts_shot=True)
    if object_threshold is not None and maps.owners is not None:
        # An object that is probably an earlier one gets the ID of that.
        labels = replace_ids(maps.to_labels(object_threshold), maps.guesses)
        frame = add_labels(frame, labels, object_threshold)
    return frame, maps.flow
