"""The image of a frame as its decoder gave it. RGB is made on demand, at the size that is asked for."""

from abc import abstractmethod

import cv2
import numpy as np
from av import VideoFrame
from av.video.reformatter import ColorRange
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Window
from isomer.media.images.color import RGBConverter, get_color_space, has_16_bits
from isomer.media.images.resize import downscale
from isomer.media.images.yuv import Coding, Planes, recode, to_rgb_matrix, to_video_frame
from isomer.media.lazy import LazyArray

type Image = NDArray[np.uint8]
type Size = tuple[int, int]
"""Width and height in pixels."""


class DecodedImage(LazyArray[np.uint8]):
    """An image that never changes; `compute` returns it as RGB, uint8 [H, W, 3].

    Attributes:
        planes: The arrays that store it, the first of its full size.
        luma_range: Values of black and of white in `luma`.
    """

    planes: list[Image]
    luma_range = 0, 255

    @property
    def size(self) -> Size:
        """Size as (width, height)."""
        return self.planes[0].shape[1], self.planes[0].shape[0]

    def gray(self, size: Size) -> Image:
        """Return the brightness from 0 to 255 at a size, uint8 [h, w]."""
        luma, (black, white) = self.luma(size), self.luma_range
        scale = 255 / (white - black)
        return luma if scale == 1 else opencv.add_weighted(luma, scale, luma, 0, -black * scale)

    @abstractmethod
    def luma(self, size: Size, window: Window | None = None) -> Image:
        """Return the brightness of the image or of a part of it at a size, uint8 [h, w]; do not write into it."""

    @abstractmethod
    def resize(self, size: Size, window: Window | None = None) -> Image:
        """Return RGB of the image or of a part of it at a size, uint8 [h, w, 3]."""

    def resize_with_luma(self, size: Size, window: Window | None = None) -> tuple[Image, Image]:
        """Return the results of `resize` and of `luma`, which may share their work."""
        return self.resize(size, window), self.luma(size, window)

    @abstractmethod
    def sample(self, size: Size) -> Image:
        """Return RGB at a size by the nearest pixels, uint8 [h, w, 3], which is far faster than `resize`."""

    @abstractmethod
    def crop(self, window: Window) -> DecodedImage:
        """Return a part of the image."""


class RGBImage(DecodedImage):
    """An RGB image, uint8 [H, W, 3]."""

    def __init__(self, image: Image) -> None:
        self.planes = [image]

    def compute(self) -> Image:
        """Return the image itself."""
        return self.planes[0]

    def luma(self, size: Size, window: Window | None = None) -> Image:
        """See `DecodedImage`."""
        return _fit(opencv.convert_color(self.planes[0][window or np.s_[:, :]], cv2.COLOR_RGB2GRAY), size)

    def resize(self, size: Size, window: Window | None = None) -> Image:
        """See `DecodedImage`."""
        return downscale(self.planes[0][window or np.s_[:, :]], size)

    def sample(self, size: Size) -> Image:
        """See `DecodedImage`."""
        return opencv.resize(self.planes[0], size, interpolation=cv2.INTER_NEAREST)

    def crop(self, window: Window) -> DecodedImage:
        """See `DecodedImage`."""
        return RGBImage(np.ascontiguousarray(self.planes[0][window]))


class YUVImage(DecodedImage):
    """An image in the three planes of 8-bit YUV 4:2:0, with even sides."""

    def __init__(self, planes: Planes, coding: Coding) -> None:
        self.planes, self.coding, self.luma_range = planes, coding, coding.luma_range

    def compute(self) -> Image:
        """Return RGB as FFmpeg converts it."""
        frame = to_video_frame(self.planes)
        frame.colorspace = self.coding.matrix
        frame.color_range = ColorRange.JPEG if self.coding.is_full_range else ColorRange.MPEG
        return np.ascontiguousarray(RGBConverter(*self.size)(frame))

    def to_planes(self) -> Planes:
        """Return the planes as outputs store them; do not write into them."""
        return recode(self.planes, self.coding)

    def luma(self, size: Size, window: Window | None = None) -> Image:
        """See `DecodedImage`."""
        return _fit(self.planes[0][window or np.s_[:, :]], size)

    def resize(self, size: Size, window: Window | None = None) -> Image:
        """See `DecodedImage`."""
        return self.resize_with_luma(size, window)[0]

    def resize_with_luma(self, size: Size, window: Window | None = None) -> tuple[Image, Image]:
        """See `DecodedImage`."""
        luma = self.luma(size, window)
        chroma = (_fit(plane[halve_window(window)] if window else plane, size) for plane in self.planes[1:])
        return self._to_rgb([luma, *chroma]), luma

    def sample(self, size: Size) -> Image:
        """See `DecodedImage`."""
        return self._to_rgb([opencv.resize(plane, size, interpolation=cv2.INTER_NEAREST) for plane in self.planes])

    def crop(self, window: Window) -> DecodedImage:
        """See `DecodedImage`."""
        if not is_even(window):
            return RGBImage(self.compute()).crop(window)
        windows = window, *[halve_window(window)] * 2
        parts = [np.ascontiguousarray(plane[part]) for plane, part in zip(self.planes, windows, strict=True)]
        return YUVImage(parts, self.coding)

    def _to_rgb(self, planes: list[Image]) -> Image:
        return opencv.transform(opencv.merge(planes), to_rgb_matrix(self.coding)[:3])


def as_decoded(image: DecodedImage | Image) -> DecodedImage:
    """Return an image, which may be RGB [H, W, 3], as a `DecodedImage`."""
    return image if isinstance(image, DecodedImage) else RGBImage(image)


def find_coding(frame: VideoFrame) -> Coding | None:
    """Return the coding of a decoded frame, or None if a `YUVImage` cannot hold it."""
    if frame.format.name not in ("yuv420p", "yuvj420p") or frame.width % 2 or frame.height % 2 or has_16_bits(frame):
        return None
    return Coding(
        get_color_space(frame).matrix, frame.format.name == "yuvj420p" or frame.color_range == ColorRange.JPEG
    )


def _fit(plane: Image, size: Size) -> Image:
    return plane if plane.shape[::-1] == size else downscale(plane, size)


def is_even(window: Window) -> bool:
    """Whether a part of an image ends between the cells of the chroma planes."""
    return not any(side.start % 2 or side.stop % 2 for side in window)


def halve_window(window: Window) -> Window:
    """Return the cells of the chroma planes that a part of an image touches."""
    rows, columns = (slice(side.start // 2, (side.stop + 1) // 2) for side in window)
    return rows, columns
