"""Backgrounds of composites: a color, an image, a video, the frame with or without an effect, or transparency."""

import math
from collections.abc import Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.errors import ArgumentError, InputError, suggestion
from isomer.media.detection import is_video
from isomer.media.drawing.foreground import Layer
from isomer.media.drawing.layers import AlphaLayer, fill
from isomer.media.drawing.lens import GRID_SIDE, MIN_CELLS, defocus
from isomer.media.drawing.placement import Placement, paste
from isomer.media.frame import FrameSource, Pixels, pixel_aspect
from isomer.media.images.color import ColorSpace
from isomer.media.images.decoded import Size, YUVImage
from isomer.media.images.files import MAX_PIXELS, is_still_image, read_alpha, read_image
from isomer.media.images.resize import downscale, resize_image
from isomer.media.images.yuv import LUMA, Coding, Planes, color_to_yuv, halve, to_planes, to_yuv_matrix
from isomer.media.reading.folder import DEFAULT_FPS
from isomer.media.reading.source import open_frames
from isomer.options.backgrounds import EFFECTS, is_file
from isomer.options.colors import COLORS, RGB, parse_color
from isomer.system.files import local_path, suggest_file

_MAX_LENGTH = 1000  # largest radius of a blur and side of a block, in pixels
_BLOCK_FRACTION = 16  # the default side of a block is the frame's shorter side divided by this
_BLUR_FRACTION = 25  # the default radius is the frame's shorter side divided by this
_LENS_FRACTION = 80  # the same for a lens
_COVER_BLOCKS = 4  # largest number of blocks across the thickest part of a hidden object
_MIN_BLUR = 4  # radius in pixels that is enough to hide that the blur was computed on a smaller image
# Fraction of a frame by which a picture of a layer may be early, because the times of phones jitter. At the usual
# ratios of two rates, such as 24 to 30, it keeps the frames' times far from those at which the picture changes.
_TOLERANCE = 3 / 8


class Canvas(NamedTuple):
    """Properties of the main video, to which a background or a file behind the object is fitted."""

    aspect: Fraction = Fraction(1)  # width of the video's pixels divided by their height
    max_pixels: int = MAX_PIXELS  # of an image of the layer
    fps: Fraction = DEFAULT_FPS  # of the video
    folder_fps: Fraction = DEFAULT_FPS  # of a layer that is a folder of images
    lens: LensBackground | None = None  # through which a background is seen


class Background:
    """Background of the frames of a video; that of this class is transparent."""

    path: Path | None = None  # path of its file or folder
    is_of_frame = False  # whether it is made of the frame, so that a moved object would appear twice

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
        """Return the background of a frame in YUV planes, like `render`; it must not be transparent."""
        background = self.render(YUVImage(image, Coding()).compute(), time, alpha)
        assert background is not None
        return to_planes(np.asarray(background, np.uint8))

    def as_cover(self, thickness: float, size: tuple[int, int]) -> Background:
        """Return a background that hides an object so many pixels thick, in a frame of a size (width, height)."""
        return self

    def in_color_space(self, color_space: ColorSpace) -> Background:
        """Return the background for frames whose images have a color space."""
        return self


@dataclass(frozen=True)
class TransparentBackground(Background):
    """No background."""


@dataclass(frozen=True)
class ColorBackground(Background):
    """A single RGB color."""

    rgb: RGB

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        return fill(self.rgb, alpha.shape, in_planes=False)[0]

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return list(fill(self.rgb, alpha.shape, in_planes=True))


@dataclass(frozen=True)
class OriginalBackground(Background):
    """The surroundings of the object as they are."""

    is_of_frame = True

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        return image

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return image


@dataclass(frozen=True)
class GrayscaleBackground(Background):
    """The frame without its colors."""

    is_of_frame = True

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        return opencv.transform(image, np.tile(LUMA, (3, 1)))

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return [image[0], *(np.full_like(plane, 128) for plane in image[1:])]


@dataclass(frozen=True)
class PixelateBackground(Background):
    """The frame in square blocks, each with the mean color of its pixels that are not the object."""

    size: int | None = None  # side of a block in pixels; by default a 16th of the frame's shorter side
    is_of_frame = True

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        height, width = alpha.shape
        size = self.size or _choose_block((width, height))
        masks = (alpha == 0).view(np.uint8), np.ones_like(alpha)  # all pixels count in blocks that have no free one
        sums, all_sums = (_sum_blocks(values, size) for values in (cv2.copyTo(image, masks[0]), image))
        counts, all_counts = (_sum_blocks(mask, size)[..., None] for mask in masks)
        means = np.rint(np.where(counts, sums / np.maximum(counts, 1), all_sums / all_counts)).astype(image.dtype)
        return np.asarray(means.repeat(size, axis=1)[:, :width].repeat(size, axis=0)[:height], image.dtype)

    def as_cover(self, thickness: float, size: tuple[int, int]) -> Background:
        """See `Background.as_cover`. Blocks only double, because grids that shift would show more than each alone."""
        side = _choose_block(size)
        while side * _COVER_BLOCKS < thickness:
            side *= 2
        return PixelateBackground(self.size or side)


