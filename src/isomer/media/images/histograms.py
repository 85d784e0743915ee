"""Histograms of colors, which tell two sets of pixels apart."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask

_LEVELS = 16  # of each channel
_UNSEEN = 2e-4  # share that a color gets although no pixel has it
_SPREAD = np.eye(_LEVELS) / 2 + (np.eye(_LEVELS, k=1) + np.eye(_LEVELS, k=-1)) / 4

type Bins = NDArray[np.uint16]
"""The place of each pixel's color in a histogram, [h, w]."""


def find_bins(image: NDArray[np.uint8]) -> Bins:
    """Return the bins of an image by its first three channels."""
    red, green, blue = (np.asarray(image[..., channel] // (256 // _LEVELS), np.uint16) for channel in range(3))
    return (red * _LEVELS + green) * _LEVELS + blue


def compare_shares(bins: Bins, samples: Sequence[Mask], others: Mask) -> NDArray[np.float32]:
    """Return for each bin the logarithm of how much more common it is in some samples than in other pixels.

    Each sample counts the same, however large it is.
    """
    shares = np.mean([_count(bins[sample]) for sample in samples], axis=0)
    return np.asarray(np.log(shares / _count(bins[others])), np.float32)


def _count(bins: Bins) -> NDArray[np.float64]:
    """Return the share of each color, which also counts for its neighbors."""
    counts = np.bincount(bins, minlength=_LEVELS**3).reshape((_LEVELS,) * 3).astype(float)
    for _ in range(3):
        counts = np.tensordot(counts, _SPREAD, (0, 0))  # this turns the axes, so each has its turn
    return np.asarray(counts.ravel() / max(counts.sum(), 1) + _UNSEEN)
