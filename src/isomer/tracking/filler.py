"""Filling: the maps of the frames between two key frames, by the cheapest means that works.

That is the optical flow or, where it loses the objects, SAM 2 on a small close-up.
"""

from collections.abc import Collection, Hashable, Iterator, Mapping
from functools import partial
from itertools import pairwise

import numpy as np

from isomer.flow.cuts import is_repeated_frame
from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import Interpolator
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, to_probability
from isomer.objects.filling.filler import Detail, FilledFrame, PreviousFrame, fill_frame
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from isomer.runtime.networks.sam2 import Memory, Sam2
from isomer.system.once import Once
from isomer.system.prefetch import check_stop
from isomer.system.timing import timed
from isomer.tracking.close_up import CloseUp
from isomer.tracking.gaps import divide, measure_gap
from isomer.tracking.references import Reference
from isomer.tracking.scenery import is_scenery
from isomer.tracking.small_close_up import SmallCloseUp
from isomer.tracking.tracks import Track

_FLOW_WEIGHT = 1.2  # of the logits that the flow brings, where it is reliable; they have twice the resolution
_MAX_LOGIT = 4  # of those, so that they cannot outweigh what SAM 2 is sure of
_HAIR_CELL = 8  # side of a pixel of the map of hair, in those of the other maps


