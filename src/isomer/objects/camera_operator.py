"""Move a viewport over a shot as a calm camera operator would, who has seen the shot before.

Each frame rates all positions of the viewport by what they cut off. Starting, moving and accelerating have costs too,
and dynamic programming finds the cheapest path. Lengths are in *cells* of a grid along the axis of the movement.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask

MAX_ACCELERATION = 3.0
"""Limit of the viewport's acceleration, in its own lengths per second squared."""

_MAX_SPEED = 2.5  # lengths of the viewport per second
_MAX_STEP = 0.25  # seconds between two points of a path
_SAMPLES = 3  # frames that are rated for each point
_CELLS = 48  # along the viewport
_MARGIN = 4  # cells at each end of the viewport, in which a part counts as more and more cut off
_HEAD_SIZES = 0.35, 0.55, 0.85  # the radii that are tried, as fractions of that of the largest circle in the mask
_DISC = 0.135  # determinant of the Hessian in the center of a disc; a head on its neck has about half of it
_COVER_LOSS = 0.7  # how quickly a round part loses its weight with each radius of the object above it
_TOP_WEIGHT, _CORE_WEIGHT, _BODY_WEIGHT = 0.3, 0.14, 0.05  # of the highest and the thickest part, and of all
_LEAD = 0.6  # weight of the next point's frames; it leaves room ahead of a moving object, where its head is
# Costs per second: of losing all, of moving, of an acceleration of one length per second squared. A start costs once.
_LOSS_COST, _MOVING_COST, _ACCELERATION_COST, _START_COST = 1000, 10, 2, 4

type _Profile = NDArray[np.float64]  # a value for each cell, or for each position of the viewport


def plan_path(
    read_mask: Callable[[int], Mask], times: Mapping[int, float], ratio: float, lengths: float, axis: int
) -> _Profile:
    """Return the viewport's place in each frame of a shot, from 0 at the left or top to 1 at the other end.

    Args:
        read_mask: Returns the mask of the picture at a position, of any size.
        times: Time of each frame in seconds, by position.
        ratio: Width of the picture on the screen, divided by its height.
        lengths: Length of the picture along the axis, in lengths of the viewport.
        axis: 0 if the viewport moves left and right, 1 if it moves up and down.
    """
    if (travel := round(_CELLS * (lengths - 1))) < 1:
        return np.full(len(times), 0.5)
    along = _CELLS + travel
    grid = (along, max(round(along / ratio), 1)) if axis == 0 else (max(round(along * ratio), 1), along)
    # The path cannot move while a frame is held. Each of its points is in the middle of its frames, except for one
    # before the shot and one after it.
    seconds = np.r_[0, np.cumsum(np.minimum(np.diff(list(times.values())), _MAX_STEP))] + 1e-3
    duration = max(seconds[-1] + 1e-3, _MAX_STEP)
    step = duration / np.ceil(duration / _MAX_STEP)
    steps = 0.5 + seconds / step
    nearest = np.rint(steps).astype(int)
    samples = np.unique(np.rint(steps * _SAMPLES), return_index=True)[1]
    costs, positions, counts = np.zeros((nearest[-1] + 2, travel + 1)), list(times), np.bincount(nearest[samples])
    for sample in samples:
        if (mask := read_mask(positions[sample])).any():
            cells = cv2.resize(mask.astype(np.float32), grid, interpolation=cv2.INTER_AREA)
            costs[nearest[sample]] += _rate_positions(cells >= cells.max() / 2, axis) / counts[nearest[sample]]
    costs[2:-2] += _LEAD * np.diff(costs[2:-1], axis=0)  # the first and the last frames count in full
    costs += 1e-6 * np.linspace(-1, 1, costs.shape[1]) ** 2  # a shot without an object shows the middle
    points = _find_cheapest_path(costs, step) / travel
    # A quadratic B-spline has the acceleration of its points, rests where they do, and stays between them.
    before, here, after, offset = points[nearest - 1], points[nearest], points[nearest + 1], steps - nearest
    return np.asarray(here + ((before - here) * (0.5 - offset) ** 2 + (after - here) * (0.5 + offset) ** 2) / 2)


