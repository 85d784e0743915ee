"""SAM 2 carries objects from one key frame to the next, all with one run of its encoder."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise, repeat
from math import inf

import cv2
import numpy as np

from isomer.flow.correspondence import IntermediateFrame
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import interpolate_object
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Logits, Mask, Probability, to_probability
from isomer.networks.sam2 import SIDE, SIDE_STEP, Memory, Proposal, Sam2
from isomer.objects.geometry import Box, coverage, measure_thickness
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.close_up import CloseUp, place_window
from isomer.objects.tracking.hindsight import Hindsight
from isomer.system.prefetch import check_stop

Fill = Callable[[Probability, Probability, IntermediateFrame], Probability]
"""Function from the maps of two key frames to that of a frame between them."""

CLICKED = ""
"""`Track.name` of the object that a user has chosen; it never ends."""
MAX_CLOSE_UPS = 160
"""Number of close-ups whose features are kept, 1.6 MB each at the usual size."""
LAST_LOGITS = -2, 4
"""Limits of an object's last logits in its next ones; SAM 2 loses parts more often than it invents them."""
_MAX_EXCESS = 1.5  # area of a known close-up, as a multiple of that of a new one, up to which it serves again
_MIN_FINER = 320  # frames of fewer pixels squared get no finer close-ups
_MIN_OVERLAP = 0.05  # fraction of a mask that has to be where it is expected; with less the object has jumped
_HAIR = np.float32(0.4)  # added to the logits of a map, because SAM 2's outline runs inside hair and fur
_NEAR = np.ones((5, 5), np.uint8)  # the pixels of the flow around a change that count as changed too


@dataclass(eq=False)
class Track:
    """One object. It is outlined in one frame, and found in each other key frame by that frame and by recent ones.

    Attributes:
        reference: Memory of the frame in which it was outlined.
        logits: Its logits by position, in the key frames in which it is visible.
        memories: Memories of those frames, except that of the reference.
        name: What the detector has called it, `CLICKED`, or None if only the votes begin and end it.
    """

    reference: Memory
    logits: dict[int, Logits]
    memories: dict[int, Memory] = field(default_factory=dict)
    name: str | None = None

    def read_masks(self, positions: Iterable[int]) -> dict[int, Mask]:
        """Return its masks by position, in those of some key frames in which it is visible."""
        return {position: self.logits[position] > 0 for position in positions if position in self.logits}

    def recall(self, source: int, target: int, count: int) -> list[Memory]:
        """Return so many memories by which it is found in a key frame: where it comes from, then the nearest ones.

        If it has left, these are of its last sightings: an arm that reaches back in is nothing like its first outline.
        """
        others = sorted(
            self.memories.keys() - {source, target}, key=lambda position: (abs(position - target), position)
        )
        nearest = [source, *others] if source in self.logits else others
        return [self.memories[position] for position in nearest[:count] if position in self.memories]

    def remove(self, position: int) -> None:
        """Take it out of a key frame."""
        self.forget(lambda other: other == position)

    def forget(self, is_needless: Callable[[int], bool]) -> None:
        """Remove what it has at some positions."""
        self.logits = {n: logits for n, logits in self.logits.items() if not is_needless(n)}
        self.memories = {n: memory for n, memory in self.memories.items() if not is_needless(n)}


