"""The key frames that wait, as one group of objects sees them."""

from __future__ import annotations

from collections.abc import Callable

from isomer.masks import Mask, Probability
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.votes import Votes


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
    """

    def __init__(self, tracker: KeyFrameTracker, select: Callable[[Probability], Probability]) -> None:
        self.tracker, self.frames, self._select = tracker, tracker.frames, select
        self.votes = Votes(self.frames)
        self.keys = self.votes.keys
        self._shown: dict[int, Mask] = {}

    def read_votes(self) -> dict[int, Mask]:
        """Return the masks of the group's part of the votes so far, by position."""
        known = self._shown
        self._shown = {n: known[n] if n in known else self._select(self.votes[n]) > 0.5 for n in self.votes.positions}
        return self._shown

    def read_average(self, position: int) -> Mask:
        """Return the same of one vote, averaged with those near it."""
        return self._select(self.votes.average(position)) > 0.5

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self.votes.forget_before(position)
