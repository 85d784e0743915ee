"""Before a green or blue screen, color alone tells every pixel: it finds the gaps and limbs that the networks miss.

The networks still decide which objects count. Each frame is judged by itself, so shards agree with a whole run.
"""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, find_window, touched_regions
from isomer.media.images.decoded import Image
from isomer.media.images.resize import downscale
from isomer.media.screen import SCREEN_TINT, Screen, find_screen, measure_tint
from isomer.objects.geometry import coverage
from isomer.stream.frame_maps import FrameMaps

_Values = NDArray[np.float32]

_COARSE = 32, 32  # cells in which the screen is sought, and its uneven light is measured
_SAMPLED = 128, 128  # pixels of which these are the means; reading all would cost every video time
_SAME, _OTHER = 20, 55  # difference from the screen up to which a pixel shows it, and from which on it shows something
_UNEVEN, _EVEN = 0.8, 0.9  # fraction of the background that shows it; between them the key fades in, and cannot pop
_OBJECT = 0.3  # tint of a pixel, as a fraction of the screen's, below which it is a thing
# Fraction of the objects that has the screen's tint; between them the gaps fade out. Sky and water also light what is
# before them, and its parts of their very color are no gaps.
_NEUTRAL, _TINTED = 0.25, 0.4
_DARKEST = 0.4  # brightness of a shadow on the screen, as a fraction; what is darker is a thing
_MAX_PART = 0.15  # area of a missed part, as a fraction of that of the objects; a larger one is a thing of its own
_REACH = 0.12  # distance from the objects at which such a part may end, as a fraction of the longer side
_AROUND = np.ones((3, 3), np.uint8)
_RIM = np.ones((5, 5), np.uint8)


def key_screen(maps: FrameMaps) -> FrameMaps:
    """Return the maps of a frame without the screen's color, and with the parts that touch their objects."""
    coarse = downscale(maps.frame.decoded.sample(_SAMPLED), _COARSE).astype(np.float32)
    is_behind = cv2.dilate(downscale(maps.values, _COARSE), _AROUND) < 32
    if is_behind.all() or not (screen := find_screen(coarse, is_behind)):
        return maps

    size, is_known, channel = maps.values.shape[::-1], maps.values > 127, screen.channel
    window = find_window(is_known, round(_REACH * max(size)))
    colors = np.ascontiguousarray(maps.frame.decoded.resize(size)[window])
    behind = cv2.resize(_spread(coarse, screen), size)[window]
    red, green, blue = cv2.split(cv2.absdiff(colors, cv2.convertScaleAbs(behind)))
    difference = np.asarray(cv2.max(cv2.max(red, green), blue), np.float32)
    share = coverage(difference < _SAME, ~is_known[window])
    if not (strength := screen.strength * float(_ramp(share, _UNEVEN, _EVEN))):
        return maps

    light = np.clip(colors[..., channel] / (behind[..., channel] + 1), _DARKEST, 1)
    tint = measure_tint(colors.astype(np.float32), channel) / (light * measure_tint(behind, channel) + 1)
    shown, tinted = _ramp(difference, _SAME, _OTHER), _ramp(tint, _OBJECT, SCREEN_TINT)
    opacity = np.minimum(shown, 1 - tinted)
    gap = (1 - shown) * tinted  # gray is near a dull screen too, but lacks its tint
    gap *= 1 - _ramp(coverage(tinted > 0.5, is_known[window] & (shown > 0)), _NEUTRAL, _TINTED)
    missed = _find_missed_parts(opacity > 0.5, is_known[window], maps.main_values[window] > 127)
    added, limit = np.zeros_like(maps.values), np.full_like(maps.values, 255)
    added[window], limit[window] = map(_to_soft_levels, (strength * opacity * missed, 1 - strength * gap))
    maps = maps.add(added)
    return maps._replace(values=np.minimum(maps.values, limit), main_values=np.minimum(maps.main_values, limit))


def _spread(colors: _Values, screen: Screen) -> _Values:
    """Return the screen's color in each cell, also behind the objects."""
    weighted = np.dstack([colors, np.ones_like(colors[..., 0])]) * screen.is_shown[..., None]
    near, far = (cv2.GaussianBlur(weighted, (0, 0), reach) for reach in (1, 4))
    total = near + 0.03 * far + 1e-5 * np.append(screen.color, 1)
    return np.asarray(total[..., :3] / total[..., 3:], np.float32)


def _find_missed_parts(is_thing: Mask, is_known: Mask, is_main: Mask) -> Mask:
    """Return the main objects with the small things that touch them. A floor or a desk goes on beyond the border."""
    near = cv2.dilate(is_known.view(np.uint8), _RIM) > 0
    _, labels, boxes, _ = cv2.connectedComponentsWithStats((is_thing & ~near).view(np.uint8))
    left, top, width, height, area = boxes.T
    is_inside = (left > 0) & (top > 0) & (left + width < labels.shape[1]) & (top + height < labels.shape[0])
    is_foreign = ~is_inside | (area > _MAX_PART * np.count_nonzero(is_main))
    is_foreign[0] = False
    foreign = cv2.dilate((is_foreign[labels] | (is_known & ~is_main)).view(np.uint8), _RIM) > 0
    parts = touched_regions(is_thing & ~foreign, is_main)
    return np.asarray(cv2.dilate(parts.view(np.uint8), _AROUND) > foreign)


def _ramp(values: NDArray[np.floating] | float, start: float, end: float) -> _Values:
    return np.asarray(np.clip((values - start) / (end - start), 0, 1), np.float32)


def _to_soft_levels(values: _Values) -> Image:
    """Return a map times 255. An outline from 0 to 255 would count as drawn by the user, and get no soft edges."""
    return np.asarray(cv2.convertScaleAbs(cv2.GaussianBlur(values, (3, 3), 0.5), alpha=255), np.uint8)
