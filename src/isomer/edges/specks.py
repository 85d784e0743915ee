"""No streaks and no specks: alpha stays near the map, and connected to something that was found.

The edge network may follow a line of the background that has the object's color, and the flow tears crumbs off fast
limbs. Neither is sure of them. Size alone would not tell them from a thrown ball, or from a paw behind a post.
"""

import math

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Mask, find_window, label_mask, touched_regions
from isomer.media.images.decoded import Image
from isomer.media.images.tiles import max_pool

# Value from which on the map has a trace of the object, as it has in loose hair and in motion blur. Fainter values
# lie all around a widened map, and would let the lines of the background through.
_TRACE = 64
# Cells beyond that trace at which alpha has to be 0, by the map of hair. Only what is surely hair has loose strands.
_HAIR, _REACH = (80, 105, 135), (1.5, 4, 16)
_FADE = 0.7  # last fraction of that distance, in which the limit of alpha falls from 1 to 0
_FALL = (1 / (_FADE * np.interp(range(256), _HAIR, _REACH))).astype(np.float32)  # of the limit per cell, by hair
_VISIBLE = 51  # alpha times 255 from which on a cell connects its neighbors
_SURE = 230  # value of the map from which on a cell counts as found
_LIKELY = 200  # the same where alpha is sure; the edge network sharpens any contrast, so that alone shows nothing
_THICK = 0.0075  # width, of the diagonal, from which on an unsure part counts too: it would be seen to come and go
_RIM = np.ones((5, 5), np.uint8)  # cells around a speck, whose faint alpha goes with it


def cut_streaks(alpha: NDArray[np.float32], slope: NDArray[np.float32], rough: Image, hair: Image) -> None:
    """Limit alpha and its slope in a part of a grid by the distance from its map; both maps are times 255."""
    distance = opencv.distance_transform((rough < _TRACE).view(np.uint8), cv2.DIST_L2, 3)
    limit = opencv.multiply(distance, opencv.apply_table(hair, _FALL))
    np.subtract(1 / _FADE, limit, out=limit)
    np.maximum(limit, 0, out=limit)
    np.minimum(alpha, limit, out=alpha)
    slope *= np.minimum(limit, 1, out=limit)


def remove_specks(alpha: Image, values: Image, cell: int) -> None:
    """Erase the regions of alpha that are not connected to a found cell.

    Args:
        alpha: Alpha times 255, uint8 [H, W]; it is changed in place.
        values: Probability map times 255 from which it was estimated, uint8 [h, w] of any size.
        cell: Side in pixels of the cells that are connected; a narrower gap divides nothing.
    """
    peaks = max_pool(alpha, cell)
    is_visible = peaks >= _VISIBLE
    if label_mask(is_visible)[0] <= 2:  # the background and one region, as in most frames
        return
    is_kept = touched_regions(is_visible, _find_sure(peaks, values))
    is_speck = is_visible & ~is_kept
    if not is_speck.any():
        return
    rows, columns = cells = find_window(is_speck, len(_RIM) // 2)
    is_erased = (cv2.dilate(is_speck[cells].view(np.uint8), _RIM) > 0) & ~is_kept[cells]
    part = alpha[cell * rows.start : cell * rows.stop, cell * columns.start : cell * columns.stop]
    part[is_erased.repeat(cell, 0).repeat(cell, 1)[: len(part), : part.shape[1]]] = 0


def _find_sure(peaks: Image, values: Image) -> Mask:
    """Return the found cells, given the highest alpha of each. If none is sure, these are the surest ones."""
    rough = cv2.resize(values, peaks.shape[::-1])
    side = max(round(_THICK * math.hypot(*peaks.shape)), 2)
    thick = cv2.erode(cv2.inRange(peaks, (128,), (255,)), np.ones((side, side), np.uint8), borderValue=0)
    confirmed = peaks * (rough >= _LIKELY)
    certainty = np.maximum.reduce([rough, confirmed, thick]) * ((rough > 127) & (peaks >= _VISIBLE))
    return np.asarray(certainty >= min(_SURE, certainty.max()), bool)
