"""Votes correct outlines: where several of them clearly disagree with an object, SAM 2 outlines that place again.

What the object lacks becomes a *thing* with a track of its own, because SAM 2 soon drops a club from the mask of a
golfer. What it has in excess is trimmed. Here the votes only give points: alone, they are too coarse for a mask.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from statistics import median

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Logits, Mask, Probability, iou, label_mask, touched_regions
from isomer.objects.color_histogram import compare_colors, quantize_colors
from isomer.objects.geometry import box_around, contact, coverage, distance_to, spread_points
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.close_up import CloseUp
from isomer.objects.tracking.newcomers import rank_frames
from isomer.objects.tracking.outline import close_doubtful_holes

# Probability from which on a vote clearly shows a pixel, and up to which it clearly does not. A hole in an object is
# worse than a piece of a chair, and so is harder to ask for.
_SHOWN, _DENIED = 0.7, 0.02
# Probability that bounds a disputed region around its clear pixels. A vote is never sure all along a thin rod, nor of
# the whole of a gap, and SAM 2 soon fills a gap again that is only half open.
_LINKED = 0.35
# Number and fraction of the votes that have to ask. A thing is often hidden or blurred.
_MIN_MISSING, _MIN_EXCESS = (2, 0.4), (3, 0.75)
_MIN_SETTLED = 2  # number of votes whose dispute a new outline has to settle
_SURE = 0.8  # median probability of a thing in the vote in which it is outlined
# The same in all votes, for a thing that sticks out and for one that the objects enclose. Votes are coarse, so they
# also show a gap between limbs, but less surely than a cup before a shirt.
_FREE, _ENCLOSED = 0.5, 0.95
_HOLE = 0.8  # contact with the object from which on a region would be a hole in it
_SEAM = 0.006  # fraction of the diagonal by which the outline of a vote may be off
_MIN_AREA = 0.005  # of a disputed region beyond that seam, as a fraction of that of the object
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
    def regions(self) -> dict[int, list[Mask]]:
        """The disputed regions of each vote that has some, the largest first."""
        return {n: regions for n in self.masks if (regions := list(self._find_regions(n)))}

    @property
    def is_serious(self) -> bool:
        """Whether enough votes have such a region, and not only the newest: these get their say in the next choice."""
        count, fraction = _MIN_MISSING if self.is_missing else _MIN_EXCESS
        return len(self.regions) >= max(count, fraction * len(self.masks)) and min(self.regions) < median(self.masks)

    def find_strongest(self, tried: Mapping[int, Mask]) -> tuple[int, Mask] | None:
        """Return the missing region that is largest and surest, with the position of its vote, but no tried one."""
        untried = [
            (position, region)
            for position, regions in self.regions.items()
            for region in regions
            if position not in tried or coverage(tried[position], region) < 0.5
        ]

        def weigh(place: tuple[int, Mask]) -> float:
            position, region = place
            return float((2 * self.votes[position][region] - 1).clip(0).sum())

        return max(untried, key=weigh, default=None)

    @property
    def clearest(self) -> int:
        """Position of the vote in which to outline an excess."""
        return rank_frames({n: int(np.count_nonzero(regions)) for n, regions in self.regions.items()})[0]

    def is_false_hole(self, image: NDArray[np.uint8], position: int, region: Mask) -> bool:
        """Whether a region of a vote lies within the object and has its colors, given that frame's image.

        The votes see the road through a wheel, but they also take the middle of a white shirt for a wall.
        """
        vote, mask, drawn = self.votes[position], self.masks[position], self.drawn[position]
        if contact(region, mask & ~region) < _HOLE:
            return False
        colors = quantize_colors(image, mask.shape)
        return coverage(compare_colors(colors, mask & (vote > 0.5), drawn)[colors] > 0, region) > 0.5

    def outline(self, close_up: CloseUp, logits: Logits, position: int, region: Mask) -> Logits | None:
        """Return the missing thing, or the object without its excess; None if SAM 2 finds no such outline.

        Args:
            close_up: The frame of a vote.
            logits: The object in that frame.
            position: Its position.
            region: One of that vote's regions.
        """
        mask, points = logits > 0, spread_points(region, 3)
        pieces = close_up.decode(points, box=box_around(region)) + close_up.decode(points[:1])
        if self.is_missing:
            thing = _fit([piece.logits for piece in pieces if coverage(mask, piece.mask) < 0.5], region, ~mask)
            if thing is None or self._measure_vote({position: thing > 0}) <= _SURE:
                return None
            return close_doubtful_holes(thing)
        # The region is a piece of the object's outline, as a shadow is, or has one of its own, as an armchair has.
        wholes = close_up.decode(spread_points(mask & ~region, 3), points, box_around(mask & ~region))
        excess = _fit([-whole.logits for whole in wholes] + [piece.logits for piece in pieces], region, mask)
        if excess is None:
            return None
        is_near = distance_to(_find_change(excess, region, mask)) < measure_seam(mask)
        return np.where(is_near, -np.logaddexp(-logits, excess), logits)

    def is_settled_by(self, outlined: Mapping[int, Mask], position: int) -> bool:
        """Whether the track of `outline` at a position pleases half of the votes that asked, and all on the whole."""
        changed = {}
        for n, mask in self.masks.items():
            new = outlined.get(n, np.zeros_like(mask))
            changed[n] = (new & ~self.drawn[n], np.zeros_like(mask)) if self.is_missing else (new & ~mask, mask & ~new)
        gains = {
            n: (2 * self.votes[n][added] - 1).sum() - (2 * self.votes[n][removed] - 1).sum()
            for n, (added, removed) in changed.items()
        }
        settled = sum(
            gains[n] > 0 and any(coverage(np.logical_or(*changed[n]), region) > _MIN_FIT for region in regions)
            for n, regions in self.regions.items()
        )
        if settled < max(_MIN_SETTLED, len(self.regions) / 2):
            return False
        if not self.is_missing:
            return bool(sum(gains.values()) > 0)
        enclosed = contact(changed[position][0], self.drawn[position])
        return self._measure_vote(outlined) > _FREE + enclosed * (_ENCLOSED - _FREE)

    def _measure_vote(self, thing: Mapping[int, Mask]) -> float:
        """Return the median probability of the pixels that a thing adds to the objects, given its masks."""
        values = np.concatenate([self.votes[n][mask & ~self.drawn[n]] for n, mask in thing.items()])
        return float(np.median(values)) if len(values) else 0.0

    def _find_regions(self, position: int) -> Iterator[Mask]:
        vote, mask, drawn = self.votes[position], self.masks[position], self.drawn[position]
        if coverage(vote > _SHOWN, mask) < TRACKING.min_support:  # it doubts the whole object, not a part
            return
        if self.is_missing:
            disputed, is_clear, agreed = touched_regions(vote > _LINKED, mask) & ~drawn, vote > _SHOWN, drawn
        else:
            disputed, is_clear, agreed = mask & (vote < _LINKED), vote < _DENIED, vote > 0.5
        seam = measure_seam(mask)
        _, cores = label_mask(disputed & (distance_to(agreed) > seam))
        areas = np.bincount(cores[is_clear & (cores > 0)])
        for number in np.argsort(-areas, kind="stable")[: TRACKING.max_things]:
            if areas[number] > _MIN_AREA * np.count_nonzero(mask):
                yield disputed & (distance_to(cores == number) <= seam + 1)


def measure_seam(mask: Mask) -> float:
    """Return the pixels by which the outline of a vote may be off, in masks of that shape."""
    return _SEAM * float(np.hypot(*mask.shape))


def _fit(proposals: Sequence[Logits], region: Mask, within: Mask) -> Logits | None:
    """Return the proposal that is most like a region within a mask; None if none is like it."""
    fits = [iou(_find_change(proposal, region, within), region) for proposal in proposals]
    return proposals[int(np.argmax(fits))] if max(fits, default=0) >= _MIN_FIT else None


def _find_change(proposal: Logits, region: Mask, within: Mask) -> Mask:
    changed = (proposal > 0) & within
    return touched_regions(changed, changed & region)
