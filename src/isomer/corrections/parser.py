"""Parse the corrections of a command line."""

import warnings
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError
from isomer.media.annotations.painted_mask import read_painted_mask
from isomer.media.annotations.rle import encode_rle
from isomer.media.frame import FrameSource, seek_frames
from isomer.media.labels import object_ids
from isomer.media.reading.sampling import resolve_timecode
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import position_of
from isomer.options import VideoOptions
from isomer.options.object_selector import parse_point, parse_time
from isomer.options.spelling import read_number

_SAME_SHAPE = 0.02  # relative difference of two aspect ratios that rounding of sizes explains
_RADIUS = 0.03  # of a brush, as a fraction of the frame's height; the page begins with the same

type _Size = tuple[int, int] | None


def parse_corrections(
    frame_times: Sequence[FrameTime],
    marks: Sequence[tuple[str, str]],
    *,
    object_id: int | None = None,
    radius: str | None = None,
    size: _Size = None,
    max_pixels: int = VideoOptions.max_pixels,
    source: FrameSource | None = None,
) -> list[Correction]:
    """Return the corrections of `isomer correct` in their typed order.

    Args:
        frame_times: The frames of the project.
        marks: Each option with one of its values, such as `("add", "538,396@80")`.
        object_id: ID of the object that all of them correct.
        radius: Radius of the strokes, in pixels or as a fraction of the frame's height.
        size: Size of the frames as (width, height), without which nothing can be in pixels.
        max_pixels: Largest size of a mask's image.
        source: The video, from whose timecode others count.

    Raises:
        InputError: A value is invalid, or the file of a mask.
    """
    if object_id is not None and not 1 <= object_id <= 255:
        raise ArgumentError("object", object_id, "object IDs must be 1 to 255")
    brush_radius = _RADIUS if radius is None else _parse_radius(radius, size)
    corrections: list[Correction] = []
    for option, text in marks:
        try:
            content = _parse_mark(option, text, size, brush_radius)
            frame = _find_frame(frame_times, source, text)
            if option == "mask":
                image = None if source is None else next(seek_frames(source, frame)).image
                content = _read_mask(content["mask"], size, max_pixels, image)
            if option in ("box", "mask") and any(c.frame == frame and getattr(c, option) for c in corrections):
                raise ValueError(f"the frame has a {option} already; give one")
            corrections.append(Correction.from_dict({"frame": frame, "number": object_id, **content}))
        except InputError:  # of a mask's file, which it names
            raise
        except ValueError as error:
            raise ArgumentError(option, text, str(error)) from None
    return _join_marks(corrections)


def parse_limits(
    frame_times: Sequence[FrameTime], source: FrameSource | None, *, start: str | None = None, end: str | None = None
) -> dict[str, int]:
    """Return the frame indices of those among `start` and `end` that are given."""
    limits = {}
    for argument, text in ("start", start), ("end", end):
        try:
            if text is not None:
                limits[argument] = _find_frame(frame_times, source, text, is_end=argument == "end")
        except ValueError as error:
            raise ArgumentError(argument, text, str(error)) from None
    return limits


def apply_limits(correction: Correction, limits: Mapping[str, int]) -> Correction:
    """Return a correction with the limits of `parse_limits`; raises ArgumentError if they leave out its frame."""
    limited = replace(correction, start=limits.get("start", correction.start), end=limits.get("end", correction.end))
    if not limited.includes(limited.frame):
        argument = "start" if limits.get("start", 0) > limited.frame else "end"
        raise ArgumentError(argument, limits[argument], f"leaves out the corrected frame, {limited.frame}; include it")
    return limited


def _find_frame(frame_times: Sequence[FrameTime], source: FrameSource | None, text: str, is_end: bool = False) -> int:
    """Return the index of the frame at a time. An end may be one frame later, as the length of the video is."""
    time = parse_time((text if source is None else resolve_timecode(text, source)).rpartition("@")[2])
    last = frame_times[-1].index
    stride = frame_times[1].index - frame_times[0].index if len(frame_times) > 1 else 1
    if is_end and time.is_index and last < time.value <= last + stride:
        return last
    return frame_times[position_of(frame_times, time)].index


def _join_marks(marks: Sequence[Correction]) -> list[Correction]:
    """Join corrections of one mark each: a box with the points and mask of its frame, and neighbors in a frame."""
    frames_with_box = {mark.frame for mark in marks if mark.box}
    corrections: list[Correction] = []
    for mark in marks:
        partners = [n for n, other in enumerate(corrections) if _can_share(other, mark)]
        is_next = partners[-1:] == [len(corrections) - 1] and _is_read_after(mark, corrections[-1])
        if partners and (is_next or mark.frame in frames_with_box):
            corrections[partners[-1]] = _join(corrections[partners[-1]], mark)
        else:
            corrections.append(mark)
    return corrections


