"""Candidates for objects: where the votes show something that no object explains."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np

from isomer.flow.own_motion import measure_motion_against_surroundings
from isomer.masks import Mask, iou, label_regions, touched_regions
from isomer.objects.geometry import subtract
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.outline import find_core
from isomer.objects.tracking.waiting_keys import AT_REST, WaitingKeys

MIN_NEW_VOTES = 3
"""Number of votes that show a new object."""
_MIN_PRESENCE = 0.6  # fraction of the votes since its first one that show a small new object
_SURE_VOTE = 0.65  # IoU of a region at the probabilities 0.9 and 0.1 from which on something at rest is an object
_CLEAR = 0.7  # rank by area of the vote in which objects are outlined; the largest is often a mistake


class Newcomer(NamedTuple):
    """The largest new region of each vote.

    Attributes:
        free: All that no object explains, by position.
        cores: Its largest region, by position.
        total_area: Usual area of all objects in pixels.
        sizes: Area of the cores that are large enough for an object, as a fraction of that, the smallest first.
    """

    free: dict[int, Mask]
    cores: dict[int, Mask]
    total_area: float
    sizes: dict[int, float]

    @property
    def is_large(self) -> bool:
        """Whether it may become an object although only few votes show it."""
        return max(self.sizes.values()) > TRACKING.large_area

    @property
    def is_steady(self) -> bool:
        """Whether most votes since its first one show it."""
        return len(self.sizes) >= _MIN_PRESENCE * sum(n >= min(self.sizes) for n in self.free)

    @property
    def clearest(self) -> int:
        """Position of the vote in which to outline it."""
        return list(self.sizes)[int(_CLEAR * (len(self.sizes) - 1) + 0.5)]


def find_newcomer(shown: Mapping[int, Mask], drawn: Mapping[int, Mask], refused: Mapping[int, Mask]) -> Newcomer | None:
    """Return what votes show beside the masks of the objects and the refused regions; None if it is too small."""
    free = {n: subtract(shown[n], drawn[n] | refused.get(n, False)) for n in shown}
    areas = [np.count_nonzero(drawn[n] | shown[n]) for n in shown]
    total_area = sum(areas) / max(int(np.count_nonzero(areas)), 1)
    cores = {n: find_core(free[n], total_area) for n in shown}
    sizes = {n: float(np.count_nonzero(core) / max(total_area, 1)) for n, core in cores.items()}
    sizes = {n: sizes[n] for n in sorted(sizes, key=sizes.__getitem__) if sizes[n] > TRACKING.min_area}
    return Newcomer(free, cores, total_area, sizes) if sizes else None


def has_new_region(shown: Mask, drawn: Mask) -> bool:
    """Whether one vote shows enough beside the objects for another one."""
    area = int(np.count_nonzero(shown))
    return bool(np.count_nonzero(find_core(subtract(shown, drawn), area)) > TRACKING.min_area * area)


def find_furniture(waiting: WaitingKeys, position: int) -> Mask:
    """Return the unsure regions of a vote that do not move: until somebody comes, the proposer takes a stove."""
    vote, shown = waiting.votes[position], waiting.read_votes()[position]
    furniture = np.zeros_like(shown)
    other = min((key for key in waiting.keys if key != position), key=lambda key: abs(key - position), default=None)
    if other is None:
        return furniture
    count, labels = label_regions(vote)
    for region in (labels == label for label in range(1, count)):
        near = touched_regions(vote > 0.1, region)
        is_unsure = (region & shown).any() and iou(near & (vote > 0.9), near) < _SURE_VOTE
        if (
            is_unsure
            and measure_motion_against_surroundings(waiting.frames.link(position, other), region)[0] < 2 * AT_REST
        ):
            furniture |= region
    return furniture
