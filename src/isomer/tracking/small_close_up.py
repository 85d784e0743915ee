"""SAM 2 on a quarter of the usual pixels, for the frames between key frames. It spends none on empty space."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability
from isomer.objects.geometry import Box, box_around
from isomer.runtime.networks.sam2 import SMALL_SIDE, Memory, Sam2
from isomer.tracking.close_up import CERTAIN, WHOLE_FRAME, CloseUp, Sought

_MARGIN, _MIN_SPACE = 0.08, 8  # around the objects: a fraction of their size, and the pixels that are added to it
_SEAM = 3  # columns beside those that are left out, in which a mask probably goes on


class SmallCloseUp:
    """The part of a frame around some objects, without the empty columns between them, as between a dog and its owner.

    Args:
        sam: The network.
        image: RGB image of the frame, uint8 [H, W, 3].
        around: Where the objects are expected. All maps have its shape.

    Attributes:
        window: The part, with those columns.
    """

    def __init__(self, sam: Sam2, image: NDArray[np.uint8], around: Mask) -> None:
        self.window, self._shape, self._columns = place_tight_window(around), around.shape, _choose_columns(around)
        width = image.shape[1]
        in_image = self._columns[np.arange(width) * len(self._columns) // width]
        narrow_image = image if in_image.all() else image.compress(in_image, 1)
        narrow = self._narrow(around)
        self._close_up = CloseUp(sam, narrow_image, place_tight_window(narrow), narrow.shape, SMALL_SIDE)

    def memorize(self, logits: Logits) -> Memory:
        """Return the memory of an object."""
        return self._close_up.memorize(self._narrow(logits))

    def find_all(self, memories: Sequence[Sequence[Memory]], expected: Sequence[Mask]) -> list[Logits | None]:
        """Return the logits of some objects, given the memories and the expected mask of each; None if not visible."""
        sought = [Sought(known, expected=self._narrow(mask)) for known, mask in zip(memories, expected, strict=True)]
        return [found and self._widen(found.logits, -CERTAIN) for found in self._close_up.find_all(sought)]

    def find_hair(self, united: Probability, shape: tuple[int, int]) -> Probability:
        """Return the map of hair of the frame in some shape, given that of its objects."""
        if self._columns.all():
            return self._close_up.find_hair(united, shape)
        narrow = self._narrow(united)
        return resize_map(self._widen(self._close_up.find_hair(narrow, narrow.shape), np.float32(0)), *shape)

    def cuts_off(self, mask: Mask) -> bool:
        """Whether a mask reaches a border of the part, or the columns that are left out."""
        is_at_seam = mask.any(0) & _spread(~self._columns, _SEAM)
        return bool(is_at_seam.any()) or self._close_up.cuts_off(self._narrow(mask))

    def _narrow[Value: np.generic](self, values: NDArray[Value]) -> NDArray[Value]:
        return values.compress(self._columns, 1)

    def _widen(self, values: NDArray[np.float32], elsewhere: np.float32) -> NDArray[np.float32]:
        wide = np.full(self._shape, elsewhere, np.float32)
        wide[:, self._columns] = values
        return wide


def _choose_columns(around: Mask) -> NDArray[np.bool_]:
    """Return which columns stay: all but those between two objects, beyond their margins."""
    is_near = _spread(around.any(0), int(_MARGIN * np.count_nonzero(around.any(1)) + _MIN_SPACE))
    has_left, has_right = np.logical_or.accumulate(is_near), np.logical_or.accumulate(is_near[::-1])[::-1]
    return np.asarray(is_near | ~(has_left & has_right))


def _spread(is_marked: NDArray[np.bool_], distance: int) -> NDArray[np.bool_]:
    """Return the columns that are at most some distance from a marked one."""
    sums = np.convolve(is_marked, np.ones(2 * distance + 1))
    return sums[distance : distance + len(is_marked)] > 0


def place_tight_window(around: Mask) -> Box:
    """Return the part of the frame that shows a mask. It is tighter than the usual one, and shares no features."""
    if not around.any():
        return WHOLE_FRAME
    size = np.array(around.shape[::-1])
    corner, sides = np.reshape(box_around(around), (2, 2)) * size
    space = _MARGIN * sides.max() + _MIN_SPACE
    start, end = np.maximum(corner - space, 0) / size, np.minimum(corner + sides + space, size) / size
    x, y, width, height = np.r_[start, end - start].tolist()
    return x, y, width, height
