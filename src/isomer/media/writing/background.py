"""Backgrounds of composites: a color, an image, a video, the blurred frame, or transparency."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, suggestion
from isomer.files import suggest_file
from isomer.media.frame import FrameSource, Pixels, pixel_aspect
from isomer.media.images.decoded import YUVImage
from isomer.media.images.files import MAX_PIXELS, is_still_image, read_alpha, read_image
from isomer.media.images.resize import downscale, resize_image
from isomer.media.images.yuv import Coding, Planes, color_to_yuv, to_planes
from isomer.media.reading.source import open_frames
from isomer.media.writing.foreground import Layer

_COLORS = {
    "black": "000000", "gray": "808080", "silver": "c0c0c0", "white": "ffffff",
    "red": "ff0000", "orange": "ffa500", "yellow": "ffff00", "brown": "a52a2a", "beige": "f5f5dc",
    "green": "00ff00", "olive": "808000", "teal": "008080", "cyan": "00ffff",
    "blue": "0000ff", "navy": "000080", "purple": "800080", "magenta": "ff00ff", "pink": "ffc0cb",
}  # fmt: skip
"""Colors of CSS by name, except green, which is that of a green screen."""
_HEX = "#[0-9a-fA-F]{3}|#?[0-9a-fA-F]{6}"
_RGB = r"(rgb)?\(?\s*\d{1,3}\s*,\s*\d{1,3}\s*,\s*\d{1,3}\s*\)?"
BUILT_IN_BACKGROUNDS = f"transparent|blur(:[0-9]{{1,4}})?|{'|'.join(_COLORS)}|{_HEX}|{_RGB}"
"""Regular expression of the backgrounds that need no file."""
_MAX_BLUR = 1000  # largest radius of a blur in pixels
_BLUR_FRACTION = 25  # the default radius is the frame's shorter side divided by this
_MIN_BLUR = 4  # radius in pixels that is enough to hide that the blur was computed on a smaller image
_TOLERANCE = 1e-6  # seconds


class Background:
    """Background of the frames of a video; that of this class is transparent."""

    path: Path | None = None  # path of its file or folder

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels | None:
        """Return the background of a frame.

        Args:
            image: Image of the frame, RGB [H, W, 3], uint8 or uint16.
            time: Time of the frame in seconds, not before that of the previous call.
            alpha: Alpha of the object, uint8 [H, W].

        Returns:
            RGB [H, W, 3], uint8 or the type of the image; None for transparency.
        """
        return None

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """Return the same for an image in planes, as planes; the background is not transparent."""
        background = self.render(YUVImage(image, Coding()).compute(), time, alpha)
        assert background is not None
        return to_planes(np.asarray(background, np.uint8))


@dataclass(frozen=True)
class TransparentBackground(Background):
    """No background."""


@dataclass(frozen=True)
class ColorBackground(Background):
    """A single RGB color."""

    rgb: tuple[int, int, int]

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        return np.tile(np.array(self.rgb * image.shape[1], np.uint8), image.shape[0]).reshape(image.shape)

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return [np.full_like(plane, round(value)) for plane, value in zip(image, color_to_yuv(self.rgb), strict=True)]


@dataclass(frozen=True)
class BlurBackground(Background):
    """The blurred frame; the colors of the object do not bleed into it."""

    # standard deviation of the Gaussian in pixels; by default a 25th of the frame's shorter side
    radius: int | None = None

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        return np.asarray(cv2.resize(self._blur([image], alpha), alpha.shape[::-1]), image.dtype)

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        pairs = zip(cv2.split(self._blur(image, alpha, black=color_to_yuv((0, 0, 0)))), image, strict=True)
        return [np.asarray(cv2.resize(small, plane.shape[::-1]), np.uint8) for small, plane in pairs]

    def _blur(self, planes: Layer, alpha: NDArray[np.uint8], black: NDArray[np.float64] | float = 0) -> Pixels:
        """Return the blurred image with three channels, as small as its detail allows."""
        height, width = alpha.shape
        radius = self.radius or max(1.0, min(width, height) / _BLUR_FRACTION)
        scale = max(1, int(radius / _MIN_BLUR))
        size = (max(1, width // scale), max(1, height // scale))
        sigma = radius / scale
        margin = np.ones((2 * math.ceil(sigma / 2) + 1,) * 2, np.uint8)  # the mask may end within the object
        weights = cv2.erode(~downscale(alpha, size), margin).astype(np.float32)
        small = cv2.merge([downscale(plane, size) for plane in planes])
        colors = (small - np.float32(black)).astype(np.float32) * weights[..., None]
        color_sums, weight_sums = (cv2.GaussianBlur(values, (0, 0), sigma) for values in (colors, weights))
        blurred = color_sums / np.maximum(weight_sums, 1e-3)[..., None]  # the object covers pixels without weight
        return np.asarray(np.rint(blurred + np.float32(black)), small.dtype)


class ImageBackground(Background):
    """An image."""

    def __init__(self, image: NDArray[np.uint8], fit: str, aspect: Fraction, path: Path | None = None) -> None:
        self.path = path
        self._image = image
        self._fit = fit
        self._aspect = aspect
        self._fitted = np.empty((0, 0, 3), np.uint8)
        self._planes: Planes = []

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        if self._fitted.shape[:2] != alpha.shape:
            self._fitted = fit_image(self._image, (alpha.shape[1], alpha.shape[0]), self._fit, self._aspect)
        return self._fitted

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        if not self._planes or self._planes[0].shape != alpha.shape:
            self._planes = to_planes(self.render(image[0], time, alpha))
        return self._planes


class VideoBackground(Background):
    """A video, played at its own speed and repeated."""

    def __init__(self, source: FrameSource, fit: str, aspect: Fraction) -> None:
        self.path = source.path
        self._fit = fit
        self._aspect = aspect / pixel_aspect(source)
        self._images = _repeat(source)
        self._end = 0.0  # time at which the present image ends, in seconds
        self._image = ImageBackground(np.zeros((1, 1, 3), np.uint8), fit, aspect)

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        return self._advance(time).render(image, time, alpha)

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return self._advance(time).render_planes(image, time, alpha)

    def _advance(self, time: float) -> ImageBackground:
        next_image = None
        while time + _TOLERANCE >= self._end:
            next_image, self._end = next(self._images)
        if next_image is not None:
            self._image = ImageBackground(next_image, self._fit, self._aspect)
        return self._image


def _repeat(source: FrameSource) -> Iterator[tuple[NDArray[np.uint8], float]]:
    """Yield the images of a source again and again, each with the time at which it ends, in seconds."""
    end = 0.0
    while True:
        start = end
        for frame in source:
            end = start + frame.time + (frame.duration or float(1 / source.fps))
            yield _on_black(frame.image, frame.input_alpha), end


def _on_black(image: NDArray[np.uint8], alpha: NDArray[np.uint8] | None) -> NDArray[np.uint8]:
    """Return an RGB image without the colors that its alpha hides."""
    return image if alpha is None else np.asarray(cv2.multiply(image, np.dstack([alpha] * 3), scale=1 / 255), np.uint8)


def open_background(
    background: str | Path, fit: str, aspect: Fraction = Fraction(1), max_pixels: int = MAX_PIXELS
) -> Background:
    """Open a background; see `isomer.options.VideoOptions`.

    Args:
        background: Name of a built-in background, or path of an image, a video or a folder of images.
        fit: How images are fitted to the frame; see `fit_image`.
        aspect: Width of the frame's pixels divided by their height.
        max_pixels: Maximum number of pixels per image.
    """
    if re.fullmatch(BUILT_IN_BACKGROUNDS, str(background)):
        return _parse_built_in(str(background))
    path = Path(background)
    if not path.exists():
        remedy = "use a color such as red or #ff8800, blur or a file"
        hint = suggest_file(path) or suggestion(str(background), [*_COLORS, "blur", "transparent"])
        raise ArgumentError("background", background, f"no such color or file{hint}; {remedy}")
    if path.is_file() and is_still_image(path):
        image = read_image(path, max_pixels)
        return ImageBackground(_on_black(image, read_alpha(path, image.shape, max_pixels)), fit, aspect, path)
    return VideoBackground(open_frames(path, max_pixels), fit, aspect)


def _parse_built_in(text: str) -> Background:
    if text == "transparent":
        return TransparentBackground()
    kind, _, radius = text.partition(":")
    if kind == "blur":
        if radius and not 1 <= int(radius) <= _MAX_BLUR:
            raise ArgumentError("background", text, f"its radius is not between 1 and {_MAX_BLUR} pixels")
        return BlurBackground(int(radius) if radius else None)
    if "," in text:
        red, green, blue = map(int, re.findall(r"\d+", text))
        if max(red, green, blue) > 255:
            raise ArgumentError("background", text, "red, green and blue must be 0 to 255")
    else:
        digits = _COLORS.get(text, text.removeprefix("#"))
        red, green, blue = bytes.fromhex(digits if len(digits) == 6 else "".join(2 * digit for digit in digits))
    return ColorBackground((red, green, blue))


def fit_image(image: NDArray[np.uint8], size: tuple[int, int], fit: str, aspect: Fraction) -> NDArray[np.uint8]:
    """Resize an RGB image to the size (width, height) of a frame whose pixels have an aspect.

    `cover` crops the image, `contain` adds black bars, and `stretch` changes its shape.
    """
    width, height = size
    if fit == "stretch":
        return resize_image(image, size)
    across, down = width * float(aspect) / image.shape[1], height / image.shape[0]
    scale = max(across, down) if fit == "cover" else min(across, down)
    if fit == "cover":
        cropped = _crop_center(image, round(image.shape[1] * across / scale), round(image.shape[0] * down / scale))
        return resize_image(cropped, size)
    resized = resize_image(image, (max(1, round(width * scale / across)), max(1, round(height * scale / down))))
    canvas = np.zeros((height, width, 3), np.uint8)
    _crop_center(canvas, resized.shape[1], resized.shape[0])[:] = resized
    return canvas


def _crop_center(image: NDArray[np.uint8], width: int, height: int) -> NDArray[np.uint8]:
    """Return a view of the center of an image, with at least one pixel."""
    width, height = max(1, width), max(1, height)
    top, left = (image.shape[0] - height) // 2, (image.shape[1] - width) // 2
    return image[top : top + height, left : left + width]
