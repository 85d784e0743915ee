"""Corrections of masks by a user."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from isomer.media.annotations.rle import decode_rle
from isomer.media.images.files import MAX_PIXELS

RETIRED_KEYS = "holds", "follows", "detail"
"""Keys that stored corrections may have, and that have no effect."""

OPTIONAL_KEYS = "mask_colors", "redraw", "meaning", "brush", "select", "start", "end", "for_cover"
"""Keys that a stored correction has only if they differ from their defaults."""


class Stroke(NamedTuple):
    """A stroke of a round brush.

    Attributes:
        points: Its path as (x, y), fractions of the frame.
        radius: Radius of the brush, as a fraction of the frame's height.
        erase: Whether it removes what it covers, instead of adding it.
    """

    points: tuple[tuple[float, float], ...]
    radius: float
    erase: bool = False


class MaskColor(NamedTuple):
    """The pixels of a painted mask that have one color.

    Attributes:
        mask: The pixels, as run lengths like those of the whole mask.
        object_id: The ID that the color stands for in its file; None if it is just any color.
    """

    mask: dict[str, Any]
    object_id: int | None = None


@dataclass(frozen=True)
class Correction:
    """A user's correction of one frame. It also reaches the frames around that, for as long as they have the same flaw.

    Attributes:
        frame: Index of the frame.
        add: Points on what is missing as (x, y), fractions of the frame.
        remove: Points on what is too much.
        box: Box around the whole object as (x, y, width, height), fractions of the frame.
        mask: Mask of the object, run lengths as in COCO: {"size": [h, w], "counts": ...}.
        object_id: ID of the object to correct; None for the one that it touches, or a new one.
        redraw: Whether the tracker draws the object anew in the whole shot, also without points, a box or a mask.
        meaning: Which mask the points mean, such as that of a shirt or of its wearer; 0 for the likeliest.
        brush: A stroke that adds or erases what it covers.
        select: Whether the person or item at the one point to add gets an ID of its own. With `object_id`, whether
            that object gets what is added even if another object has it.
        start: Index of the first frame that it may change; None to go back for as long as the flaw lasts.
        end: Index of the last frame that it may change; None to go on for as long as the flaw lasts.
        for_cover: Whether it is made for an output that hides objects. Only then can it uncover anything there.
        mask_colors: The colors of `mask`, if it tells objects apart.
    """

    frame: int
    add: tuple[tuple[float, float], ...] = ()
    remove: tuple[tuple[float, float], ...] = ()
    box: tuple[float, float, float, float] | None = None
    mask: dict[str, Any] | None = None
    object_id: int | None = None
    redraw: bool = False
    meaning: int = 0
    brush: Stroke | None = None
    select: bool = False
    start: int | None = None
    end: int | None = None
    for_cover: bool = False
    mask_colors: tuple[MaskColor, ...] = ()

    @property
    def changes_frame(self) -> bool:
        """Whether it has points, a box, a mask or a stroke."""
        return bool(self.add or self.remove or self.box or self.mask or self.brush)

    @property
    def needs_ids(self) -> bool:
        """Whether it is about a certain object, and not only about the place of a click or a stroke."""
        return bool(self.box or self.mask or self.object_id or self.redraw or self.select or self.for_cover)

    @property
    def is_empty_mask(self) -> bool:
        """Whether it is only a mask without an object. That empties its frame, and those up to `start` and `end`."""
        if not self.mask or self.add or self.remove or self.box:
            return False
        return not decode_rle(**self.mask).any()

    def includes(self, index: int) -> bool:
        """Return whether the frame with an index is within `start` and `end`."""
        return (self.start is None or self.start <= index) and (self.end is None or index <= self.end)

    def renumber(self, indices: Mapping[int, int]) -> Correction:
        """Return the correction for other indices of the frames, given the new one for each present one."""
        included = [new for old, new in indices.items() if self.includes(old)]
        start = None if self.start is None else min(included)
        end = None if self.end is None else max(included)
        return replace(self, frame=indices[self.frame], start=start, end=end)

    def format_marks(self) -> str:
        """Return a text that is the same for corrections which differ only in their range."""
        return json.dumps(replace(self, start=None, end=None).to_dict())

    def to_dict(self) -> dict[str, Any]:
        """Return the correction as in project files; the keys never change."""
        content = {"number" if name == "object_id" else name: value for name, value in vars(self).items()}
        content["brush"] = self.brush and self.brush._asdict()
        content["mask_colors"] = tuple({"mask": mask, "number": number} for mask, number in self.mask_colors)
        unset = [key for key in OPTIONAL_KEYS if content[key] == getattr(Correction, key)]
        return {key: value for key, value in content.items() if key not in unset}

    @classmethod
    def from_dict(cls, content: dict[str, Any]) -> Correction:
        """Create a correction from `to_dict` or its JSON; raises ValueError if it is impossible."""
        box, mask, brush = content.get("box"), content.get("mask"), content.get("brush")
        if mask is not None:
            if mask["size"][0] * mask["size"][1] > MAX_PIXELS:
                raise ValueError(f"a mask of more than {MAX_PIXELS} pixels")
            decode_rle(mask["size"], mask["counts"])
        correction = cls(
            frame=int(content["frame"]),
            add=_read_points(content.get("add", ())),
            remove=_read_points(content.get("remove", ())),
            box=None if box is None else _read_box(*map(float, box)),
            mask=mask,
            object_id=_read_integer(content.get("number")),
            redraw=bool(content.get("redraw")),
            meaning=int(content.get("meaning", 0)),
            brush=None if brush is None else _read_stroke(brush),
            select=bool(content.get("select")),
            start=_read_integer(content.get("start")),
            end=_read_integer(content.get("end")),
            for_cover=content.get("for_cover") is True,
            mask_colors=tuple(_read_color(color, mask) for color in content.get("mask_colors", ())),
        )
        if len(correction.mask_colors) > 255:
            raise ValueError("a mask of more than 255 colors")
        if correction.object_id is not None and not 1 <= correction.object_id <= 255:
            raise ValueError("object IDs must be 1 to 255")
        if not correction.includes(correction.frame):
            raise ValueError(f"the range of a correction must include its frame, {correction.frame}")
        return correction


def _read_integer(value: Any) -> int | None:
    return None if value is None else int(value)


def _read_points(content: Any) -> tuple[tuple[float, float], ...]:
    points = tuple((float(x), float(y)) for x, y in content)
    if not all(0 <= value <= 1 for point in points for value in point):
        raise ValueError("a correction outside the frame; give points and boxes as fractions of it, from 0 to 1")
    return points


def _read_box(x: float, y: float, width: float, height: float) -> tuple[float, float, float, float]:
    if not (x >= 0 and y >= 0 and width > 0 and height > 0 and x + width <= 1 and y + height <= 1):
        raise ValueError("a box outside the frame; give x, y, width and height as fractions of it")
    return x, y, width, height


def _read_color(content: dict[str, Any], whole: dict[str, Any] | None) -> MaskColor:
    color = MaskColor(content["mask"], _read_integer(content.get("number")))
    if whole is None or list(color.mask["size"]) != list(whole["size"]):
        raise ValueError("mask_colors need a mask of their size")
    decode_rle(color.mask["size"], color.mask["counts"])
    return color


def _read_stroke(content: dict[str, Any]) -> Stroke:
    stroke = Stroke(_read_points(content["points"]), float(content["radius"]), bool(content.get("erase")))
    if not (stroke.points and 0 < stroke.radius <= 0.5):
        raise ValueError("a brush needs points, and a radius above 0 and up to 0.5")
    return stroke
