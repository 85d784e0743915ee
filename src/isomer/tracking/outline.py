"""The first outline of the objects that a map shows: one whole object at a time, as a click finds it."""

from __future__ import annotations

import numpy as np

from isomer.masks import Logits, Mask, iou
from isomer.tracking.close_up import CERTAIN, CloseUp
from isomer.tracking.geometry import (
    box_around,
    coverage,
    largest_region,
    remove_thin,
    spread_points,
    subtract,
)
from isomer.tracking.rules import RULES, TRACKING
from isomer.tracking.wholes import Proposals, Whole

_FRINGE = 0.012  # fraction of the diagonal; thinner parts of a map are mostly fringes of the objects
_SMALL_FRINGE = 0.2  # the same for small objects, as a fraction of the square root of their area
_SUPPORT_WEIGHT = 1.5  # of a mask's support in its score


def find_core(mask: Mask, total_area: float) -> Mask:
    """Return the largest region of a mask that is thick enough for an object, given the area of all in pixels."""
    return largest_region(remove_thin(mask, min(_FRINGE * np.hypot(*mask.shape), _SMALL_FRINGE * total_area**0.5)))


def outline_objects(close_up: CloseUp, shown: Mask, free: Mask, total_area: float) -> list[Logits]:
    """Return the logits of the objects that explain a part of a map.

    Args:
        close_up: The frame.
        shown: Mask of the map.
        free: The part of it that no object explains yet.
        total_area: Usual area of all objects in pixels.
    """
    objects: list[Logits] = []
    min_area, taken, first = TRACKING.min_area * total_area, shown & ~free, find_core(free, total_area)
    for _ in range(TRACKING.max_objects):
        if np.count_nonzero(region := find_core(free, total_area)) <= min_area / 2:
            break
        logits = _outline_region(close_up, shown, region)
        mask = logits > 0
        if np.count_nonzero(mask & free) > max(TRACKING.min_support * np.count_nonzero(mask & ~taken), min_area / 2):
            objects = [*(other for other in objects if coverage(mask, other > 0) < RULES.same_mask), logits]
            free, taken = subtract(free, mask), taken | mask
        else:
            free = free & ~region
    if not objects and np.count_nonzero(first) > total_area / 2:  # SAM 2 can track what it does not find by itself
        return [np.where(first, CERTAIN, -CERTAIN)]
    return objects


def _outline_region(close_up: CloseUp, shown: Mask, region: Mask) -> Logits:
    """Return the logits of the best whole in a region. It may be less than the region, or more than the map shows."""
    proposals = Proposals(close_up, region)
    candidates = proposals.candidates + close_up.decode(spread_points(region, 3), box=box_around(region))
    candidates = [c for c in candidates if coverage(shown, c.mask) > TRACKING.min_support] or candidates

    def rate(whole: Whole) -> float:
        mask = whole.candidate.mask
        return whole.score + iou(mask, region) + _SUPPORT_WEIGHT * coverage(shown, mask)

    wholes = proposals.rank(candidates) + proposals.rank(proposals.redraw_best(candidates))
    return max(wholes, key=rate).candidate.logits
