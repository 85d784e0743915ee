"""Interpolate the probability maps of the frames between two key frames along the optical flow.

Where little moves, the average of two warped maps is about as good as a map of the network, and much cheaper.
"""

from __future__ import annotations

import cv2
import numpy as np

from isomer.flow.correspondence import IntermediateFrame
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Mask, Probability

_MIN_CONFIDENCE = np.float32(1e-3)
"""Confidence where there is none: then the nearer key frame decides."""
_COARSE = 4  # side in pixels of the cells in which the way of an object is found


def interpolate_frame(before: Probability, after: Probability, between: IntermediateFrame) -> Probability:
    """Return the probability map of a frame between two key frames, at the size of their maps.

    It is the average of the two warped maps, weighted by nearness in time and by the confidence of the flow.

    Args:
        before: Probability map of the key frame before, float32 [h, w] in [0, 1].
        after: Probability map of the key frame after, of the same size.
        between: The intermediate frame.
    """
    return _blend(carry_map(before, between.to_before.flow), carry_map(after, between.to_after.flow), between)


def interpolate_object(before: Probability, after: Probability, between: IntermediateFrame) -> Probability:
    """Return the same for the exact maps of an object, without its ghosts.

    The flow of a fast background leads into the object that hides it in a key frame, which smears the object over it.
    So off the object's way from one key frame to the other, both have to show it.
    """
    warped = carry_map(before, between.to_before.flow), carry_map(after, between.to_after.flow)
    is_near = _find_way(before, after, between.position)
    return np.asarray(np.where(is_near, _blend(*warped, between), np.minimum(*warped)), np.float32)


def _find_way(before: Probability, after: Probability, position: float) -> Mask:
    """Return the pixels near an object in two frames, and near where it is at a position between them."""
    height, width = before.shape
    size = max(width // _COARSE, 1), max(height // _COARSE, 1)
    masks = [
        (cv2.resize(values, size, interpolation=cv2.INTER_AREA) > 0.1).view(np.uint8) for values in (before, after)
    ]
    way, moments = masks[0] | masks[1], [cv2.moments(mask) for mask in masks]
    if all(values["m00"] for values in moments):
        first, last = (np.array([values["m10"], values["m01"]]) / values["m00"] for values in moments)
        for mask, fraction in zip(masks, (position, position - 1), strict=True):
            shift = np.column_stack([np.eye(2), fraction * (last - first)])
            way |= np.asarray(cv2.warpAffine(mask, shift, size), np.uint8)
    near = cv2.dilate(way, np.ones((3, 3), np.uint8))
    return np.asarray(cv2.resize(near, (width, height), interpolation=cv2.INTER_NEAREST) > 0)


def _blend(before: Probability, after: Probability, between: IntermediateFrame) -> Probability:
    """Return the weighted average of two maps that are warped already."""
    _, position, to_before, to_after = between
    weight_before = np.float32(1 - position) * (to_before.confidence + _MIN_CONFIDENCE)
    weight_after = np.float32(position) * (to_after.confidence + _MIN_CONFIDENCE)
    share = resize_map(weight_after / (weight_before + weight_after), *before.shape)
    return np.asarray(before + share * (after - before), np.float32)
