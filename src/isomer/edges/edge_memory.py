"""What the edges know of the frame before.

A tile's result is reused while its part of the picture is at rest: the slope follows small motion, and the outline
stays calm. Elsewhere the last alpha is carried along the flow. It is only an input of the network: in place of
the network, it would drift away from the picture within a few frames.
"""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import DISFlow, Flow
from isomer.flow.warp import look_up, pixel_grid
from isomer.masks import Window, join_windows, locate_window
from isomer.media.images.decoded import Image
from isomer.media.images.yuv import LUMA
from isomer.runtime.networks.edges import SLOPE_UNIT, TILE, compute_trust

# Levels by which any 8 x 8 cells of a tile at rest may change on average: of RGB, and of the map, whose outline has
# full contrast.
_MAX_CHANGE = np.array([8, 8, 8, 32], np.uint8)
_AROUND = np.ones((5, 5), np.uint8)  # cells around a change of the map in which the last alpha is not trusted
_SURE, _PATCH = 64, np.ones((7, 7), np.uint8)  # levels from 0 or 255 up to which a cell is sure; a patch of others
_AROUND_PATCH = np.ones((9, 9), np.uint8)
_PATCH_INERTIA = 0.6  # weight of the last alpha in such a patch, where the picture is the same
_TRAIL_FADE = 64  # levels per frame; a trail that goes at once is seen as a pop
_RGB_TO_ALPHA = np.array([*LUMA, 0], np.float32) * np.float32(SLOPE_UNIT / 255)  # per level, where the slope is 1


class Tile(NamedTuple):
    """A part of a grid with the network's result for it."""

    window: Window
    inputs: Image  # RGB and the map, [TILE, TILE, 4]
    outputs: NDArray[np.float32]  # alpha and its slope, times `TILE_WEIGHTS`, [2, TILE, TILE]

    def is_at_rest(self, inputs: Image) -> bool:
        """Return whether the result holds for the inputs of another frame's grid."""
        if (now := inputs[self.window]).shape != self.inputs.shape:  # the finer grid has become smaller
            return False
        change = cv2.resize(cv2.absdiff(now, self.inputs), (8, 8), interpolation=cv2.INTER_AREA)
        return not np.count_nonzero(change > _MAX_CHANGE)

    def follow(self, inputs: Image) -> NDArray[np.float32]:
        """Return the outputs for these inputs: alpha changes with luma."""
        outputs = np.array(self.outputs, np.float32)
        change = cv2.subtract(inputs[self.window], self.inputs, dtype=cv2.CV_32F)
        outputs[0] += outputs[1] * (change.reshape(-1, 4) @ _RGB_TO_ALPHA).reshape(TILE, TILE)  # one product, not 64
        return outputs


class CarriedTiles(NamedTuple):
    """The frame before as it lies in some tiles of this one, [n, TILE, TILE] each."""

    alpha: Image
    trust: Image  # from 0 to 255

    def slow_patches(self, indices: NDArray[np.intp], alpha: NDArray[np.float32]) -> NDArray[np.float32]:
        """Return the network's alpha of some tiles, held back in doubtful patches: these would pop in and out."""
        old, trust = (values[indices].reshape(-1, TILE) for values in (self.alpha, self.trust))
        levels = _to_levels(alpha.reshape(-1, TILE))
        if not (cores := _find_patches(old, levels)).any():
            return alpha
        weight = cv2.blur(cv2.dilate(cores, _AROUND_PATCH) * trust, (3, 3)) * np.float32(_PATCH_INERTIA / 255**2)
        return np.asarray(alpha + (weight * np.subtract(old, levels, dtype=np.int16)).reshape(alpha.shape), np.float32)


class EdgeMemory:
    """The results of the frame before.

    Args:
        is_tracked: Whether the maps are the tracker's. Only then do trails fade: the main network's maps are unsure
            inside objects too, and these would turn hazy.

    Attributes:
        tiles: Its tiles, by whether they are those of the finer grid.
    """

    def __init__(self, is_tracked: bool = True) -> None:
        self._is_tracked = is_tracked
        self.tiles: dict[bool, list[Tile]] = {False: [], True: []}
        self._last: Image | None = None  # gray, the map, and alpha twice: four planes are warped faster than three

    def clear(self) -> None:
        """Forget everything."""
        self.tiles, self._last = {False: [], True: []}, None

    def keep(self, inputs: Image, alpha: NDArray[np.float32]) -> None:
        """Keep a grid's RGB and map, [h, w, 4], and its alpha before clipping."""
        levels = _to_levels(alpha)
        planes = [_to_gray(inputs), cv2.extractChannel(inputs, 3), levels, levels]
        self._last = np.asarray(cv2.merge(planes), np.uint8)

    def carry(self, inputs: Image, windows: list[Window]) -> CarriedTiles | None:
        """Return the kept frame in tiles of the next grid, if there is one. For speed they are one tall image here."""
        if self._last is None:
            return None
        box = join_windows(windows)
        flow = estimate_flow(_to_gray(inputs[box]), np.asarray(cv2.extractChannel(self._last[box], 0), np.uint8))
        pixels = pixel_grid(*inputs.shape[:2])
        sources = np.concatenate([pixels[window] + flow[locate_window(window, box)] for window in windows])
        tiles = np.concatenate([inputs[window] for window in windows])
        old_gray, old_map, alpha, _ = (np.asarray(p, np.uint8) for p in cv2.split(look_up(self._last, sources)))
        values = np.asarray(cv2.extractChannel(tiles, 3), np.uint8)
        # Where the map has changed its mind, as after a correction, the last alpha shall not hold it back.
        is_same = cv2.dilate(cv2.absdiff(values, old_map), _AROUND) <= 128
        trust = compute_trust(_to_gray(tiles), old_gray) * is_same
        alpha = _fade_trails(alpha, values) if self._is_tracked else alpha
        return CarriedTiles(alpha.reshape(-1, TILE, TILE), trust.reshape(-1, TILE, TILE))


def _fade_trails(alpha: Image, values: Image) -> Image:
    """Return the last alpha, lowered where a whole patch of it is above the map. Strands of hair are thinner.

    The network would pass such a patch on from frame to frame, as a trail behind the object.
    """
    excess = cv2.subtract(alpha, values)
    trails = np.minimum(cv2.dilate(cv2.erode(excess, _PATCH), _AROUND_PATCH), excess)
    return np.asarray(alpha - np.minimum(trails, _TRAIL_FADE), np.uint8)


def _find_patches(old: Image, new: Image) -> Image:
    """Return 1 in the middle of the patches in which two alphas or maps, times 255, are unsure or disagree."""
    is_unsure = (np.maximum(old, new) > _SURE) & (np.minimum(old, new) < 256 - _SURE)
    return np.asarray(cv2.erode(is_unsure.view(np.uint8), _PATCH), np.uint8)


def _to_levels(alpha: NDArray[np.float32]) -> Image:
    return np.asarray(cv2.addWeighted(alpha, 255, alpha, 0, 0, dtype=cv2.CV_8U), np.uint8)


def _to_gray(inputs: Image) -> Image:
    return np.asarray(cv2.cvtColor(inputs, cv2.COLOR_RGBA2GRAY), np.uint8)


def estimate_flow(gray: Image, before: Image) -> Flow:
    """Return the flow along which the last alpha is carried; stored maps have none, and a finer one gains little."""
    return DISFlow("ultrafast", refinements=0, stride=6).estimate_gray(gray, before)
