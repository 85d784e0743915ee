"""Segment frames in memory."""

from collections.abc import Callable, Generator, Iterator
from contextlib import closing
from dataclasses import replace
from typing import Unpack, cast

from isomer.errors import InputError
from isomer.flow.network_input import NetworkInput
from isomer.media import FrameSource, SegmentedFrame
from isomer.options import VideoOptions
from isomer.options.keywords import SegmenterKeywords, read_keywords, show_keywords
from isomer.options.option_group import get_options
from isomer.pipeline.arrays import find_corrections, read_video
from isomer.pipeline.frames.checked_frames import CheckedFrames, Frames, open_capture
from isomer.pipeline.frames.fork_guard import check_process
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.outputs import SegmentedFrames, feed_frames, segment_frames
from isomer.pipeline.points import Location, check_location
from isomer.pipeline.store import load_stream
from isomer.runtime import Runtime
from isomer.weights.metadata import Model


@show_keywords(SegmenterKeywords)
class Segmenter:
    """Segment the main object of a video, frame by frame.

    Several threads may use one segmenter; it processes one video at a time. It does not work in a forked process.

    Args:
        model: Name of a model; a checkpoint, ONNX or OpenVINO file; or an Isomer network.
        **options: Those of `isomer.options.SegmenterOptions`, and `keep`, `drop`, `names` and `commercial`.

    Raises:
        InputError: The model or the device does not exist, an option is invalid, or this process is a fork of one with
            a segmenter.
    """

    def __init__(self, model: Model | None = None, **options: Unpack[SegmenterKeywords]) -> None:
        self._options = read_keywords("Segmenter", options, SegmenterKeywords, model=model)
        check_process()
        self.runtime = Runtime.from_options(self._options)
        self._stream = load_stream(self._options)

    def __call__(
        self,
        frames: Frames,
        object_threshold: float | None = None,
        *,
        at: Location | None = None,
        for_hiding: bool = False,
    ) -> Generator[SegmentedFrame]:
        """Yield the segmented frames of a video. Closing the stream ends its threads.

        Args:
            frames: At least two `Frame`s, RGB images, uint8 [H, W, 3], or Pillow images, in order and of one size; or
                an OpenCV capture. Images are copied. They are read in another thread unless `ahead` is 0, and several
                times if they are a list, an array or a file, or for `at`, `for_hiding`, `keep`, `drop` and `names`. A
                video from `open_frames` has the corrections of the project beside it.
            object_threshold: Minimum probability of an object, in (0, 1), to give objects IDs in `labels`; None
                for no IDs.
            at: Point on the object to segment instead of the main one, as (x, y, index of the frame). Whole numbers
                are pixels, others fractions of the frame.
            for_hiding: Whether to draw the masks as for an output that hides the objects: rather too large than too
                small, and an error if the main object or a chosen one is not found. It takes longer.

        Raises:
            InputError: The frames or the threshold are invalid, the frames cannot be read again, or this process is a
                fork. An invalid later frame raises when it is reached.
        """
        options = self._options
        _check_threshold(object_threshold)
        if for_hiding:
            options = replace(options, invert=True, background="blur")  # all covers have the same masks
        project = find_corrections(frames)
        if not (at or project or options.needs_all_frames):
            return self._stream.segment(frames, object_threshold)
        if object_threshold is not None:
            options = replace(options, objects=True, threshold=object_threshold)
        if at:
            check_location(at, options)
        if project:
            return read_video(cast("FrameSource", frames), project, options, at)
        lacks_tracker = options.segments_for_hiding and not self._stream.tracks
        return segment_frames(self._check(frames), options, None if lacks_tracker else self._stream, at)

    def feed[Result](self, frames: Frames, write: Callable[[SegmentedFrames], Result]) -> Result:
        """Call a function with the segmented frames of a video, and return what it returns.

        Unlike a call of the segmenter, this reads any iterable several times, so that each shot is judged as a whole.

        Raises:
            InputError: As for a call; the frames have to be readable several times.
        """
        if find_corrections(frames):
            with closing(self(frames)) as segmented:
                return write(segmented)
        return feed_frames(self._check(frames), write, self._options, self._stream)

    def live(
        self, frames: Frames, object_threshold: float | None = None, *, for_hiding: bool = False
    ) -> Generator[SegmentedFrame]:
        """Yield each frame of a camera at once, with the networks' newest result, moved along the flow.

        The networks run in another thread and skip frames, so fast limbs can lag and two runs differ. The arguments
        are those of a call of the segmenter. `tracking`, `smoothing`, `batch` and `ahead` have no effect. With
        `for_hiding`, the masks also have bystanders and all that has changed since the networks' last results.
        """
        _check_threshold(object_threshold)
        if self._options.needs_ids:
            raise InputError("Segmenter.live: keep, drop and names need the whole video; leave them out")
        task = MapTask(is_live=True, is_for_hiding=for_hiding)
        return self._stream.segment(frames, object_threshold, task)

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
            raise InputError(f"frames: at, keep, drop, names and feed read them several times; {remedy}")
        return CheckedFrames(frames)


def _check_threshold(object_threshold: float | None) -> None:
    if object_threshold is not None:
        get_options(VideoOptions)["threshold"].check("object_threshold", object_threshold)
