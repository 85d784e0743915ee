"""Maps of hair and fur, which a tile of the edge network is too small to tell from cloth; see `Sam2.find_hair`."""

from __future__ import annotations

import cv2
import numpy as np

from isomer.masks import Probability

UNKNOWN_HAIR = 128
"""Value of a map of hair, times 255, where nothing is known."""

_REACH = 1.0  # cells over which the object's answer spreads beyond its outline
_NEAR = np.ones((11, 11), np.uint8)  # pixels of a map of hair around an object, for which its answer holds


def spread_hair(hair: cv2.typing.MatLike, inside: cv2.typing.MatLike) -> Probability:
    """Return the share of hair in the object around each cell, given the part of each cell that they have.

    So a cell of the background gets the answer of the object beside it, whose strands it may show.
    """
    total, weight = (cv2.GaussianBlur(values, (0, 0), _REACH) for values in (hair, inside))
    return np.asarray(total / (weight + 1e-3), np.float32)


def forget_far_hair(hair: cv2.typing.MatLike, objects: cv2.typing.MatLike) -> Probability:
    """Return a map of hair that is unknown far from its objects, where a user may select others."""
    unknown, is_near = np.float32(UNKNOWN_HAIR / 255), cv2.dilate((objects > 0.1).astype(np.float32), _NEAR)
    return np.asarray(unknown + cv2.blur(is_near, (3, 3)) * (hair - unknown), np.float32)
