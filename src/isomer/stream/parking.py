"""Keep large frames out of the memory while they wait for their maps: fifty of 4K would take 600 MB."""

from __future__ import annotations

import math
import pickle
from contextlib import ExitStack, suppress
from tempfile import TemporaryFile
from typing import IO

from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage, Size, YUVImage
from isomer.media.images.resize import downscale
from isomer.media.images.yuv import Coding, to_planes

_MIN_SIDE = 512  # pixels of the short side that the optical flow needs, with some to spare
_TRACKED_PIXELS = 1920 * 1080  # of a frame for the tracker, at least; its close-ups enlarge small objects


class FrameParking:
    """Exchanges the images of frames for smaller ones, and returns each once.

    They wait in temporary files, mostly too briefly to reach the disk, or in memory if the disk is full.

    Args:
        size: Size of the network input; the short side of the smaller images has at least as many pixels.
        is_tracked: Whether the tracker reads the smaller images. Then they have the pixels and the bytes of 1080p.
    """

    def __init__(self, size: int, *, is_tracked: bool = False) -> None:
        self._side, self._is_tracked = max(size, _MIN_SIDE), is_tracked
        self._waiting: dict[int, IO[bytes] | DecodedImage] = {}  # by the identity of the smaller image's first plane

    def park(self, frame: Frame) -> Frame:
        """Return the frame with a smaller image."""
        image, size = frame.decoded, self._choose_size(*frame.size)
        if min(size) >= min(image.size):
            return frame
        small = frame.replace(image=_shrink_to_planes(image, size) if self._is_tracked else image.resize(size))
        self._waiting[id(small.decoded.planes[0])] = _write(image) or image
        return small

    def fetch(self, frame: Frame) -> Frame:
        """Return a frame with its own image again."""
        waiting = self._waiting.pop(id(frame.decoded.planes[0]), None)
        if waiting is None or isinstance(waiting, DecodedImage):
            return frame.replace(image=waiting) if waiting else frame
        with waiting:
            waiting.seek(0)
            return frame.replace(image=pickle.load(waiting))  # a file without a name, which only `park` has written

    def close(self) -> None:
        """Delete the files of the frames that still wait."""
        for waiting in self._waiting.values():
            if not isinstance(waiting, DecodedImage):
                waiting.close()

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
    return YUVImage(list(map(downscale, image.planes, sizes)), image.coding)


def _write(image: DecodedImage) -> IO[bytes] | None:
    with suppress(OSError), ExitStack() as unless_written:
        file = unless_written.enter_context(TemporaryFile())
        pickle.dump(image, file, pickle.HIGHEST_PROTOCOL)
        file.flush()
        unless_written.pop_all()
        return file
    return None
