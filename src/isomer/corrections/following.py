"""Follow a flaw from its corrected frame to the next ones, in a close-up of its own, for as long as it lasts.

A frame in which the flaw is in doubt waits for the next one that has it. Then it is judged again, from both sides.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.corrections.parts import RIM, find_holes, grow, select_touching
from isomer.corrections.rigid_shape import RigidShape
from isomer.corrections.witnesses import REACH, Mark, Memories, compare_pixels, memorize, weigh
from isomer.flow import DISFlow
from isomer.flow.cuts import is_repeated
from isomer.flow.warp import locate_sources, look_up
from isomer.masks import Logits, Mask, Probability, iou, touched_regions
from isomer.objects.geometry import coverage, remove_thin
from isomer.tracking.close_up import CloseUp

_MAX_DENIAL = 4.0  # logit up to which SAM 2 counts against a pixel that has not changed
_MARK_WEIGHT, _BEFORE_WEIGHT, _AFTER_WEIGHT = 3.0, 2.0, 3.0  # logits for looking as in these corrected frames
_SURE = 1.0  # evidence in the core of a flaw, as a logit
_RECOGNIZED = 2.5  # mean logit of the thing from which on a flaw is the one that the user has marked
_FIRM = 3.0  # certainty of the tracker, as a logit, beyond which it may count against a flaw
_MIN_SHARE = 0.3  # of a flaw that has to be its core, and that has to lie where it was expected
_MIN_MENDED = 0.7  # fraction of the expected flaw that a frame has to mend, or else it is in doubt
_MIN_GROWTH, _MAX_GROWTH = 0.1, 4.0  # area of a flaw, as a multiple of that in the corrected frame or the last
_MIN_AREA = 40  # pixels from which on a flaw counts, however large it was there
_MIN_VISIBLE = 9  # pixels of a flaw from which on mending it can be seen
_SAME_SHAPE = 0.5  # IoU with the thing from which on a stroke keeps its shape
_UNDONE = 0.7  # IoU with what earlier corrections have changed at its place, from which on a mark takes that back
_MAX_DOUBTS = 3  # frames in a row with a flaw that is not recognized, at which it has ended
_PATIENCE = 5  # frames in a row without the flaw at which it has ended
_MAX_WAITING = 24  # frames in doubt that are kept, if following goes on regardless


class StoredFrame(NamedTuple):
    """A frame before a correction."""

    mask: Mask
    changeable: Mask  # pixels that can be part of the flaw
    conspicuous: Mask  # those of them whose change would be seen
    corrected: Mask  # pixels that earlier corrections have changed
    certainty: Logits  # of the tracker, that a pixel is right as it is

    def find_corrected(self, place: Mask) -> Mask:
        """Return the regions at a place that earlier corrections have changed, and that can change back."""
        return touched_regions(self.corrected & self.changeable, place)


class Finding(NamedTuple):
    """The flaw in one frame."""

    position: int
    flaw: Mask  # empty if the frame does not have it
    shape: Probability | None  # the painted shape, if the flaw has that
    is_visible: bool  # whether mending it can be seen


class _Trail(NamedTuple):
    """What one frame tells the next one."""

    image: NDArray[np.uint8]
    place: Mask  # where the flaw is, or would be
    belief: Probability  # that a pixel shows what the last frame with the flaw had in it, or rightly beside it
    marked: Mask  # where the marked pixels have moved
    memories: Memories


@dataclass
class _Frame:
    """A frame with what is known of its flaw so far."""

    position: int
    stored: StoredFrame
    close_up: CloseUp
    arrival: _Trail  # from the frame before
    known: Logits  # evidence from pixels that look as in corrected frames
    flaw: Mask
    shape: Probability | None = None
    is_found: bool = False  # whether it has the flaw itself, however faint, and not only specks at its place
    mends: bool = False  # whether it has more of the flaw than faint specks
    is_recognized: bool = False
    is_guess: bool = False  # whether it mends what SAM 2 neither recognizes nor clearly finds wrong

    @property
    def is_visible(self) -> bool:
        """Whether mending its flaw can be seen."""
        return bool(np.count_nonzero(self.flaw & self.stored.conspicuous) >= _MIN_VISIBLE)

    @property
    def is_in_doubt(self) -> bool:
        """Whether it keeps much of what the frame before has lost."""
        expected = self.arrival.place & self.stored.changeable
        return bool(expected.any()) and coverage(grow(self.flaw, 1), expected) < _MIN_MENDED


class FlawFollower:
    """Finds a flaw again on one side of its frame. Only what differs from the stored mask with its sign counts.

    Args:
        mark: The flaw.
        read_stored: Returns the frame at a position.
        keeps_shape: Whether it is painted, and keeps its shape for as long as its thing does.
        partner: An earlier mark of the same flaw on this side. Up to there, the flaw cannot end.
        uncovers: Whether it takes from a cover. Then looks never overrule SAM 2: somebody alike may pass.
    """

    def __init__(
        self,
        mark: Mark,
        read_stored: Callable[[int], StoredFrame],
        keeps_shape: bool,
        partner: Mark | None,
        uncovers: bool,
    ) -> None:
        self._mark, self._read_stored, self._partner = mark, read_stored, partner
        self._uncovers = uncovers
        self._reach, self._area = REACH * mark.diagonal, int(np.count_nonzero(mark.flaw))
        self._rigid = RigidShape(mark.image, mark.flaw, round(self._reach)) if keeps_shape else None
        self._flow = DISFlow("fast", short_side=256)
        first = read_stored(mark.position)
        self._undoes = not uncovers and iou(first.find_corrected(mark.flaw), mark.flaw) > _UNDONE
        self._overruled = max(float(np.median(first.certainty[mark.flaw])), _FIRM)

    def follow(self, positions: range, is_patient: bool) -> Iterator[Finding]:
        """Yield the flaw of each frame.

        Args:
            positions: The frames in order, from the neighbor of the corrected one outward.
            is_patient: Whether to go on to the last position, even if the flaw seems to have ended.
        """
        mark, waiting = self._mark, list[_Frame]()
        trail = _Trail(mark.image, mark.flaw, mark.flaw.astype(np.float32), mark.flaw, Memories())
        last, misses, doubts, may_end = None, 0, 0, False
        for position in positions:
            if self._partner and position not in range(mark.position, self._partner.position, positions.step):
                self._partner = None
            may_end = not (is_patient or self._partner)
            if is_repeated(trail.image, image := mark.read_image(position)):
                frame = replace(last, position=position) if last else self._repeat_mark(position, trail)
            else:
                frame, trail = self._visit(position, self._carry(trail, image), was_gone=misses > 0, may_end=may_end)
                # Invisible traces do not count: they lie beside every outline, so following would never end.
                misses = 0 if frame.is_found or frame.is_visible else misses + 1
                doubts = 0 if frame.is_recognized else doubts + frame.mends
            if may_end and doubts >= _MAX_DOUBTS:  # it has gone over to something else, in all of these frames
                waiting = [earlier for earlier in waiting if earlier.is_recognized]
                break
            if may_end and misses >= _PATIENCE:
                break
            last = frame
            if frame.mends:
                self._look_back(waiting, trail)
            waiting.append(frame)
            waiting_count = int(frame.is_in_doubt) if frame.mends and not (may_end and doubts) else _MAX_WAITING
            while len(waiting) > waiting_count:
                yield _finish(waiting.pop(0))
        if may_end:  # no later frame has borne out a guess, which may be the ground that a tail has left
            waiting = list(takewhile(lambda frame: not frame.is_guess, waiting))
        yield from map(_finish, waiting)

    def _repeat_mark(self, position: int, trail: _Trail) -> _Frame:
        """Return a frame that shows the same as the marked one."""
        mark, known = self._mark, np.zeros_like(trail.belief)
        stored = self._read_stored(position)
        return _Frame(position, stored, mark.close_up, trail, known, mark.flaw, mends=True, is_recognized=True)

    def _carry(self, trail: _Trail, image: NDArray[np.uint8]) -> _Trail:
        """Return a trail as it lies in the next image."""
        sources = locate_sources(self._flow.estimate(image, trail.image), trail.place.shape)

        def move(mask: Mask) -> Mask:
            moved = look_up(mask.astype(np.float32), sources) > 0.5
            return moved if moved.any() else mask

        belief = compare_pixels(look_up(trail.belief, sources), look_up(trail.image, sources), image)
        return _Trail(image, move(trail.place), belief, move(trail.marked), trail.memories)

    def _visit(self, position: int, arrival: _Trail, was_gone: bool, may_end: bool) -> tuple[_Frame, _Trail]:
        """Return a frame as the marks and the frames before show it, and its trail.

        A flaw that `was_gone` and `may_end` comes back only if it is recognized. Anything else would come and go.
        """
        mark, partner, stored = self._mark, self._partner, self._read_stored(position)
        # Where no edge stops it, a removal would creep from a dark gap into the sleeve.
        stored = stored._replace(changeable=stored.changeable & ~mark.find_kept(arrival.image))
        at_rest = mark.find_at_rest(arrival.image)
        # The earlier mark may be on something that only looks alike, such as the other arm.
        if partner and (was_gone or (partner.flaw & grow(arrival.place, self._reach)).any()):
            at_rest = np.maximum(at_rest, partner.find_at_rest(arrival.image))
        if float(at_rest.sum()) > max(self._area / 2, 2 * float(arrival.belief[arrival.place].sum())):
            # Something has passed it, and taken the flow along.
            arrival = arrival._replace(place=at_rest > 0)
        place, close_up = arrival.place, mark.look(position, arrival.place)
        known = np.zeros_like(at_rest)
        if not self._uncovers:
            known += _MARK_WEIGHT * at_rest + _BEFORE_WEIGHT * arrival.belief
        frame = _Frame(position, stored, close_up, arrival, known, np.zeros_like(place))
        thing, evidence = self._weigh(frame, [arrival.memories, partner.memories if partner else Memories()], place)

        place = self._catch_up(place, thing) if coverage(arrival.belief > 0, place) < 0.5 else place
        shape = self._rigid.find(arrival.image) if self._rigid else None
        if shape is not None and iou(shape > 0.5, thing > 0) > _SAME_SHAPE:
            frame.shape, place = shape, shape > 0.5
            found = place & bool(select_touching(place & stored.changeable, place, stored.mask, rim=1).any())
        else:
            found = self._find(frame, evidence, place)
        mended = found & (stored.mask != mark.adds)
        if found.any():
            judged = mended if mended.any() else found  # the haze around a thing is not like it
            likeness = float(thing[judged].mean() + 2 * _MARK_WEIGHT * at_rest[judged].mean())
            likeness -= self._weigh_objection(stored, judged)
            frame.is_recognized = frame.shape is not None or likeness > _RECOGNIZED
        if was_gone and may_end and mended.any() and not frame.is_recognized:
            found = mended = np.zeros_like(found)
        frame.flaw, frame.mends = found | self._sweep(arrival.marked & (evidence > 0), stored), bool(mended.any())
        frame.is_found = bool(found.any())
        if frame.mends and not frame.is_recognized:
            frame.is_guess = float((evidence - known)[mended].mean()) < _RECOGNIZED

        trail, memories = arrival, arrival.memories
        if found.any():
            # The stored mask may have a part of the thing by now, which it may lose again.
            place = found | ((thing > _RECOGNIZED) & grow(place, RIM))
            memories = memories._replace(thing=memorize(close_up, place, mark.memories.thing))
            # The flaw may spread to what was right beside it.
            right = (stored.mask == mark.adds) & grow(place, self._reach)
            trail = trail._replace(belief=(place | right).astype(np.float32))
        if mark.memories.corrected:
            corrected = stored.mask | found if mark.adds else stored.mask & ~found
            memories = memories._replace(corrected=memorize(close_up, corrected, mark.memories.corrected))
        return frame, trail._replace(place=place, memories=memories)

    def _weigh_objection(self, stored: StoredFrame, flaw: Mask) -> float:
        """Return how much surer the tracker is of a flaw than of the marked one: this may be a twin of it."""
        excess = max(float(np.median(stored.certainty[flaw])) - self._overruled, 0)
        return excess / 2 if self._mark.adds else excess  # it misses whole arms without any doubt

    def _look_back(self, waiting: list[_Frame], trail: _Trail) -> None:
        """Add to the flaws of some frames what they have in common with the frames before and the one after them."""
        for frame in reversed(waiting):
            trail = self._carry(trail, frame.arrival.image)
            place = frame.arrival.place | trail.place
            if self._undoes:  # the earlier correction knows best where its mistake is
                frame.flaw = frame.flaw | frame.stored.find_corrected(grow(place, self._reach))
            if frame.shape is not None or coverage(frame.flaw | ~frame.stored.changeable, place) > _MIN_MENDED:
                continue
            if not self._uncovers:
                frame.known = frame.known + _AFTER_WEIGHT * trail.belief
            thing, evidence = self._weigh(frame, [trail.memories, waiting[0].arrival.memories], place)
            trail = trail._replace(place=self._catch_up(trail.place, thing))
            place = place | trail.place
            frame.flaw = frame.flaw | self._find(frame, evidence, place, is_between=True)
            if self._uncovers:
                continue

            # Whatever SAM 2 says, the flaw is there if both sides expect it, and if the frame has its colors.
            both = grow(frame.arrival.place, RIM) & grow(trail.place, RIM) & ~frame.stored.corrected
            has_colors = self._mark.colors.weigh(frame.arrival.image, place.shape) > 0
            frame.flaw |= remove_thin(both & has_colors & frame.stored.changeable, 3)

    def _catch_up(self, place: Mask, thing: Logits) -> Mask:
        """Return the marked thing if SAM 2 is sure of it near a place, which the flow alone may have left behind."""
        seen = touched_regions(thing > 0, grow(place, self._reach))
        is_same = self._area / 2 < np.count_nonzero(seen) < 2 * self._area and thing[seen].mean() > _RECOGNIZED
        return seen if is_same else place

    def _weigh(self, frame: _Frame, others: list[Memories], place: Mask) -> tuple[Logits, Logits]:
        """Return the logits of the flaw as a thing, and the evidence that a pixel is wrong."""
        thing, evidence = weigh(frame.close_up, self._mark, others, place, frame.stored.mask)
        evidence = np.where(frame.known > 0, np.maximum(evidence, -_MAX_DENIAL) + frame.known, evidence)
        # In the object, SAM 2 overlooks the thin things that users add. Only the marked thing takes a correction back.
        return thing, np.where(frame.stored.corrected, np.minimum(evidence, thing), evidence)

    def _find(self, frame: _Frame, logits: Logits, place: Mask, is_between: bool = False) -> Mask:
        """Return the flaw of a frame, given the evidence and where it is expected; nothing if that is in doubt."""
        colors = self._mark.colors.weigh(frame.arrival.image, place.shape)
        is_known = frame.known > _MAX_DENIAL
        colors[is_known] = colors[is_known].clip(0)  # half of a mug has the colors of the other half
        evidence, near, stored = logits + colors, grow(place, RIM), frame.stored
        differs = (evidence > 0) & stored.changeable
        touching = select_touching(differs, near, stored.mask & ~differs, rim=1)
        flaw = touching & grow(place, self._reach)
        if self._mark.adds:
            is_object = logits - frame.known > _RECOGNIZED
            flaw &= ~self._mark.find_detached(flaw, stored.mask | stored.corrected, is_object)
            flaw |= find_holes(flaw, stored.mask) & is_object  # a fold has colors that the marked frame may lack
        area, core = np.count_nonzero(flaw), np.count_nonzero(flaw & (evidence > _SURE))
        is_sure = core >= max(min(_MIN_GROWTH * self._area, _MIN_AREA), _MIN_SHARE * area) and colors[flaw].mean() > 0
        has_spread = coverage(near, touching) < _MIN_SHARE or area > _MAX_GROWTH * max(self._area, int(place.sum()))
        if is_sure and not has_spread:
            return flaw
        return flaw & (near if is_between else is_known)

    def _sweep(self, background: Mask, stored: StoredFrame) -> Mask:
        """Return the background of a removal if it has faint specks, which are too small to be found as a flaw."""
        apart = background & ~grow(stored.mask, 2 * RIM)
        return apart & (not self._mark.adds and (apart & stored.changeable).any())


def _finish(frame: _Frame) -> Finding:
    return Finding(frame.position, frame.flaw, frame.shape if frame.flaw.any() else None, frame.is_visible)
