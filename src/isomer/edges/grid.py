"""The cells on which the edge network works: squares of a few pixels. What it reads of them, and what it returns."""

import math
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.edges.doubt import settle_doubt
from isomer.edges.tiles import MARGIN
from isomer.masks import Mask, Window, find_outline
from isomer.media.images.decoded import DecodedImage, Image
from isomer.media.images.resize import downscale
from isomer.runtime.networks.edges import TILE


class Grid(NamedTuple):
    """The network's result for the cells of a frame, [h, w] each."""

    cell: int  # side of a cell in pixels; the last pixels of the frame that fill none are left out
    alpha: NDArray[np.float32]  # before it is clipped to [0, 1]
    slope: NDArray[np.float32]  # of alpha by luma, in `SLOPE_UNIT`
    is_far: Image  # whether no tile reaches the cell
    luma: Image  # mean of the cell's pixels


class GridInputs(NamedTuple):
    """The network's inputs for the cells of a frame. They are mirrored beyond it, so that each tile fits."""

    colors: Image  # RGB and the map, [h, w, 4]
    rough: Image  # the map alone
    hair: Image  # the map of hair
    inner: Window  # the cells of the frame
    luma: Image  # of those cells only

    @classmethod
    def from_image(cls, image: DecodedImage, values: Image, hair: Image, cell: int) -> GridInputs:
        """Return the inputs for an image with its map and its map of hair, which are times 255 and of any size."""
        width, height = image.size
        size = columns, rows = width // cell, height // cell
        covered = values[: round(len(values) * rows * cell / height), : round(values.shape[1] * columns * cell / width)]
        rgb, luma = image.resize_with_luma(size, np.s_[0 : rows * cell, 0 : columns * cell])

        def mirror(plane: Image) -> Image:
            bottom, right = max(MARGIN, TILE - rows), max(MARGIN, TILE - columns)
            return opencv.make_border(plane, MARGIN, bottom, MARGIN, right, cv2.BORDER_REFLECT)

        colors, rough = mirror(opencv.convert_color(rgb, cv2.COLOR_RGB2RGBA)), mirror(downscale(covered, size))
        cv2.insertChannel(rough, colors, 3)
        inner = np.s_[MARGIN : MARGIN + rows, MARGIN : MARGIN + columns]
        return cls(colors, rough, mirror(opencv.resize(hair, size)), inner, luma)

    def settle_doubt(self) -> GridInputs:
        """Return the inputs with a map whose unsure patches are raised where they have the object's colors."""
        rough = settle_doubt(self.rough, self.colors, math.hypot(*self.luma.shape))
        if rough is self.rough:
            return self
        colors = self.colors.copy()
        cv2.insertChannel(rough, colors, 3)
        return self._replace(colors=colors, rough=rough)

    def find_outline(self) -> Mask:
        """Return the cells of the frame on both sides of the line at which the map passes 127.5."""
        outline = np.zeros(self.rough.shape, bool)
        outline[self.inner] = find_outline(self.rough[self.inner] > 127).view(bool)
        return outline


def choose_cell(image: DecodedImage, side: int) -> int:
    """Return the side in pixels of the cells of a grid that has about as many of them as a square of this side."""
    return min(max(int(math.sqrt(math.prod(image.size)) / side + 0.5), 1), *image.size)
