"""Take the color of an even green or blue screen out of an object's rim, and out of gaps too narrow for a mask.

The screen lights the rim, and videos store color at half the resolution. So even opaque pixels have some of it, which
no unmixing by alpha removes.
"""

import math
from collections.abc import Sequence
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import find_window
from isomer.media.images.yuv import Coding, halve, to_yuv_matrix
from isomer.media.screen import find_screen, measure_tint

type _Values = NDArray[np.float32]

_SAMPLES = 32  # rows and columns of the pixels in which the screen is sought
_RIM = 0.012  # width of the rim, as a fraction of the square root of the frame's area
_SLIVER = 0.1  # tint from which on a pixel may be a narrow gap, whose color the video has mixed with that of its sides
_ALONE, _PATTERN = 0.06, 0.12  # mean tint around such a gap, and around a pixel of a print or of stripes
_TO_CHROMA = to_yuv_matrix(Coding())[1:3, :3].astype(np.float32)
_FROM_CHROMA = np.linalg.inv(to_yuv_matrix(Coding()))[:3, 1:3].astype(np.float32)


def remove_spill(image: Sequence[NDArray[Any]], alpha: NDArray[np.uint8]) -> Sequence[NDArray[Any]]:
    """Return the planes of a `foreground.Layer` without spill; these very planes if the background is no screen.

    A pixel of the rim keeps its brightness. Of the screen's color it keeps what shows through it, and what the object
    has further inside.
    """
    opacity, *samples = (cv2.resize(x, (_SAMPLES,) * 2, interpolation=cv2.INTER_NEAREST) for x in (alpha, *image))
    screen = find_screen(_read_chroma(samples) @ _FROM_CHROMA.T, opacity == 0)  # a tint does not depend on luma
    if screen is None:
        return image
    result, chroma = [plane.copy() for plane in image], np.asarray(_TO_CHROMA @ screen.color, np.float32)
    if len(image) == 1:
        colored, steps = result, [_FROM_CHROMA @ chroma * _count_levels(image[0])]
    else:
        colored, steps, alpha = result[1:], list(chroma), halve(alpha)
    rim = max(round(_RIM * math.sqrt(alpha.size)), 1)
    window = find_window(alpha > 0, rim)
    colors = _read_chroma([plane[window] for plane in result])
    # Mixed with brown hair, the screen has another hue, but its channel is still the strongest.
    lead = measure_tint(colors @ _FROM_CHROMA.T, screen.channel) / measure_tint(screen.color, screen.channel)
    tint = np.maximum(colors @ (chroma / (chroma @ chroma)), lead)
    excess = screen.strength * _measure_excess(tint, alpha[window], rim, is_green=screen.channel == 1)
    for plane, step in zip(colored, steps, strict=True):
        plane[window] = (plane[window] - np.multiply.outer(excess, step) + 0.5).clip(0, np.iinfo(plane.dtype).max)
    return result


def _measure_excess(tint: _Values, alpha: NDArray[np.uint8], rim: int, is_green: bool) -> _Values:
    """Return how much of each pixel's tint is spill. The tint of the screen is 1, and that of gray is 0."""
    side = 2 * rim + 1
    is_inside = cv2.erode((alpha > 127).astype(np.float32), np.ones((side, side), np.uint8))
    total, weight = (cv2.blur(values, (3 * side,) * 2) for values in (tint * is_inside, is_inside))
    own = np.maximum(total / (weight + 1e-3), 0)  # or a gray rod would get the red of the hand that holds it
    expected = 1 + (own - 1) * (alpha / np.float32(255))
    is_rim = (1 - cv2.blur(is_inside, (rim | 1,) * 2)).round(3) * (alpha > 0)
    if is_green:  # blue may be the sky, and blue eyes have to stay
        is_near = cv2.blur(cv2.dilate((tint > _SLIVER).astype(np.float32), np.ones((3, 3), np.uint8)), (3, 3))
        around = cv2.blur(np.maximum(tint, 0) * is_inside, (3 * side,) * 2) / (weight + 1e-3)
        is_rim = np.maximum(is_rim, is_near * is_inside * ((_PATTERN - around) / (_PATTERN - _ALONE)).clip(0, 1))
    return np.asarray(np.maximum(tint - expected, 0) * is_rim, np.float32)


def _read_chroma(planes: Sequence[NDArray[Any]]) -> _Values:
    """Return blue and red chroma in levels of 8 bits, 0 for gray, [h, w, 2]."""
    if len(planes) == 1:
        matrix = _TO_CHROMA / _count_levels(planes[0])
        return opencv.transform(planes[0].astype(np.float32), matrix)
    return np.asarray(np.dstack(planes[1:3]) - np.float32(128), np.float32)


def _count_levels(plane: NDArray[Any]) -> int:
    """Return the levels of an image's type for each level of 8 bits."""
    return int(np.iinfo(plane.dtype).max) // 255
