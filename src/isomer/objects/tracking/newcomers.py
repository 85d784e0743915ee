"""Candidates for objects: where the votes show something that no object explains."""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np

from isomer.masks import Mask
from isomer.objects.geometry import largest_region, subtract
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.outline import find_core

MIN_NEW_VOTES = 3
"""Number of votes that show a new object."""
_MIN_PRESENCE = 0.6  # fraction of the votes since its first one that show a small new object
_CROWD = 6  # number of separate objects beside which a region may be small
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

    def rank_frames(self) -> list[int]:
        """Return the positions of its votes, first those in which it is best outlined."""
        return rank_frames(self.sizes)


def rank_frames(sizes: Mapping[int, float]) -> list[int]:
    """Return the positions of some votes, first those in which to outline a region, given its size in each."""
    order = sorted(sizes, key=sizes.__getitem__)
    return sorted(order, key=lambda position: abs(order.index(position) - _CLEAR * (len(order) - 1) - 1e-6))


def find_newcomer(shown: Mapping[int, Mask], drawn: Mapping[int, Mask], refused: Mapping[int, Mask]) -> Newcomer | None:
    """Return what votes show beside the masks of the objects and the refused regions; None if it is too small."""
    free = {n: subtract(shown[n], drawn[n] | refused.get(n, False)) for n in shown}
    areas = [_measure_objects(drawn[n] | shown[n]) for n in shown]
    total_area = sum(areas) / max(int(np.count_nonzero(areas)), 1)
    cores = {n: find_core(free[n], total_area) for n in shown}
    sizes = {n: float(np.count_nonzero(core) / max(total_area, 1)) for n, core in cores.items()}
    sizes = {n: sizes[n] for n in sorted(sizes, key=sizes.__getitem__) if sizes[n] > TRACKING.min_area}
    return Newcomer(free, cores, total_area, sizes) if sizes else None


def has_new_region(shown: Mask, drawn: Mask) -> bool:
    """Whether one vote shows enough beside the objects for another one."""
    area = _measure_objects(shown)
    return bool(np.count_nonzero(find_core(subtract(shown, drawn), area)) > TRACKING.min_area * area)


def _measure_objects(mask: Mask) -> int:
    """Return the area beside which a region is small. Of a crowd only some count, or each of them would be small."""
    return min(int(np.count_nonzero(mask)), _CROWD * int(np.count_nonzero(largest_region(mask))))
