"""Keep large frames out of the memory while they wait for their maps: fifty of 4K would take 600 MB."""

from __future__ import annotations

import pickle
from contextlib import ExitStack, suppress
from tempfile import TemporaryFile
from typing import IO

from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage

_MIN_SIDE = 512  # pixels of the short side that the optical flow needs, with some to spare


class FrameParking:
    """Exchanges the images of frames for smaller ones, and returns each once.

    They wait in temporary files, mostly too briefly to reach the disk, or in memory if the disk is full.

    Args:
        size: Size of the network input; the short side of the smaller images has at least as many pixels.
    """

    def __init__(self, size: int) -> None:
        self._side = max(size, _MIN_SIDE)
        self._waiting: dict[int, IO[bytes] | DecodedImage] = {}  # by the identity of the smaller image

    def park(self, frame: Frame) -> Frame:
        """Return the frame with a smaller image."""
        (width, height), factor = frame.size, min(frame.size) // self._side
        if factor < 2:
            return frame
        waiting = _write(frame.decoded) or frame.decoded
        small = frame.decoded.resize((width // factor, height // factor))
        self._waiting[id(small)] = waiting
        return frame.replace(image=small)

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


def _write(image: DecodedImage) -> IO[bytes] | None:
    with suppress(OSError), ExitStack() as unless_written:
        file = unless_written.enter_context(TemporaryFile())
        pickle.dump(image, file, pickle.HIGHEST_PROTOCOL)
        file.flush()
        unless_written.pop_all()
        return file
    return None
