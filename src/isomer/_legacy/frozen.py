"""Copies of the operations on maps and images with which stored corrections are replayed. Do not change them.

They repeat live code on purpose: that may improve, but these must give the same masks for ever.
"""

from __future__ import annotations

import math
from functools import lru_cache
from typing import Any, TypeVar

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.masks import Logits, Mask, Probability, Window
from isomer.media import LabelMap

_Image = TypeVar("_Image", NDArray[np.uint8], NDArray[np.float32])
_Level = TypeVar("_Level", np.uint8, np.uint16, np.float32)

_MIN_UNCERTAINTY = 0.02  # probabilities are limited to this distance from 0 and 1, where logits are infinite
_MAX_REMAP_SIDE = 32_766  # longest side of an image that OpenCV's `remap` takes


def to_logits(probability: Probability) -> Logits:
    """Return the logits of probabilities."""
    clipped = np.clip(probability, _MIN_UNCERTAINTY, 1 - _MIN_UNCERTAINTY)
    return np.asarray(np.log(clipped / (1 - clipped)), np.float32)


def to_probability(logits: Logits) -> Probability:
    """Return the probabilities of logits."""
    return np.asarray(1 / (1 + np.exp(-np.clip(logits, -30, 30))), np.float32)


def probability_to_uint8(probability: Probability) -> NDArray[np.uint8]:
    """Return a probability map times 255, as it is stored."""
    return np.asarray(cv2.convertScaleAbs(probability, alpha=255), np.uint8)  # rounds, in one pass


def probability_from_uint8(values: NDArray[np.uint8]) -> Probability:
    """Return a stored probability map as float32 in [0, 1]."""
    return np.divide(values, 255, dtype=np.float32)


def iou(one: Mask, other: Mask) -> float:
    """Return the intersection over union of two masks, 0 if both are empty."""
    return int(np.count_nonzero(one & other)) / max(int(np.count_nonzero(one | other)), 1)


def touched_regions(mask: Mask, by: Mask) -> Mask:
    """Return the connected regions of a mask that have a pixel in common with another mask."""
    count, labels = cv2.connectedComponents(mask.view(np.uint8))
    if count == 2 and (mask & by).any():  # the usual case
        return np.array(mask)
    is_touched = np.zeros(count, bool)
    is_touched[labels[mask & by]] = True
    return is_touched.take(np.asarray(labels, np.intp))


def label_regions(probability: Probability) -> tuple[int, NDArray[np.int32]]:
    """Return the number of labels and the label of each pixel, int32 [h, w].

    Connected regions with a probability of 0.5 or more have a label; 0 is the background.
    """
    count, labels = cv2.connectedComponents((probability >= 0.5).astype(np.uint8))
    return count, np.asarray(labels, np.int32)


