"""Masks, probability maps and logits: their types, conversions, overlap and connected regions."""

import math
from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv

type Mask = NDArray[np.bool_]
"""Whether each pixel belongs to an object, bool [H, W]."""

type Probability = NDArray[np.float32]
"""Probability map, float32 [H, W] in [0, 1]."""

type Logits = NDArray[np.float32]
"""Logits of an object, float32 [H, W]: positive on it."""

type Window = tuple[slice, slice]
"""Rows and columns of a part of the frame."""
WHOLE: Window = (slice(None), slice(None))

_MIN_UNCERTAINTY = 0.02  # probabilities are limited to this distance from 0 and 1, where logits are infinite
_REMAINING = 0.1  # factor for the probability of removed regions
_BORDER = np.ones((9, 9), np.uint8)  # the soft border of a region is removed with it


def to_logits(probability: Probability) -> Logits:
    """Return the logits of probabilities."""
    clipped = np.clip(probability, _MIN_UNCERTAINTY, 1 - _MIN_UNCERTAINTY)
    return np.asarray(np.log(clipped / (1 - clipped)), np.float32)


def to_probability(logits: Logits) -> Probability:
    """Return the probabilities of logits."""
    return np.asarray(1 / (1 + np.exp(-np.clip(logits, -30, 30))), np.float32)


def probability_to_uint8(probability: Probability) -> NDArray[np.uint8]:
    """Return a probability map times 255, as it is stored."""
    return opencv.scale_to_uint8(probability, alpha=255)  # rounds, in one pass


def probability_from_uint8(values: NDArray[np.uint8]) -> Probability:
    """Return a stored probability map as float32 in [0, 1]."""
    return np.divide(values, 255, dtype=np.float32)


def iou(one: Mask, other: Mask) -> float:
    """Return the intersection over union of two masks, 0 if both are empty."""
    return int(np.count_nonzero(one & other)) / max(int(np.count_nonzero(one | other)), 1)


def find_window(mask: Mask | NDArray[np.uint8], margin: int = 0) -> Window:
    """Return the rows and columns around the nonzero pixels of a mask, with a margin that ends at the frame."""
    x, y, width, height = cv2.boundingRect(mask.view(np.uint8))
    rows, columns = mask.shape
    return np.s_[
        max(y - margin, 0) : min(y + height + margin, rows), max(x - margin, 0) : min(x + width + margin, columns)
    ]


def window_size(window: Window) -> tuple[int, int]:
    """Return the size of a window as (width, height)."""
    rows, columns = window
    return columns.stop - columns.start, rows.stop - rows.start


def window_box(window: Window) -> tuple[int, int, int, int]:
    """Return a window as (x, y, width, height)."""
    return window[1].start, window[0].start, *window_size(window)


def window_fractions(window: Window, size: tuple[int, int]) -> list[float]:
    """Return a window as [x, y, width, height] in fractions of a frame's size, (width, height)."""
    return [value / side for value, side in zip(window_box(window), size * 2, strict=True)]


def join_windows(windows: Sequence[Window]) -> Window:
    """Return the smallest window that contains all the given ones."""
    rows, columns = (
        slice(min(side.start for side in sides), max(side.stop for side in sides))
        for sides in zip(*windows, strict=True)
    )
    return rows, columns


def intersect_windows(first: Window, second: Window) -> Window | None:
    """Return the part that two windows have in common; None if there is none."""
    rows, columns = (slice(max(a.start, b.start), min(a.stop, b.stop)) for a, b in zip(first, second, strict=True))
    return (rows, columns) if rows.start < rows.stop and columns.start < columns.stop else None


def locate_window(window: Window, within: Window) -> Window:
    """Return the rows and columns of a window, counted from the corner of a larger one."""
    (rows, columns), (top, left) = window, (side.start for side in within)
    return slice(rows.start - top, rows.stop - top), slice(columns.start - left, columns.stop - left)


def create_disc(radius: float) -> NDArray[np.uint8]:
    """Return a round kernel that grows or shrinks a mask by a radius in pixels."""
    offsets = np.square(np.arange(-math.ceil(radius), math.ceil(radius) + 1))
    return np.asarray(offsets[:, None] + offsets <= radius * (radius + 1), np.uint8)


def find_outline(mask: Mask) -> NDArray[np.uint8]:
    """Return 1 at the pixels on both sides of a mask's outline, else 0."""
    return opencv.morphology(mask.view(np.uint8), cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8))


def label_mask(mask: Mask, connectivity: int = 8) -> tuple[int, NDArray[np.int32]]:
    """Return the number of labels and those of a mask's connected regions, int32 [H, W]; the background has 0."""
    count, labels = cv2.connectedComponents(mask.view(np.uint8), connectivity=connectivity)
    return count, np.asarray(labels, np.int32)


def touched_regions(mask: Mask, by: Mask) -> Mask:
    """Return the connected regions of a mask that have a pixel in common with another mask."""
    count, labels = label_mask(mask)
    common = mask & by
    common[1:] &= ~common[:-1]  # for speed: a pixel has the label of the one above it
    is_touched = np.zeros(count, bool)
    is_touched[labels.take(np.flatnonzero(common))] = True
    if is_touched[1:].all():  # the usual case
        return np.array(mask)
    return is_touched.take(np.asarray(labels, np.intp))


def label_regions(probability: Probability) -> tuple[int, NDArray[np.int32]]:
    """Return the number of labels and the label of each pixel, int32 [h, w].

    Connected regions with a probability of 0.5 or more have a label; 0 is the background.
    """
    count, labels = cv2.connectedComponents((probability >= 0.5).astype(np.uint8))
    return count, np.asarray(labels, np.int32)


def remove_regions(probability: Probability, is_removed: NDArray[np.bool_]) -> Probability:
    """Return a probability map in which the probability of some regions is close to 0.

    Args:
        probability: Probability map, float32 [h, w] in [0, 1].
        is_removed: Whether to remove the region of each label, see `label_regions`, bool [labels].
    """
    if not is_removed.any():
        return probability
    labels = label_regions(probability)[1]
    removed = is_removed.take(labels)
    near_removed = cv2.dilate(removed.view(np.uint8), _BORDER) > 0
    is_kept = (labels > 0) & ~removed
    result = np.where(near_removed & ~is_kept, probability * np.float32(_REMAINING), probability)
    return result.astype(np.float32, copy=False)