class KeyFrameTracker:
    """Tracks objects through the frames of one shot.

    Args:
        sam: The network.
        frames: The frames.
        side: Side in pixels of the close-ups that the network reads.
        smoothing: Weight of an object's logits in the key frames before and after, where the picture is the same.
        memories: Number of key frames, beside that of its first outline, by which an object is found in the next.
        max_gap: Disagreement of two key frames that the flow may bridge, as a multiple of that in `TRACKING`.
        is_generous: Whether a missed part is worse than a wrong one, as it is for hiding.
    """

    def __init__(
        self,
        sam: Sam2,
        frames: FrameWindow,
        side: int = SIDE,
        smoothing: float = 1.0,
        memories: int = 1,
        max_gap: float = 1.0,
        is_generous: bool = False,
    ) -> None:
        self.frames, self._sam, self._side, self._memories, self._max_gap = frames, sam, side, memories, max_gap
        self._inertia = np.float32(smoothing / (1 + smoothing))  # below 1, or a mask would never change
        self._hindsight = Hindsight(frames, self._inertia, only_adds=is_generous)
        self._close_ups: OrderedDict[tuple[int, Box], CloseUp] = OrderedDict()

    def close_up(self, position: int, around: Mask, *, is_finer: bool = False) -> CloseUp:
        """Return the part of a frame around a mask of the frames' `map_shape`; the whole frame for an empty mask.

        A finer one has more pixels, unless the frame has few. It is for first outlines, whose mistakes last.
        """
        window = place_window(around)
        if is_finer and around.size >= _MIN_FINER**2:
            return CloseUp(self._sam, self.frames.image(position), window, around.shape, self._side + SIDE_STEP)
        if (close_up := self._close_ups.pop((position, window), None)) is None:
            image, shape = self.frames.image(position), self.frames.map_shape(position)
            close_up = CloseUp(self._sam, image, window, shape, self._side)
        self._close_ups[position, window] = close_up
        if len(self._close_ups) > MAX_CLOSE_UPS:
            self._close_ups.popitem(last=False)
        return close_up

    def forget_before(self, position: int) -> None:
        """Free the features of earlier frames."""
        self._close_ups = OrderedDict(item for item in self._close_ups.items() if item[0][0] >= position)

    def begin(self, position: int, logits: Logits, around: Mask) -> Track:
        """Return the track of an object that has these logits in a frame, in the close-up around a mask."""
        return Track(self.close_up(position, around).memorize(logits), {position: logits})

    def advance(
        self,
        tracks: Sequence[Track],
        source: int,
        target: int,
        around: Mask | None = None,
        *,
        is_known: bool = False,
        beyond: int | None = None,
    ) -> None:
        """Find objects in a frame.

        Args:
            tracks: The objects.
            source: Position of a key frame that they have reached, earlier or later.
            target: Position of the frame.
            around: Where they may be, beside where they were and where the flow takes them.
            is_known: Whether other objects have reached the frame, whose close-up may serve again.
            beyond: Position of a key frame on the other side that they have reached too, if there is one.
        """
        check_stop()
        if not tracks or is_blank(self.frames.frame(target).decoded):
            return
        (flow, confidence, _), nothing = self.frames.link(target, source), np.zeros(self.frames.map_shape(target), bool)
        carried = {track: carry_map(track.logits[source], flow) for track in tracks if source in track.logits}
        expected = [carried[track] > 0 if track in carried else nothing for track in tracks]
        count = self._memories if beyond is None else max(self._memories, 2)

        def find(close_up: CloseUp) -> list[Proposal | None]:
            pairs = zip(tracks, expected, strict=True)
            return [close_up.find([t.reference], *t.recall(source, target, count), expected=mask) for t, mask in pairs]

        area = np.any([*expected, self.unite(tracks, source) > 0.5, nothing if around is None else around], 0)
        close_up = (is_known and self._recall_close_up(target, area)) or self.close_up(target, area)
        proposals = find(close_up)
        for is_last_try in False, True:  # first a wider close-up, then the whole frame
            found = np.any([nothing, *(proposal.logits > 0 for proposal in proposals if proposal)], 0)
            if not found.any() or close_up.cuts_off(found):
                wider = self.close_up(target, area | found if found.any() and not is_last_try else nothing)
                close_up, proposals = wider, proposals if wider is close_up else find(wider)
        inertia = self._inertia * resize_map(confidence, *nothing.shape)
        for track, proposal in zip(tracks, proposals, strict=True):
            if proposal and (proposal.logits > 0).any():
                logits = proposal.logits
                if track in carried:  # a part about which SAM 2 is undecided stays as it was
                    logits = logits + inertia * carried[track].clip(*LAST_LOGITS)
                if beyond is not None:
                    logits = self._hindsight.revise(track.logits | {target: logits}, [target, beyond])
                track.logits[target] = logits
                track.memories[target] = close_up.memorize(proposal._replace(logits=logits))

    def settle(self, tracks: Sequence[Track], keys: Sequence[int]) -> None:
        """Revise the objects in the first of some key frames with the others; call it once for a key frame."""
        for track in tracks:
            if keys[0] in track.logits:
                track.logits[keys[0]] = self._hindsight.revise(track.logits, keys)

    def continues(self, track: Track, source: int, target: int) -> bool:
        """Whether an object is in two key frames, and in the second one where it was or where the flow takes it."""
        if source not in track.logits or target not in track.logits:
            return False
        last = track.logits[source]
        expected = np.maximum(last, carry_map(last, self.frames.link(target, source).flow)) > 0
        return coverage(expected, track.logits[target] > 0) > _MIN_OVERLAP

    def unite(self, tracks: Sequence[Track], position: int) -> Probability:
        """Return the map of some objects in a key frame. It is a sum, so that no seam shows where they touch."""
        total = np.zeros(self.frames.map_shape(position), np.float32)
        for track in tracks:
            if position in track.logits:
                total += to_map(track.logits[position])
        return np.minimum(total, 1)

    def add_key_frames(
        self, tracks: Sequence[Track], source: int, target: int, may_run: Callable[[float], bool] = lambda _: True
    ) -> list[int]:
        """Find objects in more frames between two key frames, wherever the flow loses them; the worst gap first.

        Args:
            tracks: The objects.
            source: Position of the key frame from which they come.
            target: Position of the next one that they have reached, earlier or later.
            may_run: Is asked before each new key frame, given its `measure_gap`, and returns whether there is time.

        Returns:
            The positions of all key frames from the one to the other, in that order.
        """
        stops, gaps = [source, target], dict[tuple[int, int], float]()
        while True:
            gaps = {pair: gaps[pair] if pair in gaps else self.measure_gap(tracks, *pair) for pair in pairwise(stops)}
            start, end = max(gaps, key=gaps.__getitem__)
            if gaps[start, end] <= 1 or not may_run(gaps[start, end]):
                return stops
            middle = (start + end) // 2
            ahead = carry_map(self.unite(tracks, end), self.frames.link(middle, end).flow) > 0.5
            self.advance(tracks, start, middle, ahead, beyond=end)
            self._remove_strays(tracks, start, middle, end)
            stops.insert(stops.index(end), middle)

    def interpolate(
        self,
        tracks: Sequence[Track],
        stops: Sequence[int],
        fill: Fill = interpolate_object,
        draw_key: Callable[[int, Probability], Probability] = lambda _, united: united,
    ) -> Iterator[Probability]:
        """Yield the map of some objects in each frame from the first of some key frames to the last, without that."""

        @lru_cache(2)
        def read_key(position: int) -> Probability:
            return draw_key(position, self.unite(tracks, position))

        for start, end in pairwise(stops):
            if not _is_visible(tracks, start, end):
                yield from repeat(self.unite([], start), abs(end - start))
                continue
            yield read_key(start)
            if abs(end - start) > 1:
                first, last = sorted((start, end))
                between = self.frames.match(first, last).between
                for index in range(len(between))[:: 1 if start < end else -1]:
                    yield fill(read_key(first), read_key(last), between[index])

    def _remove_strays(self, tracks: Sequence[Track], start: int, middle: int, end: int) -> None:
        """Keep who comes or goes only on their way: before they enter, SAM 2 may find something that is like them."""
        if any(is_blank(self.frames.frame(position).decoded) for position in (start, end)):
            return  # nothing is visible there, so nobody has left
        for track in tracks:
            ends = track.logits.keys() & {start, end}
            if len(ends) < 2 and not any(self.continues(track, known, middle) for known in ends):
                track.remove(middle)

    def _recall_close_up(self, position: int, around: Mask) -> CloseUp | None:
        """Return a known close-up of a frame that has a mask and is not much too large, or None."""
        _, _, width, height = place_window(around)
        for (known, window), close_up in self._close_ups.items():
            fits = known == position and window[2] * window[3] <= _MAX_EXCESS * width * height
            if fits and around.any() and not close_up.cuts_off(around):
                return close_up
        return None

    def measure_gap(self, tracks: Sequence[Track], start: int, end: int) -> float:
        """Return how much the masks of two key frames differ in their middle; above 1 the flow has lost them.

        Only places count where the picture has changed. Elsewhere SAM 2 is undecided, and another run would not help.
        """
        start, end = sorted((start, end))
        if end - start < 2 or not tracks:
            return 0.0
        if len({is_blank(self.frames.frame(position).decoded) for position in range(start, end + 1)}) > 1:
            return inf
        if not _is_visible(tracks, start, end):
            return 0.0
        middle = self.frames.match(start, end).between[(end - start - 2) // 2]
        one = carry_map(self.unite(tracks, start), middle.to_before.flow) >= 0.5
        other = carry_map(self.unite(tracks, end), middle.to_after.flow) >= 0.5
        confidence = np.minimum(middle.to_before.confidence, middle.to_after.confidence)
        confidence = np.asarray(cv2.erode(confidence, _NEAR), np.float32)
        gap = (one ^ other) & (resize_map(confidence, *one.shape) < 0.5)
        thickness, area = measure_thickness(gap), coverage(gap, one | other)
        return max(thickness / TRACKING.max_gap_thickness, area / TRACKING.max_gap_area) / self._max_gap


def to_map(logits: Logits) -> Probability:
    """Return the map of an object."""
    return to_probability(logits + _HAIR)


def _is_visible(tracks: Sequence[Track], start: int, end: int) -> bool:
    """Whether one of some objects is in one of two key frames."""
    return any(start in track.logits or end in track.logits for track in tracks)
