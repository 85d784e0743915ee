"""Objects that are told apart by color, as many tools save them: red, green and blue on black."""

from collections import Counter
from collections.abc import Iterable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.images.files import DAVIS_PALETTE
from isomer.media.labels import LabelMap

_MIN_SATURATION = {True: 48, False: 16}
"""Difference of channels from which a color is no gray, with and without lossy compression."""
_MIN_COLORED = 1e-4  # fraction of an image that must have such colors; compression leaves a few at edges
_NOISE = 12  # difference of neighboring pixels that lossy compression leaves within an area of one color
_SAME_COLOR = 40.0  # largest distance of two colors that lossy compression makes of one
_MIN_PIXELS = 16  # smallest area of a color in all frames together, with lossy compression
_MIN_UNIFORM = 0.5
"""Fraction of lossy masks that areas of one color take at least; measured on videos of objects it is below 0.4."""


def is_colored(image: NDArray[np.uint8], *, lossy: bool) -> bool:
    """Tell whether an image, uint8 [H, W, 3], has other colors than grays, which lossy compression tints."""
    red, green, blue = cv2.split(image)
    saturation = cv2.max(cv2.max(red, green), blue) - cv2.min(cv2.min(red, green), blue)
    return bool(np.count_nonzero(saturation > _MIN_SATURATION[lossy]) > _MIN_COLORED * saturation.size)


class ColorObjects:
    """Converts mask images with a color for each object to label maps.

    The colors of objects are those of areas, not of single pixels, since edges may be blended. All other pixels belong
    to the most similar color. Colors of the DAVIS palette have its object IDs; others are numbered from red to blue.
    """

    def __init__(self, images: Iterable[NDArray[np.uint8]], *, lossy: bool) -> None:
        self._lossy = lossy
        self._colors = self._find_colors(images)
        self._object_ids = self._number()

    def _find_colors(self, images: Iterable[NDArray[np.uint8]]) -> NDArray[np.float64]:
        """Return the colors of areas, float64 [N, 3], the most frequent first."""
        kernel = np.ones((3, 3) if self._lossy else (2, 2), np.uint8)
        areas: Counter[int] = Counter()  # by color code, in pixels
        pixel_count = 0
        for image in images:
            pixel_count += image.shape[0] * image.shape[1]
            differences = (cv2.dilate(image, kernel) - cv2.erode(image, kernel)).max(axis=2)
            codes = _encode(image[differences <= (_NOISE if self._lossy else 0)], self._lossy)
            areas.update(dict(zip(*(part.tolist() for part in np.unique(codes, return_counts=True)), strict=True)))
        colors: list[NDArray[np.float64]] = []
        for code, area in sorted(areas.items(), key=lambda item: (-item[1], item[0])):
            color = _decode(np.array([code]), self._lossy)[0]
            is_new = not colors or np.linalg.norm(np.array(colors) - color, axis=1).min() > _SAME_COLOR
            if not self._lossy or (is_new and area >= _MIN_PIXELS):
                colors.append(color)
            if len(colors) > 256:
                raise ValueError("more than 255 colors")
        found = np.array(colors or [np.zeros(3)])
        if self._lossy and areas:
            shades = _decode(np.array([*areas]), lossy=True)
            is_same = np.linalg.norm(shades[:, None] - found[None], axis=2).min(axis=1) <= _NOISE
            if np.array([*areas.values()])[is_same].sum() < _MIN_UNIFORM * pixel_count:
                raise ValueError("no areas of one color")
        return found

    def _number(self) -> LabelMap:
        """Return the object ID of each color; black is background or, without black, the most frequent color."""
        brightness = self._colors.max(axis=1)
        background = int(np.argmin(brightness)) if brightness.min() <= _NOISE else 0
        distances = np.linalg.norm(self._colors[:, None] - DAVIS_PALETTE[None, :22], axis=2)
        nearest = distances.argmin(axis=1)
        tolerance = _SAME_COLOR / 2 if self._lossy else 2.0
        if background == int(np.argmin(brightness)) and (distances.min(axis=1) <= tolerance).all():
            return np.asarray(nearest, np.uint8)
        objects = [index for index in np.lexsort(-self._colors.T[::-1]) if index != background]
        object_ids = np.zeros(len(self._colors), np.uint8)
        object_ids[objects] = np.arange(1, len(objects) + 1)
        return object_ids

    @property
    def count(self) -> int:
        """Number of objects."""
        return int(np.count_nonzero(np.unique(self._object_ids)))

    def to_labels(self, image: NDArray[np.uint8]) -> LabelMap:
        """Return the object IDs of an image, RGB uint8 [H, W, 3], as uint8 [H, W]."""
        codes, inverse = np.unique(_encode(image.reshape(-1, 3), self._lossy), return_inverse=True)
        distances = np.full(codes.size, np.inf)
        object_ids = np.zeros(codes.size, np.uint8)
        colors = _decode(codes, self._lossy)
        for color, object_id in zip(self._colors, self._object_ids, strict=True):
            distance = ((colors - color) ** 2).sum(axis=1)
            object_ids[distance < distances] = object_id
            distances = np.minimum(distances, distance)
        return object_ids[inverse.reshape(image.shape[:2])]


def _encode(colors: NDArray[np.uint8], lossy: bool) -> NDArray[np.int64]:
    """Return a number for each color [N, 3]; colors of lossy images are rounded to 32 levels per channel."""
    levels = (colors >> 3 if lossy else colors).astype(np.int64)
    return np.asarray(levels[:, 0] << 16 | levels[:, 1] << 8 | levels[:, 2])


def _decode(codes: NDArray[np.int64], lossy: bool) -> NDArray[np.float64]:
    levels = np.stack((codes >> 16, codes >> 8 & 255, codes & 255), axis=1)
    return np.asarray(levels * 255 / 31 if lossy else levels, np.float64)
