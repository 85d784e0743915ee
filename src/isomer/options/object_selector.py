"""Parse the selection of objects: by name, by ID, by a point at a time, or by a rule."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Literal, get_args

from isomer.options.object_names import find_name, suggest_names

type SelectionRule = Literal["largest", "longest", "center", "all"]

_STORED_SPELLINGS = {"centre": "center"}  # a batch that resumes compares its rules with those in its manifest


@dataclass(frozen=True)
class FrameReference:
    """A frame, by time or index."""

    value: float  # time in seconds, or index of the frame
    is_index: bool  # whether `value` is an index
    timecode: str | None = None  # if the frame was given as one; `resolve` then computes its index

    def resolve(self, fps: float, first_timecode: str | None = None) -> FrameReference:
        """Return a timecode as an index, counted from the video's first timecode unless it is before that.

        Raises:
            ValueError: No frame has this timecode at this frame rate.
        """
        if self.timecode is None:
            return self
        clock, frames = re.split(r"[:;](?=\d+$)", self.timecode)
        if int(frames) >= round(fps):
            raise ValueError(f"at {fps:.5g} frames/s a timecode must end with 00 to {round(fps) - 1:02d}")
        timecode = self.timecode
        if first_timecode and ";" in first_timecode:  # people type colons for drop frame too
            timecode = f"{clock};{frames}"
        number, first = (count_frames(text, fps) for text in (timecode, first_timecode or "0:0:0:0"))
        return FrameReference(number - first if number >= first else number, is_index=True)


@dataclass(frozen=True)
class FramePoint:
    """A point in a frame."""

    x: float  # distance from the left, as a fraction of the frame's width or in pixels
    y: float  # distance from the top, as a fraction of the frame's height or in pixels
    time: FrameReference

    @property
    def is_in_pixels(self) -> bool:
        """Whether x and y count pixels."""
        return max(self.x, self.y) > 1

    def in_fractions(self, size: tuple[int, int] | None) -> FramePoint:
        """Return the point as fractions of a frame of (width, height); ValueError if it is outside."""
        if not self.is_in_pixels:
            return self
        if size is None:
            raise ValueError("x and y of a point must be 0 to 1, fractions of the frame")
        width, height = size
        if self.x >= width or self.y >= height:
            raise ValueError(f"outside the frame, which has {width}x{height} pixels")
        return FramePoint((self.x + 0.5) / width, (self.y + 0.5) / height, self.time)


@dataclass(frozen=True)
class ObjectName:
    """All objects of a kind."""

    name: str  # a key of `isomer.options.object_names.CATEGORY_IDS`


type ObjectSelector = int | FramePoint | ObjectName | SelectionRule
"""Object ID, a point on the object, a name, or a rule."""


def parse_selector(text: str) -> ObjectSelector:
    """Parse a name, an object ID, a point such as `0.42,0.55@3.2s` or `0.42,0.55@80` (frame 80), or a rule.

    Raises:
        ValueError: The text is none of these; the message says what is wrong.
    """
    text = _STORED_SPELLINGS.get(text, text)
    if text in get_args(SelectionRule.__value__):
        return text  # type: ignore[return-value]
    if "@" in text:
        return parse_point(text)
    if name := find_name(text):
        return ObjectName(name)
    if not (text.isascii() and text.isdigit()):
        if nearest := suggest_names(text):
            raise ValueError(f"no such name (did you mean {' or '.join(nearest)}?); isomer models detr lists all")
        *rules, last = get_args(SelectionRule.__value__)
        raise ValueError(
            f"must be an object ID, a point such as 0.42,0.55@3.2s, {', '.join(rules)} or {last}; "
            "or a name such as person, which isomer models detr lists"
        )
    if not 1 <= int(text) <= 255:
        raise ValueError("object IDs must be 1 to 255")
    return int(text)


def list_names(selectors: Iterable[str | int]) -> set[str]:
    """Return the names among some selectors."""
    return {name for selector in selectors if (name := find_name(str(selector)))}


def parse_point(text: str) -> FramePoint:
    """Parse a point with its time, such as `0.42,0.55@3.2s`.

    Raises:
        ValueError: The text is no such point; the message says what is wrong.
    """
    coordinates, _, time = text.rpartition("@")
    try:
        x, y = map(float, coordinates.split(","))
    except ValueError:
        raise ValueError("must be a point with a time such as 0.42,0.55@3.2s, or @80 for frame 80") from None
    if not (0 <= x <= 1 and 0 <= y <= 1) and not all(part.strip().isdecimal() for part in coordinates.split(",")):
        raise ValueError("x and y of a point must be 0 to 1, fractions of the frame, or whole pixels")
    return FramePoint(x, y, parse_time(time))


def format_point(value: Any) -> Any:
    """Return a point (x, y, time) as text, and anything else as it is; a time that is a float is in seconds."""
    if not (isinstance(value, (tuple, list)) and len(value) == 3):
        return value
    x, y, time = value
    return f"{x},{y}@{time}{'s' * isinstance(time, float)}"


def to_fractions(selector: str | int, size: tuple[int, int]) -> str | int:
    """Return a selector as it is or, if it is a point in pixels, as fractions of a frame of (width, height)."""
    point = parse_selector(str(selector))
    if not (isinstance(point, FramePoint) and point.is_in_pixels):
        return selector
    point = point.in_fractions(size)
    return f"{point.x},{point.y}@{str(selector).rpartition('@')[2]}"


def count_frames(timecode: str, fps: float) -> int:
    """Return the number of frames from 00:00:00:00 to a timecode.

    With `;` before the frames (drop frame), every minute but each tenth lacks the numbers of its first frames.
    """
    rate = round(fps)
    hours, minutes, seconds, frames = map(int, re.split("[:;.]", timecode))
    skipped = rate // 15 if ";" in timecode else 0
    minutes += 60 * hours
    return (60 * minutes + seconds) * rate + frames - skipped * (minutes - minutes // 10)


def parse_time(text: str) -> FrameReference:
    """Parse a time such as `3.2s`, `3,2s` or `1:05`, a timecode such as `00:00:03:05`, or a frame index.

    Raises:
        ValueError: The text is neither; the message says what is wrong.
    """
    if re.fullmatch(r"\d\d?([:;][0-5]\d){2}[:;]\d{2,3}", text):
        return FrameReference(0, is_index=True, timecode=text)
    text = text.strip().lower().replace(",", ".")
    if re.fullmatch(r"(\d+:)?\d+:\d+(\.\d*)?", text):
        seconds = 0.0
        for part in text.split(":"):
            seconds = 60 * seconds + float(part)
        return FrameReference(seconds, is_index=False)
    is_index = not text.endswith("s")
    try:
        value = int(text) if is_index else float(text[:-1])
    except ValueError:
        raise ValueError("a time must be seconds such as 3.2s or a frame index such as 80") from None
    if not 0 <= value < float("inf"):
        raise ValueError("a time must be 0 or more")
    return FrameReference(value, is_index)
