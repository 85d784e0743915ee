"""Maps without delay: the slow networks work beside the camera, and each frame gets their newest map along the flow."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

import numpy as np

from isomer.flow.correspondence import Correspondence, KeyFrameMatcher, extend
from isomer.flow.cuts import split_into_shots
from isomer.flow.key_frames import MAX_KEY_DISTANCE, MAX_STEP, is_slow
from isomer.masks import Probability, probability_to_uint8
from isomer.media import Frame
from isomer.stream import map_memory
from isomer.stream.frame_maps import FrameMaps


class Request(NamedTuple):
    """A frame for the slow networks.

    Attributes:
        frame: The frame.
        earlier: Frame to which its flow leads; the frame itself at the start of a shot.
        backward: Correspondence to the frame of the request before; None at the start of a shot.
        distance: Number of frames since that request.
    """

    frame: Frame
    earlier: Frame
    backward: Correspondence | None
    distance: int


def follow_live(
    frames: Iterable[Frame], predict: Callable[[Request], Probability], matcher: KeyFrameMatcher, max_step: int
) -> Generator[FrameMaps, None, None]:
    """Yield the map of each frame at once; only the first frame of a shot waits.

    Which frames the networks get depends on their speed, so two runs give different maps.

    Args:
        frames: Frames as they arrive.
        predict: Runs the slow networks, in a thread of its own.
        matcher: Estimates the flow from frame to frame.
        max_step: Temporal step of the networks' flow while little moves, in frames.
    """
    with ThreadPoolExecutor(1, "isomer-memory") as worker:
        for _, shot in groupby(split_into_shots(frames), key=itemgetter(0)):
            yield from _follow_shot(map(itemgetter(2), shot), lambda r: worker.submit(predict, r), matcher, max_step)


def _follow_shot(
    frames: Iterator[Frame], submit: Callable[[Request], Future[Probability]], matcher: KeyFrameMatcher, max_step: int
) -> Iterator[FrameMaps]:
    recent = deque([next(frames)], maxlen=min(max_step, MAX_STEP))
    gray = matcher.gray(recent[0])
    known = submit(Request(recent[0], recent[0], None, 1)).result()
    yield _to_frame_maps(recent[0], known, starts_shot=True)
    # Maps are moved in one step from where they were computed, because each step blurs them.
    to_known: Correspondence | None = None
    to_requested: Correspondence | None = None
    pending: Future[Probability] | None = None
    distance = 0
    for frame in frames:
        previous, gray = gray, matcher.gray(frame)
        step, distance = matcher.link(gray, previous), distance + 1
        to_known, to_requested = extend(to_known, step), extend(to_requested, step)
        probability = map_memory.carry(known, to_known)
        if pending and pending.done():
            weight = np.float32(map_memory.RULES.persistence) * to_known.confidence
            newest = map_memory.carry(pending.result(), to_requested)
            probability = (newest + weight * probability) / (1 + weight)
            known, to_known, pending = probability, None, None
        if not pending and (distance >= MAX_KEY_DISTANCE or map_memory.has_changed(probability, to_requested)):
            pending = submit(Request(frame, recent[0 if is_slow(step.flow) else -1], to_requested, distance))
            to_requested, distance = None, 0
        recent.append(frame)
        yield _to_frame_maps(frame, probability, starts_shot=False)


def _to_frame_maps(frame: Frame, probability: Probability, starts_shot: bool) -> FrameMaps:
    values = probability_to_uint8(probability)
    return FrameMaps(frame, values, values, starts_shot)
