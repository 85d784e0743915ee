"""The record of one tracked object: its logits and SAM 2's memories, in the key frames that wait."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Logits, Mask, Probability, to_probability
from isomer.objects.color_histogram import quantize_colors
from isomer.objects.geometry import coverage
from isomer.objects.tracking.snapshots import Snapshot
from isomer.runtime.networks.sam2 import Memory


@dataclass(eq=False)
class Track:
    """One object. It is outlined in one frame, and found in each other key frame by that frame and by recent ones.

    Attributes:
        references: Memories of the frames in which it was outlined; more than one only from a user's prompts.
        logits: Its logits by position, in the key frames in which it is visible. An array never changes.
        memories: For those frames, except that of a reference, functions that return the memory. Many are never read.
        name: What the detector has called it; None for one that only votes or prompts have begun.
        holder: The object that holds, wears or rides it, if it is kept only for that.
        late_start: Position of its first key frame if it was found late: the frames before were finished without it.
        own_colors: Whether each color is more its own than the ground's; None if that is not known.
        snapshots: Frames by which it is told from the scenery, if no votes do that.
    """

    _CACHES = ("_maps",)

    references: list[Memory]
    logits: dict[int, Logits]
    memories: dict[int, Callable[[], Memory]] = field(default_factory=dict)
    name: str | None = None
    holder: Track | None = None
    late_start: int | None = None
    own_colors: NDArray[np.bool_] | None = None
    snapshots: list[Snapshot] = field(default_factory=list)
    _maps: dict[int, tuple[Logits, Probability]] = field(default_factory=dict, repr=False)

    @property
    def may_hold(self) -> bool:
        """Whether things are sought that it holds. Not for a named cup: the hand around it would be found."""
        return not self.holder and self.name in (None, "person")

    def read_masks(self, positions: Iterable[int]) -> dict[int, Mask]:
        """Return its masks by position, in those of some key frames in which it is visible."""
        return {position: self.logits[position] > 0 for position in positions if position in self.logits}

    def read_map(self, position: int) -> Probability:
        """Return its map in a key frame in which it is visible."""
        logits = self.logits[position]
        if position not in self._maps or self._maps[position][0] is not logits:
            self._maps[position] = logits, to_probability(logits)
        return self._maps[position][1]

    def has_own_colors(self, image: NDArray[np.uint8], mask: Mask) -> bool:
        """Whether a mask in an RGB image looks more like its first outline than like the ground around that."""
        return self.own_colors is None or coverage(self.own_colors[quantize_colors(image, mask.shape)], mask) > 0.5

    def recall(self, source: int, target: int, count: int) -> list[Memory]:
        """Return up to `count` memories for finding it in a key frame: that of the source, then the nearest ones.

        If it has left, these are of its last sightings: an arm that reaches back in is nothing like its first outline.
        """
        others = sorted(
            self.memories.keys() - {source, target}, key=lambda position: (abs(position - target), position)
        )
        nearest = [source, *others] if source in self.logits else others
        return [self.memories[position]() for position in nearest[:count] if position in self.memories]

    def remove(self, position: int) -> None:
        """Take it out of a key frame."""
        self.forget(lambda other: other == position)

    def keep_until(self, position: int) -> None:
        """Take it out of the later key frames."""
        self.forget(lambda other: other > position)

    def forget(self, is_needless: Callable[[int], bool]) -> None:
        """Remove what it has at some positions."""
        self.logits = {n: logits for n, logits in self.logits.items() if not is_needless(n)}
        self.memories = {n: memory for n, memory in self.memories.items() if not is_needless(n)}
        self._maps = {n: pair for n, pair in self._maps.items() if n in self.logits}

    def leave_behind(self, position: int, is_passed: Callable[[int], bool]) -> None:
        """Forget the frames that tracking has passed on its way to a position, except a lost object's last sighting."""
        last = min(self.memories, key=lambda other: abs(other - position), default=None)
        sighting = {} if last is None else {last: self.memories[last]}
        self.forget(is_passed)
        if not self.logits:
            self.memories = sighting


def unite(maps: Iterable[Probability], shape: tuple[int, int]) -> Probability:
    """Return the map of several objects. It is a sum, so that no seam shows where they touch."""
    total = np.zeros(shape, np.float32)
    for values in maps:
        total += values
    return np.minimum(total, 1, out=total)
