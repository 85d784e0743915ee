"""Limits on the region of a mask that a click changes."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Iterator

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.mask_corrector import Clicks, Point
from isomer.masks import Probability
from isomer.media import LabelMap
from isomer.media.labels import extend_labels

_REMOVED_FACTOR = 0.1  # the probability of removed regions is multiplied by it
_MIDDLE = 0.7  # a click is in the middle of a region at this fraction of its maximum distance from the border
_MAX_REMOVED = 0.5  # maximum fraction of the largest region that a click removes
_MIN_SIZE = 2.0  # minimum size of a wrong region in pixels
# Distances from a click at which changes begin to fade and end, as multiples of the size of the wrong region.
_ADDED_REACH, _REMOVED_REACH = (2.0, 3.0), (1.5, 2.5)


def find_cells(points: Iterable[Point], shape: tuple[int, int]) -> Iterator[tuple[int, int]]:
    """Yield the row and column of each point on a grid."""
    height, width = shape
    for x, y in points:
        yield min(int(y * height), height - 1), min(int(x * width), width - 1)


def remove_clicked_regions(
    probability: Probability,
    labels: LabelMap,
    after: Probability,
    threshold: float,
    remove: Iterable[Point],
    is_other: Callable[[NDArray[np.bool_]], bool],
    added: Collection[Point],
) -> Probability:
    """Remove clicked regions if they are other objects: by `is_other`, or because the click is in their middle.

    The object IDs, uint8 [h, w], tell objects that touch apart. Parts with points that were `added` stay, unless the
    click is so near that it takes them back.
    """
    for cell in find_cells(remove, probability.shape):
        regions, areas = find_regions(probability >= threshold, labels)
        region = regions == regions[cell]
        if not regions[cell]:
            continue
        is_mostly_removed = (after[region] < threshold).mean() > _MAX_REMOVED
        is_small = areas[regions[cell]] < areas.max() or is_mostly_removed
        depth = cv2.distanceTransform(np.pad(region.view(np.uint8), 1), cv2.DIST_L2, 5)[1:-1, 1:-1]
        if (is_small and depth[cell] >= _MIDDLE * depth.max()) or is_other(region):
            parts, _ = find_regions(region & (after >= threshold))
            kept = [parts[other] for other in find_cells(added, parts.shape) if math.dist(cell, other) > depth[cell]]
            probability = _remove(probability, region & ~(np.isin(parts, kept) & (parts > 0)), threshold)
    return probability


def limit_change(after: Probability, before: Probability, threshold: float, clicks: Clicks) -> Probability:
    """Return the probability after a change that is limited to the surroundings of new clicks.

    People click into the middle of a wrong region, so the distance from a click to the mask's border is the size of the
    region, and the change ends a little farther away. A click on the object only adds pixels, one off it only removes
    some, and all of them are connected with the click.
    """
    limited = before
    for (row, column), point in zip(find_cells(clicks.add, before.shape), clicks.add, strict=True):
        regions, _ = find_regions(after >= threshold)
        change = np.where(_with_border(regions == regions[row, column]), np.maximum(after - limited, 0), 0)
        size = _find_distance(limited >= threshold, row, column)
        limited = limited + _draw_window(point, before.shape, size, *_ADDED_REACH) * change
    for (row, column), point in zip(find_cells(clicks.remove, before.shape), clicks.remove, strict=True):
        mask = limited >= threshold
        regions, areas = find_regions(mask)
        removed, _ = find_regions(mask & (after < threshold))
        change = np.where(_with_border(removed == removed[row, column]), np.minimum(after - limited, 0), 0)
        size = _find_distance(~mask, row, column)
        reduced = limited + _draw_window(point, before.shape, size, *_REMOVED_REACH) * change
        label = regions[row, column]
        if areas[label] == areas.max() and (reduced[regions == label] < threshold).mean() > _MAX_REMOVED:
            reduced = limited + _draw_window(point, before.shape, 0, 1, 2) * change  # the main object stays
        limited = reduced
    return np.asarray(limited, np.float32)


def _with_border(region: NDArray[np.bool_]) -> NDArray[np.bool_]:
    return cv2.dilate(region.view(np.uint8), np.ones((3, 3), np.uint8)) > 0


def _find_distance(mask: NDArray[np.bool_], row: int, column: int) -> float:
    """Return the distance from a cell to a mask, or the frame's longer side if that is empty."""
    if not mask.any():
        return float(max(mask.shape))
    return float(cv2.distanceTransform((~mask).view(np.uint8), cv2.DIST_L2, 5)[row, column])


def _draw_window(point: Point, shape: tuple[int, int], size: float, full: float, end: float) -> NDArray[np.float32]:
    """Return weights that are 1 up to `full` times the size from a point, and 0 from `end` times the size."""
    height, width = shape
    rows, columns = np.mgrid[:height, :width] + 0.5
    distance = np.hypot(columns - point[0] * width, rows - point[1] * height) / max(size, _MIN_SIZE)
    return np.asarray(np.clip((end - distance) / (end - full), 0, 1), np.float32)


def find_regions(
    mask: NDArray[np.bool_], labels: LabelMap | None = None
) -> tuple[NDArray[np.int32], NDArray[np.int64]]:
    """Return the number of the region at each pixel, 0 for none, and the area of each region by number.

    With object IDs, uint8 [h, w], objects that touch are regions of their own.
    """
    labels = np.zeros(mask.shape, np.uint8) if labels is None else extend_labels(labels)
    regions, count = np.zeros(mask.shape, np.int32), 1
    for object_id in np.flatnonzero(np.bincount(labels[mask])):
        is_object = mask & (labels == object_id)
        number, parts = cv2.connectedComponents(is_object.view(np.uint8), connectivity=8)
        regions[is_object] = parts[is_object] + (count - 1)
        count += number - 1
    return regions, np.bincount(regions[mask], minlength=count)


def _remove(probability: Probability, region: NDArray[np.bool_], threshold: float) -> Probability:
    """Lower the probability in a region and along its soft border, but not that of other regions."""
    around = cv2.dilate(region.view(np.uint8), np.ones((5, 5), np.uint8)) > 0
    others = (probability >= threshold) & ~region
    return np.where(around & ~others, _REMOVED_FACTOR * probability, probability).astype(np.float32)
