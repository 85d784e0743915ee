"""Move a viewport over a shot as a calm camera operator would, who has seen the shot before.

Some frames rate all positions of the viewport by what they cut off. Starting, moving and accelerating have costs too,
and dynamic programming finds the cheapest path. Lengths are in *cells* along the axis of the movement.
"""

from collections.abc import Callable, Sequence
from functools import partial

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Probability, iou

MAX_ACCELERATION = 3.0
"""Limit of the viewport's acceleration, in its own lengths per second squared."""

_MAX_SPEED = 2.5  # lengths of the viewport per second
_MAX_STEP = 0.25  # seconds between two points of a path
_CELLS = 48  # along the viewport
_MARGIN = 8  # cells at each end of the viewport, in which a part counts as more and more cut off
_SMALL = 0.5  # length of an object, in those of the viewport, up to which all of it is kept like a head
_SAME_MASK = 0.9  # overlap with the last rated mask from which a frame keeps that rating
_MIN_HEAD = 0.01  # fraction of an object below which a head is a doubtful one
_BODY_WEIGHT = 0.3  # of the whole object, beside its heads
# Costs per second: of losing all, of moving, of an acceleration of one length per second squared. A start costs once.
_LOSS_COST, _MOVING_COST, _ACCELERATION_COST, _START_COST = 1000, 10, 2, 4

type _Profile = NDArray[np.float64]  # a value for each cell, or for each position of the viewport


def plan_path(
    read_mask: Callable[[int], Mask],
    find_heads: Callable[[int, Mask], Probability],
    times: Sequence[float],
    lengths: float,
    axis: int,
) -> _Profile:
    """Return the viewport's place in each frame of a shot, from 0 at the left or top to 1 at the other end.

    Args:
        read_mask: Returns the mask of the picture, of any size, in the frame with a number in the shot.
        find_heads: Given these two, returns the probability of a head in each pixel. Each number is higher.
        times: Time of each frame in seconds.
        lengths: Length of the picture along the axis, in lengths of the viewport.
        axis: 0 if the viewport moves left and right, 1 if it moves up and down.
    """
    travel = max(round(_CELLS * (lengths - 1)), 1)
    seconds = np.cumsum(np.diff(times, prepend=times[0]).clip(max=_MAX_STEP))  # nothing moves while a frame is held
    points, step = np.linspace(0, max(seconds[-1], _MAX_STEP), int(seconds[-1] / _MAX_STEP) + 2, retstep=True)
    costs = np.zeros((len(points) + 2, travel + 1))  # with a point before the shot, and one after it
    rated = np.zeros((1, 1), bool)
    for point, number in enumerate(np.searchsorted(seconds[:-1], points).tolist(), 1):
        mask = read_mask(number)
        if mask.shape == rated.shape and iou(mask, rated) > _SAME_MASK:
            costs[point] = costs[point - 1]
        elif (rated := mask).any():
            costs[point] = _rate_positions(_weigh_lines(mask, partial(find_heads, number), lengths, axis), travel)
    costs += 1e-6 * np.linspace(-1, 1, travel + 1) ** 2  # a shot without an object shows the middle
    path = _find_cheapest_path(costs, step) / travel
    # A quadratic B-spline has the acceleration of its points, rests where they do, and stays between them.
    nearest = np.rint(seconds / step).astype(int)
    before, here, after, offset = path[nearest], path[nearest + 1], path[nearest + 2], seconds / step - nearest
    return np.asarray(here + ((before - here) * (0.5 - offset) ** 2 + (after - here) * (0.5 + offset) ** 2) / 2)


def _weigh_lines(mask: Mask, find_heads: Callable[[Mask], Probability], lengths: float, axis: int) -> _Profile:
    """Return how much each column or row matters: heads most, or all of a thing that is small, or fits and has none."""
    body = mask.sum(axis) / mask.sum()
    extent = lengths * len(np.trim_zeros(body)) / len(body)
    heads = body if extent < _SMALL else np.sum(mask * find_heads(mask) ** 2, axis) / mask.sum()
    if heads.sum() < _MIN_HEAD and extent < 1:
        heads = body
    return np.asarray(heads / max(heads.sum(), _MIN_HEAD) + _BODY_WEIGHT * body)


def _rate_positions(weights: _Profile, travel: int) -> _Profile:
    """Return the cost per second of each position of the viewport in one frame."""
    totals = np.cumulative_sum(weights, include_initial=True)
    cells = np.diff(np.interp(np.linspace(0, 1, _CELLS + travel + 1), np.linspace(0, 1, len(totals)), totals))
    to_end = _CELLS / 2 - abs(np.arange(_CELLS) - (_CELLS - 1) / 2)
    shown = np.correlate(cells, np.minimum(to_end / _MARGIN, 1))
    center = np.average(np.arange(len(cells)) + 0.5, weights=cells)
    off_center = (np.arange(travel + 1) - center) / _CELLS + 0.5
    return np.asarray(_LOSS_COST * (shown.max() - shown) ** 2 + off_center**2)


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
