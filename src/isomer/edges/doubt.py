"""A patch of which the map is unsure, such as a shoulder, leans toward the object if it has the object's colors.

The edge network cannot settle that: it moves an outline by only a few cells. Colors never count against a patch,
because the tracker loses parts more often than it invents them.
"""

import cv2
import numpy as np

from isomer import opencv
from isomer.media.images.decoded import Image
from isomer.media.images.histograms import compare_shares, find_bins

_LOW, _HIGH = 25, 230  # values of the map between which it is unsure
_THIN = 0.015  # width of a patch up to which it is only an outline, as a fraction of the diagonal
_AROUND = 3  # width of the surroundings whose colors count, as a multiple of that
_WEIGHT, _MAX_SAY = 0.5, 1.5  # of the logarithm of the ratio of a color's shares, and the largest logit from that


def settle_doubt(rough: Image, colors: Image, diagonal: float) -> Image:
    """Return the map of a grid, times 255, with the evidence of its RGB colors, given the grid's diagonal in cells."""
    side = round(_THIN * diagonal) | 1
    cores = cv2.erode(opencv.in_range(rough, (_LOW,), (_HIGH,)), np.ones((side, side), np.uint8), borderValue=0)
    if not cv2.hasNonZero(cores):
        return rough
    # The weight grows with the core, until the patch is twice as wide. If it came at once, the patch would pop.
    weights = opencv.scale_to_uint8(opencv.blur(cores, (3 * side, 3 * side)), alpha=3**2)
    settled, margin = rough.copy(), _AROUND * side
    for x, y, w, h in map(cv2.boundingRect, cv2.findContours(weights, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]):
        window = np.s_[max(y - margin, 0) : y + h + margin, max(x - margin, 0) : x + w + margin]
        np.maximum(settled[window], _raise_odds(rough[window], colors[window], weights[window]), out=settled[window])
    return settled


def _raise_odds(rough: Image, colors: Image, weights: Image) -> Image:
    """Return a part of the map, raised where a color is more common in its sure objects than in its background."""
    bins = find_bins(colors)
    logits = np.clip(_WEIGHT * compare_shares(bins, [rough > _HIGH], rough < _LOW), 0, _MAX_SAY)
    raised = rough * np.exp(cv2.blur(logits[bins], (3, 3)) * weights / np.float32(255))
    return np.asarray(np.rint(255 * raised / (raised + (255 - rough))), np.uint8)
