"""A title: text that is set in lines, at a size and a place and in a color that leave it readable."""

import math
import warnings
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentWarning
from isomer.media.drawing.background import ImageBackground
from isomer.media.drawing.foreground import Layer
from isomer.media.drawing.layers import AlphaLayer
from isomer.media.drawing.placement import PixelBox, Placement, paste
from isomer.media.drawing.titles.title_place import PlaceRater
from isomer.media.images.decoded import Size
from isomer.media.images.yuv import LUMA
from isomer.options.colors import RGB, parse_color
from isomer.options.layer_options import LayerOptions, Place, parse_place, parse_title

if TYPE_CHECKING:
    from isomer.media.drawing.titles.block import Lettering, TextBlock

_MAX_WIDTH, _MAX_HEIGHT = 0.9, 0.5  # of the text at a size that is chosen, as fractions of the frame
_MAX_SIZE = 0.36  # font size that is chosen at most, as a fraction of the frame's height
_SMALLER = tuple(0.91**step for step in range(12))  # the sizes that are tried, as fractions of the largest that fits
_HALF_COST = 0.45  # of a title of half the size, in the units of `PlaceRater`
_MARGIN = 0.02  # between the letters and the edge at least, as a fraction of the frame's shorter side
_SKETCH_SIDE = 192  # longer side in pixels of the frames in which a place is sought
_COLUMNS, _ROWS = 9, 41  # of the places that are tried
_WHITE, _BLACK = (255, 255, 255), (0, 0, 0)
_BRIGHT, _DARK = 0.7, 0.3  # luma of a background from which white letters are faint, and up to which black ones are
_MAX_FAINT = 0.2  # fraction of a title up to which it stays white in any case


class Layout(NamedTuple):
    """A title in a frame."""

    size: float  # font size as a fraction of the frame's height; a text that does not fit at it is drawn smaller
    box: PixelBox  # where its image lies in the frame
    image: NDArray[np.uint8]  # RGBA [h, w, 4], whose colors are multiplied by its alpha


