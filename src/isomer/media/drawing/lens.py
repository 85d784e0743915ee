"""The blur of a lens: each point spreads its light evenly over a disc."""

from functools import cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.media.drawing.foreground import spread_colors
from isomer.media.frame import Pixels
from isomer.media.images.color import ColorSpace, is_high_range, light_curve
from isomer.media.images.resize import downscale
from isomer.media.images.yuv import Coding

GRID_SIDE = 216
"""Cells along the frame's shorter side, where the limits of the disc leave the choice."""
MIN_CELLS = 1.2
"""Radius of the disc on the grid below which the grid gets finer."""

_MAX_CELLS = 12  # the radius above which it gets coarser, because large discs take long
_HD_SIDE = 1000  # shorter side from which a cell has two pixels at least, because each pixel would take too long
_CLIPPED, _HIGHLIGHT = 0.8, 3.0  # light from which SDR has flattened highlights, and the light that its white gets
_ROOM_SIDE = 108  # cells along the shorter side in which the room behind the object is guessed
_FAINT = 9  # alpha from which a pixel belongs to the object


def defocus(image: Pixels, alpha: NDArray[np.uint8], radius: float, aspect: float, color_space: ColorSpace) -> Pixels:
    """Blur an image in linear light, without the colors of an object.

    Args:
        image: RGB, uint8 or uint16 [h, w, 3], or the luma of `isomer.media.images.yuv.Planes`.
        alpha: Alpha of the object, uint8 of any size.
        radius: Radius of the disc in rows of the image.
        aspect: Width of its pixels divided by their height.
        color_space: Its color space.
    """
    width, height = image.shape[1] * aspect, image.shape[0]
    finest = 2 if min(width, height) >= _HD_SIDE else 1
    scale = max(finest, min(radius / MIN_CELLS, min(width, height) / GRID_SIDE), radius / _MAX_CELLS)
    room = _remove_object(downscale(image, (max(1, round(width / scale)), max(1, round(height / scale)))), alpha)
    to_light, from_root = _create_curves(color_space, image.dtype, is_luma=image.ndim == 2)
    light = cv2.LUT(room, to_light) if image.dtype == np.uint8 else to_light.take(room)
    # Large discs take a Fourier transform, whose errors may be negative.
    roots = cv2.sqrt(cv2.max(cv2.filter2D(light, -1, _create_disc(radius / scale)), 0.0))
    return opencv.resize(from_root.take(roots.astype(np.int32), mode="clip"), image.shape[1::-1])


def _remove_object(image: Pixels, alpha: NDArray[np.uint8]) -> Pixels:
    """Return an image in which the nearest colors of the room take the place of an object."""
    size, scale = image.shape[1::-1], max(1, min(image.shape[:2]) / _ROOM_SIDE)
    coarse = round(size[0] / scale), round(size[1] / scale)
    # The mask may end a little within the object.
    mask = opencv.dilate(opencv.in_range(downscale(alpha, size), _FAINT, 255), np.ones((3, 3), np.uint8))
    weights = (downscale(mask, coarse) == 0) + np.float32(1e-20)
    sums = spread_colors(np.dstack([downscale(image, coarse), np.ones_like(weights)]) * weights[..., None])
    room = np.rint(sums[..., :-1] / sums[..., -1:]).astype(image.dtype)
    return opencv.copy_to(image, ~mask, opencv.resize(room, size))


def _create_disc(radius: float) -> NDArray[np.float32]:
    """Return a disc with a smooth outline, whose sum is 1."""
    offsets = np.arange(-round(radius), round(radius) + 1)
    disc = np.clip(radius + 0.5 - np.hypot(*np.meshgrid(offsets, offsets)), 0, 1)
    return np.asarray(disc / disc.sum(), np.float32)


@cache
def _create_curves(color_space: ColorSpace, dtype: np.dtype[Any], is_luma: bool) -> tuple[NDArray[np.float32], Pixels]:
    """Return the light of each value, up to 65535 squared, and the value for each square root of light.

    A lamp is far brighter than the white that SDR stores for it, and only with that light does it become a disc.
    """
    values = np.arange(np.iinfo(dtype).max + 1)
    levels = np.linspace(*Coding().luma_range, len(values)) if is_luma else values  # from black to white
    light = light_curve(color_space.transfer)[:: 65535 // values[-1]].astype(np.float64)
    if not is_high_range(color_space):
        light += (_HIGHLIGHT - 1) * np.clip((light - _CLIPPED) / (1 - _CLIPPED), 0, 1) ** 2
    light *= 65535**2 / light[-1]
    from_root = np.interp(np.arange(65536), np.sqrt(light), levels)
    return np.interp(values, levels, light).astype(np.float32), np.rint(from_root).astype(dtype)
