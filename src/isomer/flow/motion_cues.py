"""Which pixels move with an object, and which with its surroundings.

Optical flow is too coarse for limbs and gaps. But it gives the motion of the surroundings as a whole very exactly, and
when a neighboring frame is aligned by that, the difference of the two shows even the spokes of a wheel.

The detail network was trained on these cues, and corrections of format 1 are replayed with them: keep their values.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache, reduce

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import pixel_grid
from isomer.masks import Window

CUES = 4
"""Number of channels that `compute_motion_cues` returns."""

_POINTS = 12  # per side of the grid of points from which motions are estimated
_MIN_POINTS = 8
_CONTEXT = 16  # pixels of the surroundings, beyond half the size of the object
_TOLERANCE = 0.7  # pixels by which the flow of a point may differ from the motion that it supports
_LEVELS_PER_PIXEL = 6  # a difference of the flow by one pixel counts like one of so many gray levels
_COMPRESS = np.rint(16 + 239 * np.arange(256) / (np.arange(256) + 16)).astype(np.uint8)  # small differences matter most


def compute_motion_cues(
    neighbors: Sequence[Correspondence], probability: NDArray[np.float32], window: Window = (slice(0, None),) * 2
) -> NDArray[np.uint8]:
    """Return how much each pixel of a window deviates from two motions, uint8 [h, w, CUES]; 0 means unknown.

    The channels are the differences of gray and of flow under the motion of the surroundings, then those under the
    motion of the object. Each is the smallest of all neighbors, because a pixel can be hidden in one.

    Args:
        neighbors: Correspondences of the frame to some others, mostly one before it and one after.
        probability: Rough map of the object, of their size.
        window: Part of the map with the object.
    """
    unknown = np.zeros((*probability[window].shape, 2), np.uint8)
    x, y, width, height = cv2.boundingRect((probability[window] >= 0.5).view(np.uint8))
    x, y = x + window[1].start, y + window[0].start
    cues = []
    for margin, is_part in (max(width, height) // 2 + _CONTEXT, probability < 0.1), (0, probability > 0.6):
        rows, columns = np.s_[max(y - margin, 0) : y + height + margin, max(x - margin, 0) : x + width + margin]
        step = max(int(is_part[rows, columns].size ** 0.5) // _POINTS, 1)
        points = np.s_[rows.start : rows.stop : step, columns.start : columns.stop : step]
        motions = ((neighbor, _fit_motion(neighbor, points, is_part, is_wide=margin > 0)) for neighbor in neighbors)
        deviations = [_compare(neighbor, motion, window) for neighbor, motion in motions if motion is not None]
        cues.append(cv2.LUT(reduce(cv2.min, deviations), _COMPRESS) if deviations else unknown)
    return np.asarray(cv2.merge(cues), np.uint8)


def _fit_motion(
    neighbor: Correspondence, points: Window, is_part: NDArray[np.bool_], is_wide: bool
) -> cv2.typing.MatLike | None:
    """Return the homography that most points of a part follow; of a part that is not wide, a similarity transform."""
    is_used = is_part[points] & (neighbor.confidence[points] > 0.5)
    if np.count_nonzero(is_used) < _MIN_POINTS:
        return None
    source = pixel_grid(*is_part.shape)[points][is_used]
    target = source + neighbor.flow[points][is_used]
    if is_wide:
        order = _shuffled(len(source))  # this method trusts the first points most
        return cv2.findHomography(source[order], target[order], cv2.RHO, _TOLERANCE, maxIters=60)[0]
    matrix = cv2.estimateAffinePartial2D(source, target, None, cv2.RANSAC, _TOLERANCE, 30, refineIters=1)[0]
    return None if matrix is None else np.vstack([matrix, (0, 0, 1)])


@lru_cache(maxsize=512)
def _shuffled(count: int) -> NDArray[np.int64]:
    return np.random.default_rng(0).permutation(count)


def _compare(neighbor: Correspondence, motion: cv2.typing.MatLike, window: Window) -> cv2.typing.MatLike:
    image, other = neighbor.images
    source = pixel_grid(*image.shape)[window]
    target = cv2.perspectiveTransform(source, motion)
    x, y = cv2.split(target)
    aligned = cv2.remap(other, x, y, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    distance = cv2.magnitude(*cv2.split(source + neighbor.flow[window] - target))
    return cv2.merge([cv2.absdiff(image[window], aligned), cv2.convertScaleAbs(distance, alpha=_LEVELS_PER_PIXEL)])
