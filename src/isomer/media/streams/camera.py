"""A camera as a source of frames, read by OpenCV."""

import sys
from collections.abc import Iterator
from fractions import Fraction
from itertools import count
from pathlib import Path

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.media.frame import Frame
from isomer.media.images.files import swap_red_and_blue

CAMERA_SIZE = 1280, 720
"""Width and height that a camera is asked for; by itself it would take 640 x 480 on Linux."""

_SIDES = cv2.CAP_PROP_FRAME_WIDTH, cv2.CAP_PROP_FRAME_HEIGHT


class Camera:
    """The camera of a number, at the size nearest to (width, height) that it has; see `FrameSource`.

    Raises:
        InputError: It cannot be opened.
    """

    count: int | None = None

    def __init__(self, number: int, size: tuple[int, int] = CAMERA_SIZE) -> None:
        self._capture, self.path = cv2.VideoCapture(number), Path(f"camera{number}")
        if not self._capture.isOpened():
            remedy = "check that it is there and not in use"
            if sys.platform == "darwin":  # where the first use fails while the system still asks for permission
                where = "System Settings > Privacy & Security > Camera"
                remedy = f"if macOS asks, allow your terminal to use it ({where}) and run this again; else {remedy}"
            raise InputError(f"camera {number}: cannot be opened; {remedy}")
        if sys.platform == "linux":  # without compression, USB 2 carries only ten frames of 720p a second
            self._capture.set(cv2.CAP_PROP_FOURCC, cv2.VideoWriter.fourcc(*"MJPG"))
        for side, pixels in zip(_SIDES, size, strict=True):
            self._capture.set(side, pixels)
        width, height = (int(self._capture.get(side)) for side in _SIDES)
        self.size = width, height
        rate = self._capture.get(cv2.CAP_PROP_FPS)  # some cameras state nan, 0 or -1
        self.fps = Fraction(rate if 0 < rate < 1000 else 25).limit_denominator(1001)

    def __iter__(self) -> Iterator[Frame]:
        try:
            for index in count():
                is_read, image = self._capture.read()
                if not is_read:
                    return
                yield Frame(index, swap_red_and_blue(np.asarray(image, np.uint8)), 0.0, f"{index:05d}")
        finally:
            self._capture.release()
