"""The backdrop around an object, as neighboring frames show it.

The flow is too coarse for a rope. But it gives the motion of the surroundings as a whole very exactly, and frames that
are aligned by that differ only in what moves by itself.
"""

from __future__ import annotations

from collections.abc import Mapping

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import pixel_grid
from isomer.masks import Mask, Window, window_size

_POINTS, _MIN_POINTS = 24, 12  # per side of the grid of points that align two frames, and the fewest that do
_TOLERANCE = 1.0  # pixels by which the flow of such a point may differ from the motion that it supports


def align_neighbors(
    frames: FrameWindow, links: Mapping[int, Correspondence], mask: Mask, window: Window
) -> list[NDArray[np.uint8]]:
    """Return a window of other frames, by position with their links to that of a mask, so that the backdrop fits."""
    motions, size = {n: _fit_motion(link, mask, window) for n, link in links.items()}, mask.shape[::-1]
    return [_align(frames.frame(n).decoded.resize(size), m, window) for n, m in motions.items() if m is not None]


def _fit_motion(link: Correspondence, mask: Mask, window: Window) -> NDArray[np.float64] | None:
    """Return the homography of the surroundings in a window, from the pixels of a mask to those of the link's frame."""
    scale = np.divide(mask.shape[::-1], link.confidence.shape[::-1]).astype(np.float32)
    step = max(int(mask[window].size ** 0.5 / _POINTS / scale[0]), 1)
    grid = pixel_grid(*link.confidence.shape)[::step, ::step]
    source, target = ((points + 0.5) * scale - 0.5 for points in (grid, grid + link.flow[::step, ::step]))
    (rows, columns), (x, y) = window, np.rint(target).astype(int).transpose(2, 0, 1)
    is_used = (rows.start <= y) & (y < rows.stop) & (columns.start <= x) & (x < columns.stop)
    is_used[is_used] = ~mask[y[is_used], x[is_used]]
    is_used &= link.confidence[::step, ::step] > 0.3
    if np.count_nonzero(is_used) < _MIN_POINTS:
        return None
    matrix = cv2.findHomography(target[is_used], source[is_used], cv2.RANSAC, _TOLERANCE, maxIters=100)[0]
    return None if matrix is None else np.asarray(matrix, np.float64)


def _align(image: NDArray[np.uint8], motion: NDArray[np.float64], window: Window) -> NDArray[np.uint8]:
    """Return a window of a neighboring frame as it would lie in this one."""
    rows, columns = window
    matrix = motion @ np.array([[1, 0, columns.start], [0, 1, rows.start], [0, 0, 1]])
    size, flags = window_size(window), cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpPerspective(image, matrix, size, None, flags, cv2.BORDER_REPLICATE), np.uint8)
