"""Smooth random fields, of which the recipes make shapes, motion and errors."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow


def smooth_noise(rng: np.random.Generator, side: int, fewest: int = 4, most: int = 10) -> NDArray[np.float32]:
    """Return noise with a variance of about 1 and between `fewest` and `most` cells per side, float32 [side, side]."""
    cells = rng.standard_normal(rng.integers(fewest, most, 2), np.float32)
    return np.asarray(cv2.resize(cells, (side, side), interpolation=cv2.INTER_CUBIC), np.float32)


def smooth_flow(rng: np.random.Generator, side: int, fewest: int = 4, most: int = 10) -> Flow:
    """Return `smooth_noise` in x and y, float32 [side, side, 2]."""
    return np.asarray(cv2.merge([smooth_noise(rng, side, fewest, most) for _ in range(2)]), np.float32)
