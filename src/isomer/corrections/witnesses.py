"""The evidence that a pixel of some frame belongs to a flaw which the user has marked in another.

SAM 2 tracks the corrected object, and the flaw as a thing of its own. The object tells best what is wrong, but only the
thing tells whether that is still what was marked. Pixels that look as they did in a corrected frame are a witness too.
"""

import math
from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.corrections.color_evidence import ColorModel
from isomer.corrections.parts import RIM, grow, surround
from isomer.flow.shot import Shot
from isomer.masks import Logits, Mask, Probability, find_window, iou, label_mask
from isomer.media.images.resize import downscale
from isomer.objects.geometry import coverage, depth_in, draw_box
from isomer.runtime.networks.sam2 import SMALL_SIDE, Memory, Sam2
from isomer.tracking.close_up import CERTAIN, CloseUp, Sought

REACH = 0.02
"""How far a flaw may spread from one frame to the next, as a fraction of the frame's diagonal."""

_MARGIN = 10  # around a flaw in its close-up, as a multiple of half its thickness; so a thin one gets more pixels
_MARGINS = 0.05, 0.1  # its limits, as fractions of the frame's diagonal
_THING_WEIGHT = 0.3  # of the logits of the flaw as a thing, beside those of the corrected object
_SAME_FLAW = 0.3  # IoU from which on two marks mean one flaw
_MIN_CONTACT = 0.25  # of an added part with its object, as a fraction of that in the marked frame
_RESTING = 0.25, 0.5  # fractions of a flaw's edges that look as before, between which it begins to be at rest
_SAME, _CHANGED = 4, 12  # levels of a color up to which a pixel looks as before, and from which on it does not


class Memories(NamedTuple):
    """What SAM 2 remembers of a frame, if anything."""

    thing: Memory | None = None  # the flaw itself
    corrected: Memory | None = None  # the object around it


class Mark:
    """A flaw in the frame in which the user has corrected it.

    Args:
        sam: The network.
        shot: The frames.
        position: Position of the frame.
        flaw: Its changed pixels, of the shot's `map_shape`.
        automatic: Its mask before all corrections.
        corrected: Its mask after this one.
        adds: Whether these pixels were added, and not removed.
    """

    def __init__(
        self, sam: Sam2, shot: Shot, position: int, flaw: Mask, automatic: Mask, corrected: Mask, adds: bool
    ) -> None:
        self._sam, self.shot, self.position, self.flaw, self.adds = sam, shot, position, flaw, adds
        self.diagonal = math.hypot(*flaw.shape)
        self._margin = float(np.clip(_MARGIN * depth_in(flaw).max(), *np.multiply(_MARGINS, self.diagonal)))
        self.image, self.close_up = self.read_image(position), self.look(position, flaw)
        contrast = opencv.morphology(self.image, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8)).max(2)
        self._edges = np.square(contrast + np.float32(1)) * grow(flaw, RIM)
        self._left_alone = draw_box(self.close_up.window, flaw.shape) & (corrected != adds)
        self.colors = ColorModel(self.image, [flaw], self._left_alone & (automatic != adds))
        self._contact = _measure_contact(flaw, corrected)
        # About something apart from it, the object tells nothing.
        is_attached = (corrected & ~flaw & grow(flaw, REACH * self.diagonal)).any()
        self.memories = Memories(
            memorize(self.close_up, flaw), memorize(self.close_up, corrected) if is_attached else None
        )

    def read_image(self, position: int) -> NDArray[np.uint8]:
        """Return the RGB image of a frame at the size of the masks."""
        height, width = self.flaw.shape
        return downscale(self.shot.image(position), (width, height))

    def look(self, position: int, place: Mask) -> CloseUp:
        """Return the close-up of a frame for the flaw at some place."""
        return CloseUp(self._sam, self.shot.image(position), surround(place, self._margin), place.shape, SMALL_SIDE)

    def find_at_rest(self, image: NDArray[np.uint8]) -> Probability:
        """Return how surely each marked pixel still shows the same in another image."""
        return self._compare(self.flaw, image)

    def find_kept(self, image: NDArray[np.uint8]) -> Mask:
        """Return the pixels that a removal has left beside it, and that still show the same in another image."""
        return self._compare(self._left_alone & (not self.adds), image) > 0.5

    def _compare(self, pixels: Mask, image: NDArray[np.uint8]) -> Probability:
        # A plain wall looks the same after the thing has left it, so the edges decide whether it rests.
        resting = compare_pixels(self._edges, self.image, image).sum() / self._edges.sum()
        belief = pixels * np.float32(np.interp(resting, _RESTING, (0, 1)))
        return compare_pixels(belief, self.image, image)

    def find_detached(self, added: Mask, mask: Mask, is_sure: Mask) -> Mask:
        """Return the unsure regions of an added part that have come off a frame's mask, unlike the marked part.

        These are background that was marked with the part, and has stayed behind.
        """
        detached = np.zeros_like(added)
        count, regions = label_mask(added)
        for region in (regions == number for number in range(1, count)):
            if (_measure_contact(region, mask) < _MIN_CONTACT * self._contact).all() and is_sure[region].mean() < 0.5:
                detached |= region
        return detached

    def is_same_flaw(self, other: Mark) -> bool:
        """Return whether SAM 2 finds this flaw where another one is marked."""
        assert self.memories.thing
        [found] = other.close_up.find_all([Sought([self.memories.thing], expected=other.flaw)])
        return found is not None and iou(found.logits > 0, other.flaw) > _SAME_FLAW


