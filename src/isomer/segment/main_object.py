"""Leave out bystanders and parked cars: uncertain regions, much smaller than the main object and away from it."""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Probability, label_regions, remove_regions

_SMALL = 0.4  # fraction of the largest region's area below which a region is left out
_CERTAIN = 0.8  # mean probability from which on a region stays, such as the pilot below a paraglider
_DISTANCE = 0.75  # from the largest region, in square roots of its area, within which a nearly certain one stays too


def keep_main_object(probability: Probability) -> Probability:
    """Return the map without the regions of other objects; the same array if it has none.

    The stream passes the averages of its key frames, so the certainty of a region is that along its shot.
    """
    return remove_regions(probability, _find_others(probability))


def _find_others(probability: Probability) -> NDArray[np.bool_]:
    """Return whether each label of `label_regions` is of another object."""
    count, labels = label_regions(probability)
    if count <= 2:
        return np.zeros(count, bool)
    pixels = np.flatnonzero(labels > 0)  # most others are background
    regions = labels.take(pixels)
    areas = np.bincount(regions, minlength=count)
    main = int(areas.argmax())
    certainty = (np.bincount(regions, probability.take(pixels), count) / areas.clip(1) - 0.5) / (_CERTAIN - 0.5)
    is_other = np.asarray((areas < _SMALL * areas[main]) & (certainty < 1), bool)
    is_other[0] = False
    if is_other.any():
        reach = _DISTANCE * np.sqrt(areas[main])
        x, y, width, height = cv2.boundingRect((labels == main).view(np.uint8))
        margin = round(1.05 * reach) + 1  # OpenCV's distances are up to 4.5 % too short
        near = labels[max(y - margin, 0) : y + height + margin, max(x - margin, 0) : x + width + margin]
        distances = cv2.distanceTransform((near != main).view(np.uint8), cv2.DIST_L2, 3)
        is_other[near[distances < reach * certainty.take(near)]] = False  # a faint region must be nearer
    return is_other
