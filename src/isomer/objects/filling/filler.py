"""Filling: the maps of the frames between two finished key frames, by the cheapest means that works.

That is the optical flow or, where it loses the objects, SAM 2 on a small close-up. Filling changes nothing and knows
no other interval, so several can be filled side by side, with the same result on any number of cores.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import partial
from itertools import pairwise
from threading import Lock
from typing import NamedTuple

import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.cuts import is_repeated_frame
from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import Interpolator, find_way, interpolate_frame
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, to_probability
from isomer.objects.tracking.close_up import CloseUp, Sought, place_tight_window
from isomer.objects.tracking.gaps import divide, measure_gap
from isomer.objects.tracking.track import Track, unite
from isomer.runtime.networks.hair import UNKNOWN_HAIR
from isomer.runtime.networks.sam2 import SMALL_SIDE, Memory, Sam2
from isomer.system.prefetch import check_stop
from isomer.system.timing import timed

_FLOW_WEIGHT = 1.2  # of the logits that the flow brings, where it is reliable; they have twice the resolution
_TRACE = 0.05  # probability up to which nothing is carried
_MAX_LOGIT = 4  # of those, so that they cannot outweigh what SAM 2 is sure of
_HAIR_CELL = 8  # side of a pixel of the map of hair, in those of the other maps


class PreviousFrame(NamedTuple):
    """The frame before one that is being filled."""

    drawn: Probability
    estimate_link: Callable[[], Correspondence]  # to it; most frames do without


class Detail:
    """Makes the maps that filling returns out of rough ones. This base class leaves them as they are."""

    def draw_key(self, frames: FrameWindow, position: int, rough: Probability) -> Probability:
        """Return the map of a key frame."""
        return rough

    def draw_small(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Probability:
        """Return the map of a frame that has a small close-up, given the maps of a frame before it and after it."""
        return rough

    def draw_between(
        self, interpolator: Interpolator, before: Probability, after: Probability, previous: PreviousFrame | None
    ) -> Probability:
        """Return the map of a frame between two frames with maps; only the tracker gives the `previous` frame."""
        return interpolator.paste(interpolator.draw_object(before, after, trusts_flow=previous is None))


class FinishedFrame:
    """Objects in a frame in which SAM 2 has drawn them. Two intervals share it, and what they compute from it.

    Attributes:
        position: Position of the frame.
        logits: Logits of the objects that are visible.
        united: Map of all of them.
        drawn: The same with detail; None until it is needed.
        hair: Its coarse map of hair and fur; unknown until `read_hair`.
    """

    def __init__(self, position: int, logits: Mapping[Track, Logits], shape: tuple[int, int]) -> None:
        self.position, self.logits, self.united = position, logits, unite(map(to_probability, logits.values()), shape)
        self.drawn: Probability | None = None
        self.hair: Probability = np.full([-(-side // _HAIR_CELL) for side in shape], UNKNOWN_HAIR / 255, np.float32)
        self._references = {track: track.references[0] for track in logits if track.references}  # as they are now
        self._memories: dict[Track, Memory] = {}
        self._lock = Lock()

    def has(self, position: int, logits: Mapping[Track, Logits]) -> bool:
        """Whether it is this frame with these very logits."""
        is_same = position == self.position and list(logits) == list(self.logits)
        return is_same and all(values is self.logits[track] for track, values in logits.items())

    def limit_logits(self, track: Track) -> Logits:
        """Return an object's logits as the flow may carry them to another frame, also if it is not visible."""
        if track not in self.logits:
            return np.full_like(self.united, -_MAX_LOGIT)
        return np.clip(self.logits[track], -_MAX_LOGIT, _MAX_LOGIT)

    def draw(self, frames: FrameWindow, detail: Detail) -> Probability:
        """Return the map of all objects, with detail."""
        with self._lock:
            if self.drawn is None:
                self.drawn = detail.draw_key(frames, self.position, self.united) if self.logits else self.united
            return self.drawn

    def read_hair(self, close_up: CloseUp) -> None:
        """Set `hair` from a close-up of the objects."""
        self.hair = close_up.find_hair(self.united, self.hair.shape)

    def recall(self, sam: Sam2, frames: FrameWindow) -> Mapping[Track, Memory]:
        """Return the objects' memories for small close-ups. Those of the full size would lose much, if reduced."""
        with self._lock:
            if self.logits and not self._memories:
                close_up = _look_closely(sam, frames, self.position, self.united > 0.5)
                self._memories = {
                    track: close_up.memorize(logits, self._references.get(track))
                    for track, logits in self.logits.items()
                }
            return self._memories


class FilledFrame(NamedTuple):
    """The maps of one frame."""

    united: Probability
    objects: Mapping[Track, Probability]  # of those that were asked for, without detail
    hair: Probability | None  # see `FinishedFrame.hair`


def fill_frame(
    between: IntermediateFrame,
    before: FilledFrame,
    after: FilledFrame,
    detail: Detail,
    previous: PreviousFrame | None = None,
) -> FilledFrame:
    """Return the maps of a frame from those of a frame before it and after it, with or without the tracker."""
    way = find_way(between, before.united > _TRACE, after.united > _TRACE)
    interpolator = Interpolator(between, before.united.shape, way)
    objects = {
        track: interpolator.paste(interpolator.draw_object(values, after.objects[track], trusts_flow=False))
        for track, values in before.objects.items()
    }
    united = detail.draw_between(interpolator, before.united, after.united, previous)
    if before.hair is None or after.hair is None:
        return FilledFrame(united, objects, None)
    return FilledFrame(united, objects, interpolate_frame(before.hair, after.hair, between))


