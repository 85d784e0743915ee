"""Before a green or blue screen, color decides the pixels about which the networks are unsure.

It decides no others: a shirt may have the screen's color, and tape on the screen another. Each frame is judged by
itself, so shards agree with a whole run.
"""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import find_window
from isomer.media.images.decoded import Image
from isomer.media.images.resize import downscale
from isomer.media.screen import SCREEN_TINT, Screen, find_screen, measure_tint
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.geometry import coverage

type _Values = NDArray[np.float32]

_COARSE = 32, 32  # cells in which the screen is sought, and its uneven light is measured
_SAMPLED = 128, 128  # pixels of which these are the means; reading all would cost every video time
_SAME, _OTHER = 20, 55  # difference from the screen up to which a pixel shows it, and from which on it shows something
_UNEVEN, _EVEN = 0.8, 0.9  # fraction of the background that shows it; between them the key fades in, and cannot pop
_OBJECT = 0.3  # tint of a pixel, as a fraction of the screen's, below which it is a thing
_DARKEST = 0.4  # brightness of a shadow on the screen, as a fraction; what is darker is a thing
_REACH = 0.12  # distance from the objects within which the screen has to be even, as a fraction of the longer side
_SURE, _UNSURE = 56, 88  # distance of a map from 0 or 255 at which color begins to count, and from which on it decides
_AROUND = np.ones((3, 3), np.uint8)


def key_screen(maps: FrameMaps) -> FrameMaps:
    """Return the maps of a frame with their unsure pixels decided by color, if its background is a screen."""
    coarse = downscale(maps.frame.decoded.sample(_SAMPLED), _COARSE).astype(np.float32)
    is_behind = cv2.dilate(downscale(maps.values, _COARSE), _AROUND) < 32
    if is_behind.all() or not (screen := find_screen(coarse, is_behind)):
        return maps

    size, is_known, channel = maps.values.shape[::-1], maps.values > 127, screen.channel
    window = find_window(is_known, round(_REACH * max(size)))
    colors = np.ascontiguousarray(maps.frame.decoded.resize(size)[window])
    behind = cv2.resize(_spread(coarse, screen), size)[window]
    red, green, blue = cv2.split(cv2.absdiff(colors, cv2.convertScaleAbs(behind)))
    difference = cv2.max(cv2.max(red, green), blue).astype(np.float32)
    share = coverage(difference < _SAME, ~is_known[window])
    if not (strength := screen.strength * float(_ramp(share, _UNEVEN, _EVEN))):
        return maps

    light = np.clip(colors[..., channel] / (behind[..., channel] + 1), _DARKEST, 1)
    tint = measure_tint(colors.astype(np.float32), channel) / (light * measure_tint(behind, channel) + 1)
    shown, tinted = _ramp(difference, _SAME, _OTHER), _ramp(tint, _OBJECT, SCREEN_TINT)
    opacity = strength * np.minimum(shown, 1 - tinted)
    gap = strength * (1 - shown) * tinted  # gray is near a dull screen too, but lacks its tint

    def decide(values: Image) -> Image:
        near = values[window].astype(np.float32)
        added = np.maximum(255 * opacity - near, 0) * _ramp(near, _SURE, _UNSURE)
        removed = np.maximum(near - 255 * (1 - gap), 0) * _ramp(255 - near, _SURE, _UNSURE)
        decided: Image = values.copy()
        decided[window] = np.rint(near + added - removed)
        return decided

    return maps._replace(values=decide(maps.values), main_values=decide(maps.main_values))


def _spread(colors: _Values, screen: Screen) -> _Values:
    """Return the screen's color in each cell, also behind the objects."""
    weighted = np.dstack([colors, np.ones_like(colors[..., 0])]) * screen.is_shown[..., None]
    near, far = (cv2.GaussianBlur(weighted, (0, 0), reach) for reach in (1, 4))
    total = near + 0.03 * far + 1e-5 * np.append(screen.color, 1)
    return np.asarray(total[..., :3] / total[..., 3:], np.float32)


def _ramp(values: NDArray[np.floating] | float, start: float, end: float) -> _Values:
    return np.asarray(np.clip((values - start) / (end - start), 0, 1), np.float32)
