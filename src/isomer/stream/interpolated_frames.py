"""The maps of all frames without the tracker: those of the key frames, interpolated and with detail."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.interpolation import interpolate_frame
from isomer.flow.warp import resize_map
from isomer.masks import Probability, find_outline, probability_to_uint8
from isomer.media import Frame
from isomer.networks.hair import widen_map
from isomer.stream.detail import MAX_OUTLINE_DOUBT, DetailRefiner, KnownMap
from isomer.stream.faint_objects import add_faint_objects
from isomer.stream.frame_maps import FrameMaps
from isomer.stream.key_intervals import KeyFrame
from isomer.stream.main_object import keep_main_object
from isomer.stream.map_memory import carry
from isomer.system.timing import timed


class _KeyMap(NamedTuple):
    rough: Probability
    detailed: Probability


def interpolate_frames(
    key_frames: Iterable[tuple[KeyFrame, Probability]],
    refiner: DetailRefiner,
    bystanders: bool,
    fetch: Callable[[Frame], Frame],
    has_faint_bystanders: bool,
) -> Iterator[FrameMaps]:
    """Yield the maps of all frames.

    Key frames get detail. The frames between them take it along the flow, unless that is in doubt on the outline.

    Args:
        key_frames: Key frames in order, each with its probability map.
        refiner: Adds the detail.
        bystanders: Whether the map of all objects is needed too.
        fetch: Returns a frame with its full image.
        has_faint_bystanders: Whether the maps have only a trace of them.
    """
    before: list[_KeyMap] = []  # of the main object, and of all objects if that differs
    last_hair: Probability | None = None
    for key_frame, probability in key_frames:
        frame, interval, hair = fetch(key_frame.frame), key_frame.interval, key_frame.hair
        neighbors = [link for link in (key_frame.to_next, interval and interval.backward) if link]
        main, everything = keep_main_object(probability), probability
        if bystanders and has_faint_bystanders:
            everything = add_faint_objects(everything)
        roughs = [main, everything] if bystanders and main is not everything else [main]
        after = []
        for index, rough in zip((0, -1), roughs, strict=False):
            known = [(before[index].detailed, interval.backward)] if interval and not key_frame.is_anchor else []
            after.append(_KeyMap(rough, _refine(refiner, frame, rough, neighbors, *known)))
        pairs = _pair_maps(before, after, interval.backward) if interval and key_frame.distance > 1 else []
        for number in range(key_frame.distance - 1):
            assert interval is not None
            between = interval.between.take(number)
            between = between._replace(frame=fetch(between.frame))
            carried = None if hair is None or last_hair is None else interpolate_frame(last_hair, hair, between)
            yield _to_frame_maps(between.frame, [_fill(refiner, between, *pair) for pair in pairs], carried)
            del between
        yield _to_frame_maps(frame, [key_map.detailed for key_map in after], hair, key_frame.starts_shot)
        before, last_hair = after, hair
        del key_frame, frame


@timed("detail")
def _refine(
    refiner: DetailRefiner, frame: Frame, rough: Probability, neighbors: Sequence[Correspondence], *known: KnownMap
) -> Probability:
    return refiner(frame.decoded, rough, neighbors, known)


@timed("interpolation")
def _fill(refiner: DetailRefiner, between: IntermediateFrame, first: _KeyMap, last: _KeyMap) -> Probability:
    if not refiner.is_on or measure_doubt(first.detailed, last.detailed, between) <= MAX_OUTLINE_DOUBT:
        return interpolate_frame(first.detailed, last.detailed, between)
    rough = interpolate_frame(first.rough, last.rough, between)
    links = between.to_before, between.to_after
    return _refine(refiner, between.frame, rough, links, (first.detailed, links[0]), (last.detailed, links[1]))


def _pair_maps(before: list[_KeyMap], after: list[_KeyMap], link: Correspondence) -> list[tuple[_KeyMap, _KeyMap]]:
    """Return the maps of two key frames side by side, at the resolution of the flow."""

    def shrink(key_map: _KeyMap) -> _KeyMap:
        return _KeyMap(*(resize_map(values, *link.confidence.shape) for values in key_map))

    return [(shrink(before[index]), shrink(after[index])) for index in (0, -1)[: max(len(before), len(after))]]


def measure_doubt(first: Probability, last: Probability, between: IntermediateFrame) -> float:
    """Return the outline's mean of 1 minus the confidence of the flow to the better key frame; 0 without one."""
    nearer = (first, between.to_before) if between.position < 0.5 else (last, between.to_after)
    probability = carry(*nearer)
    outline = find_outline(probability >= 0.5)
    return cv2.mean(1 - np.maximum(between.to_before.confidence, between.to_after.confidence), outline)[0]


def _to_frame_maps(
    frame: Frame, maps: list[Probability], hair: Probability | None, starts_shot: bool = False
) -> FrameMaps:
    values = [probability_to_uint8(united if hair is None else widen_map(united, hair)) for united in maps]
    return FrameMaps(
        frame, values[-1], values[0], starts_shot, hair=None if hair is None else probability_to_uint8(hair)
    )
