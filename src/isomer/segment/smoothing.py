"""Average the probability maps of neighboring key frames along the optical flow.

The network makes other errors in each frame, so the average of three maps is more often right and flickers less.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain, starmap

import numpy as np

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability
from isomer.segment.key_frames import KeyFrame
from isomer.timing import timed

Neighbor = tuple[Correspondence, Probability]


def smooth(key_frames: Iterable[tuple[KeyFrame, Probability]], weight: float) -> Iterator[tuple[KeyFrame, Probability]]:
    """Yield the key frames with maps that are averaged with those of the key frames before and after in the same shot.

    Args:
        key_frames: Key frames in order, each with its probability map, float32 [h, w].
        weight: Weight of a neighboring map where the flow has full confidence; the frame's own map has weight 1.
    """
    return starmap(partial(average, weight=weight), add_neighbors(key_frames))


def add_neighbors(
    key_frames: Iterable[tuple[KeyFrame, Probability]],
) -> Iterator[tuple[KeyFrame, Probability, list[Neighbor]]]:
    """Yield the key frames, with `to_next` set, each with its map and with those before and after it in its shot."""
    previous: Probability | None = None
    current: tuple[KeyFrame, Probability] | None = None
    for following in chain(key_frames, (None,)):
        if current is not None:
            key_frame, probability = current
            neighbors: list[Neighbor] = []
            if key_frame.interval and previous is not None:
                neighbors.append((key_frame.interval.backward, previous))
            if following and following[0].interval:
                neighbors.append((following[0].interval.forward, following[1]))
                key_frame = key_frame._replace(to_next=following[0].interval.forward)
            yield key_frame, probability, neighbors
            previous = probability
            del key_frame  # its frames may be large
        current = following


@timed("smoothing")
def average(
    key_frame: KeyFrame, probability: Probability, neighbors: list[Neighbor], weight: float
) -> tuple[KeyFrame, Probability]:
    """Return a key frame with the average of its map and those of its neighbors; see `smooth`."""
    if not neighbors or not weight:
        return key_frame, probability
    # Sum up the neighbors at the resolution of the flow: the result is as good, and takes a third less time.
    shape = neighbors[0][0].confidence.shape
    total, total_weight = np.zeros(shape, np.float32), np.zeros(shape, np.float32)
    for correspondence, neighbor in neighbors:
        pixel_weight = np.float32(weight) * correspondence.confidence
        total += pixel_weight * warp_backward(resize_map(neighbor, *shape), correspondence.flow)
        total_weight += pixel_weight
    height, width = probability.shape
    return key_frame, (probability + resize_map(total, height, width)) / (1 + resize_map(total_weight, height, width))
