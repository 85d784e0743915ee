"""The key frames that wait, as one group of objects sees them."""

from collections.abc import Callable, Mapping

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
        refused: By position, the regions whose candidates were refused. They begin no other candidate.
        scenery: The part of these that was refused for resting. It becomes no thing either.
        counts_doubt: Whether a vote that is mostly in doubt shows all that it doubts. Otherwise it would show only
            scraps of a kind of object that the network hardly knows.
    """

    def __init__(self, tracker: KeyFrameTracker, select: Callable[[Probability], Probability]) -> None:
        self.tracker, self.frames, self._select = tracker, tracker.frames, select
        self.votes = Votes(self.frames)
        self.keys, self.counts_doubt = self.votes.keys, False
        self.refused: dict[int, Mask] = {}
        self.scenery: dict[int, Mask] = {}
        self._shown: dict[int, tuple[Probability, Mask]] = {}  # with the vote from which it was read

    def read_votes(self) -> dict[int, Mask]:
        """Return the masks of the group's part of the votes so far, by position."""
        for position in self.votes.positions:
            vote = self.votes[position]
            if position not in self._shown or self._shown[position][0] is not vote:
                self._shown[position] = vote, self.read(vote)
        return {position: self._shown[position][1] for position in self.votes.positions}

    def refuse(self, masks: Mapping[int, Mask], *, is_scenery: bool = False) -> None:
        """Note the masks of a refused candidate, by position."""
        add_masks(self.refused, masks)
        if is_scenery:
            add_masks(self.scenery, masks)

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self.votes.forget_before(position)
        for by_position in self.refused, self.scenery, self._shown:
            for earlier in [other for other in by_position if other < position]:
                del by_position[earlier]

    def read(self, vote: Probability) -> Mask:
        """Return the mask of the group's part of a vote."""
        vote = self._select(vote)
        if self.counts_doubt:
            possible = touched_regions(vote > _DOUBT, vote > 0.5)
            if coverage(vote > 1 - _DOUBT, possible) < _MIN_SURE:
                return possible
        return vote > 0.5


def add_masks(masks: dict[int, Mask], others: Mapping[int, Mask]) -> None:
    """Add the pixels of some masks to others, by position."""
    masks |= {position: masks.get(position, False) | mask for position, mask in others.items()}
