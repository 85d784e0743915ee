"""The first outline of the objects that a map or a box shows: one whole object at a time, as a click finds it."""

from collections.abc import Sequence

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou, label_mask
from isomer.objects.geometry import (
    Box,
    Point,
    box_around,
    coverage,
    depth_in,
    draw_box,
    largest_region,
    remove_thin,
    spread_points,
    subtract,
)
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.close_up import CERTAIN, MAX_SAY, Candidate, CloseUp
from isomer.objects.tracking.wholes import Proposals, Whole

_FRINGE = 0.012  # fraction of the diagonal; thinner parts of a map are mostly fringes of the objects
_SMALL_FRINGE = 0.2  # the same for small objects, as a fraction of the square root of their area
_PLAIN = 0.96  # IoU of a mask and a map from which on they draw a region alike
_MAP_WEIGHT = 1.0  # logit that a map adds to that mean
_UNDECIDED = 0.9  # size of a logit below which SAM 2 is undecided
_SUPPORT_WEIGHT = 1.5  # of a mask's support in its score


def find_core(mask: Mask, total_area: float) -> Mask:
    """Return the largest region of a mask that is thick enough for an object, given the area of all in pixels."""
    return largest_region(remove_thin(mask, min(_FRINGE * np.hypot(*mask.shape), _SMALL_FRINGE * total_area**0.5)))


def is_plain(close_up: CloseUp, region: Mask) -> bool:
    """Whether SAM 2 draws a region of a map as the map does, so that more pixels would show nothing new."""
    candidates = close_up.decode(spread_points(region, 3), box=box_around(region)) if region.any() else []
    return any(iou(candidate.mask, region) > _PLAIN for candidate in candidates)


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
    while np.count_nonzero(region := find_core(free, total_area)) > min_area / 2:
        logits = _outline_region(close_up, shown, region)
        mask = logits > 0
        if np.count_nonzero(mask & free) > max(TRACKING.min_support * np.count_nonzero(mask & ~taken), min_area / 2):
            # SAM 2 may be undecided whether a tractor has its driver, and would stay so in all frames.
            parts = [other for other in objects if coverage(mask, other > 0) > 0.5]
            objects = [*(other for other in objects if coverage(mask, other > 0) <= 0.5), np.max([logits, *parts], 0)]
            free, taken = subtract(free, mask), taken | mask
        else:
            free = free & ~region
    if not objects and np.count_nonzero(first) > total_area / 2:  # SAM 2 can track what it does not find by itself
        return [np.where(first, CERTAIN, -CERTAIN)]
    return list(map(close_doubtful_holes, objects))


def close_doubtful_holes(logits: Logits) -> Logits:
    """Return an outline without the holes that SAM 2 is undecided about; it sees true gaps clearly.

    The memory of an outline counts as certain, so each hole in it would be found again in every frame.
    """
    _, holes = label_mask(logits <= 0, connectivity=4)
    is_doubtful = np.bincount(holes.ravel(), logits.ravel() + _UNDECIDED) > 0
    return np.where(is_doubtful[holes] & (holes > 0), np.float32(_UNDECIDED), logits)


def drop_doubted_pieces(logits: Logits, vote: Probability) -> Logits:
    """Return an outline without the small, separate pieces that both SAM 2 and a vote are less sure of than of it.

    A speck of the scenery would be sought for the whole shot, and would come and go.
    """
    count, pieces = label_mask(logits > 0)
    if count <= 2:
        return logits
    areas = np.bincount(pieces.ravel()).clip(1)
    largest = 1 + areas[1:].argmax()
    mean_vote, mean_logit = (np.bincount(pieces.ravel(), values.ravel()) / areas for values in (vote, logits))
    is_doubted = (mean_vote < RULES.same_mask * mean_vote[largest]) & (mean_logit < mean_logit[largest] / 2)
    is_doubted &= areas < TRACKING.min_area / 2 * areas[largest]  # a shirt may show between a kettle and a cup
    return np.where(is_doubted[pieces] & (pieces > 0), np.float32(-_UNDECIDED), logits)


def _outline_region(close_up: CloseUp, shown: Mask, region: Mask) -> Logits:
    """Return the logits of the best whole in a region. It may be less than the region, or more than the map shows."""
    proposals = Proposals(close_up, region)
    candidates = proposals.candidates + close_up.decode(spread_points(region, 3), box=box_around(region))
    candidates = [c for c in candidates if coverage(shown, c.mask) > TRACKING.min_support] or candidates

    def rate(whole: Whole) -> float:
        mask = whole.candidate.mask
        return whole.score + iou(mask, region) + _SUPPORT_WEIGHT * coverage(shown, mask)

    return _merge_alike(max(proposals.rank(candidates), key=rate).candidate, candidates, shown)


def _merge_alike(best: Candidate, candidates: Sequence[Candidate], shown: Mask) -> Logits:
    """Return the logits on which the masks of one object agree; where they do not, a map decides.

    They differ in a foot or a strip of the floor, and which of them scores best is a matter of chance.
    """
    alike = [other.logits for other in candidates if iou(other.mask, best.mask) >= RULES.same_mask] or [best.logits]
    votes = np.mean(np.clip(alike, -MAX_SAY, MAX_SAY), 0) + _MAP_WEIGHT * shown
    is_certain = np.min(np.abs(alike), 0) >= MAX_SAY
    return np.asarray(np.where(is_certain, CERTAIN / MAX_SAY * votes, votes), np.float32)


def outline_box(close_up: CloseUp, box: Box, add: Sequence[Point] = (), remove: Sequence[Point] = ()) -> Logits:
    """Return the logits of the object in a box, perhaps with points on it and off it."""
    candidates = close_up.decode(add, remove, box)
    if not add:  # without a point, SAM 2 may be undecided about the content of a box
        x, y, width, height = box
        candidates += close_up.decode([(x + width / 2, y + height / 2)], remove, box)
    inside = draw_box(box, candidates[0].logits.shape)
    best = max(candidates, key=lambda candidate: _rate_in_box(candidate, inside))
    is_inverse = not add and _is_backdrop(best.mask, inside)
    return np.where(inside, -best.logits if is_inverse else best.logits, -CERTAIN)


def _rate_in_box(candidate: Candidate, box: Mask) -> float:
    """Return a score of a mask for a box: it shall fill the box, and not be a pattern of undecided pixels."""
    fit = iou(draw_box(box_around(candidate.mask), box.shape), box)
    return candidate.quality + 2 * fit + 2 * candidate.stability


def _is_backdrop(mask: Mask, box: Mask) -> bool:
    """Whether a mask has the rim of a box but not its middle: a plain wall fills a loose box better than a portrait."""
    depth = depth_in(box)
    return coverage(mask, box & (depth < 2)) > 0.5 > coverage(mask, depth > depth.max() / 2)
