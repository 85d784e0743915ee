"""Conversion of masks to polygons and back."""

from collections.abc import Sequence
from functools import partial, reduce

import cv2
import numpy as np
from numpy.typing import NDArray

type Polygon = NDArray[np.float64]
"""Corners (x, y), float64 [N, 2]. Pixel (0, 0) spans 0 to 1, so whole numbers are corners of pixels."""


def mask_to_polygons(mask: NDArray[np.uint8], tolerance: float = 1.0) -> list[Polygon]:
    """Return a polygon for each region of a mask; pixels that only share a corner are not connected.

    A hole is joined to the outline by a cut without width, because annotation formats have no holes.
    """
    count, regions, stats, _ = cv2.connectedComponentsWithStats((mask != 0).astype(np.uint8), connectivity=4)
    polygons = []
    for region in range(1, count):
        x, y, width, height = stats[region, : cv2.CC_STAT_AREA]
        loops = _trace_edges(regions[y : y + height, x : x + width] == region)
        loops.sort(key=partial(cv2.contourArea, oriented=True), reverse=True)  # the outline has a positive area
        polygons.append(np.add(join_polygons([_simplify(loop, tolerance) for loop in loops]), (x, y)))
    return polygons


def join_polygons(polygons: Sequence[Polygon]) -> Polygon:
    """Join one or more polygons to a single one by cuts without width."""
    return reduce(_join, polygons)


def polygons_to_mask(polygons: Sequence[Polygon], size: Sequence[int]) -> NDArray[np.uint8]:
    """Return the mask, uint8 0/1 [H, W], of polygons: pixels whose center is inside one, by the even-odd rule."""
    mask = np.zeros(size, np.uint8)
    for polygon in polygons:
        mask |= _fill(polygon, size)
    return mask


def _fill(polygon: Polygon, size: Sequence[int]) -> NDArray[np.uint8]:
    height, width = size
    parity = np.zeros((height, width + 1), np.uint8)
    for (x0, y0), (x1, y1) in zip(polygon, np.roll(polygon, -1, axis=0), strict=True):
        (top, left), (bottom, right) = sorted(((y0, x0), (y1, x1)))
        first, last = (int(np.clip(np.ceil(y - 0.5), 0, height)) for y in (top, bottom))
        rows = np.arange(first, last)  # rows whose center the edge crosses
        if len(rows):
            crossings = left + (rows + 0.5 - top) * (right - left) / (bottom - top)
            parity[rows, np.clip(np.ceil(crossings - 0.5), 0, width).astype(int)] ^= 1
    return np.bitwise_xor.accumulate(parity[:, :width], axis=1)


def _trace_edges(inside: NDArray[np.bool_]) -> list[NDArray[np.int32]]:
    """Return the borders of a mask as loops of corners [N, 2], clockwise; those of holes are counterclockwise."""
    center = np.pad(inside, (0, 1))  # one cell per corner of a pixel; it holds the pixel below and to the right of it
    above, left = np.roll(center, 1, axis=0), np.roll(center, 1, axis=1)
    width = center.shape[1]
    # An edge has the number 4 x its first corner + its direction: right, down, left or up, with the mask to its right.
    step = (1, width, -1, -width)
    top, bottom = np.flatnonzero(center & ~above), np.flatnonzero(above & ~center)
    leading, trailing = np.flatnonzero(center & ~left), np.flatnonzero(left & ~center)
    starts = [4 * top, 4 * trailing + 1, 4 * (bottom + 1) + 2, 4 * (leading + width) + 3]
    edges = dict.fromkeys(np.concatenate(starts).tolist(), False)
    loops = []
    for start in edges:
        corners: list[int] = []
        edge, previous = start, -1
        while not edges[edge]:
            edges[edge] = True
            corner, direction = divmod(edge, 4)
            if direction != previous:
                corners.append(corner)
            previous = direction
            # Where two regions touch at a corner, the first turn, to the right, stays at the same region.
            turns = (4 * (corner + step[direction]) + (direction + turn) % 4 for turn in (1, 0, 3))
            edge = next(turn for turn in turns if turn in edges)
        if corners:
            if start % 4 == previous:  # the loop started in the middle of a side
                corners.pop(0)
            loops.append(np.stack(np.divmod(np.array(corners, np.int32), width)[::-1], axis=1))
    return loops


def _simplify(loop: NDArray[np.int32], tolerance: float) -> Polygon:
    """Remove corners by the algorithm of Douglas and Peucker, unless fewer than three remain."""
    simplified = cv2.approxPolyDP(loop, tolerance, closed=True)[:, 0]
    return np.asarray(simplified if len(simplified) > 2 else loop, np.float64)


def _join(outline: Polygon, other: Polygon) -> Polygon:
    """Join two polygons by a cut between their nearest corners."""
    distances = ((outline[:, None] - other[None]) ** 2).sum(-1)
    leave, enter = np.unravel_index(np.argmin(distances), distances.shape)
    around = np.concatenate((np.roll(other, -int(enter), axis=0), other[enter : enter + 1]))
    return np.concatenate((outline[: leave + 1], around, outline[leave:]))
