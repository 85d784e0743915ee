"""Where the detail network reads a frame: objects share a close-up unless that costs them many pixels."""

from itertools import combinations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask

_MARGIN = 0.1  # space around an object, as a fraction of its longer side
_MIN_MARGIN = 0.03  # and as a fraction of the square root of the frame's area
_SHARP_SIDE = 0.35  # side, as a fraction of the same, below which a close-up has no more detail
_MAX_CLOSE_UPS = 3  # per frame, so that a crowd takes no longer than that
_MAX_REGIONS = 12  # the largest ones of a mask, which get close-ups
_MAX_GROWTH, _MAX_CROWD_GROWTH = (
    1.5,
    2.5,
)  # of a close-up's side when another joins it, and if there are too many

type Corners = NDArray[np.float64]
"""A box, [[top, left], [bottom, right]] as fractions of the frame's sides."""
type _Box = NDArray[np.int64]  # [[top, left], [bottom, right]] in pixels


def find_close_ups(mask: Mask) -> list[Corners]:
    """Return boxes around the objects of a mask, the largest first."""
    contours = cv2.findContours(mask.view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]
    regions = [np.array([(y, x), (y + height, x + width)]) for x, y, width, height in map(cv2.boundingRect, contours)]
    boxes, scale = sorted(regions, key=_get_side, reverse=True)[:_MAX_REGIONS], mask.size**0.5

    def measure_growth(pair: tuple[int, int]) -> float:
        one, other = (boxes[number] for number in pair)
        return _get_side(_join(one, other)) / max(_get_side(one), _get_side(other), _SHARP_SIDE * scale)

    while len(boxes) > 1:
        first, second = pair = min(combinations(range(len(boxes)), 2), key=measure_growth)
        if measure_growth(pair) > (_MAX_CROWD_GROWTH if len(boxes) > _MAX_CLOSE_UPS else _MAX_GROWTH):
            break
        boxes[first] = _join(boxes[first], boxes.pop(second))

    close_ups = []
    for box in sorted(boxes, key=_get_side, reverse=True)[:_MAX_CLOSE_UPS]:
        margin = round(max(_MARGIN * _get_side(box), _MIN_MARGIN * scale))
        close_ups.append(np.clip((box + np.array([[-margin], [margin]])) / mask.shape, 0, 1))
    return close_ups


def _get_side(box: _Box) -> int:
    """Return the longer side."""
    return int((box[1] - box[0]).max())


def _join(one: _Box, other: _Box) -> _Box:
    return np.array([np.minimum(one[0], other[0]), np.maximum(one[1], other[1])])
