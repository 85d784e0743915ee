"""Maps without delay: the slow networks work beside the camera, and each frame gets their newest map along the flow."""

from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence, KeyFrameMatcher, extend, find_changes
from isomer.flow.cuts import split_into_shots
from isomer.flow.key_frames import MAX_KEY_DISTANCE, MAX_STEP, is_slow
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Probability, probability_to_uint8
from isomer.media import Frame
from isomer.objects.frame_maps import FrameMaps
from isomer.pipeline.maps.map_memory import PERSISTENCE, carry, has_changed

_HELD_RESULTS = np.float32(4)  # results of the networks for which a changed place stays covered
_CHANGE_MARGIN = np.ones((9, 9), np.uint8)  # pixels of the flow around a change that are covered with it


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
    frames: Iterable[Frame],
    predict: Callable[[Request], Probability],
    matcher: KeyFrameMatcher,
    max_step: int,
    covers_changes: bool = False,
) -> Generator[FrameMaps]:
    """Yield the map of each frame at once; only the first frame of a shot waits.

    Which frames the networks get depends on their speed, so two runs give different maps.

    Args:
        frames: Frames as they arrive.
        predict: Runs the slow networks, in a thread of its own.
        matcher: Estimates the flow from frame to frame.
        max_step: Temporal step of the networks' flow while little moves, in frames.
        covers_changes: Whether the maps also have all that has changed since the networks' last results.
    """
    with ThreadPoolExecutor(1, "isomer-memory") as worker:
        for _, shot in groupby(split_into_shots(frames), key=itemgetter(0)):
            unseen = _UnseenChanges() if covers_changes else None
            yield from _follow_shot(
                map(itemgetter(2), shot), lambda *inputs: worker.submit(predict, *inputs), matcher, max_step, unseen
            )


class _UnseenChanges:
    """The places that have changed lately. They stay for some results, because one may take a newcomer for scenery."""

    def __init__(self) -> None:
        self._results_left: Probability = np.zeros((1, 1), np.float32)  # for which each pixel stays

    def add_frame(self, step: Correspondence, to_requested: Correspondence) -> None:
        """Take the flow of a frame to the one before it, and to the last one that the networks have got."""
        earlier = resize_map(self._results_left, *step.confidence.shape)
        changes = cv2.dilate(find_changes(to_requested).view(np.uint8), _CHANGE_MARGIN)
        self._results_left = np.maximum(np.maximum(earlier, carry_map(earlier, step.flow)), changes * _HELD_RESULTS)

    def add_result(self) -> None:
        """Count a result of the networks."""
        self._results_left = np.maximum(self._results_left - 1, 0)

    def cover(self, probability: Probability) -> Probability:
        """Return a map with these places."""
        return np.maximum(probability, resize_map(np.minimum(self._results_left, 1), *probability.shape))


def _follow_shot(
    frames: Iterator[Frame],
    submit: Callable[[Request], Future[Probability]],
    matcher: KeyFrameMatcher,
    max_step: int,
    unseen: _UnseenChanges | None,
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
        probability = carry(known, to_known)
        if pending and pending.done():
            if unseen:
                unseen.add_result()
            weight = PERSISTENCE * to_known.confidence
            newest = carry(pending.result(), to_requested)
            probability = np.asarray((newest + weight * probability) / (1 + weight), np.float32)
            known, to_known, pending = probability, None, None
        if unseen:
            unseen.add_frame(step, to_requested)
        if not pending and (distance >= MAX_KEY_DISTANCE or has_changed(probability, to_requested)):
            pending = submit(Request(frame, recent[0 if is_slow(step.flow) else -1], to_requested, distance))
            to_requested, distance = None, 0
        recent.append(frame)
        yield _to_frame_maps(frame, unseen.cover(probability) if unseen else probability, starts_shot=False)


def _to_frame_maps(frame: Frame, probability: Probability, starts_shot: bool) -> FrameMaps:
    values = probability_to_uint8(probability)
    return FrameMaps(frame, values, values, starts_shot)
