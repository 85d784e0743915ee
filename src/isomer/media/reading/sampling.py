"""The selected frames of a video: an excerpt, every n-th frame, or both."""

import math
import warnings
from collections.abc import Iterator
from fractions import Fraction
from functools import cached_property
from itertools import islice

from isomer.errors import ArgumentError, ArgumentWarning, InputError
from isomer.media.frame import (
    Frame,
    FrameSource,
    get_exact_count,
    get_presentation,
    get_source_color_space,
    get_timecode,
    get_timecode_rate,
    get_tracks,
    has_captions,
    pixel_aspect,
    seek_frames,
)
from isomer.media.frame_names import parse_frame_names
from isomer.media.reading.folder import FolderSource
from isomer.media.reading.timecode import advance_timecode
from isomer.media.reading.tracks import Tracks
from isomer.media.reading.video import VideoSource
from isomer.options.object_selector import FrameReference, parse_time

_TOLERANCE = 0.001  # seconds by which a frame may miss a time: many formats round time stamps to milliseconds
_MIN_HOLD = 0.5  # seconds after the last frame's start, up to which a time names it without asking the video
_MAX_SHIFT = 0.05
"""Seconds by which the start or end of an excerpt moves to that of a frame. A frame that is held longer is cut."""


class SampledFrames:
    """Selected frames of a source, with their tracks; itself a source, which streams them anew in each iteration.

    Frames keep the index and the time that they have in the source, and last until the next selected frame. A frame
    that is held at a start or end time, as in screen recordings, is shortened to the part within the excerpt.

    Args:
        source: Frames of the whole video.
        stride: Distance between selected frames.
        start: First frame, as a time ("12.5s"), a timecode or an index (300); None for the first of the source.
        end: Last frame, as an index or a timecode, or the time at which it ends; None for the last of the source.
        renumber: Whether indices and times start at 0, as if the excerpt were the whole video.

    Raises:
        InputError: Fewer than two frames are selected; motion needs two.
    """

    def __init__(
        self,
        source: FrameSource,
        stride: int = 1,
        start: str | int | None = None,
        end: str | int | None = None,
        *,
        renumber: bool = False,
    ):
        self.path, self.size, self.fps = source.path, source.size, source.fps
        self.pixel_aspect, self.tags = pixel_aspect(source), get_source_color_space(source)
        self.presentation = get_presentation(source)
        self._source, self._stride, self._renumber = source, stride, renumber
        first = FrameReference(0, is_index=True) if start is None else _locate("start", start, source)
        last = FrameReference(math.inf, is_index=False) if end is None else _locate("end", end, source)
        self._start_time = 0.0 if first.is_index else _align(first.value, source)
        self._end_index = last.value if last.is_index else math.inf
        self._end_time = math.inf if last.is_index else _align(last.value, source)
        frames = _sample(stride, self.fps, self._trim(int(first.value) if first.is_index else 0, self._start_time))
        opened = list(islice(frames, 2))
        if len(opened) < 2:
            raise InputError(self._explain_too_few(len(opened), start, end))
        self._first_index, self._first_time = opened[0].index, opened[0].time
        timecode, rate = get_timecode(source), get_timecode_rate(source)
        self.timecode = timecode and advance_timecode(timecode, rate, round(self._first_time * rate))
        self.timecode_rate = rate
        self.count = self._estimate_count()
        self._opened: Iterator[Frame] | None = chain_frames(opened, frames)

    @property
    def selection(self) -> object:
        """A value that differs between different selections of the same file."""
        start, end = (self._first_index, self._first_time), (self._end_index, self._end_time)
        return start, end, self._stride, self._renumber, self.fps, getattr(self._source, "selection", None)

    @cached_property
    def exact_count(self) -> int:
        """Number of selected frames, of which `count` is an estimate."""
        return sum(1 for _ in self.seek())

    @property
    def has_captions(self) -> bool:
        """Whether the frames that were read had closed captions inside them."""
        return has_captions(self._source)

    @cached_property
    def tracks(self) -> Tracks | None:
        """Audio, subtitles and chapters from the first to the last selected frame."""
        tracks = get_tracks(self._source)
        if tracks is None or self._end_index == math.inf:
            return tracks and tracks.trim(self._first_time, self._end_time)
        last = next(seek_frames(self._source, int(self._end_index)), None)
        return tracks.trim(self._first_time, last.time + last.duration if last else math.inf)

    def __iter__(self) -> Iterator[Frame]:
        opened, self._opened = self._opened, None
        return self._number(opened) if opened else self.seek()

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        """Return the selected frames from an index and a time on; see `seek_frames`."""
        if time and not self._renumber and (shown := next(seek_frames(self._source, time=time), None)):
            index = max(index, shown.index - self._stride)  # so that the frames before it need not be decoded
        skipped = max(0, index if self._renumber else index - self._first_index)
        first = self._first_index + math.ceil(skipped / self._stride) * self._stride
        return seek_frames(self._number(_sample(self._stride, self.fps, self._trim(first, 0.0))), time=time)

    def includes(self, index: int, time: float) -> bool:
        """Return whether a frame of the source lies between the start and the end, whatever the stride."""
        return self._first_index <= index <= self._end_index and time < self._end_time - _TOLERANCE

    def keep_last_frame(self, index: int) -> None:
        """End at the last frame of stored results, if an earlier version rounded the end time to another frame."""
        if self._end_time == math.inf:
            return
        for frame in islice(seek_frames(self._source, index), 0, self._stride + 1, self._stride):
            is_selected = frame.time < self._end_time - _TOLERANCE
            if is_selected != (frame.index == index) and abs(frame.time - self._end_time) < _MAX_SHIFT:
                self._end_index, self._end_time, self._opened = index + self._stride - 1, math.inf, None
                return

    def _trim(self, index: int, time: float) -> Iterator[Frame]:
        """Yield all frames of the excerpt from an index and a time on."""
        for frame in seek_frames(self._source, index, max(0.0, time - _TOLERANCE)):
            if frame.index > self._end_index or frame.time >= self._end_time - _TOLERANCE:
                return
            start, end = frame.time, frame.time + frame.duration
            if start < self._start_time - _TOLERANCE:
                if end < self._start_time + _MAX_SHIFT + _TOLERANCE:
                    continue
                start = self._start_time
            if end > self._end_time + _MAX_SHIFT + _TOLERANCE:
                yield frame.replace(time=start, duration=self._end_time - start)
            else:
                yield frame if start == frame.time else frame.replace(time=start, duration=end - start)
            if frame.index >= self._end_index or end >= self._end_time - _TOLERANCE:
                return  # without reading on, because damage behind an excerpt does not concern it

    def _number(self, frames: Iterator[Frame]) -> Iterator[Frame]:
        return map(self._renumber_frame, frames) if self._renumber else frames

    def _renumber_frame(self, frame: Frame) -> Frame:
        index = frame.index - self._first_index
        name = f"{index:05d}" if frame.name == f"{frame.index:05d}" else frame.name
        return frame.replace(index=index, time=frame.time - self._first_time, name=name)

    def _estimate_count(self) -> int | None:
        """Return the number of selected frames; None if unknown."""
        total = math.inf if self._source.count is None else self._source.count
        end = min(total, self._end_index + 1, (self._end_time - _TOLERANCE) * float(self.fps))
        return None if end == math.inf else max(2, math.ceil((math.ceil(end) - self._first_index) / self._stride))

    def _explain_too_few(self, count: int, start: str | int | None, end: str | int | None) -> str:
        selection = "" if self._stride == 1 else f" at a stride of {self._stride}"
        selection += "" if start is None else f" from {start}"
        selection += "" if end is None else f" to {end}"
        problem = f"{self.path}: has {'only one frame' if count else 'no frame'}{selection}"
        if selection and not count:
            total = get_exact_count(self._source)
            return f"{problem}; it is {float(total / self.fps):.1f} s long, with frames 0 to {total - 1}"
        return f"{problem}; motion needs at least two"


