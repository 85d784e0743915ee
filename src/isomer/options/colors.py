"""Colors as users type them."""

import re
from typing import NamedTuple

from isomer.errors import suggestion

RGB = tuple[int, int, int]

COLORS = {
    "black": "000000", "gray": "808080", "silver": "c0c0c0", "white": "ffffff",
    "red": "ff0000", "orange": "ffa500", "yellow": "ffff00", "brown": "a52a2a", "beige": "f5f5dc",
    "green": "00ff00", "olive": "808000", "teal": "008080", "cyan": "00ffff",
    "blue": "0000ff", "navy": "000080", "purple": "800080", "magenta": "ff00ff", "pink": "ffc0cb",
}  # fmt: skip
"""Colors of CSS by name, except green, which is that of a green screen."""
_HEX = "#[0-9a-fA-F]{3}|#?[0-9a-fA-F]{6}"
_RGB = r"(rgb)?\(?\s*\d{1,3}\s*,\s*\d{1,3}\s*,\s*\d{1,3}\s*\)?"
COLOR_PATTERN = f"{'|'.join(COLORS)}|{_HEX}|{_RGB}"
"""Regular expression of a color."""
_MAX_WIDTH = 200  # of an outline, in pixels


class Outline(NamedTuple):
    """The rim of a sticker."""

    rgb: RGB
    width: int | None = None  # in pixels; None for one that suits the size of the frame


def parse_color(text: str) -> RGB:
    """Parse a color: `red`, `#f80`, `#ff8800` or `255,136,0`.

    Raises:
        ValueError: The text is no color; the message says what it must be.
    """
    if not re.fullmatch(COLOR_PATTERN, text):
        raise ValueError(f"no such color{suggestion(text, COLORS)}; use one such as white or #ff8800")
    if "," in text:
        red, green, blue = map(int, re.findall(r"\d+", text))
        if max(red, green, blue) > 255:
            raise ValueError("red, green and blue must be 0 to 255")
    else:
        digits = COLORS.get(text, text.removeprefix("#"))
        red, green, blue = bytes.fromhex(digits if len(digits) == 6 else "".join(2 * digit for digit in digits))
    return red, green, blue


def parse_outline(text: str) -> Outline:
    """Parse `COLOR`, `WIDTH` or `COLOR:WIDTH`; raises ValueError as `parse_color` does. `0` alone is no rim."""
    if text == "0":
        return Outline(parse_color("white"), 0)
    color, colon, width = ("white", ":", text) if re.fullmatch("[0-9]{1,5}", text) else text.partition(":")
    if colon and not (re.fullmatch("[0-9]{1,3}", width) and 1 <= int(width) <= _MAX_WIDTH):
        raise ValueError(f"its width must be 1 to {_MAX_WIDTH} pixels")
    return Outline(parse_color(color), int(width) if colon else None)
