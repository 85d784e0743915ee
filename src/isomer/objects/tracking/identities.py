"""The IDs of tracked objects. One that returns, also after a cut, is recognized by its colors."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Collection, Sequence

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask
from isomer.media.labels import MAX_ID
from isomer.objects.color_histogram import ColorHistogram, count_colors, normalize_counts, quantize_colors
from isomer.objects.tracking.track import Track

_MIN_LIKENESS = 0.66  # fraction of two histograms that is the same if they are of one object


class Identities:
    """Gives the tracks of one video their IDs, from 1 in order of appearance.

    Attributes:
        names: Names of the objects that have one, by ID.
        holders: ID of the holder of each held thing, by its ID.
    """

    def __init__(self) -> None:
        self.names: dict[int, str] = {}
        self.holders: dict[int, int] = {}
        self._ids: dict[Track, int] = {}
        self._colors: dict[int, ColorHistogram] = {}  # by ID; the one that was used longest ago comes first

    def assign(
        self, visible: Sequence[Track], present: Collection[Track], read_image: Callable[[int], NDArray[np.uint8]]
    ) -> list[int]:
        """Return the IDs of some tracks; of new ones, the largest gets its ID first, and held things last.

        Args:
            visible: The tracks.
            present: All tracks that go on. The IDs of others are free for objects that look like them.
            read_image: Returns the RGB image at a position.
        """
        self._ids = {track: object_id for track, object_id in self._ids.items() if track in present}
        new = {track: _find_largest_mask(track) for track in visible if track not in self._ids}
        for track, (position, mask) in sorted(new.items(), key=_rank):
            colors = normalize_counts(count_colors(quantize_colors(read_image(position), mask.shape)[mask]))
            object_id = self._ids[track] = self._find_id(colors, track.name, is_thing=track.holder is not None)
            self._colors.pop(object_id, None)
            self._colors[object_id] = colors
        self.names = self.names | {self._ids[track]: track.name for track in visible if track.name}
        self.holders = self.holders | {self._ids[t]: self._ids[t.holder] for t in visible if t.holder in self._ids}
        return [self._ids[track] for track in visible]

    def _find_id(self, colors: ColorHistogram, name: str | None, is_thing: bool) -> int:
        taken = self._ids.values()
        free = {n: float(np.minimum(colors, known).sum()) for n, known in self._colors.items() if n not in taken}
        same = [n for n in free if (n in self.holders) == is_thing and (not name or self.names.get(n, name) == name)]
        if alike := [n for n in same if free[n] >= _MIN_LIKENESS]:
            return max(alike, key=free.__getitem__)
        if len(self._colors) < MAX_ID:
            return len(self._colors) + 1
        warnings.warn(f"more than {MAX_ID} objects, so some share an ID; choose a part (start, end)", stacklevel=2)
        return next(iter(same or free))


def _rank(item: tuple[Track, tuple[int, Mask]]) -> tuple[bool, int]:
    track, (_, mask) = item
    return track.holder is not None, -int(np.count_nonzero(mask))


def _find_largest_mask(track: Track) -> tuple[int, Mask]:
    """Return the position of the key frame in which an object is largest, and its mask there."""
    masks = ((position, logits > 0) for position, logits in sorted(track.logits.items()))
    return max(masks, key=lambda item: np.count_nonzero(item[1]))
