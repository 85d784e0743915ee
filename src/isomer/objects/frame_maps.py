"""The record of a frame with its result, as all stages hand it on and as results store it."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from itertools import count, groupby
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.media import Frame, LabelMap
from isomer.media.labels import extend_labels


class FrameMaps(NamedTuple):
    """Probability maps of a frame times 255, uint8 [h, w] of any size. All outputs are made of these 8 bits.

    Attributes:
        frame: The frame.
        values: Map of all objects, if these were requested; otherwise `main_values`.
        main_values: Map without bystanders.
        starts_shot: Whether the frame is the first of a shot.
        owners: ID of the most likely object at every pixel, uint8 [h, w] of `label_shape`. Only the tracker sets it,
            if all objects were requested; without it, objects get their IDs from the regions of the map and the flow.
        names: Names that the detector has given to objects so far, by ID.
        holders: ID of the object that holds, wears or rides a thing, by the ID of the thing.
        flow: Flow to the frame before, float32 [h, w, 2]; None at the start of a shot or if it was not requested.
        guesses: ID of the earlier object that one probably is, by its own ID.
        hair: Where the objects have hair or fur, a coarse map for their edges; None if that is not known.
    """

    frame: Frame
    values: NDArray[np.uint8]
    main_values: NDArray[np.uint8]
    starts_shot: bool = False
    owners: LabelMap | None = None
    names: Mapping[int, str] = {}
    holders: Mapping[int, int] = {}
    flow: Flow | None = None
    guesses: Mapping[int, int] = {}
    hair: NDArray[np.uint8] | None = None

    def to_labels(self, threshold: float) -> LabelMap:
        """Return the label map of a frame that has `owners`, at their size."""
        assert self.owners is not None
        values = cv2.resize(self.values, self.owners.shape[::-1], interpolation=cv2.INTER_AREA)
        return np.asarray(self.owners * (values >= 255 * threshold), np.uint8)

    def add(self, drawn: NDArray[np.uint8]) -> FrameMaps:
        """Return the maps with at least the values of another map, whose new parts belong to the nearest object."""
        if not drawn.any():
            return self
        owners = self.owners
        if owners is not None and (labels := self.to_labels(0.5)).any():
            is_near = cv2.resize(cv2.dilate(drawn, np.ones((5, 5), np.uint8)), owners.shape[::-1]) > 0
            owners = np.where(is_near, extend_labels(labels), owners)
        values, main_values = np.maximum(self.values, drawn), np.maximum(self.main_values, drawn)
        return self._replace(values=values, main_values=main_values, owners=owners)


def split_at_cuts(frames: Iterable[FrameMaps], first: int = 0) -> Iterator[tuple[Iterator[FrameMaps], int]]:
    """Yield the maps of each shot with the position of its first frame, given that of the first frame of all."""
    start, positions = first, count(first)

    def find_start(maps: FrameMaps) -> int:
        nonlocal start
        position = next(positions)
        start = position if maps.starts_shot else start
        return start

    return ((together, position) for position, together in groupby(frames, find_start))


@dataclass
class Beginnings:
    """What stored maps do not show: where shots begin, by position, and what is known of the IDs.

    Attributes:
        warnings: What the user has been told about the maps, and has to be told again when they are used again.
    """

    shots: list[int] = field(default_factory=list)
    names: dict[int, str] = field(default_factory=dict)
    holders: dict[int, int] = field(default_factory=dict)
    guesses: dict[int, int] = field(default_factory=dict)
    warnings: list[Warning] = field(default_factory=list)

    @property
    def cuts(self) -> list[int]:
        """Positions at which a shot begins, without 0."""
        return [position for position in self.shots if position]

    def shift(self, frames: int) -> Beginnings:
        """Return the same beginnings, so many frames later."""
        return replace(self, shots=[position + frames for position in self.shots])

    def add(self, position: int, maps: FrameMaps) -> None:
        """Note what begins in a frame."""
        self.shots += [position] if maps.starts_shot else []
        self.names |= maps.names
        self.holders |= maps.holders
        self.guesses |= maps.guesses
