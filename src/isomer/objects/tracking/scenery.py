"""Whether an object moves by itself: without a better one, the proposer takes a parked car or a stove."""

from __future__ import annotations

from collections.abc import Mapping

from isomer.flow.frame_window import FrameWindow
from isomer.flow.own_motion import measure_motion_against_surroundings
from isomer.masks import Mask
from isomer.objects.rules import TRACKING

_STEP = 2  # frames over which motion is measured
_AT_REST = 0.0005  # motion in so many frames, as a fraction of the diagonal, that is the noise of the flow
_PARALLAX = 2 / 3  # fraction of its surroundings' motion by which that of scenery may differ


def find_motion(frames: FrameWindow, masks: Mapping[int, Mask], first: int, last: int) -> dict[int, bool]:
    """Return by position whether an object moves by itself, given the positions of the first and the last frame."""
    moves = {}
    for position, mask in masks.items():
        other = min(position + _STEP, last) if position < last else max(position - _STEP, first)
        if other != position:
            own, around = measure_motion_against_surroundings(frames.link(position, other), mask)
            moves[position] = own >= _AT_REST and bool(own >= _PARALLAX * around or mask.mean() >= TRACKING.near_area)
    return moves


def is_at_rest(frames: FrameWindow, region: Mask, position: int, other: int) -> bool:
    """Whether a region of a frame has hardly moved against its surroundings in another one."""
    return measure_motion_against_surroundings(frames.link(position, other), region)[0] < 2 * _AT_REST
