"""Thin straight lines beside an object that move unlike the backdrop, as ropes, leashes and rods do."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.flow.frame_window import FrameWindow
from isomer.flow.ridges import find_moving_ridges
from isomer.flow.rigid_motion import fit_motion
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Window, find_window, window_size

_REACH = 2.0  # of the search, as a multiple of the square root of the object's area, which is the unit below
_POINTS = 24  # per side of the grid of points that align two frames
_MIN_LENGTH, _MIN_PIXELS = 0.45, 20  # of a clear line, in that unit and in pixels; half of it will do for others
_MAX_BREAK, _MAX_START = 5, 8  # pixels that may be missing in a line, and between a clear one and the object
_CLEAR, _FAINT = 0.85, 0.6  # fraction of its length on which a line shows
_FLANK, _MAX_CLUTTER = (5, 10), 0.08  # pixels beside a clear line, and the fraction of them that may look like lines
_GROUND = 0.7  # fraction of the object's height below which lines are shadows, ripples and marks on the floor
_FAST, _ALONG = 4, np.radians(15)  # pixels per frame from which the backdrop blurs, and the angle of its streaks


class Line(NamedTuple):
    """A line, in pixels (x, y) of the frame's maps.

    Attributes:
        start: Its end at the object.
        end: Its other end.
        pixels: The pixels on which it shows, [n, 2].
        is_clear: Whether it begins at the object, is long and unbroken, and stands alone. Water and leaves have few.
    """

    start: NDArray[np.intp]
    end: NDArray[np.intp]
    pixels: NDArray[np.intp]
    is_clear: bool


def find_lines(frames: FrameWindow, position: int, others: Sequence[int], mask: Mask) -> list[Line]:
    """Return the lines that lead away from a mask in a frame; none unless three other frames can be aligned."""
    unit = np.count_nonzero(mask) ** 0.5
    if not unit:
        return []
    window = find_window(mask, int(_REACH * unit))
    backdrops = list(_align_backdrops(frames, position, others, mask, window))
    if len(backdrops) < 3 or mask[window].all():
        return []
    image, inside = frames.frame(position).decoded.resize(mask.shape[::-1])[window], mask[window]
    distance = cv2.distanceTransform((~inside).view(np.uint8), cv2.DIST_L2, 3)
    ridges = (find_moving_ridges(image, backdrops, inside) & (distance > 1.5)).view(np.uint8)

    rows, needed = np.flatnonzero(inside.any(1)), max(_MIN_LENGTH * unit, _MIN_PIXELS)
    ground, corner, lines = rows[0] + _GROUND * np.ptp(rows), np.array([window[1].start, window[0].start]), []
    drift = _measure_drift(frames, position, others[0], mask.shape)
    segments = cv2.HoughLinesP(ridges, 1, np.pi / 360, int(_FAINT * needed / 2), None, needed / 2, _MAX_BREAK)
    for segment in np.reshape(() if segments is None else segments, (-1, 2, 2)):
        start, end = sorted(segment, key=lambda point: float(distance[point[1], point[0]]))
        near, far, length = distance[start[1], start[0]], distance[end[1], end[0]], np.hypot(*(end - start))
        shown, clutter, pixels = _read_along(ridges, start, end)
        if far - near > length / 2 and start[1] < ground and shown > _FAINT and not _is_streak(end - start, drift):
            is_clear = near < _MAX_START and length > needed and shown > _CLEAR and clutter < _MAX_CLUTTER
            lines.append(Line(start + corner, end + corner, pixels + corner, bool(is_clear)))
    return lines


def _measure_drift(frames: FrameWindow, position: int, other: int, shape: tuple[int, ...]) -> complex:
    """Return by how many pixels of a map most of a frame moves toward another, per frame."""
    flow = frames.link(position, other).flow
    right, down = np.median(flow, (0, 1)) * shape[1] / flow.shape[1] / abs(other - position)
    return complex(right, down)


def _is_streak(direction: NDArray[np.intp], drift: complex) -> bool:
    """Whether a line runs along the way of a fast backdrop, whose blur turns each speck into such a line."""
    return bool(abs(drift) > _FAST and abs(np.sin(np.angle(complex(*direction) / drift))) < np.sin(_ALONG))


def _align_backdrops(
    frames: FrameWindow, position: int, others: Sequence[int], mask: Mask, window: Window
) -> Iterator[NDArray[np.uint8]]:
    """Yield a window of other frames as it would lie in the frame of a mask, so that the backdrop fits."""
    for other in others:
        link = frames.link(position, other)
        inside = resize_map(mask.astype(np.float32), *link.confidence.shape) > 0
        y, x = np.divide(inside.shape, mask.shape)
        around = find_window(inside, int(_REACH * np.count_nonzero(inside) ** 0.5))
        if (motion := fit_motion(link, ~inside, around, _POINTS)) is not None:
            shrink = np.array([[x, 0, (x - 1) / 2], [0, y, (y - 1) / 2], [0, 0, 1]])
            corner = np.array([[1, 0, window[1].start], [0, 1, window[0].start], [0, 0, 1]])
            matrix, flags = np.linalg.inv(shrink) @ motion @ shrink @ corner, cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
            image = frames.frame(other).decoded.resize(mask.shape[::-1])
            yield opencv.warp_perspective(image, matrix, window_size(window), None, flags, cv2.BORDER_REPLICATE)


def _read_along(
    ridges: NDArray[np.uint8], start: NDArray[np.intp], end: NDArray[np.intp]
) -> tuple[float, float, NDArray[np.intp]]:
    """Return the fraction of a line that has ridges, the same of its flanks, and the ridges' pixels on it."""
    length = np.hypot(*(end - start))
    along, offsets = (end - start) / length, np.arange(-_FLANK[1], _FLANK[1] + 1)
    points = np.rint(start + np.arange(length)[:, None, None] * along + offsets[:, None] * along[::-1] * (1, -1))
    strip = cv2.remap(ridges, points.astype(np.float32), None, cv2.INTER_NEAREST) > 0
    on_line = strip & (np.abs(offsets) <= 1)
    return on_line.any(1).mean(), strip[:, np.abs(offsets) >= _FLANK[0]].mean(), points[on_line].astype(np.intp)
