"""What speaks for an object in the key frames that wait, and the one decision whether it begins, stays or ends."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

import numpy as np

from isomer.flow.own_motion import has_appeared, measure_motion_against_surroundings
from isomer.masks import Mask
from isomer.objects.geometry import contact, count_common, coverage, is_covered, subtract
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.attached import MAX_THING_AREA, is_carried, is_scenery, touches
from isomer.objects.tracking.in_front import cuts_into, has_own_colors
from isomer.objects.tracking.leashes import is_thin
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.waiting_keys import AT_REST, WaitingKeys

_STEP = 2  # frames over which motion is measured
_PARALLAX = 2 / 3  # fraction of its surroundings' motion by which that of scenery may differ
_MIN_SURROUNDED = 0.35  # fraction of its outline with which a thing in front of others borders on them
_MIN_CARRIED = 0.75  # fraction of the key frames in which a new thing has to be carried
_MIN_STABILITY = 0.75  # of its masks; that of spray, smoke and hair is lower
_STIRRING = 0.25  # fraction of a mask that differs from the backdrop if it moves a little
_SWEEP = 0.3  # fraction of the frame's width that somebody crosses who passes the lens
_CERTAIN = 0.99  # probability that the votes give to somebody who is really there
_MAX_FROZEN = 0.3  # motion of a picture on the wall, as a fraction of that of somebody in front of it


def decide(evidence: Evidence) -> bool:
    """Return whether an object stays, or whether a candidate begins."""
    track, candidate = evidence.track, evidence.candidate
    if not track.logits:
        return False

    # The votes rarely show what somebody holds or rides. It stays while it moves with them or is before them.
    if track.holder:
        return evidence.is_held if candidate else evidence.goes_along

    # What a user or the detector has chosen needs no votes.
    if track.name is not None:
        return True

    # An object stays on little support. Votes that show nothing do not end it: somebody may just have come to rest.
    if not candidate:
        if evidence.is_taken_over:
            return False
        return evidence.support is None or evidence.support >= TRACKING.lost_support or evidence.is_in_front

    # A candidate needs several votes, which show most of it. Less will do if its absence would leave a hole.
    if evidence.votes < candidate.needed_votes or evidence.size <= TRACKING.min_area / 2:
        return False
    support = evidence.support or 0
    if support <= TRACKING.min_support and not (support > TRACKING.held_support and evidence.is_in_front):
        return False

    # Without a better object, the votes take a parked car or a portrait. Bystanders are not drawn, so they may rest.
    if candidate.is_bystander:
        return True
    if candidate.is_late:
        return (evidence.is_lively or evidence.arrival is not None) and not evidence.passes_lens
    return evidence.size > TRACKING.large_area or evidence.certainty > _CERTAIN or not evidence.is_frozen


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
        rivals: The candidates that were outlined with it.
    """

    waiting: WaitingKeys
    track: Track
    others: Sequence[Track]
    in_front: Sequence[Track] = ()
    candidate: Candidacy | None = None
    rivals: Sequence[Track] = ()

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

    @property
    def certainty(self) -> float:
        """Median probability of its pixels in the votes."""
        return float(np.median(np.concatenate([self.waiting.votes[n][mask] for n, mask in self._masks.items()])))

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
        """Whether a bystander has become a part of the main objects."""
        return bool(self.in_front) and is_covered(self._masks, {n: self._draw(self.in_front, n) for n in self._masks})

    @property
    def is_in_front(self) -> bool:
        """Whether it moves in front of the other objects, as a kettle does in front of a shirt."""
        contacts = (contact(mask, subtract(self._draw(self.others, n), mask)) for n, mask in self._masks.items())
        return sum(contacts) > _MIN_SURROUNDED * self.votes and 2 * sum(self._moves.values()) >= self.votes

    @property
    def is_lively(self) -> bool:
        """Whether it moves by itself or touches another object, in half of its frames."""
        return 2 * sum(moves or self._touches_others(n) for n, moves in self._moves.items()) >= len(self._moves)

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

    @property
    def is_frozen(self) -> bool:
        """Whether it is apart and as still as a picture, while somebody else stirs."""
        others = [other for other in (*self.others, *self.rivals) if other is not self.track]
        if not others or any(contact(mask, self._draw(others, n)) for n, mask in self._masks.items()):
            return False
        own = self._measure_stir(self.track)
        return own < AT_REST and own < _MAX_FROZEN * max(map(self._measure_stir, others))

    @property
    def is_held(self) -> bool:
        """Whether a thing is clear, and `is_held_in` most key frames of the objects."""
        keys = [n for n in self.waiting.keys if any(n in other.logits for other in self.others)]
        carried = [n for n in keys if is_held_in(self.waiting, self.track, self.others, n)]
        if len(carried) < max(_MIN_CARRIED * len(keys), 3):
            return False
        logits, masks = [self.track.logits[n] for n in carried], self.track.read_masks(keys)
        if 2 * count_common(masks, {n: self._draw(self.others, n) for n in masks}) > count_common(masks, masks):
            return False  # it is an arm
        sure, possible = (sum(int(np.count_nonzero(values > limit)) for values in logits) for limit in (1, -1))
        return self.track.name is not None or sure > _MIN_STABILITY * possible

    @property
    def goes_along(self) -> bool:
        """Whether a thing moves with its holder, rests with or before them, or flies, in one key frame at least."""
        return any(self._goes_along_in(n) for n in self.waiting.keys if n in self.track.logits)

    @cached_property
    def _masks(self) -> dict[int, Mask]:
        """Its masks in the frames of the votes. For a candidate, those that came after its proposal do not count."""
        return self.track.read_masks(self.candidate.free if self.candidate else self.waiting.votes.positions)

    @cached_property
    def _moves(self) -> dict[int, bool]:
        """Whether it moves by itself, by the position of a vote."""
        (first, last), moves = (self.waiting.keys[0], self.waiting.keys[-1]), {}
        for position, mask in self._masks.items():
            other = min(position + _STEP, last) if position < last else max(position - _STEP, first)
            if other != position:
                own, around = measure_motion_against_surroundings(self.waiting.frames.link(position, other), mask)
                moves[position] = own >= AT_REST and bool(
                    own >= _PARALLAX * around or mask.mean() >= TRACKING.near_area
                )
        return moves

    def _touches_others(self, position: int) -> bool:
        return contact(self._masks[position], self._draw(self.others, position)) > 0

    def _measure_stir(self, track: Track) -> float:
        """Return an object's largest motion from one key frame to the next, as a fraction of the diagonal."""
        steps = ((start, end) for start, end in pairwise(self.waiting.keys) if start in track.logits)
        links = ((self.waiting.frames.link(start, end), track.logits[start] > 0) for start, end in steps)
        return max((measure_motion_against_surroundings(link, mask)[0] for link, mask in links), default=0)

    def _goes_along_in(self, position: int) -> bool:
        holders = self._draw([other for other in self.others if not other.holder], position)
        own = (self.track.logits[position] > 0) & ~holders
        if not 0 < np.count_nonzero(own) <= MAX_THING_AREA * np.count_nonzero(holders):
            return False
        if self.track.is_leash:
            return _hangs_on(own, holders)
        if not touches(own, holders):
            return self.waiting.is_flying(position, own)
        is_moving = self.waiting.find_movement(position, self.others).is_moving
        is_in_step = coverage(is_moving, own) > _STIRRING or coverage(is_moving, holders) < _STIRRING
        return is_in_step or _stands_before(self.waiting, own, holders, position)

    def _draw(self, tracks: Sequence[Track], position: int) -> Mask:
        return self.waiting.tracker.unite(tracks, position) > 0.5


def is_held_in(waiting: WaitingKeys, thing: Track, others: Sequence[Track], position: int) -> bool:
    """Whether some objects carry a thing in a key frame, or it stands in front of them."""
    if position not in thing.logits:
        return False
    holders = waiting.tracker.unite(others, position) > 0.5
    own = (thing.logits[position] > 0) & ~holders
    if thing.is_leash:  # it has moved where it was found
        return _hangs_on(own, holders)
    movement = waiting.find_movement(position, others)
    if thing.name is not None:  # it is no shadow and no tree, so a little motion will do: a racket is mostly air
        return cuts_into(own, holders) or (touches(own, holders) and coverage(movement.is_moving, own) > _STIRRING)
    if is_scenery(own, holders):
        return False
    return is_carried(own, movement, holders) or _stands_before(waiting, own, holders, position)


def _hangs_on(leash: Mask, holders: Mask) -> bool:
    return is_thin(leash) and touches(leash, holders)


def _stands_before(waiting: WaitingKeys, thing: Mask, holders: Mask, position: int) -> bool:
    return cuts_into(thing, holders) and has_own_colors(thing, holders, waiting.read_colors(position))
