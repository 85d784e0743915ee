"""Doubt is not transparency: a thick half-transparent patch is decided, unless the picture shows it.

Through hair, fur and motion blur one sees the background, so their alpha follows the picture. Where the tracker or the
flow was only unsure, it does not.
"""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.images.decoded import Image

_SOFT = 0.07, 0.9  # alpha that looks half transparent
_THIN, _THICK = 0.016, 0.019  # width of a patch up to which it stays, and from which on it is haze; of the diagonal
_SHOWN = 0.8  # correlation of alpha and the picture from which on the picture shows a patch
_NOISE = 2 / 255  # of both, below which nothing is shown
_CONTRAST = 1.4  # by which it grows in haze
_UNDECIDED = 0.35  # alpha that stays; below a half, because the tracker loses parts more often than it invents them


def clear_haze(alpha: NDArray[np.float32], slope: NDArray[np.float32], colors: Image, diagonal: float) -> None:
    """Decide the haze in a part of a grid, given its RGB and the map, and the grid's diagonal in cells."""
    is_soft = cv2.inRange(alpha, _SOFT[:1], _SOFT[1:])
    inner = max(int(_THIN * diagonal / 2**0.5), 1)  # side of the square in the thinnest patch
    cores, side = cv2.erode(is_soft, np.ones((inner, inner), np.uint8), borderValue=0), round(_THICK * diagonal) | 1
    # Only the surroundings of these are computed, for speed. They may overlap, so none changes before all are known.
    boxes = map(cv2.boundingRect, cv2.findContours(cores, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0])
    margin = side + inner
    windows = [np.s_[max(y - margin, 0) : y + h + margin, max(x - margin, 0) : x + w + margin] for x, y, w, h in boxes]
    weights, hazy = np.zeros(alpha.shape, np.float32), []
    for window in windows:
        width = 2 * cv2.distanceTransform(is_soft[window], cv2.DIST_L2, 3) / np.float32(diagonal)
        if width.max() > _THIN:
            np.maximum(weights[window], _weigh_haze(alpha[window], width, colors[window], side), out=weights[window])
            hazy.append(window)
    for window in hazy:
        part, weight = alpha[window], weights[window]
        change = (_CONTRAST - 1) * weight * (part - _UNDECIDED)
        part += np.clip(change, np.minimum(-part, 0), np.maximum(1 - part, 0))
        slope[window] *= 1 - weight
        weight[:] = 0


def _weigh_haze(alpha: NDArray[np.float32], width: cv2.typing.MatLike, colors: Image, side: int) -> cv2.typing.MatLike:
    """Return 1 in haze, and less toward its rim and in thinner patches, given the width of the patch at each cell."""
    gray = cv2.cvtColor(colors, cv2.COLOR_RGBA2GRAY) * np.float32(1 / 255)
    is_haze = np.abs(_correlate(alpha, gray, side)) < _SHOWN
    weight = np.clip((width - _THIN) / (_THICK - _THIN), 0, 1) * is_haze
    return cv2.blur(cv2.dilate(weight, np.ones((side, side), np.uint8)), (side // 2 | 1,) * 2)


def _correlate(one: NDArray[np.float32], other: NDArray[np.float32], side: int) -> NDArray[np.float32]:
    """Return the correlation of two images in the square around each pixel."""
    x, y, xx, yy, xy = (cv2.blur(v, (side, side)) for v in (one, other, one * one, other * other, one * other))
    return np.asarray((xy - x * y) / np.sqrt((xx - x * x + _NOISE**2) * (yy - y * y + _NOISE**2)), np.float32)
