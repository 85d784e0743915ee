"""The options of the layers of a picture: what lies behind the object, and where each layer is."""

import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from isomer.errors import ArgumentError, suggestion
from isomer.options.colors import parse_color, parse_outline
from isomer.options.messengers import MESSENGERS, Messenger
from isomer.options.option_group import OptionGroup, option
from isomer.options.spelling import spell_words
from isomer.options.values import parse_box

MAX_TITLE = 300
"""Number of characters of a title."""

_PLACES = {
    "top-left": (0, 0), "top": (0.5, 0), "top-right": (1, 0),
    "left": (0, 0.5), "center": (0.5, 0.5), "right": (1, 0.5),
    "bottom-left": (0, 1), "bottom": (0.5, 1), "bottom-right": (1, 1),
}  # fmt: skip
_MAX_OUTSIDE = 2  # frames by which the center of a layer may be outside, as that of an enlarged one can be
_OWNERS = {
    "title": ("title_font", "title_color", "title_size", "title_place"),
    "behind": ("behind_size", "behind_place"),
}
"""Options that mean nothing without another one."""


class Place(NamedTuple):
    """Where a layer is. x and y are its center as fractions of the frame or, if it is aligned, 0 and 1 at the edges."""

    x: float
    y: float
    is_aligned: bool = False


def parse_place(text: str) -> Place:
    """Parse a name such as `top-left`, or the center of a layer such as `0.3,0.8`; ValueError says what it must be."""
    if text in _PLACES:
        return Place(*_PLACES[text], is_aligned=True)
    try:
        x, y = map(float, text.strip("()[]").split(","))
    except ValueError:
        names = f"top, bottom-left, center or the like{suggestion(text, _PLACES)}"
        raise ValueError(f"must be {names}, or X,Y such as 0.5,0.2") from None
    if not all(-_MAX_OUTSIDE <= value <= 1 + _MAX_OUTSIDE for value in (x, y)):
        raise ValueError("x and y must be fractions of the frame, such as 0.5,0.2")
    return Place(x, y)


def parse_title(text: str) -> list[str]:
    """Return the lines of a title; ValueError says what it must be."""
    if not text.strip():
        raise ValueError("is empty; give some text")
    if len(text) > MAX_TITLE:
        raise ValueError(f"must have at most {MAX_TITLE} characters")
    lines = unicodedata.normalize("NFC", text).replace("\t", " ").splitlines()
    if any(unicodedata.category(character) in ("Cc", "Cs") for line in lines for character in line):
        raise ValueError("contains control characters; leave them out")
    return "\n".join(line.strip() for line in lines).strip().split("\n")


def _size(description: str, default: str, maximum: int = 400) -> Any:
    return option(None, description, kind=float, minimum=1, maximum=maximum, unit=" percent", default_text=default)


def _place(description: str, default: str) -> Any:
    return option(
        None, description, kind=str, metavar="PLACE", parse=parse_place, spell=spell_words, default_text=default
    )


@dataclass(frozen=True, kw_only=True)
class LayerOptions(OptionGroup):
    """The layers of cutouts and composites. From the back, they are background, `behind`, title, rim and object."""

    invert: bool = option(False, "swap the object and its surroundings")
    untouched: Sequence[str | Sequence[int]] = option(
        (),
        "leave a box as it is, such as subtitles or a logo; in pixels, and may be repeated",
        kind=tuple,
        metavar="X,Y,W,H",
        parse=parse_box,
        spell=spell_words,
    )
    defocus: float = option(
        0.0,
        "blur a background image or video as a lens does, by a radius of N pixels; try 12 in HD",
        minimum=0,
        maximum=1000,
        unit=" pixels",
        metavar="N",
        default_text="0",
    )
    blend: float = option(
        0.0,
        "give the object the light of a new background, from 0 to 100; try 60",
        minimum=0,
        maximum=100,
        unit=" percent",
        metavar="N",
        default_text="0",
    )
    behind: str | Path | None = option(  # noqa: RUF009 (it declares a field)
        None, "put an image or a video with alpha, such as a logo, behind the object", kind=str, metavar="FILE"
    )
    behind_size: float | None = _size(
        "size of the image or video behind the object, in percent; 100 fits the frame", "100"
    )
    behind_place: str | None = _place(
        "place of the image or video behind the object: top, bottom-left, ... or its center X,Y", "center"
    )
    title: str | None = option(None, "write this text behind the object", kind=str, metavar="TEXT", parse=parse_title)
    title_font: str | Path | None = option(  # noqa: RUF009
        None,
        "font of the title: the name of an installed one, or a TTF or OTF file",
        kind=str,
        metavar="FONT",
        default_text="Inter Extra Bold",
    )
    title_color: str | None = option(
        None,
        "color of the title",
        kind=str,
        metavar="COLOR",
        parse=parse_color,
        spell=spell_words,
        default_text="white, or black on a bright background",
    )
    title_size: float | None = _size("font size in percent of the frame's height", "large but readable", 100)
    title_place: str | None = _place(
        "place of the title: top, bottom-left, ... or its center X,Y", "where the object hides little of it"
    )
    object_size: float | None = _size("size of the object over a new background, in percent", "100")
    object_place: str | None = _place(
        "move the object: left, bottom-right, ... or the center X,Y of its frame", "bottom"
    )
    outline: str | None = option(
        None,
        "draw a rim: its color, its width in pixels, or both (white:12)",
        kind=str,
        metavar="RIM",
        parse=parse_outline,
        spell=spell_words,
    )
    sticker: bool = option(False, "crop to the object and give it a white rim")
    sticker_side: int | None = option(
        None,
        "make a sticker whose longer side has N pixels",
        kind=int,
        minimum=64,
        maximum=2048,
        unit=" pixels",
    )
    sticker_for: str | None = option(
        None,
        "make a short sticker for telegram, whatsapp or discord",
        kind=str,
        choices=tuple(MESSENGERS),
        metavar="APP",
    )

    def __post_init__(self) -> None:
        super().__post_init__()
        for owner, names in _OWNERS.items():
            for name in names:
                if getattr(self, name) is not None and getattr(self, owner) is None:
                    raise ArgumentError(name, getattr(self, name), f"has no effect alone; add {owner}=...")
        if self.is_sticker and self.moves_object:
            name = "object_place" if self.object_size is None else "object_size"
            remedy = "leave it out" if self.messenger else "use sticker_side=N"
            raise ArgumentError(name, getattr(self, name), f"a sticker is cropped to its object; {remedy}")
        if self.messenger and self.sticker_side not in (None, self.messenger.side):
            problem = f"a sticker for {self.messenger.name} has {self.messenger.side} pixels; leave it out"
            raise ArgumentError("sticker_side", self.sticker_side, problem)

    @property
    def messenger(self) -> Messenger | None:
        """The messenger of `sticker_for`."""
        return None if self.sticker_for is None else MESSENGERS[self.sticker_for]

    @property
    def is_sticker(self) -> bool:
        """Whether the outputs are cropped to the object."""
        return self.sticker or self.sticker_side is not None or self.sticker_for is not None

    @property
    def moves_object(self) -> bool:
        """Whether the object is not where it is in the frame."""
        return self.object_size is not None or self.object_place is not None

    @property
    def has_layer_behind(self) -> bool:
        """Whether something lies between object and background, whose default is then the object's surroundings."""
        return self.behind is not None or self.title is not None
