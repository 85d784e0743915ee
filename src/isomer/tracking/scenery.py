"""Tell a lost object from the scenery that SAM 2 takes for it.

A find is scenery if an earlier frame shows the same pixels at a place where the object was not.
"""

from collections.abc import Iterable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.frame_window import FrameWindow
from isomer.tracking.references import Reference

_MAX_SIDE = 24  # pixels; a mask with a larger area than this square is compared in a smaller image
_BORDER = np.ones((5, 5), np.uint8)  # what is compared around a mask, so that its outline counts
_MAX_DIFFERENCE = 0.4  # of two pictures of the same scenery, as a fraction of their contrast
_NOISE, _MARGIN = 3, 1.5  # levels, and factor, by which the scenery has to fit better than the object
_MIN_OVERLAP = 0.2  # fraction of the smaller of two masks from which on they have the same place


def is_scenery(frames: FrameWindow, found: Reference, known: Iterable[Reference]) -> bool:
    """Whether the picture of a find is also in a frame in which the object is known to be somewhere else."""
    scale = min(_MAX_SIDE / max(int(np.count_nonzero(found.mask)), 1) ** 0.5, 1)
    image, mask = _shrink(frames, found, scale)
    weights = np.asarray(cv2.dilate(np.ceil(mask), _BORDER), np.float32)
    x, y, width, height = cv2.boundingRect(weights.astype(np.uint8))
    if not width:
        return False
    picture, mask, weights = (array[y : y + height, x : x + width] for array in (image, mask, weights))
    contrast = np.sqrt(picture[weights > 0].var(0).mean())
    for other_image, other_mask in (_shrink(frames, other, scale) for other in known if other.is_visible):
        squares = cv2.matchTemplate(other_image, picture, cv2.TM_SQDIFF, mask=weights)
        differences = np.sqrt(squares.clip(0) / (3 * weights.sum()))
        overlaps = cv2.matchTemplate(other_mask, mask, cv2.TM_CCORR)
        is_own = overlaps > _MIN_OVERLAP * min(mask.sum(), other_mask.sum())
        own, elsewhere = (differences[places].min(initial=np.inf) for places in (is_own, ~is_own))
        if elsewhere < _MAX_DIFFERENCE * contrast and _MARGIN * (elsewhere + _NOISE) < own:
            return True
    return False


def _shrink(frames: FrameWindow, reference: Reference, scale: float) -> tuple[NDArray[np.float32], NDArray[np.float32]]:
    """Return a smaller image and mask. The image is blurred, because the camera does not move by whole pixels."""
    height, width = reference.logits.shape
    size = [max(round(scale * side), 1) for side in (width, height)]
    arrays = frames.frame(reference.position).decoded.resize((width, height)), reference.mask
    image, mask = (cv2.resize(array.astype(np.float32), size, interpolation=cv2.INTER_AREA) for array in arrays)
    return np.asarray(cv2.GaussianBlur(image, (0, 0), 0.8), np.float32), np.asarray(mask, np.float32)
