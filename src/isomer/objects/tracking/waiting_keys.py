"""The key frames that wait, as one group of objects sees them."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from isomer.flow.backdrop import MOVING, Movement, find_movement
from isomer.masks import Mask, Probability
from isomer.objects.color_histogram import ColorIndices, quantize_colors
from isomer.objects.geometry import coverage
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.votes import Votes

AT_REST = 0.0005
"""Motion, as a fraction of the diagonal, that is the noise of the flow."""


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
        self._movements: dict[tuple[int, bool], Movement] = {}  # by position, and whether later frames were missing

    def read_votes(self) -> dict[int, Mask]:
        """Return the masks of the group's part of the votes so far, by position."""
        known = self._shown
        self._shown = {n: known[n] if n in known else self._select(self.votes[n]) > 0.5 for n in self.votes.positions}
        return self._shown

    def read_average(self, position: int) -> Mask:
        """Return the same of one vote, averaged with those near it."""
        return self._select(self.votes.average(position)) > 0.5

    def read_colors(self, position: int) -> ColorIndices:
        """Return the colors of a key frame, at the size of its maps."""
        return quantize_colors(self.frames.image(position), self.frames.map_shape(position), is_rough=True)

    def find_movement(self, position: int, tracks: Sequence[Track]) -> Movement:
        """Return what moves by itself in a key frame, around the objects that it had at the first call."""
        key = position, position == self.keys[-1]
        if key not in self._movements:
            mask = self.tracker.unite(tracks, position) > 0.5
            self._movements[key] = find_movement(self.frames, self.keys, position, mask)
        return self._movements[key]

    def is_flying(self, position: int, mask: Mask) -> bool:
        """Whether a thing in a key frame moves unlike its own surroundings, however far it is from the objects."""
        return coverage(find_movement(self.frames, self.keys, position, mask).is_moving, mask) > MOVING

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self.votes.forget_before(position)
        self._movements = {key: movement for key, movement in self._movements.items() if key[0] >= position}
