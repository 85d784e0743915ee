"""Where the anchors are: the few frames of a shot on which the main network votes."""

import math
from itertools import pairwise

import numpy as np

from isomer.tracking.rules import Rules


def spread_anchors(positions: range, rules: Rules) -> list[int]:
    """Return the anchors that decide about a whole shot. Its first and its last frame are among them."""
    first, last = positions[0], positions[-1]
    needed_intervals = math.ceil((last - first) / rules.max_spacing)

    # Intervals that are a little too long would all be halved, where one more anchor is enough.
    choices = range(rules.anchors - 1, rules.anchors + rules.spare_anchors)
    intervals = min(choices, key=lambda count: count * math.ceil(needed_intervals / count))
    return _spread(first, last, min(1 + intervals, 2 + (last - first) // rules.min_spacing))


def spread_between(first: int, last: int, spacing: int, rules: Rules) -> list[int]:
    """Return the anchors between two that are more than `spacing` frames apart. These may be too far apart again."""
    count = min(rules.anchors, 1 + math.ceil((last - first) / spacing))
    return _spread(first, last, count)[1:-1]


def list_anchors(positions: range, rules: Rules) -> list[int]:
    """Return all anchors of a shot that has an object throughout."""
    anchors = spread_anchors(positions, rules)
    while further := [n for pair in pairwise(anchors) for n in spread_between(*pair, rules.max_spacing, rules)]:
        anchors = sorted(anchors + further)
    return anchors


def _spread(first: int, last: int, count: int) -> list[int]:
    return sorted({first + round(offset) for offset in np.linspace(0, last - first, count).tolist()})