def _can_share(correction: Correction, mark: Correction) -> bool:
    """Return whether two can be one correction; a stroke and a redrawing stand alone."""
    return correction.frame == mark.frame and not any(each.brush or each.redraw for each in (correction, mark))


def _is_read_after(mark: Correction, correction: Correction) -> bool:
    """Return whether a mark would stay last in a correction, whose mask is read first, and its removals last."""
    return bool(mark.remove or (mark.add and not correction.remove))


def _join(correction: Correction, mark: Correction) -> Correction:
    with_mask = correction if correction.mask else mark
    box = correction.box or mark.box
    return replace(with_mask, box=box, add=correction.add + mark.add, remove=correction.remove + mark.remove)


def _parse_mark(option: str, text: str, size: _Size, radius: float) -> dict[str, Any]:
    """Return the entries that one value of an option gives a correction; of a mask, only its path."""
    value, separator, _ = text.rpartition("@")
    match option:
        case "add" | "remove":
            point = parse_point(text).in_fractions(size)
            return {option: [(point.x, point.y)]}
        case "paint" | "erase":
            return {"brush": {"points": _parse_path(value, size), "radius": radius, "erase": option == "erase"}}
        case "box":
            return {"box": _parse_box(value, size)}
        case "mask" if not separator:
            raise ValueError("must be an image with a time such as mask.png@3.2s, or @80 for frame 80")
        case "mask":
            return {"mask": value}
        case _:
            return {"redraw": True}


def _read_mask(path: str, size: _Size, max_pixels: int, image: NDArray[np.uint8] | None) -> dict[str, Any]:
    """Return the entries of a correction for the mask in a file, given the image of its frame."""
    labels, states_ids = read_painted_mask(Path(path), max_pixels, image)
    height, width = labels.shape
    if size and labels.any() and abs(width * size[1] / (height * size[0]) - 1) > _SAME_SHAPE:
        shapes = f"{width}x{height} but the video is {size[0]}x{size[1]}"
        warnings.warn(f"{path}: {shapes}; the mask is stretched to the frame", stacklevel=3)
    numbers = object_ids(labels)
    if len(numbers) == 1 and (not states_ids or numbers[0] in (1, 255)):  # many tools give these to any object
        numbers = []
    colors = [{"mask": encode_rle((labels == n).view(np.uint8)), "number": n if states_ids else None} for n in numbers]
    return {"mask": encode_rle(np.minimum(labels, 1)), "mask_colors": colors}


def _parse_box(text: str, size: _Size) -> tuple[float, ...]:
    try:
        x, y, width, height = map(float, text.split(","))
    except ValueError:
        raise ValueError("must be a box with a time such as 0.1,0.2,0.3,0.4@3.2s") from None
    if size and max(width, height) > 1 and all(part.strip().isdecimal() for part in text.split(",")):
        left, top = x / size[0], y / size[1]
        return left, top, (x + width) / size[0] - left, (y + height) / size[1] - top
    return x, y, width, height


def _parse_path(text: str, size: _Size) -> list[tuple[float, float]]:
    """Return the points of a stroke as fractions. If one is in pixels, all are, also `1,1`."""
    parts = text.split(",")
    try:
        points = np.array(parts, float).reshape(-1, 2)
    except ValueError:
        raise ValueError("must be one or more points with a time, such as 310,800,290,950@3.2s") from None
    if size and points.max() > 1 and all(part.strip().isdecimal() for part in parts):
        if (points >= size).any():
            raise ValueError(f"outside the frame, which has {size[0]}x{size[1]} pixels")
        points = (points + 0.5) / size
    if not ((points >= 0) & (points <= 1)).all():
        raise ValueError("x and y of the points must be 0 to 1, fractions of the frame, or whole pixels")
    return [(x, y) for x, y in points.tolist()]


def _parse_radius(text: str, size: _Size) -> float:
    """Return the radius of a brush as a fraction of the frame's height, given as that, in percent or in pixels."""
    radius = read_number(text, float, "" if "%" in text else " pixels")
    is_fraction = "%" in text or (isinstance(radius, float) and radius < 1 and "p" not in text.lower())
    if isinstance(radius, float) and size and not is_fraction:
        radius /= size[1]
    if not (isinstance(radius, float) and 0 < radius <= 0.5):
        pixels = f"1 to {size[1] // 2} pixels, or " if size else ""
        raise ArgumentError("radius", text, f"must be {pixels}a fraction of the height up to 0.5")
    return radius
