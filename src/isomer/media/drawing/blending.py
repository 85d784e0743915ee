"""Blend an object into a new background: grade it toward that light, and wrap the light around its outline.

A grade is the difference between two scenes, the filmed one and the new one. It is measured once per shot, on the whole
first frame. So it cannot flicker, no correction changes it, and it does not take dark skin or fur for a lack of light.
"""

from copy import copy
from functools import lru_cache
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import find_window
from isomer.media.drawing.background import Background, ColorBackground, ImageBackground, VideoBackground
from isomer.media.drawing.foreground import Layer
from isomer.media.drawing.spill import remove_spill
from isomer.media.drawing.untouched import crop_layer
from isomer.media.frame import Frame
from isomer.media.images.color import ColorSpace, light_curve
from isomer.media.images.decoded import halve_window
from isomer.media.images.resize import downscale
from isomer.media.images.yuv import LUMA, Coding, halve, to_rgb_matrix, to_yuv_matrix
from isomer.media.segmented_frame import SegmentedFrame

_SAMPLE_SIZE = 96, 96  # of the images in which light is measured
_SAMPLE_TIMES = 0, 0.5, 1  # seconds at which a background is measured; a video may begin with a fade
_GAMMA = 2.4  # light is this power of the values of SDR
_MIN_CONTRAST = 25  # levels of luma below which a frame tells nothing of its light, as at the start of a fade
_MARGIN = 16  # pixels around the object that are graded too, because the colors of its edges are estimated from them
_WRAP_SIDE = 135  # cells along the frame's shorter side, in which the wrapped light is computed
_WRAP_CELLS = 1.2  # how far it reaches into the object, as the standard deviation of a Gaussian
_WRAP = 0.45  # its weight on a straight outline, at full strength


class Light(NamedTuple):
    """The light of a scene, or the difference between two. The defaults are those of a well exposed picture."""

    warmth: float = 0.0  # half the logarithm of red divided by blue
    tint: float = 0.0  # logarithm of green divided by the mean of these two
    black: float = 0.04  # luma of the darkest parts, from 0 to 1
    brightness: float = -0.7  # logarithm of the luma


# The colors of a scene are only partly those of its light, so a grade follows these fractions of a difference.
_SHARES = Light(0.6, 0.6, 0.8, 0.6)
# Limits of a grade. Daylight varies between amber and blue, and skin bears that; green or magenta look sick.
_MIN_GRADE = Light(-0.08, -0.02, -0.05, -0.35)
_MAX_GRADE = Light(0.14, 0.02, 0.08, 0.25)


def measure_light(image: NDArray[np.uint8]) -> Light:
    """Return the light of a small RGB image."""
    colors = image.reshape(-1, 3) / 255
    luma = colors @ LUMA
    # What is bright and pale shows the color of the light. A red shirt or a green screen shows its own.
    saturation = np.ptp(colors, axis=1) / (colors.max(1) + 0.05)
    weights = luma * (1 - saturation) ** 2 + 1e-9
    red, green, blue = np.log(np.average(colors, axis=0, weights=weights) + 0.05)
    brightness = np.log(np.sqrt(np.mean(luma**2)) + 0.02)
    return Light((red - blue) / 2, green - (red + blue) / 2, float(np.quantile(luma, 0.01)), brightness)


def _measure_background(background: Background) -> list[Light]:
    """Return the light of all of a background's picture, without the bars that fitting may add, at some times."""
    if isinstance(background, ColorBackground):
        return [measure_light(np.array(background.rgb, np.uint8))]
    assert isinstance(background, ImageBackground | VideoBackground)
    player = copy(background)  # a video only plays forward
    return [measure_light(player.render_whole(time, max(_SAMPLE_SIZE))[..., :3]) for time in _SAMPLE_TIMES]


