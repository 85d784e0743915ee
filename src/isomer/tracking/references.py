"""References, which show an object in one frame, and the one way to find it in another frame from them."""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import cycle, islice
from typing import Self
from weakref import WeakKeyDictionary

import numpy as np

from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import FrameWindow
from isomer.masks import Logits, Mask
from isomer.objects.geometry import Box
from isomer.runtime.networks.sam2 import SIDE, Memory, Sam2
from isomer.system.once import Once, RecentValues
from isomer.system.prefetch import check_stop
from isomer.tracking.close_up import CERTAIN, CloseUp, Sought, place_window

_KEPT_PIXELS = 48 * SIDE**2  # of the close-ups whose features are kept, 150 MB; others are computed again
_MAX_CLOSE_UPS = 3  # that one search reads, each wider than the last
_MIN_USUAL_LOGIT = 2.0  # median within the mask of a vote, to which a weaker one is raised before SAM 2 reads it


@dataclass(frozen=True, eq=False)
class Reference:
    """An object in one frame, as a vote, a prompt or SAM 2 shows it. It is plain data, without pixels.

    Attributes:
        position: Position of the frame.
        window: Part of the frame that SAM 2 reads.
        logits: Logits of the object in the whole frame, float32 [h, w].
        trust: How well SAM 2 and the vote agree in this frame, from 0 to 1.
        is_vote: Whether SAM 2 reads its probabilities, and not its mask. So a doubtful part of a vote counts less.
    """

    position: int
    window: Box
    logits: Logits
    trust: float = 0.0
    is_vote: bool = False

    @property
    def mask(self) -> Mask:
        """Pixels of the object."""
        return self.logits > 0

    @cached_property
    def is_visible(self) -> bool:
        """Whether the frame shows the object."""
        return bool(self.logits.max() > 0)

    @classmethod
    def from_mask(cls, position: int, window: Box, mask: Mask) -> Self:
        """Return a reference that is certain of each pixel."""
        return cls(position, window, np.where(mask, CERTAIN, -CERTAIN))


class Finder:
    """Runs SAM 2 on the frames of one shot, from any thread. It keeps only what it can compute again.

    Args:
        frames: The frames.
        sam: The network.
        side: Side in pixels of the close-ups that it reads.
        position: Position of any frame, for its size.

    Attributes:
        shape: Height and width of all logits.
    """

    def __init__(self, frames: FrameWindow, sam: Sam2, side: int = SIDE, position: int = 0) -> None:
        self.frames, self.sam, self.side = frames, sam, side
        self.shape = frames.map_shape(position)
        self._close_ups = RecentValues[CloseUp](max(_KEPT_PIXELS // side**2, 1))
        self._memories = WeakKeyDictionary[Reference, Once[Memory]]()

    def move_to(self, frames: FrameWindow) -> Self:
        """Return a finder for later frames of the same shot, with all that this one has computed."""
        other = copy(self)
        other.frames = frames
        return other

    def find(self, guess: Reference, references: Sequence[Reference], count: int) -> Reference:
        """Return a frame with what some references have in common.

        Args:
            guess: The frame, with the part that SAM 2 reads first. Its mask, if any, selects one of the answers.
            references: Frames that show the object, the best first. Those with an empty mask are left out.
            count: Number of references that SAM 2 gets. Fewer are repeated, as each number compiles a network.
        """
        check_stop()
        found = self.create_empty(guess.position, guess.window)
        usable = (reference for reference in references if reference.is_visible)
        memories = [self.recall(reference) for reference in islice(cycle(usable), count)]
        if not memories or is_blank(self.frames.frame(guess.position).decoded):
            return found

        # SAM 2 rates its answers nearly alike, so without a guess chance would choose, and anew in each frame.
        sought = Sought(memories, expected=guess.mask, takes_median=not guess.is_visible)

        # A poor guess must not cut the object off, so the part grows while the object reaches its border.
        window = guess.window
        for _ in range(_MAX_CLOSE_UPS):
            close_up = self.read_close_up(guess.position, window)
            [proposal] = close_up.find_all([sought])
            if not proposal:
                break
            found = replace(guess, window=window, logits=proposal.logits)
            if not close_up.cuts_off(found.mask):
                break
            window = place_window(found.mask | guess.mask)
        return found

    def create_empty(self, position: int, window: Box) -> Reference:
        """Return a frame that does not show the object."""
        return Reference(position, window, np.broadcast_to(-CERTAIN, self.shape))

    def read_close_up(self, position: int, window: Box) -> CloseUp:
        """Return a part of a frame with its features."""

        def encode() -> CloseUp:
            return CloseUp(self.sam, self.frames.image(position), window, self.shape, self.side)

        return self._close_ups.get((position, window), encode)

    def recall(self, reference: Reference) -> Memory:
        """Return SAM 2's memory of a reference, which is kept for as long as that is."""

        def memorize() -> Memory:
            close_up = self.read_close_up(reference.position, reference.window)
            if reference.is_vote:
                return close_up.memorize(_strengthen(reference), keeps_doubt=True)
            return close_up.memorize(np.where(reference.mask, CERTAIN, -CERTAIN))

        return self._memories.setdefault(reference, Once()).get(memorize)


def _strengthen(vote: Reference) -> Logits:
    """Return the logits of a vote, raised if most of it is doubtful: SAM 2 would take a sure scrap for its subject."""
    usual = float(np.median(vote.logits[vote.mask]))
    return vote.logits * max(_MIN_USUAL_LOGIT / usual, 1)
