"""Average the probability maps of key frames along the optical flow.

The network makes other errors in each frame, so an average is more often right and flickers less. It has the next key
frame, and all earlier ones for as long as the picture stays the same: so a person who comes to rest stays.
"""

from collections.abc import Iterable, Iterator

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.pipeline.maps.map_memory import PERSISTENCE
from isomer.system.timing import timed

type _Sum = NDArray[np.float32]
"""Weighted sum of maps and sum of their weights, [2, h, w], at the resolution of the flow, which is as good."""


def smooth(key_frames: Iterable[tuple[KeyFrame, Probability]], weight: float) -> Iterator[tuple[KeyFrame, Probability]]:
    """Yield the key frames, with `to_next` set, and with maps that are averaged with others of the same shot.

    Args:
        key_frames: Key frames in order, each with its probability map, float32 [h, w].
        weight: Weight of a neighboring map where the flow has full confidence; the frame's own map has weight 1.
    """
    # Of the maps since the last anchor, and of those since the anchor before: so none counts for longer than that.
    earlier: list[_Sum] = []
    for key_frame, probability, following in add_next(key_frames):
        with timed("smoothing"):
            if key_frame.is_anchor:
                earlier = earlier[:1]
            if key_frame.interval:
                earlier = [_carry(total, key_frame.interval.backward) for total in earlier]
            else:  # a new shot
                earlier = []
            others = list(earlier)
            if key_frame.to_next and following is not None:
                others.append(_carry(_to_sum(following, key_frame.to_next), key_frame.to_next))
                earlier = _remember(earlier, _to_sum(probability, key_frame.to_next), key_frame.is_anchor)
            if others:
                total, weights = (resize_map(plane, *probability.shape) for plane in weight * np.sum(others, 0))
                probability = (probability + total) / (1 + weights)
        yield key_frame, probability
        del key_frame  # its frames may be large


def add_next(
    key_frames: Iterable[tuple[KeyFrame, Probability]],
) -> Iterator[tuple[KeyFrame, Probability, Probability | None]]:
    """Yield the key frames, with `to_next` set, each with its map and that of the next one in its shot."""
    current: tuple[KeyFrame, Probability] | None = None
    for next_frame, next_map in key_frames:
        if current and next_frame.interval:
            yield current[0]._replace(to_next=next_frame.interval.forward), current[1], next_map
        elif current:  # the last one of its shot
            yield *current, None
        current = next_frame, next_map
    if current:
        yield *current, None


def _remember(earlier: list[_Sum], latest: _Sum, is_anchor: bool) -> list[_Sum]:
    """Return the earlier sums, faded, with the latest map. At an anchor, that begins a sum of its own."""
    faded = [PERSISTENCE * total for total in earlier]
    if is_anchor or not faded:
        return [latest, *faded]
    return [latest + faded[0], *faded[1:]]


def _to_sum(probability: Probability, link: Correspondence) -> _Sum:
    return np.stack([resize_map(probability, *link.confidence.shape), np.ones_like(link.confidence)])


def _carry(total: _Sum, link: Correspondence) -> _Sum:
    return np.stack([link.confidence * warp_backward(plane, link.flow) for plane in total])
