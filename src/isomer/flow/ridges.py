"""Ridges: the pixels of lines that are thinner than five pixels, and brighter or darker than both of their sides."""

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Mask

_DISK = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (5, 5))  # does not fit into a thin line
_NEIGHBORS = np.ones((3, 3), np.uint8)
_MIN_CONTRAST = 12  # levels from which on a ridge is more than noise
_NOISE_FACTOR = 3  # contrast of a moving ridge, as a multiple of the usual difference to the backdrop
_NEWNESS = 1.3  # the same, as a multiple of the contrast of the backdrop's ridges in its place


def _measure_ridges(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return the contrast of the ridges in an RGB image, in levels."""
    bright, dark = (opencv.morphology(image, kind, _DISK) for kind in (cv2.MORPH_TOPHAT, cv2.MORPH_BLACKHAT))
    return _max_channel(opencv.maximum(bright, dark))


def find_moving_ridges(image: NDArray[np.uint8], backdrops: Sequence[NDArray[np.uint8]], inside: Mask) -> Mask:
    """Return the ridges that three aligned frames lack, given the mask of the objects."""
    difference = _take_rank([_max_channel(opencv.absdiff(image, other)) for other in backdrops], len(backdrops) - 3)
    limit, ridge = max(_MIN_CONTRAST, _NOISE_FACTOR * np.median(difference[~inside])), _measure_ridges(image)
    # Parallax moves the backdrop's own lines by a pixel.
    behind = _take_rank([opencv.dilate(_measure_ridges(other), _NEIGHBORS) for other in backdrops], 1)
    return np.asarray((difference > limit) & (ridge > limit) & (ridge > _NEWNESS * behind))


def _take_rank(planes: Sequence[NDArray[np.uint8]], rank: int) -> NDArray[np.uint8]:
    """Return `np.sort(planes, 0)[rank]`, which itself takes twenty times as long for a few planes."""
    ordered = list(planes)
    for first in range(rank + 1):
        for other in range(first + 1, len(ordered)):
            pair = ordered[first], ordered[other]
            ordered[first], ordered[other] = opencv.minimum(*pair), opencv.maximum(*pair)
    return ordered[rank]


def _max_channel(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    red, green, blue = opencv.split(image)
    return opencv.maximum(opencv.maximum(red, green), blue)