def select_frames(source: FrameSource, stride: int, start: str | int | None, end: str | int | None) -> SampledFrames:
    """Return the frames that a user asks for, with a warning if an index looks like the number in an image's name."""
    frames = SampledFrames(source, stride, start, end)
    indices = {name: int(value) for name, value in (("start", start), ("end", end)) if value and str(value).isdecimal()}
    if indices and isinstance(source, FolderSource):
        names = parse_frame_names(file.stem for file in source.files)
        numbers = [names[file.stem].number for file in source.files]
        for option, index in indices.items():
            if numbers[0] > 1 and index in numbers:  # as in visual effects, where shots begin with 1001
                position = numbers.index(index)
                problem = (
                    f"counts frames from 0, whatever their names; for {source.files[position].name} give {position}"
                )
                warnings.warn(ArgumentWarning(option, problem), stacklevel=2)
    return frames


def resolve_timecode(text: str, source: FrameSource) -> str:
    """Return a time, or anything that ends in `@time`, with the frame's index in place of a timecode of the video.

    A time at which the last frame is held gets its index too: only the video knows how long that lasts.

    Raises:
        ValueError: The time is invalid.
    """
    while isinstance(source, SampledFrames):  # the timecode of an excerpt is that of its own first frame
        source = source._source
    rest, separator, time = text.rpartition("@")
    reference = parse_time(time)
    if reference.timecode is not None:
        return f"{rest}{separator}{_resolve(reference, source).value}"
    if not reference.is_index and isinstance(source, VideoSource):
        remaining = [(frame.index, frame.time) for frame in islice(seek_frames(source, time=reference.value), 2)]
        if len(remaining) == 1 and remaining[0][1] + _MIN_HOLD < reference.value:
            return f"{rest}{separator}{remaining[0][0]}"
    return text


def _resolve(reference: FrameReference, source: FrameSource) -> FrameReference:
    """Return the index of the frame that is shown at a timecode, which counts dropped frames too; else the same."""
    rate = get_timecode_rate(source)
    counted = reference.resolve(float(rate), get_timecode(source))
    if reference.timecode is None or not isinstance(source, VideoSource):
        return counted
    shown = next(seek_frames(source, time=(counted.value + 0.5) / rate), None)
    return FrameReference(shown.index, is_index=True) if shown else counted


def _locate(option: str, value: str | int, source: FrameSource) -> FrameReference:
    try:
        return _resolve(parse_time(str(value)), source)
    except ValueError as error:
        raise ArgumentError(option, value, str(error)) from error


def _align(time: float, source: FrameSource) -> float:
    """Return a time of the file as one of the source, whose frames may have moved to those of a constant rate."""
    return source.align_time(time) if isinstance(source, VideoSource) and time < math.inf else time


def chain_frames(first: list[Frame], frames: Iterator[Frame]) -> Iterator[Frame]:
    """Yield the frames of a list, which is emptied, then those of an iterator.

    No frame is referenced after it is yielded, because large frames fill the memory; `itertools.chain` references its
    arguments to the end.
    """
    first.reverse()
    while first:
        yield first.pop()
    yield from frames


def _sample(stride: int, fps: Fraction, frames: Iterator[Frame]) -> Iterator[Frame]:
    for frame in frames:
        durations = [frame.duration, *(other.duration for other in islice(frames, stride - 1))]
        # The last frame lasts as long as the others, so that a constant rate stays constant.
        least = float(stride / fps) if len(durations) < stride else 0.0
        yield frame.replace(duration=max(sum(durations), least))
