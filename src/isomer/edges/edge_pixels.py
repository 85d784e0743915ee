"""From the cells of the edge network to the pixels of the frame.

Only the blocks with soft pixels are computed, so the time grows with the length of the outline, and hardly with the
size of the frame.
"""

from functools import lru_cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.edges.grid import Grid
from isomer.masks import find_outline
from isomer.media.images.decoded import DecodedImage, Image
from isomer.media.images.tiles import max_pool
from isomer.runtime.networks.edges import SLOPE_UNIT
from isomer.system.timing import timed

_HAZE = 0.03  # alpha up to which a pixel is transparent, and 1 minus that from which it is opaque
_BLOCK = 4  # side in cells of the squares whose pixels are computed if one of them is soft
_NEIGHBORS = np.ones((3, 3), np.uint8)


@timed("upsample")
def enlarge(grid: Grid, image: DecodedImage) -> Image:
    """Return alpha times 255 at the size of the image: that of the cells, plus their slope times the detail of luma."""
    if grid.cell == 1:  # the cells have all detail
        return _to_levels(grid.alpha, grid.slope, 0)
    (width, height), (rows, columns), side = image.size, grid.alpha.shape, _BLOCK * grid.cell
    down, across = -(-height // side), -(-width // side)  # blocks

    def pad(values: NDArray[Any]) -> NDArray[Any]:
        bottom, right = down * _BLOCK - rows, across * _BLOCK - columns
        return opencv.make_border(values, 0, bottom, 0, right, cv2.BORDER_REPLICATE)

    mask = pad((grid.alpha > 0.5) * np.uint8(255))
    is_soft = pad(cv2.inRange(grid.alpha, (_HAZE,), (1 - _HAZE,))) | find_outline(mask > 0)
    y, x = np.nonzero(max_pool(cv2.dilate(is_soft, _NEIGHBORS), _BLOCK))
    result = mask[::_BLOCK, ::_BLOCK].repeat(side, 1).repeat(side, 0)
    if len(y):
        luma, (black, white) = image.luma(image.size), image.luma_range
        cells = (columns * _list_cells(y, rows)[..., None] + _list_cells(x, columns)[:, None]).reshape(len(y), -1)
        alpha, slope, smooth = (
            plane.take(cells).astype(np.float32, copy=False) @ _bilinear_weights(grid.cell)
            for plane in (grid.alpha, grid.slope, grid.luma)
        )
        slope *= _take_blocks(luma, y, x, side) - smooth
        soft = _to_levels(alpha, slope, SLOPE_UNIT / (white - black))
        result.reshape(down, side, across, side)[y, :, x] = soft.reshape(-1, side, side)
    return np.ascontiguousarray(result[:height, :width], np.uint8)


def _take_blocks(plane: Image, y: NDArray[np.intp], x: NDArray[np.intp], side: int) -> Image:
    """Return the pixels of blocks, [n, side * side]; the last row and column of the plane continue outside."""
    if missing := -plane.shape[1] % side:  # the usual widths need no copy
        plane = opencv.make_border(plane, 0, 0, 0, missing, cv2.BORDER_REPLICATE)
    rows = np.minimum(side * y[:, None] + np.arange(side), len(plane) - 1)
    pixels: Image = plane.reshape(-1, side).take(rows * (plane.shape[1] // side) + x[:, None], 0)
    return pixels.reshape(len(y), -1)


def _to_levels(alpha: NDArray[np.float32], detail: NDArray[np.float32], weight: float) -> Image:
    """Return 255 times the sum of alpha and its weighted detail, without the haze."""
    scale = 255 / (1 - 2 * _HAZE)
    return opencv.add_to_uint8(alpha, scale, detail, scale * weight, -scale * _HAZE)


def _list_cells(blocks: NDArray[np.intp], count: int) -> NDArray[np.intp]:
    """Return the rows, or the columns, of the cells in and around blocks, of a grid that has `count`."""
    cells: NDArray[np.intp] = np.maximum(_BLOCK * blocks[:, None] + np.arange(-1, _BLOCK + 1), 0)
    return np.minimum(cells, count - 1)  # `clip` takes several times as long


@lru_cache
def _bilinear_weights(cell: int) -> NDArray[np.float32]:
    """Return the weights of a block's cells, and of those around it, at its pixels."""
    positions = (np.arange(_BLOCK * cell) + 0.5) / cell + 0.5
    weights = np.maximum(1 - np.abs(np.arange(_BLOCK + 2)[:, None] - positions), 0)
    return np.kron(weights, weights).astype(np.float32)
