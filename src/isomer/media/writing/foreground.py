"""Colors of an object at its soft edges, where the image mixes them with those of the background.

After Forte and Pitié, "Approximate fast foreground colour estimation", ICIP 2021: blurs give smooth colors of both
sides, here on a coarse grid. Each pixel gets the colors nearest to them whose blend is the image.
"""

from __future__ import annotations

import math
from collections.abc import Iterator

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.frame import Pixels
from isomer.media.images.tiles import Tiles, bounding_window, find_tiles

Planes = NDArray[np.float32]

_CELLS = 50_000  # most cells of the grid
_MIN_TILE = 4  # side in pixels below which tiles take longer than they save
_MARGIN = 16  # pixels around the soft ones in which to look for pure colors
_REACH = 8  # pixels around the object that get colors too, because encoders and players blur them into it
_COARSER = 0.03  # weight of the next coarser grid
# Weight of a cell's color for one side, by that side's alpha: only nearly pure cells count, unless there are none.
_PURITY = (np.linspace(0, 1, 256) ** 20 + 1e-9).astype(np.float32)


def cut_out(image: Pixels, alpha: NDArray[np.uint8]) -> Pixels:
    """Return the object as RGBA with straight alpha, [H, W, 4] of the image's type.

    Where the object is opaque its colors are those of the image. Elsewhere they are estimates, up to 8 pixels around
    the object; farther pixels are black.
    """
    near = cv2.dilate(alpha, np.ones((2 * _REACH + 1, 2 * _REACH + 1), np.uint8))
    result = np.asarray(cv2.copyTo(cv2.cvtColor(image, cv2.COLOR_RGB2RGBA), alpha), image.dtype)
    white = np.iinfo(image.dtype).max
    for tiles, opacity, colors in _estimate_colors(image, alpha, np.asarray(cv2.min(near, ~alpha), np.uint8)):
        tiles.put(result, _to_pixels([*(colors * (tiles.take(near) > 0)), white * opacity], image.dtype))
    return result


def place_over(image: Pixels, alpha: NDArray[np.uint8], background: Pixels) -> Pixels:
    """Return the object over a background; both images are RGB [H, W, 3] of one type."""
    background = np.ascontiguousarray(background)
    result = background.copy()
    cv2.copyTo(image, alpha, result)
    is_soft = np.asarray(cv2.inRange(alpha, (1,), (254,)), np.uint8)
    for tiles, opacity, colors in _estimate_colors(image, alpha, is_soft):
        blend = opacity * colors + (1 - opacity) * _to_planes(tiles.take(background))
        tiles.put(result, _to_pixels(list(blend), image.dtype))
    return np.asarray(result, image.dtype)


def _estimate_colors(
    image: Pixels, alpha: NDArray[np.uint8], mask: NDArray[np.uint8]
) -> Iterator[tuple[Tiles, Planes, Planes]]:
    """Yield batches of the tiles that touch a mask, with their alpha in [0, 1] and the object's colors, [3, ...]."""
    window = bounding_window(mask, _MARGIN)
    if window is None:
        return
    image, alpha = np.ascontiguousarray(image), np.ascontiguousarray(alpha)
    height, width = alpha[window].shape
    cell_size = math.ceil(math.sqrt(height * width / _CELLS))
    size = math.ceil(width / cell_size), math.ceil(height / cell_size)
    sides = _estimate_sides(cv2.resize(image[window], size), cv2.resize(alpha[window], size))
    for tiles in find_tiles(mask, max(cell_size, _MIN_TILE)):
        front, back = (tiles.sample(side, window)[:3] for side in sides)
        opacity = tiles.take(alpha) / np.float32(255)
        error = _to_planes(tiles.take(image)) - back - opacity * (front - back)
        colors = front + error * _share(opacity)
        yield tiles, opacity, colors.clip(0, np.iinfo(image.dtype).max)


def _share(opacity: Planes) -> Planes:
    """Return the part of a blend's error by which a side with this alpha changes, so that both change least."""
    return np.asarray(opacity / (np.square(opacity) + np.square(1 - opacity)), np.float32)


def _estimate_sides(image: cv2.typing.MatLike, alpha: cv2.typing.MatLike) -> list[Planes]:
    """Return smooth colors of the object and of the background in each cell, float32 [h, w, 4]: RGB and 1."""
    colors = cv2.cvtColor(image.astype(np.float32), cv2.COLOR_RGB2RGBA)  # with a channel of ones, which sums weights
    sides = [_normalize(_spread(_weigh(colors, cv2.LUT(side, _PURITY)))) for side in (alpha, cv2.bitwise_not(alpha))]
    opacity = alpha / np.float32(255)
    error = colors - sides[1] - _weigh(sides[0] - sides[1], opacity)
    for index, weight in enumerate((opacity, 1 - opacity)):
        fitted = sides[index] + _weigh(error, _share(weight))
        sides[index] = _normalize(cv2.GaussianBlur(_weigh(fitted, weight + 1e-4), (3, 3), 0))
    return sides


def _spread(sums: Planes) -> Planes:
    """Add the weighted colors of ever coarser grids to those of a grid, [h, w, 4], which fills cells without weight."""
    height, width = sums.shape[:2]
    if height == width == 1:
        return sums
    coarser = _spread(np.asarray(cv2.pyrDown(sums), np.float32))
    return np.asarray(cv2.scaleAdd(cv2.resize(coarser, (width, height)), _COARSER, sums), np.float32)


def _weigh(colors: cv2.typing.MatLike, weights: cv2.typing.MatLike) -> Planes:
    return np.asarray(cv2.multiply(colors, cv2.merge([weights] * 4)), np.float32)


def _normalize(sums: cv2.typing.MatLike) -> Planes:
    return _weigh(sums, 1 / sums[..., 3])


def _to_planes(pixels: Pixels) -> Planes:
    return np.array(cv2.split(pixels), np.float32)


def _to_pixels(planes: list[Planes], dtype: np.dtype[np.generic]) -> Pixels:
    return np.asarray(cv2.merge([(plane + 0.5).astype(dtype) for plane in planes]))
