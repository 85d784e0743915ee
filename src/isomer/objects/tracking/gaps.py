"""Gaps: how far the masks of two frames disagree when the flow carries both to their middle."""

from collections.abc import Callable
from itertools import pairwise
from math import inf

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask, Probability
from isomer.objects.geometry import coverage, measure_thickness
from isomer.objects.rules import TRACKING

_NEAR = np.ones((5, 5), np.uint8)  # the pixels of the flow around a change that count as changed too


def measure_gap(frames: FrameWindow, start: int, end: int, first: Probability, last: Probability) -> float:
    """Return the gap between the map of a frame and that of a later one; above 1 the flow has lost the objects.

    Only places count where the picture has changed. Elsewhere SAM 2 is undecided, and another run would not help.
    """
    if end - start < 2:
        return 0.0
    if len({is_blank(frames.frame(position).decoded) for position in range(start, end + 1)}) > 1:
        return inf
    if not (first.any() or last.any()):
        return 0.0
    _, _, to_before, to_after = frames.between(start, (start + end) // 2, end)
    one, other = _carry_mask(first, to_before), _carry_mask(last, to_after)
    is_changed = np.minimum(to_before.confidence, to_after.confidence) < 0.5
    gap = (one ^ other) & (cv2.dilate(is_changed.view(np.uint8), _NEAR) > 0)
    return max(measure_thickness(gap) / TRACKING.max_gap_thickness, coverage(gap, one | other) / TRACKING.max_gap_area)


def _carry_mask(probability: Probability, link: Correspondence) -> Mask:
    """Return the mask of another frame as it lies in this one, at the size of the flow."""
    return warp_backward(resize_map(probability, *link.confidence.shape), link.flow) >= 0.5


def divide(
    source: int,
    target: int,
    measure: Callable[[int, int], float],
    add: Callable[[int, int, int], None],
    may_add: Callable[[float], bool] = lambda _: True,
) -> list[int]:
    """Halve the parts of an interval, the worst first, until no gap is above 1 or there is no time left.

    Args:
        source: Position of its one end.
        target: Position of its other end, earlier or later.
        measure: Returns the gap between two positions.
        add: Draws the objects at the second of three positions, which is the middle of the others.
        may_add: Is asked before that, given the gap, and returns whether there is time.

    Returns:
        All positions with objects, from the one end to the other.
    """
    stops, gaps = [source, target], dict[tuple[int, int], float]()
    while True:
        gaps = {pair: gaps[pair] if pair in gaps else measure(*pair) for pair in pairwise(stops)}
        start, end = max(gaps, key=gaps.__getitem__)
        if gaps[start, end] <= 1 or not may_add(gaps[start, end]):
            return stops
        add(start, (start + end) // 2, end)
        stops.insert(stops.index(end), (start + end) // 2)
