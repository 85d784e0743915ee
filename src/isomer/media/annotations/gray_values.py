"""What the values of gray masks mean: probabilities, object IDs or unknown pixels."""

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.annotations.mask_image import UNKNOWN, VOID, find_flat, find_white
from isomer.media.images.files import DAVIS_PALETTE
from isomer.media.labels import LabelMap

MAX_IDS = 64
"""Most objects that gray values number. Masks with more values have soft edges."""

_MAX_WIDE_ID = 65_000  # largest ID with 16 bits, such as 26001 in Cityscapes; masks of black and white have 65,535
_NEARLY_BLACK = 32  # below this, the only gray beside white is more likely paint that stands for black than an ID
_VOID_AS_GRAY = 220
# The colors of VOC and DAVIS as gray values, and the ID of each, for files that have lost their palette.
_DAVIS_GRAYS = cv2.cvtColor(DAVIS_PALETTE[None, :21], cv2.COLOR_RGB2GRAY)[0].tolist()
_PALETTE_AS_GRAY = {gray: _DAVIS_GRAYS.index(gray) for gray in _DAVIS_GRAYS[1:]}

type _ReadLevels = Callable[[], Iterable[NDArray[Any]]]


@dataclass(frozen=True)
class GrayValues:
    """The meaning of the gray values of a sequence.

    Attributes:
        object_ids: Object ID by value; empty if the values are probabilities.
        states_ids: Whether the values give the IDs, and are not merely numbered in their order.
        unknown: The value that datasets of this kind use for unknown pixels, if it occurs.
        is_conventional: Whether datasets use the values in this way. If not, scores take them as they are.
        lost: Values that fill areas, and are too dark to count.
    """

    object_ids: dict[int, int] = field(default_factory=dict)
    states_ids: bool = False
    unknown: int | None = None
    is_conventional: bool = False
    lost: tuple[int, ...] = ()

    def to_labels(self, levels: NDArray[Any]) -> LabelMap:
        """Return the object IDs of gray values [H, W]."""
        table = np.zeros(2**16, np.uint8)
        table[list(self.object_ids)] = list(self.object_ids.values())
        return np.asarray(table[levels], np.uint8)


def find_gray_values(read_levels: _ReadLevels) -> GrayValues:
    """Return the meaning of the values in a sequence of gray images [H, W] that were stored without loss."""
    areas: Counter[int] = Counter()  # by value, in pixels
    white = 255
    for levels in read_levels():
        counts = np.bincount(levels.ravel())
        areas.update({int(value): int(counts[value]) for value in np.flatnonzero(counts) if value})
        white = max(white, find_white(levels))
        if len(areas.keys() - {white}) > MAX_IDS:
            return GrayValues()
    values = sorted(areas)
    if set(values) <= {white}:
        return GrayValues()
    if white == 255 and (convention := _find_convention(areas)):
        return convention
    if white > 255 and values[-1] <= _MAX_WIDE_ID:
        return _number(values)
    if values[0] > white // 2 or not _are_areas(read_levels, values):  # a threshold loses nothing of the former
        return GrayValues()
    others = [value for value in values if value != white]
    if white > 255 or others[-1] > MAX_IDS:
        return _number(values)
    if white in values and len(others) == 1 and 1 < others[0] < _NEARLY_BLACK and areas[white] > areas[others[0]]:
        return GrayValues(lost=(others[0],))
    return GrayValues({value: value for value in values}, states_ids=True, unknown=VOID if white in values else None)


def _find_convention(areas: Counter[int]) -> GrayValues | None:
    """Return the meaning of 8-bit values if they follow a convention of datasets; `areas` has the pixels of each."""
    values = set(areas)
    if values == {UNKNOWN, 255}:
        return GrayValues(unknown=UNKNOWN, is_conventional=True)
    ids = values - {VOID}
    if ids == set(range(1, len(ids) + 1)):
        if areas[VOID] > areas.total() / 2:  # unknown pixels only surround the objects
            return None
        unknown = VOID if VOID in values else None
        return GrayValues({value: value for value in values}, True, unknown, is_conventional=True)
    if values <= {*_PALETTE_AS_GRAY, _VOID_AS_GRAY}:
        unknown = _VOID_AS_GRAY if _VOID_AS_GRAY in values and len(values) > 1 else None
        object_ids = {value: _PALETTE_AS_GRAY.get(value, VOID) for value in values}
        return GrayValues(object_ids, True, unknown, is_conventional=True)
    return None


def _number(values: list[int]) -> GrayValues:
    return GrayValues({value: object_id for object_id, value in enumerate(values, start=1)})


def _are_areas(read_levels: _ReadLevels, values: list[int]) -> bool:
    """Whether grays fill areas with hard edges, as objects do. Probabilities rise from black in small steps."""
    gray_count = flat_count = 0
    beside_black: set[int] = set()
    for levels in read_levels():
        is_gray = (levels > 0) & (levels < find_white(levels))
        gray_count += int(is_gray.sum())
        flat_count += int((is_gray & find_flat(levels)).sum())
        beside_black.update(np.unique(levels[cv2.erode(levels, np.ones((3, 3), np.uint8)) == 0]).tolist())
    return flat_count >= gray_count / 2 and len(beside_black - {0}) >= len(values) / 2
