"""A frame, and the sources that frames come from."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from fractions import Fraction
from pathlib import Path
from typing import Any, NamedTuple, Protocol, Self, cast

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window
from isomer.media.images.color import ColorSpace, Image16
from isomer.media.images.decoded import DecodedImage, as_decoded
from isomer.media.lazy import LazyArray, lazy_field
from isomer.media.reading.tracks import Tracks

HD_FRAME = 2**20
"""Pixels above which the frames that wait between threads take much of the memory."""
LARGE_FRAME = 2**22
"""Pixels above which a frame takes so much memory that no stage should hold many."""

type Pixels = NDArray[np.unsignedinteger[Any]]
"""Image with or without colors and alpha: uint8, or uint16 if the source has more than 8 bits per channel."""


@dataclass(frozen=True)
class Frame:
    """One frame of a video.

    Attributes:
        index: Position in the source, starting at 0.
        image: RGB image, uint8 [H, W, 3], contiguous and upright. That of a video is converted at its first use.
        time: Seconds since the first frame; strictly increasing over a source.
        name: Stem of files that belong to the frame: that of the image in a folder, the five-digit index in a video.
        duration: Seconds until the next frame, or until the end of the last one; 0 if unknown.
        load_image16: Returns the image with 16 bits per channel; None if `image` has all bits, or they were not
            requested.
        input_alpha: Alpha of the input, uint8 [H, W]; None if it is opaque.
        load_highlights: Returns the linear light above the white of `load_image16`, float32 RGB [H, W, 3]; None unless
            the frame is an EXR image and more than 8 bits were requested.
        picture: Rows and columns inside black or blurred bars, two slices; None without bars, and in frames that have
            only been read.
    """

    index: int
    image: NDArray[np.uint8] = field(repr=False)
    time: float
    name: str
    duration: float = 0.0
    load_image16: Callable[[], Image16] | None = field(default=None, repr=False)
    input_alpha: NDArray[np.uint8] | None = field(default=None, repr=False, kw_only=True)
    load_highlights: Callable[[], NDArray[np.float32]] | None = field(default=None, repr=False, kw_only=True)
    picture: Window | None = field(default=None, repr=False, kw_only=True)

    @property
    def decoded(self) -> DecodedImage:
        """The image as its decoder gave it, which makes smaller ones without converting it whole."""
        return as_decoded(vars(self)["image"])

    @property
    def size(self) -> tuple[int, int]:
        """Size of the image as (width, height)."""
        return self.decoded.size

    def replace(self, **changes: object) -> Self:
        """Return the frame with other values; unlike `dataclasses.replace`, this computes no array."""
        values: dict[str, Any] = vars(self) | changes
        return type(self)(**values)

    def crop(self, window: Window) -> Frame:
        """Return a part of the frame, given as (rows, columns), as a `Frame` without masks."""

        def load_image16() -> Image16:
            assert self.load_image16
            pixels, color_space = self.load_image16()
            return Image16(np.ascontiguousarray(pixels[window]), color_space)

        alpha = None if self.input_alpha is None else np.ascontiguousarray(self.input_alpha[window])
        image = cast("NDArray[np.uint8]", self.decoded.crop(window))
        load = load_image16 if self.load_image16 else None
        return Frame(self.index, image, self.time, self.name, self.duration, load, input_alpha=alpha)

    def with_edits(self) -> Self:
        """Return the frame with plain arrays where a user has edited a lazy one, so that outputs show the edits."""
        lazy = {name: value for name, value in vars(self).items() if isinstance(value, LazyArray)}
        return self.replace(**{name: value.array for name, value in lazy.items() if value.is_edited})


Frame.image = lazy_field("image")


class Sphere(NamedTuple):
    """How the frames of a 360-degree video lie on a sphere, in the terms of Google's Spherical Video V2."""

    projection: str  # "equirectangular", "cubemap" or "other"
    pose: tuple[float, float, float]  # yaw, pitch and roll in degrees
    bounds: tuple[int, int, int, int]  # parts that an equirectangular frame lacks: top, bottom, left, right, of 2**32
    padding: int  # pixels around each face of a cubemap


class Stereo(NamedTuple):
    """How the images of two eyes are packed into the frames of a video."""

    packing: str  # "side by side", "top and bottom", "frames", "checkerboard", "rows" or "columns"
    is_right_first: bool


