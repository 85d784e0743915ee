"""Methods that only releases up to 0.6.0 had in `Stream` and `Shot`."""

from __future__ import annotations

from collections.abc import Generator, Iterator
from copy import copy
from dataclasses import replace
from typing import TYPE_CHECKING

from isomer._legacy.aliases.functions import interpolate
from isomer.flow.correspondence import KeyFrameMatcher
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import MAP_SIZE
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability, iou
from isomer.media import SegmentedFrame
from isomer.stream.loop import MapTask
from isomer.stream.stream import Stream

if TYPE_CHECKING:
    from isomer.stream.checked_frames import Frames

_MIN_AGREEMENT = 0.8  # IoU of two maps in the middle between their frames, below which the flow has lost the object


def follow(
    stream: Stream, frames: Frames, object_threshold: float | None = None
) -> Generator[SegmentedFrame, None, None]:
    """Yield the segmented frames without delay, with the newest result of the networks."""
    return stream.segment(frames, object_threshold, MapTask(is_live=True))


def without_crop(stream: Stream) -> Stream:
    """Return a stream with the same networks whose `predict_maps` takes frames that are cropped already."""
    stream = copy(stream)
    stream._options = replace(stream._options, crop=None)
    return stream


def _list_keys(shot: Shot) -> list[int]:
    """Return evenly spaced key frames; today the tracker selects its own."""
    return sorted({*shot.positions[:: vars(shot).get("key_interval", MAX_KEY_DISTANCE)], shot.positions[-1]})


key_positions = property(_list_keys)


def keys_from(shot: Shot, start: int, direction: int) -> Iterator[int]:
    """Yield the key frames after a frame, or before it if `direction` is -1; nearest first."""
    return (key for key in _list_keys(shot)[::direction] if (key - start) * direction > 0)


def interpolate_in_shot(
    shot: Shot, start: int, start_map: Probability, end: int, end_map: Probability
) -> dict[int, Probability] | None:
    """Return the maps of the frames between two by position; None if the flow does not connect both maps."""
    if abs(end - start) < 2:
        return {}
    direction = 1 if end > start else -1
    first, *frames, last = map(shot.frame, range(start, end + direction, direction))
    if any(is_blank(frame.decoded) for frame in (first, *frames, last)):
        return None
    match = KeyFrameMatcher(MAP_SIZE)
    match([], first, starts_shot=True)
    interval = match(frames, last, starts_shot=False)
    assert interval is not None
    between = [interval.between[index] for index in range(len(frames))]
    middle = between[len(frames) // 2]
    one, other = (
        warp_backward(resize_map(values, *link.confidence.shape), link.flow) >= 0.5
        for values, link in ((start_map, middle.to_before), (end_map, middle.to_after))
    )
    if (one.any() or other.any()) and iou(one, other) < _MIN_AGREEMENT:
        return None
    return {frame.index: values for frame, values in interpolate(start_map, end_map, between)}
