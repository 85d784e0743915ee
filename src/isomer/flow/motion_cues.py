"""Which pixels move with an object, and which with its surroundings.

The detail network was trained on these cues: keep their values.
"""

from collections.abc import Sequence
from functools import reduce

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.rigid_motion import fit_motion, measure_deviation
from isomer.masks import Window

CUES = 4
"""Number of channels that `compute_motion_cues` returns."""

_POINTS = 12  # per side of the grid of points from which motions are estimated
_CONTEXT = 16  # pixels of the surroundings, beyond half the size of the object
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
        around = np.s_[max(y - margin, 0) : y + height + margin, max(x - margin, 0) : x + width + margin]
        motions = ((link, fit_motion(link, is_part, around, _POINTS, is_wide=margin > 0)) for link in neighbors)
        deviations = [_compare(neighbor, motion, window) for neighbor, motion in motions if motion is not None]
        cues.append(cv2.LUT(reduce(cv2.min, deviations), _COMPRESS) if deviations else unknown)
    return np.asarray(cv2.merge(cues), np.uint8)


def _compare(neighbor: Correspondence, motion: cv2.typing.MatLike, window: Window) -> cv2.typing.MatLike:
    difference, distance = measure_deviation(neighbor, motion, window)
    return cv2.merge([difference, cv2.convertScaleAbs(distance, alpha=_LEVELS_PER_PIXEL)])
