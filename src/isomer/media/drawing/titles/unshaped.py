"""Letters by Pillow, for Windows on Arm, where HarfBuzz has no wheel: one font, and no scripts that need shaping."""

import unicodedata
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageDraw, ImageFont

from isomer.errors import ArgumentError
from isomer.media.drawing.titles.lines import TextLine
from isomer.options.colors import RGB

_EM = 256  # font size in pixels at which text is measured
_SHAPED_SCRIPTS = range(0x590, 0x1100), range(0x1780, 0x1800)  # Hebrew to Myanmar, and Khmer


class UnshapedLettering:
    """The lettering of a text in the font of a file.

    Raises:
        ArgumentError: The font cannot be read or lacks a character, or the text needs shaping.
    """

    def __init__(self, text: str, file: str | Path) -> None:
        try:
            self._font = ImageFont.truetype(str(file), _EM, layout_engine=ImageFont.Layout.BASIC)
        except OSError, ValueError:
            raise ArgumentError("title_font", file, "not a font that can be read; give a TTF or OTF file") from None
        unknown = bytes(self._font.getmask("\U0010ffff"))  # no font has this one
        for character in dict.fromkeys(_remove_invisible(text).replace(" ", "")):
            if any(ord(character) in s for s in _SHAPED_SCRIPTS) or bytes(self._font.getmask(character)) == unknown:
                raise ArgumentError("title", "", f"{character} needs uharfbuzz; install it, or use Python for x64")

    def measure(self, line: TextLine) -> float:
        """See `Lettering.measure`."""
        return self._font.getlength(_remove_invisible(line.text)) / _EM

    def find_boxes(self, line: TextLine) -> NDArray[np.float64]:
        """See `Lettering.find_boxes`."""
        text = _remove_invisible(line.text)
        boxes = [
            np.add(self._font.getbbox(character, anchor="ls"), (self._font.getlength(text[:index]), 0) * 2)
            for index, character in enumerate(text)
            if not character.isspace()
        ]
        return np.array(boxes, np.float64).reshape(-1, 4) / _EM

    def draw(self, image: NDArray[np.uint8], line: TextLine, x: float, y: float, pixels: float, rgb: RGB) -> None:
        """See `Lettering.draw`."""
        ink = Image.new("L", image.shape[1::-1])
        ImageDraw.Draw(ink).text((x, y), _remove_invisible(line.text), 255, self._font.font_variant(size=pixels), "ls")
        np.maximum(image, np.rint(np.array(ink)[..., None] / 255 * (*rgb, 255)).astype(np.uint8), out=image)


def _remove_invisible(text: str) -> str:
    return "".join(c for c in text if unicodedata.category(c) != "Cf" and not "\ufe00" <= c <= "\ufe0f")
