"""The one reader of mask images, behind `convert`, `correct`, `evaluate` and training.

Some images can only be understood together with the rest of their sequence: a frame with only the value 255 may show
an object, or unknown pixels. Each such question is answered once, and only if an image raises it.
"""

import math
import warnings
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.annotations.color_objects import ColorObjects, is_colored, list_colors, number_palette
from isomer.media.annotations.gray_values import MAX_IDS, GrayValues, find_gray_values
from isomer.media.annotations.mask_image import VOID, MaskImage, find_brightness, find_white, has_only_grays
from isomer.media.annotations.transparency import (
    Transparency,
    fill_transparent,
    find_transparency,
    has_black_paint,
    is_alpha_the_mask,
)
from isomer.media.labels import LabelMap

_MAX_COLORS = 256  # of a mask; more cannot be objects
_MAX_LISTED = 8  # values that a message lists
_RIM = 0.01  # width up to which unknown pixels line an object, as a fraction of the frame's diagonal
_MIN_RIM = 3  # the same in pixels, for small frames


class PhotographError(InputError):
    """Images have too many colors to be masks."""


class Mask(NamedTuple):
    """Mask of a frame as it is scored; several objects are one foreground."""

    # uint8 [H, W], 0 for background and unknown pixels, 255 for object; soft edges have the values between
    levels: NDArray[np.uint8]
    unknown: NDArray[np.bool_] | None = None  # bool [H, W], the unknown pixels; None if there are none

    @classmethod
    def create(cls, is_object: NDArray[np.bool_], unknown: NDArray[np.bool_] | None = None) -> Mask:
        """Return the mask of some pixels, bool [H, W]."""
        levels = np.where(is_object, np.uint8(255), np.uint8(0))
        return cls(levels, unknown if unknown is not None and unknown.any() else None)


