"""Reading the masks of datasets: which values are object, background or unknown."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError
from isomer.media.annotations.mask_image import VOID, MaskImage, decode_mask, is_lossy
from isomer.media.images.files import DAVIS_PALETTE, MAX_PIXELS, read_bytes, read_image

UNKNOWN = 128
"""Value of unknown pixels in the masks that Isomer writes."""

LOSSY = "compressed with loss, so that levels are not exact; save PNGs"
"""Note on JPEG files and the like."""

_MAX_LABEL = 64  # a sequence has fewer objects; gray masks with higher values are soft edges
_MAX_COLORS = 256
_MAX_LISTED = 8  # values that a note lists
_BORDER = 0.9  # a region that covers more than this fraction of the border is probably the background
_HALF = 127


@dataclass(frozen=True)
class MaskValues:
    """Meaning of the values in mask files; all others are object."""

    background: tuple[int, ...] | None = None  # values of the background; None to recognize it
    unknown: tuple[int, ...] | None = None  # values of unknown pixels; None to recognize them

    @classmethod
    def parse(cls, background: Sequence[int] | None, unknown: Sequence[int] | None) -> MaskValues:
        """Create the meaning from the options `--background` and `--unknown`."""
        for name, values in (("background", background), ("unknown", unknown)):
            for value in values or ():
                if not 0 <= value <= 255:
                    raise ArgumentError(name, value, "must be 0 to 255")
        return cls(tuple(background) if background else None, tuple(unknown) if unknown else None)

    @property
    def is_given(self) -> bool:
        """Whether the user states the meaning."""
        return self.background is not None or self.unknown is not None

    def apply(self, values: NDArray[np.uint8]) -> Mask:
        """Return the mask of an array of values, uint8 [H, W]."""
        unknown = np.isin(values, self.unknown if self.unknown is not None else (UNKNOWN,))
        background = np.isin(values, self.background or (0,))
        return _create_mask(~(background | unknown), unknown & ~background)


RECOGNIZE = MaskValues()
"""Meaning of the values as the files show it."""


class Mask(NamedTuple):
    """Mask of a frame; several objects are one foreground."""

    # uint8 [H, W], 0 for background and unknown pixels, 255 for object; soft edges have the values between
    levels: NDArray[np.uint8]
    unknown: NDArray[np.bool_] | None = None  # bool [H, W], the unknown pixels; None if there are none


class MaskReader:
    """Reads the masks of one sequence, some of which can only be understood together.

    * Palette PNGs: index 0 is background. 255 is unknown beside other indices, else the object.
    * Colors: black is background, or white in a sequence without black.
    * Gray: 0 is background, 128 unknown beside 255. Object IDs, and a palette saved as gray, are recognized.
    * Alpha that differs within the sequence is the mask.
    """

    def __init__(self, files: Mapping[str, Sequence[Path]], values: MaskValues = RECOGNIZE) -> None:
        self.files = files
        self.values = values
        self._notes: Counter[str] = Counter()
        self._soft_values: set[int] = set()
        self.unclear_count = 0  # masks read so far with values other than 0 and 255 and without a known meaning

    def read(self, frame: str, max_pixels: int = MAX_PIXELS) -> Mask:
        """Read the mask of a frame."""
        paths = self.files[frame]
        masks = [self._read_file(path, max_pixels) for path in paths]
        for path, mask in zip(paths, masks, strict=True):
            if mask.levels.shape != masks[0].levels.shape:
                raise InputError(f"{path}: differs in size from {paths[0]}; replace one of them")
        if len(masks) == 1:
            return masks[0]
        levels = np.asarray(np.maximum.reduce([mask.levels for mask in masks]), np.uint8)
        unknown = [mask.unknown for mask in masks if mask.unknown is not None]
        return Mask(levels, np.logical_or.reduce(unknown) & (levels == 0) if unknown else None)

    def read_trimap(self, frame: str, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
        """Read the mask of a frame as uint8 [H, W]: 255 object, 0 background, 128 unknown."""
        levels, unknown = self.read(frame, max_pixels)
        trimap = np.where((levels > 0) & (levels != UNKNOWN), np.uint8(255), levels)
        return trimap if unknown is None else np.where(unknown, np.uint8(UNKNOWN), trimap)

    def notes(self) -> Counter[str]:
        """Return notes on unusual masks read so far, with the number of files."""
        listed = ", ".join(map(str, sorted(self._soft_values)[:_MAX_LISTED]))
        soft = f"with levels other than 0 and 255 ({listed}): foreground above 0 for J, F, T, above 128 for saliency"
        return +(self._notes + Counter({soft: self.unclear_count}))

    def _read_file(self, path: Path, max_pixels: int) -> Mask:
        data = read_bytes(path)
        image = decode_mask(data, path, max_pixels)
        if image.levels.dtype != np.uint8:
            raise InputError(f"{path}: is a mask of {image.levels.dtype}; convert it to 8 bits per channel")
        self._notes[LOSSY] += is_lossy(data)
        mask = self._interpret(image, path, is_lossy(data))
        if self.values.background is None and _covers_border(mask.levels) and self._summary.covers_border:
            value = 255 if image.palette is None else int(image.levels[0, 0])
            raise InputError(
                f"{path}: {value} may be the background; use background={value} if so, or else background=0"
            )
        return mask

    def _interpret(self, image: MaskImage, path: Path, lossy: bool) -> Mask:
        if image.palette is not None:
            return self._interpret_palette(image)
        if image.alpha is not None and self._summary.alpha_is_mask:
            self._notes["taken from the alpha, which is not the same everywhere"] += 1
            return self._interpret_gray(np.ascontiguousarray(image.alpha), path, lossy)
        if image.levels.ndim == 2:
            return self._interpret_gray(image.levels, path, lossy)
        gray = _to_gray(image.levels)
        return self._interpret_colors(image.levels, lossy) if gray is None else self._interpret_gray(gray, path, lossy)

    def _interpret_palette(self, image: MaskImage) -> Mask:
        indices = image.levels
        if self.values.is_given:
            return self.values.apply(indices)
        background = 0 if image.begins_with_black else find_black(image.palette or b"")
        if not image.begins_with_black:
            self._notes[f"whose palette does not begin with black: index {background} is background"] += 1
        unknown = indices == VOID
        if background or not unknown.any() or not self._summary.has_indices:
            return _create_mask(indices != background)
        self._notes[f"with void, palette index {VOID}: it counts as background in annotation and prediction"] += 1
        return _create_mask((indices > 0) & ~unknown, unknown)

    def _interpret_colors(self, colors: NDArray[np.uint8], lossy: bool) -> Mask:
        if lossy:
            colors = self._restore_values(colors)
        if self.values.is_given:
            gray = np.where((colors == colors[..., :1]).all(axis=2), colors[..., 0], np.uint8(1))
            return self.values.apply(gray)
        if len(np.unique(colors.reshape(-1, 3), axis=0)) > _MAX_COLORS:
            self._notes[f"of more than {_MAX_COLORS} colors, too many for objects: foreground is all but black"] += 1
        if self._summary.has_white and not self._summary.has_black:
            self._notes["on a white background"] += 1
            return _create_mask(colors.min(axis=2) < 255)
        return _create_mask(colors.max(axis=2) > 0)

    def _interpret_gray(self, levels: NDArray[np.uint8], path: Path, lossy: bool) -> Mask:
        if lossy:
            if not self.values.is_given and _HALF >= levels.max(initial=0) > _HALF // 4:
                raise InputError(f"{path}: values of a JPEG are not exact; save the masks as PNG")
            levels = self._restore_values(levels)
        if self.values.is_given:
            return self.values.apply(levels)
        between = cv2.inRange(levels, 1, 254)
        if not cv2.countNonZero(between):
            return Mask(levels)
        unknown = _find_unknown_value(self._summary.gray_counts)
        if unknown is not None:
            treatment = "they count as background in annotation and prediction"
            self._notes[f"with unknown pixels, value {unknown}: {treatment}"] += unknown >= 0
            return _create_mask((levels > 0) & (levels != unknown), levels == unknown)
        self.unclear_count += 1
        self._soft_values.update(np.unique(levels[between > 0]).tolist())
        return Mask(levels)

    def _restore_values(self, levels: NDArray[np.uint8]) -> NDArray[np.uint8]:
        """Replace the values that lossy compression has changed by the closest one with a meaning."""
        values = np.array(sorted({0, 255, *(self.values.background or ()), *(self.values.unknown or ())}), np.uint8)
        table = values[np.abs(np.arange(256)[:, None] - values.astype(int)).argmin(axis=1)]
        return np.asarray(table[levels], np.uint8)

    @cached_property
    def _summary(self) -> _Summary:
        return _Summary(path for paths in self.files.values() for path in paths)


class _Summary:
    """Values and colors of all masks of a sequence."""

    def __init__(self, paths: Iterable[Path]) -> None:
        gray_counts, alpha_counts = np.zeros(256, np.int64), np.zeros(256, np.int64)
        colors: set[int] = set()
        has_indices, borders = False, []
        for path in paths:
            data = read_bytes(path)
            image = decode_mask(data, path)
            levels = image.levels
            if image.alpha is not None:
                alpha_counts += np.bincount(image.alpha.ravel(), minlength=256)[:256]
            gray = levels if levels.ndim == 2 else _to_gray(levels)
            if image.palette is not None:
                has_indices |= bool(cv2.inRange(levels, 1, VOID - 1).any())
            elif gray is None:
                colors |= {int(levels.max(axis=2).min()), int(levels.min(axis=2).max())}
            elif not is_lossy(data):
                gray_counts += np.bincount(gray.ravel(), minlength=256)[:256]
            borders.append(_covers_border(gray) if gray is not None else False)
        self.alpha_is_mask = bool(np.count_nonzero(alpha_counts) > 1)  # the alpha differs
        self.gray_counts = alpha_counts if self.alpha_is_mask else gray_counts  # pixels of each value, int64 [256]
        self.has_indices = has_indices  # a palette mask has other indices than 0 and `VOID`
        self.has_black, self.has_white = 0 in colors, 255 in colors  # in the color masks
        # In most masks, nearly all of the border is not black.
        self.covers_border = len(borders) > 1 and sum(borders) > len(borders) / 2


def read_image_mask(path: Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
    """Read the mask of a single image, uint8 [H, W]: 255 object, 0 background."""
    levels = MaskReader({path.stem: [path]}).read(path.stem, max_pixels).levels
    return np.asarray(np.where(levels > _HALF, np.uint8(255), np.uint8(0)))


def read_image_with_mask(
    image_path: Path, mask_path: Path, max_pixels: int = MAX_PIXELS
) -> tuple[NDArray[np.uint8], NDArray[np.uint8]]:
    """Read a single image, uint8 RGB [H, W, 3], and its mask, which must contain an object; see `read_image_mask`."""
    image, mask = read_image(image_path, max_pixels), read_image_mask(mask_path, max_pixels)
    if image.shape[:2] != mask.shape:
        raise InputError(f"{mask_path}: differs in size from its image; replace it")
    if not mask.any():
        raise InputError(f"{mask_path}: contains no object; remove it and its image")
    return image, mask


def _create_mask(is_object: NDArray[np.bool_], unknown: NDArray[np.bool_] | None = None) -> Mask:
    levels = np.where(is_object, np.uint8(255), np.uint8(0))
    return Mask(levels, unknown if unknown is not None and unknown.any() else None)


def find_black(palette: bytes) -> int:
    """Return the first index of a palette whose color is black, or 0 if there is none."""
    colors = np.frombuffer(palette, np.uint8).reshape(-1, 3)
    return int(np.flatnonzero(~colors.any(axis=1))[:1].sum())


def _to_gray(colors: NDArray[np.uint8]) -> NDArray[np.uint8] | None:
    """Return the values [H, W] of an image [H, W, 3] without colors, else None."""
    gray = np.ascontiguousarray(colors[..., 0])
    return gray if (colors == gray[..., None]).all() else None


def _covers_border(levels: NDArray[np.uint8]) -> bool:
    """Whether all but black covers nearly all of the border, but not the whole image."""
    border = np.concatenate([levels[0], levels[-1], levels[:, 0], levels[:, -1]])
    return cv2.countNonZero(border) >= _BORDER * border.size and cv2.countNonZero(levels) < levels.size


def _find_unknown_value(counts: NDArray[np.int64]) -> int | None:
    """Return the value of unknown pixels in gray masks, -1 if there are none; None if the values have no known meaning.

    `counts` has the number of pixels of each value, int64 [256].
    """
    values = {int(value) for value in np.flatnonzero(counts)} - {0}
    if values == {UNKNOWN, 255}:
        return UNKNOWN
    labels = values - {VOID}
    if labels and labels == set(range(1, len(labels) + 1)) and len(labels) <= _MAX_LABEL:
        if VOID not in values:
            return -1
        return VOID if counts[1:VOID].sum() >= counts[VOID] else None  # unknown pixels surround the objects
    if values <= {*_PALETTE_AS_GRAY, _VOID_AS_GRAY}:
        return _VOID_AS_GRAY if values != {_VOID_AS_GRAY} else -1
    return None


# Gray values of the colors in the palette of VOC and DAVIS, for files that lost it.
_PALETTE_AS_GRAY = frozenset(cv2.cvtColor(DAVIS_PALETTE[None, 1:21], cv2.COLOR_RGB2GRAY)[0].tolist())
_VOID_AS_GRAY = 220
