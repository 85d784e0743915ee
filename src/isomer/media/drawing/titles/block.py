"""A block of centered lines: where its letters are, and its image with a rim and a shadow."""

from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path
from typing import Protocol

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import create_disc
from isomer.media.drawing.titles.lines import TextLine
from isomer.media.images.yuv import LUMA
from isomer.media.writing.fonts import DEFAULT_FONT, has_harfbuzz
from isomer.options.colors import RGB

PADDING = 0.2
"""Room around the letters for their shadow, in font sizes."""

_LINE_HEIGHT = 1.08  # in font sizes, like the next four
_MIN_LINE_GAP = 0.06  # between the letters of two lines, in scripts that are taller
_RIM_WIDTH = 0.022
_SHADOW_BLUR, _SHADOW_DROP = 0.05, 0.025
_RIM_OPACITY, _SHADOW_OPACITY = 0.8, 0.6
_DARK = 70  # luma of a color up to which its rim is white
_MIN_PIXELS = 32  # font size that is drawn at least, for the sake of the rim; reducing blurs thin strokes
_MAX_SIDE = 4096  # pixels of the image's longer side; a larger title is enlarged


class Lettering(Protocol):
    """The letters of a text. Lengths are in font sizes, from the left end of the baseline, and y points down."""

    def measure(self, line: TextLine) -> float:
        """Return the width of a line."""

    def find_boxes(self, line: TextLine) -> NDArray[np.float64]:
        """Return left, top, right and bottom of each visible glyph, [N, 4]."""

    def draw(self, image: NDArray[np.uint8], line: TextLine, x: float, y: float, pixels: float, rgb: RGB) -> None:
        """Draw a line at a point and a font size in pixels, into RGBA whose colors are multiplied by alpha."""


def open_lettering(text: str, font: str | Path | None) -> Lettering:
    """Return the letters of a text in a font; raises ArgumentError if the font or a character is missing."""
    if has_harfbuzz():
        from isomer.media.drawing.titles.shaping import ShapedLettering

        return ShapedLettering(text, font)
    from isomer.media.drawing.titles.unshaped import UnshapedLettering

    return UnshapedLettering(text, font or DEFAULT_FONT)


class TextBlock:
    """Centered lines. Lengths are in font sizes, from the middle of all letters.

    Attributes:
        boxes: Left, top, right and bottom of each glyph, [N, 4].
        sides: Width and height of the box around them.
    """

    def __init__(self, lettering: Lettering, lines: Sequence[TextLine]) -> None:
        self._lettering, self._lines = lettering, lines
        rows = [lettering.find_boxes(line) for line in lines]
        needed = (upper[:, 3].max(initial=0) - lower[:, 1].min(initial=0) for upper, lower in pairwise(rows))
        step = max(_LINE_HEIGHT, max(needed, default=0) + _MIN_LINE_GAP)
        origins = np.array([(-lettering.measure(line) / 2, number * step) for number, line in enumerate(lines)])
        boxes = np.concatenate([row + np.tile(origin, 2) for row, origin in zip(rows, origins, strict=True)])
        boxes = boxes if len(boxes) else np.array([[0.0, 0.0, 1.0, 1.0]])  # all its characters are invisible
        first, last = boxes[:, :2].min(0), boxes[:, 2:].max(0)
        self._origins = origins - (first + last) / 2
        self.boxes: NDArray[np.float64] = boxes - np.tile((first + last) / 2, 2)
        self.sides: NDArray[np.float64] = last - first

    def draw(self, pixels: float, rgb: RGB) -> NDArray[np.uint8]:
        """Return the block with its padding, fine enough for a font size, as RGBA multiplied by its alpha."""
        sides = self.sides + 2 * PADDING
        pixels = min(max(pixels, _MIN_PIXELS), _MAX_SIDE / sides.max())
        width, height = (max(round(side * pixels), 1) for side in sides)
        image = np.zeros((height, width, 4), np.uint8)
        for line, (x, y) in zip(self._lines, self._origins * pixels + (width / 2, height / 2), strict=True):
            self._lettering.draw(image, line, x, y, pixels, rgb)
        return _add_rim_and_shadow(image, pixels, 255 if np.dot(LUMA, rgb) < _DARK else 0)


def _add_rim_and_shadow(letters: NDArray[np.uint8], pixels: float, gray: int) -> NDArray[np.uint8]:
    """Return letters with a thin rim and a shadow, so that they stand out from a wall of their own color."""
    ink = cv2.extractChannel(letters, 3)
    rim = cv2.dilate(ink, create_disc(max(_RIM_WIDTH * pixels, 1))) / np.float32(255)
    shadow = np.roll(cv2.GaussianBlur(rim, (0, 0), _SHADOW_BLUR * pixels), round(_SHADOW_DROP * pixels), axis=0)
    behind = (1 - (1 - _RIM_OPACITY * rim) * (1 - _SHADOW_OPACITY * shadow)) * cv2.bitwise_not(ink)
    planes = [cv2.convertScaleAbs(behind, alpha=value / 255) for value in (gray, gray, gray, 255)]
    return np.asarray(cv2.add(letters, cv2.merge(planes)), np.uint8)
