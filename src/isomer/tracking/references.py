"""References, which show the objects in one frame, and the one way to find the objects in another frame from them."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import cycle, islice
from typing import Self

import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.masks import Logits, Mask
from isomer.objects.geometry import Box
from isomer.objects.tracking.close_up import CERTAIN, CloseUp, Sought, place_window
from isomer.runtime.networks.sam2 import Memory, Sam2
from isomer.system.prefetch import check_stop

_KEPT_FRAMES = 32  # frames whose features are kept, 3 MB each; those of a longer shot are computed again
_MAX_CLOSE_UPS = 3  # that one search reads, each wider than the last


@dataclass(frozen=True, eq=False)
class Reference:
    """The objects in one frame, as a vote or SAM 2 shows them. It is plain data, without pixels.

    Attributes:
        position: Position of the frame in its shot.
        window: Part of the frame that SAM 2 reads.
        logits: Logits of the objects in the whole frame, float32 [h, w].
        trust: How well SAM 2 and the vote agree in this frame, from 0 to 1.
    """

    position: int
    window: Box
    logits: Logits
    trust: float = 0.0

    @property
    def mask(self) -> Mask:
        """Pixels of the objects."""
        return self.logits > 0

    @classmethod
    def from_mask(cls, position: int, window: Box, mask: Mask) -> Self:
        """Return a reference that is certain of each pixel."""
        return cls(position, window, np.where(mask, CERTAIN, -CERTAIN))


class Finder:
    """Runs SAM 2 on the frames of one shot. It keeps only what it can compute again.

    Attributes:
        frames: The frames.
        shape: Height and width of all logits.
    """

    def __init__(self, frames: FrameWindow, sam: Sam2) -> None:
        self.frames, self.shape, self._sam = frames, frames.map_shape(0), sam
        self.read_close_up = lru_cache(_KEPT_FRAMES)(self._read_close_up)
        self._recall = lru_cache(_KEPT_FRAMES)(self._memorize)

    def find(self, guess: Reference, references: Sequence[Reference], count: int) -> Reference:
        """Return a frame with what some references have in common.

        Args:
            guess: The frame, with the part that SAM 2 reads first. Its mask selects one of SAM 2's three answers.
            references: Frames that show the objects, the best first. Those with an empty mask are left out.
            count: Number of references that SAM 2 gets. Fewer are repeated, as each number compiles a network.
        """
        check_stop()
        found = replace(guess, logits=np.full(self.shape, -CERTAIN, np.float32))
        usable = (reference for reference in references if reference.mask.any())
        memories = [self._recall(reference) for reference in islice(cycle(usable), count)]
        if not memories:
            return found

        # A poor guess must not cut the objects off, so the part grows while they reach its border.
        window = guess.window
        for _ in range(_MAX_CLOSE_UPS):
            close_up = self.read_close_up(guess.position, window)
            [proposal] = close_up.find_all([Sought(memories, expected=guess.mask)])
            if not proposal:
                break
            found = replace(guess, window=window, logits=proposal.logits)
            if not close_up.cuts_off(found.mask):
                break
            window = place_window(found.mask | guess.mask)
        return found

    def _read_close_up(self, position: int, window: Box) -> CloseUp:
        return CloseUp(self._sam, self.frames.image(position), window, self.shape)

    def _memorize(self, reference: Reference) -> Memory:
        close_up = self.read_close_up(reference.position, reference.window)
        return close_up.memorize(np.where(reference.mask, CERTAIN, -CERTAIN))
