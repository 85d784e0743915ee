"""The last of three passes over a video: SAM 2 redraws the main object in the key frames."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise

import numpy as np
from numpy.typing import NDArray

from isomer.objects.redrawing import Redrawer, replace_object
from isomer.objects.references import Reference, select_references
from isomer.runtime.sam2 import Memory
from isomer.segment.key_frames import KeyFrame, Probability
from isomer.spool import Spool

_MAX_SPAN = 100  # key frames that share their references: in a long shot the main object may change


class ThirdPass:
    """Selects reference frames among the key frames of the second pass, then redraws those of the third.

    Args:
        key_frames: Image and probability map of each key frame.
        starts_shot: Whether each of them is the first of a shot.
        spool: Empty store for the memories of the references.
    """

    def __init__(
        self,
        key_frames: Iterator[tuple[NDArray[np.uint8], Probability]],
        starts_shot: Sequence[bool],
        spool: Spool[np.float32],
    ) -> None:
        self._spool = spool
        self._spans: list[tuple[int, dict[int, float]]] = []  # length, and the areas of the references by position
        for length in _split_into_spans(starts_shot):
            references = select_references(key_frames, length)
            self._spans.append((length, {position: area for position, (_, area) in references.items()}))
            for memory, _ in references.values():
                spool.append(memory.cells)
                spool.append(memory.pointer)

    def redraw(
        self, key_frames: Iterator[tuple[KeyFrame, Probability]], main_only: bool
    ) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the same key frames with the main object redrawn; with `main_only` without uncertain other objects."""
        arrays = iter(self._spool)
        for length, areas in self._spans:
            redraw = Redrawer({n: Reference(Memory(next(arrays), next(arrays)), area) for n, area in areas.items()})
            for position, (key_frame, probability) in enumerate(islice(key_frames, length)):
                if areas:
                    logits = redraw(position, key_frame.frame.image, probability >= 0.5)
                    probability = replace_object(probability, logits, keep_uncertain=not main_only)
                yield key_frame, probability
        yield from key_frames  # there are no more, but readers report a damaged file at their end


def _split_into_spans(starts_shot: Sequence[bool]) -> Iterator[int]:
    """Yield the lengths of the shots, those of long ones in equal parts."""
    for start, end in pairwise([*np.flatnonzero(starts_shot), len(starts_shot)]):
        yield from map(len, np.array_split(np.arange(start, end), math.ceil((end - start) / _MAX_SPAN)))
