"""What stands out from the backdrop around an object, which is known from neighboring frames.

The flow is too coarse for a racket or a stick. But it gives the motion of the surroundings as a whole very exactly, and
frames that are aligned by that differ only in what moves by itself.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import pixel_grid
from isomer.masks import Mask, Window, find_window, window_size

MOVING = 0.55
"""Fraction of a mask that differs from the backdrop if it moves."""
_REACH, _MIN_REACH = 0.8, 32  # of the surroundings: as a fraction of the square root of the object's area, in pixels
_POINTS, _MIN_POINTS = 24, 12  # per side of the grid of points that align two frames, and the fewest that do
_TOLERANCE = 1.0  # pixels by which the flow of such a point may differ from the motion that it supports
_MIN_DIFFERENCE, _NOISE_FACTOR = 14, 3  # in levels, and as a multiple of the usual difference in the surroundings
_SHADE, _MAX_TINT = (0.25, 0.97), 0.12  # fraction of the light that a shadow leaves, and how much its channels differ
_BLACK = np.float32(8)  # levels that are added before a division, so that noise in the dark has no color


class Movement(NamedTuple):
    """The pixels around an object that differ from the backdrop."""

    is_moving: Mask
    is_shadow: Mask  # those of them that are only darker


def find_movement(frames: FrameWindow, keys: Sequence[int], position: int, mask: Mask) -> Movement:
    """Return what moves by itself around a mask in one of some key frames; nothing without two aligned neighbors."""
    movement = Movement(np.zeros_like(mask), np.zeros_like(mask))
    if not mask.any():
        return movement
    window, size = find_window(mask, max(int(_REACH * np.count_nonzero(mask) ** 0.5), _MIN_REACH)), mask.shape[::-1]
    others = align_neighbors(frames, _list_neighbors(frames, keys, position), mask, window)
    is_backdrop = ~mask[window][::4, ::4]
    if len(others) < 2 or not is_backdrop.any():
        return movement
    image = frames.frame(position).decoded.resize(size)[window]
    differences = np.stack([cv2.blur(max_channel(cv2.absdiff(image, other)), (3, 3)) for other in others])
    noise = np.median(differences[:, ::4, ::4][:, is_backdrop], 1)
    differs = differences > np.maximum(_NOISE_FACTOR * noise, _MIN_DIFFERENCE)[:, None, None]
    # A slow object may still be there in one of four neighbors. With fewer, a place where it was would count too.
    is_moving = differs.sum(0, np.uint8) >= (3 if len(others) > 2 else 2)
    movement.is_moving[window] = is_moving
    light = (image[is_moving] + _BLACK) / (np.median([other[is_moving] for other in others], 0) + _BLACK)
    darkest, brightest = light.min(1), light.max(1)
    movement.is_shadow[window][is_moving] = (
        (darkest > _SHADE[0]) & (brightest < _SHADE[1]) & (brightest - darkest < _MAX_TINT)
    )
    return movement


def align_neighbors(
    frames: FrameWindow, links: Mapping[int, Correspondence], mask: Mask, window: Window
) -> list[NDArray[np.uint8]]:
    """Return a window of other frames, by position with their links to that of a mask, so that the backdrop fits."""
    motions, size = {n: _fit_motion(link, mask, window) for n, link in links.items()}, mask.shape[::-1]
    return [_align(frames.frame(n).decoded.resize(size), m, window) for n, m in motions.items() if m is not None]


def _list_neighbors(frames: FrameWindow, keys: Sequence[int], position: int) -> dict[int, Correspondence]:
    """Return the correspondences to a key frame from up to four frames of its intervals, whose flow is known."""
    index = keys.index(position)
    ends = [key for key in keys[max(index - 1, 0) : index + 2] if key != position]
    links = {end: frames.link(end, position) for end in ends}
    for end in ends:
        for fraction in (0.4,) if len(ends) > 1 else (0.3, 0.6):
            if (other := round(position + fraction * (end - position))) not in (position, end):
                between = frames.between(min(position, end), other, max(position, end))
                links[other] = between.to_before if position < end else between.to_after
    return links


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


def max_channel(image: cv2.typing.MatLike) -> cv2.typing.MatLike:
    """Return the largest of three channels."""
    red, green, blue = cv2.split(image)
    return cv2.max(cv2.max(red, green), blue)
