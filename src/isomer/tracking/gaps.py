"""Gaps: how far the masks of two frames disagree when the flow carries both to a frame between them."""

from collections.abc import Callable, Sequence
from itertools import pairwise
from math import inf

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask, Probability
from isomer.objects.geometry import coverage, measure_thickness

_THICKNESS = 0.025  # of a disagreement that is a gap of 1, as a fraction of the diagonal
_AREA = 0.15  # or its area, as a fraction of that of the objects
_SAMPLE_STEP = 6  # frames from one at which a gap is measured to the next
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
    parts = max((end - start) // _SAMPLE_STEP, 2)  # a hand may rise and fall again before the middle
    samples = (start + (end - start) * part // parts for part in range(1, parts))
    return max(_measure_frame(frames.between(start, position, end), first, last) for position in samples)


def _measure_frame(between: IntermediateFrame, first: Probability, last: Probability) -> float:
    to_before, to_after = between.to_before, between.to_after
    one, other = _carry_mask(first, to_before), _carry_mask(last, to_after)
    is_changed = np.minimum(to_before.confidence, to_after.confidence) < 0.5
    gap = (one ^ other) & (cv2.dilate(is_changed.view(np.uint8), _NEAR) > 0)
    return max(measure_thickness(gap) / _THICKNESS, coverage(gap, one | other) / _AREA)


def _carry_mask(probability: Probability, link: Correspondence) -> Mask:
    """Return the mask of another frame as it lies in this one, at the size of the flow."""
    return warp_backward(resize_map(probability, *link.confidence.shape), link.flow) >= 0.5


def divide(
    positions: Sequence[int],
    measure: Callable[[int, int], float],
    add: Callable[[int, int, int], None],
    has_time: Callable[[], bool] = lambda: True,
) -> None:
    """Halve the intervals between some positions, the worst first, until no gap is above 1 or there is no time left.

    Args:
        positions: The frames in which the objects are drawn, in order; at least two.
        measure: Returns the gap between two positions.
        add: Draws the objects at the second of three positions, which is the middle of the others.
        has_time: Is asked before each further frame.
    """
    stops, gaps = list(positions), dict[tuple[int, int], float]()
    while has_time():
        gaps = {pair: gaps[pair] if pair in gaps else measure(*pair) for pair in pairwise(stops)}
        start, end = max(gaps, key=gaps.__getitem__)
        if gaps[start, end] <= 1:
            return
        add(start, (start + end) // 2, end)
        stops.insert(stops.index(end), (start + end) // 2)