def _choose_block(size: tuple[int, int]) -> int:
    """Return the default side of a block, in pixels, for frames of a size."""
    return max(2, round(min(size) / _BLOCK_FRACTION))


def _sum_blocks(values: cv2.typing.MatLike, size: int) -> NDArray[np.uint64]:
    """Return the sums of the blocks of an image; those at its right and lower edge may be smaller."""
    rows = np.array([values[top : top + size].sum(axis=0, dtype=np.uint32) for top in range(0, len(values), size)])
    return np.asarray(np.add.reduceat(rows, range(0, rows.shape[1], size), axis=1, dtype=np.uint64))


@dataclass(frozen=True)
class BlurBackground(Background):
    """The blurred frame; the colors of the object do not bleed into it."""

    # standard deviation of the Gaussian in pixels; by default a 25th of the frame's shorter side
    radius: float | None = None
    is_of_frame = True

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        return opencv.resize(self._blur([image], alpha), alpha.shape[::-1])

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return _enlarge_planes(self._blur(image, alpha, black=color_to_yuv((0, 0, 0))), image)

    def as_cover(self, thickness: float, size: tuple[int, int]) -> Background:
        """See `Background.as_cover`. The radius has the ratio to a block that the defaults have."""
        block = max(min(size) / _BLOCK_FRACTION, thickness / _COVER_BLOCKS)
        return BlurBackground(self.radius or max(1.0, block * _BLOCK_FRACTION / _BLUR_FRACTION))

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


@dataclass(frozen=True)
class LensBackground(Background):
    """The frame out of focus; the colors of the object do not bleed into it."""

    radius: float | None = None  # of the disc that a point becomes, in pixels; by default an 80th of the shorter side
    aspect: Fraction = Fraction(1)  # width of the pixels divided by their height
    color_space: ColorSpace = ColorSpace()  # noqa: RUF009 (it never changes)
    is_of_frame = True

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> Pixels:
        """See `Background.render`."""
        return defocus(image, alpha, self._find_radius(alpha.shape[::-1]), float(self.aspect), self.color_space)

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        (height, width), cell = alpha.shape, max(1, min(alpha.shape) / GRID_SIDE)
        radius = self._find_radius((width, height)) / cell
        if radius < MIN_CELLS and cell > 1:  # a finer grid takes long, and chroma is soft already
            return [np.asarray(self.render(image[0], time, alpha), np.uint8), *image[1:]]
        rgb = YUVImage(image, Coding()).resize((round(width / cell), round(height / cell)))
        small = defocus(rgb, alpha, radius, float(self.aspect), ColorSpace())
        return _enlarge_planes(cv2.transform(small, to_yuv_matrix(Coding())[:3]), image)

    def in_color_space(self, color_space: ColorSpace) -> Background:
        """See `Background.in_color_space`."""
        return replace(self, color_space=color_space)

    def as_cover(self, thickness: float, size: Size) -> Background:
        """Return the lens of a frame of a size. It hides nothing, but a part of that frame needs its radius."""
        return replace(self, radius=self._find_radius(size))

    def _find_radius(self, size: tuple[int, ...]) -> float:
        return self.radius or max(1, min(size[0] * float(self.aspect), size[1]) / _LENS_FRACTION)


def _enlarge_planes(small: NDArray[Any], image: Planes) -> Planes:
    """Return the channels of a small YUV image at the sizes of the planes of another one."""
    pairs = zip(opencv.split(small), image, strict=True)
    return [opencv.resize(channel, plane.shape[::-1]) for channel, plane in pairs]


