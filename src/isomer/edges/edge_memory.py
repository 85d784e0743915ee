"""What the edges keep of the frame before.

A tile's result is reused while its part of the picture is at rest: the slope follows small motion, and the outline
stays calm. Elsewhere the last alpha is carried along the flow. It is only an input of the network: in place of
the network, it would drift away from the picture within a few frames.
"""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.edges.tiles import Tile
from isomer.flow import DISFlow, Flow
from isomer.flow.warp import look_up
from isomer.masks import Window, join_windows, locate_window
from isomer.media.images.decoded import Image
from isomer.runtime.networks.edges import TILE, compute_trust

_AROUND = np.ones((5, 5), np.uint8)  # cells around a change of the map in which the last alpha is not trusted
_SURE, _PATCH = 64, np.ones((7, 7), np.uint8)  # levels from 0 or 255 up to which a cell is sure; a patch of others
_AROUND_PATCH = np.ones((9, 9), np.uint8)
_PATCH_INERTIA = 0.6  # weight of the last alpha in such a patch, where the picture is the same
_HOLE = np.ones((13, 13), np.uint8)  # cells from which on a gap in a sure map is a mistake
_FADE = 64  # levels per frame; a trail that goes at once is seen as a pop


class CarriedTiles(NamedTuple):
    """The frame before as it lies in some tiles of this one, [n, TILE, TILE] each."""

    alpha: Image
    trust: Image  # from 0 to 255

    def slow_patches(self, alpha: NDArray[np.float32]) -> None:
        """Hold back the network's alpha of these tiles in doubtful patches, which would pop in and out."""
        levels = _to_levels(alpha.reshape(-1, TILE)).reshape(alpha.shape)
        is_unsure = (np.maximum(self.alpha, levels) > _SURE) & (np.minimum(self.alpha, levels) < 256 - _SURE)
        cores = opencv.erode(is_unsure.view(np.uint8).reshape(-1, TILE), _PATCH).reshape(alpha.shape)
        for index in np.flatnonzero(cores.any((1, 2))):
            trust = opencv.blur(opencv.dilate(cores[index], _AROUND_PATCH) * self.trust[index], (3, 3))
            change = np.subtract(self.alpha[index], levels[index], dtype=np.float32)
            alpha[index] += change * trust * np.float32(_PATCH_INERTIA / 255**2)


class EdgeMemory:
    """The results of the frame before.

    Attributes:
        tiles: Its tiles on the first grid.
        finer_tiles: Those on the finer grid.
    """

    def __init__(self) -> None:
        self.tiles: list[Tile] = []
        self.finer_tiles: list[Tile] = []
        self._last: tuple[Image, NDArray[np.float32]] | None = None

    def keep(self, inputs: Image, alpha: NDArray[np.float32]) -> None:
        """Keep a grid's RGB and map, [h, w, 4], and its alpha before clipping. They must not change any more."""
        self._last = inputs, alpha

    def carry(self, inputs: Image, windows: list[Window]) -> CarriedTiles | None:
        """Return the kept frame in tiles of the next grid, if there is one. For speed they are one tall image here."""
        if self._last is None:
            return None
        last_inputs, last_alpha = self._last
        last_gray, last_levels = _to_gray(last_inputs), _to_levels(last_alpha)
        box = join_windows(windows)
        flow = estimate_flow(_to_gray(inputs[box]), np.ascontiguousarray(last_gray[box]))

        # The flow counts from each pixel of the tall image, so it gets the way from there to the tile's place.
        shifts = ((columns.start, rows.start - TILE * index) for index, (rows, columns) in enumerate(windows))
        parts = (flow[locate_window(window, box)] for window in windows)
        sources = np.concatenate([opencv.add(part, (x, y, 0, 0)) for part, (x, y) in zip(parts, shifts, strict=True)])

        # Four planes are warped faster than three.
        planes = opencv.merge([last_gray, opencv.extract_channel(last_inputs, 3), last_levels, last_levels])
        old_gray, old_map, alpha, _ = opencv.split(look_up(planes, sources))

        # Where the map has changed, as after a correction, the last alpha shall not hold it back.
        tiles = np.concatenate([inputs[window] for window in windows])
        values = opencv.extract_channel(tiles, 3)
        is_same = opencv.dilate(opencv.absdiff(values, old_map), _AROUND) <= 128
        trust = compute_trust(_to_gray(tiles), old_gray) * is_same
        return CarriedTiles(_fade_patches(alpha, values).reshape(-1, TILE, TILE), trust.reshape(-1, TILE, TILE))


def _fade_patches(alpha: Image, values: Image) -> Image:
    """Return the last alpha, moved toward the map where a whole patch of it is above it, or below a sure one.

    The network would pass such a patch on from frame to frame: as a trail behind the object, or as a hole in a part
    that the tracker has found late. Strands of hair are thinner, and so are the gaps that the network rightly opens.
    """
    excess, lack = opencv.subtract(alpha, values), opencv.subtract(values, alpha) * (values >= 256 - _SURE)
    return opencv.add(opencv.subtract(alpha, _compute_fade(excess, _PATCH)), _compute_fade(lack, _HOLE))


def _compute_fade(difference: Image, patch: Image) -> Image:
    """Return the levels by which a difference shrinks in one frame: only where it holds a patch."""
    thick = opencv.dilate(opencv.erode(difference, patch), np.pad(patch, 1, "edge"))
    return np.minimum(opencv.minimum(thick, difference), _FADE)


def _to_levels(alpha: NDArray[np.float32]) -> Image:
    return opencv.add_to_uint8(alpha, 255, alpha, 0, 0)


def _to_gray(inputs: Image) -> Image:
    return opencv.convert_color(inputs, cv2.COLOR_RGBA2GRAY)


def estimate_flow(gray: Image, before: Image) -> Flow:
    """Return the flow along which the last alpha is carried; stored maps have none, and a finer one gains little."""
    return DISFlow("ultrafast", refinements=0, stride=6).estimate_gray(gray, before)
