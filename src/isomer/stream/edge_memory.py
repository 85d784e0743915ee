"""What the edges know of the frame before.

A tile's result is reused while its part of the picture is at rest: the slope follows small motion, and the outline
stays calm. Elsewhere the network reads its last alpha, carried along the flow.
"""

from __future__ import annotations

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import DISFlow, Flow
from isomer.flow.warp import look_up, pixel_grid
from isomer.masks import Window, join_windows, locate_window
from isomer.media.images.decoded import Image
from isomer.media.images.yuv import LUMA
from isomer.networks.edges import SLOPE_UNIT, TILE, compute_trust
from isomer.stream import map_memory

_CHANGE_WEIGHTS = np.array([1, 1, 1, 0.25], np.float32)  # of RGB and of the map, whose outline has full contrast
_AROUND = np.ones((5, 5), np.uint8)  # cells around a change of the map in which the last alpha is not trusted
_RGB_TO_ALPHA = np.array([*LUMA, 0], np.float32) * np.float32(SLOPE_UNIT / 255)  # per level, where the slope is 1


class Tile(NamedTuple):
    """A part of a grid with the network's result for it."""

    window: Window
    inputs: Image  # RGB and the map, [TILE, TILE, 4]
    outputs: NDArray[np.float32]  # alpha and its slope, times `TILE_WEIGHTS`, [2, TILE, TILE]

    def is_at_rest(self, inputs: Image) -> bool:
        """Return whether the result holds for the inputs of another frame's grid."""
        change = cv2.resize(cv2.absdiff(inputs[self.window], self.inputs), (8, 8), interpolation=cv2.INTER_AREA)
        return bool((change * _CHANGE_WEIGHTS).max() <= map_memory.RULES.max_tile_change)

    def follow(self, inputs: Image) -> NDArray[np.float32]:
        """Return the outputs for these inputs: alpha changes with luma."""
        outputs = np.array(self.outputs, np.float32)
        change = cv2.subtract(inputs[self.window], self.inputs, dtype=cv2.CV_32F)
        outputs[0] += outputs[1] * np.matmul(change, _RGB_TO_ALPHA)
        return outputs


class EdgeMemory:
    """The results of the frame before.

    Attributes:
        tiles: Its tiles, by the side of their grid's cells.
    """

    def __init__(self) -> None:
        self.tiles: dict[int, list[Tile]] = {}
        self._last: Image | None = None  # gray, the map and alpha twice: four planes are warped as fast as one

    def clear(self) -> None:
        """Forget everything."""
        self.tiles, self._last = {}, None

    def keep(self, inputs: Image, alpha: NDArray[np.float32]) -> None:
        """Keep a grid's RGB and map, [h, w, 4], and its alpha before clipping."""
        levels = cv2.addWeighted(alpha, 255, alpha, 0, 0, dtype=cv2.CV_8U)
        self._last = np.asarray(cv2.merge([_to_gray(inputs), cv2.extractChannel(inputs, 3), levels, levels]), np.uint8)

    def carry(self, inputs: Image, windows: list[Window]) -> Image | None:
        """Return the kept alpha as it lies in tiles of the next grid, and the trust in it; None without one.

        The result is uint8 [tiles, TILE, TILE, 2]. For speed the tiles are computed as one tall image.
        """
        if self._last is None or not windows:
            return None
        box = join_windows(windows)
        flow = estimate_flow(_to_gray(inputs[box]), np.asarray(cv2.extractChannel(self._last[box], 0), np.uint8))
        pixels = pixel_grid(*inputs.shape[:2])
        sources = np.concatenate([pixels[window] + flow[locate_window(window, box)] for window in windows])
        tiles = np.concatenate([inputs[window] for window in windows])
        gray, old_map, alpha, _ = (np.asarray(plane, np.uint8) for plane in cv2.split(look_up(self._last, sources)))
        # Where the map has changed its mind, as after a correction, the last alpha shall not hold it back.
        change = cv2.dilate(cv2.absdiff(cv2.extractChannel(tiles, 3), old_map), _AROUND)
        last = cv2.merge([alpha, compute_trust(_to_gray(tiles), gray) * (change <= 128)])
        return np.asarray(last, np.uint8).reshape(-1, TILE, TILE, 2)


def _to_gray(inputs: Image) -> Image:
    return np.asarray(cv2.cvtColor(inputs, cv2.COLOR_RGBA2GRAY), np.uint8)


def estimate_flow(gray: Image, before: Image) -> Flow:
    """Return the flow along which the last alpha is carried; stored maps have none, and a finer one gains little."""
    return DISFlow("ultrafast", refinements=0, stride=6).estimate_gray(gray, before)