class Title:
    """The title of some options, for frames whose pixels have an aspect.

    Attributes:
        size: Font size in percent of the frame's height; None until it is chosen.
        place: Its place; None until it is chosen.
        color: Its color over a background; None until it is chosen. Without one, it is the given color or white.

    Raises:
        ArgumentError: The font cannot be read, or no font has one of the characters.
    """

    def __init__(self, options: LayerOptions, aspect: Fraction = Fraction(1)) -> None:
        from isomer.media.drawing.titles.block import open_lettering  # runs without a title need none of its libraries
        from isomer.media.drawing.titles.lines import Paragraph

        texts = parse_title(str(options.title))
        self.size = options.title_size
        self.place = parse_place(str(options.title_place)) if options.title_place else None
        self.color = parse_color(options.title_color) if options.title_color else None
        self._aspect, self._rgb = aspect, self.color or _WHITE
        self._lettering = open_lettering(" ".join(texts), options.title_font)
        self._paragraphs = [Paragraph(text, self._lettering.measure) for text in texts]
        self._layers: dict[tuple[RGB, Size], ImageBackground] = {}

    @property
    def is_placed(self) -> bool:
        """Whether its size and its place are given or chosen."""
        return bool(self.size and self.place)

    def choose_place(self, alphas: Sequence[NDArray[np.uint8]], frame: Size) -> None:
        """Choose the size and the place unless they are given, by the `sketch` of the alpha of sampled frames."""
        if not self.is_placed:
            _, self.size, self.place = min(self._rate_layouts(alphas, self._find_aspect_ratio(frame)))

    def choose_color(self, background: Layer, behind: AlphaLayer | None, alpha: NDArray[np.uint8]) -> None:
        """Choose white or black, unless it has a color, by what shows behind its letters in one frame."""
        if self.color:
            return
        _, box, image = self.arrange(alpha)
        frame = alpha.shape[1], alpha.shape[0]
        luma = _sketch_luma(background, frame)
        if behind:
            luma += (_sketch_luma(behind.colors, frame) - luma) * sketch(behind.alpha, frame) / 255
        visible = sketch(np.minimum(paste(image, box, frame)[..., 3], ~alpha), frame)
        faint_white, faint_black = visible[luma > _BRIGHT].sum(), visible[luma < _DARK].sum()
        self.color = _BLACK if faint_white > max(faint_black, _MAX_FAINT * visible.sum()) else _WHITE

    def render_cutout(self, alpha: NDArray[np.uint8], in_planes: bool, rgb: RGB | None = None) -> AlphaLayer:
        """Return the title for a frame with this alpha of its object; see `arrange` and `draw`."""
        frame, rgb = (alpha.shape[1], alpha.shape[0]), rgb or self._rgb
        if (rgb, frame) not in self._layers:  # the size changes with the bars
            self.choose_place([sketch(alpha, frame)], frame)
            _, box, image = self.draw(frame, rgb=rgb)
            self._layers[rgb, frame] = ImageBackground(paste(image, box, frame), "stretch", Fraction(1))
        return self._layers[rgb, frame].render_cutout(0.0, alpha.shape, in_planes)

    def arrange(self, alpha: NDArray[np.uint8]) -> Layout:
        """Return the layout for a frame with this alpha, which decides the size and the place if they are open."""
        frame = alpha.shape[1], alpha.shape[0]
        self.choose_place([sketch(alpha, frame)], frame)
        return self.draw(frame)

    def draw(self, frame: Size, scale: tuple[float, float] = (1, 1), rgb: RGB | None = None) -> Layout:
        """Return the layout of a placed title in frames of a size, whose sides are then multiplied by `scale`.

        By default it has the color of the options, or is white.
        """
        from isomer.media.drawing.titles.block import PADDING

        assert self.size
        assert self.place
        ratio = self._find_aspect_ratio(frame)
        block, size = self._fit(self.size / 100, ratio)
        center, half = self._find_center(self.place, block, size, ratio), block.sides * size / (ratio, 1) / 2
        if size < 0.95 * self.size / 100:
            problem = f"is too large for the frame, so the title has size {100 * size:.3g}; use a smaller size"
            warnings.warn(ArgumentWarning("title_size", problem), stacklevel=2)
        if (abs(center - 0.5) + half > 0.5).any():
            problem = "the frame cuts off the title; move it, or use a smaller title_size=N"
            warnings.warn(ArgumentWarning("title_place", problem), stacklevel=2)
        width, height = np.rint(np.multiply(frame, scale)).astype(int).tolist()
        sides = (block.sides + 2 * PADDING) * size / (ratio, 1) * (width, height)
        box = Placement(Place(*center)).find_box((sides[0], sides[1]), (width, height))
        return Layout(self.size / 100, box, block.draw(size * height, rgb or self._rgb))

    def _find_aspect_ratio(self, frame: Size) -> float:
        """Return the aspect ratio of a frame on the screen: its width divided by its height."""
        return float(frame[0] * self._aspect / frame[1])

    def _rate_layouts(self, alphas: Sequence[NDArray[np.uint8]], ratio: float) -> Iterator[tuple[float, float, Place]]:
        """Yield the cost, the size in percent and the best place for each size that the options allow."""
        rater, largest = PlaceRater(alphas, ratio < 1), self.size or 100 * self._find_largest(ratio)
        for percent in [self.size] if self.size else [max(math.floor(10 * largest * s) / 10, 1) for s in _SMALLER]:
            block, size = self._fit(percent / 100, ratio)
            if self.place:
                centers = self._find_center(self.place, block, size, ratio)[None]
            else:
                margins = np.maximum(_find_margins(ratio), ((1 - _MAX_WIDTH) / 2, 0))
                room = np.maximum(0.5 - margins - block.sides * size / (ratio, 1) / 2, 0)
                grid = list(product(np.linspace(-1, 1, _COLUMNS), np.linspace(-1, 1, _ROWS)))
                centers = np.unique(np.round(0.5 + room * grid, 3), axis=0)
            costs = rater.rate(block.boxes * size / (ratio, 1, ratio, 1), centers)
            cost = float(costs.min()) + _HALF_COST * math.log2(largest / percent)
            yield cost, percent, self.place or Place(*centers[costs.argmin()].tolist())

    def _find_largest(self, ratio: float) -> float:
        """Return the largest font size that is chosen for a frame with this aspect ratio."""
        size = _MAX_SIZE
        while (self._wrap(size, ratio).sides * size > (_MAX_WIDTH * ratio, _MAX_HEIGHT)).any():
            size *= 0.97
        return size

    def _fit(self, size: float, ratio: float) -> tuple[TextBlock, float]:
        """Return the lines at a font size, and that size; or the next smaller one at which the frame holds them."""
        room = (1 - 2 * _find_margins(ratio)) * (ratio, 1)
        while ((block := self._wrap(size, ratio)).sides * size > room).any():
            size *= 0.98
        return block, size

    def _wrap(self, size: float, ratio: float) -> TextBlock:
        from isomer.media.drawing.titles.block import TextBlock

        width = _MAX_WIDTH * ratio / size
        return TextBlock(self._lettering, [line for paragraph in self._paragraphs for line in paragraph.wrap(width)])

    @staticmethod
    def _find_center(place: Place, block: TextBlock, size: float, ratio: float) -> NDArray[np.float64]:
        """Return the center of a block at a place, in fractions of the frame; an aligned one stays inside."""
        from isomer.media.drawing.titles.block import PADDING

        if not place.is_aligned:
            return np.array(place[:2], np.float64)
        room = 0.5 - _find_margins(ratio) - (block.sides / 2 + PADDING) * size / (ratio, 1)
        return np.asarray(0.5 + (2 * np.array(place[:2]) - 1) * np.maximum(room, 0), np.float64)


def _find_margins(ratio: float) -> NDArray[np.float64]:
    """Return the margin of a frame with this aspect ratio, as fractions of its width and its height."""
    return _MARGIN * min(ratio, 1) / np.array([ratio, 1], np.float64)


def sketch(alpha: NDArray[np.uint8], frame: Size) -> NDArray[np.uint8]:
    """Return the alpha or the map of a frame of a size, reduced for `Title.choose_place`."""
    width, height = (max(round(side * _SKETCH_SIDE / max(frame)), 1) for side in frame)
    return np.asarray(cv2.resize(alpha, (width, height), interpolation=cv2.INTER_AREA), np.uint8)


def _sketch_luma(image: Layer, frame: Size) -> NDArray[np.float64]:
    """Return the `sketch` of the luma of an image, from 0 for black to 1 for white."""
    small = sketch(image[0] if image[0].dtype == np.uint8 else (image[0] >> 8).astype(np.uint8), frame)
    return np.asarray((small - 16.0) / 219 if len(image) > 1 else np.dot(small, LUMA) / 255, np.float64)


def open_font(file: str | Path) -> Lettering:
    """Open a font of a file or a name. Raises ArgumentError if it cannot be read."""
    from isomer.media.drawing.titles.block import open_lettering

    return open_lettering("", file)
