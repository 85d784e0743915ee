"""What speaks for an object in the key frames that wait, and the one decision whether it begins, stays or ends."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations, pairwise
from statistics import fmean, median

import numpy as np

from isomer.flow.own_motion import has_appeared, measure_motion_against_surroundings
from isomer.masks import Mask, iou
from isomer.objects.geometry import contact, count_common, coverage, is_covered
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.waiting_keys import WaitingKeys

_AT_REST = 0.001  # motion, as a fraction of the diagonal, that is as likely the noise of the flow as not
_TINY = 1e-6  # keeps log odds finite
_STEP = 2  # frames over which motion is measured
_PARALLAX = 2 / 3  # fraction of its surroundings' motion by which that of scenery may differ
_SWEEP = 0.3  # fraction of the frame's width that somebody crosses who passes the lens
_SURE = 0.9  # probability that the votes give to an object at rest
_CERTAIN = 0.97  # the same beside another object, where it may be a bystander, a picture or a hat on a chair
_MOTION_WEIGHT = 4  # log odds that clear motion of its own adds to those of the votes


def decide(evidence: Evidence) -> bool:
    """Return whether an object stays, or whether a candidate begins."""
    track, candidate = evidence.track, evidence.candidate
    if not track.logits:
        return False

    # What a user or the detector has chosen needs no votes.
    if track.name is not None:
        return True

    # An object stays on little support. Votes that show nothing do not end it: somebody may just have come to rest.
    if not candidate:
        if evidence.is_taken_over:
            return False
        return evidence.support is None or evidence.support >= TRACKING.lost_support

    # A candidate needs several votes, which show most of it.
    if evidence.votes < candidate.needed_votes or evidence.size <= TRACKING.min_area / 2:
        return False
    if (evidence.support or 0) <= TRACKING.min_support:
        return False

    # Without a better object, the votes take a parked car or a picture. Bystanders are not drawn, so they may rest.
    if candidate.is_bystander:
        return True
    if candidate.is_late:
        return (evidence.is_lively or evidence.arrival is not None) and not evidence.passes_lens

    # Sure votes are enough for one of the first objects. What they lack, its motion can make up for.
    needed = _to_log_odds(_SURE if evidence.is_leading else _CERTAIN)
    voted = _to_log_odds(evidence.certainty)
    return voted > needed or voted + _MOTION_WEIGHT * evidence.motion > needed


def _to_log_odds(probability: float) -> float:
    return math.log((probability + _TINY) / (1 - probability + _TINY))


@dataclass(frozen=True)
class Candidacy:
    """The circumstances in which the votes have proposed an object.

    Attributes:
        free: What the votes show and no object explains, by position.
        total_area: Usual area of all objects in pixels.
        needed_votes: Number of votes that it has to be in; fewer at the ends of a shot.
        is_late: Whether the shot has had an object before.
        is_bystander: Whether it would be no main object.
    """

    free: Mapping[int, Mask]
    total_area: float = 0
    needed_votes: int = 0
    is_late: bool = False
    is_bystander: bool = False


@dataclass
class Evidence:
    """The record of one object or candidate. A figure is computed when it is first read, because most never are.

    Attributes:
        waiting: The key frames that wait, with their votes.
        track: The object in these.
        others: The other objects of its group.
        in_front: For a bystander, the main objects; their pixels do not count for it.
        candidate: None for an object that has begun.
    """

    waiting: WaitingKeys
    track: Track
    others: Sequence[Track]
    in_front: Sequence[Track] = ()
    candidate: Candidacy | None = None

    @property
    def votes(self) -> int:
        """Number of votes in whose frames it is visible."""
        return len(self._masks)

    @cached_property
    def support(self) -> float | None:
        """Fraction of it that the votes show, for a candidate of what it adds; None if they lack it or show nothing."""
        masks, shown = self._masks, self.waiting.read_votes()
        if self.candidate:
            added = count_common(masks, {n: ~self._draw([*self.others, *self.in_front], n) for n in masks})
            return count_common(masks, self.candidate.free) / max(added, 1)
        is_known = masks and any(mask.any() for mask in shown.values())
        return count_common(masks, shown) / max(count_common(masks, masks), 1) if is_known else None

    @property
    def size(self) -> float:
        """Mean area that a candidate explains in a vote, as a fraction of that of all objects."""
        assert self.candidate
        return count_common(self._masks, self.candidate.free) / max(self.votes * self.candidate.total_area, 1)

    @cached_property
    def certainty(self) -> float:
        """Median probability of its pixels in the votes."""
        values = np.concatenate([[], *(self.waiting.votes[n][mask] for n, mask in self._masks.items())])
        return float(np.median(values)) if len(values) else 0.0

    @property
    def doubt(self) -> float:
        """How much its certainty falls short of what any object at rest needs."""
        return max(_CERTAIN - self.certainty, 0)

    @property
    def is_beyond_doubt(self) -> bool:
        """Whether all votes show it surely, so that it would begin again if it were forgotten."""
        is_in_all = not self.track.holder and self.votes == len(self.waiting.votes.positions)
        return is_in_all and (self.support or 0) > RULES.same_mask and self.certainty > _CERTAIN

    @property
    def last_supported(self) -> int:
        """Position of the last vote that shows most of it, or -1. After that, SAM 2 may have tracked something else."""
        shown = {n: mask & ~self._draw(self.in_front, n) for n, mask in self.waiting.read_votes().items()}
        supported = (n for n, mask in self._masks.items() if coverage(shown[n], mask) >= TRACKING.min_support)
        return max(supported, default=-1)

    @property
    def is_taken_over(self) -> bool:
        """Whether a bystander has become a part of the main objects, or a thing a part of its holder."""
        wholes = [self.track.holder] if self.track.holder else self.in_front
        return bool(wholes) and is_covered(self._masks, {n: self._draw(wholes, n) for n in self._masks})

    @property
    def is_leading(self) -> bool:
        """Whether a candidate is the only object, or most of a whole to which the others belong."""
        return not self.others or (self.size > 0.5 and any(map(self._touches_others, self._masks)))

    @property
    def motion(self) -> float:
        """How clearly it moves by itself in most of its votes, from 0 to 1; 1 in a shot of one frame.

        A mean would not do, because whoever passes a thing at rest drags its flow along in single frames.
        """
        return median(self._moves.values()) if self._moves else 1.0

    @property
    def is_lively(self) -> bool:
        """Whether it moves by itself in half of its frames, or touches an object and has certain votes."""
        is_certain = self.certainty > _CERTAIN
        count = sum(1 if is_certain and self._touches_others(n) else moves for n, moves in self._moves.items())
        return 2 * count >= len(self._moves)

    @property
    def stays_behind(self) -> bool:
        """Whether a doubtful thing keeps its place better than its holder. A held one is smaller, and would not."""
        assert self.track.holder
        holder = self.track.holder.read_masks(self._masks)
        if len(holder) < 2 or self.certainty > _SURE:
            return False
        pairs = list(combinations(holder, 2))
        own_overlap = fmean(iou(self._masks[one], self._masks[other]) for one, other in pairs)
        return own_overlap > fmean(iou(holder[one], holder[other]) for one, other in pairs)

    @cached_property
    def arrival(self) -> int | None:
        """Position of the key frame in which it has come to a place that was in view without it; None if it has not.

        That tells a guest from what the camera has turned to. Before it, SAM 2 can only have found something else.
        """
        masks, frames = self.track.read_masks(self.waiting.keys), self.waiting.frames
        for before, after in pairwise(self.waiting.keys):
            if after in masks and has_appeared(frames.link(after, before), masks[after]):
                was_there = (
                    before in masks
                    and coverage(self.waiting.votes[before] > 0.5, masks[before]) >= TRACKING.lost_support
                )
                return None if was_there else after
        return None

    @property
    def passes_lens(self) -> bool:
        """Whether it only sweeps across the picture, too near to fit into it, while there are other objects."""
        masks = self.track.read_masks(self.waiting.keys).values()
        middles = [np.flatnonzero(mask.any(0)).mean() / mask.shape[1] for mask in masks if mask.any(1).all()]
        return bool(self.others and 2 * len(middles) >= len(masks) and np.ptp(middles) > _SWEEP)

    @cached_property
    def _masks(self) -> dict[int, Mask]:
        """Its masks in the frames of the votes. For a candidate, those that came after its proposal do not count."""
        return self.track.read_masks(self.candidate.free if self.candidate else self.waiting.votes.positions)

    @cached_property
    def _moves(self) -> dict[int, float]:
        """How clearly it moves by itself, from 0 to 1, by the position of a vote."""
        (first, last), moves = (self.waiting.keys[0], self.waiting.keys[-1]), {}
        at_rest = _AT_REST / 2 if self.certainty > _CERTAIN else _AT_REST  # with certain votes, a slow walk is enough
        for position, mask in self._masks.items():
            later, earlier = min(position + _STEP, last), max(position - _STEP, first)
            other = later if later - position >= position - earlier else earlier  # a shorter step shows less motion
            if other != position:
                others = self.waiting.read_votes()[position] | self._draw([*self.others, *self.in_front], position)
                link = self.waiting.frames.link(position, other)
                own, around = measure_motion_against_surroundings(link, mask, others)
                parallax = _PARALLAX * around if mask.mean() < TRACKING.near_area else 0
                noise = max(at_rest, parallax)
                moves[position] = own**2 / (own**2 + noise**2)
        return moves

    def _touches_others(self, position: int) -> bool:
        return contact(self._masks[position], self._draw(self.others, position)) > 0

    def _draw(self, tracks: Sequence[Track], position: int) -> Mask:
        return self.waiting.tracker.unite(tracks, position) > 0.5
