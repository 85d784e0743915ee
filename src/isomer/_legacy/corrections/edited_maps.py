"""Maps with the changes of corrections, and the IDs of objects that these add."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.files import decode_gray, encode_image
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import MapSequence

LocatedCorrections = Sequence[tuple[int, Correction]]
"""Corrections, each after the position of its frame."""


class EditedMaps(MapSequence):
    """Maps of the frames of a video with changes, which are stored separately."""

    def __init__(self, maps: MapSequence) -> None:
        self.edited: dict[int, bytes] = {}  # PNG files, to save memory
        if isinstance(maps, EditedMaps):
            self.edited |= maps.edited
            maps = maps._maps
        self._maps: MapSequence = maps

    def __len__(self) -> int:
        return len(self._maps)

    def __getitem__(self, position: int, /) -> NDArray[np.uint8]:
        return decode_gray(self.edited[position], "map") if position in self.edited else self._maps[position]

    def __setitem__(self, position: int, values: NDArray[np.uint8]) -> None:
        self.edited[position] = encode_image(values)


def next_id(ids: Iterable[int]) -> int:
    """Return the ID of a new object, at most 255."""
    return min(max(ids, default=0) + 1, 255)
