"""Images as 8-bit videos store them. This is own code for speed: FFmpeg's conversion takes twice as long."""

from functools import cache
from typing import Any, NamedTuple

import cv2
import numpy as np
from av import VideoFrame
from av.video.plane import VideoPlane
from numpy.typing import NDArray

from isomer import opencv

type Planes = list[NDArray[np.uint8]]
"""Luma [H, W], blue and red chroma [H / 2, W / 2] and maybe alpha [H, W]; contiguous, and BT.709 with limited range
unless a `Coding` comes with them."""

LUMA = (0.2126, 0.7152, 0.0722)
"""Weights of red, green and blue in luma (BT.709)."""
BLACK = (16, 128, 128)
"""Value of black in each of the `Planes` of colors."""

_WEIGHTS = {1: LUMA[::2], 4: (0.3, 0.11), 5: (0.299, 0.114), 6: (0.299, 0.114), 7: (0.212, 0.087), 9: (0.2627, 0.0593)}
"""Weights of red and blue in luma, by the number of the matrix in ITU-T H.273."""
_GRAY_TO_LUMA = np.linspace(16, 235, 256).round().astype(np.uint8)
_ROWS = 64  # converted at once, so that they stay in the processor's cache


class Coding(NamedTuple):
    """How planes store RGB."""

    matrix: int = 1  # number in ITU-T H.273
    is_full_range: bool = False

    @property
    def luma_range(self) -> tuple[int, int]:
        """Luma of black and of white."""
        return (0, 255) if self.is_full_range else (16, 235)


@cache
def to_yuv_matrix(coding: Coding) -> NDArray[np.float64]:
    """Return the matrix from (R, G, B, 1) to (Y, U, V, 1), [4, 4]."""
    red, blue = _WEIGHTS[coding.matrix]
    luma, (black, white) = np.array([red, 1 - red - blue, blue]), coding.luma_range
    reach = 0.5 if coding.is_full_range else 112 / 255
    chroma = ([*(np.eye(3)[color] - luma) / (1 - luma[color]) * reach, 128] for color in (2, 0))
    return np.array([[*luma * (white - black) / 255, black], *chroma, [0, 0, 0, 1]])


@cache
def to_rgb_matrix(coding: Coding) -> NDArray[np.float64]:
    """Return the inverse of `to_yuv_matrix`."""
    return np.asarray(np.linalg.inv(to_yuv_matrix(coding)), np.float64)


def color_to_yuv(rgb: tuple[float, ...] | NDArray[np.float64]) -> NDArray[np.float64]:
    """Return (Y, U, V) of a color in BT.709 with limited range."""
    return np.asarray(to_yuv_matrix(Coding())[:3] @ (*rgb, 1))


def to_planes(image: NDArray[np.uint8]) -> Planes:
    """Convert a gray, RGB or RGBA image with even sides."""
    height, width = image.shape[:2]
    if image.ndim == 2:
        neutral = np.full((height // 2, width // 2), 128, np.uint8)
        return [opencv.apply_table(image, _GRAY_TO_LUMA), neutral, neutral]
    luma, (blue, red) = np.empty((height, width), np.uint8), np.empty((2, height // 2, width // 2), np.uint8)
    alpha = [opencv.extract_channel(image, 3)] if image.shape[2] == 4 else []
    for top in range(0, height, _ROWS):
        rows, half_rows = slice(top, top + _ROWS), slice(top // 2, (top + _ROWS) // 2)
        rgb = opencv.convert_color(image[rows], cv2.COLOR_RGBA2RGB) if alpha else image[rows]
        yuv = opencv.transform(rgb, to_yuv_matrix(Coding())[:3])
        cv2.extractChannel(yuv, 0, luma[rows])
        _, blue[half_rows], red[half_rows] = cv2.split(halve(yuv))
    return [luma, blue, red, *alpha]


def recode(planes: Planes, coding: Coding) -> Planes:
    """Convert planes of another coding; the same list if they have that of `Planes`."""
    if coding == Coding():
        return planes
    luma, *chroma = planes
    matrix = to_yuv_matrix(Coding()) @ to_rgb_matrix(coding)  # gray stays gray, so chroma does not depend on luma
    blue, red = (opencv.add_weighted(chroma[0], row[1], chroma[1], row[2], row[3]) for row in matrix[1:3])
    scale, by_blue, by_red, offset = matrix[0]
    change = opencv.add_weighted(chroma[0], by_blue, chroma[1], by_red, -128 * (by_blue + by_red) + 128)
    change = opencv.resize(change, luma.shape[::-1], interpolation=cv2.INTER_NEAREST)
    recoded = opencv.add_weighted(luma, scale, change, 1, offset + 128 * (by_blue + by_red) - 128)
    return [recoded, blue, red]


def halve(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return the means of 2 x 2 pixels of an image with even sides."""
    return opencv.resize(image, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA)


def to_video_frame(planes: Planes) -> VideoFrame:
    """Copy planes to a frame in `yuv420p` or `yuva420p`. Its padding is cleared, because encoders may read it."""
    height, width = planes[0].shape
    frame = VideoFrame(width, height, "yuva420p" if len(planes) == 4 else "yuv420p")
    for plane, values in zip(frame.planes, planes, strict=True):
        rows = _view_rows(plane)
        rows[: plane.height, : plane.width], rows[:, plane.width :] = values, 0
    return frame


def view_planes(frame: VideoFrame) -> Planes:
    """Return the memory of a planar 8-bit frame, not contiguous."""
    return [_view_rows(plane)[: plane.height, : plane.width] for plane in frame.planes]


def _view_rows(plane: VideoPlane) -> NDArray[np.uint8]:
    memory: Any = plane  # it is a buffer, which its stub does not say
    return np.frombuffer(memory, np.uint8).reshape(-1, plane.line_size)