def weigh(
    close_up: CloseUp, mark: Mark, others: Sequence[Memories], place: Mask, stored: Mask
) -> tuple[Logits, Logits]:
    """Return SAM 2's logits of a flaw as a thing, and all its evidence that a pixel is wrong.

    Args:
        close_up: The frame.
        mark: The flaw.
        others: Further frames that show it, the nearest first.
        place: Where it is expected.
        stored: The frame's mask before the correction.
    """
    expected = place, stored | place if mark.adds else stored & ~place
    sought = [
        Sought([first], [memory for memory in rest if memory], mask)
        for mask, first, *rest in zip(expected, mark.memories, *others, strict=True)
        if first
    ]
    found, nothing = close_up.find_all(sought), np.full(place.shape, -CERTAIN, np.float32)
    thing = found[0].logits if found[0] else nothing
    if len(found) == 1:
        return thing, thing
    if found[1] is None:
        return thing, nothing
    wrong = found[1].logits if mark.adds else -found[1].logits
    return thing, np.where(draw_box(close_up.window, place.shape), wrong + _THING_WEIGHT * thing, nothing)


def _measure_contact(part: Mask, mask: Mask) -> NDArray[np.float64]:
    """Return how much of a part's surroundings a mask has, in pixels and as a fraction."""
    around = grow(part, RIM) & ~part
    return np.array([np.count_nonzero(around & mask), coverage(mask, around)])


def compare_pixels(belief: Probability, image: NDArray[np.uint8], other: NDArray[np.uint8]) -> Probability:
    """Return a map that is lowered wherever two RGB images of its size differ."""
    lowered = np.zeros_like(belief)
    if belief.any():
        part = find_window(belief > 0, 1)
        change = cv2.blur(cv2.absdiff(image[part], other[part]).max(2), (3, 3))
        lowered[part] = belief[part] * np.interp(change, (_SAME, _CHANGED), (1, 0))
    return lowered


def memorize(close_up: CloseUp, mask: Mask, first: Memory | None = None) -> Memory:
    """Return SAM 2's memory of a mask; that of the `first` frame saves time."""
    return close_up.memorize(np.where(mask, CERTAIN, -CERTAIN).astype(np.float32), first)
