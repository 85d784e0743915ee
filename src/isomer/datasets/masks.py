"""The mask files of datasets, and the values that a user states for them."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError
from isomer.media.annotations.mask_image import UNKNOWN, MaskImage, decode_mask, has_only_grays, looks_inverted
from isomer.media.annotations.mask_interpreter import Mask, MaskInterpreter, restore_values
from isomer.media.images.files import MAX_PIXELS, read_bytes, read_image

LOSSY = "compressed with loss, so that levels are not exact; save PNGs"
"""Note on JPEG files and the like."""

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

    def apply(self, image: MaskImage) -> Mask:
        """Return the mask of an 8-bit image without alpha. Colors other than grays are the object."""
        values = image.levels
        if image.is_lossy:
            values = restore_values(values, (0, 255, *(self.background or ()), *(self.unknown or ())))
        if values.ndim == 3:
            values = np.where((values == values[..., :1]).all(axis=2), values[..., 0], np.uint8(1))
        unknown = np.isin(values, self.unknown if self.unknown is not None else (UNKNOWN,))
        background = np.isin(values, self.background or (0,))
        return Mask.create(~(background | unknown), unknown & ~background)


RECOGNIZE = MaskValues()
"""Meaning of the values as the files show it."""


class MaskReader:
    """Reads the masks of one sequence by the names of their frames; `MaskInterpreter` recognizes their values."""

    def __init__(self, files: Mapping[str, Sequence[Path]], values: MaskValues = RECOGNIZE) -> None:
        self.files = files
        self.values = values
        self._paths = [path for paths in files.values() for path in paths]
        self._interpreter = MaskInterpreter(self._read_images, self._paths[0] if self._paths else Path())
        self._lossy_count = 0

    @property
    def unclear_count(self) -> int:
        """Number of masks read so far with values other than 0 and 255 and without a known meaning."""
        return self._interpreter.unclear_count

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
        return Counter({LOSSY: self._lossy_count}) + self._interpreter.list_notes()

    def _read_file(self, path: Path, max_pixels: int) -> Mask:
        image = decode_mask(read_bytes(path), path, max_pixels)
        if image.levels.dtype != np.uint8:
            raise InputError(f"{path}: is a mask of {image.levels.dtype}; convert it to 8 bits per channel")
        self._lossy_count += image.is_lossy
        if self.values.is_given:  # for a palette, they are indices
            mask = self.values.apply(image if image.palette is not None else self._interpreter.flatten(image))
        elif image.is_lossy and _has_faint_grays(self._interpreter.flatten(image)):
            raise InputError(f"{path}: values of a JPEG are not exact; save the masks as PNG")
        else:
            mask = self._interpreter.to_foreground(image)
        if self.values.background is None and looks_inverted(mask.levels) and self._are_inverted:
            value = 255 if image.palette is None else int(image.levels[0, 0])
            raise InputError(
                f"{path}: {value} may be the background; use background={value} if so, or else background=0"
            )
        return mask

    def _read_images(self) -> Iterator[MaskImage]:
        return (decode_mask(read_bytes(path), path) for path in self._paths)

    @cached_property
    def _are_inverted(self) -> bool:
        """Whether there are several masks, and nearly all of the border is not 0 in most of them."""
        grays = map(_to_gray, self._read_images())
        inverted_count = sum(gray is not None and looks_inverted(gray) for gray in grays)
        return len(self._paths) > 1 and inverted_count > len(self._paths) / 2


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


def _to_gray(image: MaskImage) -> NDArray[np.uint8] | None:
    """Return the gray values or palette indices of an image, [H, W]; None if it has colors."""
    if image.levels.ndim == 2:
        return image.levels
    return image.levels[..., 0] if has_only_grays(image.levels) else None


def _has_faint_grays(image: MaskImage) -> bool:
    """Whether an image has grays that are brighter than noise, but all nearer to black than to white."""
    gray = _to_gray(image)
    return gray is not None and bool(_HALF >= gray.max(initial=0) > _HALF // 4)
