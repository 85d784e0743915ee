"""What the transparent pixels of masks mean. They are always background, but what is opaque need not be the object.

In a cutout, and in paint of one color on a transparent layer, alpha is the mask. But an eraser also leaves transparent
pixels in a mask on black, and objects may each have a color on a transparent layer. There the colors are the mask.
"""

from collections.abc import Callable, Iterable
from enum import Enum, auto
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.annotations.color_objects import are_shades, list_colors
from isomer.media.annotations.mask_image import (
    NOISE,
    MaskImage,
    find_brightness,
    find_flat,
    find_white,
    has_only_grays,
    is_patchwork,
    measure_border,
)

_MIN_FLAT = 0.5  # fraction of the opaque pixels that lie in areas of one color, if they are paint
_MIN_PLAIN = 0.8  # fraction of the opaque pixels of a mask on black that are black or lie in such areas
_MIN_BLACK_BORDER = 0.25  # fraction of the border that is black in a mask on black; a dark suit has less
_MOST = 0.5  # fraction of the border from which on a color may be the background
_BLACK, _WHITE = (0, 0, 0), (255, 255, 255)


class Transparency(Enum):
    """The meaning of alpha in a sequence."""

    NONE = auto()  # it is the same everywhere
    CUTOUT = auto()  # it is the mask of a picture
    ONE_PAINT = auto()  # it is the mask, and the colors add nothing
    BLACK = auto()  # transparent pixels count as black
    WHITE = auto()  # transparent pixels count as white, which is the background


def find_transparency(read_images: Callable[[], Iterable[MaskImage]], path: Path) -> Transparency:
    """Return what alpha means in a sequence.

    Raises:
        InputError: The masks are black with transparent holes.
    """
    if not _has_varying_alpha(read_images()):
        return Transparency.NONE
    paints: set[tuple[int, ...]] = set()
    borders: list[tuple[int, ...] | None] = []  # the color of each image's border, if it has one
    for image in read_images():
        if image.alpha is None or not image.alpha.any():
            continue
        colors = _list_paints(image)
        if colors is None and _is_on_black(image):
            colors = {_BLACK, _WHITE}  # with soft edges
        if colors is None and image.alpha.min() < find_white(image.alpha):
            return Transparency.CUTOUT
        paints |= colors or set()
        borders.append(_find_border_color(image))
    if paints == {_BLACK} and borders.count(_BLACK) > len(borders) / 2:
        problem = "is black with a transparent hole, which may be the object or erased"
        raise InputError(f"{path}: {problem}; paint the object white, and the rest black")
    if len(paints) < 2:
        return Transparency.ONE_PAINT
    if any(max(paint) <= NOISE for paint in paints):
        return Transparency.BLACK
    if borders.count(_WHITE) > len(borders) / 2:
        return Transparency.WHITE
    return Transparency.ONE_PAINT if has_only_grays(np.array(list(paints))) else Transparency.BLACK


def is_alpha_the_mask(image: MaskImage, transparency: Transparency) -> bool:
    """Tell whether the mask of an image is its alpha."""
    if image.alpha is None:
        return False
    if transparency is Transparency.CUTOUT:  # one of them may have been replaced by a mask on black
        return not (measure_border(_find_black(image)) > _MOST and _is_on_black(image))
    return transparency is Transparency.ONE_PAINT


def fill_transparent(image: MaskImage, transparency: Transparency) -> NDArray[Any]:
    """Return the colors of an image, [H, W, 3], with the background's color in place of its transparent pixels."""
    if image.alpha is None or transparency is Transparency.NONE:
        return image.levels
    if transparency is not Transparency.WHITE and has_only_grays(image.levels):
        return np.asarray(np.minimum(image.levels, image.alpha[..., None]))  # keeps soft edges, and also IDs
    background = find_white(image.levels) * (transparency is Transparency.WHITE)
    return np.where(_find_opaque(image)[..., None], image.levels, background).astype(image.levels.dtype)


def has_black_paint(image: MaskImage) -> bool:
    """Tell whether an image has black areas on a transparent background. These may also be meant as an object."""
    return measure_border(~_find_opaque(image)) > _MOST and bool((_find_black(image) & find_flat(image.rgb)).any())


def _has_varying_alpha(images: Iterable[MaskImage]) -> bool:
    values: set[float] = set()
    for image in images:
        if image.alpha is not None:
            values |= {int(value) / find_white(image.alpha) for value in (image.alpha.min(), image.alpha.max())}
        if len(values) > 1:
            return True
    return False


def _list_paints(image: MaskImage) -> set[tuple[int, ...]] | None:
    """Return the colors of the opaque areas of an image; None if they are shades or patches, as in a picture."""
    opaque = _find_opaque(image)
    colors = image.rgb
    if len(all_colors := list_colors(colors[opaque])) == 1:  # even if it is too thin for an area
        return {tuple(all_colors[0].tolist())}
    areas = opaque & find_flat(colors)
    if image.is_lossy or areas.sum() < _MIN_FLAT * opaque.sum():
        return None
    paints = list_colors(colors[areas])
    return None if are_shades(paints) or is_patchwork(colors, opaque) else {tuple(paint) for paint in paints.tolist()}


def _is_on_black(image: MaskImage) -> bool:
    """Whether an image is a mask on opaque black, which may have soft edges and noise."""
    black = _find_black(image)
    if measure_border(black) < _MIN_BLACK_BORDER:
        return False
    return bool((black | find_flat(image.rgb))[_find_opaque(image)].mean() >= _MIN_PLAIN)


def _find_border_color(image: MaskImage) -> tuple[int, ...] | None:
    """Return black or white if that color is opaque on most of the border."""
    if measure_border(_find_black(image)) > _MOST:
        return _BLACK
    is_white = _find_opaque(image) & (find_brightness(~image.rgb) <= NOISE)
    return _WHITE if measure_border(is_white) > _MOST else None


def _find_black(image: MaskImage) -> NDArray[np.bool_]:
    return np.asarray(_find_opaque(image) & (find_brightness(image.rgb) <= NOISE))


def _find_opaque(image: MaskImage) -> NDArray[np.bool_]:
    """Return the pixels with more than half of the highest alpha, since a whole layer may be translucent."""
    assert image.alpha is not None
    return np.asarray(image.alpha > image.alpha.max() // 2)
