"""Palette PNGs as files."""

from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.files import DAVIS_PALETTE, decode_palette, encode_palette, read_bytes


def read_palette(path: Path) -> NDArray[np.uint8]:
    return decode_palette(read_bytes(path), path)


def write_palette(path: Path, indices: NDArray[np.uint8], palette: NDArray[np.uint8] = DAVIS_PALETTE) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(encode_palette(indices, palette))
