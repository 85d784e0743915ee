"""Reading predictions, with notes on values that are probably not meant."""

from collections import Counter
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.masks import LOSSY
from isomer.errors import InputError
from isomer.media.annotations.mask_image import has_only_grays, is_lossy, read_palette
from isomer.media.annotations.mask_interpreter import find_black
from isomer.media.images import png
from isomer.media.images.files import MAX_PIXELS, decode_palette, decode_unchanged, read_bytes
from isomer.metrics.levels import LEVELS
from isomer.metrics.measure import MASK_THRESHOLD

_COLOR_TYPES = {0: "gray", 2: "RGB", 4: "gray with alpha", 6: "RGBA"}
_MAX_LABELS = 16  # different levels in the maps of a sequence; probability maps have more


class PredictionReader:
    """Reads the predictions for one sequence: 8-bit gray maps, or palette PNGs whose objects are merged."""

    def __init__(self, max_pixels: int = MAX_PIXELS) -> None:
        self._max_pixels = max_pixels
        self._has_level = np.zeros(LEVELS, bool)
        self._count = self._lossy_count = 0

    def read(self, path: Path) -> NDArray[np.uint8]:
        """Read a prediction, uint8 [H, W]."""
        data = read_bytes(path)
        kind = png.read_header(data)
        if kind is not None and kind.color_type == png.PALETTE:
            image = _decode_palette_as_map(data, path, self._max_pixels)
        elif kind is None or (kind.color_type == png.GRAY and kind.depth <= 8):
            image = decode_unchanged(data, path, self._max_pixels)
        else:
            color_type = _COLOR_TYPES.get(kind.color_type, "unknown")
            raise InputError(f"{path}: is a {kind.depth}-bit {color_type} PNG; convert predictions to 8-bit gray")
        if image.ndim != 2 or image.dtype != np.uint8:
            channels = 1 if image.ndim == 2 else image.shape[2]
            raise InputError(f"{path}: has {channels} channels of {image.dtype}; convert predictions to 8-bit gray")
        self._count += 1
        self._lossy_count += is_lossy(data)
        if self._has_level.sum() <= _MAX_LABELS or not self._has_level[MASK_THRESHOLD + 1 :].any():
            self._has_level[_find_levels(image)] = True  # else these are probability maps, as they should be
        return image

    def notes(self, has_threshold: bool) -> Counter[str]:
        """Return what is unusual in the predictions read so far, with the number of files."""
        notes = Counter({LOSSY: self._lossy_count})
        levels = np.flatnonzero(self._has_level)
        if has_threshold and 0 < levels.max(initial=0) <= MASK_THRESHOLD:
            notes[
                f"without a level above {MASK_THRESHOLD}, so that all is background; the highest is {levels.max()}, "
                "object has to be 255"
            ] = self._count
        elif has_threshold and len(levels) <= _MAX_LABELS and not set(levels) <= {0, 255}:
            listed = ", ".join(map(str, levels))
            notes[f"of no other levels than {listed}: foreground is above {MASK_THRESHOLD}"] = self._count
        return +notes


def _decode_palette_as_map(data: bytes, path: Path, max_pixels: int) -> NDArray[np.uint8]:
    """Decode a palette PNG to uint8 [H, W]: 255 for all objects, or the levels if the palette has only grays."""
    indices = decode_palette(data, path, max_pixels)
    palette = read_palette(data)
    if has_only_grays(palette) and palette.any():  # programs that shrink PNGs save gray maps in this way
        return np.asarray(palette[:, 0][indices], np.uint8)
    return np.asarray((indices != find_black(palette)) * np.uint8(255), np.uint8)


def _find_levels(image: NDArray[np.uint8]) -> NDArray[np.int64]:
    """Return the levels that occur in an image, quickly if it is binary."""
    lowest, highest = (int(level) for level in cv2.minMaxLoc(image)[:2])
    if not cv2.countNonZero(cv2.inRange(image, lowest + 1, highest - 1)):
        return np.array([lowest, highest])
    return np.flatnonzero(cv2.calcHist([image], [0], None, [LEVELS], [0, LEVELS]))
