"""Find the unknown region of a frame: the pixels near an edge of the probability map."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import MAX_REMAP_SIDE
from isomer.masks import Window
from isomer.media.images.resize import downscale
from isomer.segment.edges.guided_filter import Plane

_CERTAIN = 0.8
"""Probability above which a cell certainly is the object; below 1 minus this it certainly is background."""
_REACH = 1 / 40
"""Distance from an uncertain cell up to which cells are unknown too, as a fraction of the frame's diagonal."""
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


def find_unknown_region(
    image: NDArray[np.uint8], probability: Plane, diagonal: int, margin: int, is_averaged: bool
) -> UnknownRegion | None:
    """Return the unknown region of a frame, or None if all pixels are certain.

    Args:
        image: The frame, uint8 RGB [H, W, 3].
        probability: Its probability map, float32 [H, W].
        diagonal: Diagonal of the coarse grid in cells.
        margin: Cells around the unknown region to include.
        is_averaged: Whether a cell has the mean of its pixels, or the value at its center.
    """
    shrink: Callable[..., object] = downscale if is_averaged else cv2.resize
    height, width = probability.shape
    cell_size = max(1, round(float(np.hypot(height, width)) / diagonal))
    rows, columns = -(-height // cell_size), -(-width // cell_size)
    coarse = np.asarray(shrink(probability, (columns, rows)), np.float32)
    is_object, is_background = ((side >= _CERTAIN).view(np.uint8) for side in (coarse, 1 - coarse))
    disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * round(_REACH * diagonal) + 1,) * 2)
    is_certain = cv2.max(cv2.erode(is_object, disc), cv2.erode(is_background, disc))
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
    small = np.asarray(shrink(image[window], (x.stop - x.start, y.stop - y.start)), np.uint8)
    return UnknownRegion(small, _remove_small_regions(coarse)[y, x], is_unknown[y, x] > 0, window)


def _remove_small_regions(probability: Plane) -> Plane:
    """Return a probability map without small regions and small holes."""
    result: Plane = probability.copy()
    for side, replacement in ((probability >= 0.5, 0), (probability < 0.5, 1)):
        connectivity = 4 if replacement == 0 else 8
        regions = np.asarray(cv2.connectedComponents(side.view(np.uint8), connectivity=connectivity)[1], np.intp)
        is_small = np.bincount(regions.ravel()) < MIN_REGION * probability.size  # OpenCV's areas take longer
        is_small[0] = False
        if is_small.any():
            result[is_small.take(regions)] = replacement
    return result


def sample_planes(
    planes: Sequence[Plane], window: Window, pixels: NDArray[np.intp], width: int
) -> Iterator[tuple[NDArray[np.intp], list[Plane]]]:
    """Interpolate planes of the coarse grid at some pixels of the frame, in batches to save memory.

    Args:
        planes: Planes of the grid, float32 [h, w] each; their borders continue outside.
        window: Rows and columns of the frame that the grid covers.
        pixels: Indices in the flattened frame.
        width: Width of the frame.

    Yields:
        Some of the pixels, [n], and the values of each plane there, float32 [n].
    """
    groups = [cv2.merge(planes[first : first + 4]) for first in range(0, len(planes), 4)]  # four take the time of one
    for start in range(0, len(pixels), MAX_REMAP_SIDE):
        batch = pixels[start : start + MAX_REMAP_SIDE]
        rows = batch // width
        y, x = (
            (position.astype(np.float32)[None] + (0.5 - side.start)) * (cells / (side.stop - side.start)) - 0.5
            for position, side, cells in zip((rows, batch - rows * width), window, planes[0].shape, strict=True)
        )
        sampled = (cv2.remap(group, x, y, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE) for group in groups)
        yield batch, [np.asarray(plane[0], np.float32) for group in sampled for plane in cv2.split(group)]
