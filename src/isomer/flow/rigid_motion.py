"""The motion of a whole part of the picture, such as that of the background, which is the camera's.

Optical flow is too coarse for limbs and ropes. But it gives the motion of a large part very exactly, and frames that
are aligned by that differ only in what moves by itself.
"""

from functools import lru_cache

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import pixel_grid
from isomer.masks import WHOLE, Mask, Window

_MIN_POINTS = 8
_TOLERANCE = 0.7  # pixels by which the flow of a point may differ from the motion that it supports


def fit_motion(
    link: Correspondence, is_part: Mask, window: Window, count: int, is_wide: bool = True
) -> cv2.typing.MatLike | None:
    """Return the homography that most points of a part follow; None if too few have a reliable flow.

    Args:
        link: The flow.
        is_part: Pixels of the part, at the size of the flow.
        window: Where the points lie.
        count: Number of points along a side of the window.
        is_wide: False for a part that is too small for a homography; it gets a similarity transform.
    """
    step = max(int(is_part[window].size ** 0.5) // count, 1)
    points = tuple(slice(side.start, side.stop, step) for side in window)
    is_used = is_part[points] & (link.confidence[points] > 0.5)
    if np.count_nonzero(is_used) < _MIN_POINTS:
        return None
    source = pixel_grid(*is_part.shape)[points][is_used]
    target = source + link.flow[points][is_used]
    if is_wide:
        order = _shuffled(len(source))  # this method trusts the first points most
        return cv2.findHomography(source[order], target[order], cv2.RHO, _TOLERANCE, maxIters=60)[0]
    matrix = cv2.estimateAffinePartial2D(source, target, None, cv2.RANSAC, _TOLERANCE, 30, refineIters=1)[0]
    return None if matrix is None else np.vstack([matrix, (0, 0, 1)])


@lru_cache(maxsize=512)
def _shuffled(count: int) -> NDArray[np.int64]:
    return np.random.default_rng(0).permutation(count)


def measure_deviation(
    link: Correspondence, motion: cv2.typing.MatLike, window: Window = WHOLE
) -> tuple[cv2.typing.MatLike, cv2.typing.MatLike]:
    """Return what a motion leaves unexplained in each pixel of a window: gray levels, and pixels of the flow."""
    image, other = link.images
    source = pixel_grid(*image.shape)[window]
    target = cv2.perspectiveTransform(source, motion)
    x, y = cv2.split(target)
    aligned = cv2.remap(other, x, y, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    return cv2.absdiff(image[window], aligned), cv2.magnitude(*cv2.split(source + link.flow[window] - target))