class Presentation(NamedTuple):
    """How players are to show the frames of a video."""

    field_order: str | None = None  # "tff" or "bff": top or bottom field first; None if frames are not interlaced
    sphere: Sphere | None = None
    stereo: Stereo | None = None


class Source(Protocol):
    """Properties of a sequence of frames that are known before the first is read.

    A source may also have `pixel_aspect`, the width of its pixels divided by their height, a Fraction; `tracks`, its
    audio, subtitles and chapters; `tags`, the color space of `Frame.load_image16`; `timecode`, that of its first frame,
    with `timecode_rate`; `presentation`; and `has_captions`.
    """

    path: Path  # path of the file or folder
    size: tuple[int, int]  # size of every frame as (width, height), after rotation
    fps: Fraction  # frames per second; the mean if the rate varies
    count: int | None  # number of frames as the file states or implies it, which may be wrong; None if it does not


class FrameSource(Source, Protocol):
    """A video or a folder of images; each iteration reads the frames again, with one in memory at a time.

    A source may also have `seek(index, time)`, which returns the same frames as `seek_frames` but takes less time.
    """

    def __iter__(self) -> Iterator[Frame]: ...


class SourceView:
    """The properties of a source, of which some have other values; see `Source`."""

    path: Path
    size: tuple[int, int]
    fps: Fraction
    count: int | None

    def __init__(self, source: Source, **changes: object) -> None:
        vars(self).update(changes, _source=source)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._source, name)


def get_exact_count(source: FrameSource) -> int:
    """Return the number of frames of a source. Unlike `count` it is no estimate, so it may have to read the file."""
    count = getattr(source, "exact_count", source.count)
    return sum(1 for _ in source) if count is None else count


def read_frames(source: Iterable[Frame], start: int = 0, stop: int | None = None) -> Iterator[Frame]:
    """Yield the frames with `start <= index < stop`, as iteration gives them; seek if the source can."""
    for frame in seek_frames(source, start):
        if stop is not None and frame.index >= stop:
            return
        yield frame
        if frame.index + 1 == stop:
            return


def seek_frames(source: Iterable[Frame], index: int = 0, time: float = 0.0) -> Iterator[Frame]:
    """Return the frames that have at least this index and do not end before this time; seek if the source can."""
    if (index or time) and (seek := getattr(source, "seek", None)):
        return cast("Iterator[Frame]", seek(index, time))
    return (frame for frame in source if frame.index >= index and frame.time + frame.duration >= time)


def pixel_aspect(source: object) -> Fraction:
    """Return the width of a source's pixels divided by their height; 1 if it states none."""
    return Fraction(getattr(source, "pixel_aspect", 1))


def get_tracks(source: object) -> Tracks | None:
    """Return the audio, subtitles and chapters of a source; None if it has none."""
    return cast("Tracks | None", getattr(source, "tracks", None))


def has_captions(source: object) -> bool:
    """Whether the frames that were read from a source had closed captions inside them."""
    return cast("bool", getattr(source, "has_captions", False))


def get_source_color_space(source: object) -> ColorSpace:
    """Return the color space of `Frame.load_image16`; see `Source`."""
    return cast("ColorSpace", getattr(source, "tags", ColorSpace()))


def get_timecode(source: object) -> str | None:
    """Return the timecode of the first frame of a source, such as 01:02:03:04, or None if it has none."""
    return cast("str | None", getattr(source, "timecode", None))


def get_timecode_rate(source: Source) -> Fraction:
    """Return the frames per second that timecodes count; unlike `fps`, dropped frames do not lower it."""
    return cast("Fraction", getattr(source, "timecode_rate", source.fps))


def get_presentation(source: object) -> Presentation:
    """Return how players are to show the frames of a source."""
    return cast("Presentation", getattr(source, "presentation", Presentation()))


def display_size(source: Source) -> tuple[int, int]:
    """Return the (width, height) that a source has with square pixels; no side gets smaller."""
    aspect = pixel_aspect(source)
    width, height = source.size
    return (round(width * aspect), height) if aspect > 1 else (width, round(height / aspect))


def find_runs(indices: Iterable[int]) -> list[tuple[int, int]]:
    """Return the first and the last frame of each run without a gap, in order."""
    runs: list[tuple[int, int]] = []
    for index in sorted(indices):
        is_next = bool(runs) and index == runs[-1][1] + 1
        first = runs.pop()[0] if is_next else index
        runs.append((first, index))
    return runs