class MaskInterpreter:
    """Tells what the images of one sequence mean: as objects, or as the foreground that protocols score.

    Args:
        read_images: Function that yields all images of the sequence; it may be called several times.
        path: Path of the sequence, for messages.
    """

    def __init__(self, read_images: Callable[[], Iterable[MaskImage]], path: Path) -> None:
        self._read_images, self._path = read_images, path
        self._notes: Counter[str] = Counter()  # for scores, with the number of images
        self._guesses: dict[str, bool] = {}  # warnings for objects, and whether each reading is the usual one
        self._soft_values: set[int] = set()
        self.unclear_count = 0  # scored images with values other than 0 and 255 and without a known meaning

    def flatten(self, image: MaskImage) -> MaskImage:
        """Return an image without alpha, as gray values, colors or palette indices, whichever hold its mask."""
        if image.palette is not None:
            if has_only_grays(image.palette) and self._palettes_hold_levels:
                return MaskImage(image.palette[:, 0][image.levels])
            return MaskImage(image.rgb) if image.palette[0].any() and self._palettes_use_black else image
        if image.alpha is None:
            return image
        if is_alpha_the_mask(image, self._transparency):
            return MaskImage(image.alpha, is_lossy=image.is_lossy)
        return MaskImage(fill_transparent(image, self._transparency), is_lossy=image.is_lossy)

    # Objects

    def to_objects(self, image: MaskImage) -> LabelMap | NDArray[np.float32]:
        """Return the label map of an image or, if objects are not told apart, its probability map.

        Raises:
            InputError: The images are photographs, or their transparency has two meanings.
        """
        if image.alpha is not None and self._transparency is Transparency.BLACK and has_black_paint(image):
            self._guess("black on a transparent background is read as background; paint objects in other colors")
        image = self.flatten(image)
        if image.palette is not None:
            return self._palette_to_labels(image.levels, image.palette)
        if not image.is_gray and self._colors:
            return self._colors.to_labels(image.rgb)
        levels = image.levels if image.is_gray else find_brightness(image.levels)
        if image.is_lossy or (self._begins_binary and _is_binary(levels)):
            return _to_probability(levels)
        return self._gray_to_objects(levels)

    def states_ids(self, image: MaskImage) -> bool:
        """Tell whether the labels of an image are IDs that it states, and not merely numbers for its colors."""
        image = self.flatten(image)
        if image.palette is not None:
            return True
        return self._colors.states_ids if not image.is_gray and self._colors else self._grays.states_ids

    def warn_of_guesses(self, *, also_usual: bool = True) -> None:
        """Warn of all that `to_objects` has read so far, and that may have another meaning."""
        for guess, is_usual in self._guesses.items():
            if also_usual or not is_usual:
                warnings.warn(f"{self._path}: {guess}", stacklevel=3)

    def _palette_to_labels(self, indices: LabelMap, palette: NDArray[np.uint8]) -> LabelMap:
        if palette[0].any():
            self._guess("a palette does not begin with black; index 0 is read as background")
        if self._has_void(indices):
            indices = self._drop_rims(indices, VOID, "palette index", are_rims=self._palettes_have_rims)
        return number_palette(indices, palette)

    def _gray_to_objects(self, levels: NDArray[Any]) -> LabelMap | NDArray[np.float32]:
        grays = self._grays
        if objects := sorted(grays.object_ids.keys() - {grays.unknown}):
            is_usual = grays.is_conventional or levels.dtype == np.uint16
            self._guess(f"gray values ({_list_values(objects)}) are read as objects", is_usual=is_usual)
        if grays.lost:
            self._guess(f"gray value {_list_values(grays.lost)} is read as background; paint objects white")
        if grays.unknown is not None:
            levels = self._drop_rims(levels, grays.unknown, "gray value", are_rims=self._grays_have_rims)
        return grays.to_labels(levels) if grays.object_ids else _to_probability(levels)

    def _drop_rims(self, levels: NDArray[Any], unknown: int, kind: str, *, are_rims: bool) -> NDArray[Any]:
        """Return values without those of unknown pixels. Where these are no rims, they are an object."""
        if are_rims:
            self._guess(f"{kind} {unknown} lines the objects, so it is read as unknown and left out")
            return np.asarray(levels * (levels != unknown))
        self._guess(f"{kind} {unknown} is read as an object; set unknown pixels to 0")
        return levels

    def _guess(self, message: str, *, is_usual: bool = False) -> None:
        self._guesses[message] = is_usual

    # Scores

    def to_foreground(self, image: MaskImage) -> Mask:
        """Return the mask of an 8-bit image as the protocols score it. They keep soft edges and unknown pixels."""
        if image.alpha is not None and is_alpha_the_mask(image, self._transparency):
            self._notes["taken from the alpha, which is not the same everywhere"] += 1
        elif image.alpha is not None and image.alpha.min() < image.alpha.max():
            self._notes["with transparent pixels, which count as background; of the others, the colors count"] += 1
        if image.palette is not None and image.palette[0].any():
            background = find_black(image.palette) if self._palettes_use_black else 0
            self._notes[f"whose palette does not begin with black: index {background} is background"] += 1
        image = self.flatten(image)
        if image.palette is not None:
            return self._palette_to_foreground(image.levels)
        levels = restore_values(image.levels, (0, 255)) if image.is_lossy else image.levels
        if image.is_gray or has_only_grays(image.levels):
            return self._gray_to_foreground(levels if image.is_gray else find_brightness(levels))
        if len(list_colors(levels)) > _MAX_COLORS:
            self._notes[f"of more than {_MAX_COLORS} colors, too many for objects: foreground is all but black"] += 1
        if self._is_on_white:
            self._notes["on a white background"] += 1
            return Mask.create(find_brightness(~levels) > 0)
        return Mask.create(find_brightness(levels) > 0)

    def list_notes(self) -> Counter[str]:
        """Return notes on the unusual images that `to_foreground` has read so far, with the number of images."""
        listed = ", ".join(map(str, sorted(self._soft_values)[:_MAX_LISTED]))
        soft = f"with levels other than 0 and 255 ({listed}): foreground above 0 for J, F, T, above 128 for saliency"
        return +(self._notes + Counter({soft: self.unclear_count}))

    def _palette_to_foreground(self, indices: NDArray[np.uint8]) -> Mask:
        if not self._has_void(indices):
            return Mask.create(indices > 0)
        self._notes[f"with void, palette index {VOID}: it counts as background in annotation and prediction"] += 1
        return Mask.create((indices > 0) & (indices != VOID), indices == VOID)

    def _gray_to_foreground(self, levels: NDArray[np.uint8]) -> Mask:
        between = cv2.inRange(levels, 1, 254)
        if not cv2.countNonZero(between):
            return Mask(levels)
        if not self._grays.is_conventional:
            self.unclear_count += 1
            self._soft_values.update(np.unique(levels[between > 0]).tolist())
            return Mask(levels)
        if (unknown := self._grays.unknown) is None:
            return Mask.create(levels > 0)
        self._notes[f"with unknown pixels, value {unknown}: they count as background in annotation and prediction"] += 1
        return Mask.create((levels > 0) & (levels != unknown), levels == unknown)

    # The whole sequence

    def _has_void(self, indices: NDArray[np.uint8]) -> bool:
        """Whether palette indices have the one of unknown pixels. Without other indices, that is the object."""
        return bool(indices.max() == VOID) and self._palettes_have_objects

    @cached_property
    def _transparency(self) -> Transparency:
        return find_transparency(self._read_images, self._path)

    @cached_property
    def _begins_binary(self) -> bool:
        """Whether the first gray image with an object is black and white. Most sequences then need no second pass."""
        return next((_is_binary(levels) for levels in self._read_grays() if levels.any()), True)

    @cached_property
    def _grays(self) -> GrayValues:
        return find_gray_values(self._read_grays)

    @cached_property
    def _colors(self) -> ColorObjects | None:
        """The colors of the objects; None if the images have only grays, which compression may have tinted."""
        colored = next((image for image in self._read_colors() if is_colored(image.rgb, lossy=image.is_lossy)), None)
        try:
            return colored and ColorObjects((image.rgb for image in self._read_colors()), lossy=colored.is_lossy)
        except ValueError as error:
            raise PhotographError(f"{self._path}: contains photographs, not masks ({error}); give masks") from error

    @cached_property
    def _is_on_white(self) -> bool:
        """Whether the colored images have white but no black, as those of FBMS do."""
        has_white = False
        for image in self._read_colors():
            if not has_only_grays(image.levels):
                if not find_brightness(image.levels).all():
                    return False
                has_white |= not find_brightness(~image.levels).all()
        return has_white

    @cached_property
    def _palettes_hold_levels(self) -> bool:
        """Whether palettes of grays hold soft masks. Programs that shrink PNGs save them in this way."""
        return any(np.count_nonzero(np.bincount(indices.ravel())) > MAX_IDS for indices, _ in self._read_palettes())

    @cached_property
    def _palettes_use_black(self) -> bool:
        """Whether palettes that begin with another color show black. Then a program has reordered them."""
        reordered = ((indices, palette) for indices, palette in self._read_palettes() if palette[0].any())
        return any(not palette.any(axis=1)[indices].all() for indices, palette in reordered)

    @cached_property
    def _palettes_have_objects(self) -> bool:
        return any(cv2.inRange(indices, 1, VOID - 1).any() for indices, _ in self._read_palettes())

    @cached_property
    def _palettes_have_rims(self) -> bool:
        return _are_rims((indices for indices, _ in self._read_palettes()), VOID)

    @cached_property
    def _grays_have_rims(self) -> bool:
        return self._grays.unknown is not None and _are_rims(self._read_grays(), self._grays.unknown)

    def _read_palettes(self) -> Iterator[tuple[NDArray[np.uint8], NDArray[np.uint8]]]:
        return ((image.levels, image.palette) for image in self._read_images() if image.palette is not None)

    def _read_colors(self) -> Iterator[MaskImage]:
        return (image for image in map(self.flatten, self._read_images()) if image.levels.ndim == 3)

    def _read_grays(self) -> Iterator[NDArray[Any]]:
        for image in map(self.flatten, self._read_images()):
            if image.palette is not None or image.is_lossy:
                continue
            if image.is_gray:
                yield image.levels
            elif not is_colored(image.rgb, lossy=False):
                yield find_brightness(image.levels)


