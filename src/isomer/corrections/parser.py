"""Parse the corrections of a command line."""

import warnings
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np

from isomer.errors import ArgumentError, InputError
from isomer.media.annotations.painted_mask import read_painted_mask
from isomer.media.annotations.rle import encode_rle
from isomer.media.frame import FrameSource
from isomer.media.labels import object_ids
from isomer.media.reading.sampling import resolve_timecode
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import position_of
from isomer.options import VideoOptions
from isomer.options.object_selector import parse_point, parse_time

_SAME_SHAPE = 0.02  # relative difference of two aspect ratios that rounding of sizes explains


def parse_corrections(
    frame_times: Sequence[FrameTime],
    *,
    add: Sequence[str] = (),
    remove: Sequence[str] = (),
    box: Sequence[str] = (),
    mask: Sequence[str] = (),
    redraw: Sequence[str] = (),
    object_id: int | None = None,
    limits: Mapping[str, int] | None = None,
    size: tuple[int, int] | None = None,
    max_pixels: int = VideoOptions.max_pixels,
    source: FrameSource | None = None,
) -> list[Correction]:
    """Return one correction per frame, in their order, and then those that redraw, from options of `isomer correct`.

    `size` is that of the frames, as (width, height): points and boxes may then be in pixels. Timecodes count from
    that of `source`, the video. `limits` is a result of `parse_limits`.
    """
    if object_id is not None and not 1 <= object_id <= 255:
        raise ArgumentError("object", object_id, "object IDs must be 1 to 255")
    entries: defaultdict[int, dict[str, Any]] = defaultdict(dict)
    redrawn: dict[int, dict[str, Any]] = {}

    find_frame = partial(_find_frame, frame_times, source)

    def add_entry(argument: str, text: str) -> None:
        if argument == "redraw":
            redrawn[find_frame(text)] = {"redraw": True}
        elif argument in ("add", "remove"):
            point = parse_point(text).in_fractions(size)
            entries[find_frame(text)].setdefault(argument, []).append((point.x, point.y))
        else:
            entry, value = entries[find_frame(text)], text.rpartition("@")[0]
            if argument in entry:
                raise ValueError(f"the frame has a {argument} already; give one")
            entry |= _read_mask(value, size, max_pixels) if argument == "mask" else {"box": _parse_box(value, size)}
            Correction.from_dict({"frame": 0, argument: entry[argument]})

    for argument, texts in {"add": add, "remove": remove, "box": box, "mask": mask, "redraw": redraw}.items():
        for text in texts:
            try:
                add_entry(argument, text)
            except InputError:  # of a mask's file, which it names
                raise
            except ValueError as error:
                raise ArgumentError(argument, text, str(error)) from None
    corrections = [
        Correction.from_dict({"frame": frame, "number": object_id, **values})
        for frame, values in (*sorted(entries.items()), *redrawn.items())
    ]
    return [apply_limits(correction, limits or {}) for correction in corrections]


def parse_limits(frame_times: Sequence[FrameTime], source: FrameSource | None, **times: str | None) -> dict[str, int]:
    """Return the frame indices of those among `start` and `end` that are given."""
    limits = {}
    for argument, text in times.items():
        try:
            if text is not None:
                limits[argument] = _find_frame(frame_times, source, text)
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


def _find_frame(frame_times: Sequence[FrameTime], source: FrameSource | None, text: str) -> int:
    time = (text if source is None else resolve_timecode(text, source)).rpartition("@")[2]
    return frame_times[position_of(frame_times, parse_time(time))].index


def _read_mask(path: str, size: tuple[int, int] | None, max_pixels: int) -> dict[str, Any]:
    """Return the entries of a correction for the mask in an image file."""
    labels, states_ids = read_painted_mask(Path(path), max_pixels)
    height, width = labels.shape
    if size and labels.any() and abs(width * size[1] / (height * size[0]) - 1) > _SAME_SHAPE:
        shapes = f"{width}x{height} but the video is {size[0]}x{size[1]}"
        warnings.warn(f"{path}: {shapes}; the mask is stretched to the frame", stacklevel=4)
    numbers = object_ids(labels)
    if len(numbers) == 1 and (not states_ids or numbers[0] in (1, 255)):  # many tools give these to any object
        numbers = []
    colors = [{"mask": encode_rle((labels == n).view(np.uint8)), "number": n if states_ids else None} for n in numbers]
    return {"mask": encode_rle(np.minimum(labels, 1)), "mask_colors": colors}


def _parse_box(text: str, size: tuple[int, int] | None) -> tuple[float, ...]:
    try:
        x, y, width, height = map(float, text.split(","))
    except ValueError:
        raise ValueError("must be a box with a time such as 0.1,0.2,0.3,0.4@3.2s") from None
    if size and max(width, height) > 1 and all(part.strip().isdecimal() for part in text.split(",")):
        left, top = x / size[0], y / size[1]
        return left, top, (x + width) / size[0] - left, (y + height) / size[1] - top
    return x, y, width, height