def _rate_positions(mask: Mask, axis: int) -> _Profile:
    """Return the cost per second of each position of the viewport in one frame."""
    body = _measure_inside(mask / mask.sum(), 0, axis)
    heads = np.sum([_measure_inside(weights, radius, axis) for weights, radius in _find_heads(mask, axis)], axis=0)
    if axis == 0:  # a round part far beside the rest is a wheel or a ball
        heads *= np.minimum(2 * body / body.max(), 1)
    shown = heads + _BODY_WEIGHT * body
    center = np.average(np.arange(mask.shape[1 - axis]) + 0.5, weights=mask.sum(axis))
    off_center = (np.arange(len(body)) - center) / _CELLS + 0.5
    return np.asarray(_LOSS_COST * (1 - shown / shown.max()) ** 2 + off_center**2)


def _find_heads(mask: Mask, axis: int) -> Iterator[tuple[NDArray[Any], float]]:
    """Yield how much each cell looks like the center of a head, with the radius of such heads, for each sign of one.

    A head is thick, high, or round with little above it, unlike a foot. The determinant of the Hessian finds round
    parts: it is 0 along a limb or a back.
    """
    open_at_top = np.pad(mask, ((0, 1), (1, 1))).view(np.uint8)  # where a close-up cuts off a head
    depth = cv2.distanceTransform(open_at_top, cv2.DIST_L2, cv2.DIST_MASK_5)[:-1, 1:-1]
    core = (depth / depth.max()) ** 8
    yield _CORE_WEIGHT * core / core.sum(), float(depth.max()) / 2
    if not mask[0].any():  # else the highest part may be legs, whose head is above the picture
        below_top = mask.any(1, keepdims=True).cumsum(0) / depth.max()
        top = (depth * np.exp(-(1 + axis) * below_top)) ** 4  # a viewport that moves up and down loses it sooner
        yield _TOP_WEIGHT * top / top.sum(), float(depth.max()) / 2
    for radius in np.multiply(_HEAD_SIZES, depth.max()).tolist():
        sigma = max(radius / np.sqrt(2), 1)
        blurred = cv2.GaussianBlur(mask.astype(np.float32), (0, 0), sigma)
        xx, yy, xy = (cv2.Sobel(blurred, -1, *orders, scale=sigma**2 / 4) for orders in ((2, 0), (0, 2), (1, 1)))
        roundness = np.clip((xx * yy - xy**2) / _DISC, 0, 0.5) * (xx < 0)  # gaps are round too
        above = np.maximum(np.cumsum(blurred, 0) / radius - 1, 0)
        yield (roundness / sigma) ** 2 * np.exp(-_COVER_LOSS * above), radius


def _measure_inside(weights: NDArray[Any], radius: float, axis: int) -> _Profile:
    """Return the sum of the weights that the viewport shows at each position, with room for a radius around each."""
    centers = np.arange(_CELLS) + 0.5 + axis * radius / 2  # a face lies below the round top of its head
    to_end = np.minimum(centers, _CELLS - centers).clip(min=0)
    return np.correlate(weights.sum(axis), np.minimum(to_end / (1.5 * radius + _MARGIN), 1), "valid")


def _find_cheapest_path(costs: NDArray[np.float64], step: float) -> NDArray[np.intp]:
    """Return a position for points that are `step` seconds apart, given the costs per second, [points, positions]."""
    limit = round(_MAX_SPEED * _CELLS * step)
    speeds, positions = np.arange(-limit, limit + 1)[:, None], np.arange(costs.shape[1])  # in cells per step
    accelerations = (speeds - speeds.T) / _CELLS / step**2  # [new speed, old speed]
    changes = step * (_ACCELERATION_COST * accelerations**2 + _MOVING_COST * (speeds != 0))
    changes += _START_COST * ((speeds != 0) & (speeds * speeds.T <= 0))
    changes[abs(accelerations) > MAX_ACCELERATION] = np.inf
    origins = (positions - speeds).clip(0, positions[-1])
    walls = np.where(origins == positions - speeds, 0, np.inf)
    totals, choices = _START_COST * (speeds != 0) + np.zeros(origins.shape), []  # [speed, position]
    for cost in costs[1:]:
        candidates = totals.T + changes[:, None]  # [new speed, old position, old speed]
        choices.append(candidates.argmin(2).astype(np.uint8))
        totals = np.take_along_axis(candidates.min(2), origins, 1) + walls + step * cost
    speed, position = np.unravel_index(totals.argmin(), totals.shape)
    path = [position]
    for choice in reversed(choices):
        path.append(origins[speed, path[-1]])
        speed = choice[speed, path[-1]]
    return np.array(path[::-1])