class KeyFrame:
    """Some objects in a frame in which SAM 2 has drawn them. Two intervals share it, and what they compute from it.

    Attributes:
        position: Position of the frame.
        references: The objects that are visible.
        united: Map of all of them. It is a sum, so that no seam shows where they touch.
        hair: Its coarse map of hair and fur; unknown until `read_hair`.
        drawn: The map with detail.
    """

    def __init__(self, position: int, references: Mapping[Track, Reference], shape: tuple[int, int]) -> None:
        self.position = position
        self.references = {track: reference for track, reference in references.items() if reference.is_visible}
        maps = (to_probability(reference.logits) for reference in self.references.values())
        self.united: Probability = np.minimum(sum(maps, np.zeros(shape, np.float32)), 1)
        self.hair: Probability = np.full([-(-side // _HAIR_CELL) for side in shape], UNKNOWN_HAIR / 255, np.float32)
        self.drawn = Once[Probability]()
        self._memories = Once[dict[Track, Memory]]()

    def limit_logits(self, track: Track) -> Logits:
        """Return an object's logits as the flow may carry them to another frame, also if it is not visible."""
        if track not in self.references:
            return np.full_like(self.united, -_MAX_LOGIT)
        return np.clip(self.references[track].logits, -_MAX_LOGIT, _MAX_LOGIT)

    def draw(self, frames: FrameWindow, detail: Detail) -> Probability:
        """Return the map of all objects, with detail."""
        if not self.references:
            return self.united
        return self.drawn.get(partial(detail.draw_key, frames, self.position, self.united))

    def read_hair(self, close_up: CloseUp | SmallCloseUp) -> None:
        """Set `hair` from a close-up of the objects."""
        self.hair = close_up.find_hair(self.united, self.hair.shape)

    def recall(self, sam: Sam2, frames: FrameWindow) -> Mapping[Track, Memory]:
        """Return the objects' memories for small close-ups. Those of the full size would lose much, if reduced."""

        def memorize() -> dict[Track, Memory]:
            close_up = SmallCloseUp(sam, frames.image(self.position), self.united > 0.5)
            return {track: close_up.memorize(reference.logits) for track, reference in self.references.items()}

        return self._memories.get(memorize) if self.references else {}


class Filler:
    """Fills intervals.

    Args:
        detail: Refines the maps.
        sam: The network for small close-ups; None to use only the flow, and to give no map of hair.
        max_gap: Gap above which it reads one; see `isomer.tracking.gaps`.
    """

    def __init__(self, detail: Detail | None = None, sam: Sam2 | None = None, max_gap: float = 1) -> None:
        self._detail, self._sam, self._max_gap = detail or Detail(), sam, max_gap

    def __call__(
        self, frames: FrameWindow, first: KeyFrame, last: KeyFrame, objects: Collection[Track] = ()
    ) -> Iterator[FilledFrame]:
        """Yield the frames from a key frame to a later one, without that; `objects` get maps of their own."""
        stops = {first.position: first, last.position: last}

        def measure(start: int, end: int) -> float:
            return measure_gap(frames, start, end, stops[start].united, stops[end].united) / self._max_gap

        def add_stop(start: int, middle: int, end: int) -> None:
            stops[middle] = self._draw_small(frames, middle, (stops[start], stops[end]), (first, last))

        if self._sam:
            divide(sorted(stops), measure, add_stop)
        for start, end in pairwise(sorted(stops)):
            yield from self._interpolate(frames, stops[start], stops[end], objects)

    def draw(self, frames: FrameWindow, key: KeyFrame, objects: Collection[Track] = ()) -> FilledFrame:
        """Return the maps of a key frame."""
        empty, known = np.zeros_like(key.united), key.references
        maps: dict[Hashable, Probability] = {
            track: to_probability(known[track].logits) if track in known else empty for track in objects
        }
        return FilledFrame(key.draw(frames, self._detail), maps, key.hair if self._sam else None)

    def _interpolate(
        self, frames: FrameWindow, first: KeyFrame, last: KeyFrame, objects: Collection[Track]
    ) -> Iterator[FilledFrame]:
        """Yield the frames from a key frame to the next, without that, with the flow alone."""
        before, after = (self.draw(frames, key, objects) for key in (first, last))
        start, end = first.position, last.position
        filled, shown = before, frames.frame(start)
        yield filled
        for position in range(start + 1, end):
            check_stop()
            if (first.references or last.references) and not is_repeated_frame(shown, frames.frame(position)):
                with timed("interpolation"):
                    previous = PreviousFrame(filled.united, partial(frames.link, position, position - 1))
                    filled = fill_frame(frames.between(start, position, end), before, after, self._detail, previous)
                shown = frames.frame(position)
            yield filled

    @timed("small close-ups")
    def _draw_small(
        self,
        frames: FrameWindow,
        position: int,
        near: tuple[KeyFrame, KeyFrame],
        keys: tuple[KeyFrame, KeyFrame],
    ) -> KeyFrame:
        """Find the objects of two key frames in a frame between them, given the nearest drawn frames around it."""
        assert self._sam
        check_stop()
        (before, after), shape = near, frames.map_shape(position)
        interpolator = Interpolator(frames.between(before.position, position, after.position), shape)
        tracks = {**before.references, **after.references}
        carried = {track: interpolator.carry(before.limit_logits(track), after.limit_logits(track)) for track in tracks}
        expected = {track: np.maximum(*pair) > 0 for track, pair in carried.items()}
        around = np.any([*expected.values(), interpolator.find_middle(before.united, after.united)], 0)
        found, close_up = _find_small(self._sam, frames, position, around, expected, keys)

        flow_weight = _FLOW_WEIGHT * resize_map(interpolator.between.measure_reliability(), *shape)
        objects = {}
        for track, pair in carried.items():
            known = [key.references[track] for key in near if track in key.references]
            if track in found:
                logits = found[track] + flow_weight * interpolator.blend(*pair)
                objects[track] = Reference(position, close_up.window, logits)
                if len(known) < 2 and is_scenery(frames, objects[track], known):  # it comes or goes
                    del objects[track]
            elif len(known) == 2:  # it may be too small for this close-up
                objects[track] = Reference(position, close_up.window, interpolator.blend(*pair))
        stop = KeyFrame(position, objects, shape)
        if stop.references:
            stop.read_hair(close_up)
            maps = before.draw(frames, self._detail), after.draw(frames, self._detail)
            stop.drawn.get(partial(self._detail.draw_small, interpolator, *maps, stop.united))
        return stop


def _find_small(
    sam: Sam2,
    frames: FrameWindow,
    position: int,
    around: Mask,
    expected: Mapping[Track, Mask],
    keys: Collection[KeyFrame],
) -> tuple[dict[Track, Logits], SmallCloseUp]:
    """Return the logits of the objects that SAM 2 finds in a small close-up, and that; it is widened once if needed."""
    memories = [key.recall(sam, frames) for key in keys]
    of_each = [[known[track] for known in memories if track in known] for track in expected]
    found: dict[Track, Logits] = {}
    for _ in range(2):
        close_up = SmallCloseUp(sam, frames.image(position), around)
        answers = zip(expected, close_up.find_all(of_each, list(expected.values())), strict=True)
        found = {track: logits for track, logits in answers if logits is not None}
        masks = [logits > 0 for logits in found.values()]
        if not any(map(close_up.cuts_off, masks)):
            break
        around = np.any([around, *masks], 0)
    return found, close_up
