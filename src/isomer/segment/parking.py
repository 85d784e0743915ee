"""Keep large frames out of the memory while they wait for their maps: twenty of 4K would take 500 MB."""

from __future__ import annotations

from collections import deque
from contextlib import ExitStack, suppress
from dataclasses import replace
from tempfile import TemporaryFile
from typing import IO

import numpy as np
from numpy.typing import NDArray

from isomer.media import Frame
from isomer.media.images.resize import downscale

_MIN_SIDE = 512  # pixels of the short side that the optical flow needs, with some to spare


def takes_small_frames(flow: object) -> bool:
    """Return whether a flow estimator, or that of a name, shrinks its frames anyway; those of users may not."""
    return isinstance(flow, str) or bool(getattr(flow, "takes_small_frames", False))


class FrameParking:
    """Exchanges the images of frames for smaller ones, and returns them in the same order.

    They wait in temporary files, mostly too briefly to reach the disk, or in memory if the disk is full.

    Args:
        size: Size of the network input; the short side of the smaller images has at least as many pixels.
    """

    def __init__(self, size: int) -> None:
        self._side = max(size, _MIN_SIDE)
        self._waiting: deque[tuple[IO[bytes], tuple[int, ...]] | NDArray[np.uint8]] = deque()

    def park(self, frame: Frame) -> Frame:
        """Return the frame with a smaller image."""
        height, width = frame.image.shape[:2]
        factor = max(min(height, width) // self._side, 1)
        file = _write(frame.image) if factor > 1 else None
        self._waiting.append((file, frame.image.shape) if file else frame.image)
        return (
            replace(frame, image=downscale(frame.image, (width // factor, height // factor))) if factor > 1 else frame
        )

    def fetch(self, frame: Frame) -> Frame:
        """Return the frame that has waited longest, with its own image again."""
        waiting = self._waiting.popleft()
        if isinstance(waiting, np.ndarray):
            return replace(frame, image=waiting)
        file, shape = waiting
        with file:
            file.seek(0)
            return replace(frame, image=np.fromfile(file, np.uint8).reshape(shape))

    def close(self) -> None:
        """Delete the files of the frames that still wait."""
        for waiting in self._waiting:
            if isinstance(waiting, tuple):
                waiting[0].close()


def _write(image: NDArray[np.uint8]) -> IO[bytes] | None:
    with suppress(OSError), ExitStack() as unless_written:
        file = unless_written.enter_context(TemporaryFile())
        file.write(image.data)
        file.flush()
        unless_written.pop_all()
        return file
    return None
