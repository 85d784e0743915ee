"""Images as 8-bit videos store them. This is own code for speed: FFmpeg's conversion takes twice as long."""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.frame import Pixels

_LUMA = np.array([0.2126, 0.7152, 0.0722])  # weights of red, green and blue in BT.709
_CHROMA = [(np.eye(3)[color] - _LUMA) / (1 - _LUMA[color]) for color in (2, 0)]  # blue, then red, in [-1, 1]
_TO_YUV = np.array([[*_LUMA * 219 / 255, 16], *([*row * 112 / 255, 128] for row in _CHROMA)])
_GRAY_TO_LUMA = np.linspace(16, 235, 256).round().astype(np.uint8)
_ROWS = 128  # converted at once, so that they stay in the processor's cache


def to_yuv420(image: Pixels) -> NDArray[np.uint8]:
    """Return luma and then both chroma planes, [3 H / 2, W], of an 8-bit gray or RGB image with even sides.

    They are those of BT.709, with limited range.
    """
    height, width = image.shape[:2]
    planes = np.full((height * 3 // 2, width), 128, np.uint8)
    luma, chroma = planes[:height], planes[height:].reshape(2, height // 2, width // 2)
    if image.ndim == 2:
        cv2.LUT(image, _GRAY_TO_LUMA, luma)
        return planes
    for top in range(0, height, _ROWS):
        luma[top : top + _ROWS], *colors = cv2.split(cv2.transform(image[top : top + _ROWS], _TO_YUV))
        for plane, color in zip(chroma[:, top // 2 : (top + _ROWS) // 2], colors, strict=True):
            plane[:] = cv2.resize(color, plane.shape[::-1], interpolation=cv2.INTER_AREA)
    return planes