def warp_backward(other: _Image, flow: Flow) -> _Image:
    """Return an image or map [h, w] of another frame as it appears in this frame.

    Args:
        other: Image or map of the other frame; its border pixels continue outside.
        flow: Flow from this frame to the other one, float32 [h, w, 2], in pixels.
    """
    coordinates = flow + pixel_grid(*flow.shape[:2])
    no_map: Any = None  # OpenCV's stubs do not know that the second map may be None
    if max(*other.shape, *flow.shape) > _MAX_REMAP_SIDE:
        column, row = (np.rint(axis).astype(np.int32) for axis in cv2.split(coordinates))
        nearest = other[row.clip(0, other.shape[0] - 1), column.clip(0, other.shape[1] - 1)]
        return np.asarray(nearest, other.dtype)
    warped = cv2.remap(other, coordinates, no_map, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    return warped.astype(other.dtype, copy=False)


def warp_flow(other: Flow, values: NDArray[np.float32], flow: Flow) -> tuple[Flow, NDArray[np.float32]]:
    """Return `warp_backward` of another flow and of a map of its size, in half the time of two calls."""
    # OpenCV is fast for one channel and for four, but not for two or three. A complex number copies x and y at once.
    planes: NDArray[np.float32] = np.zeros((*values.shape, 4), np.float32)
    planes.view(np.complex64)[..., :1], planes[..., 2] = other.view(np.complex64), values
    warped = warp_backward(planes, flow)
    return warped.view(np.complex64)[..., :1].copy().view(np.float32), warped[..., 2]


def resize_map(values: NDArray[np.float32], height: int, width: int) -> NDArray[np.float32]:
    """Resize a map [h, w] to [height, width] with bilinear interpolation."""
    return cv2.resize(values, (width, height)).astype(np.float32, copy=False)


@lru_cache(maxsize=4)
def pixel_grid(height: int, width: int) -> NDArray[np.float32]:
    """Return the (x, y) coordinates of all pixels, float32 [height, width, 2]."""
    axes = (np.arange(length, dtype=np.float32) for length in (width, height))
    return np.asarray(cv2.merge(np.meshgrid(*axes)), np.float32)


def object_ids(labels: LabelMap) -> list[int]:
    """Return the IDs of the objects in a label map, in ascending order."""
    return [int(object_id) for object_id in np.flatnonzero(np.bincount(labels[labels > 0]))]


def extend_labels(labels: LabelMap) -> LabelMap:
    """Return a label map in which every pixel has the ID of the nearest object; unchanged if there is no object."""
    if np.count_nonzero(labels) == np.count_nonzero(labels == labels.max()):  # one object, as in most frames
        return np.full_like(labels, labels.max())
    _, nearest = cv2.distanceTransformWithLabels(
        (labels == 0).astype(np.uint8), cv2.DIST_L2, 5, labelType=cv2.DIST_LABEL_PIXEL
    )
    values = np.zeros(int(nearest.max()) + 1, np.uint8)
    values[nearest[labels > 0]] = labels[labels > 0]
    return values[nearest]


def resize_labels(labels: LabelMap, shape: tuple[int, ...]) -> LabelMap:
    """Resize a label map to (height, width)."""
    height, width = shape
    return cv2.resize(labels, (width, height), interpolation=cv2.INTER_NEAREST).astype(np.uint8, copy=False)


def network_size(width: int, height: int, size: int, stride: int, fewest: int = 1) -> tuple[int, int]:
    """Return the input size (width, height) of a network for a frame: about `size`^2 pixels with the frame's aspect.

    Each side is a multiple of `stride`, and at least `fewest` strides.
    """
    scale = size / math.sqrt(width * height)
    columns, rows = (max(fewest, round(side * scale / stride)) for side in (width, height))
    return columns * stride, rows * stride


def downscale(image: NDArray[_Level], size: tuple[int, int]) -> NDArray[_Level]:
    """Shrink an image or a map [H, W, ...] to (width, height), with about the result of area means but much faster.

    Bilinear interpolation skips pixels below half the size, and only means of 2 x 2 pixels are fast. So the image is
    halved to at most four times the size, resized to the size or twice that, and halved again.
    """
    width, height = size
    if image.shape[0] > 4 * height and image.shape[1] > 4 * width:
        halved = cv2.resize(image, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA)
        return downscale(halved.astype(image.dtype, copy=False), size)
    doublings = max(math.ceil(math.log2(image.shape[0] / height)) - 1, 0)
    result = cv2.resize(image, (width << doublings, height << doublings))
    for doubling in reversed(range(doublings)):
        result = cv2.resize(result, (width << doubling, height << doubling), interpolation=cv2.INTER_AREA)
    return result.astype(image.dtype, copy=False)


def resize_image(image: NDArray[_Level], size: tuple[int, int]) -> NDArray[_Level]:
    """Resize an image [H, W, 3] to (width, height), by area means if it gets smaller, else bilinearly."""
    shrinks = size[0] * size[1] < image.shape[0] * image.shape[1]
    resized = cv2.resize(image, size, interpolation=cv2.INTER_AREA if shrinks else cv2.INTER_LINEAR)
    return resized.astype(image.dtype, copy=False)


def bounding_window(mask: NDArray[np.uint8], margin: int) -> Window | None:
    """Return the rows and columns around the nonzero pixels of a mask, with a margin; None if it has none."""
    left, top, width, height = cv2.boundingRect(mask)
    if not width:
        return None
    return (
        slice(max(top - margin, 0), min(top + height + margin, mask.shape[0])),
        slice(max(left - margin, 0), min(left + width + margin, mask.shape[1])),
    )
