"""Slack leashes and ropes. They have too few pixels for the search for moving things, but SAM 2 can track them.

A leash shows as one sharp ridge that leads away from an object. So do the shadows of legs and the joints in a floor,
but these are straight. It is enough to see the leash bent in one key frame.
"""

from __future__ import annotations

from collections.abc import Iterator

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.ridges import measure_ridges
from isomer.masks import Logits, Mask, find_window
from isomer.objects.geometry import box_around, coverage, distance_to, remove_thin, spread_points
from isomer.objects.tracking.close_up import CloseUp

# In units of the square root of the objects' area:
_REACH = 1.2  # of the search
_MIN_SPAN, _MIN_DISTANCE = 0.3, 0.15  # of a curve, and of its far end from the objects
# In pixels:
_MIN_PIXELS = 20  # its span
_FRINGE, _MAX_START = 2.5, 8  # from the objects to the first ridge that is not their outline, and to a curve
_MAX_WIDTH, _MAX_DRAWN_WIDTH = 6, 11  # of a curve, and of most of SAM 2's mask of it
_FLANK = 2, 10  # beside a curve

_RIDGE, _SHARP = 25, 45  # contrast in levels: of each pixel of a curve, and of most of them
_MIN_SAG = 0.3  # short side of the smallest rectangle around a curve, as a fraction of the long one
_MAX_CLUTTER = 0.02  # fraction of its flanks that has ridges too; leaves and ripples have more
_POINTS, _MIN_DRAWN = 4, 0.6  # that SAM 2 gets on a curve, and the fraction of it that its mask has to cover


def find_curves(image: NDArray[np.uint8], objects: Mask) -> Iterator[Mask]:
    """Yield the bent ridges that hang on some objects and stand alone, in an RGB image of their mask's size."""
    if not (unit := np.count_nonzero(objects) ** 0.5):
        return
    window = find_window(objects, int(_REACH * unit))
    contrast, distance = measure_ridges(image[window]), distance_to(objects[window])
    ridges = (contrast > _RIDGE) & (distance > _FRINGE)
    _, labels, boxes, _ = cv2.connectedComponentsWithStats(ridges.view(np.uint8))
    is_long = np.hypot(boxes[:, cv2.CC_STAT_WIDTH], boxes[:, cv2.CC_STAT_HEIGHT]) > max(_MIN_SPAN * unit, _MIN_PIXELS)
    for label in np.intersect1d(labels[ridges & (distance < _MAX_START)], np.flatnonzero(is_long)):
        ridge = labels == label
        is_clear = distance[ridge].max() > _MIN_DISTANCE * unit and np.median(contrast[ridge]) > _SHARP
        if is_clear and _is_bent_line(ridge) and _stands_alone(ridge, ridges):
            curve = np.zeros_like(objects)
            curve[window] = ridge
            yield curve


def _is_bent_line(ridge: Mask) -> bool:
    short, long = sorted(cv2.minAreaRect(np.argwhere(ridge).astype(np.float32))[1])
    return bool(short > _MIN_SAG * long and np.count_nonzero(ridge) < _MAX_WIDTH * (short + long))


def _stands_alone(ridge: Mask, ridges: Mask) -> bool:
    near = find_window(ridge, _FLANK[1])
    distance = distance_to(ridge[near])
    return coverage(ridges[near], (_FLANK[0] < distance) & (distance < _FLANK[1])) < _MAX_CLUTTER


def outline_leash(close_up: CloseUp, curve: Mask, objects: Mask) -> Logits | None:
    """Return the logits of the leash that has a curve; None if SAM 2 sees the edge of something broad there."""
    points = spread_points(curve, _POINTS)
    fitting = [
        candidate
        for candidate in close_up.decode(points) + close_up.decode(points, box=box_around(curve))
        if coverage(candidate.mask, curve) > _MIN_DRAWN and is_thin(candidate.mask & ~objects)
    ]
    beside = [candidate for candidate in fitting if coverage(objects, candidate.mask) < 0.5]
    return max(beside, key=lambda candidate: candidate.quality).logits if beside else None


def is_thin(mask: Mask) -> bool:
    """Whether most of a mask is as thin as a leash; it may have a handle or a knot."""
    return bool(mask.any()) and coverage(remove_thin(mask, _MAX_DRAWN_WIDTH), mask) < 0.5
