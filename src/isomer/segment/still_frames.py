"""Frames that need no probability map of their own: blank ones, and those that repeat an earlier frame."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.cuts import is_blank
from isomer.segment.key_frames import FrameMaps

_BLOCK = 4  # side of the squares of pixels whose means are compared
_MAX_NOISE = 3  # levels by which compression changes these means in a repeated frame


def settle_maps(frames: Iterable[FrameMaps]) -> Iterator[FrameMaps]:
    """Yield the maps of a video, empty for blank frames, and unchanged for as long as the image is.

    The network marks almost all of a flat frame as object, and the motion of other frames moves the outline in one that
    stands still.
    """
    held: FrameMaps | None = None  # the first of the equal frames, so that a slow change adds up
    for maps in frames:
        if is_blank(maps.frame.image):
            empty = np.zeros_like(maps.values)
            yield maps._replace(values=empty, main_values=empty)
        elif held and _is_repeated(held.frame.image, maps.frame.image):
            yield maps._replace(values=held.values, main_values=held.main_values)
        else:
            held = maps
            yield maps


def _is_repeated(first: NDArray[np.uint8], second: NDArray[np.uint8]) -> bool:
    if cv2.norm(first[::16], second[::16], cv2.NORM_INF) > 8 * _MAX_NOISE:  # decides most frames in little time
        return False
    size = (max(1, first.shape[1] // _BLOCK), max(1, first.shape[0] // _BLOCK))
    first_means, second_means = (cv2.resize(image, size, interpolation=cv2.INTER_AREA) for image in (first, second))
    return cv2.norm(first_means, second_means, cv2.NORM_INF) <= _MAX_NOISE
