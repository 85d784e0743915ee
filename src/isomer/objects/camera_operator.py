"""Move a viewport over a shot as a calm camera operator would, who has seen the shot before.

Each frame rates all positions of the viewport by what they cut off. Starting, moving and accelerating have costs too,
and dynamic programming finds the cheapest path. Lengths are in *cells* of a grid along the axis of the movement.
"""

from collections.abc import Callable, Iterator, Mapping

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, label_mask

MAX_ACCELERATION = 3.0
"""Limit of the viewport's acceleration, in its own lengths per second squared."""

_MAX_SPEED = 2.5  # lengths of the viewport per second
_MAX_STEP = 0.25  # seconds between two points of a path
_SAMPLES = 3  # frames that are rated for each point
_CELLS = 48  # along the viewport
_MARGIN = 4  # cells at each end of the viewport, in which a part counts as more and more cut off
_THICK = 0.4  # thickness from which a part may be a head and not a limb, as a fraction of its region's
_HEAD_HEIGHT = 0.8  # of what is kept as the head, in radii of the largest circle in its region
_MIN_AREA = 0.1  # of a region whose head counts, as a fraction of the largest one
# Costs per second: of a lost head, of a lost body, of an object one length off center, of moving, of an acceleration
# of one length per second squared. A start costs once.
_HEAD_COST, _BODY_COST, _CENTER_COST, _MOVING_COST, _ACCELERATION_COST, _START_COST = 300, 100, 1, 1, 2, 2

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
    costs += 1e-6 * np.linspace(-1, 1, costs.shape[1]) ** 2  # a shot without an object shows the middle
    points = _find_cheapest_path(costs, step) / travel
    # A quadratic B-spline has the acceleration of its points, rests where they do, and stays between them.
    before, here, after, offset = points[nearest - 1], points[nearest], points[nearest + 1], steps - nearest
    return np.asarray(here + ((before - here) * (0.5 - offset) ** 2 + (after - here) * (0.5 + offset) ** 2) / 2)


def _rate_positions(mask: Mask, axis: int) -> _Profile:
    """Return the cost per second of each position of the viewport in one frame."""
    heads = list(_find_heads(mask, axis))
    # The power prefers one whole head to two halves.
    gains = np.sum([weight * _measure_inside(head, axis) ** 4 for head, weight in heads], axis=0)
    inside = _measure_inside(mask, axis)
    tolerance = (1 - inside.max()) / 2  # the gestures of somebody who does not fit anyway are no reason to move
    lost = np.maximum(inside.max() - inside - tolerance, 0)
    center = np.average(np.arange(mask.shape[1 - axis]) + 0.5, weights=mask.sum(axis))
    off_center = (np.arange(len(inside)) - center) / _CELLS + 0.5
    return np.asarray(_HEAD_COST * (1 - gains / gains.max()) ** 2 + _BODY_COST * lost**2 + _CENTER_COST * off_center**2)


def _find_heads(mask: Mask, axis: int) -> Iterator[tuple[Mask, float]]:
    """Yield the parts of a mask that may be heads, with their weights: the tops of the thick parts of each region."""
    for region in _split(mask):
        radius = cv2.distanceTransform(np.pad(region, 1).view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_5).max()
        disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * int(_THICK * radius) + 1,) * 2)
        thick = cv2.morphologyEx(region.view(np.uint8), cv2.MORPH_OPEN, disc) > 0
        rows, size = np.indices(mask.shape)[0], np.sqrt(region.sum())
        middle = np.median(rows[thick])
        if region[0].sum() > 1.5 * radius > 1.5 * region[-1].sum():  # legs, whose head is above the picture
            yield thick & (rows >= middle), 0.15 * size
            continue
        yield thick, 0.2 * size
        # A neck may hold a head lower than a wing or a back. A thin top is a raised hand or a small head, which only a
        # viewport that moves up and down would lose.
        for part, weight in [*((part, 1.0) for part in _split(thick, 0)), (region, 1.0 if axis else 0.1)]:
            if (top := rows[part].min()) <= middle:
                band = part & (rows <= top + _HEAD_HEIGHT * radius)
                if axis:  # down to the chin: a head is a little higher than it is wide
                    band |= part & (rows <= top + 1.2 * band.sum(1).max())
                yield from ((head, weight * size * head.sum() / band.sum()) for head in _split(band))


def _split(mask: Mask, min_fraction: float = _MIN_AREA) -> list[Mask]:
    """Return the regions of a mask that have at least a fraction of the area of the largest."""
    _, labels = label_mask(mask)
    areas = np.bincount(labels[mask])
    return [labels == label for label in np.flatnonzero(areas > min_fraction * areas.max())]


def _measure_inside(mask: Mask, axis: int) -> _Profile:
    """Return the fraction of a mask that the viewport shows at each of its positions."""
    weights = np.minimum((np.minimum(np.arange(_CELLS), np.arange(_CELLS)[::-1]) + 0.5) / _MARGIN, 1)
    return np.asarray(np.convolve(mask.sum(axis), weights, "valid") / mask.sum())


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
