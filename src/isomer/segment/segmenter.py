"""Segment a stream of frames."""

from __future__ import annotations

import math
import warnings
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from concurrent.futures import Executor
from contextlib import closing
from functools import partial
from itertools import starmap
from operator import itemgetter
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

import numpy as np

from isomer.errors import InputError
from isomer.flow import ANCHOR_INTERVAL, FlowEstimator, create_flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.masks import Probability
from isomer.media import Frame, SegmentedFrame
from isomer.media.frame import HD_FRAME, LARGE_FRAME
from isomer.media.reading.sampling import chain_frames
from isomer.objects.detail import DetailRefiner
from isomer.objects.tracker import track_stream
from isomer.option_group import document_options, get_options
from isomer.options import MIN_APPEARANCE, SegmenterOptions, VideoOptions, parse_crop
from isomer.prefetch import Stages, prefetch
from isomer.runtime import Backend, Runtime, create_backend
from isomer.runtime.machine import usable_cores
from isomer.segment.appearance_features import load_appearance_network
from isomer.segment.cropping import WholeBackwardFlow, crop_frames, restore_maps
from isomer.segment.edges import EdgeRefiner
from isomer.segment.first_pass import FirstPass
from isomer.segment.fork_guard import check_process
from isomer.segment.frame_maps import fill_frames
from isomer.segment.frames import open_capture, validate_frames
from isomer.segment.inference import BatchRunner
from isomer.segment.key_frames import FrameMaps, KeyFrame, Prediction, group_by_key_frame
from isomer.segment.live import Request, follow_live
from isomer.segment.main_object import keep_main_object
from isomer.segment.memory import Memory
from isomer.segment.network_input import InputBuilder, NetworkInput, PreparedFrame
from isomer.segment.parking import FrameParking
from isomer.segment.smoothing import add_next, smooth
from isomer.segment.still_frames import settle_maps
from isomer.spool import probability_to_uint8
from isomer.timing import timed_items

if TYPE_CHECKING:
    from isomer.model.network import Isomer  # importing PyTorch takes longer than OpenVINO's first mask
    from isomer.segment.frames import AnyFrame, Frames

_Item = TypeVar("_Item")
_Converted = TypeVar("_Converted")


