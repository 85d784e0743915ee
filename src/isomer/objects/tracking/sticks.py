"""Complete a stick. From one point, SAM 2 draws a stick only up to where its color changes."""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Logits, Mask, find_window, touched_regions
from isomer.objects.geometry import Point, distance_to, largest_region, spread_points
from isomer.objects.tracking.key_tracker import KeyFrameTracker

_MIN_LENGTH, _MIN_SLENDERNESS = 12, 3  # of a stick: in pixels, and as a multiple of its mean width
_MAX_WIDTH = 0.02  # as a fraction of the diagonal; SAM 2 outlines wider ones completely
_ROUNDS = 3  # in which each end is moved outward
_STEP = 0.25  # from an end to the next point, as a fraction of the length
_END = 0.35  # fraction of the length that gives an end its direction, because a stick may be bent
_MIN_CONTRAST = 0.55  # of an added piece, as a fraction of that of the stick
_MAX_WIDENING = 1.7  # of its mean width; a hand, or the floor at the point, would add more
_GAP = 2  # pixels that may be missing between its pieces


def extend_stick(tracker: KeyFrameTracker, position: int, logits: Logits, objects: Mask) -> Logits:
    """Return the logits of a mask with all that continues it, if it is a stick beside some objects."""
    for _ in range(_ROUNDS):
        stick, before = largest_region((logits > 0) & ~objects), logits
        length, width = _measure(stick)
        if length < max(_MIN_LENGTH, _MIN_SLENDERNESS * width) or width > _MAX_WIDTH * np.hypot(*stick.shape):
            break
        distance = distance_to(stick)
        around = distance < 2 * _STEP * length
        close_up, contrast = (
            tracker.find_close_up(position, around),
            _measure_contrast(tracker, position, around, width),
        )
        for point in _list_points_beyond(stick, objects):
            for candidate in sorted(close_up.decode([*spread_points(stick, 2), point]), key=lambda c: -c.quality):
                own = candidate.mask & ~objects
                longer = own & touched_regions(distance_to(own) <= _GAP, stick)
                (new_length, new_width), added = _measure(longer | stick), longer & (distance > _GAP)
                is_longer = new_length > (1 + _STEP / 2) * length and new_width < _MAX_WIDENING * width
                # SAM 2 obeys a point on the bare floor too.
                if is_longer and added.any() and contrast[added].mean() > _MIN_CONTRAST * contrast[stick].mean():
                    logits = np.where(longer, np.maximum(logits, candidate.logits), logits)
                    break
        if logits is before:
            break
    return logits


def _measure_contrast(tracker: KeyFrameTracker, position: int, around: Mask, width: float) -> NDArray[np.uint8]:
    """Return by how many levels the pixels around a stick differ from the same picture without thin lines."""
    window, contrast = find_window(around), np.zeros(around.shape, np.uint8)
    image = tracker.frames.frame(position).decoded.resize((around.shape[1], len(around)))[window]
    contrast[window] = cv2.absdiff(image, cv2.medianBlur(image, min(4 * round(width) + 3, 255))).max(2)
    return contrast


def _measure(mask: Mask) -> tuple[float, float]:
    """Return the length of a mask and its mean width, in pixels."""
    if len(cells := np.argwhere(mask)) < 2:
        return 0, 0
    length = float(np.ptp(cells @ _find_axis(cells))) + 1
    return length, len(cells) / length


def _list_points_beyond(stick: Mask, objects: Mask) -> list[Point]:
    """Return the points at which a stick would go on, as far as these are in the frame and beside the objects."""
    cells, points = np.argwhere(stick), []
    for axis in (main := _find_axis(cells)), -main:
        along = cells @ axis
        end = cells[along >= along.max() - _END * np.ptp(along)]
        direction = _find_axis(end) * np.sign(_find_axis(end) @ axis)
        reach = ((end - end.mean(0)) @ direction).max() + _STEP * np.ptp(along)
        row, column = np.rint(end.mean(0) + reach * direction).astype(int).tolist()
        if 0 <= row < stick.shape[0] and 0 <= column < stick.shape[1] and not objects[row, column]:
            points.append(((column + 0.5) / stick.shape[1], (row + 0.5) / stick.shape[0]))
    return points


def _find_axis(cells: NDArray[np.intp]) -> NDArray[np.float64]:
    """Return the direction in which some cells are spread most."""
    centered = cells - cells.mean(0)
    return np.asarray(np.linalg.eigh(centered.T @ centered)[1][:, -1], np.float64)
