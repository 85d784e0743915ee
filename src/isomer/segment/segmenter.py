"""Segment a stream of frames."""

from __future__ import annotations

import warnings
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import closing
from functools import partial
from itertools import starmap
from operator import itemgetter
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.errors import InputError
from isomer.flow import Flow, FlowEstimator, create_flow
from isomer.flow.backward import BackwardFlow
from isomer.flow.correspondence import Correspondence, KeyFrameMatcher
from isomer.flow.warp import resize_map
from isomer.masks import Probability
from isomer.media import Frame, SegmentedFrame
from isomer.media.frame import LARGE_FRAME
from isomer.media.reading.sampling import chain_frames
from isomer.objects.detail import DetailRefiner
from isomer.objects.tracker import track_stream
from isomer.option_group import document_options, get_options
from isomer.options import SegmenterOptions, VideoOptions, parse_crop
from isomer.prefetch import Stages
from isomer.runtime import create_backend
from isomer.runtime.machine import usable_cores
from isomer.segment.appearance_features import load_appearance_network
from isomer.segment.cropping import WholeBackwardFlow, crop_frames, restore_prediction
from isomer.segment.edges.stream import refine_edges
from isomer.segment.first_pass import FirstPass
from isomer.segment.fork_guard import check_process
from isomer.segment.frames import open_capture, validate_frames
from isomer.segment.inference import BatchRunner
from isomer.segment.key_frames import KeyFrame, Prediction, group_by_key_frame, interpolate_frames
from isomer.segment.main_object import keep_main_object
from isomer.segment.network_input import InputBuilder, NetworkInput, PreparedFrame
from isomer.segment.parking import FrameParking
from isomer.segment.smoothing import add_neighbors, smooth

