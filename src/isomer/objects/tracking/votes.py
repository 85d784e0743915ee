"""The votes of a proposer: its maps in some of the key frames that wait. They choose objects and correct them."""

from bisect import insort
from collections.abc import Callable
from itertools import pairwise

import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Logits, Mask, Probability
from isomer.objects.geometry import coverage, measure_thickness
from isomer.objects.rules import TRACKING
from isomer.system.prefetch import check_stop

type Propose = Callable[[bool], Probability]
"""Runs the proposer on one frame or, given True, on its mirror image. Returns the frame's map, float32 of any size."""

MIN_VOTES = 5
"""Number of votes that a short shot should get; it gets fewer if its key frames are unevenly spaced."""
_NEIGHBORS = 2  # votes on each side that go into an average
_SURE = 0.85  # probability of a sure pixel
_WEIGHT, _MAX_LOGIT = 0.5, 5  # of a vote in an object's logits; limited, so that what SAM 2 is sure of stays
_TINY = 1e-4  # distance of a probability from 0 and 1, where logits are infinite


def heed_vote(logits: Logits, vote: Probability, is_taken: Mask) -> Logits:
    """Return an object's logits with a vote added, which decides where SAM 2 is unsure.

    The vote adds nothing to pixels that are taken by other objects, and has no say if it doubts the object itself.
    """
    if coverage(vote > _SURE, logits > 0) < TRACKING.min_support:
        return logits
    vote = vote.clip(_TINY, 1 - _TINY)
    opinion = np.log(vote / (1 - vote)).clip(-_MAX_LOGIT, _MAX_LOGIT)
    return np.asarray(logits + _WEIGHT * np.where(is_taken, np.minimum(opinion, 0), opinion), np.float32)


class Votes:
    """The key frames that wait, and the maps of those on which the proposer has run.

    Attributes:
        keys: Positions of the key frames, in order.
    """

    def __init__(self, frames: FrameWindow) -> None:
        self.keys: list[int] = []
        self._frames = frames
        self._proposers: dict[int, Propose] = {}
        self._maps: dict[int, Probability] = {}
        self._asked_again: set[int] = set()  # key frames that `ask_mirror` has seen
        self._needless: set[int] = set()  # key frames whose vote would likely repeat the last one

    def __getitem__(self, position: int) -> Probability:
        """Return the map of a key frame at the frames' `map_shape`; the proposer runs if it has not yet."""
        self._vote(position)
        return self._maps[position]

    def get(self, position: int) -> Probability | None:
        """Return the map of a key frame if the proposer has run on it."""
        return self._maps.get(position)

    def peek(self, position: int) -> Probability:
        """Return the map of a key frame, without making it a vote that the choice of objects would count."""
        return self._maps[position] if position in self._maps else self._propose(position, is_mirrored=False)

    def add_key(self, position: int, propose: Propose, is_calm: bool = False) -> None:
        """Add a key frame. In a calm one, nothing has changed beside the objects since the last."""
        if is_calm and self.keys[-1] not in self._needless:
            self._needless.add(position)
        insort(self.keys, position)
        self._proposers[position] = propose

    def forget_before(self, position: int) -> None:
        """Remove the earlier key frames."""
        while self.keys[0] < position:
            del self._proposers[self.keys[0]]
            self._needless.discard(self.keys[0])
            self._asked_again.discard(self.keys[0])
            self._maps.pop(self.keys.pop(0), None)

    def is_open(self, position: int) -> bool:
        """Whether a key frame may still change. The first one may not once the frames before it are finished."""
        return position > self.keys[0] or position == 0

    @property
    def positions(self) -> list[int]:
        """Positions of the key frames with a vote, in order."""
        return sorted(self._maps)

    def collect(self, interval: int, *, skips_calm: bool = False) -> None:
        """Let the proposer vote on the key frames that are so many frames from all votes; fewer in a short shot."""
        span = self.keys[-1] - self.keys[0]
        distance = interval if span >= TRACKING.look_ahead else min(interval, span / (MIN_VOTES - 1))
        for position in self.keys:
            if skips_calm and position in self._needless:
                continue
            later = (other - position >= distance / 2 for other in self._maps if other > position)
            if all(position - other >= distance for other in self._maps if other <= position) and all(later):
                self._vote(position)

    def collect_beside(self, position: int) -> None:
        """Let the proposer vote on the two key frames beside one."""
        index = self.keys.index(position)
        for neighbor in self.keys[max(index - 1, 0) : index + 2]:
            self._vote(neighbor)

    def ask_mirror(self) -> None:
        """Average each vote that doubts more than an outline with the vote on its mirror image."""
        for position in sorted(self._maps.keys() - self._asked_again):
            vote = self._maps[position]
            if measure_thickness((vote > 1 - _SURE) & (vote < _SURE)) > TRACKING.max_gap_thickness:
                self._maps[position] = (vote + self._propose(position, is_mirrored=True)) / np.float32(2)
            self._asked_again.add(position)

    def average(self, position: int) -> Probability:
        """Return the map of a vote, averaged with those of the votes near it wherever the flow is reliable."""
        votes = self.positions
        index, total, weights = votes.index(position), self[position], np.ones_like(self[position])
        for other in votes[max(index - _NEIGHBORS, 0) : index + _NEIGHBORS + 1]:
            if other != position:
                values, weight = self._carry(other, position)
                total, weights = total + weight * values, weights + weight
        return np.asarray(total / weights, np.float32)

    def _vote(self, position: int) -> None:
        if position not in self._maps:
            self._maps[position] = self._propose(position, is_mirrored=False)

    def _propose(self, position: int, is_mirrored: bool) -> Probability:
        check_stop()
        return resize_map(self._proposers[position](is_mirrored), *self._frames.map_shape(position))

    def _carry(self, source: int, target: int) -> tuple[Probability, Probability]:
        """Return a vote as it lies in another key frame, and the confidence of the flow on the way."""
        path = [position for position in self.keys if min(source, target) <= position <= max(source, target)]
        values, weight = self[source], np.ones_like(self[source])
        for before, after in pairwise(path if source < target else path[::-1]):
            flow, confidence, _ = self._frames.link(after, before)
            values, weight = carry_map(values, flow), carry_map(weight, flow) * resize_map(confidence, *values.shape)
        return values, weight
