"""The frames between two cuts: read from a video in any order, with their key frames."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cached_property, lru_cache

import numpy as np
from numpy.typing import NDArray

from isomer.flow.dis import DISFlow
from isomer.flow.frame_window import MAP_SIZE, FrameWindow
from isomer.flow.key_frames import CALM_DISTANCE, CALM_MOTION, MAX_KEY_DISTANCE, MAX_MOTION
from isomer.media import Frame
from isomer.media.images.resize import downscale, network_size

_BLOCK = 24  # frames that are read at once, because seeking decodes many frames for one
_CACHED_BLOCKS = 4  # two for each direction of tracking; at most 300 MB


class Shot(FrameWindow):
    """The frames between two cuts. They are read when they are needed, so memory does not grow with their number.

    Args:
        read_images: Reads the RGB images, uint8 [H, W, 3], of a range of positions.
        positions: Positions of the shot's frames in the video.
        key_interval: Largest distance between two key frames, in frames.
    """

    def __init__(
        self,
        read_images: Callable[[range], Iterable[NDArray[np.uint8]]],
        positions: range,
        key_interval: int = MAX_KEY_DISTANCE,
    ) -> None:
        super().__init__(cached_frames=_BLOCK)
        self.positions = positions
        self._key_interval = key_interval
        self._keys: dict[int, list[int]] = {}  # by block

        @lru_cache(_CACHED_BLOCKS)
        def read_block(block: int) -> list[NDArray[np.uint8]]:
            return [limit_size(image, 2 * MAP_SIZE) for image in read_images(positions[block * _BLOCK :][:_BLOCK])]

        self._read_block = read_block

    def frame(self, position: int) -> Frame:
        """Return a frame; its image has at most a megapixel."""
        block, offset = divmod(self.positions.index(position), _BLOCK)
        return Frame(position, self._read_block(block)[offset], 0.0, "")

    def __contains__(self, position: int) -> bool:
        return position in self.positions

    @cached_property
    def key_positions(self) -> list[int]:
        """Positions of all key frames: the first frame, the last one, and the more between the more moves."""
        return [self.positions[0], *self.keys_from(self.positions[0], 1)]

    def keys_from(self, start: int, direction: int) -> Iterator[int]:
        """Yield the positions of the key frames after a frame, or before it if `direction` is -1; nearest first."""
        first, last = self.positions.index(start) // _BLOCK, (len(self.positions) - 1) // _BLOCK
        for block in range(first, last + 1 if direction > 0 else -1, direction):
            if block not in self._keys:
                self._keys[block] = self._select_keys(block)
            yield from (key for key in self._keys[block][::direction] if (key - start) * direction > 0)

    def _select_keys(self, block: int) -> list[int]:
        """Return the key frames of a block. They depend on no other block, so that no other has to be read."""
        positions = self.positions[block * _BLOCK :][:_BLOCK]
        estimator = DISFlow(short_side=96, refinements=0, stride=5)
        grays = [estimator.to_gray(image) for image in self._read_block(block)]
        keys, motion = [positions[0]], 0.0
        for position, before, gray in zip(positions[1:], grays, grays[1:], strict=False):
            speed = np.percentile(np.linalg.norm(estimator.estimate_gray(gray, before)[::3, ::3], axis=2), 99)
            step = float(speed / np.hypot(*gray.shape))
            motion += step
            is_due = position - keys[-1] >= self._key_interval or position == self.positions[-1]
            limit = MAX_MOTION if position - keys[-1] < CALM_DISTANCE else CALM_MOTION
            if is_due or motion + step > limit:  # the next frame would be too far
                keys.append(position)
                motion = 0.0
        return keys


def limit_size(image: NDArray[np.uint8], size: int) -> NDArray[np.uint8]:
    """Return an image with at most about as many pixels as a square of this side."""
    height, width = image.shape[:2]
    return downscale(image, network_size(width, height, size, 1)) if height * width > size**2 else image
