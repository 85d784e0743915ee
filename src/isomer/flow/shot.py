"""The frames between two cuts: read from a video in any order."""

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Self
from weakref import WeakValueDictionary

import numpy as np
from numpy.typing import NDArray

from isomer.flow.frame_window import MAP_SIZE, FrameWindow
from isomer.media import Frame
from isomer.media.images.resize import downscale, network_size

_NEIGHBORS = 5  # frames whose flow is kept, if only that to the next frames is needed
_BLOCK = 24  # frames that are read at once, because seeking decodes many frames for one
_CACHED_BLOCKS = 4  # two for each direction of tracking; at most 300 MB


class Shot(FrameWindow):
    """The frames between two cuts. They are read when they are needed, so memory does not grow with their number.

    Args:
        read_frame: Reads the frame at a position.
        positions: Positions of the shot's frames in the video.
        cached_frames: See `FrameWindow`.
    """

    def __init__(self, read_frame: Callable[[int], Frame], positions: range, cached_frames: int = _NEIGHBORS) -> None:
        super().__init__(cached_frames)
        self.positions, self._read_frame = positions, read_frame

    @classmethod
    def from_images(cls, read_images: Callable[[range], Iterable[NDArray[np.uint8]]], positions: range) -> Self:
        """Return a shot that is as quick to read backward as forward; its images have at most a megapixel.

        Args:
            read_images: Reads the RGB images, uint8 [H, W, 3], of a range of positions.
            positions: Positions of the shot's frames in the video.
        """
        held = WeakValueDictionary[int, NDArray[np.uint8]]()  # images that somebody still has, by position

        @lru_cache(_CACHED_BLOCKS)
        def read_block(block: int) -> list[NDArray[np.uint8]]:
            return [limit_size(image, 2 * MAP_SIZE) for image in read_images(positions[block * _BLOCK :][:_BLOCK])]

        def read_frame(position: int) -> Frame:
            if (image := held.get(position)) is None:
                block, offset = divmod(positions.index(position), _BLOCK)
                image = held[position] = read_block(block)[offset]
            return Frame(position, image, 0.0, "")

        return cls(read_frame, positions, cached_frames=_BLOCK)

    def frame(self, position: int) -> Frame:
        """Return a frame."""
        return self._read_frame(position)

    def __contains__(self, position: int) -> bool:
        return position in self.positions


def limit_size(image: NDArray[np.uint8], size: int) -> NDArray[np.uint8]:
    """Return an image with at most about as many pixels as a square of this side."""
    height, width = image.shape[:2]
    return downscale(image, network_size(width, height, size, 1)) if height * width > size**2 else image
