"""Votes correct outlines: where several of them clearly disagree with an object, SAM 2 outlines that place again.

The votes only give the points. They are coarse and unsteady, so none of their pixels goes into a mask.
"""

from __future__ import annotations

from collections.abc import Mapping

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou, touched_regions
from isomer.objects.geometry import box_around, coverage, distance_to, largest_region, spread_points, subtract
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.close_up import CloseUp

# Probability from which on a vote clearly shows a pixel, and up to which it clearly does not. Less clear votes often
# have a piece of a chair, or only a trace of a held mug.
_SHOWN, _DENIED = 0.9, 0.02
_MIN_AREA = 0.01  # of a disputed region, as a fraction of that of the object
_MIN_FIT = 0.4  # IoU of a disputed region with the change that SAM 2 proposes for it
_SEAM = 3  # pixels between two outlines of one border


def find_dispute(
    votes: Mapping[int, Probability], masks: Mapping[int, Mask], drawn: Mapping[int, Mask], *, is_missing: bool
) -> dict[int, Mask]:
    """Return the largest region of each vote that an object lacks, or that it has in excess; the smallest first.

    All is by position. `masks` are those of the object, and `drawn` those of all objects. A vote that agrees has none.
    """
    regions = {}
    for position, mask in masks.items():
        vote = votes[position]
        if coverage(vote > _SHOWN, mask) < TRACKING.min_support:  # it doubts the whole object, not a part
            continue
        if is_missing:
            free = subtract(vote > _SHOWN, drawn[position])
            region = largest_region(touched_regions(free, free & (distance_to(mask) < _SEAM)))
        else:
            region = largest_region(subtract(mask, vote > _DENIED))
        if np.count_nonzero(region) > _MIN_AREA * np.count_nonzero(mask):
            regions[position] = region
    return dict(sorted(regions.items(), key=lambda item: np.count_nonzero(item[1])))


def outline_again(close_up: CloseUp, logits: Logits, region: Mask, *, is_missing: bool) -> Logits | None:
    """Return an object's logits with a region or without it; None if SAM 2 finds no such outline in the picture."""
    mask, points, sign = logits > 0, spread_points(region, 3), 1 if is_missing else -1
    wanted, agreed = mask ^ region, spread_points(mask & ~region, 3)
    add, remove = (agreed + points, []) if is_missing else (agreed, points)
    # The region is a piece of the object, as an arm is, or has an outline of its own, as a cup has.
    wholes = close_up.decode(add, remove, box_around(wanted))
    pieces = close_up.decode(points, box=box_around(region)) + close_up.decode(points[:1])
    proposals = [sign * whole.logits for whole in wholes] + [piece.logits for piece in pieces]

    def find_change(proposal: Logits) -> Mask:
        changed = (proposal > 0) & (mask != is_missing)
        return touched_regions(changed, changed & region)

    best = max(proposals, key=lambda proposal: iou(find_change(proposal), region))
    if iou(change := find_change(best), region) < _MIN_FIT:
        return None
    return np.where(distance_to(change) < _SEAM, sign * np.logaddexp(sign * logits, best), logits)


def count_settled(
    dispute: Mapping[int, Mask], votes: Mapping[int, Probability], old: Mapping[int, Mask], new: Mapping[int, Mask]
) -> int:
    """Return the number of votes whose dispute new masks settle; 0 if they agree less with all votes than the old."""
    if old.keys() - new.keys():
        return 0
    gains = {n: (2 * votes[n] - 1)[new[n] & ~old[n]].sum() - (2 * votes[n] - 1)[old[n] & ~new[n]].sum() for n in old}
    settled = (gains[n] > 0 and coverage(old[n] ^ new[n], region) > _MIN_FIT for n, region in dispute.items())
    return int(sum(settled)) if sum(gains.values()) > 0 else 0
