"""Label maps: the object ID at each pixel."""

from collections.abc import Mapping

import cv2
import numpy as np
from numpy.typing import NDArray

type LabelMap = NDArray[np.uint8]
"""Object ID at each pixel, uint8 [H, W]; 0 is background."""
MAX_ID = 255


def object_ids(labels: LabelMap) -> list[int]:
    """Return the IDs of the objects in a label map, in ascending order."""
    return [int(object_id) for object_id in np.flatnonzero(np.bincount(labels[labels > 0]))]


def extend_labels(labels: LabelMap) -> LabelMap:
    """Return a label map in which every pixel has the ID of the nearest object; unchanged if there is no object."""
    if np.count_nonzero(labels) == np.count_nonzero(labels == labels.max()):  # one object, as in most frames
        return np.full_like(labels, labels.max())
    _, nearest = cv2.distanceTransformWithLabels(
        (labels == 0).astype(np.uint8), cv2.DIST_L2, 5, labelType=cv2.DIST_LABEL_PIXEL
    )
    values = np.zeros(int(nearest.max()) + 1, np.uint8)
    values[nearest[labels > 0]] = labels[labels > 0]
    return values[nearest]


def replace_ids(labels: LabelMap, new_ids: Mapping[int, int]) -> LabelMap:
    """Return a label map in which some IDs are replaced by others."""
    return np.array([new_ids.get(n, n) for n in range(MAX_ID + 1)], np.uint8)[labels] if new_ids else labels


def resize_labels(labels: LabelMap, shape: tuple[int, ...]) -> LabelMap:
    """Resize a label map to (height, width)."""
    height, width = shape
    return cv2.resize(labels, (width, height), interpolation=cv2.INTER_NEAREST).astype(np.uint8, copy=False)
