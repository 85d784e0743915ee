"""One image of a mask, decoded without loss, and the question which of its channels is the mask."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.images import png
from isomer.media.images.files import MAX_PIXELS, decode_palette, decode_unchanged, turn_upright

VOID = 255
"""Palette index that marks unknown pixels in some annotations."""


class MaskImage(NamedTuple):
    """Stored values of an image, upright and not reduced to fewer bits."""

    levels: NDArray[Any]  # gray [H, W] or BGR [H, W, 3], uint8 or uint16; palette indices if there is a palette
    alpha: NDArray[Any] | None = None  # alpha channel [H, W] of the same type; None for gray images and palettes
    palette: bytes | None = None  # RGB of each index; None if `levels` are no indices

    @property
    def begins_with_black(self) -> bool:
        """Whether index 0 of the palette looks like background."""
        return self.palette is not None and not self.palette[:3].strip(b"\0")


def decode_mask(data: bytes, path: str | Path, max_pixels: int = MAX_PIXELS) -> MaskImage:
    """Decode the image of a mask that was read from `path`.

    If palette entries other than the first and `VOID` are transparent, the palette holds colors, not objects.
    """
    header = png.read_header(data)
    if header is not None and header.color_type == png.PALETTE:
        indices = decode_palette(data, path, max_pixels)
        chunks = png.parse(data).chunks
        if not chunks.get(b"tRNS", b"")[1:VOID].strip(b"\xff"):
            return MaskImage(turn_upright(indices, data), palette=chunks.get(b"PLTE", b""))
    image = turn_upright(decode_unchanged(data, path, max_pixels), data)
    if image.dtype not in (np.uint8, np.uint16):
        raise InputError(f"{path}: an image of {image.dtype}; a mask has 8 or 16 bits per channel; convert it")
    if image.ndim == 2:
        return MaskImage(image)
    if image.shape[2] == 4:
        return MaskImage(image[..., :3], image[..., 3])
    # Some writers omit the alpha channel if all is opaque.
    return MaskImage(image, np.full(image.shape[:2], np.iinfo(image.dtype).max, image.dtype))


def alpha_is_mask(alphas: Iterable[NDArray[Any] | None]) -> bool:
    """Tell whether the alpha channel of a sequence varies, in which case it is the mask."""
    values: set[int] = set()
    for alpha in alphas:
        if alpha is not None:
            values |= {int(alpha.min()), int(alpha.max())}
        if len(values) > 1:
            return True
    return False


def is_lossy(data: bytes) -> bool:
    """Tell whether the compression of an image changes its values: that of JPEG and of lossy WebP."""
    return data.startswith(b"\xff\xd8") or (data[8:12] == b"WEBP" and b"VP8L" not in data)
