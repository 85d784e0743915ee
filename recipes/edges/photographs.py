"""Photographs with the mask of their object, and with what is known of its hair."""

from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from isomer.datasets.label_table import read_label_table
from isomer.datasets.masks import read_image_mask, read_image_with_mask
from isomer.datasets.synthetic.scene import Image
from isomer.masks import probability_to_uint8
from isomer.options.object_names import CATEGORY_IDS
from isomer.runtime.networks.sam2 import SMALL_SIDE, load_sam2
from isomer.tracking.close_up import CloseUp
from isomer.tracking.small_close_up import place_tight_window

_ANIMALS = range(16, 26)  # IDs of COCO
_MAY_BE_HAIRY = {"person", "teddy bear", "unknown"}


class LabelledPhoto(NamedTuple):
    """An RGB image with two masks of 0 and 255."""

    image: Image
    mask: Image
    hair: Image  # hair and fur; empty if it is not known
    is_hair_known: bool

    def find_hair(self) -> Image:
        """Return `hair` if it is known, or else where the tracker sees some."""
        if self.is_hair_known:
            return self.hair
        is_object = self.mask > 0
        close_up = CloseUp(load_sam2(), self.image, place_tight_window(is_object), is_object.shape, SMALL_SIDE)
        hair = close_up.find_hair(is_object.astype(np.float32), is_object.shape)
        return self.mask & probability_to_uint8(hair)


def read_photographs(files: Iterable[tuple[Path, Path]]) -> Iterator[LabelledPhoto]:
    """Yield the photographs of pairs of an image and its mask.

    Hair is known from a mask in the folder `hair` beside `masks`, or else from the names in `labels.tsv`: an animal is
    fur all over, and a thing has none.
    """
    read_names = cache(lambda folder: {row.name: row.things for row in read_label_table(folder)})
    for image_file, mask_file in files:
        (image, mask), folder = read_image_with_mask(image_file, mask_file), mask_file.parent.parent
        if (hair_file := folder / "hair" / mask_file.name).exists():
            yield LabelledPhoto(image, mask, read_image_mask(hair_file), is_hair_known=True)
            continue
        names = read_names(folder).get(mask_file.stem, ())
        is_furry = {CATEGORY_IDS.get(name) in _ANIMALS for name in names}
        is_known = len(is_furry) == 1 and _MAY_BE_HAIRY.isdisjoint(names)
        yield LabelledPhoto(image, mask, mask * np.uint8(is_known and True in is_furry), is_known)