if TYPE_CHECKING:
    from isomer.model.network import Isomer  # importing PyTorch takes longer than OpenVINO's first mask
    from isomer.segment.frames import AnyFrame, Frames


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
        backend: str = SegmenterOptions.backend,
        device: str = SegmenterOptions.device,
        flow: str | FlowEstimator | None = SegmenterOptions.flow,
        max_step: int = SegmenterOptions.max_step,
        key_interval: int | None = SegmenterOptions.key_interval,
        views: int | None = SegmenterOptions.views,
        smoothing: float | None = SegmenterOptions.smoothing,
        passes: int | None = SegmenterOptions.passes,
        detail: int | None = SegmenterOptions.detail,
        precision: str | None = SegmenterOptions.precision,
        edges: str = SegmenterOptions.edges,
        crop: str | Sequence[int] | None = SegmenterOptions.crop,
        batch: int = SegmenterOptions.batch,
        ahead: int = SegmenterOptions.ahead,
    ):
        options = SegmenterOptions.from_dict(locals())
        check_process()
        preset = options.preset_values
        self._backend = create_backend(preset.model, backend, device, usable_cores() if ahead else 1, preset.precision)
        estimator = create_flow(preset.flow) if isinstance(preset.flow, str) else preset.flow
        self._inputs = InputBuilder(estimator, preset, self._backend.stride, max_step)
        self._runner = BatchRunner(self._backend, batch, preset.views)
        is_reduced = preset.precision != "float"
        self._compute_appearance = load_appearance_network(bfloat16=is_reduced) if preset.passes > 1 else None
        self._refiner = DetailRefiner(preset.detail, preset.precision, backend)
        self._preset = preset
        self._edges = edges
        self._window = None if crop is None else parse_crop(str(crop))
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
        check_process()
        if object_threshold is not None:
            get_options(VideoOptions)["threshold"].check("object_threshold", object_threshold)
        return self._segment(self._open_passes(frames), object_threshold)

    def predict_maps(self, frames: Frames, *, flow: bool = True) -> Generator[Prediction, None, None]:
        """Yield the probability maps of a video before they are resized to the frames.

        Args:
            frames: Frames as for a call of the segmenter.
            flow: Whether to estimate the flow to the frame before.
        """
        check_process()
        return self._predict(self._open_passes(frames), needs_flow=flow)

    def predict(self, frames: Frames) -> Generator[tuple[Frame, Probability], None, None]:
        """Yield (frame, probability map); deprecated, a call of the segmenter returns both."""
        warnings.warn("Segmenter.predict: deprecated; use segmenter(frames)", DeprecationWarning, stacklevel=2)
        return _to_pairs(self(frames))

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        check_process()
        prepared_frames = self._inputs.prepare(self._read(open_capture(frames)))
        return (prepared.network_input for prepared in prepared_frames if prepared.network_input)

    def warm_up(self, width: int, height: int) -> None:
        """Run the network once for frames of this size, so that the first frame does not wait for it to compile."""
        if self._window is not None:
            width, height = (side.stop - side.start for side in reversed(self._window))
        self._runner.warm_up(*self._inputs.network_size(width, height))
        self._refiner.warm_up()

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
        validated = validate_frames(frames)
        return validated if self._window is None else crop_frames(validated, self._window)

    def _segment(
        self, passes: list[Iterator[Frame]], object_threshold: float | None
    ) -> Generator[SegmentedFrame, None, None]:
        needs_flow = object_threshold is not None or self._edges == "matte"
        with closing(self._predict(passes, needs_flow, object_threshold is None)) as predictions:
            segmented = refine_edges(upsample_predictions(predictions), self._edges, self._window)
            if object_threshold is None:
                yield from map(itemgetter(0), segmented)
            else:
                yield from track_stream(segmented, object_threshold)

    def _predict(
        self, passes: list[Iterator[Frame]], needs_flow: bool, main_only: bool = False
    ) -> Generator[Prediction, None, None]:
        frames = passes[0]
        first = next(frames)
        is_large = first.image.size > 3 * LARGE_FRAME  # then only reading works ahead
        with Stages(0 if is_large else self._ahead) as stages:
            frames, parking = chain_frames([first], frames), None
            del first
            # SAM 2 and the estimators of users read the frames that wait at full size.
            if is_large and len(passes) == 1 and isinstance(self._preset.flow, str):
                parking = stages.enter_context(closing(FrameParking(self._preset.size)))
                frames = map(parking.park, frames)
            frames = stages.prefetch(frames, min(self._ahead, 1) if is_large else self._ahead)
            if self._compute_appearance is None:
                key_frames = stages.prefetch(self._group(self._inputs.prepare(frames), needs_flow))
                maps = self._run(key_frames, stages)
            else:
                first_pass = stages.enter_context(FirstPass(self._compute_appearance, len(passes)))
                with Stages(stages.ahead) as first_stages:
                    recorded = first_pass.record(self._inputs.prepare(frames))
                    key_frames = first_stages.prefetch(self._group(recorded, needs_flow=False))
                    first_pass.learn(first_stages.prefetch(self._run(key_frames, first_stages, first_pass)))
                third_pass = first_pass.prepare_third_pass(passes[1]) if len(passes) == 3 else None
                key_frames = stages.prefetch(self._group(first_pass.replay(stages.prefetch(passes[-1])), needs_flow))
                maps = zip(key_frames, first_pass.cleaned_maps(), strict=True)
                maps = third_pass.redraw(maps, main_only) if third_pass else map(itemgetter(0, 1), add_neighbors(maps))
            predictions = stages.prefetch(starmap(partial(self._refine, main_only, parking), interpolate_frames(maps)))
            if self._window is None:
                yield from predictions
            else:
                yield from (restore_prediction(prediction, self._window) for prediction in predictions)

    def _refine(
        self, main_only: bool, parking: FrameParking | None, rough: Prediction, neighbors: Sequence[Correspondence]
    ) -> Prediction:
        probability = keep_main_object(rough.probability) if main_only else rough.probability
        frame = parking.fetch(rough.frame) if parking else rough.frame
        return Prediction(frame, self._refiner(frame.image, probability, neighbors), rough.flow)

    def _group(self, frames: Iterable[PreparedFrame], needs_flow: bool) -> Iterator[KeyFrame]:
        needs_matches = self._preset.smoothing > 0 or self._preset.key_interval > 1 or self._preset.passes > 1
        matcher = KeyFrameMatcher(self._preset.size) if needs_matches or self._preset.detail else None
        backward_flow = BackwardFlow() if self._window is None else WholeBackwardFlow()
        return group_by_key_frame(frames, matcher, backward_flow if needs_flow else None)

    def _run(
        self, key_frames: Iterator[KeyFrame], stages: Stages, first_pass: FirstPass | None = None
    ) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the key frames with their smoothed probability maps."""
        maps = self._runner.run(key_frames, self._backend.workers if stages.ahead else 1)
        if first_pass:
            maps = first_pass.correct(maps)
        return smooth(maps, self._preset.smoothing) if self._preset.smoothing else maps


def upsample_predictions(predictions: Iterable[Prediction]) -> Iterator[tuple[SegmentedFrame, Flow | None]]:
    """Yield segmented frames with probability maps of the frame's size, each with the flow to the frame before."""

    def upsample(prediction: Prediction) -> tuple[SegmentedFrame, Flow | None]:
        frame, probability, flow = prediction
        return SegmentedFrame.from_frame(frame, resize_map(probability, *frame.image.shape[:2])), flow

    return map(upsample, predictions)


def _to_pairs(
    segmented_frames: Generator[SegmentedFrame, None, None],
) -> Generator[tuple[Frame, Probability], None, None]:
    with closing(segmented_frames):
        for frame in segmented_frames:
            yield frame, frame.probability
