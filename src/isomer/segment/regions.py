"""Connected regions of probability maps."""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

Probability = NDArray[np.float32]

_REMAINING = 0.1  # factor for the probability of removed regions
_BORDER = np.ones((9, 9), np.uint8)  # the soft border of a region is removed with it


def label_regions(probability: Probability) -> tuple[int, NDArray[np.int32]]:
    """Return the number of labels and the label of each pixel, int32 [h, w].

    Connected regions with a probability of 0.5 or more have a label; 0 is the background.
    """
    count, labels = cv2.connectedComponents((probability >= 0.5).astype(np.uint8))
    return count, np.asarray(labels, np.int32)


def remove_regions(probability: Probability, is_removed: NDArray[np.bool_]) -> Probability:
    """Return a probability map in which the probability of some regions is close to 0.

    Args:
        probability: Probability map, float32 [h, w] in [0, 1].
        is_removed: Whether to remove the region of each label, see `label_regions`, bool [labels].
    """
    if not is_removed.any():
        return probability
    labels = label_regions(probability)[1]
    removed = is_removed.take(labels)
    near_removed = cv2.dilate(removed.view(np.uint8), _BORDER) > 0
    is_kept = (labels > 0) & ~removed
    result = np.where(near_removed & ~is_kept, probability * np.float32(_REMAINING), probability)
    return result.astype(np.float32, copy=False)
