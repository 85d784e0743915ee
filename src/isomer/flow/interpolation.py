"""Interpolate the probability maps of the frames between two key frames along the optical flow.

Where little moves, the average of two warped maps is about as good as a map of the network, and much cheaper.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import numpy as np

from isomer.flow.correspondence import IntermediateFrame
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability
from isomer.media import Frame

_MIN_CONFIDENCE = np.float32(1e-3)
"""Confidence where there is none: then the nearer key frame decides."""


def interpolate(
    before: Probability, after: Probability, between: Iterable[IntermediateFrame]
) -> Iterator[tuple[Frame, Probability]]:
    """Yield the frames between two key frames, each with its probability map at the resolution of the flow.

    A map is the average of the two warped maps, weighted by nearness in time and by the confidence of the flow.

    Args:
        before: Probability map of the key frame before, float32 [h, w] in [0, 1].
        after: Probability map of the key frame after, of the same size.
        between: Intermediate frames in order.
    """
    for intermediate in between:
        yield intermediate.frame, interpolate_frame(before, after, intermediate)


def interpolate_frame(before: Probability, after: Probability, between: IntermediateFrame) -> Probability:
    """Return the probability map of one frame; see `interpolate`."""
    _, position, to_before, to_after = between
    weight_before = np.float32(1 - position) * (to_before.confidence + _MIN_CONFIDENCE)
    weight_after = np.float32(position) * (to_after.confidence + _MIN_CONFIDENCE)
    warped_before = warp_backward(resize_map(before, *weight_before.shape), to_before.flow)
    warped_after = warp_backward(resize_map(after, *weight_after.shape), to_after.flow)
    share = weight_after / (weight_before + weight_after)
    return np.asarray(warped_before + share * (warped_after - warped_before), np.float32)
