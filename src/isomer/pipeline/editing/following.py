"""Follow a flaw from its corrected frame to the next ones, in a close-up of its own, for as long as it lasts."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from isomer.flow import DISFlow
from isomer.flow.cuts import is_repeated
from isomer.flow.shot import Shot
from isomer.flow.warp import carry_map
from isomer.masks import Logits, Mask
from isomer.objects.geometry import coverage, depth_in, draw_box
from isomer.objects.tracking.close_up import CERTAIN, CloseUp, Sought
from isomer.pipeline.editing.color_evidence import ColorModel
from isomer.pipeline.editing.object_tracker import ReadMask
from isomer.pipeline.editing.parts import RIM, grow, place_square, select_touching
from isomer.runtime.networks.sam2 import SIDE, SMALL_SIDE, Memory, Sam2

_MIN_VIEW = 0.22  # side of the smallest close-up, as a fraction of the frame's diagonal
_LARGE_VIEW = 0.5  # the same, from which on SAM 2 gets more pixels
_MIN_DEPTH = 0.025  # half the thickness of a flaw, as a fraction of its close-up, below which it gets them too
_REACH = 0.02  # how far a flaw may spread from one frame to the next, as a fraction of the frame's diagonal
_THING_WEIGHT = 0.3  # of the logits of the flaw as a thing, beside those of the corrected object
_SURE = 1.0  # evidence in the core of a flaw, as a logit
_RECOGNIZED = 2.5  # mean logit of the thing from which on a flaw is the one that the user has marked
_MIN_SHARE = 0.3  # of a flaw that has to be its core, and that has to lie where it was expected
_MIN_GROWTH, _MAX_GROWTH = 0.1, 4.0  # area of a flaw, as a multiple of that in the corrected frame or the last
_MIN_AREA = 40  # pixels from which on a flaw counts, however large it was there
_PATIENCE = 3  # frames in a row without the flaw, or without recognizing it, at which it has ended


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
    """

    def __init__(self, sam: Sam2, shot: Shot, start: int, flaw: Mask, corrected: Mask, adds: bool) -> None:
        self._sam, self._shot, self._start, self._flaw, self._adds = sam, shot, start, flaw, adds
        self._diagonal, self._area = math.hypot(*flaw.shape), int(np.count_nonzero(flaw))
        window = place_square(flaw, _MIN_VIEW)
        view = max(window[2] * flaw.shape[1], window[3] * flaw.shape[0])
        is_thin = depth_in(flaw).max() < _MIN_DEPTH * view
        self._side = SIDE if is_thin or view > _LARGE_VIEW * self._diagonal else SMALL_SIDE
        self._colors = ColorModel(shot.image(start), [flaw], draw_box(window, flaw.shape) & (corrected != adds))
        # About something apart from it, the object tells nothing.
        is_attached = (corrected & ~flaw & grow(flaw, _REACH * self._diagonal)).any()
        close_up = self._look(start, flaw)
        self._first = _Memories(_memorize(close_up, flaw), _memorize(close_up, corrected) if is_attached else None)

    def follow(self, positions: range, read_mask: ReadMask, is_patient: bool) -> Iterator[tuple[int, Mask]]:
        """Yield the position and the flaw of each frame, which may be empty.

        Args:
            positions: The frames in order, from the neighbor of the corrected one outward.
            read_mask: Returns the stored mask at a position.
            is_patient: Whether to go on to the last position, even if the flaw seems to have ended.
        """
        dis, image = DISFlow("fast", short_side=256), self._shot.image(self._start)
        place, flaw, recent = self._flaw, self._flaw, _Memories()
        misses = doubts = 0
        for position in positions:
            last_image, image, stored = image, self._shot.image(position), read_mask(position)
            if not is_repeated(last_image, image):
                carried = carry_map(place.astype(np.float32), dis.estimate(image, last_image)) > 0.5
                place = carried if carried.any() else place
                close_up = self._look(position, place)
                thing, evidence = self._weigh(close_up, place, stored, recent)
                flaw = self._find(evidence, self._colors.weigh(image, place.shape), place, stored)
                is_recognized = flaw.any() and thing[flaw].mean() > _RECOGNIZED
                misses = 0 if flaw.any() else misses + 1
                doubts = 0 if is_recognized else doubts + int(flaw.any())
                if max(misses, doubts) >= _PATIENCE and not is_patient:
                    return
                if flaw.any():
                    # The stored mask may have a part of the thing by now, which it may lose again.
                    place = flaw | ((thing > _RECOGNIZED) & grow(place, RIM))
                    recent = recent._replace(thing=_memorize(close_up, place, self._first.thing))
                if self._first.corrected:
                    recent = recent._replace(corrected=_memorize(close_up, stored ^ flaw, self._first.corrected))
            yield position, flaw & (stored != self._adds)

    def _weigh(self, close_up: CloseUp, place: Mask, stored: Mask, recent: _Memories) -> tuple[Logits, Logits]:
        """Return SAM 2's logits of the flaw as a thing, and all its evidence that a pixel is wrong."""
        expected = place, stored | place if self._adds else stored & ~place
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
        return thing, np.where(draw_box(close_up.window, place.shape), wrong + _THING_WEIGHT * thing, nothing)

    def _find(self, logits: Logits, colors: Logits, place: Mask, stored: Mask) -> Mask:
        """Return the flaw of a frame, given the evidence and where it is expected; nothing if that is in doubt."""
        evidence, near = logits + colors, grow(place, RIM)
        differs = (evidence > 0) & (stored != self._adds)
        touching = select_touching(differs, near, stored & ~differs, rim=1)
        flaw = touching & grow(place, _REACH * self._diagonal)
        area, core = np.count_nonzero(flaw), np.count_nonzero(flaw & (evidence > _SURE))
        is_sure = core >= max(min(_MIN_GROWTH * self._area, _MIN_AREA), _MIN_SHARE * area) and colors[flaw].mean() > 0
        max_area = _MAX_GROWTH * max(self._area, int(place.sum()))
        has_spread = coverage(near, touching) < _MIN_SHARE or area > max_area
        return flaw if is_sure and not has_spread else np.zeros_like(flaw)

    def _look(self, position: int, place: Mask) -> CloseUp:
        return CloseUp(self._sam, self._shot.image(position), place_square(place, _MIN_VIEW), place.shape, self._side)


def _memorize(close_up: CloseUp, mask: Mask, first: Memory | None = None) -> Memory:
    return close_up.memorize(np.where(mask, CERTAIN, -CERTAIN).astype(np.float32), first)
