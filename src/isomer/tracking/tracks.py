"""What the passes hand to each other: tracks, key frames, and the intervals between these."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from isomer.tracking.references import Reference


@dataclass(eq=False)
class Track:
    """One object that is followed through a shot. It no longer changes once an interval has it.

    Attributes:
        examples: References that show it well, and help to find it in every frame.
        is_main: Whether it belongs to the main mask. Other tracks only divide that mask, or lie beside it.
        is_held: Whether it is all that the main objects hold, which then is main too.
        is_part: Whether it was divided from the main mask, and so adds no pixel to any mask.
        name: What the detector calls it.
        frames: Positions of the frames in which it may be; None for all.
        holder: The object that holds, wears or rides it.
        id: Its ID, or 0 if it has none.
    """

    examples: Sequence[Reference]
    is_main: bool = False
    is_held: bool = False
    is_part: bool = False
    name: str | None = None
    frames: range | None = None
    holder: Track | None = None
    id: int = 0


class Anchor(NamedTuple):
    """The objects in an anchor.

    Attributes:
        agreed: The mask on which the anchors agree. It is empty if only prompts tell the objects.
        objects: The single objects, if there are prompts or IDs. One that is not visible has an empty mask.
    """

    agreed: Reference
    objects: Mapping[Track, Reference] = {}

    @property
    def position(self) -> int:
        """Position of the frame."""
        return self.agreed.position

    @property
    def is_empty(self) -> bool:
        """Whether it shows no object."""
        return not any(reference.is_visible for reference in (self.agreed, *self.objects.values()))


class Interval(NamedTuple):
    """The frames from an anchor to the next, without that. If both are the same, it is the last frame of a shot.

    Attributes:
        first: The one anchor.
        last: The other.
        trusted: The most trusted masks of the anchors around it, the best first.
    """

    first: Anchor
    last: Anchor
    trusted: Sequence[Reference] = ()

    @property
    def positions(self) -> range:
        """Positions of its frames."""
        return range(self.first.position, max(self.last.position, self.first.position + 1))


class RunPass(Protocol):
    """Applies a function to some items, perhaps side by side, and returns the results in order."""

    def __call__[Item, Result](self, function: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
        """Run one pass."""


def run_in_turn[Item, Result](function: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    """Run a pass in this thread."""
    return list(map(function, items))
