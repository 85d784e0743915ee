"""Refine the edges of one frame: align its probability map with the image, or estimate alpha."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.images.tiles import Tiles, find_tiles, max_pool, min_pool, select_tiles
from isomer.segment.edges.guided_filter import GuidedFilter, Plane, apply_fit, color_planes
from isomer.segment.edges.trimap import MIN_REGION, UnknownRegion, find_unknown_region

_NOISE = 1e-6
"""Variance of colors that is noise: 0.25 squared gray levels."""
_CERTAIN, _UNCERTAIN = 0.1, 0.3
"""Distance of the probability from 0 or 1 up to which the map stays as it is, and from which alpha replaces it."""
_OPAQUE, _CLEAR = 230, 25
"""Alpha, of 255, from which a pixel counts as opaque, and up to which as transparent."""
_OPAQUE_REACH, _CLEAR_REACH = 4.0, 2.5
"""Largest distance of soft edges from opaque and from transparent pixels, in cells of the grid."""
_TILE = 0.7
"""Side of a tile, in cells of the grid."""
_TINY = 1e-12
_NEIGHBORS = np.ones((3, 3), np.uint8)


class _Settings(NamedTuple):
    """Settings of the alpha estimation.

    Attributes:
        diagonal: Diagonal of the coarse grid in cells; that of a frame of 854x480 has 980 pixels.
        is_averaged: Whether a cell has the mean color of its pixels. Means of large cells vary less than the pixels to
            which the fit is applied, which frays the edges of grainy images.
        radius: Radius of the windows in which alpha is a function of color, in cells of the grid.
        map_weight: Weight of the probability map in the unknown region: the smallest, and the increase where the map is
            certain.
        haze: Alpha below which a pixel is transparent, and 1 minus the alpha above which it is opaque: the fit leaves
            traces of similar colors.
        steps: Number of steps of the conjugate gradient method.
        solid: Probability from which a cell is known to be the object, if its neighbors have it too.
    """

    diagonal: int
    is_averaged: bool
    radius: int
    map_weight: tuple[float, float]
    haze: float
    steps: int
    solid: float


# Masks shall be whole: wide windows separate the sides where the map is wrong. Mattes shall have hair, and nothing else
# that is transparent: in wide windows, clothes and limbs have colors of what is behind them.
_REFINED = _Settings(
    diagonal=100, is_averaged=False, radius=3, map_weight=(0.03, 1.2), haze=0.25, steps=2, solid=np.inf
)
_MATTE = _Settings(diagonal=200, is_averaged=True, radius=2, map_weight=(0.03, 0.2), haze=0.15, steps=8, solid=0.95)


class EdgeRefiner:
    """Refines the edges of one frame.

    In the unknown region, alpha is about a linear function of color around every pixel and close to the probability
    map: the closed-form matte (Levin et al., PAMI 2008). This function is estimated on a coarse grid and applied to the
    pixels of the frame, as in a fast guided filter, in tiles along the outline.

    Args:
        image: The frame, uint8 RGB [H, W, 3].
        probability: Its probability map, float32 [H, W] in [0, 1].
    """

    def __init__(self, image: NDArray[np.uint8], probability: Plane) -> None:
        self._image, self._probability = np.ascontiguousarray(image), np.ascontiguousarray(probability)

    def refined(self) -> Plane:
        """Return the probability map aligned with the image, float32 [H, W]; certain pixels keep their probability.

        Uncertain pixels get a probability in [0.25, 0.75] that grows with alpha.
        """
        result: Plane = self._probability.copy()
        unknown = self._find_unknown(_REFINED)
        if unknown is None:
            return result
        is_uncertain = np.zeros(result.shape, np.uint8)
        cv2.inRange(result[unknown.window], (_CERTAIN,), (1 - _CERTAIN,), is_uncertain[unknown.window])
        batches = find_tiles(is_uncertain, self._tile_side(unknown))
        for tiles, alpha, weight in self._estimate_alpha(unknown, _REFINED, batches):
            probability = tiles.take(self._probability)
            target = np.minimum(np.maximum(0.5 * alpha + 0.25, probability.clip(0, 0.25)), probability.clip(0.75, 1))
            uncertainty = (np.minimum(probability, 1 - probability) - _CERTAIN) / (_UNCERTAIN - _CERTAIN)
            tiles.put(result, probability + weight * uncertainty.clip(0, 1) * (target - probability))
        _remove_specks(result[unknown.window], self._probability[unknown.window], MIN_REGION * result.size)
        return result

    def matte(self) -> NDArray[np.uint8]:
        """Return alpha, uint8 [H, W]; it is 0 or 255 where the probability map is certain."""
        mask: NDArray[np.uint8] = (self._probability >= 0.5).view(np.uint8) * np.uint8(255)
        unknown = self._find_unknown(_MATTE)
        if unknown is None:
            return mask
        side, result = self._tile_side(unknown), mask.copy()
        for tiles, alpha, weight in self._estimate_alpha(unknown, _MATTE, _cover(unknown, side, mask.shape)):
            binary = tiles.take(mask).astype(np.float32)
            tiles.put(result, binary + weight * (255 * alpha.clip(0, 1) - binary) + 0.5)
        return _keep_soft_edges(result, side, unknown.cell_size)

    def _find_unknown(self, settings: _Settings) -> UnknownRegion | None:
        margin = 2 * settings.radius
        return find_unknown_region(self._image, self._probability, settings.diagonal, margin, settings.is_averaged)

    def _tile_side(self, unknown: UnknownRegion) -> int:
        """Return a side that is small enough to follow the grid, because tiles interpolate between their corners."""
        return int(min(math.ceil(_TILE * unknown.cell_size), *self._probability.shape))

    def _estimate_alpha(
        self, unknown: UnknownRegion, settings: _Settings, batches: Iterable[Tiles]
    ) -> Iterator[tuple[Tiles, Plane, Plane]]:
        """Yield each batch of tiles with the alpha of its pixels and the weight of the unknown region there."""
        fit = np.dstack(_fit_alpha(unknown, settings))
        is_unknown = unknown.is_unknown.astype(np.float32)
        for tiles in batches:
            alpha = apply_fit(list(tiles.sample(fit, unknown.window)), color_planes(tiles.take(self._image)))
            yield tiles, alpha, tiles.sample(is_unknown, unknown.window)[0]


def _cover(unknown: UnknownRegion, side: int, shape: tuple[int, ...]) -> Iterator[Tiles]:
    """Yield batches of the tiles that touch the unknown region of a frame of this shape."""
    is_near = np.zeros(shape, np.uint8)
    is_near[unknown.window] = cv2.resize(unknown.is_unknown * np.uint8(255), is_near[unknown.window].shape[::-1])
    return find_tiles(is_near, side)


def _fit_alpha(unknown: UnknownRegion, settings: _Settings) -> list[Plane]:
    """Return alpha as a function of color in each cell of the grid, as `GuidedFilter.fit` does."""
    probability = unknown.probability
    is_unknown = unknown.is_unknown & (cv2.erode(probability, _NEIGHBORS) < settings.solid)
    target = np.clip(2 * probability - np.float32(0.5), 0, 1)  # 0 at a probability of 0.25, 1 at 0.75
    target = np.where(is_unknown, target, np.rint(target))
    smallest, increase = settings.map_weight
    weight = np.where(is_unknown, smallest + increase * np.square(2 * probability - 1), np.float32(1))
    guide = GuidedFilter(unknown.image, settings.radius, _NOISE)
    stretch = np.float32(1 / (1 - 2 * settings.haze))
    alpha = _solve(guide, target, weight.astype(np.float32), settings.steps)
    fit = [stretch * plane for plane in guide.fit(alpha)]
    fit[-1] -= stretch * np.float32(settings.haze)
    return fit


def _remove_specks(refined: Plane, probability: Plane, max_area: float) -> None:
    """Give small regions and holes their old probability if most of their pixels were on the other side of 0.5."""
    mask = (refined >= 0.5).view(np.uint8)
    contours, hierarchy = cv2.findContours(mask, cv2.RETR_CCOMP, cv2.CHAIN_APPROX_SIMPLE)
    for contour, parent in zip(contours, () if hierarchy is None else hierarchy[0, :, 3], strict=True):
        if cv2.contourArea(contour) >= max_area:
            continue
        x, y, width, height = cv2.boundingRect(contour)
        window = slice(y, y + height), slice(x, x + width)
        filled = cv2.drawContours(np.zeros((height, width), np.uint8), [contour], 0, 1, cv2.FILLED, offset=(-x, -y))
        is_object = parent < 0  # else a hole, whose contour consists of pixels around it
        region = (filled > 0) & (mask[window] == is_object)
        old = probability[window]
        if 2 * np.count_nonzero(region & ((old >= 0.5) != is_object)) > np.count_nonzero(region):
            refined[window][region] = old[region]


def _keep_soft_edges(alpha: NDArray[np.uint8], side: int, cell_size: int) -> NDArray[np.uint8]:
    """Return alpha with all pixels opaque or transparent except those between an opaque area and a transparent pixel.

    Where the map is uncertain, for instance before a crowd, whole limbs and bystanders would be see-through. Distances
    are measured between tiles of this side.
    """
    lowest, highest = min_pool(alpha, side), max_pool(alpha, side)
    is_opaque, is_clear = lowest >= _OPAQUE, lowest <= _CLEAR  # a speck fills no tile, and is no object
    excess: NDArray[np.float32] = np.dstack(
        [
            cv2.distanceTransform((~is_near).view(np.uint8), cv2.DIST_L2, 3).clip(0, 1e3) - reach * cell_size / side
            for is_near, reach in ((is_opaque, _OPAQUE_REACH), (is_clear, _CLEAR_REACH))
        ]
    )
    is_far = cv2.dilate(np.maximum(excess[..., 0], excess[..., 1]), _NEIGHBORS) > 0
    window = slice(0, side * lowest.shape[0]), slice(0, side * lowest.shape[1])
    result: NDArray[np.uint8] = alpha.copy()
    for tiles in select_tiles(is_far & (lowest < 255) & (highest > 0), side, alpha.shape):
        near_opaque, near_clear = tiles.sample(excess, window) <= 0
        values = tiles.take(alpha)
        is_object = (near_opaque & ~near_clear) | (values > 127)
        tiles.put(result, np.where(near_opaque & near_clear, values, is_object * np.uint8(255)))
    return result


def _solve(guide: GuidedFilter, target: Plane, weight: Plane, steps: int) -> Plane:
    """Return the map that is closest both to a function of color around every pixel and to a target.

    It minimizes a (a - filter(a)) + weight (a - target)^2, summed over the pixels, with conjugate gradients.

    Args:
        guide: Filter with the colors.
        target: Target, float32 [h, w] in [0, 1]; the first estimate.
        weight: Weight of the target, float32 [h, w].
        steps: Number of steps.
    """
    scale = 1 / (1 + weight)
    solution = target
    residual = guide.filter(target) - target
    direction = scale * residual
    size = _dot(residual, direction)
    for _ in range(steps):
        changed = direction - guide.filter(direction) + weight * direction
        step = np.float32(size / max(_dot(direction, changed), _TINY))
        solution = solution + step * direction
        residual = residual - step * changed
        scaled = scale * residual
        previous_size, size = size, _dot(residual, scaled)
        direction = scaled + np.float32(size / max(previous_size, _TINY)) * direction
    return np.clip(solution, 0, 1)


def _dot(first: Plane, second: Plane) -> float:
    return float(np.vdot(first, second))
