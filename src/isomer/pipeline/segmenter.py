"""Segment frames in memory."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from isomer.errors import InputError
from isomer.flow import FlowEstimator
from isomer.flow.backward import add_backward_flow
from isomer.masks import Probability
from isomer.media import Frame, SegmentedFrame
from isomer.object_selector import format_point
from isomer.option_group import document_options, get_options
from isomer.options import SegmenterOptions, VideoOptions
from isomer.pipeline.outputs import segment_frames
from isomer.pipeline.points import Location, check_location
from isomer.pipeline.store import create_results, load_stream
from isomer.runtime import Backend, Runtime
from isomer.segment.fork_guard import check_process
from isomer.segment.frames import CheckedFrames, open_capture
from isomer.segment.key_frames import FrameMaps, Prediction
from isomer.segment.network_input import NetworkInput
from isomer.spool import probability_from_uint8

if TYPE_CHECKING:
    from isomer.model.network import Isomer  # importing PyTorch takes longer than OpenVINO's first mask
    from isomer.segment.frames import Frames

_Item = TypeVar("_Item")
_Converted = TypeVar("_Converted")


@document_options(SegmenterOptions)
class Segmenter:
    """Segment the main object of a video, frame by frame.

    Several threads may use one segmenter; it processes one video at a time. It does not work in a forked process.

    Args:
        options: see `isomer.options.SegmenterOptions`, a keyword each.
        keep: Objects to keep in place of the main one: names such as `"dog"`, IDs, points or rules.
        drop: Objects to leave out; values as for `keep`.
        names: Whether frames get the `labels` and `names` of their objects; it downloads a detector once.
        commercial: Whether to refuse weights that rule out paid work; the default ones allow it.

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
        tracking: int | None = SegmenterOptions.tracking,
        precision: str | None = SegmenterOptions.precision,
        edges: str = SegmenterOptions.edges,
        crop: str | Sequence[int] | None = SegmenterOptions.crop,
        batch: int = SegmenterOptions.batch,
        ahead: int = SegmenterOptions.ahead,
        keep: Sequence[str | int] = VideoOptions.keep,
        drop: Sequence[str | int] = VideoOptions.drop,
        names: bool = VideoOptions.names,
        commercial: bool = VideoOptions.commercial,
    ):
        keep, drop = (list(map(format_point, texts)) if isinstance(texts, list) else texts for texts in (keep, drop))
        self._options = VideoOptions.from_dict(locals())
        check_process()
        self.runtime = Runtime.from_options(self._options)
        self._stream = load_stream(self._options)

    def __call__(
        self, frames: Frames, object_threshold: float | None = None, *, at: Location | None = None
    ) -> Generator[SegmentedFrame, None, None]:
        """Yield the segmented frames of a video. Closing the stream ends its threads.

        Args:
            frames: At least two `Frame`s, RGB images, uint8 [H, W, 3], or Pillow images, in order and of one size; or
                an OpenCV capture. Images are copied. They are read in another thread unless `ahead` is 0, and several
                times for `at`, `keep`, `drop` and `names`.
            object_threshold: Minimum probability of an object, in (0, 1), to track objects and set `labels`; None to
                track none.
            at: Point on the object to segment instead of the main one, as (x, y, index of the frame). Whole numbers
                are pixels, others fractions of the frame.

        Raises:
            InputError: The frames or the threshold are invalid, the frames cannot be read again, or this process is a
                fork. An invalid later frame raises when it is reached.
        """
        options = self._options
        _check_threshold(object_threshold)
        if not (at or options.needs_tracking):
            return self._stream.segment(frames, object_threshold)
        if object_threshold is not None:
            options = replace(options, objects=True, threshold=object_threshold)
        if at:
            check_location(at, options)
        return segment_frames(self._check(frames), options, self._stream, at)

    def live(self, frames: Frames, object_threshold: float | None = None) -> Generator[SegmentedFrame, None, None]:
        """Yield each frame of a camera at once, with the networks' newest result, moved along the flow.

        The networks run in another thread and skip frames, so fast limbs can lag and two runs differ. The arguments
        are those of a call of the segmenter. `tracking`, `smoothing`, `passes`, `batch` and `ahead` have no effect.
        """
        _check_threshold(object_threshold)
        if self._options.needs_tracking:
            raise InputError("Segmenter.live: keep, drop and names need the whole video; leave them out")
        return self._stream.follow(frames, object_threshold)

    def predict_maps(self, frames: Frames, *, flow: bool = True) -> Generator[Prediction, None, None]:
        """Yield the probability maps of all objects before they are resized, and the flow to the frame before."""
        if self._options.uses_detector:
            return self._read_maps(self._check(frames), flow)
        return _convert(FrameMaps.to_prediction, self._stream.predict_maps(frames, flow=flow))

    def predict(self, frames: Frames) -> Generator[tuple[Frame, Probability], None, None]:
        """Yield (frame, probability map); deprecated, a call of the segmenter returns both."""
        warnings.warn("Segmenter.predict: deprecated; use segmenter(frames)", DeprecationWarning, stacklevel=2)
        return _convert(lambda frame: (frame, frame.probability), self(frames))

    def network_inputs(self, frames: Frames) -> Iterator[NetworkInput]:
        """Yield the network input of each key frame, without running the network."""
        return self._stream.network_inputs(frames)

    def warm_up(self, width: int, height: int) -> None:
        """Run the networks once for frames of this size, so that the first frame does not wait for them to compile."""
        self._stream.warm_up(width, height)

    def _check(self, frames: Frames) -> CheckedFrames:
        check_process()
        if isinstance(frames := open_capture(frames), Iterator):
            remedy = "pass a list or isomer.open_frames(path)"
            raise InputError(f"frames: these options read them several times; {remedy}")
        return CheckedFrames(frames)

    def _read_maps(self, frames: CheckedFrames, has_flow: bool) -> Generator[Prediction, None, None]:
        with create_results(frames, self._options, stream=self._stream) as results:
            flows = add_backward_flow(frames) if has_flow else ((frame, None) for frame in frames)
            for (frame, flow), values in zip(flows, results.maps, strict=True):
                yield Prediction(frame, probability_from_uint8(values), flow)


def _check_threshold(object_threshold: float | None) -> None:
    if object_threshold is not None:
        get_options(VideoOptions)["threshold"].check("object_threshold", object_threshold)


def _convert(
    function: Callable[[_Item], _Converted], stream: Generator[_Item, None, None]
) -> Generator[_Converted, None, None]:
    """Like `map`, but closing the result ends the threads of the stream."""
    with closing(stream):
        yield from map(function, stream)
