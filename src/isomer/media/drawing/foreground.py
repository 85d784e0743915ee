"""Colors of an object at its soft edges, where the image mixes them with those of the background.

After Forte and Pitié, "Approximate fast foreground colour estimation", ICIP 2021: blurs give smooth colors of both
sides, here on a coarse grid. Each pixel gets the colors nearest to them whose blend is the image.
"""

import math
from collections.abc import Iterator, Sequence
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import find_window
from isomer.media.drawing.spill import remove_spill
from isomer.media.images.decoded import halve_window
from isomer.media.images.tiles import Tiles, find_tiles
from isomer.media.images.yuv import BLACK, halve

type Layer = Sequence[NDArray[Any]]
"""The contiguous planes of an image: one of RGB, uint8 or uint16 [H, W, 3], or three of `isomer.media.images.yuv`."""
type Values = NDArray[np.float32]

_CELLS = 8_000  # most cells of the grid
_TILE = 8  # side of the tiles in pixels of the frame; smaller ones take longer to find
_MARGIN = 16  # pixels around the soft ones in which to look for pure colors
_REACH = 8  # pixels around the object that get colors too, because encoders and players blur them into it
_COARSER = 0.03  # weight of the next coarser grid
# Weight of a cell's color for one side, by that side's alpha: only nearly pure cells count, unless there are none.
_PURITY = (np.linspace(0, 1, 256) ** 20 + 1e-9).astype(np.float32)


def cut_out(image: Layer, alpha: NDArray[np.uint8]) -> list[NDArray[Any]]:
    """Return the planes of the object alone, for straight alpha.

    Where the object is opaque its colors are those of the image, without a screen's spill. Elsewhere they are
    estimates, up to 8 pixels around the object; farther pixels are black.
    """
    image, black = remove_spill(image, alpha), (0,) if len(image) == 1 else BLACK
    near = opencv.dilate(alpha, np.ones((2 * _REACH + 1, 2 * _REACH + 1), np.uint8))
    alphas, nears = fit_to_planes(alpha, image), fit_to_planes(near, image)
    result = [np.full_like(plane, value) for plane, value in zip(image, black, strict=True)]
    for plane, mask, target in zip(image, alphas, result, strict=True):
        cv2.copyTo(plane, mask, target)
    is_estimated = [opencv.minimum(*masks) for masks in zip(nears, map(np.invert, alphas), strict=True)]
    for index, tiles, _, colors in _estimate_colors(image, alphas, is_estimated):
        _put(tiles, result[index], np.where(tiles.take(nears[index]) > 0, colors, black[index]))
    return result


def place_over(image: Layer, alpha: NDArray[np.uint8], background: Layer) -> list[NDArray[Any]]:
    """Return the planes of the object over a background with planes of the same kind."""
    image = remove_spill(image, alpha)
    alphas, result = fit_to_planes(alpha, image), [plane.copy() for plane in background]
    for plane, mask, target in zip(image, alphas, result, strict=True):
        cv2.copyTo(plane, mask, target)
    is_soft = [opencv.in_range(mask, (1,), (254,)) for mask in alphas[:2]]
    for index, tiles, opacity, colors in _estimate_colors(image, alphas, is_soft):
        behind = _take(tiles, background[index])
        _put(tiles, result[index], behind + opacity * (colors - behind))
    return result


def fit_to_planes(mask: NDArray[np.uint8], image: Layer) -> list[NDArray[np.uint8]]:
    """Return a mask at the size of each plane."""
    return [np.ascontiguousarray(mask), *([halve(mask)] * 2 if len(image) > 1 else ())]


