"""Strokes and masks. In their own frame they change exactly what was painted: in the map, and again in alpha."""

from itertools import pairwise
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.parts import RIM, grow
from isomer.masks import Mask, find_outline
from isomer.media.annotations.rle import decode_rle
from isomer.media.labels import resize_labels
from isomer.objects.corrections import Correction, Stroke
from isomer.objects.geometry import remove_thin

_SHIFT = 4  # binary places of the points of a stroke
_WAVERING = 1.0  # distance of two outlines of one thing, in pixels of the map
_SOFTNESS = 0.7  # deviation of the blur of a painted outline, in pixels of the frame


def is_painted(correction: Correction) -> bool:
    """Return whether a correction says itself which pixels it changes."""
    return bool(correction.brush or correction.mask)


def draw_stroke(stroke: Stroke, shape: tuple[int, ...]) -> NDArray[np.uint8]:
    """Return how much of each pixel a stroke covers, times 255."""
    height, width = shape
    image, thickness = np.zeros(shape, np.uint8), max(round(2 * stroke.radius * height), 1)
    points = np.rint((np.multiply(stroke.points, (width, height)) - 0.5) * 2**_SHIFT).astype(int).tolist()
    for start, end in pairwise([points[0], *points]):
        cv2.line(image, start, end, 255, thickness, cv2.LINE_AA, _SHIFT)
    return image


def read_painted(correction: Correction, shape: tuple[int, ...]) -> Mask:
    """Return the stroke or the mask of a correction in a shape."""
    if correction.brush:
        return draw_stroke(correction.brush, shape) > 127
    assert correction.mask
    return _decode_mask(correction.mask, shape)


def read_colors(correction: Correction, shape: tuple[int, ...]) -> list[Mask]:
    """Return the pixels of each color of a correction's mask in a shape."""
    return [_decode_mask(color.mask, shape) for color in correction.mask_colors]


def _decode_mask(run_lengths: dict[str, Any], shape: tuple[int, ...]) -> Mask:
    mask = (decode_rle(**run_lengths) > 0) * np.uint8(255)
    is_larger = mask.size > shape[0] * shape[1]
    return np.asarray(
        cv2.resize(mask, shape[::-1], interpolation=cv2.INTER_AREA if is_larger else cv2.INTER_LINEAR) > 127
    )


def paint_alpha(alpha: NDArray[np.uint8], correction: Correction, shown: Mask) -> NDArray[np.uint8]:
    """Return the alpha of a correction's frame with its stroke or mask.

    `shown` is the corrected mask that the output shows, at the size of the map. Where it contradicts what was painted,
    there is another object or one that is not selected, and alpha stays.
    """
    coarse = read_painted(correction, shown.shape)
    if stroke := correction.brush:
        contradicted = coarse & (shown == stroke.erase)
        covered = draw_stroke(stroke, alpha.shape) * ~_enlarge(grow(remove_thin(contradicted, 3), RIM), alpha.shape)
        return np.minimum(alpha, 255 - covered) if stroke.erase else np.maximum(alpha, covered)
    exempt = _enlarge(grow(remove_thin(coarse != shown, 3), 3 * RIM), alpha.shape)
    mask = read_painted(correction, alpha.shape)
    wrong, scale = (mask != (alpha > 127)) & ~exempt, len(alpha) / len(shown)
    # Where the outline only wavers, alpha stays as soft as it is, and just changes its side of the threshold.
    limit = np.where(mask, np.uint8(128), np.uint8(127))
    # Elsewhere the soft rim of the old outline goes with it, and the new one gets no steps.
    old_rim, new_rim = (grow(find_outline(each) > 0, _WAVERING * scale) for each in (alpha > 127, mask))
    is_moved = grow(wrong & ~(old_rim & new_rim), 2 * RIM * scale)
    smooth = cv2.GaussianBlur(mask * np.uint8(255), (0, 0), _SOFTNESS)
    limit[is_moved] = np.where(mask, np.maximum(smooth, 128), np.minimum(smooth, 127))[is_moved]
    return np.where(exempt, alpha, np.where(mask, np.maximum(alpha, limit), np.minimum(alpha, limit)))


def _enlarge(mask: Mask, shape: tuple[int, ...]) -> Mask:
    return resize_labels(mask.view(np.uint8), shape) > 0
