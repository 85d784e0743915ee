"""The chain of the stream's stages."""

from __future__ import annotations

import math
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import Executor
from contextlib import closing
from functools import partial
from itertools import starmap
from operator import itemgetter
from typing import TYPE_CHECKING

import numpy as np

from isomer.flow import ANCHOR_INTERVAL, Flow, create_flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.masks import Probability
from isomer.media import Frame, SegmentedFrame
from isomer.media.frame import HD_FRAME, LARGE_FRAME
from isomer.media.reading.sampling import chain_frames
from isomer.networks.detector import try_detector
from isomer.networks.sam2 import Sam2, load_sam2
from isomer.objects.detail import DetailRefiner
from isomer.objects.tracker import track_stream
from isomer.objects.video_objects import add_labels
from isomer.options import MIN_APPEARANCE, SegmenterOptions, parse_crop
from isomer.prefetch import Stages, prefetch
from isomer.runtime import Backend, Runtime, create_backend
from isomer.runtime.machine import usable_cores
from isomer.segment.appearance_features import load_appearance_network
from isomer.segment.cropping import WholeBackwardFlow, crop_frames, restore_maps
from isomer.segment.edges import EdgeRefiner
from isomer.segment.faint_objects import add_faint_objects
from isomer.segment.fork_guard import check_process
from isomer.segment.frame_maps import fill_frames
from isomer.segment.frames import open_capture, validate_frames
from isomer.segment.inference import BatchRunner
from isomer.segment.key_frames import FrameMaps, KeyFrame, group_by_key_frame
from isomer.segment.live import Request, follow_live
from isomer.segment.main_object import keep_main_object
from isomer.segment.memory import Memory
from isomer.segment.network_input import InputBuilder, NetworkInput, PreparedFrame
from isomer.segment.parking import FrameParking
from isomer.segment.smoothing import smooth
from isomer.segment.still_frames import settle_maps
from isomer.segment.tracked_detail import TrackedDetail
from isomer.segment.tracked_frames import track_frames
from isomer.spool import probability_to_uint8
from isomer.timing import timed_items
from isomer.tracking.named import Search
from isomer.tracking.rules import TRACKING

if TYPE_CHECKING:
    from isomer.segment.frames import Frames


