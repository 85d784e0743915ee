"""What one correction changes in one frame. Patches lie over the automatic maps, which never change."""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.labels import LabelMap, resize_labels

type Values = NDArray[np.uint8]
"""Probability map times 255, uint8 [h, w]."""


class Patch(NamedTuple):
    """Three planes of the size of the frame's map, uint8 [h, w] each. Where all are 0, the frame stays as it is.

    Attributes:
        added: The map is raised to these values.
        removed: The map is lowered to 255 minus these values.
        ids: New object IDs.
    """

    added: Values
    removed: Values
    ids: LabelMap

    @property
    def is_empty(self) -> bool:
        """Whether it changes nothing."""
        return not any(plane.any() for plane in self)

    def join(self, other: Patch) -> Patch:
        """Return one patch with the changes of two. Joining the same patch again changes nothing."""
        return Patch(*map(np.maximum, self, other, strict=False))

    def apply_to_map(self, values: Values) -> Values:
        """Return a probability map with the patch."""
        if values.shape != self.added.shape:
            values = np.asarray(cv2.resize(values, self.added.shape[::-1]), np.uint8)
        return np.asarray(np.minimum(np.maximum(values, self.added), 255 - self.removed), np.uint8)

    def apply_to_labels(self, labels: LabelMap) -> LabelMap:
        """Return a label map of any size with the patch."""
        ids, removed = (resize_labels(plane, labels.shape) for plane in (self.ids, self.removed))
        return np.asarray(np.where(ids > 0, ids, labels) * (removed < 128), np.uint8)

    def to_image(self) -> NDArray[np.uint8]:
        """Return the planes one above the other, as they are stored."""
        return np.concatenate(self)

    @classmethod
    def from_image(cls, image: NDArray[np.uint8]) -> Patch:
        """Create a patch from the image of `to_image`."""
        height = len(image) // 3
        return cls(image[:height], image[height : 2 * height], image[2 * height : 3 * height])
