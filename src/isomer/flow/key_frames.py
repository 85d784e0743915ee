"""Select the key frames of a video and estimate their optical flow.

A key frame is one in which a network draws the objects; the frames between two are filled in from them. The
tracker selects its own.
"""

from collections import deque
from collections.abc import Iterable, Iterator
from itertools import groupby, islice
from operator import itemgetter
from typing import NamedTuple

import numpy as np

from isomer.flow.color import motion_scale
from isomer.flow.cuts import split_into_shots
from isomer.flow.dis import DISFlow
from isomer.flow.estimator import Flow, FlowEstimator
from isomer.media import Frame

_SLOW = 1 / 256
"""Speed of the fastest pixels, as a fraction of the diagonal, below which the temporal step doubles, because the colors
of the flow fade (see `motion_scale`)."""
MAX_MOTION = 20 / 256
"""Motion of the fastest pixels between two key frames, as a fraction of the diagonal.

On six sequences of DAVIS it makes 37 % of the frames key frames.
"""
CALM_DISTANCE, CALM_MOTION = 6, 12 / 256
"""Key frames that are more frames apart than the first have no more motion between them than the second."""

ANCHOR_INTERVAL = 48
"""Frames between anchors: key frames at which the stream starts anew, so that shards of a video have the same maps."""

MAX_KEY_DISTANCE, MAX_STEP = 12, 16
"""Largest distance between key frames, and largest temporal step; more would hold more frames in memory."""


class FrameMotion(NamedTuple):
    """A frame with the optical flow of a key frame.

    Attributes:
        frame: The frame.
        flows: Flow to a later frame and, if both are requested, the negated flow to an earlier one, so that both point
            forward in time: float32 [h, w, 2] each. Empty for intermediate frames.
        steps: Temporal step of each flow, in frames; 0 in a shot of one frame.
        starts_shot: Whether the frame is the first of a shot.
    """

    frame: Frame
    flows: tuple[Flow, ...]
    steps: tuple[int, ...]
    starts_shot: bool


class FlowEnds(NamedTuple):
    """Two frames between which a flow is estimated."""

    frame: Frame
    other: Frame
    step: int  # frames from the one to the other, negative if that is earlier; 0 in a shot of one frame

    def estimate(self, estimator: FlowEstimator) -> Flow:
        """Return the flow, which points forward in time."""
        if not self.step:
            return np.zeros((*self.frame.size[::-1], 2), np.float32)
        flow = estimator(self.frame, self.other)
        return flow if self.step > 0 else -flow


def create_rough_flow() -> FlowEstimator:
    """Return an estimator that is just good enough to tell whether a video is slow."""
    return DISFlow(refinements=0, stride=6)


def select_key_frames(
    frames: Iterable[Frame],
    estimator: FlowEstimator,
    max_step: int = 4,
    *,
    both: bool = False,
    key_interval: int = 1,
    is_sparse: bool = False,
) -> Iterator[FrameMotion]:
    """Yield all frames, key frames with their flow.

    The temporal step adapts to the motion, so that the flow of a slow video shows some too: it doubles up to `max_step`
    while even the fastest pixels hardly move, and halves when they speed up. Near the end of a shot the flow is the
    negated one to an earlier frame. In a shot of one frame it is 0.

    The first and the last frame of a shot are key frames. Between two key frames the fastest pixels move about 8 % of
    the diagonal at most, and only calm ones are more than six frames apart.

    Args:
        frames: Frames in order.
        estimator: Estimates the flow.
        max_step: Largest temporal step, in frames; above 16 it counts as 16.
        both: Whether to estimate the flow to an earlier frame too; at the ends of a shot the same flow is used twice.
        key_interval: Largest distance between key frames; 1 makes all frames key frames, above 12 it counts as 12.
        is_sparse: Whether to allow twice that motion, for maps that get their detail later.
    """
    max_motion = 2 * MAX_MOTION if is_sparse else MAX_MOTION
    for _, shot in groupby(split_into_shots(frames), key=itemgetter(0)):
        yield from _process_shot((item[1:] for item in shot), estimator, max_step, both, key_interval, max_motion)


def frames_with_flow(
    frames: Iterable[Frame], estimator: FlowEstimator, max_step: int = 4
) -> Iterator[tuple[Frame, Flow]]:
    """Yield every frame with its flow, as `select_key_frames` with `key_interval=1`."""
    for motion in select_key_frames(frames, estimator, max_step):
        yield motion.frame, motion.flows[0]


def _process_shot(
    frames: Iterator[tuple[int, Frame]],
    estimator: FlowEstimator,
    max_step: int,
    both: bool,
    key_interval: int,
    max_motion: float,
) -> Iterator[FrameMotion]:
    """Yield the frames of one shot, given with their position in the video."""
    key_interval, max_step = min(key_interval, MAX_KEY_DISTANCE), min(max_step, MAX_STEP)
    past: deque[Frame] = deque(maxlen=max_step)  # newest first
    upcoming = deque(islice(frames, max_step + 1))  # the current frame, then later ones
    step, next_key = 1, 0

    def estimate(frame: Frame) -> FrameMotion:
        forward_step, backward_step = min(step, len(upcoming) - 1), min(step, len(past))
        pairs = []
        if forward_step and (both or forward_step >= backward_step):
            pairs.append(FlowEnds(frame, upcoming[forward_step][1], forward_step))
        if backward_step and (both or not pairs):
            pairs.append(FlowEnds(frame, past[backward_step - 1], -backward_step))
        estimated = [(pair.estimate(estimator), abs(pair.step)) for pair in pairs or [FlowEnds(frame, frame, 0)]]
        if both and len(estimated) == 1:
            estimated *= 2
        flows, steps = zip(*estimated, strict=True)
        return FrameMotion(frame, flows, steps, starts_shot=not past)

    while upcoming:
        position, frame = upcoming[0]
        if position < next_key and len(upcoming) > 1:
            yield FrameMotion(frame, (), (), starts_shot=False)
        else:
            is_anchor = position % ANCHOR_INTERVAL == 0 and bool(past)
            step = 1 if is_anchor else step
            key = estimate(frame)
            while is_anchor and step < max_step and is_slow(key.flows[0]):  # the step is found again, not inherited
                step = min(2 * step, max_step)
                key = estimate(frame)
            yield key
            motion = _measure_motion(key.flows[0])
            if motion < _SLOW:
                step = min(2 * step, max_step)
            elif motion / 2 > _SLOW:
                step = max(step // 2, 1)
            speed = max(motion, 1e-9) / max(key.steps[0], 1)
            distance = min(max_motion / speed, max(CALM_MOTION / speed, CALM_DISTANCE), key_interval)
            to_anchor = ANCHOR_INTERVAL - position % ANCHOR_INTERVAL
            next_key = position + min(max(int(distance), 1), to_anchor)
        past.appendleft(upcoming.popleft()[1])
        upcoming.extend(islice(frames, 1))


def is_slow(flow: Flow) -> bool:
    """Return whether a flow shows too little motion for the network, so that its temporal step should be longer."""
    return _measure_motion(flow) < _SLOW


def _measure_motion(flow: Flow) -> float:
    """Return how far the fastest pixels of a flow move, as a fraction of the diagonal."""
    return motion_scale(flow, floor=0) / float(np.hypot(*flow.shape[:2]))
