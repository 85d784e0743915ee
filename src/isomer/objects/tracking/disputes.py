"""Votes correct outlines: where several of them clearly disagree with an object, SAM 2 outlines that place again.

What the object lacks becomes a *thing* with a track of its own, because SAM 2 soon drops a club from the mask of a
golfer. What it has in excess is cut off. The votes only give the points: they are too coarse and unsteady for a mask.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from statistics import median

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou, touched_regions
from isomer.objects.geometry import box_around, coverage, distance_to, largest_region, spread_points
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.close_up import CloseUp
from isomer.objects.tracking.newcomers import rank_frames

# Probability from which on a vote clearly shows a pixel, and up to which it clearly does not. A hole in an object is
# worse than a piece of a chair, and so is harder to ask for.
_SHOWN, _DENIED = 0.7, 0.02
_LINKED = 0.35  # probability from which on a pixel joins clear ones; a vote is never sure all along a thin rod
# Number and fraction of the votes that have to ask. A thing is often hidden or blurred.
_MIN_MISSING, _MIN_EXCESS = (2, 0.4), (3, 0.75)
_MIN_SETTLED = 2  # number of votes whose dispute a new outline has to settle
_SURE = 0.8  # median probability that the votes give to a thing
_SEAM = 0.006  # fraction of the diagonal by which the outline of a vote may be off
_MIN_AREA = 0.01  # of a disputed region beyond that seam, as a fraction of that of the object
_MIN_FIT = 0.3  # IoU of a disputed region with the change that SAM 2 proposes for it


@dataclass
class Dispute:
    """What the votes hold against one object. All is by the position of a vote.

    Attributes:
        votes: The votes of the frames in which it is visible.
        masks: Its masks there.
        drawn: Those of all objects.
        is_missing: Whether the dispute is about what it lacks, or about what it has in excess.
    """

    votes: Mapping[int, Probability]
    masks: Mapping[int, Mask]
    drawn: Mapping[int, Mask]
    is_missing: bool

    @cached_property
    def regions(self) -> dict[int, Mask]:
        """The largest disputed region of each vote that has one."""
        return {n: region for n in self.masks if (region := self._find_region(n)).any()}

    @property
    def is_serious(self) -> bool:
        """Whether enough votes have such a region, and not only the newest: these get their say in the next choice."""
        count, fraction = _MIN_MISSING if self.is_missing else _MIN_EXCESS
        return len(self.regions) >= max(count, fraction * len(self.masks)) and min(self.regions) < median(self.masks)

    @property
    def clearest(self) -> int:
        """Position of the vote in which to outline the region."""
        return rank_frames({n: int(np.count_nonzero(region)) for n, region in self.regions.items()})[0]

    def outline(self, close_up: CloseUp, logits: Logits) -> Logits | None:
        """Return the missing thing, or the object without its excess; None if SAM 2 finds no such outline.

        Args:
            close_up: The frame of the clearest vote.
            logits: The object in that frame.
        """
        mask, region = logits > 0, self.regions[self.clearest]
        points = spread_points(region, 3)
        pieces = close_up.decode(points, box=box_around(region)) + close_up.decode(points[:1])
        if self.is_missing:
            return _fit([piece.logits for piece in pieces if coverage(mask, piece.mask) < 0.5], region, ~mask)
        # The region is a piece of the object's outline, as a shadow is, or has one of its own, as an armchair has.
        wholes = close_up.decode(spread_points(mask & ~region, 3), points, box_around(mask & ~region))
        excess = _fit([-whole.logits for whole in wholes] + [piece.logits for piece in pieces], region, mask)
        if excess is None:
            return None
        is_near = distance_to(_find_change(excess, region, mask)) < _measure_seam(mask)
        return np.where(is_near, -np.logaddexp(-logits, excess), logits)

    def is_settled_by(self, outlined: Mapping[int, Mask]) -> bool:
        """Whether the tracked result of `outline` pleases half of the votes that have asked, and all on the whole.

        The votes have to show most of a thing clearly. They waver on one that only lies behind a gap between limbs.
        """
        changed = {}
        for n, mask in self.masks.items():
            new = outlined.get(n, np.zeros_like(mask))
            changed[n] = (new & ~self.drawn[n], np.zeros_like(mask)) if self.is_missing else (new & ~mask, mask & ~new)
        gains = {
            n: (2 * self.votes[n][added] - 1).sum() - (2 * self.votes[n][removed] - 1).sum()
            for n, (added, removed) in changed.items()
        }
        settled = sum(
            gains[n] > 0 and coverage(np.logical_or(*changed[n]), region) > _MIN_FIT
            for n, region in self.regions.items()
        )
        if settled < max(_MIN_SETTLED, len(self.regions) / 2):
            return False
        if self.is_missing:
            return bool(np.median(np.concatenate([self.votes[n][added] for n, (added, _) in changed.items()])) > _SURE)
        return bool(sum(gains.values()) > 0)

    def _find_region(self, position: int) -> Mask:
        vote, mask, drawn = self.votes[position], self.masks[position], self.drawn[position]
        if coverage(vote > _SHOWN, mask) < TRACKING.min_support:  # it doubts the whole object, not a part
            return np.zeros_like(mask)
        if self.is_missing:
            disputed, agreed = touched_regions(vote > _LINKED, mask) & ~drawn, drawn
            is_clear = vote > _SHOWN
        else:
            disputed, agreed = mask & (vote < _DENIED), vote > 0.5
            is_clear = disputed
        seam = _measure_seam(mask)
        core = largest_region(disputed & (distance_to(agreed) > seam))
        is_large = np.count_nonzero(core & is_clear) > _MIN_AREA * np.count_nonzero(mask)
        return disputed & (distance_to(core) <= seam + 1) if is_large else np.zeros_like(mask)


def _measure_seam(mask: Mask) -> float:
    return _SEAM * float(np.hypot(*mask.shape))


def _fit(proposals: Sequence[Logits], region: Mask, within: Mask) -> Logits | None:
    """Return the proposal that is most like a region within a mask; None if none is like it."""
    fits = [iou(_find_change(proposal, region, within), region) for proposal in proposals]
    return proposals[int(np.argmax(fits))] if max(fits, default=0) >= _MIN_FIT else None


def _find_change(proposal: Logits, region: Mask, within: Mask) -> Mask:
    changed = (proposal > 0) & within
    return touched_regions(changed, changed & region)
