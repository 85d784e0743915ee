"""Votes: the main network's maps of the anchors, which say what the objects are."""

from collections.abc import Callable, Sequence
from functools import cache
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.own_motion import find_rest
from isomer.flow.warp import resize_map
from isomer.masks import Probability, label_regions, remove_regions, to_logits, to_probability
from isomer.objects.main_object import keep_main_object
from isomer.tracking.close_up import place_window
from isomer.tracking.references import Finder, Reference
from isomer.tracking.rules import Rules

_FLOW_SIZE = 384  # see `KeyFrameMatcher`; only the camera's motion is needed


class Vote(NamedTuple):
    """The main network's map of a frame, of any size, and what adds the bystanders, of which it has only traces."""

    probability: Probability
    add_bystanders: Callable[[Probability], Probability]


type PrepareVote = Callable[[int], Callable[[], Vote]]
"""Reads the frame at a position, and returns what runs the main network on it, which any thread may call."""


class VoteReader:
    """Finds the main objects in the votes of some anchors, in any thread.

    The network sees a single step of motion, in which a speaker hardly moves more than a mug. So the anchors are
    compared with each other, and what rests needs a surer vote.

    Args:
        finder: Has the frames.
        positions: The anchors, with the known ones around them.
        rules: The tuned numbers.
    """

    def __init__(self, finder: Finder, positions: Sequence[int], rules: Rules) -> None:
        self._finder, self._positions, self._rules = finder, positions, rules
        self._read_gray = cache(self._compute_gray)

    def __call__(self, position: int, vote: Probability) -> Reference:
        """Return the main objects in the vote of an anchor."""
        if self._rules.doubt_at_rest and len(self._positions) > 1 and vote.max() > 0.5:
            vote = _doubt_what_rests(vote, self._measure_rest(position, vote), self._rules)
        main = resize_map(keep_main_object(vote), *self._finder.shape)
        return Reference(position, place_window(main > self._rules.possible), to_logits(main))

    def _measure_rest(self, position: int, vote: Probability) -> Probability:
        """Return the fraction of the nearest other anchors in which each pixel of a vote is the same."""
        nearest = sorted(self._positions, key=lambda other: abs(other - position))[1 : 1 + self._rules.references]
        matcher, image = KeyFrameMatcher(_FLOW_SIZE), self._read_gray(position)
        maps = [find_rest(matcher.link(image, self._read_gray(other)), vote) for other in nearest]
        return resize_map(np.mean(maps, 0), *vote.shape)

    def _compute_gray(self, position: int) -> NDArray[np.uint8]:
        return KeyFrameMatcher(_FLOW_SIZE).gray(self._finder.frames.frame(position))


def _doubt_what_rests(vote: Probability, rest: Probability, rules: Rules) -> Probability:
    """Return a vote that is lower where it rests more than its objects do. If all of them rest, it stays as it is."""
    excess = np.maximum(rest - rest[vote > 0.5].mean(), 0)
    doubted = to_probability(to_logits(vote) - np.float32(rules.doubt_at_rest) * excess)

    # A piece that is too small for a dispute would come and go.
    _, labels = label_regions(doubted)
    areas, resting = np.bincount(labels.ravel()), np.bincount(labels.ravel(), excess.ravel())
    is_scrap = (areas < rules.min_area * areas[1:].sum()) & (resting > areas / 2)
    return remove_regions(doubted, is_scrap)
