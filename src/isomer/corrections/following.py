"""Follow a flaw from its corrected frame to the next ones, in a close-up of its own, for as long as it lasts."""

import math
from collections.abc import Callable, Iterator
from typing import NamedTuple

import numpy as np

from isomer.corrections.color_evidence import ColorModel
from isomer.corrections.parts import RIM, grow, select_touching, surround
from isomer.corrections.rigid_shape import RigidShape
from isomer.flow import DISFlow, Flow
from isomer.flow.cuts import is_repeated
from isomer.flow.shot import Shot
from isomer.flow.warp import carry_map
from isomer.masks import Logits, Mask, Probability, iou
from isomer.objects.geometry import coverage, depth_in, draw_box
from isomer.objects.tracking.close_up import CERTAIN, CloseUp, Sought
from isomer.runtime.networks.sam2 import SMALL_SIDE, Memory, Sam2

_MARGIN = 10  # around a flaw in its close-up, as a multiple of half its thickness; so a thin one gets more pixels
_MARGINS = 0.05, 0.1  # its limits, as fractions of the frame's diagonal
_REACH = 0.02  # how far a flaw may spread from one frame to the next, as a fraction of the frame's diagonal
_THING_WEIGHT = 0.3  # of the logits of the flaw as a thing, beside those of the corrected object
_SURE = 1.0  # evidence in the core of a flaw, as a logit
_RECOGNIZED = 2.5  # mean logit of the thing from which on a flaw is the one that the user has marked
_MIN_SHARE = 0.3  # of a flaw that has to be its core, and that has to lie where it was expected
_MIN_GROWTH, _MAX_GROWTH = 0.1, 4.0  # area of a flaw, as a multiple of that in the corrected frame or the last
_MIN_AREA = 40  # pixels from which on a flaw counts, however large it was there
_SAME_SHAPE = 0.5  # IoU with the thing from which on a stroke keeps its shape
_PATIENCE = 3  # frames in a row without the flaw, or without recognizing it, at which it has ended


class StoredFrame(NamedTuple):
    """A frame before a correction."""

    mask: Mask
    changeable: Mask  # pixels that can be part of the flaw
    corrected: Mask  # pixels that earlier corrections have changed


class _Memories(NamedTuple):
    """What SAM 2 remembers of a frame, if anything."""

    thing: Memory | None = None  # the flaw itself
    corrected: Memory | None = None  # the object around it


