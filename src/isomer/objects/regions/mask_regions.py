"""Connected regions of a mask."""

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window
from isomer.media import LabelMap


class MaskRegions:
    """The connected regions of a mask, with IDs from 1; pixels that touch at a corner are connected."""

    def __init__(self, mask: NDArray[np.uint8], min_share: float) -> None:
        _, self._map, self._stats, _ = cv2.connectedComponentsWithStats((mask != 0).astype(np.uint8), connectivity=8)
        # Number of pixels of each region; the first is the background.
        self.areas = self._stats[:, cv2.CC_STAT_AREA].astype(np.int64)
        order = np.argsort(-self.areas[1:], kind="stable") + 1
        # IDs of the regions that are large enough, the largest first.
        self.by_area: Sequence[int] = order[self.areas[order] >= min_share * mask.size].tolist()
        self.whole_frame: Window = slice(0, mask.shape[0]), slice(0, mask.shape[1])

    def count_overlap(self, labels: LabelMap) -> NDArray[np.int64]:
        """Return the number of pixels that each region shares with each label: int64 [count + 1, 256]."""
        is_shared = (self._map > 0) & (labels > 0)
        pairs = self._map[is_shared].astype(np.int64) * 256 + labels[is_shared]
        return np.bincount(pairs, minlength=256 * len(self.areas)).reshape(-1, 256)

    def count_covered(self, mask: NDArray[np.bool_]) -> NDArray[np.int64]:
        """Return the number of pixels of each region in a mask [H, W]: int64 [count + 1]."""
        covered = self._map[mask]
        return np.bincount(covered[covered > 0], minlength=len(self.areas))

    def crop(self, region: int) -> tuple[Window, NDArray[np.bool_]]:
        """Return the bounding box of a region, and the region's mask in it."""
        window = self.bounding_box([region])
        return window, self._map[window] == region

    def bounding_box(self, regions: Sequence[int]) -> Window:
        """Return the bounding box of several regions; it is empty if there are none."""
        if not regions:
            return slice(0, 0), slice(0, 0)
        x, y, width, height = self._stats[regions, : cv2.CC_STAT_AREA].T
        return (
            slice(int(y.min()), int((y + height).max())),
            slice(int(x.min()), int((x + width).max())),
        )