class Blending:
    """Blends the objects of a video into a background.

    Args:
        strength: How far, from 0 to 1.
        background: A color, an image or a video.
    """

    def __init__(self, strength: float, background: Background) -> None:
        self._strength = strength
        self._target = np.median(_measure_background(background), axis=0)
        self._grades: dict[int, Light] = {}  # by the index of their shot's first frame

    def start_shot(self, frame: Frame) -> None:
        """Choose the grade of the shot that begins with a frame, unless it has one."""
        if frame.index in self._grades:
            return
        sample = frame.decoded.resize(_SAMPLE_SIZE, frame.picture)
        by_usual = self._target - Light()
        is_blank = np.ptp(sample @ LUMA) < _MIN_CONTRAST
        by_scene = by_usual if is_blank else self._target - measure_light(sample)
        # A beige wall is no amber light, and the camera has exposed for the object. So the scene counts only half.
        difference = np.clip((by_scene + by_usual) / 2, np.minimum(by_scene, 0), np.maximum(by_scene, 0))
        self._grades[frame.index] = Light(*self._strength * np.clip(difference * _SHARES, _MIN_GRADE, _MAX_GRADE))

    def follow(self, frame: SegmentedFrame) -> None:
        """Take the next frame of a video, before it is moved or cropped."""
        if frame.starts_shot or not self._grades:
            self.start_shot(frame)

    def apply(
        self, index: int, image: Layer, color_space: ColorSpace, alpha: NDArray[np.uint8], background: Layer
    ) -> Layer:
        """Return the image of a frame in the light of a background, which has planes of the same kind."""
        grade = self._grades[max((start for start in self._grades if start <= index), default=min(self._grades))]
        if not cv2.hasNonZero(alpha):
            return image
        cell = max(1, min(alpha.shape) // _WRAP_SIDE)
        rows, columns = halve_window(find_window(alpha, _MARGIN + 4 * cell))
        window = np.s_[2 * rows.start : 2 * rows.stop, 2 * columns.start : 2 * columns.stop]  # whole cells of chroma
        result = [plane.copy() for plane in remove_spill(image, alpha)]  # afterward, a screen would not be even
        parts = crop_layer(result, window)
        graded = _apply_grade(parts, grade, color_space)
        wrapped = _wrap_light(graded, alpha[window], crop_layer(background, window), cell, self._strength * _WRAP)
        for part, plane in zip(parts, wrapped, strict=True):
            part[:] = plane
        return result


def _apply_grade(image: Layer, grade: Light, color_space: ColorSpace) -> Layer:
    curves = _create_curves(grade, color_space, image[0].dtype)
    if image[0].dtype == np.uint16:
        return [cv2.merge([curve.take(channel) for curve, channel in zip(curves.T, cv2.split(image[0]), strict=True)])]
    if len(image) == 1:
        return [cv2.LUT(image[0], curves[None])]
    rgb = cv2.transform(cv2.merge([halve(image[0]), *image[1:]]), to_rgb_matrix(Coding())[:3])
    _, *chroma = cv2.split(cv2.transform(cv2.LUT(rgb, curves[None]), to_yuv_matrix(Coding())[:3]))
    luma_curve = np.interp(np.arange(256), np.linspace(16, 235, 256), 16 + curves @ LUMA * 219 / 255)
    return [cv2.LUT(image[0], np.rint(luma_curve).astype(np.uint8)), *chroma]


@lru_cache(maxsize=4)
def _create_curves(grade: Light, color_space: ColorSpace, dtype: np.dtype[Any]) -> NDArray[Any]:
    """Return the graded red, green and blue for each value of an image, [values, 3]."""
    values = np.arange(np.iinfo(dtype).max + 1)
    levels = light_curve(color_space.transfer)[:: 65535 // values[-1]] ** (1 / _GAMMA)  # as in SDR, whose white is 1
    balance = np.array([grade.warmth, grade.tint, -grade.warmth])
    graded = _amplify(_amplify(levels[:, None], np.exp(grade.brightness)), np.exp(balance - balance @ LUMA))
    graded += grade.black * np.maximum(1 - levels[:, None], 0) ** 4
    return np.asarray(np.rint(np.interp(graded, levels, values)), dtype)


def _amplify(levels: NDArray[Any], gain: NDArray[Any]) -> NDArray[Any]:
    """Multiply levels by a gain. One above 1 fades toward white, so that no highlight is clipped."""
    return np.asarray(levels * np.minimum(gain, 1 + (gain - 1) * np.maximum(1 - levels**2, 0)))


def _wrap_light(image: Layer, alpha: NDArray[np.uint8], background: Layer, cell: int, weight: float) -> Layer:
    """Return an image with the blurred background mixed into the rim of its object; `cell` is in pixels."""
    size = max(1, alpha.shape[1] // cell), max(1, alpha.shape[0] // cell)

    def soften(plane: NDArray[Any]) -> cv2.typing.MatLike:
        return cv2.GaussianBlur(downscale(plane, size), (0, 0), _WRAP_CELLS)

    rim = cv2.convertScaleAbs(soften(~alpha), alpha=2 * weight)  # the blur is a half on the outline
    rim = cv2.merge([rim] * 3) if len(image) == 1 else rim
    # `layers.blend` would do, but its passes over the frame double the time of this look.
    depth, wrapped = cv2.CV_8U if image[0].dtype == np.uint8 else cv2.CV_16U, []
    for plane, behind in zip(image, background, strict=True):
        glow = cv2.multiply(soften(behind), rim, scale=1 / 255, dtype=depth)
        dimmed = cv2.multiply(plane, cv2.resize(cv2.bitwise_not(rim), plane.shape[1::-1]), scale=1 / 255, dtype=depth)
        wrapped.append(cv2.add(dimmed, cv2.resize(glow, plane.shape[1::-1])))
    return wrapped
