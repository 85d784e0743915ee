"""Fit maps to the colors of an image, so that their edges follow those of the image."""

from __future__ import annotations

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

Plane = NDArray[np.float32]
"""One value per pixel, float32 [h, w]."""


class GuidedFilter:
    """Fits maps to an image as a linear function of color around every pixel.

    This is the guided filter (He et al., "Guided image filtering", PAMI 2013). The difference between a map and its fit
    is the matting Laplacian (Levin et al., "A closed-form solution to natural image matting", PAMI 2008) with windows
    of any size (He et al., "Fast matting using large kernel matting Laplacian matrices", CVPR 2010).

    Args:
        image: Image, uint8 RGB [h, w, 3].
        radius: Radius of the square windows, in pixels.
        noise: Variance of colors in [0, 1] that is noise, which the fit does not follow.
    """

    def __init__(self, image: NDArray[np.uint8], radius: int, noise: float) -> None:
        self._window = (2 * radius + 1, 2 * radius + 1)
        self._colors = color_planes(image)
        red, green, blue = self._colors
        self._means = [self._average(plane) for plane in self._colors]
        r, g, b = self._means
        # Decompose the covariance of the colors into triangular matrices: its inverse would lose all digits where
        # the colors lie on a line.
        rr = self._average(red * red) - r * r + np.float32(noise)
        gr, br = (self._average(red * plane) - r * mean for plane, mean in ((green, g), (blue, b)))
        self._gr, self._br = gr / rr, br / rr
        gg = self._average(green * green) - g * g - self._gr * gr + np.float32(noise)
        bg = self._average(green * blue) - g * b - self._br * gr
        self._bg = bg / gg
        bb = self._average(blue * blue) - b * b - self._br * br - self._bg * bg + np.float32(noise)
        self._scales = [1 / rr, 1 / gg, 1 / np.maximum(bb, np.float32(noise))]

    def fit(self, values: Plane) -> list[Plane]:
        """Return the fit of a map around each pixel: slopes of red, green and blue, and the offset, [h, w] each."""
        mean = self._average(values)
        x, y, z = (
            self._average(values * plane) - mean * color_mean
            for plane, color_mean in zip(self._colors, self._means, strict=True)
        )
        y -= self._gr * x
        z -= self._br * x + self._bg * y
        blue = z * self._scales[2]
        green = y * self._scales[1] - self._bg * blue
        red = x * self._scales[0] - self._gr * green - self._br * blue
        slopes = red, green, blue
        offset = mean - sum(slope * color_mean for slope, color_mean in zip(slopes, self._means, strict=True))
        return [self._average(plane) for plane in (*slopes, offset)]

    def filter(self, values: Plane) -> Plane:
        """Return the values of a map's fit."""
        return apply_fit(self.fit(values), self._colors)

    def _average(self, plane: Plane) -> Plane:
        return cv2.blur(plane, self._window, borderType=cv2.BORDER_REFLECT_101).astype(np.float32, copy=False)


def color_planes(image: NDArray[np.uint8]) -> list[Plane]:
    """Return red, green and blue of an image in [-0.5, 0.5]: centered, so that differences keep more digits."""
    planes = (cv2.addWeighted(plane, 1 / 255, plane, 0, -0.5, dtype=cv2.CV_32F) for plane in cv2.split(image))
    return [np.asarray(plane, np.float32) for plane in planes]


def apply_fit(fit: Sequence[Plane], colors: Sequence[Plane]) -> Plane:
    """Return the values of a fit for these colors."""
    *slopes, offset = fit
    total: Plane = offset.copy()
    for slope, plane in zip(slopes, colors, strict=True):
        total += slope * plane
    return total
