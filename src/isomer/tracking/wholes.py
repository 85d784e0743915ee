"""The whole objects in a part of a frame: rather a person than a shirt, and rather one person than two.

From one point SAM 2 mostly proposes parts. So it also gets other points and a box, and one score ranks all its masks.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

import numpy as np

from isomer.masks import Logits, Mask, iou
from isomer.objects.geometry import Point, box_around, cell_at, contact, coverage, remove_thin, spread_points, subtract
from isomer.objects.rules import RULES
from isomer.tracking.close_up import Candidate, CloseUp

_POINTS = 6  # each takes 30 ms
_SPECK = 7  # thickness in pixels below which a part is ignored, because it would widen a box
_SIDE = 60  # masks are compared at a size at which the area has about this many pixels squared


class Whole(NamedTuple):
    """A candidate with its score, which is higher the more it is an object of its own."""

    candidate: Candidate
    score: float


def select_likely(wholes: Sequence[Whole], doubt: float) -> list[Whole]:
    """Return those of some ranked wholes that score at most `doubt` less than the first."""
    return [whole for whole in wholes if whole.score >= wholes[0].score - doubt]


def select_fitting(candidates: list[Candidate], add: Sequence[Point], remove: Sequence[Point]) -> list[Candidate]:
    """Return the candidates that contradict the fewest points."""
    errors = [
        sum(logits[cell_at(point, logits.shape)] <= 0 for point in add)
        + sum(logits[cell_at(point, logits.shape)] > 0 for point in remove)
        for logits, _ in candidates
    ]
    return [candidate for candidate, count in zip(candidates, errors, strict=True) if count == min(errors)]


class Proposals:
    """SAM 2's masks for an area that has one object or several, and for a user's points on and off one of them.

    Attributes:
        candidates: All masks.
        unprompted: Those that do not depend on the user's points.
    """

    def __init__(self, close_up: CloseUp, area: Mask, add: Sequence[Point] = (), remove: Sequence[Point] = ()) -> None:
        self._close_up, self._points = close_up, (add, remove)
        self._step = max(round(np.count_nonzero(area) ** 0.5 / _SIDE), 1)
        self._area, box = area[:: self._step, :: self._step], box_around(area)
        answers = {point: close_up.decode([point]) for point in spread_points(area, _POINTS)}
        self.candidates = close_up.decode(box=box)
        self.unprompted = self.candidates + [candidate for answer in answers.values() for candidate in answer]
        if add:
            answers[add[0]] = close_up.decode(add, remove)
            self.candidates += close_up.decode(add, remove, box)
        self.candidates += [candidate for answer in answers.values() for candidate in answer]
        self._votes = {cell_at(p, area.shape): [self._shrink(c) > 0 for c in answer] for p, answer in answers.items()}
        self._clicked = cell_at(add[0], area.shape) if add else None
        self._strangers = self._find_strangers([candidate for answer in answers.values() for candidate in answer])

    def rank_clicked(self) -> list[Whole]:
        """Return the masks that fit the user's points, the best first."""
        fitting = select_fitting(self.candidates, *self._points)
        # A mask of the whole background can have the points too, and would win by its size.
        near = [c for c in fitting if coverage(self._area, self._shrink(c) > 0) > RULES.min_share] or fitting
        return self.rank(select_fitting(near + self._redraw_best(near), *self._points))

    def _redraw_best(self, candidates: Iterable[Candidate]) -> list[Candidate]:
        """Outline the best candidates again from a box and three points, because a mask from one point is ragged."""
        likely = select_likely(self.rank(candidates), RULES.doubt / 2)  # from a box, any poor mask comes back certain
        masks = (remove_thin(whole.candidate.mask, _SPECK) for whole in likely)
        answers = (self._close_up.decode(spread_points(mask, 3), box=box_around(mask)) for mask in masks if mask.any())
        return [max(answer, key=lambda candidate: candidate.quality + candidate.stability) for answer in answers]

    def rank(self, candidates: Iterable[Candidate]) -> list[Whole]:
        """Return the different ones of some candidates, the best first."""
        wholes: list[Whole] = []
        for whole in sorted(map(self._rate, candidates), key=lambda whole: -whole.score):
            mask = self._shrink(whole.candidate) > 0
            if all(iou(mask, self._shrink(other.candidate) > 0) < RULES.same_mask for other in wholes):
                wholes.append(whole)
        return wholes

    def _rate(self, candidate: Candidate) -> Whole:
        """A whole is large and certain, borders little on the rest of the area, and its own points propose it."""
        mask = self._shrink(candidate) > 0
        votes = [max(iou(mask, v) for v in vote) for cell, vote in self._votes.items() if candidate.logits[cell] > 0]
        another = self._count_another(candidate)
        score = (
            candidate.quality
            + RULES.size_weight * np.log1p(np.count_nonzero(mask) - another)
            - RULES.stranger_weight * bool(another)
            + RULES.stability_weight * candidate.stability
            + RULES.vote_weight * np.mean(votes or [0])
            - RULES.contact_weight * contact(mask, subtract(self._area, mask))
        )
        return Whole(candidate, float(score))

    def _find_strangers(self, answers: Sequence[Candidate]) -> list[Mask]:
        """Return the masks that lack the clicked point, each without the pixels of the masks that have it."""
        if self._clicked is None:
            return []
        joined = np.any([self._shrink(c) > 0 for c in answers if c.logits[self._clicked] > 0], 0)
        return [(self._shrink(c) > 0) & ~joined for c in answers if c.logits[self._clicked] <= 0]

    def _count_another(self, candidate: Candidate) -> int:
        """Return the area of another object that is most of a clicked mask, such as a clicked mug's holder; or 0."""
        if self._clicked is None or candidate.logits[self._clicked] <= 0:
            return 0
        mask = self._shrink(candidate) > 0
        area = max((int(np.count_nonzero(stranger & mask)) for stranger in self._strangers), default=0)
        return area if 2 * area > np.count_nonzero(mask) else 0

    def _shrink(self, candidate: Candidate) -> Logits:
        return candidate.logits[:: self._step, :: self._step]
