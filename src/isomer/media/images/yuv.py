"""Images as 8-bit videos store them. This is own code for speed: FFmpeg's conversion takes twice as long."""

from __future__ import annotations

from typing import Any

import cv2
import numpy as np
from av import VideoFrame
from av.video.plane import VideoPlane
from numpy.typing import NDArray

from isomer.media.frame import Pixels

_LUMA = np.array([0.2126, 0.7152, 0.0722])  # weights of red, green and blue in BT.709
_CHROMA = [(np.eye(3)[color] - _LUMA) / (1 - _LUMA[color]) for color in (2, 0)]  # blue, then red, in [-1, 1]
_TO_YUV = np.array([[*_LUMA * 219 / 255, 16], *([*row * 112 / 255, 128] for row in _CHROMA)])
_GRAY_TO_LUMA = np.linspace(16, 235, 256).round().astype(np.uint8)
_ROWS = 64  # converted at once, so that they stay in the processor's cache


def to_yuv420(image: Pixels) -> VideoFrame:
    """Convert an 8-bit gray, RGB or RGBA image with even sides to `yuv420p` or `yuva420p`: BT.709, limited range."""
    height, width = image.shape[:2]
    frame = VideoFrame(width, height, "yuva420p" if image.shape[2:] == (4,) else "yuv420p")
    luma, blue, red, *alpha = map(_view, frame.planes)
    if image.ndim == 2:
        cv2.LUT(image, _GRAY_TO_LUMA, luma)
        blue[:] = red[:] = 128
        return frame
    for top in range(0, height, _ROWS):
        rows, half_rows = slice(top, top + _ROWS), slice(top // 2, (top + _ROWS) // 2)
        if alpha:
            cv2.extractChannel(image[rows], 3, alpha[0][rows])
        yuv = cv2.transform(cv2.cvtColor(image[rows], cv2.COLOR_RGBA2RGB) if alpha else image[rows], _TO_YUV)
        cv2.extractChannel(yuv, 0, luma[rows])
        halved = cv2.resize(yuv, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA)
        _, blue[half_rows], red[half_rows] = cv2.split(halved)
    return frame


def _view(plane: VideoPlane) -> NDArray[np.uint8]:
    """Return the memory of a plane, uint8 [h, w]. Its padding is cleared, because encoders may read it."""
    memory: Any = plane  # it is a buffer, which its stub does not say
    rows: NDArray[np.uint8] = np.frombuffer(memory, np.uint8).reshape(-1, plane.line_size)
    rows[:, plane.width :] = 0
    return rows[: plane.height, : plane.width]
