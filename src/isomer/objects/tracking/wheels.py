"""The road inside a bicycle's wheels. SAM 2 fills them in a first outline, but opens them for two points on the road.

A bicycle consists of thin parts. So a plain place deep in its mask that has a color of the surroundings is the road.
Motion tells less: seen from a car, the road in a wheel fits no aligned frame.
"""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Logits, Mask
from isomer.networks.detector import Detection
from isomer.objects.color_histogram import count_colors, normalize_counts, quantize_colors
from isomer.objects.geometry import coverage, depth_in, distance_to, remove_thin, spread_points
from isomer.objects.tracking.close_up import CloseUp

# In units of the square root of the bicycle's area:
_FRINGE, _SURROUNDINGS = 0.03, 0.3  # widths; the first may still have the bicycle's colors
_MIN_DEPTH, _PLAIN_SIDE = 0.06, 0.2  # of the road in the mask, and of a square that has mostly road in a wheel
_SPECK = 0.08  # width of a hole that does not count as an opening
_MIN_SHARE = 0.002  # fraction of the surroundings that has the color of the road
_MAX_CONTRAST = 0.12  # of the road to the median of that square, as a fraction of its brightness
_BLACK = 24  # levels that are added to that brightness, so that noise in the dark is no contrast
_MIN_ROAD = 0.07  # fraction of the mask; with less the wheels are open, and a point would only do harm
_POINTS = 2  # with more, SAM 2 drops parts of the frame too


def open_wheels(close_up: CloseUp, thing: Detection, filled: Logits, rider: Mask, image: NDArray[np.uint8]) -> Logits:
    """Return the logits of a thing in an RGB image of any size; of a bicycle without the road in it."""
    if thing.name != "bicycle" or not (mask := filled > 0).any():
        return filled
    road = _find_road(mask, rider, image)
    if coverage(road, mask) < _MIN_ROAD:
        return filled
    return np.minimum(filled, close_up.decode(remove=spread_points(road, _POINTS), box=thing.box)[0].logits)


def _find_road(mask: Mask, rider: Mask, image: NDArray[np.uint8]) -> Mask:
    """Return pixels in the mask of a bicycle that surely are none of it."""
    unit, colors, distance = np.count_nonzero(mask) ** 0.5, quantize_colors(image, mask.shape), distance_to(mask)
    is_around = (max(_FRINGE * unit, 1.5) < distance) & (distance < _SURROUNDINGS * unit) & ~rider
    around = normalize_counts(count_colors(colors[is_around]))
    gray = cv2.resize(cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), mask.shape[::-1], interpolation=cv2.INTER_AREA)
    median = cv2.medianBlur(gray, max(round(_PLAIN_SIDE * unit), 3) | 1)
    contrast = cv2.blur(cv2.absdiff(gray, median) / (median.astype(np.float32) + _BLACK), (3, 3))
    without_specks = ~remove_thin(~mask, _SPECK * unit)  # where SAM 2 is undecided, the filling has many small holes
    is_deep = mask & (depth_in(without_specks & ~rider) > _MIN_DEPTH * unit)
    return np.asarray(is_deep & (contrast < _MAX_CONTRAST) & (around[colors] > _MIN_SHARE))