class Filler:
    """Fills intervals.

    Args:
        detail: Refines the maps.
        sam: The network for small close-ups; None to use only the flow, and to give no map of hair.
    """

    def __init__(self, detail: Detail | None = None, sam: Sam2 | None = None) -> None:
        self._detail, self._sam = detail or Detail(), sam

    def __call__(
        self, frames: FrameWindow, first: FinishedFrame, last: FinishedFrame, objects: Collection[Track] = ()
    ) -> Iterator[FilledFrame]:
        """Yield the frames from a key frame to a later one, without that; `objects` get maps of their own."""
        stops = {first.position: first, last.position: last}

        def measure(start: int, end: int) -> float:
            return measure_gap(frames, start, end, stops[start].united, stops[end].united)

        def add_stop(start: int, middle: int, end: int) -> None:
            stops[middle] = self._draw_small(frames, middle, (stops[start], stops[end]), (first, last))

        if self._sam:
            divide(first.position, last.position, measure, add_stop)
        for start, end in pairwise(sorted(stops)):
            yield from self._interpolate(frames, stops[start], stops[end], objects)

    def draw(self, frames: FrameWindow, finished: FinishedFrame, objects: Collection[Track] = ()) -> FilledFrame:
        """Return the maps of a finished frame."""
        empty = np.zeros_like(finished.united)
        maps = {t: to_probability(finished.logits[t]) if t in finished.logits else empty for t in objects}
        return FilledFrame(finished.draw(frames, self._detail), maps, finished.hair if self._sam else None)

    def _interpolate(
        self, frames: FrameWindow, first: FinishedFrame, last: FinishedFrame, objects: Collection[Track]
    ) -> Iterator[FilledFrame]:
        """Yield the frames from a finished one to the next, without that, with the flow alone."""
        before, after = (self.draw(frames, finished, objects) for finished in (first, last))
        start, end = first.position, last.position
        filled, shown = before, frames.frame(start)
        yield filled
        for position in range(start + 1, end):
            check_stop()
            if (first.logits or last.logits) and not is_repeated_frame(shown, frames.frame(position)):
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
        near: tuple[FinishedFrame, FinishedFrame],
        keys: tuple[FinishedFrame, FinishedFrame],
    ) -> FinishedFrame:
        """Find the objects of two key frames in a frame between them, given the nearest finished frames around it."""
        assert self._sam
        check_stop()
        (before, after), shape = near, frames.map_shape(position)
        interpolator = Interpolator(frames.between(before.position, position, after.position), shape)
        tracks = {**before.logits, **after.logits}
        carried = {track: interpolator.carry(before.limit_logits(track), after.limit_logits(track)) for track in tracks}
        expected = {track: np.maximum(*pair) > 0 for track, pair in carried.items()}
        around = np.any([*expected.values(), interpolator.find_middle(before.united, after.united)], 0)
        found, close_up = find_small(self._sam, frames, position, around, expected, keys)

        flow_weight = _FLOW_WEIGHT * resize_map(interpolator.between.measure_reliability(), *shape)
        logits = {}
        for track, pair in carried.items():
            stays = track in before.logits and track in after.logits
            # Where an object comes or goes, SAM 2 may draw the ground in its place.
            if track in found and (stays or track.has_own_colors(frames.image(position), found[track] > 0)):
                logits[track] = found[track] + flow_weight * interpolator.blend(*pair)
            elif stays:  # it may be too small for this close-up
                logits[track] = interpolator.blend(*pair)
        finished = FinishedFrame(position, {t: values for t, values in logits.items() if values.max() > 0}, shape)
        if finished.logits:
            finished.read_hair(close_up)
            maps = before.draw(frames, self._detail), after.draw(frames, self._detail)
            finished.drawn = self._detail.draw_small(interpolator, *maps, finished.united)
        return finished


def find_small(
    sam: Sam2,
    frames: FrameWindow,
    position: int,
    around: Mask,
    expected: Mapping[Track, Mask],
    keys: Iterable[FinishedFrame],
) -> tuple[dict[Track, Logits], CloseUp]:
    """Return the logits of the objects that SAM 2 finds in a small close-up, and that; it is widened once if needed."""
    memories = [key.recall(sam, frames) for key in keys]
    sought = [Sought([known[t] for known in memories if t in known], (), mask) for t, mask in expected.items()]
    found: dict[Track, Logits] = {}
    for _ in range(2):
        close_up = _look_closely(sam, frames, position, around)
        proposals = zip(expected, close_up.find_all(sought), strict=True)
        found = {track: proposal.logits for track, proposal in proposals if proposal}
        masks = [logits > 0 for logits in found.values()]
        if not any(map(close_up.cuts_off, masks)):
            break
        around = np.any([around, *masks], 0)
    return found, close_up


def _look_closely(sam: Sam2, frames: FrameWindow, position: int, around: Mask) -> CloseUp:
    return CloseUp(sam, frames.image(position), place_tight_window(around), around.shape, SMALL_SIDE)
