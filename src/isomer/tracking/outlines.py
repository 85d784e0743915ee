"""The outline of one whole object in a frame, from a region of a mask, a point or a box."""

from collections.abc import Sequence

import numpy as np

from isomer.masks import Logits, Mask, iou, touched_regions
from isomer.objects.geometry import (
    Box,
    Point,
    box_around,
    cell_at,
    coverage,
    depth_in,
    draw_box,
    largest_region,
    remove_thin,
    spread_points,
)
from isomer.runtime.networks.sam2 import SIDE_STEP
from isomer.tracking.close_up import CERTAIN, Candidate, CloseUp, place_window, prefer_large
from isomer.tracking.references import Finder, Reference
from isomer.tracking.wholes import Proposals, Whole

_FRINGE = 0.012  # fraction of the diagonal; thinner parts of a mask are mostly fringes of the objects
_SMALL_FRINGE = 0.2  # the same for small objects, as a fraction of the square root of their area
_SUPPORT_WEIGHT = 1.5  # in a whole's score, of the fraction of it that lies in the mask
_MIN_FINER = 320  # frames of fewer pixels squared get no finer close-ups


def find_core(mask: Mask, total_area: float) -> Mask:
    """Return the largest region of a mask that is thick enough for an object, given the area of all in pixels."""
    return largest_region(remove_thin(mask, min(_FRINGE * np.hypot(*mask.shape), _SMALL_FRINGE * total_area**0.5)))


def outline_region(close_up: CloseUp, shown: Mask, region: Mask) -> Logits:
    """Return the logits of the best whole in a region of a mask. It may be less than the region."""
    proposals = Proposals(close_up, region)
    candidates = proposals.candidates + close_up.decode(spread_points(region, 3), box=box_around(region))
    candidates = [candidate for candidate in candidates if coverage(shown, candidate.mask) > 0.5] or candidates

    def rate(whole: Whole) -> float:
        mask = whole.candidate.mask
        return whole.score + iou(mask, region) + _SUPPORT_WEIGHT * coverage(shown, mask)

    return max(proposals.rank(candidates), key=rate).candidate.logits


def outline_point(finder: Finder, position: int, point: Point, shown: Mask) -> Reference:
    """Return the whole object at a point; the mask of the frame's vote tells how far it may reach."""

    def look_closely(around: Mask) -> CloseUp:  # with more pixels than usual, because a mistake here lasts
        if around.size < _MIN_FINER**2:
            return finder.read_close_up(position, place_window(around))
        sam, image = finder.sam.with_own_encoder(), finder.frames.image(position)
        return CloseUp(sam, image, place_window(around), around.shape, finder.side + SIDE_STEP)

    cell = cell_at(point, shown.shape)
    close_up = look_closely(shown & shown[cell])
    area = prefer_large(close_up.decode([point])).mask
    area[cell] = True
    logits = Proposals(close_up, area | touched_regions(shown, area), [point]).rank_clicked()[0].candidate.logits
    if (logits > 0).any():  # a small object gets more pixels
        logits = look_closely(logits > 0).outline(np.clip(logits, -4, 4))
    return Reference(position, place_window(logits > 0), logits, trust=1.0)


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
