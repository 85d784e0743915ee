"""Find the unknown region of a frame: the pixels near an edge of the probability map."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import resize_map
from isomer.media.images.resize import downscale
from isomer.options import Window
from isomer.segment.edges.guided_filter import Plane

_GRID_DIAGONAL = 200
"""Diagonal of the coarse grid in cells: a fifth of that of a frame of 854x480."""
_STRIP_ROWS = 16
"""Rows of cells that are upsampled at once."""

_CERTAIN = 0.8
"""Probability above which a cell certainly is the object; below 1 minus this it certainly is background."""
_REACH = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (11, 11))
"""Cells around an uncertain cell that are unknown too."""
MIN_REGION = 0.0005
"""Smallest region, and smallest hole, as a fraction of the frame: smaller ones are errors of the network."""


class UnknownRegion(NamedTuple):
    """The unknown region and its surroundings on the coarse grid.

    Attributes:
        image: Image, uint8 RGB [h, w, 3].
        probability: Probability map without small regions and holes, float32 [h, w].
        is_unknown: Whether a cell is unknown, bool [h, w].
        window: Rows and columns of the frame that the grid covers.
    """

    image: NDArray[np.uint8]
    probability: Plane
    is_unknown: NDArray[np.bool_]
    window: Window


def find_unknown_region(image: NDArray[np.uint8], probability: Plane, margin: int) -> UnknownRegion | None:
    """Return the unknown region of a frame, or None if all pixels are certain.

    Args:
        image: The frame, uint8 RGB [H, W, 3].
        probability: Its probability map, float32 [H, W].
        margin: Cells around the unknown region to include.
    """
    height, width = probability.shape
    cell_size = max(1, round(float(np.hypot(height, width)) / _GRID_DIAGONAL))
    rows, columns = -(-height // cell_size), -(-width // cell_size)
    coarse = downscale(probability, (columns, rows))
    is_object, is_background = ((side >= _CERTAIN).view(np.uint8) for side in (coarse, 1 - coarse))
    is_certain = cv2.max(cv2.erode(is_object, _REACH), cv2.erode(is_background, _REACH))
    is_unknown = np.asarray(1 - is_certain, np.uint8)
    left, top, box_width, box_height = cv2.boundingRect(is_unknown)
    if not box_width:
        return None
    y = slice(max(0, top - margin), min(rows, top + box_height + margin))
    x = slice(max(0, left - margin), min(columns, left + box_width + margin))
    window = (
        slice(round(y.start * height / rows), round(y.stop * height / rows)),
        slice(round(x.start * width / columns), round(x.stop * width / columns)),
    )
    small = downscale(image[window], (x.stop - x.start, y.stop - y.start))
    return UnknownRegion(small, _remove_small_regions(coarse)[y, x], is_unknown[y, x] > 0, window)


def _remove_small_regions(probability: Plane) -> Plane:
    """Return a probability map without small regions and small holes."""
    result: Plane = probability.copy()
    for side, replacement in ((probability >= 0.5, 0), (probability < 0.5, 1)):
        connectivity = 4 if replacement == 0 else 8
        _, regions, stats, _ = cv2.connectedComponentsWithStats(side.view(np.uint8), connectivity=connectivity)
        is_small = stats[:, cv2.CC_STAT_AREA] < MIN_REGION * probability.size
        is_small[0] = False
        if is_small.any():
            result[is_small[regions]] = replacement
    return result


def upsample_planes(planes: Sequence[Plane], unknown: UnknownRegion) -> Iterator[tuple[Window, list[Plane]]]:
    """Upsample planes of the coarse grid to the frame's pixels, strip by strip to save memory.

    Args:
        planes: Planes of the grid, float32 [h, w] each.
        unknown: Unknown region; strips cover only its surroundings.

    Yields:
        Rows and columns of a strip in the frame, and the planes there.
    """
    (grid_rows, grid_columns), (rows, columns) = unknown.is_unknown.shape, unknown.window
    cell_height, cell_width = (rows.stop - rows.start) / grid_rows, (columns.stop - columns.start) / grid_columns
    for first in range(0, grid_rows, _STRIP_ROWS):
        last = min(first + _STRIP_ROWS, grid_rows)
        left, _, width, _ = cv2.boundingRect(unknown.is_unknown[first:last].view(np.uint8))
        if not width:
            continue
        # One more cell on each side: strips join without a seam, and the weight of the region fades inside them.
        low, high = max(first - 1, 0), min(last + 1, grid_rows)
        left, right = max(left - 1, 0), min(left + width + 1, grid_columns)
        start, end, offset = round(first * cell_height), round(last * cell_height), round(low * cell_height)
        x = slice(round(left * cell_width), round(right * cell_width))
        size = round(high * cell_height) - offset, x.stop - x.start
        upsampled = [resize_map(plane[low:high, left:right], *size)[start - offset : end - offset] for plane in planes]
        window = (
            slice(rows.start + start, rows.start + end),
            slice(columns.start + x.start, columns.start + x.stop),
        )
        yield window, upsampled
