"""The edge network reads a grid in tiles along the outline: where they lie, what they return, and how they join."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Window, locate_window
from isomer.media.images.decoded import Image
from isomer.media.images.yuv import LUMA
from isomer.runtime.network import NetworkFunction
from isomer.runtime.networks.edges import INPUT_CHANNELS, SLOPE_UNIT, TILE, TILE_WEIGHTS

MARGIN = 8
"""Cells between the outline and the border of its tile, at least."""

_CORE = TILE - 2 * MARGIN  # side of the part of a tile that covers an outline
_BATCH_SIZES = 8, 3, 1  # tiles per network call; each size is compiled on its own
# Levels by which any 8 x 8 cells of a tile at rest may change on average: of RGB, and of the map, whose outline has
# full contrast.
_MAX_CHANGE = np.array([8, 8, 8, 32], np.uint8)
_RGB_TO_ALPHA = np.array([*LUMA, 0], np.float32) * np.float32(SLOPE_UNIT / 255)  # per level, where the slope is 1


class Tile(NamedTuple):
    """A part of a grid with the network's result for it."""

    window: Window
    inputs: Image  # RGB and the map, [TILE, TILE, 4]
    outputs: NDArray[np.float32]  # alpha and its slope, times `TILE_WEIGHTS`, [2, TILE, TILE]

    def is_at_rest(self, inputs: Image) -> bool:
        """Return whether the result holds for the inputs of another frame's grid."""
        now = inputs[self.window]
        if now.shape != self.inputs.shape:  # the finer grid has become smaller
            return False
        change = cv2.resize(cv2.absdiff(now, self.inputs), (8, 8), interpolation=cv2.INTER_AREA)
        return not np.count_nonzero(change > _MAX_CHANGE)

    def follow(self, inputs: Image) -> Tile:
        """Return the tile for these inputs: alpha changes with luma."""
        outputs = self.outputs.copy()
        change = cv2.subtract(inputs[self.window], self.inputs, dtype=cv2.CV_32F)
        outputs[0] += outputs[1] * (change.reshape(-1, 4) @ _RGB_TO_ALPHA).reshape(TILE, TILE)  # one product, not 64
        return self._replace(outputs=outputs)


def place_tiles(outline: Mask, covered: Sequence[Window] = ()) -> Iterator[Window]:
    """Yield tiles that cover an outline, besides those that exist. The outline keeps `MARGIN` from the borders.

    From the top down, each takes as much of it as it can, and is centered on that part, to show both sides.
    """
    height, width = outline.shape
    remaining = outline.astype(np.uint8)
    for window in covered:
        _erase_core(remaining, window)
    for top in np.flatnonzero(remaining.any(1)).tolist():
        band = remaining[top : top + _CORE]
        while band[0].any():
            left = _choose_left(band, int(band[0].argmax()))
            x, _, columns, rows = cv2.boundingRect(band[:, left : left + _CORE])
            y = min(max(top + (rows - TILE) // 2, 0), height - TILE)
            x = min(max(left + x + (columns - TILE) // 2, 0), width - TILE)
            window = slice(y, y + TILE), slice(x, x + TILE)
            band[:, left : left + _CORE] = 0  # also where the tile cannot reach, at a border
            _erase_core(remaining, window)
            yield window


def _choose_left(band: Image, column: int) -> int:
    """Return the first column of the core that has most of an outline in a band of rows, and has a given column."""
    start = max(column - _CORE + 1, 0)
    counts = band[:, start : column + _CORE].sum(0)
    return start + int(np.convolve(counts, np.ones(_CORE), "valid").argmax())


def _erase_core(outline: Image, window: Window) -> None:
    outline[window][MARGIN:-MARGIN, MARGIN:-MARGIN] = 0


def run_network(network: NetworkFunction, **inputs: Image) -> NDArray[np.float32]:
    """Return alpha and its slope, [n, 2, TILE, TILE], for inputs of the network, [n, TILE, TILE, channels] each.

    An input that is not given is zero.
    """
    outputs = np.empty((len(inputs["tiles"]), 2, TILE, TILE), np.float32)
    start = 0
    while waiting := len(outputs) - start:
        size = next(size for size in _BATCH_SIZES if size <= waiting)
        batch = {name: np.zeros((size, TILE, TILE, channels), np.uint8) for name, channels in INPUT_CHANNELS.items()}
        batch |= {name: values[start : start + size] for name, values in inputs.items()}
        outputs[start : start + size] = network({**batch})[0]
        start += size
    return outputs


def warm_up(network: NetworkFunction) -> None:
    """Run the network once for each size of a batch, because it is compiled at the first call."""
    run_network(network, tiles=np.zeros((sum(_BATCH_SIZES), TILE, TILE, INPUT_CHANNELS["tiles"]), np.uint8))


def join_tiles(
    tiles: Sequence[Tile], box: Window, alpha: NDArray[np.float32], slope: NDArray[np.float32], min_weight: float
) -> Mask:
    """Write the weighted means of tiles into the box around them, and return where no tile reaches.

    Args:
        tiles: The tiles.
        box: Part of the grid that has them all.
        alpha: Rough alpha of the box; it gets the weight by which the tiles fall short of `min_weight`.
        slope: Slope of the box, all zeros.
        min_weight: Sum of `TILE_WEIGHTS` from which on only the tiles count.
    """
    sums, weights = np.zeros((2, *alpha.shape), np.float32), np.zeros(alpha.shape, np.float32)
    for tile in tiles:
        rows, columns = locate_window(tile.window, box)
        sums[:, rows, columns] += tile.outputs
        weights[rows, columns] += TILE_WEIGHTS
    total = np.maximum(weights, np.float32(min_weight))
    cv2.accumulateProduct(total - weights, alpha, sums[0])
    np.divide(sums[0], total, out=alpha)
    np.divide(sums[1], total, out=slope)
    return weights <= 0
