"""Keep large frames out of the memory while they wait for their maps: fifty of 4K would take 600 MB."""

import math
import os
import pickle
import weakref
from contextlib import suppress
from tempfile import TemporaryFile
from threading import Lock

from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage, Size, YUVImage
from isomer.media.images.resize import downscale
from isomer.media.images.yuv import Coding, to_planes
from isomer.objects.cropping import CroppedFrame

_MIN_SIDE = 512  # pixels of the short side that the optical flow needs, with some to spare
_TRACKED_PIXELS = 1920 * 1080  # of a frame for the tracker, at least; its close-ups enlarge small objects
# Images that share a file. Hundreds may wait, and macOS allows 256 open files; a single file would never shrink.
_IMAGES_PER_FILE = 16


class FrameParking:
    """Exchanges the images of frames for smaller ones, and returns each once.

    They wait in temporary files, mostly too briefly to reach the disk, or in memory if the disk is full.

    Args:
        size: Size of the network input; the short side of the smaller images has at least as many pixels.
        is_tracked: Whether the tracker reads the smaller images. Then they have the pixels and the bytes of 1080p.
    """

    def __init__(self, size: int, *, is_tracked: bool = False) -> None:
        self._side, self._is_tracked = max(size, _MIN_SIDE), is_tracked
        # Each image, or its file and offset, by the identity of the smaller image's first plane.
        self._waiting: dict[int, tuple[_ImageFile, int] | DecodedImage] = {}
        self._file: _ImageFile | None = None

    def park(self, frame: Frame, is_fetched: bool = True) -> Frame:
        """Return the frame with a smaller image; its own waits only if it `is_fetched` later."""
        if isinstance(frame, CroppedFrame):
            frame = frame.replace(whole=self.park(frame.whole, is_fetched))
        image, size = frame.decoded, self._choose_size(*frame.size)
        if min(size) >= min(image.size):
            return frame
        small = frame.replace(image=_shrink_to_planes(image, size) if self._is_tracked else image.resize(size))
        if is_fetched:
            self._waiting[id(small.decoded.planes[0])] = self._write(image) or image
        return small

    def fetch(self, frame: Frame) -> Frame:
        """Return a frame with its own image again."""
        if isinstance(frame, CroppedFrame):
            frame = frame.replace(whole=self.fetch(frame.whole))
        waiting = self._waiting.pop(id(frame.decoded.planes[0]), None)
        if waiting is None or isinstance(waiting, DecodedImage):
            return frame.replace(image=waiting) if waiting else frame
        file, offset = waiting
        return frame.replace(image=file.read(offset))

    def close(self) -> None:
        """Delete the files of the frames that still wait."""
        self._waiting.clear()
        self._file = None

    def _write(self, image: DecodedImage) -> tuple[_ImageFile, int] | None:
        with suppress(OSError):
            file = self._file if self._file and self._file.count < _IMAGES_PER_FILE else _ImageFile()
            self._file = file
            return file, file.write(image)
        return None

    def _choose_size(self, width: int, height: int) -> Size:
        if self._is_tracked:
            scale = max(math.sqrt(_TRACKED_PIXELS / (width * height)), self._side / min(width, height))
            return 2 * math.ceil(scale * width / 2), 2 * math.ceil(scale * height / 2)  # planes have even sides
        factor = max(min(width, height) // self._side, 1)
        return width // factor, height // factor


def _shrink_to_planes(image: DecodedImage, size: Size) -> YUVImage:
    """Return an image at a size with even sides, in half the bytes of RGB."""
    if not isinstance(image, YUVImage):
        return YUVImage(to_planes(image.resize(size)), Coding())
    sizes = size, *[(size[0] // 2, size[1] // 2)] * 2
    return YUVImage(list(map(downscale, image.planes, sizes, strict=False)), image.coding)


class _ImageFile:
    """Images in a temporary file, which is deleted with its last reference. Unlike a `Spool`, it copies no pixels."""

    def __init__(self) -> None:
        self._file, self._lock, self.count = TemporaryFile(), Lock(), 0  # noqa: SIM115
        weakref.finalize(self, self._file.close)

    def write(self, image: DecodedImage) -> int:
        # With a buffer of its own, what a full disk refuses does not block the reading of earlier images.
        with self._lock, open(self._file.fileno(), "wb", closefd=False) as file:
            offset = file.seek(0, os.SEEK_END)
            pickle.dump(image, file, pickle.HIGHEST_PROTOCOL)
        self.count += 1
        return offset

    def read(self, offset: int) -> DecodedImage:
        with self._lock, open(self._file.fileno(), "rb", closefd=False) as file:
            file.seek(offset)
            image: DecodedImage = pickle.load(file)  # a file without a name, which only `write` has written
        return image
