"""Folders of single images with masks, read one at a time."""

from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.images import pair_with_masks
from isomer.datasets.masks import read_image_with_mask


@dataclass(frozen=True)
class Cutout:
    """An image with the mask of its salient object."""

    image: NDArray[np.uint8]  # RGB image, uint8 [H, W, 3]
    mask: NDArray[np.uint8]  # mask of the object, uint8 [H, W], 0 or 255

    @cached_property
    def box(self) -> tuple[int, int, int, int]:
        """Bounding box of the object as (x, y, width, height) in pixels."""
        x, y, w, h = cv2.boundingRect(self.mask)
        return x, y, w, h

    @cached_property
    def alpha(self) -> NDArray[np.uint8]:
        """The mask with a soft edge, one pixel further in so that no background is visible."""
        return cv2.blur(cv2.erode(self.mask, np.ones((3, 3), np.uint8)), (3, 3)).astype(np.uint8, copy=False)

    @cached_property
    def background(self) -> NDArray[np.uint8]:
        """The image without the object, filled from its surroundings."""
        small = cv2.resize(self.image, None, fx=0.25, fy=0.25, interpolation=cv2.INTER_AREA)
        hole = cv2.resize(self.mask, (small.shape[1], small.shape[0]), interpolation=cv2.INTER_AREA)
        hole = cv2.dilate((hole > 0).astype(np.uint8), np.ones((3, 3), np.uint8))
        filled = cv2.inpaint(small, hole, 3, cv2.INPAINT_TELEA)
        filled = cv2.resize(filled, self.mask.shape[::-1], interpolation=cv2.INTER_CUBIC)
        near = cv2.blur(cv2.dilate(self.mask, np.ones((9, 9), np.uint8)), (7, 7))
        weight = near[..., None] / np.float32(255)
        return np.asarray(weight * filled + (1 - weight) * self.image).astype(np.uint8)


class CutoutFolder:
    """The images of `<folder>/images` with the masks of `<folder>/masks`; indexing reads a `Cutout`."""

    def __init__(self, folder: Path):
        self.path = folder
        self.pairs = pair_with_masks(folder / "images", folder / "masks")

    def __len__(self) -> int:
        return len(self.pairs)

    def __getitem__(self, index: int) -> Cutout:
        return Cutout(*read_image_with_mask(*self.pairs[index]))