class ImageBackground(Background):
    """An image, RGB or RGBA, whose colors are multiplied by its alpha: its transparent parts are black."""

    def __init__(
        self,
        image: NDArray[np.uint8],
        fit: str | Placement,
        aspect: Fraction,
        path: Path | None = None,
        lens: LensBackground | None = None,
    ) -> None:
        self.path = path
        self._image = image
        self._fit = fit
        self._aspect = aspect
        self._lens = lens
        self._fitted = np.empty((0, 0, 3), np.uint8)
        self._planes: Planes = []
        self._cutouts: dict[tuple[tuple[int, ...], bool], AlphaLayer] = {}

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        if self._fitted.shape[:2] != alpha.shape:
            rgb = np.ascontiguousarray(self._image[..., :3])
            self._fitted = fit_image(rgb, (alpha.shape[1], alpha.shape[0]), self._fit, self._aspect)
            if self._lens:
                self._fitted = np.asarray(self._lens.render(self._fitted, time, np.zeros_like(alpha)), np.uint8)
        return self._fitted

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        if not self._planes or self._planes[0].shape != alpha.shape:
            self._planes = to_planes(self.render(image[0], time, alpha))
        return self._planes

    def render_cutout(self, time: float, shape: tuple[int, ...], in_planes: bool) -> AlphaLayer:
        """Return the image with its alpha, for a frame of the shape (H, W), as RGB or in planes."""
        if (shape, in_planes) not in self._cutouts:
            rgba = self._image if self._image.shape[2] == 4 else cv2.cvtColor(self._image, cv2.COLOR_RGB2RGBA)
            fitted = fit_image(np.asarray(rgba, np.uint8), (shape[1], shape[0]), self._fit, self._aspect)
            *colors, alpha = opencv.split(fitted)
            rgb = opencv.merge([opencv.divide(color, alpha, scale=255) for color in colors])
            self._cutouts[shape, in_planes] = AlphaLayer(_to_cutout_planes(rgb, fitted) if in_planes else [rgb], alpha)
        return self._cutouts[shape, in_planes]

    def render_whole(self, time: float, max_side: int) -> NDArray[np.uint8]:
        """Return all of the image in the proportions that frames give it, RGB or RGBA with straight alpha."""
        sides = np.divide(self._image.shape[1::-1], (float(self._aspect), 1))
        width, height = np.ceil(sides * min(1, max_side / sides.max())).astype(int).tolist()
        image = resize_image(self._image, (width, height))
        return image if image.shape[2] == 3 else opencv.convert_color(image, cv2.COLOR_mRGBA2RGBA)


def _to_cutout_planes(rgb: NDArray[np.uint8], premultiplied: NDArray[np.uint8]) -> Planes:
    """Return the planes of a cutout; in its chroma, transparent pixels have no weight, or its edges would be gray."""
    *colors, alpha = cv2.split(halve(premultiplied))
    halved = cv2.merge([opencv.divide(color, alpha, scale=255) for color in colors])
    _, *chroma = cv2.split(cv2.transform(halved, to_yuv_matrix(Coding())[:3]))
    return [to_planes(rgb)[0], *(np.asarray(plane, np.uint8) for plane in chroma)]


