"""Ropes stay as the map has them. They are a pixel wide, and the edge network loses those that the picture hides."""

import cv2
import numpy as np

from isomer import opencv
from isomer.flow.warp import resize_map
from isomer.masks import label_mask, probability_from_uint8
from isomer.media.images.decoded import Image
from isomer.media.matte import to_alpha

_BODY = np.ones((5, 5), np.uint8)  # pixels of the map that do not fit into a rope
_HIDDEN = 224  # value of a body's map from which on a rope lies inside of it
_MIN_LENGTH = 12  # pixels for which a rope has nothing beside it; a corner or a strand of hair has fewer
_NEIGHBORS = np.ones((3, 3), np.uint8)


def keep_ropes(alpha: Image, values: Image) -> None:
    """Raise alpha on the thin lines of which its map is certain; both are times 255, and may differ in size."""
    bodies = opencv.morphology(values, cv2.MORPH_OPEN, _BODY)
    is_free = values - bodies == 255
    if np.count_nonzero(is_free) < _MIN_LENGTH:
        return
    _, lines = label_mask((values == 255) & (bodies < _HIDDEN))
    is_rope = np.isin(lines, np.flatnonzero(np.bincount(lines[is_free]) >= _MIN_LENGTH))
    is_near = opencv.dilate(is_rope.view(np.uint8), _NEIGHBORS)
    drawn = to_alpha(resize_map(probability_from_uint8(values), *alpha.shape), 0.5)
    np.maximum(alpha, drawn * opencv.resize(is_near, alpha.shape[::-1], interpolation=cv2.INTER_NEAREST), out=alpha)
