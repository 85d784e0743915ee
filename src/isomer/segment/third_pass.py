"""The last of three passes over a video: SAM 2 redraws the main object in the key frames."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise

import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Probability, iou
from isomer.networks.sam2 import Memory
from isomer.objects.redrawing import Redrawer, replace_object
from isomer.objects.references import Reference, select_references
from isomer.segment.key_frames import KeyFrame
from isomer.segment.smoothing import add_neighbors, average
from isomer.spool import Spool

_MAX_SPAN = 100  # key frames that share their references: in a long shot the main object may change
_AGREEMENT = 0.6  # IoU of a map with the redrawn one before, from which on SAM 2 may skip its key frame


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
            references = select_references(key_frames, length, tries=4 if 2 * length < _MAX_SPAN else 6)
            self._spans.append((length, {position: area for position, (_, area) in references.items()}))
            for memory, _ in references.values():
                spool.append(memory.cells)
                spool.append(memory.pointer)

    def redraw(
        self, key_frames: Iterator[tuple[KeyFrame, Probability]], main_only: bool
    ) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the same key frames with the main object redrawn; with `main_only` without uncertain other objects."""
        skipped: set[int] = set()
        for key_frame, probability, neighbors in add_neighbors(self._redraw_some(key_frames, main_only, skipped)):
            yield average(key_frame, probability, neighbors, weight=key_frame.frame.index in skipped)

    def _redraw_some(
        self, key_frames: Iterator[tuple[KeyFrame, Probability]], main_only: bool, skipped: set[int]
    ) -> Iterator[tuple[KeyFrame, Probability]]:
        """Redraw at least every second key frame, and add the indices of the others to `skipped`."""
        arrays = iter(self._spool)
        for length, areas in self._spans:
            redraw = Redrawer({n: Reference(Memory(next(arrays), next(arrays)), area) for n, area in areas.items()})
            previous: Probability | None = None  # of the key frame before, if that was redrawn
            for position, (key_frame, probability) in enumerate(islice(key_frames, length)):
                if previous is not None and position < length - 1 and _is_as_expected(key_frame, probability, previous):
                    skipped.add(key_frame.frame.index)
                    previous = None
                elif areas:
                    logits = redraw(position, key_frame.frame.image, probability >= 0.5)
                    previous = probability = replace_object(probability, logits, keep_uncertain=not main_only)
                yield key_frame, probability
        yield from key_frames  # there are no more, but readers report a damaged file at their end


def _is_as_expected(key_frame: KeyFrame, probability: Probability, previous: Probability) -> bool:
    """Whether a map shows about what the flow brings from the key frame before."""
    if not (key_frame.interval and key_frame.interval.between):  # the video is fast, or every frame is asked for
        return False
    flow = key_frame.interval.backward.flow
    previous, probability = (resize_map(values, *flow.shape[:2]) for values in (previous, probability))
    return iou(warp_backward(previous, flow) >= 0.5, probability >= 0.5) >= _AGREEMENT


def _split_into_spans(starts_shot: Sequence[bool]) -> Iterator[int]:
    """Yield the lengths of the shots, those of long ones in equal parts."""
    for start, end in pairwise([*np.flatnonzero(starts_shot), len(starts_shot)]):
        yield from map(len, np.array_split(np.arange(start, end), math.ceil((end - start) / _MAX_SPAN)))