def find_black(palette: NDArray[np.uint8]) -> int:
    """Return the first index of a palette [N, 3] whose color is black, or 0 if there is none."""
    return int(np.argmax(~palette.any(axis=1)))


def restore_values(levels: NDArray[np.uint8], values: Iterable[int]) -> NDArray[np.uint8]:
    """Replace the levels that lossy compression has changed by the closest of some values."""
    known = np.array(sorted(set(values)), np.uint8)
    table = known[np.abs(np.arange(256)[:, None] - known.astype(int)).argmin(axis=1)]
    return np.asarray(table[levels], np.uint8)


def _are_rims(sequence: Iterable[NDArray[Any]], value: int) -> bool:
    """Whether most pixels of a value lie close to an object of another value."""
    near_count = count = 0
    for levels in sequence:
        has_value = levels == value
        distances = cv2.distanceTransform((has_value | (levels == 0)).view(np.uint8), cv2.DIST_L2, 3)
        near_count += int((distances[has_value] <= max(_RIM * math.hypot(*levels.shape), _MIN_RIM)).sum())
        count += int(has_value.sum())
    return near_count > count / 2


def _is_binary(levels: NDArray[Any]) -> bool:
    return not cv2.countNonZero(cv2.inRange(levels, 1, find_white(levels) - 1))


def _to_probability(levels: NDArray[Any]) -> NDArray[np.float32]:
    return np.asarray(levels / np.float32(find_white(levels)), np.float32)


def _list_values(values: Iterable[int]) -> str:
    texts = [str(value) for value in values]
    return ", ".join(texts[:_MAX_LISTED]) + (", ..." if len(texts) > _MAX_LISTED else "")
