"""The photographs that compositions are made of, in groups by what they can serve as."""

from collections.abc import Sequence
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple, get_args

import numpy as np

from isomer.datasets.label_table import read_label_table
from isomer.datasets.masks import read_image_mask, read_image_with_mask
from isomer.datasets.synthetic.composition import Kind
from isomer.datasets.synthetic.cutout_images import Cutout
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.options.object_names import CATEGORY_IDS

_VEHICLES, _ANIMALS = range(2, 10), range(16, 26)  # IDs of COCO
_RIDDEN = {"bicycle", "motorcycle", "horse", "boat", "elephant"}
_MAX_HOLE = 0.22  # fraction of a photograph that may be filled in when it serves as a background
_CACHED = 4096  # photographs in memory, about 1 MB each at 448 pixels


class Photograph(NamedTuple):
    """An image with the mask of its object."""

    files: tuple[Path, Path]  # image and mask
    weight: float
    name: str  # of its object, as in COCO
    area: float  # of its object, as a fraction
    is_whole: bool  # whether the borders cut little of its object
    is_bust: bool  # whether mainly the lower border does

    @property
    def kind(self) -> Kind:
        """Kind of its object."""
        number = CATEGORY_IDS.get(self.name)
        if number in _ANIMALS:
            return "animal"
        return "vehicle" if number in _VEHICLES else "person" if self.name == "person" else "thing"

    def read(self) -> Cutout:
        """Return the image and the mask."""
        return _read_cutout(self.files)


class Photographs:
    """The images of a scene sampler.

    Args:
        scenes: Its cutouts with their weights, and its backgrounds.
        names: For each folder of cutouts, COCO's name of the objects that its `labels.tsv` does not name.

    Attributes:
        backgrounds: Files of the images without an object.
    """

    def __init__(self, scenes: SceneSampler, names: Sequence[str]):
        self.backgrounds, photographs = scenes.backgrounds, list[Photograph]()
        for folder, weight, default in zip(scenes.cutouts, scenes.weights, names, strict=True):
            named = {row.name: row.things[0] for row in read_label_table(folder.path) if row.things}
            for files in folder.pairs:
                mask = read_image_mask(files[1]) > 0
                top, left, right, bottom = (side.mean() for side in (mask[1], mask[:, 1], mask[:, -2], mask[-2]))
                # A short cut at one side looks as if something hid the rest, and few vehicles have none.
                is_whole = max(top, bottom, min(left, right)) < 0.1 and max(left, right) < 0.36
                shape = bool(is_whole), bool(top < 0.1 <= bottom and max(left, right) < 0.25)
                name = named.get(files[0].stem, default)
                photographs.append(Photograph(files, weight / len(folder), name, float(mask.mean()), *shape))
        whole = [each for each in photographs if each.is_whole]
        groups: dict[str, list[Photograph]] = {
            kind: [each for each in whole if each.kind == kind] for kind in get_args(Kind.__value__)
        }
        groups["ridden"] = [each for each in whole if each.name in _RIDDEN]
        groups["bust"] = [each for each in photographs if each.is_bust and each.kind in ("person", "animal")]
        groups["roomy"] = [each for each in photographs if each.area < _MAX_HOLE]
        groups["any"] = photographs
        self._groups = {
            name: (group, np.cumsum([each.weight for each in group])) for name, group in groups.items() if group
        }

    def choose(self, rng: np.random.Generator, group: str) -> Photograph:
        """Return a photograph of a group by its weight; any if the group has none."""
        photographs, sums = self._groups.get(group, self._groups["any"])
        return photographs[int(np.searchsorted(sums, rng.random() * sums[-1]))]


@lru_cache(maxsize=_CACHED)
def _read_cutout(files: tuple[Path, Path]) -> Cutout:
    return Cutout(*read_image_with_mask(*files))
