"""One image of a mask, decoded without loss, and what can be measured in it."""

from pathlib import Path
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.masks import label_mask
from isomer.media.images import png
from isomer.media.images.files import MAX_PIXELS, decode_palette, decode_unchanged, swap_red_and_blue, turn_upright

VOID = 255
"""Palette index or gray value that marks unknown pixels in some annotations."""
UNKNOWN = 128
"""Value of unknown pixels in the masks that Isomer writes."""
NOISE = 12
"""Difference of 8-bit levels that lossy compression leaves within an area of one color."""

_AROUND = 0.9  # fraction of the border from which on a region is probably the background
_MAX_SPLITS = 4  # further areas into which other objects may cut the paint of one
_MIN_RECURRING = 3  # colors with more areas than that, from which on an image is a picture


class MaskImage(NamedTuple):
    """Stored values of an image, upright and not reduced to fewer bits."""

    levels: NDArray[Any]  # gray [H, W] or RGB [H, W, 3], uint8 or uint16; palette indices if there is a palette
    alpha: NDArray[Any] | None = None  # alpha channel [H, W] of the same type; None for gray images and palettes
    palette: NDArray[np.uint8] | None = None  # RGB of each index, [256, 3]; None if `levels` are no indices
    is_lossy: bool = False  # whether compression has changed the values

    @property
    def is_gray(self) -> bool:
        """Whether the levels are gray values."""
        return self.levels.ndim == 2 and self.palette is None

    @property
    def rgb(self) -> NDArray[np.uint8]:
        """The colors without alpha, uint8 [H, W, 3]."""
        if self.palette is not None:
            return np.asarray(self.palette[self.levels], np.uint8)
        levels = self.levels if self.levels.dtype == np.uint8 else (self.levels >> 8).astype(np.uint8)
        return np.ascontiguousarray(np.dstack([levels] * 3) if levels.ndim == 2 else levels)


def decode_mask(data: bytes, path: str | Path, max_pixels: int = MAX_PIXELS) -> MaskImage:
    """Decode the image of a mask that was read from `path`.

    A palette holds colors, not objects, if entries other than the first and `VOID` are transparent, or in a cutout.
    """
    header = png.read_header(data)
    if header is not None and header.color_type == png.PALETTE:
        indices = decode_palette(data, path, max_pixels)
        alphas = png.parse(data).chunks.get(b"tRNS", b"")
        is_cutout = alphas[:1] == b"\0" and is_patchwork(read_palette(data)[indices], indices > 0)
        if not (is_cutout or alphas[1:VOID].strip(b"\xff")):
            return MaskImage(turn_upright(indices, data), palette=read_palette(data))
    image = turn_upright(decode_unchanged(data, path, max_pixels), data)
    if image.dtype not in (np.uint8, np.uint16):
        raise InputError(f"{path}: an image of {image.dtype}; a mask has 8 or 16 bits per channel; convert it")
    if image.ndim == 2:
        return MaskImage(image, is_lossy=is_lossy(data))
    image = swap_red_and_blue(image)
    # Some writers omit the alpha channel if all is opaque.
    alpha = image[..., 3] if image.shape[2] == 4 else np.full(image.shape[:2], find_white(image), image.dtype)
    return MaskImage(np.ascontiguousarray(image[..., :3]), np.ascontiguousarray(alpha), is_lossy=is_lossy(data))


def read_palette(data: bytes) -> NDArray[np.uint8]:
    """Return the colors of a palette PNG, uint8 RGB [256, 3]; the entries that it lacks are black."""
    entries = png.parse(data).chunks.get(b"PLTE", b"")
    return np.frombuffer(entries[:768].ljust(768, b"\0"), np.uint8).reshape(256, 3)


def is_lossy(data: bytes) -> bool:
    """Tell whether the compression of an image changes its values: that of JPEG and of lossy WebP."""
    return data.startswith(b"\xff\xd8") or (data[8:12] == b"WEBP" and b"VP8L" not in data)


def find_white(levels: NDArray[Any]) -> int:
    """Return the highest level that the type of an image holds."""
    return int(np.iinfo(levels.dtype).max)


def has_only_grays(colors: NDArray[Any]) -> bool:
    """Tell whether red, green and blue are equal in all colors, [..., 3]."""
    return np.array_equal(colors[..., 0], colors[..., 1]) and np.array_equal(colors[..., 0], colors[..., 2])


def find_brightness(colors: NDArray[Any]) -> NDArray[Any]:
    """Return the highest channel of an image [H, W, 3] as [H, W], so that blue paint counts as much as green."""
    return np.asarray(np.maximum(np.maximum(colors[..., 0], colors[..., 1]), colors[..., 2]))


def find_flat(levels: NDArray[Any], *, lossy: bool = False) -> NDArray[np.bool_]:
    """Return the pixels of an image, [H, W] or [H, W, 3], that lie in an area of one color, as bool [H, W]."""
    kernel = np.ones((3, 3) if lossy else (2, 2), np.uint8)
    spread = cv2.morphologyEx(levels, cv2.MORPH_GRADIENT, kernel)
    return (spread if spread.ndim == 2 else find_brightness(spread)) <= (NOISE if lossy else 0)


def is_patchwork(colors: NDArray[np.uint8], opaque: NDArray[np.bool_]) -> bool:
    """Tell whether several colors of an image [H, W, 3] recur all over its opaque pixels, as in a posterized picture.

    Paint has few areas of each color on one thing. Only one color has many if that object is behind a fence.
    """
    areas = opaque & find_flat(colors)
    count, regions = label_mask(areas, connectivity=4)
    region_colors = np.zeros((count, 3), np.uint8)
    region_colors[regions[areas]] = colors[areas]
    _, counts = np.unique(region_colors[1:], axis=0, return_counts=True)
    things = opaque & find_flat(opaque.view(np.uint8))
    thing_count = label_mask(things, connectivity=4)[0] - 1
    return bool(np.count_nonzero(counts > thing_count + _MAX_SPLITS) >= _MIN_RECURRING)


def measure_border(pixels: NDArray[Any]) -> float:
    """Return the fraction of the border of an image [H, W] that is not 0."""
    border = np.concatenate([pixels[0], pixels[-1], pixels[:, 0], pixels[:, -1]])
    return int(np.count_nonzero(border)) / border.size


def looks_inverted(pixels: NDArray[Any]) -> bool:
    """Tell whether the pixels of a mask [H, W] cover nearly all of the border, but not the whole image."""
    return measure_border(pixels) >= _AROUND and not pixels.all()
