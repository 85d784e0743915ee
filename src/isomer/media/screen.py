"""Recognize an even green or blue screen, for the key of the maps and for the removal of its spill."""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask

SCREEN_TINT = 0.7
"""Tint from which a pixel shows the screen, maybe in a shadow, as a fraction of the screen's typical tint."""

_MIN_BACKGROUND = 0.05  # fraction of the frame
_DULL, _STRONG = 35, 45  # tint of a screen in levels; between them its strength fades in, and cannot pop
_UNEVEN, _EVEN = 0.75, 0.85  # the same for the fraction of the background that shows it


class Screen(NamedTuple):
    """The screen of a frame."""

    color: NDArray[np.float32]  # typical RGB
    channel: int  # 1 for green, 2 for blue
    is_shown: Mask  # the samples that show it
    strength: float  # how surely the background is a screen, in (0, 1]


def find_screen(colors: NDArray[np.float32], is_background: Mask) -> Screen | None:
    """Return the screen in samples of a frame, RGB in levels of 8 bits [h, w, 3]; None if there is none."""
    background = np.count_nonzero(is_background)
    if background / is_background.size < _MIN_BACKGROUND:
        return None
    is_tinted = np.maximum(colors[..., 1], colors[..., 2]) > colors[..., 0] + SCREEN_TINT * _DULL
    if np.count_nonzero(is_tinted & is_background) / background < _UNEVEN:
        return None  # most videos end here, before the slow median
    color = np.median(colors[is_background], 0)
    channel = 1 + int(color[2] > color[1])  # never red: before a warm color, fingers would turn gray
    tint = measure_tint(color, channel)
    is_shown = is_background & (measure_tint(colors, channel) > SCREEN_TINT * tint)
    evenness = is_shown[is_background].mean()
    strength = float(np.interp(tint, (_DULL, _STRONG), (0, 1)) * np.interp(evenness, (_UNEVEN, _EVEN), (0, 1)))
    return Screen(color, channel, is_shown, strength) if strength else None


def measure_tint(colors: cv2.typing.MatLike, channel: int) -> NDArray[np.float32]:
    """Return by how much green or blue exceeds the other two channels."""
    return np.asarray(colors[..., channel] - np.maximum(colors[..., 0], colors[..., 3 - channel]), np.float32)
