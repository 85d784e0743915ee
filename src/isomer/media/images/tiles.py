"""Work on the few pixels along an outline. This is own code for speed.

A pass over all pixels of an HD frame takes milliseconds, and so does picking single pixels. Small square tiles are
picked row by row, and what is computed from them stays in the processor's cache.
"""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Window

_BATCH = 30_000  # pixels of the tiles that are processed at once; OpenCV's `remap` takes no more rows than 32,766
_CORNERS = np.indices((2, 2), np.float32).reshape(2, 4, 1)  # rows and columns of a tile's corners, in sides


class Tiles:
    """Square tiles of a frame. Their pixels are arrays [n, side * side, ...], with one row per tile.

    Tiles at the bottom and at the right are moved into the frame, where they overlap others: so compute them from one
    array and write them to another.

    Args:
        tops: First row of each tile, [n].
        lefts: First column of each tile, [n].
        side: Side of the tiles in pixels.
        width: Width of the frame in pixels.
    """

    def __init__(self, tops: NDArray[np.intp], lefts: NDArray[np.intp], side: int, width: int) -> None:
        self.side = side
        self._tops, self._lefts = tops.astype(np.float32), lefts.astype(np.float32)
        self._starts = (tops * width + lefts)[:, None] + width * np.arange(side)

    def take[Value: np.generic](self, image: NDArray[Value]) -> NDArray[Value]:
        """Return the pixels of the tiles in a contiguous image or map [H, W, ...]."""
        pixels: NDArray[Value] = self._runs(image)[self._starts].view(image.dtype)
        return pixels.reshape(-1, self.side**2, *image.shape[2:])

    def put(self, image: NDArray[Any], values: NDArray[Any]) -> None:
        """Set the pixels of the tiles in a contiguous image or map [H, W, ...]."""
        runs = self._runs(image)
        runs[self._starts] = np.ascontiguousarray(values, image.dtype).reshape(len(values), -1).view(runs.dtype)

    def sample(self, grid: NDArray[np.float32], window: Window) -> NDArray[np.float32]:
        """Return a coarse grid at the pixels, float32 [c, n, side * side], interpolated between the tiles' corners.

        Args:
            grid: Values of the cells, float32 [h, w] or [h, w, c] with c up to 4; its borders continue outside.
            window: Rows and columns of the frame that the grid covers.
        """
        y, x = (
            (first + (self.side * corners - axis.start)) * (cells / (axis.stop - axis.start)) - 0.5
            for first, corners, axis, cells in zip(
                (self._tops, self._lefts), _CORNERS, window, grid.shape, strict=False
            )
        )
        values = cv2.split(cv2.remap(grid, x, y, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE))
        return np.asarray(np.array(values, np.float32).swapaxes(1, 2) @ _corner_weights(self.side), np.float32)

    def _runs(self, image: NDArray[Any]) -> NDArray[np.void]:
        """Return a view with one item per pixel of the image: the bytes of `side` pixels from there on."""
        count = image.shape[0] * image.shape[1]
        size = image.nbytes // count
        runs: NDArray[np.void] = np.ndarray(count - self.side + 1, f"V{self.side * size}", image.data, strides=(size,))
        return runs


def find_tiles(mask: NDArray[np.uint8], side: int) -> Iterator[Tiles]:
    """Yield batches of the tiles that have a nonzero pixel of a mask [H, W]."""
    side = min(side, *mask.shape)
    is_selected, (height, width) = max_pool(mask, side), mask.shape
    rows, columns = np.divmod(np.flatnonzero(is_selected > 0), is_selected.shape[1])
    tops, lefts = np.minimum(rows * side, height - side), np.minimum(columns * side, width - side)
    count = max(1, _BATCH // side**2)
    for start in range(0, len(tops), count):
        yield Tiles(tops[start : start + count], lefts[start : start + count], side, width)


def max_pool[Value: np.generic](values: NDArray[Value], side: int) -> NDArray[Value]:
    """Return the largest value in each tile of a map [H, W], as [ceil(H / side), ceil(W / side)]."""
    for _ in range(2):
        count, rest = divmod(len(values), side)
        pooled = np.empty((count + bool(rest), values.shape[1]), values.dtype)
        np.maximum.reduce(values[: count * side].reshape(count, side, values.shape[1]), 1, out=pooled[:count])
        if rest:
            np.maximum.reduce(values[-rest:], 0, out=pooled[-1])
        values = opencv.transpose(pooled)
    return values


@lru_cache
def _corner_weights(side: int) -> NDArray[np.float32]:
    """Return the bilinear weights of a tile's four corners at its pixels, [4, side * side]."""
    ramp = (np.arange(side, dtype=np.float32) + 0.5) / side
    weights = np.stack([1 - ramp, ramp])
    return np.asarray(np.kron(weights, weights), np.float32)
