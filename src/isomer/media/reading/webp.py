"""An animated WebP as a source of frames; FFmpeg reads only its first image."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.media.frame import Frame
from isomer.media.images.files import decode_unchanged, image_size
from isomer.media.reading.demux import warn_unused_fps
from isomer.media.reading.pipe import find_pipe

_DEFAULT_DURATION = 100  # milliseconds that browsers show an image without a duration


class _Picture(NamedTuple):
    """An image of an animation, which changes a rectangle of the frame."""

    data: bytes  # a WebP of its own
    x: int
    y: int
    duration: int  # milliseconds
    blends: bool  # whether the earlier image shows through transparent pixels
    is_cleared: bool  # whether the rectangle is emptied before the next image


class WebPSource:
    """The frames of an animated WebP; see `FrameSource`.

    Raises:
        InputError: No image is complete, or the frames have more than `max_pixels`; during iteration also: an image is
            damaged.
    """

    def __init__(self, path: Path, max_pixels: int, *, fps: Fraction | None) -> None:
        self.path = path
        self._file = pipe.wait() if (pipe := find_pipe(path)) else path
        try:
            self.size = image_size(self._file, max_pixels)
        except InputError as error:
            raise InputError(str(error).replace(str(self._file), str(path))) from error
        self._max_pixels = max_pixels
        durations = [picture.duration for picture in _read_pictures(self._file)]
        if not durations:
            raise InputError(f"{path}: no frame can be decoded; the file is damaged")
        self.count: int | None = len(durations)
        self.fps = Fraction(1000 * len(durations), sum(durations))
        warn_unused_fps(path, self.fps, fps)

    def __iter__(self) -> Iterator[Frame]:
        canvas = np.zeros((self.size[1], self.size[0], 4), np.uint8)  # premultiplied
        time = 0
        for index, picture in enumerate(_read_pictures(self._file)):
            image = decode_unchanged(picture.data, f"{self.path}: frame {index}", self._max_pixels)
            height, width = image.shape[:2]
            area = canvas[picture.y : picture.y + height, picture.x : picture.x + width]
            if area.shape[:2] != (height, width):
                raise InputError(f"{self.path}: frame {index} is damaged; save the file again")
            alpha = image[..., 3:] / np.float32(255)
            opaque = np.dstack((image[..., 2::-1], np.full((height, width), 255, np.uint8)))
            area[:] = np.rint(alpha * opaque + (1 - alpha) * (area * np.uint8(picture.blends)))
            input_alpha = canvas[..., 3].copy() if canvas[..., 3].min() < 255 else None
            straight = canvas if input_alpha is None else cv2.cvtColor(canvas, cv2.COLOR_mRGBA2RGBA)
            rgb = np.array(straight[..., :3], np.uint8)
            yield Frame(index, rgb, time / 1000, f"{index:05d}", picture.duration / 1000, input_alpha=input_alpha)
            time += picture.duration
            if picture.is_cleared:
                area[:] = 0


def _read_pictures(path: Path) -> Iterator[_Picture]:
    """Yield the images that are complete in a file."""
    position = 12
    with path.open("rb") as file:
        file.seek(position)
        while len(header := file.read(24)) == 24:
            kind, length, x, y, size, duration, flags = struct.unpack("<4sI3s3s6s3sB", header)
            count = max(length - 16, 0)  # bytes of the image after its header; a damaged length may be less
            if kind == b"ANMF" and len(content := file.read(count)) == count:
                left, top, milliseconds = (int.from_bytes(number, "little") for number in (x, y, duration))
                still = b"WEBPVP8X" + struct.pack("<II", 10, 0x10) + size + content  # 0x10: with an alpha channel
                data = b"RIFF" + struct.pack("<I", len(still)) + still
                shown = milliseconds or _DEFAULT_DURATION
                yield _Picture(data, 2 * left, 2 * top, shown, not flags & 2, bool(flags & 1))
            position += 8 + length + length % 2
            file.seek(position)
