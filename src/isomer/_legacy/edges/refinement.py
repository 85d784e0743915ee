"""Align the probability map of a frame with its image."""

from __future__ import annotations

import math

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.edges.guided_filter import GuidedFilter, Plane, apply_fit, color_planes
from isomer._legacy.edges.trimap import MIN_REGION, UnknownRegion, find_unknown_region
from isomer.media.images.tiles import find_tiles

_NOISE = 1e-6
"""Variance of colors that is noise: 0.25 squared gray levels."""
_CERTAIN, _UNCERTAIN = 0.1, 0.3
"""Distance of the probability from 0 or 1 up to which the map stays as it is, and from which alpha replaces it."""
_TILE = 0.7
"""Side of a tile, in cells of the grid."""
_TINY = 1e-12
_RADIUS = 3
"""Radius of the windows in which alpha is a function of color, in cells of the grid."""
_MAP_WEIGHT = 0.03, 1.2
"""Weight of the probability map in the unknown region: the smallest, and the increase where the map is certain."""
_HAZE = 0.25
"""Alpha below which a pixel is transparent, and 1 minus the alpha above which it is opaque."""
_STEPS = 2
"""Number of steps of the conjugate gradient method."""


def refine_map(image: NDArray[np.uint8], rough: Plane) -> Plane:
    """Return a probability map aligned with an RGB image of its size; certain pixels keep their probability.

    In the unknown region, alpha is about a linear function of color around every pixel and close to the map: the
    closed-form matte (Levin et al., PAMI 2008). Uncertain pixels get a probability in [0.25, 0.75] that grows with it.
    """
    image, rough = np.ascontiguousarray(image), np.ascontiguousarray(rough)
    result: Plane = rough.copy()
    unknown = find_unknown_region(image, rough, 2 * _RADIUS)
    if unknown is None:
        return result
    is_uncertain = np.zeros(result.shape, np.uint8)
    cv2.inRange(result[unknown.window], (_CERTAIN,), (1 - _CERTAIN,), is_uncertain[unknown.window])
    fit, is_unknown = np.dstack(_fit_alpha(unknown)), unknown.is_unknown.astype(np.float32)
    for tiles in find_tiles(is_uncertain, math.ceil(_TILE * unknown.cell_size)):
        alpha = apply_fit(list(tiles.sample(fit, unknown.window)), color_planes(tiles.take(image)))
        weight, probability = tiles.sample(is_unknown, unknown.window)[0], tiles.take(rough)
        target = np.minimum(np.maximum(0.5 * alpha + 0.25, probability.clip(0, 0.25)), probability.clip(0.75, 1))
        uncertainty = (np.minimum(probability, 1 - probability) - _CERTAIN) / (_UNCERTAIN - _CERTAIN)
        tiles.put(result, probability + weight * uncertainty.clip(0, 1) * (target - probability))
    _remove_specks(result[unknown.window], rough[unknown.window], MIN_REGION * result.size)
    return result


def _fit_alpha(unknown: UnknownRegion) -> list[Plane]:
    """Return alpha as a function of color in each cell of the grid, as `GuidedFilter.fit` does."""
    probability = unknown.probability
    is_unknown = unknown.is_unknown
    target = np.clip(2 * probability - np.float32(0.5), 0, 1)  # 0 at a probability of 0.25, 1 at 0.75
    target = np.where(is_unknown, target, np.rint(target))
    smallest, increase = _MAP_WEIGHT
    weight = np.where(is_unknown, smallest + increase * np.square(2 * probability - 1), np.float32(1))
    guide = GuidedFilter(unknown.image, _RADIUS, _NOISE)
    stretch = np.float32(1 / (1 - 2 * _HAZE))
    alpha = _solve(guide, target, weight.astype(np.float32))
    fit = [stretch * plane for plane in guide.fit(alpha)]
    fit[-1] -= stretch * np.float32(_HAZE)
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


def _solve(guide: GuidedFilter, target: Plane, weight: Plane) -> Plane:
    """Return the map that is closest both to a function of color around every pixel and to a target.

    It minimizes a (a - filter(a)) + weight (a - target)^2, summed over the pixels, with conjugate gradients.
    `target` is the first estimate, float32 [h, w] in [0, 1]; `weight` is float32 [h, w].
    """
    scale = 1 / (1 + weight)
    solution = target
    residual = guide.filter(target) - target
    direction = scale * residual
    size = _dot(residual, direction)
    for _ in range(_STEPS):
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