class FlawFollower:
    """Finds a flaw again where the flow takes it. Only what differs from the stored mask with its sign counts.

    There are three witnesses: SAM 2 tracks the corrected object, and the flaw as a thing of its own, and colors sharpen
    both. The object tells best what is wrong. But only the thing tells whether that is still what the user has marked.

    Args:
        sam: The network.
        shot: The frames.
        start: Position of the corrected frame.
        flaw: Its changed pixels, of the shot's `map_shape`.
        corrected: Its mask after the correction.
        adds: Whether these pixels were added, and not removed.
        is_stroke: Whether the user has painted them. Then they keep their shape, for as long as the thing does.
    """

    def __init__(
        self, sam: Sam2, shot: Shot, start: int, flaw: Mask, corrected: Mask, adds: bool, is_stroke: bool
    ) -> None:
        self._sam, self._shot, self._start, self._flaw, self._adds = sam, shot, start, flaw, adds
        self._keeps_shape = adds and is_stroke
        self._diagonal, self._area = math.hypot(*flaw.shape), int(np.count_nonzero(flaw))
        self._margin = np.clip(_MARGIN * depth_in(flaw).max(), *np.multiply(_MARGINS, self._diagonal))
        close_up = self._look(start, flaw)
        others = draw_box(close_up.window, flaw.shape) & (corrected != adds)
        self._colors = ColorModel(shot.image(start), [flaw], others)
        # About something apart from it, the object tells nothing.
        is_attached = (corrected & ~flaw & grow(flaw, _REACH * self._diagonal)).any()
        self._first = _Memories(_memorize(close_up, flaw), _memorize(close_up, corrected) if is_attached else None)

    def follow(
        self, positions: range, read_stored: Callable[[int], StoredFrame], is_patient: bool
    ) -> Iterator[tuple[int, Mask, Probability | None]]:
        """Yield the position of each frame, its flaw, which may be empty, and the painted shape if the flaw has that.

        Args:
            positions: The frames in order, from the neighbor of the corrected one outward.
            read_stored: Returns the frame at a position.
            is_patient: Whether to go on to the last position, even if the flaw seems to have ended.
        """
        dis, image = DISFlow("fast", short_side=256), self._shot.image(self._start)
        rigid = RigidShape(image, self._flaw, round(_REACH * self._diagonal)) if self._keeps_shape else None
        marked = place = flaw = self._flaw
        recent, misses, doubts, shape = _Memories(), 0, 0, None
        for position in positions:
            last_image, image, stored = image, self._shot.image(position), read_stored(position)
            if not is_repeated(last_image, image):
                flow = dis.estimate(image, last_image)
                marked, place = _carry(marked, flow), _carry(place, flow)
                close_up = self._look(position, place)
                thing, evidence = self._weigh(close_up, place, stored, recent)
                shape = rigid.find(image) if rigid else None
                if shape is not None and iou(shape > 0.5, thing > 0) > _SAME_SHAPE:
                    place = shape > 0.5
                    found = place & select_touching(place & stored.changeable, place, stored.mask, rim=1).any()
                else:
                    shape, found = None, self._find(evidence, self._colors.weigh(image, place.shape), place, stored)
                flaw = found | self._sweep(marked & (evidence > 0), stored)
                is_recognized = found.any() and (shape is not None or thing[found].mean() > _RECOGNIZED)
                misses = 0 if flaw.any() else misses + 1
                doubts = 0 if is_recognized else doubts + int((found & (stored.mask != self._adds)).any())
                if max(misses, doubts) >= _PATIENCE and not is_patient:
                    return
                if found.any():
                    # The stored mask may have a part of the thing by now, which it may lose again.
                    place = found | ((thing > _RECOGNIZED) & grow(place, RIM))
                    recent = recent._replace(thing=_memorize(close_up, place, self._first.thing))
                if self._first.corrected:
                    corrected = stored.mask | found if self._adds else stored.mask & ~found
                    recent = recent._replace(corrected=_memorize(close_up, corrected, self._first.corrected))
            yield position, flaw, shape if flaw.any() else None

    def _weigh(self, close_up: CloseUp, place: Mask, stored: StoredFrame, recent: _Memories) -> tuple[Logits, Logits]:
        """Return SAM 2's logits of the flaw as a thing, and all its evidence that a pixel is wrong."""
        expected = place, stored.mask | place if self._adds else stored.mask & ~place
        sought = [
            Sought([first], [last] if last else [], mask)
            for first, last, mask in zip(self._first, recent, expected, strict=True)
            if first
        ]
        found, nothing = close_up.find_all(sought), np.full(place.shape, -CERTAIN, np.float32)
        thing = found[0].logits if found[0] else nothing
        if len(found) == 1:
            return thing, thing
        if found[1] is None:
            return thing, nothing
        wrong = found[1].logits if self._adds else -found[1].logits
        evidence = np.where(draw_box(close_up.window, place.shape), wrong + _THING_WEIGHT * thing, nothing)
        # In the object, SAM 2 overlooks the thin things that users add. Only the marked thing takes a correction back.
        return thing, np.where(stored.corrected, np.minimum(evidence, thing), evidence)

    def _find(self, logits: Logits, colors: Logits, place: Mask, stored: StoredFrame) -> Mask:
        """Return the flaw of a frame, given the evidence and where it is expected; nothing if that is in doubt."""
        evidence, near = logits + colors, grow(place, RIM)
        differs = (evidence > 0) & stored.changeable
        touching = select_touching(differs, near, stored.mask & ~differs, rim=1)
        flaw = touching & grow(place, _REACH * self._diagonal)
        area, core = np.count_nonzero(flaw), np.count_nonzero(flaw & (evidence > _SURE))
        is_sure = core >= max(min(_MIN_GROWTH * self._area, _MIN_AREA), _MIN_SHARE * area) and colors[flaw].mean() > 0
        max_area = _MAX_GROWTH * max(self._area, int(place.sum()))
        has_spread = coverage(near, touching) < _MIN_SHARE or area > max_area
        return flaw if is_sure and not has_spread else np.zeros_like(flaw)

    def _sweep(self, background: Mask, stored: StoredFrame) -> Mask:
        """Return the background of a removal if it has faint specks, which are too small to be found as a flaw."""
        apart = background & ~grow(stored.mask, 2 * RIM)
        return apart & (not self._adds and (apart & stored.changeable).any())

    def _look(self, position: int, place: Mask) -> CloseUp:
        return CloseUp(
            self._sam, self._shot.image(position), surround(place, float(self._margin)), place.shape, SMALL_SIDE
        )


def _carry(mask: Mask, flow: Flow) -> Mask:
    carried = carry_map(mask.astype(np.float32), flow) > 0.5
    return carried if carried.any() else mask


def _memorize(close_up: CloseUp, mask: Mask, first: Memory | None = None) -> Memory:
    return close_up.memorize(np.where(mask, CERTAIN, -CERTAIN).astype(np.float32), first)