def _estimate_colors(
    image: Layer, alphas: Sequence[NDArray[np.uint8]], masks: Sequence[NDArray[np.uint8]]
) -> Iterator[tuple[int, Tiles, Values, Values]]:
    """Yield batches of the tiles that touch the masks of the planes; the two of chroma share theirs.

    Each comes after the index of its plane, and with its alpha in [0, 1] and the object's colors, [channels, ...].
    """
    if not cv2.hasNonZero(masks[0]):
        return
    window = find_window(masks[0], _MARGIN)
    halved = halve_window(window)
    rows, columns = (slice(2 * side.start, 2 * side.stop) for side in halved)  # the same part of luma as of chroma
    windows = [window] if len(image) == 1 else [(rows, columns), halved, halved]
    height, width = alphas[0][windows[0]].shape
    cell_size = math.ceil(math.sqrt(height * width / _CELLS))
    size = math.ceil(width / cell_size), math.ceil(height / cell_size)
    small = cv2.merge([cv2.resize(plane[part], size) for plane, part in zip(image, windows, strict=True)])
    sides = _estimate_sides(small, cv2.resize(alphas[0][windows[0]], size))
    groups = [{0: slice(0, 3)}] if len(image) == 1 else [{0: slice(0, 1)}, {1: slice(1, 2), 2: slice(2, 3)}]
    for group, alpha, mask, part in zip(groups, alphas, masks, windows, strict=False):
        for tiles in find_tiles(mask, _TILE * len(mask) // len(masks[0])):
            opacity = tiles.take(alpha) * np.float32(1 / 255)
            share = _share(opacity)
            for index, channels in group.items():
                front, back = (tiles.sample(side[..., channels], part) for side in sides)
                error = _take(tiles, image[index]) - back - opacity * (front - back)
                yield index, tiles, opacity, (front + error * share).clip(0, np.iinfo(image[0].dtype).max)


def _share(opacity: Values) -> Values:
    """Return the part of a blend's error by which a side with this alpha changes, so that both change least."""
    return np.asarray(opacity / (np.square(opacity) + np.square(1 - opacity)), np.float32)


def _estimate_sides(image: cv2.typing.MatLike, alpha: cv2.typing.MatLike) -> list[Values]:
    """Return smooth colors of the object and of the background in each cell, float32 [h, w, 4]: RGB and 1."""
    colors = opencv.convert_color(image.astype(np.float32), cv2.COLOR_RGB2RGBA)  # its channel of ones sums weights
    sides = [
        _normalize(spread_colors(_weigh(colors, cv2.LUT(side, _PURITY)))) for side in (alpha, cv2.bitwise_not(alpha))
    ]
    opacity = alpha / np.float32(255)
    error = colors - sides[1] - _weigh(sides[0] - sides[1], opacity)
    for index, weight in enumerate((opacity, 1 - opacity)):
        fitted = sides[index] + _weigh(error, _share(weight))
        sides[index] = _normalize(opencv.gaussian_blur(_weigh(fitted, weight + 1e-4), (3, 3), 0))
    return sides


def spread_colors(sums: Values) -> Values:
    """Add the weighted colors of ever coarser grids to those of a grid, [h, w, 4], which fills cells without weight."""
    height, width = sums.shape[:2]
    if height == width == 1:
        return sums
    coarser = spread_colors(opencv.halve_smoothly(sums))
    return opencv.scale_add(opencv.resize(coarser, (width, height)), _COARSER, sums)


def _weigh(colors: Values, weights: cv2.typing.MatLike) -> Values:
    return opencv.multiply(colors, cv2.merge([weights] * 4))


def _normalize(sums: Values) -> Values:
    return _weigh(sums, 1 / sums[..., 3])


def _take(tiles: Tiles, plane: NDArray[Any]) -> Values:
    """Return the pixels of tiles with their channels first."""
    pixels = tiles.take(plane)
    return np.array(pixels[None] if plane.ndim == 2 else cv2.split(pixels), np.float32)


def _put(tiles: Tiles, plane: NDArray[Any], values: Values) -> None:
    tiles.put(plane, cv2.merge(list((values + 0.5).astype(plane.dtype))))
