"""The area that hides an object. Too much costs some surroundings, too little shows a face, so it is generous."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from functools import reduce

import numpy as np
from numpy.typing import NDArray

from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.layers import widen

_REACH = 2  # frames before and after a frame whose objects it covers too
_MIN_ALPHA = 16  # of 255; pixels with less are too faint to show the object
_MARGIN_FRACTION = 50  # the margin is the frame's shorter side divided by this
_MIN_MARGIN = 4  # pixels; codecs spread color over some


def render_cover(alpha: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return an alpha that is opaque on an object, on its soft edges and on a margin around them."""
    margin = max(_MIN_MARGIN, round(min(alpha.shape) / _MARGIN_FRACTION))
    return widen(alpha >= _MIN_ALPHA, margin, fade=margin // 2)


class NeighborCover:
    """Adds the alpha of its neighbors to each frame, so that an object stays hidden if single frames miss it.

    Args:
        threshold: Minimum probability of the object.
        waits: Whether a frame waits for the following ones; if not, it gets the alpha of earlier ones alone.
    """

    def __init__(self, threshold: float, waits: bool = True) -> None:
        self._threshold, self._delay = threshold, _REACH * waits
        self._waiting: deque[SegmentedFrame] = deque()
        self._alphas: deque[NDArray[np.uint8]] = deque()  # of the last finished frames, then of the waiting ones

    def add(self, frame: SegmentedFrame) -> list[SegmentedFrame]:
        """Take the next frame, and return the one that is finished with it, if any."""
        self._waiting.append(frame)
        self._alphas.append(frame.alpha_values(self._threshold))
        return [self._finish_next()] if len(self._waiting) > self._delay else []

    def flush(self) -> Iterator[SegmentedFrame]:
        """Yield the frames that still wait, after the last one."""
        while self._waiting:
            yield self._finish_next()

    def _finish_next(self) -> SegmentedFrame:
        frame = self._waiting.popleft().replace(alpha=SoftAlpha(reduce(np.maximum, self._alphas)))
        if len(self._alphas) > len(self._waiting) + _REACH:
            self._alphas.popleft()
        return frame
