"""Interface of optical flow estimators."""

from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from isomer.media import Frame

type Flow = NDArray[np.float32]
"""Displacements (x, y) of all pixels, float32 [h, w, 2]."""


class FlowEstimator(Protocol):
    """Estimates dense optical flow between two frames of a video."""

    def __call__(self, source: Frame, target: Frame) -> Flow:
        """Return the flow from `source` to `target`.

        Returns:
            Displacements (x, y), float32 [h, w, 2], in pixels of their own grid, which may be coarser than the frame:
            the pixel at p in `source` is at p + flow(p) in `target`.
        """
        ...
