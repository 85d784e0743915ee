"""Points, boxes and distances in masks."""

from collections.abc import Iterable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, find_window, label_mask

type Point = tuple[float, float]
"""x from the left and y from the top, as fractions of the frame."""
type Box = tuple[float, float, float, float]
"""x, y, width and height, as fractions of the frame."""

_FRINGE = 0.05  # width of the fringe around a mask, as a fraction of the square root of its area
_TOUCH = 4  # distance in pixels up to which two masks border on each other


def cell_at(point: Point, shape: tuple[int, ...]) -> tuple[int, int]:
    """Return the row and the column of a point."""
    return min(int(point[1] * shape[0]), shape[0] - 1), min(int(point[0] * shape[1]), shape[1] - 1)


def draw_points(points: Iterable[Point], shape: tuple[int, ...], radius: int = 2) -> Mask:
    """Return a mask with a disk at each point."""
    mask = np.zeros(shape, np.uint8)
    for point in points:
        cv2.circle(mask, cell_at(point, shape)[::-1], radius, 1, cv2.FILLED)
    return mask > 0


def draw_box(box: Box, shape: tuple[int, ...]) -> Mask:
    """Return the mask of a box."""
    x, y, width, height = box
    (top, left), (bottom, right) = cell_at((x, y), shape), cell_at((x + width, y + height), shape)
    mask = np.zeros(shape, bool)
    mask[top : bottom + 1, left : right + 1] = True
    return mask


def box_around(mask: Mask) -> Box:
    """Return the bounding box of a mask."""
    x, y, width, height = cv2.boundingRect(mask.view(np.uint8))
    return x / mask.shape[1], y / mask.shape[0], width / mask.shape[1], height / mask.shape[0]


def overlap(box: Box, other: Box) -> float:
    """Return the fraction of a box that is inside another."""
    sides = (min(box[n] + box[n + 2], other[n] + other[n + 2]) - max(box[n], other[n]) for n in (0, 1))
    return float(np.prod([max(side, 0) for side in sides])) / max(box[2] * box[3], 1e-9)


def compare_boxes(box: Box, other: Box) -> float:
    """Return the fraction of the larger of two boxes that both have in common."""
    return min(overlap(box, other), overlap(other, box))


def distance_to(mask: Mask) -> NDArray[np.float32]:
    """Return the distance of each pixel to a mask, in pixels."""
    return np.asarray(cv2.distanceTransform((~mask).view(np.uint8), cv2.DIST_L2, 3), np.float32)


def depth_in(mask: Mask) -> NDArray[np.float32]:
    """Return the distance of each pixel to the outside of a mask or of the frame, in pixels."""
    return distance_to(~np.pad(mask, 1))[1:-1, 1:-1]


def coverage(mask: Mask, of: Mask) -> float:
    """Return the fraction of the mask `of` that another one covers, 0 if it is empty."""
    return int(np.count_nonzero(mask & of)) / max(int(np.count_nonzero(of)), 1)


def measure_fringe(mask: Mask) -> float:
    """Return the distance in pixels up to which another outline is that of the same object."""
    return float(max(_FRINGE * np.count_nonzero(mask) ** 0.5, 2))


def subtract(mask: Mask, other: Mask) -> Mask:
    """Return a mask without another one, and without the fringe that remains where two outlines differ slightly."""
    rest = mask & ~other
    if not (rest.any() and (mask & other).any()):
        return rest
    width = measure_fringe(other)
    near = find_window(rest, 2 * int(width))  # for speed
    core = rest[near] & (distance_to(other[near]) > width)
    rest[near] &= distance_to(core) <= width + 1
    return rest


def contact(mask: Mask, other: Mask) -> float:
    """Return the fraction of a mask's outline that borders on another mask."""
    near = find_window(mask, 2 * _TOUCH)  # for speed
    outline = mask[near] & (distance_to(~mask[near]) < 2)
    return coverage(distance_to(other[near]) <= _TOUCH, outline)


def spread_points(mask: Mask, count: int, weights: NDArray[np.float32] | float = 1.0) -> list[Point]:
    """Return points that are deep inside a mask and far from each other, and have high weights; none if it is empty."""
    step = max(min(mask.shape) // 100, 1)  # every pixel would take ten times as long
    rows, columns = np.nonzero(mask[::step, ::step])
    rows, columns = rows * step, columns * step
    safety = (np.sqrt(depth_in(mask)) * weights)[rows, columns]
    distance = np.full(len(rows), float(sum(mask.shape)))
    points = []
    for _ in range(min(count, len(rows))):
        best = int((safety * distance).argmax())
        points.append((float(columns[best] + 0.5) / mask.shape[1], float(rows[best] + 0.5) / mask.shape[0]))
        distance = np.minimum(distance, np.hypot(rows - rows[best], columns - columns[best]))
    return points


def measure_thickness(mask: Mask) -> float:
    """Return the diameter of the largest disk in a mask, as a fraction of the frame's diagonal."""
    return float(2 * depth_in(mask[find_window(mask)]).max(initial=0) / np.hypot(*mask.shape))


def remove_thin(mask: Mask, thickness: float) -> Mask:
    """Return a mask without what is thinner than so many pixels."""
    side = max(round(thickness), 1) | 1
    return np.asarray(cv2.morphologyEx(mask.view(np.uint8), cv2.MORPH_OPEN, np.ones((side, side), np.uint8)) > 0)


def split_regions(mask: Mask, min_area: float) -> list[Mask]:
    """Return the connected regions of a mask that have more than an area in pixels, the largest first."""
    _, labels = label_mask(mask)
    areas = np.bincount(labels[mask])
    return [labels == label for label in np.argsort(-areas, kind="stable") if areas[label] > min_area]


def largest_region(mask: Mask) -> Mask:
    """Return the largest connected region of a mask; the mask itself if it is empty."""
    count, regions, statistics, _ = cv2.connectedComponentsWithStats(mask.view(np.uint8))
    return np.asarray(regions == 1 + statistics[1:, cv2.CC_STAT_AREA].argmax()) if count > 1 else mask