class Stream:
    """Gives the frames of a video their maps and edges, one after the other, in memory that does not grow.

    Several threads may use one stream; it processes one video at a time.

    Raises:
        InputError: The model or the device does not exist, or this process is a fork of one with a stream.
    """

    def __init__(self, options: SegmenterOptions) -> None:
        check_process()
        backend = options.backend
        preset = options.preset_values
        runtime = Runtime.from_options(options)
        self._backend: Backend
        if isinstance(backend, str):
            # Beside other networks it leaves them cores: threads that wait for a busy one waste their own.
            threads = max(usable_cores() // 2, 1) if preset.detail or preset.appearance else None
            self._backend = create_backend(preset.model, backend, options.device, 1, preset.precision, threads)
        else:  # it runs the main network only
            self._backend = backend
        estimator = create_flow(preset.flow, runtime) if isinstance(preset.flow, str) else preset.flow
        self._inputs = InputBuilder(estimator, preset, self._backend.stride, options.max_step)
        self._runner = BatchRunner(self._backend, options.batch, preset.views)
        self._compute_appearance = None
        if preset.appearance:
            side = max(min(preset.appearance, preset.size), MIN_APPEARANCE)  # it reads the input of the main network
            self._compute_appearance = load_appearance_network(runtime, side)
        self._refiner = DetailRefiner(preset.detail, runtime, preset.detail_network)
        self._sam = load_sam2(runtime) if preset.tracking else None
        is_best = preset.tracking > 0 and options.quality == "best"
        self._detect = try_detector(runtime, "quality best") if is_best else None
        self._tracked_detail = TrackedDetail(self._refiner, TRACKING.key_detail if is_best else 0)
        self._memories = TRACKING.best_memories if is_best else 1
        self._preset, self._max_step = preset, options.max_step
        self._window = None if options.crop is None else parse_crop(str(options.crop))
        self._refine_edges = {
            is_tracked: EdgeRefiner(options.edges, runtime, self._window, is_tracked=is_tracked)
            for is_tracked in (False, True)  # live frames are never tracked; each loads its network when it is used
        }
        self._takes_small_frames = isinstance(preset.flow, str)  # the estimators of users may need all pixels
        self._ahead = options.ahead

    @property
    def tracks(self) -> bool:
        """Whether the tracker draws the objects and gives them their IDs."""
        return self._sam is not None

    def segment(self, frames: Frames, object_threshold: float | None = None) -> Generator[SegmentedFrame, None, None]:
        """Yield the segmented frames, with `labels` unless the threshold is None. Closing this ends its threads."""
        has_objects = object_threshold is not None
        stream = self.predict_maps(frames, flow=has_objects and not self.tracks, bystanders=has_objects)
        return self._segment(stream, object_threshold, min(self._ahead, 1), is_tracked=self.tracks)

    def follow(self, frames: Frames, object_threshold: float | None = None) -> Generator[SegmentedFrame, None, None]:
        """Yield the same without delay, with the networks' newest result; see `isomer.segment.live`."""
        check_process()
        stream = self._predict_live(self._read(frames), object_threshold is not None)
        return self._segment(stream, object_threshold, ahead=0, is_tracked=False)

    def predict_maps(
        self,
        frames: Frames,
        *,
        flow: bool = True,
        bystanders: bool = True,
        first_position: int = 0,
        search: Search = Search(),
    ) -> Generator[FrameMaps, None, None]:
        """Yield the maps of a video as results store them.

        Args:
            frames: Frames in order.
            flow: Whether to estimate the flow to the frame before.
            bystanders: Whether to draw all objects too, not only the main ones.
            first_position: Position of the first frame in the video, for a shard.
            search: What the detector has found, for a stream that tracks.
        """
        check_process()
        return self._predict(self._read(frames), flow, bystanders, first_position, search)

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        check_process()
        prepared_frames = self._inputs.prepare(self._read(frames))
        return (prepared.network_input for prepared in prepared_frames if prepared.network_input)

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, so that the first frame does not wait for them to compile."""
        if self._window is not None:
            width, height = (side.stop - side.start for side in reversed(self._window))
        self._runner.warm_up(*self._inputs.network_size(width, height))
        self._refiner.warm_up()
        self._refine_edges[self.tracks].warm_up()
        if self._compute_appearance:
            blank = np.zeros((*self._inputs.network_size(width, height)[::-1], 3), np.uint8)
            self._compute_appearance(blank, blank)

    def _read(self, frames: Frames) -> Iterator[Frame]:
        """Return the validated frames, or the part of them to segment."""
        validated = timed_items("decode", validate_frames(open_capture(frames)))
        return validated if self._window is None else crop_frames(validated, self._window)

    def _segment(
        self, stream: Generator[FrameMaps, None, None], object_threshold: float | None, ahead: int, is_tracked: bool
    ) -> Generator[SegmentedFrame, None, None]:
        refine_edges = self._refine_edges[is_tracked].start_video()

        def refine(maps: FrameMaps) -> tuple[SegmentedFrame, Flow | None]:
            frame = refine_edges(maps.frame, maps.values)
            if object_threshold is not None and maps.owners is not None:
                frame = add_labels(frame, maps.to_labels(object_threshold), object_threshold)
            return frame, maps.flow

        with closing(stream), closing(prefetch(map(refine, stream), ahead)) as segmented:
            if object_threshold is None or is_tracked:
                yield from map(itemgetter(0), segmented)
            else:
                yield from track_stream(segmented, object_threshold)

    def _predict_live(self, frames: Iterator[Frame], objects: bool) -> Generator[FrameMaps, None, None]:
        memory, age = Memory(self._compute_appearance, self._preset.key_interval), 0
        backward_flow = self._create_backward_flow()
        last: Probability | None = None

        def predict(request: Request) -> Probability:
            nonlocal age, last
            frame, earlier, backward, distance = request
            age = age + distance if backward and age + distance < ANCHOR_INTERVAL else 0
            inputs = self._inputs.create_input(frame, earlier)
            rough = memory.update(
                inputs, lambda: self._runner.predict([inputs])[0], backward if age else None, distance
            )
            neighbors = [backward] if backward else []
            if objects and self._preset.has_faint_bystanders:
                rough = add_faint_objects(rough)
            known = [(last, backward)] if backward and age and last is not None else []
            last = self._refiner(frame.decoded, rough if objects else keep_main_object(rough), neighbors, known)
            return last

        def to_maps(frame: Frame, probability: Probability, starts_shot: bool) -> FrameMaps:
            values = probability_to_uint8(probability)
            return FrameMaps(frame, values, values, backward_flow(frame, starts_shot) if objects else None)

        with closing(follow_live(frames, predict, KeyFrameMatcher(self._preset.size), self._max_step)) as followed:
            yield from self._restore(settle_maps(starmap(to_maps, followed)))

    def _restore(self, stream: Iterator[FrameMaps]) -> Iterator[FrameMaps]:
        """Return the maps of whole frames."""
        return stream if self._window is None else map(partial(restore_maps, window=self._window), stream)

    def _predict(
        self, frames: Iterator[Frame], needs_flow: bool, bystanders: bool, first_position: int, search: Search
    ) -> Generator[FrameMaps, None, None]:
        first = next(frames)
        pixels = math.prod(first.size)
        ahead = (self._ahead + 1) // 2 if pixels > HD_FRAME else self._ahead  # a key frame holds the frames before it
        with Stages(ahead) as stages:
            frames, executor = chain_frames([first], frames), stages.add_executor()
            fetch: Callable[[Frame], Frame] = Frame.replace
            del first
            if pixels > LARGE_FRAME and self._takes_small_frames:
                parking = stages.enter_context(closing(FrameParking(self._preset.size)))
                frames, fetch = map(parking.park, frames), parking.fetch
            elif pixels > LARGE_FRAME:
                stages.ahead = 0
            frames = stages.prefetch(frames, min(self._ahead, 1) if pixels > LARGE_FRAME else self._ahead)
            prepared = self._inputs.prepare(frames)
            if self._sam:
                maps = self._track(self._sam, stages.prefetch(prepared), executor, bystanders, first_position, search)
                maps = (item._replace(frame=fetch(item.frame)) for item in maps)
                maps = self._add_flow(maps) if needs_flow else maps
            else:
                key_frames = self._group(prepared, needs_flow)
                if pixels <= HD_FRAME or usable_cores() > 2:  # else one more thread would only hold more frames
                    key_frames = stages.prefetch(key_frames)
                smoothed = stages.prefetch(self._run(key_frames, executor))
                maps = fill_frames(smoothed, self._refiner, bystanders, fetch, self._preset.has_faint_bystanders)
            maps = self._restore(settle_maps(maps))
            yield from stages.prefetch(maps, min(self._ahead, 1) if pixels > LARGE_FRAME else 2 * self._ahead)

    def _track(
        self,
        sam: Sam2,
        frames: Iterable[PreparedFrame],
        executor: Executor | None,
        bystanders: bool,
        start: int,
        search: Search,
    ) -> Iterator[FrameMaps]:
        memory = Memory(self._compute_appearance, self._preset.key_interval, executor)

        def propose(prepared: PreparedFrame, earlier: Frame) -> Probability:
            if not search.has_votes:
                return np.zeros((1, 1), np.float32)
            inputs = prepared.network_input or self._inputs.create_input(prepared.frame, earlier)
            return memory.update(inputs, lambda: self._runner.predict([inputs])[0], backward=None, frames=0)

        search = search._replace(detect=self._detect)
        frames, detail = timed_items("cuts", iter(frames)), self._tracked_detail
        maps = track_frames(
            frames,
            propose,
            sam,
            detail,
            self._preset,
            has_objects=bystanders,
            first_position=start,
            search=search,
            memories=self._memories,
        )
        return timed_items("tracking", maps)

    def _add_flow(self, stream: Iterable[FrameMaps]) -> Iterator[FrameMaps]:
        backward_flow = self._create_backward_flow()
        return (maps._replace(flow=backward_flow(maps.frame, maps.starts_shot)) for maps in stream)

    def _create_backward_flow(self) -> BackwardFlow:
        return BackwardFlow() if self._window is None else WholeBackwardFlow()

    def _group(self, frames: Iterable[PreparedFrame], needs_flow: bool) -> Iterator[KeyFrame]:
        preset = self._preset
        needs_matches = preset.smoothing or preset.key_interval > 1 or preset.appearance or preset.detail
        matcher = KeyFrameMatcher(preset.size) if needs_matches else None
        backward_flow = self._create_backward_flow()
        frames = timed_items("cuts", iter(frames))
        return timed_items("matching", group_by_key_frame(frames, matcher, backward_flow if needs_flow else None))

    def _run(self, key_frames: Iterator[KeyFrame], executor: Executor | None) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the key frames with their smoothed probability maps."""
        memory = Memory(self._compute_appearance, self._preset.key_interval, executor)

        def update(key_frame: KeyFrame, predict: Callable[[], Probability]) -> tuple[KeyFrame, Probability]:
            assert key_frame.network_input is not None
            backward = key_frame.interval.backward if key_frame.interval and not key_frame.is_anchor else None
            probability = memory.update(key_frame.network_input, predict, backward, len(key_frame.flows))
            return key_frame, probability

        maps = starmap(update, self._runner.run(key_frames))
        return smooth(maps, self._preset.smoothing) if self._preset.smoothing else maps