@document_options(SegmenterOptions)
class Segmenter:
    """Segment the main object of a video, frame by frame.

    Several threads may use one segmenter; it processes one video at a time. It does not work in a forked process.

    Args:
        options: see `isomer.options.SegmenterOptions`, a keyword each.

    Raises:
        InputError: The model or the device does not exist, an option is invalid, or this process is a fork of one with
            a segmenter.
    """

    def __init__(
        self,
        model: str | Path | Isomer | None = SegmenterOptions.model,
        *,
        quality: str = SegmenterOptions.quality,
        size: int | None = SegmenterOptions.size,
        backend: str | Backend = SegmenterOptions.backend,
        device: str = SegmenterOptions.device,
        flow: str | FlowEstimator | None = SegmenterOptions.flow,
        max_step: int = SegmenterOptions.max_step,
        key_interval: int | None = SegmenterOptions.key_interval,
        views: int | None = SegmenterOptions.views,
        smoothing: float | None = SegmenterOptions.smoothing,
        passes: int | None = SegmenterOptions.passes,
        detail: int | None = SegmenterOptions.detail,
        appearance: int | None = SegmenterOptions.appearance,
        precision: str | None = SegmenterOptions.precision,
        edges: str = SegmenterOptions.edges,
        crop: str | Sequence[int] | None = SegmenterOptions.crop,
        batch: int = SegmenterOptions.batch,
        ahead: int = SegmenterOptions.ahead,
    ):
        options = SegmenterOptions.from_dict(locals())
        check_process()
        preset = options.preset_values
        self.runtime = Runtime.from_options(options)
        if isinstance(backend, str):
            # Beside other networks it leaves them cores: threads that wait for a busy one waste their own.
            threads = max(usable_cores() // 2, 1) if preset.detail or preset.appearance else None
            self._backend = create_backend(preset.model, backend, device, 1, preset.precision, threads)
        else:  # it runs the main network only
            self._backend = backend
        estimator = create_flow(preset.flow, self.runtime) if isinstance(preset.flow, str) else preset.flow
        self._inputs = InputBuilder(estimator, preset, self._backend.stride, max_step)
        self._runner = BatchRunner(self._backend, batch, preset.views)
        self._compute_appearance = None
        if preset.appearance:
            side = max(min(preset.appearance, preset.size), MIN_APPEARANCE)  # it reads the input of the main network
            self._compute_appearance = load_appearance_network(self.runtime, side)
        self._refiner = DetailRefiner(preset.detail, self.runtime)
        self._preset = preset
        self._window = None if crop is None else parse_crop(str(crop))
        self._refine_edges = EdgeRefiner(edges, self.runtime, self._window)
        self._takes_small_frames = isinstance(preset.flow, str)  # the estimators of users may need all pixels
        self._ahead = ahead

    def __call__(self, frames: Frames, object_threshold: float | None = None) -> Generator[SegmentedFrame, None, None]:
        """Yield the segmented frames of a video. Closing the stream ends its threads.

        Args:
            frames: At least two `Frame`s, RGB images, uint8 [H, W, 3], or Pillow images, in order and of one size; or
                an OpenCV capture. Images are copied. They are read in another thread unless `ahead` is 0, and once
                for each of `passes`.
            object_threshold: Minimum probability of an object, in (0, 1), to track objects and set `labels`; None to
                track none.

        Raises:
            InputError: The frames or the threshold are invalid, the frames cannot be read again, or this process is a
                fork. An invalid later frame raises when it is reached.
        """
        has_objects = _check_threshold(object_threshold)
        stream = self.predict_stored_maps(frames, flow=has_objects, bystanders=has_objects)
        return self._segment(stream, object_threshold, min(self._ahead, 1))

    def live(self, frames: Frames, object_threshold: float | None = None) -> Generator[SegmentedFrame, None, None]:
        """Yield each frame of a camera at once, with the networks' newest result, moved along the flow.

        The networks run in another thread and skip frames, so fast limbs can lag and two runs differ. The arguments
        are those of a call of the segmenter. `max_step`, `smoothing`, `passes`, `batch` and `ahead` have no effect.
        """
        check_process()
        stream = self._predict_live(self._read(open_capture(frames)), _check_threshold(object_threshold))
        return self._segment(stream, object_threshold, ahead=0)

    def predict_stored_maps(
        self, frames: Frames, *, flow: bool = True, bystanders: bool = True
    ) -> Generator[FrameMaps, None, None]:
        """Yield the maps of a video as `isomer.results.Results` stores them.

        Args:
            frames: Frames as for a call of the segmenter.
            flow: Whether to estimate the flow to the frame before.
            bystanders: Whether to refine the map of all objects too.
        """
        check_process()
        return self._predict(self._open_passes(frames), flow, bystanders)

    def predict_maps(self, frames: Frames, *, flow: bool = True) -> Generator[Prediction, None, None]:
        """Yield the probability maps of all objects before they are resized; see `predict_stored_maps`."""
        return _convert(FrameMaps.to_prediction, self.predict_stored_maps(frames, flow=flow))

    def predict(self, frames: Frames) -> Generator[tuple[Frame, Probability], None, None]:
        """Yield (frame, probability map); deprecated, a call of the segmenter returns both."""
        warnings.warn("Segmenter.predict: deprecated; use segmenter(frames)", DeprecationWarning, stacklevel=2)
        return _convert(lambda frame: (frame, frame.probability), self(frames))

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        check_process()
        prepared_frames = self._inputs.prepare(self._read(open_capture(frames)))
        return (prepared.network_input for prepared in prepared_frames if prepared.network_input)

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, so that the first frame does not wait for them to compile."""
        if self._window is not None:
            width, height = (side.stop - side.start for side in reversed(self._window))
        self._runner.warm_up(*self._inputs.network_size(width, height))
        self._refiner.warm_up()
        self._refine_edges.warm_up()
        if self._compute_appearance:
            blank = np.zeros((*self._inputs.network_size(width, height)[::-1], 3), np.uint8)
            self._compute_appearance(blank, blank)

    def _open_passes(self, frames: Frames) -> list[Iterator[Frame]]:
        """Return the frames of each pass."""
        frames, passes = open_capture(frames), self._preset.passes
        if passes > 1 and isinstance(frames, Iterator):
            times = "twice" if passes == 2 else "three times"
            raise InputError(
                f"frames: passes={passes} reads them {times}; pass a list or isomer.media.open_frames(path)"
            )
        return [self._read(frames) for _ in range(passes)]

    def _read(self, frames: Iterable[AnyFrame]) -> Iterator[Frame]:
        """Return the validated frames, or the part of them to segment."""
        validated = timed_items("decode", validate_frames(frames))
        return validated if self._window is None else crop_frames(validated, self._window)

    def _segment(
        self, stream: Generator[FrameMaps, None, None], object_threshold: float | None, ahead: int
    ) -> Generator[SegmentedFrame, None, None]:
        refine_edges = self._refine_edges.start_video()
        refined = ((refine_edges(maps.frame, maps.values), maps.flow) for maps in stream)
        with closing(stream), closing(prefetch(refined, ahead)) as segmented:
            if object_threshold is None:
                yield from map(itemgetter(0), segmented)
            else:
                yield from track_stream(segmented, object_threshold)

    def _predict_live(self, frames: Iterator[Frame], objects: bool) -> Generator[FrameMaps, None, None]:
        memory, age = Memory(self._compute_appearance, self._preset.key_interval), 0
        backward_flow = BackwardFlow() if self._window is None else WholeBackwardFlow()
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
            known = [(last, backward)] if backward and age and last is not None else []
            last = self._refiner(frame.decoded, rough if objects else keep_main_object(rough), neighbors, known)
            return last

        def to_maps(frame: Frame, probability: Probability, starts_shot: bool) -> FrameMaps:
            values = probability_to_uint8(probability)
            return FrameMaps(frame, values, values, backward_flow(frame, starts_shot) if objects else None)

        with closing(follow_live(frames, predict, KeyFrameMatcher(self._preset.size))) as followed:
            yield from self._restore(settle_maps(starmap(to_maps, followed)))

    def _restore(self, stream: Iterator[FrameMaps]) -> Iterator[FrameMaps]:
        """Return the maps of whole frames."""
        return stream if self._window is None else map(partial(restore_maps, window=self._window), stream)

    def _predict(
        self, passes: list[Iterator[Frame]], needs_flow: bool, bystanders: bool
    ) -> Generator[FrameMaps, None, None]:
        frames = passes[0]
        first = next(frames)
        pixels = math.prod(first.size)
        ahead = (self._ahead + 1) // 2 if pixels > HD_FRAME else self._ahead  # a key frame holds the frames before it
        with Stages(ahead) as stages:
            frames, executor = chain_frames([first], frames), stages.add_executor()
            fetch: Callable[[Frame], Frame] = Frame.replace
            del first
            if pixels > LARGE_FRAME and len(passes) == 1 and self._takes_small_frames:  # SAM 2 needs all pixels
                parking = stages.enter_context(closing(FrameParking(self._preset.size)))
                frames, fetch = map(parking.park, frames), parking.fetch
            elif pixels > LARGE_FRAME:
                stages.ahead = 0
            frames = stages.prefetch(frames, min(self._ahead, 1) if pixels > LARGE_FRAME else self._ahead)
            if len(passes) == 1:
                key_frames = self._group(self._inputs.prepare(frames), needs_flow)
                if pixels <= HD_FRAME or usable_cores() > 2:  # else one more thread would only hold more frames
                    key_frames = stages.prefetch(key_frames)
                key_maps = stages.prefetch(self._run(key_frames, executor))
            else:
                first_pass = stages.enter_context(FirstPass())
                with Stages(stages.ahead) as first_stages:
                    recorded = first_pass.record(self._inputs.prepare(frames))
                    key_frames = first_stages.prefetch(self._group(recorded, needs_flow=False))
                    first_pass.learn(first_stages.prefetch(self._run(key_frames, executor, first_pass)))
                is_redrawn = len(passes) == 3
                stored = first_pass.redrawn_maps(passes[1], self.runtime) if is_redrawn else first_pass.cleaned_maps()
                key_frames = stages.prefetch(self._group(first_pass.replay(stages.prefetch(passes[-1])), needs_flow))
                key_maps = map(itemgetter(0, 1), add_next(zip(key_frames, stored, strict=True)))
            maps = self._restore(settle_maps(fill_frames(key_maps, self._refiner, bystanders, fetch)))
            yield from stages.prefetch(maps, min(self._ahead, 1) if pixels > LARGE_FRAME else 2 * self._ahead)

    def _group(self, frames: Iterable[PreparedFrame], needs_flow: bool) -> Iterator[KeyFrame]:
        preset = self._preset
        needs_matches = preset.smoothing or preset.key_interval > 1 or preset.appearance or preset.detail
        matcher = KeyFrameMatcher(preset.size) if needs_matches else None
        backward_flow = BackwardFlow() if self._window is None else WholeBackwardFlow()
        frames = timed_items("cuts", iter(frames))
        return timed_items("matching", group_by_key_frame(frames, matcher, backward_flow if needs_flow else None))

    def _run(
        self, key_frames: Iterator[KeyFrame], executor: Executor | None, first_pass: FirstPass | None = None
    ) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the key frames with their smoothed probability maps."""
        memory = Memory(self._compute_appearance, self._preset.key_interval, executor)

        def update(key_frame: KeyFrame, predict: Callable[[], Probability]) -> tuple[KeyFrame, Probability]:
            assert key_frame.network_input is not None
            backward = key_frame.interval.backward if key_frame.interval and not key_frame.is_anchor else None
            probability = memory.update(key_frame.network_input, predict, backward, len(key_frame.flows))
            if first_pass and memory.appearance:
                first_pass.features.append(memory.appearance.features)
            return key_frame, probability

        maps = starmap(update, self._runner.run(key_frames))
        return smooth(maps, self._preset.smoothing) if self._preset.smoothing else maps


def _check_threshold(object_threshold: float | None) -> bool:
    """Return whether objects are tracked."""
    if object_threshold is not None:
        get_options(VideoOptions)["threshold"].check("object_threshold", object_threshold)
    return object_threshold is not None


def _convert(
    function: Callable[[_Item], _Converted], stream: Generator[_Item, None, None]
) -> Generator[_Converted, None, None]:
    """Like `map`, but closing the result ends the threads of the stream."""
    with closing(stream):
        yield from map(function, stream)
