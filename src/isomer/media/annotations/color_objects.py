"""Objects that are told apart by color, as many tools save them: red, green and blue on black."""

from collections import Counter
from collections.abc import Iterable
from itertools import combinations
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.mask_image import NOISE, find_flat
from isomer.media.images.files import DAVIS_PALETTE
from isomer.media.labels import LabelMap

_MIN_SATURATION = {True: 48, False: 16}
"""Difference of channels from which a color is no gray, with and without lossy compression."""
_MIN_COLORED = 1e-4  # fraction of an image that must have such colors; compression leaves a few at edges
_SAME_COLOR = 40.0  # largest distance of two colors that lossy compression makes of one
_MIN_PIXELS = 16  # smallest area of a color in all frames together, with lossy compression
_MIN_UNIFORM = 0.5
"""Fraction of masks that areas of one color take at least; measured on videos of objects it is below 0.4."""
_SHADE = 4  # largest distance of two colors that are shades of one, as a soft brush or a camera leaves them
_MAX_BLENDED = 8  # colors of a mask with shades, which take most of it
_MAX_COLORS = 256  # with that of the background
_DAVIS_COLORS = DAVIS_PALETTE[:22]  # those that are no grays


def is_colored(image: NDArray[np.uint8], *, lossy: bool) -> bool:
    """Tell whether an image, uint8 [H, W, 3], has other colors than grays, which lossy compression tints."""
    red, green, blue = cv2.split(image)
    saturation = cv2.max(cv2.max(red, green), blue) - cv2.min(cv2.min(red, green), blue)
    return bool(np.count_nonzero(saturation > _MIN_SATURATION[lossy]) > _MIN_COLORED * saturation.size)


def list_colors(colors: NDArray[np.uint8]) -> NDArray[np.int64]:
    """Return the different ones among colors [..., 3], as [N, 3]."""
    return _decode(np.unique(_encode(colors.reshape(-1, 3), lossy=False)), lossy=False).astype(np.int64)


def are_shades(colors: NDArray[Any]) -> bool:
    """Tell whether some of different colors [N, 3] are too many or too similar to stand for objects."""
    if len(colors) > _MAX_COLORS:
        return True
    return int(np.count_nonzero(_measure_distances(colors, colors) <= _SHADE)) > len(colors)


def number_palette(indices: NDArray[np.uint8], palette: NDArray[np.uint8]) -> LabelMap:
    """Return the object IDs of a palette image. Colors of DAVIS keep theirs, since programs drop unused entries."""
    if np.array_equal(palette[: len(_DAVIS_COLORS)], _DAVIS_COLORS):
        return indices
    used = np.flatnonzero(np.bincount(indices.ravel()))
    distances = _measure_distances(palette, _DAVIS_COLORS)
    object_ids = distances.argmin(axis=1).astype(np.uint8)
    is_davis = not distances[used].min(axis=1).any() and not object_ids[0] and len(set(object_ids[used])) == len(used)
    return object_ids[indices] if is_davis else indices


class ColorObjects:
    """Converts mask images with a color for each object to label maps.

    The colors of objects are those of areas, not of single pixels, since edges may be blended. All other pixels belong
    to the most similar color. Colors of the DAVIS palette have its object IDs; others are numbered from red to blue.

    Attributes:
        states_ids: Whether the colors are those of the DAVIS palette.

    Raises:
        ValueError: The images are photographs.
    """

    def __init__(self, images: Iterable[NDArray[np.uint8]], *, lossy: bool) -> None:
        self._lossy = lossy
        self._colors = self._find_colors(images)
        distances = _measure_distances(self._colors, _DAVIS_COLORS)
        tolerance = _SAME_COLOR / 2 if lossy else 2.0
        self.states_ids = bool(self._colors.max(axis=1).min() <= NOISE and (distances.min(axis=1) <= tolerance).all())
        self._object_ids = distances.argmin(axis=1).astype(np.uint8) if self.states_ids else self._number()

    def _find_colors(self, images: Iterable[NDArray[np.uint8]]) -> NDArray[np.float64]:
        """Return the colors of areas, float64 [N, 3], the most frequent first."""
        areas: Counter[int] = Counter()  # by color code, in pixels
        pixel_count = 0
        for image in images:
            pixel_count += image.shape[0] * image.shape[1]
            codes = _encode(image[find_flat(image, lossy=self._lossy)], self._lossy)
            areas.update(dict(zip(*(part.tolist() for part in np.unique(codes, return_counts=True)), strict=True)))
        codes = np.array(sorted(areas, key=lambda code: (-areas[code], code)), np.int64)
        shades, sizes = _decode(codes, self._lossy), np.array([areas[code] for code in codes.tolist()])
        if self._lossy:
            colors = _join_similar(shades[sizes >= _MIN_PIXELS])
            uniform_count = sizes[_measure_distances(shades, colors).min(axis=1) <= NOISE].sum()
        elif are_shades(shades):
            colors, uniform_count = _drop_blends(shades[:_MAX_BLENDED]), sizes[:_MAX_BLENDED].sum()
        else:
            colors, uniform_count = shades, sizes.sum()
        if uniform_count < _MIN_UNIFORM * pixel_count:
            raise ValueError("no areas of one color")
        return colors

    def _number(self) -> LabelMap:
        """Return an object ID for each color; black is background or, without black, the most frequent color."""
        brightness = self._colors.max(axis=1)
        background = int(np.argmin(brightness)) if brightness.min() <= NOISE else 0
        objects = [index for index in np.lexsort(-self._colors.T[::-1]) if index != background]
        object_ids = np.zeros(len(self._colors), np.uint8)
        object_ids[objects] = np.arange(1, len(objects) + 1)
        return object_ids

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


def _join_similar(shades: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the first of each group of colors [N, 3] that lossy compression has made of one; black for none."""
    colors: list[NDArray[np.float64]] = []
    for shade in shades:
        if not colors or np.linalg.norm(np.array(colors) - shade, axis=1).min() > _SAME_COLOR:
            colors.append(shade)
        if len(colors) > _MAX_COLORS:
            raise ValueError("more than 255 colors")
    return np.array(colors or [np.zeros(3)])


def _drop_blends(shades: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return colors [N, 3] without those that are similar to an earlier one, or a blend of two others."""
    colors = _join_similar(shades)
    is_pure = np.ones(len(colors), bool)
    for first, second in combinations(range(len(colors)), 2):
        blends = np.linspace(colors[first], colors[second], 64)
        is_between = _measure_distances(colors, blends).min(axis=1) <= NOISE
        is_between[: second + 1] = False  # a blend is rarer than its two colors
        is_pure &= ~is_between
    return colors[is_pure]


def _measure_distances(colors: NDArray[Any], others: NDArray[Any]) -> NDArray[np.float64]:
    """Return the distance of each color [N, 3] from each other one [M, 3], as [N, M]."""
    return np.asarray(np.linalg.norm(colors[:, None].astype(np.float64) - others[None], axis=2))


def _encode(colors: NDArray[np.uint8], lossy: bool) -> NDArray[np.int64]:
    """Return a number for each color [N, 3]; colors of lossy images are rounded to 32 levels per channel."""
    levels = (colors >> 3 if lossy else colors).astype(np.int64)
    return np.asarray(levels[:, 0] << 16 | levels[:, 1] << 8 | levels[:, 2])


def _decode(codes: NDArray[np.int64], lossy: bool) -> NDArray[np.float64]:
    levels = np.stack((codes >> 16, codes >> 8 & 255, codes & 255), axis=1)
    return np.asarray(levels * 255 / 31 if lossy else levels, np.float64)
