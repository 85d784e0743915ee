"""The blur of a lens: each point spreads its light evenly over a disc."""

from functools import cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.frame import Pixels
from isomer.media.images.color import ColorSpace, is_high_range, light_curve
from isomer.media.images.decoded import Size
from isomer.media.images.resize import downscale

_MIN_CELLS, _MAX_CELLS = 2, 12  # radius of the disc on the grid: smaller ones are not round, larger ones take long
_GRID_SIDE = 216  # cells along the frame's shorter side, where these limits leave the choice
_CLIPPED, _HIGHLIGHT = 0.8, 3.0  # light from which SDR has flattened highlights, and the light that its white gets
_FILL_CELLS = 8  # side of the squares from which the room behind the object is guessed
_FILL_WEIGHT = 1e-4  # of that guess, where a cell of the room has 1
# Weight of a cell by the object's alpha: only those of the room count, unless there are none far and wide.
_PURITY = np.interp(np.arange(256), (0, 16), (1, 1e-7)).astype(np.float32)


def choose_grid(width: float, height: float, radius: float) -> tuple[Size, float]:
    """Return the size at which to blur an image with these sides on the screen, and the radius at that size."""
    scale = max(1, min(radius / _MIN_CELLS, min(width, height) / _GRID_SIDE), radius / _MAX_CELLS)
    return (max(1, round(width / scale)), max(1, round(height / scale))), radius / scale


def defocus(image: Pixels, radius: float, alpha: NDArray[np.uint8], color_space: ColorSpace) -> Pixels:
    """Blur an RGB image in linear light, without the colors of an object.

    Args:
        image: RGB with square pixels, uint8 or uint16 [h, w, 3].
        radius: Radius of the disc in pixels.
        alpha: Alpha of the object, uint8 of any size.
        color_space: Color space of the image.
    """
    size = image.shape[1], image.shape[0]
    to_light, from_root = _create_curves(color_space, image.dtype)
    light = cv2.LUT(image, to_light) if image.dtype == np.uint8 else to_light.take(image)
    # The mask may end a little within the object.
    weights = cv2.LUT(cv2.dilate(downscale(alpha, size), np.ones((3, 3), np.uint8)), _PURITY)
    sums = cv2.multiply(cv2.cvtColor(light, cv2.COLOR_RGB2RGBA), cv2.merge([weights] * 4))  # the fourth sums weights
    sums = cv2.scaleAdd(_guess_room(sums), _FILL_WEIGHT, cv2.filter2D(sums, -1, _create_disc(radius)))
    total = cv2.cvtColor(cv2.extractChannel(sums, 3), cv2.COLOR_GRAY2RGB)
    squares = cv2.divide(cv2.cvtColor(sums, cv2.COLOR_RGBA2RGB), total, scale=65535**2)
    return np.asarray(from_root.take(cv2.sqrt(cv2.max(squares, 0.0)).astype(np.int32), mode="clip"))


def _guess_room(sums: cv2.typing.MatLike) -> cv2.typing.MatLike:
    """Return smooth colors with a weight of 1 for weighted ones, [h, w, 4]. They show through wide, soft edges."""
    height, width = sums.shape[:2]
    coarse = downscale(np.asarray(sums, np.float32), (-(-width // _FILL_CELLS), -(-height // _FILL_CELLS)))
    spread = cv2.GaussianBlur(coarse, (0, 0), 1.5)
    return cv2.resize(np.asarray(spread / spread[..., 3:], np.float32), (width, height))


def _create_disc(radius: float) -> NDArray[np.float32]:
    """Return a disc with a smooth outline, whose sum is 1."""
    offsets = np.arange(-round(radius), round(radius) + 1)
    disc = np.clip(radius + 0.5 - np.hypot(*np.meshgrid(offsets, offsets)), 0, 1)
    return np.asarray(disc / disc.sum(), np.float32)


@cache
def _create_curves(color_space: ColorSpace, dtype: np.dtype[Any]) -> tuple[NDArray[np.float32], Pixels]:
    """Return the light of each value, up to 1, and the value for its square root in 65536 steps.

    A lamp is far brighter than the white that SDR stores for it, and only with that light does it become a disc.
    """
    values = np.arange(np.iinfo(dtype).max + 1)
    light = light_curve(color_space.transfer)[:: 65535 // values[-1]].astype(np.float64)
    if not is_high_range(color_space):
        light += (_HIGHLIGHT - 1) * np.clip((light - _CLIPPED) / (1 - _CLIPPED), 0, 1) ** 2
    light /= light[-1]
    from_root = np.interp(np.linspace(0, 1, 65536), np.sqrt(light), values)
    return light.astype(np.float32), np.rint(from_root).astype(dtype)
