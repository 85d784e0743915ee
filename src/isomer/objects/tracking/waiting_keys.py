"""The key frames that wait, as one group of objects sees them."""

from __future__ import annotations

from collections.abc import Callable

from isomer.masks import Mask, Probability, touched_regions
from isomer.objects.geometry import coverage
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.votes import Votes

_DOUBT = 0.03  # distance of a probability from 0 and 1 from which on a vote is in doubt
_MIN_SURE = 0.2  # a vote is mostly in doubt if it is sure of less than this fraction of what it may show


class WaitingKeys:
    """What the sources of candidates and the evidence read, each part computed once.

    Args:
        tracker: Tracks the objects.
        select: Returns the part of a proposer's map that is about the group.

    Attributes:
        tracker: The same tracker.
        frames: Its frames.
        votes: The proposer's maps.
        keys: Positions of the key frames, in order.
        counts_doubt: Whether a vote that is mostly in doubt shows all that it doubts. Otherwise it would show only
            scraps of a kind of object that the network hardly knows.
    """

    def __init__(self, tracker: KeyFrameTracker, select: Callable[[Probability], Probability]) -> None:
        self.tracker, self.frames, self._select = tracker, tracker.frames, select
        self.votes = Votes(self.frames)
        self.keys, self.counts_doubt = self.votes.keys, False
        self._shown: dict[int, Mask] = {}

    def read_votes(self) -> dict[int, Mask]:
        """Return the masks of the group's part of the votes so far, by position."""
        known = self._shown
        self._shown = {n: known[n] if n in known else self._read(self.votes[n]) for n in self.votes.positions}
        return self._shown

    def read_average(self, position: int) -> Mask:
        """Return the same of one vote, averaged with those near it."""
        return self._read(self.votes.average(position))

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self.votes.forget_before(position)

    def _read(self, vote: Probability) -> Mask:
        """Return the mask of a vote."""
        vote = self._select(vote)
        if self.counts_doubt:
            possible = touched_regions(vote > _DOUBT, vote > 0.5)
            if coverage(vote > 1 - _DOUBT, possible) < _MIN_SURE:
                return possible
        return vote > 0.5