class VideoBackground(Background):
    """A video, played at its own speed and repeated."""

    def __init__(self, source: FrameSource, fit: str | Placement, canvas: Canvas) -> None:
        self.path = source.path
        self._arguments = source, fit, canvas
        self._fit = fit
        self._aspect = canvas.aspect / pixel_aspect(source)
        self._lens = canvas.lens
        self._tolerance = _TOLERANCE / float(max(source.fps, canvas.fps))  # in seconds
        self._images = _repeat(source)
        self._end = 0.0  # time at which the present image ends, in seconds
        self._image = ImageBackground(np.zeros((1, 1, 3), np.uint8), fit, canvas.aspect)

    def __copy__(self) -> VideoBackground:
        """Return the same video at its start, which plays on its own."""
        return VideoBackground(*self._arguments)

    def render(self, image: Pixels, time: float, alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """See `Background.render`."""
        return self._advance(time).render(image, time, alpha)

    def render_planes(self, image: Planes, time: float, alpha: NDArray[np.uint8]) -> Planes:
        """See `Background.render_planes`."""
        return self._advance(time).render_planes(image, time, alpha)

    def render_cutout(self, time: float, shape: tuple[int, ...], in_planes: bool) -> AlphaLayer:
        """See `ImageBackground.render_cutout`."""
        return self._advance(time).render_cutout(time, shape, in_planes)

    def render_whole(self, time: float, max_side: int) -> NDArray[np.uint8]:
        """See `ImageBackground.render_whole`."""
        return self._advance(time).render_whole(time, max_side)

    def _advance(self, time: float) -> ImageBackground:
        next_image = None
        while time + self._tolerance >= self._end:
            next_image, self._end = next(self._images)
        if next_image is not None:
            self._image = ImageBackground(next_image, self._fit, self._aspect, lens=self._lens)
        return self._image


def _repeat(source: FrameSource) -> Iterator[tuple[NDArray[np.uint8], float]]:
    """Yield the images of a source again and again, each with the time at which it ends, in seconds."""
    end = 0.0
    while True:
        start = end
        for frame in source:
            end = start + frame.time + (frame.duration or float(1 / source.fps))
            yield _premultiply(frame.image, frame.input_alpha), end


def _premultiply(image: NDArray[np.uint8], alpha: NDArray[np.uint8] | None) -> NDArray[np.uint8]:
    """Return an image as RGBA with colors multiplied by alpha; without an alpha, the RGB image itself."""
    return image if alpha is None else opencv.convert_color(np.dstack([image, alpha]), cv2.COLOR_RGBA2mRGBA)


def open_background(background: str | Path, fit: str, canvas: Canvas = Canvas()) -> Background:
    """Open a built-in background by its name, or an image, a video or a folder of images; see `fit_image` for `fit`."""
    if not is_file(background):
        return _parse_built_in(str(background), canvas.aspect)
    path = local_path(background)
    if not path.exists():
        if str(background).startswith(("blur:", "lens:", "pixelate:")):
            raise _explain_length(str(background))
        remedy = "use a color such as red or #ff8800, blur or a file"
        hint = suggest_file(path) or suggestion(str(background), [*COLORS, *EFFECTS])
        raise ArgumentError("background", background, f"no such color or file{hint}; {remedy}")
    return _open_file(path, fit, canvas)


def open_behind(
    behind: str | Path, canvas: Canvas, placement: Placement | None = None
) -> ImageBackground | VideoBackground:
    """Open what lies behind the object. By default it is not cropped, because it is often a logo or text."""
    path = local_path(behind)
    if behind == "" or not path.exists():
        raise ArgumentError("behind", behind, f"no such file{suggest_file(path)}; use an image or a video with alpha")
    return _open_file(path, placement or "contain", canvas)


def _open_file(path: Path, fit: str | Placement, canvas: Canvas) -> ImageBackground | VideoBackground:
    aspect, max_pixels, *_ = canvas
    if path.is_dir():
        return VideoBackground(open_frames(path, max_pixels, fps=canvas.folder_fps), fit, canvas)
    if path.is_file() and is_still_image(path):
        image = read_image(path, max_pixels)
        alpha = read_alpha(path, image.shape, max_pixels)
        return ImageBackground(_premultiply(image, alpha), fit, aspect, path, canvas.lens)
    try:
        return VideoBackground(open_frames(path, max_pixels), fit, canvas)
    except InputError as error:
        if not path.is_file() or is_video(path):
            raise
        remedy = "save it as PNG, JPEG, WebP or TIFF, or give a video"
        raise InputError(f"{path}: not an image or a video that can be read; {remedy}") from error


def _parse_built_in(text: str, aspect: Fraction) -> Background:
    kind, _, length = text.partition(":")
    if length and not 1 <= int(length) <= _MAX_LENGTH:
        raise _explain_length(text)
    pixels = int(length) if length else None
    effects = {
        "transparent": TransparentBackground(),
        "original": OriginalBackground(),
        "grayscale": GrayscaleBackground(),
        "blur": BlurBackground(pixels),
        "lens": LensBackground(pixels, aspect),
        "pixelate": PixelateBackground(pixels),
    }
    try:
        return effects.get(kind) or ColorBackground(parse_color(text))
    except ValueError as error:
        raise ArgumentError("background", text, str(error)) from None


def _explain_length(effect: str) -> ArgumentError:
    what = "size" if effect.startswith("pixelate") else "radius"
    return ArgumentError("background", effect, f"its {what} must be 1 to {_MAX_LENGTH} pixels, as a whole number")


def fit_image(
    image: NDArray[np.uint8], size: tuple[int, int], fit: str | Placement, aspect: Fraction
) -> NDArray[np.uint8]:
    """Resize an RGB or RGBA image to the size (width, height) of a frame whose pixels have an aspect.

    `cover` crops the image, `contain` adds black or transparent bars, and `stretch` changes its shape. A placement
    moves and scales what `contain` gives.
    """
    width, height = size
    if fit == "stretch":
        return resize_image(image, size)
    across, down = width * float(aspect) / image.shape[1], height / image.shape[0]
    scale = max(across, down) if fit == "cover" else min(across, down)
    if isinstance(fit, Placement):
        return paste(image, fit.find_box((width * scale / across, height * scale / down), size), size)
    if fit == "cover":
        cropped = _crop_center(image, round(image.shape[1] * across / scale), round(image.shape[0] * down / scale))
        return resize_image(cropped, size)
    resized = resize_image(image, (max(1, round(width * scale / across)), max(1, round(height * scale / down))))
    canvas = np.zeros((height, width, image.shape[2]), np.uint8)
    _crop_center(canvas, resized.shape[1], resized.shape[0])[:] = resized
    return canvas


def _crop_center(image: NDArray[np.uint8], width: int, height: int) -> NDArray[np.uint8]:
    """Return a view of the center of an image, with at least one pixel."""
    width, height = max(1, width), max(1, height)
    top, left = (image.shape[0] - height) // 2, (image.shape[1] - width) // 2
    return image[top : top + height, left : left + width]
