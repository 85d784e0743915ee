"""What the edges know of the frame before.

A tile's result is reused while its part of the picture is at rest: the slope follows small motion, and the outline
stays calm. Elsewhere the network reads its last alpha, carried along the flow.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import DISFlow, Flow
from isomer.flow.warp import warp_backward
from isomer.masks import Window
from isomer.media.images.decoded import Image
from isomer.media.images.yuv import LUMA
from isomer.networks.edges import SLOPE_UNIT, compute_trust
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
        self._last: tuple[Image, NDArray[np.float32]] | None = None

    def clear(self) -> None:
        """Forget everything."""
        self.tiles, self._last = {}, None

    def keep(self, inputs: Image, alpha: NDArray[np.float32]) -> None:
        """Keep a grid's RGB and map, [h, w, 4], and its alpha before clipping."""
        self._last = inputs, alpha

    def carry(self, inputs: Image, windows: list[Window]) -> Image | None:
        """Return the kept alpha as it lies in the next grid, and the trust in it, uint8 [h, w, 2]; None without one.

        Only the box around the windows is filled: of a calm picture it is a small part.
        """
        if self._last is None or not windows:
            return None
        rows, columns = (
            slice(min(side.start for side in sides), max(side.stop for side in sides))
            for sides in zip(*windows, strict=True)
        )
        last = np.zeros((*inputs.shape[:2], 2), np.uint8)
        last[rows, columns] = _carry(*(values[rows, columns] for values in (inputs, *self._last)))
        return last


def _carry(inputs: NDArray[Any], before: NDArray[Any], alpha: NDArray[Any]) -> cv2.typing.MatLike:
    gray, old_gray = (np.asarray(cv2.cvtColor(x, cv2.COLOR_RGBA2GRAY), np.uint8) for x in (inputs, before))
    old_map, old_alpha = cv2.extractChannel(before, 3), cv2.convertScaleAbs(alpha.clip(0, 1), alpha=255)
    planes = np.asarray(cv2.merge([old_gray, old_map, old_alpha, old_alpha]), np.uint8)  # four are as fast as one
    carried = [np.asarray(x, np.uint8) for x in cv2.split(warp_backward(planes, estimate_flow(gray, old_gray)))]
    # Where the map has changed its mind, as after a correction, the last alpha shall not hold it back.
    change = cv2.dilate(cv2.absdiff(cv2.extractChannel(inputs, 3), carried[1]), _AROUND)
    return cv2.merge([carried[2], compute_trust(gray, carried[0]) * (change <= 128)])


def estimate_flow(gray: Image, before: Image) -> Flow:
    """Return the flow along which the last alpha is carried; stored maps have none, and a finer one gains little."""
    return DISFlow("ultrafast", refinements=0).estimate_gray(gray, before)
