"""Color histograms, which tell objects apart where shape and motion do not."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask
from isomer.objects.geometry import distance_to

_SHAPE = (8, 16, 16)  # number of bins for lightness and for the two color axes of CIE Lab
_MAX_CHROMA = 64
"""Distance from gray, in units of Lab, up to which colors have their own bins; few surfaces are more colorful."""
_AROUND = 0.1  # fraction of the diagonal up to which the background counts as around an object

COLOR_COUNT = int(np.prod(_SHAPE))
"""Number of color indices."""

type ColorIndices = NDArray[np.uint16]
"""Color index of each pixel, uint16 [H, W]."""
type ColorHistogram = NDArray[np.float32]
"""Fraction of pixels with each color, float32 [COLOR_COUNT]; the sum is 1."""


def quantize_colors(image: NDArray[np.uint8], shape: tuple[int, ...]) -> ColorIndices:
    """Return the color indices of an RGB image [H, W, 3] after resizing it to `shape`, (height, width)."""
    height, width = shape
    small = cv2.resize(image, (width, height), interpolation=cv2.INTER_AREA)
    lightness, *axes = cv2.split(cv2.cvtColor(small, cv2.COLOR_RGB2Lab))
    indices = (lightness // (256 // _SHAPE[0])).astype(np.uint16)
    for axis, count in zip(axes, _SHAPE[1:], strict=True):
        chroma = np.clip(axis.astype(np.int16) - 128, -_MAX_CHROMA, _MAX_CHROMA - 1)
        indices = indices * count + ((chroma + _MAX_CHROMA) // (2 * _MAX_CHROMA // count)).astype(np.uint16)
    return np.asarray(indices, np.uint16)


def count_colors(colors: ColorIndices) -> NDArray[np.float32]:
    """Return the number of pixels with each color, float32 [COLOR_COUNT]."""
    return np.bincount(colors.ravel(), minlength=COLOR_COUNT).astype(np.float32)


def normalize_counts(counts: NDArray[np.float32]) -> ColorHistogram:
    """Return the histogram of pixel counts, float32 [COLOR_COUNT]; all 0 if there are no pixels."""
    return np.asarray(counts / max(float(counts.sum()), 1), np.float32)


def compare_colors(colors: ColorIndices, mask: Mask, objects: Mask) -> NDArray[np.float32]:
    """Return by how much each color is more common in a mask than around it, where there are no objects."""
    around = (distance_to(mask) < _AROUND * np.hypot(*mask.shape)) & ~objects
    return normalize_counts(count_colors(colors[mask])) - normalize_counts(count_colors(colors[around]))
