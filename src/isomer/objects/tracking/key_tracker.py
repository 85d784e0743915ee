"""SAM 2 carries objects from one key frame to the next, all with one run of its encoder."""

from collections import OrderedDict
from collections.abc import Callable, Sequence
from functools import cached_property

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import FrameWindow
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Logits, Mask, Probability, find_outline
from isomer.objects.color_histogram import compare_colors, quantize_colors
from isomer.objects.filling.filler import FinishedFrame, find_small
from isomer.objects.geometry import Box, coverage, measure_thickness
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.close_up import CloseUp, Sought, place_window
from isomer.objects.tracking.gaps import divide, measure_gap
from isomer.objects.tracking.hindsight import Hindsight
from isomer.objects.tracking.snapshots import Snapshot, is_scenery
from isomer.objects.tracking.track import Track, unite
from isomer.objects.tracking.votes import heed_vote
from isomer.runtime.networks.sam2 import SIDE, SIDE_STEP, SMALL_SIDE, Memory, Proposal, Sam2
from isomer.system.prefetch import check_stop

_MAX_CLOSE_UPS = 160  # whose features are kept, 3 MB each at the usual size
_LAST_LOGITS = -2, 4  # limits of the last logits in the next ones; SAM 2 loses parts more often than it invents them
_MAX_EXCESS = 1.5  # area of a known close-up, as a multiple of that of a new one, up to which it serves again
_MIN_CONTRAST, _ACROSS = 3, np.ones((5, 5), np.uint8)  # levels by which the sides of a visible outline differ
_MIN_SHOWN = 0.15  # fraction of an object's outline that is visible; the letters of a title may cross a little of it
_MIN_OVERLAP = 0.05  # fraction of a mask that has to be where it is expected; with less the object has jumped
_MIN_FINER = 320  # frames of fewer pixels squared get no finer close-ups


class KeyFrameTracker:
    """Tracks objects through the frames of one shot.

    Args:
        sam: The network.
        frames: The frames.
        side: Side in pixels of the close-ups that the network reads.
        smoothing: Weight of an object's logits in the key frames before and after, where the picture is the same.
        max_gap: Gap between two key frames that filling may bridge; see `measure_gap`.
        is_generous: Whether a missed part is worse than a wrong one, as it is for hiding.
        memories: Number of key frames, beside that of its first outline, by which an object is found in the next.
    """

    def __init__(
        self,
        sam: Sam2,
        frames: FrameWindow,
        side: int = SIDE,
        smoothing: float = 1.0,
        max_gap: float = 1.0,
        is_generous: bool = False,
        memories: int = 1,
    ) -> None:
        self.frames, self._sam, self._side, self._max_gap = frames, sam, side, max_gap
        self._is_generous, self._memories = is_generous, memories
        self._inertia = np.float32(smoothing / (1 + smoothing))  # below 1, or a mask would never change
        self._hindsight = Hindsight(frames, self._inertia, only_adds=is_generous)
        self._close_ups: OrderedDict[tuple[int, Box], CloseUp | None] = OrderedDict()  # None after resuming
        self._finished: FinishedFrame | None = None

    def stored_attributes(self) -> dict[str, object]:
        """Return what `isomer.system.records` stores: the close-ups without their features, which show the picture."""
        return vars(self) | {"_close_ups": OrderedDict.fromkeys(self._close_ups)}

    def create_small(self) -> KeyFrameTracker:
        """Return a tracker for the same frames with small close-ups."""
        return KeyFrameTracker(self._sam, self.frames, SMALL_SIDE)

    def close_up(self, position: int, around: Mask, *, is_finer: bool = False) -> CloseUp:
        """Return the part of a frame around a mask of the frames' `map_shape`; the whole frame for an empty mask.

        A finer one has more pixels, unless the frame has few. It is for first outlines, whose mistakes last.
        """
        window = place_window(around)
        if is_finer and around.size >= _MIN_FINER**2:
            image, side = self.frames.image(position), self._side + SIDE_STEP
            return CloseUp(self._sam.with_own_encoder(), image, window, around.shape, side)
        close_up = self._read_close_up(position, window)
        self._close_ups.move_to_end((position, window))
        if len(self._close_ups) > _MAX_CLOSE_UPS:
            self._close_ups.popitem(last=False)
        return close_up

    def find_close_up(self, position: int, around: Mask) -> CloseUp:
        """Return a known close-up of a frame that has a mask and is not much too large, or else a new one."""
        limit = _MAX_EXCESS * _measure_area(place_window(around))
        for close_up in self._list_close_ups(position):
            if _measure_area(close_up.window) <= limit and around.any() and not close_up.cuts_off(around):
                return close_up
        return self.close_up(position, around)

    def forget_before(self, position: int) -> None:
        """Free the features of earlier frames."""
        self._close_ups = OrderedDict(item for item in self._close_ups.items() if item[0][0] >= position)

    def begin(self, position: int, logits: Logits, around: Mask) -> Track:
        """Return the track of an object that has these logits in a frame, in the close-up around a mask."""
        return self.begin_in(self.close_up(position, around), position, logits)

    def begin_in(self, close_up: CloseUp, position: int, logits: Logits) -> Track:
        """Return the same, given the close-up."""
        track = Track([close_up.memorize(logits)], {position: logits})
        if not self._is_generous:
            colors = quantize_colors(self.frames.image(position), logits.shape)
            track.own_colors = compare_colors(colors, logits > 0, logits > 0) >= 0  # a new color may be a new light
        return track

    def advance(
        self,
        tracks: Sequence[Track],
        source: int,
        target: int,
        around: Mask | None = None,
        *,
        is_known: bool = False,
        beyond: int | None = None,
        vote: Probability | None = None,
    ) -> None:
        """Find objects in a frame.

        Args:
            tracks: The objects.
            source: Position of a key frame that they have reached, earlier or later.
            target: Position of the frame.
            around: Where they may be, beside where they were and where the flow takes them.
            is_known: Whether other objects have reached the frame, whose close-up may serve again.
            beyond: Position of a key frame on the other side that they have reached too, if there is one.
            vote: The frame's vote, for the objects that votes have begun; see `heed_vote`.
        """
        check_stop()
        if not tracks or is_blank(self.frames.frame(target).decoded):
            return
        flow, confidence, (gray, _) = self.frames.link(target, source)
        nothing = np.zeros(self.frames.map_shape(target), bool)
        carried = {track: carry_map(track.logits[source], flow) for track in tracks if source in track.logits}
        expected = [carried[track] > 0 if track in carried else nothing for track in tracks]
        count = self._memories if beyond is None else 2  # the key frames on both sides
        sought = [
            Sought(t.references, t.recall(source, target, count), m) for t, m in zip(tracks, expected, strict=True)
        ]

        area = np.any([*expected, self.unite(tracks, source) > 0.5, nothing if around is None else around], 0)
        close_up = (self.find_close_up if is_known else self.close_up)(target, area)
        proposals = close_up.find_all(sought)
        for is_last_try in False, True:  # first a wider close-up, then the whole frame
            found = _unite_proposals(proposals, nothing)
            if not found.any() or close_up.cuts_off(found):
                wider = self.close_up(target, area | found if found.any() and not is_last_try else nothing)
                close_up, proposals = wider, proposals if wider is close_up else wider.find_all(sought)
        inertia = self._inertia * resize_map(confidence, *nothing.shape)
        for track, proposal in zip(tracks, proposals, strict=True):
            comes_or_goes = beyond is not None and not (source in track.logits and beyond in track.logits)
            if proposal and self._is_there(track, proposal.logits, target, gray, comes_or_goes):
                logits = proposal.logits
                if track in carried:  # a part about which SAM 2 is undecided stays as it was
                    logits = logits + inertia * carried[track].clip(*_LAST_LOGITS)
                if vote is not None and not track.holder and track.name is None:
                    is_taken = np.any([other.logits > proposal.logits for other in proposals if other], 0)
                    logits = heed_vote(logits, vote, is_taken)
                if beyond is not None:
                    logits = self._hindsight.revise(track.logits | {target: logits}, [target, beyond])
                track.logits[target] = logits
                track.memories[target] = _LazyMemory(close_up, proposal._replace(logits=logits))

    def confirm(self, tracks: Sequence[Track], source: int, target: int) -> bool:
        """Carry objects into a frame along the flow, if a small close-up shows them there too; return whether so."""
        if not tracks or any(source not in track.logits for track in tracks):
            return False
        known = FinishedFrame(source, {track: track.logits[source] for track in tracks}, self.frames.map_shape(source))
        flow = self.frames.link(target, source).flow
        carried = {track: carry_map(logits, flow) for track, logits in known.logits.items()}
        expected = {track: logits > 0 for track, logits in carried.items()}
        found, _ = find_small(self._sam, self.frames, target, np.any([*expected.values()], 0), expected, [known])
        errors = (measure_thickness(mask ^ (found[t] > 0)) if t in found else 1 for t, mask in expected.items())
        if max(errors) > TRACKING.max_gap_thickness:
            return False
        for track in tracks:
            track.logits[target] = carried[track]
            if source in track.memories:
                track.memories[target] = track.memories[source]
        return True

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
        """Return the map of some objects in a key frame."""
        maps = (track.read_map(position) for track in tracks if position in track.logits)
        return unite(maps, self.frames.map_shape(position))

    def finish(self, tracks: Sequence[Track], position: int) -> FinishedFrame:
        """Return some objects in a key frame as they are now; the same record as last time if nothing has changed."""
        logits = {track: track.logits[position] for track in tracks if position in track.logits}
        if not (self._finished and self._finished.has(position, logits)):
            last, self._finished = self._finished, FinishedFrame(position, logits, self.frames.map_shape(position))
            if logits and (known := self._list_close_ups(position)):
                mask = self._finished.united > 0.5
                self._finished.read_hair(min(known, key=lambda each: (each.cuts_off(mask), _measure_area(each.window))))
            elif logits and last:  # a calm frame that was only confirmed
                self._finished.hair = last.hair
        return self._finished

    def add_key_frames(
        self, tracks: Sequence[Track], source: int, target: int, may_run: Callable[[float], bool]
    ) -> list[int]:
        """Find objects in more frames between two key frames, wherever filling would lose them.

        Args:
            tracks: The objects.
            source: Position of the key frame from which they come.
            target: Position of the next one that they have reached, earlier or later.
            may_run: Is asked before each new key frame, given its gap in `max_gap`, and returns whether there is time.

        Returns:
            The positions of all key frames from the one to the other, in that order.
        """

        def add(start: int, middle: int, end: int) -> None:
            ahead = carry_map(self.unite(tracks, end), self.frames.link(middle, end).flow) > 0.5
            self.advance(tracks, start, middle, ahead, beyond=end)

        return divide(source, target, lambda *ends: self.measure_gap(tracks, *ends) / self._max_gap, add, may_run)

    def measure_gap(self, tracks: Sequence[Track], one: int, other: int) -> float:
        """Return the gap of some objects between two key frames; see `isomer.objects.tracking.gaps`."""
        start, end = sorted((one, other))
        return measure_gap(self.frames, start, end, self.unite(tracks, start), self.unite(tracks, end)) if tracks else 0

    def _list_close_ups(self, position: int) -> list[CloseUp]:
        return [self._read_close_up(known, window) for known, window in list(self._close_ups) if known == position]

    def _read_close_up(self, position: int, window: Box) -> CloseUp:
        if (close_up := self._close_ups.get((position, window))) is None:
            image, shape = self.frames.image(position), self.frames.map_shape(position)
            close_up = self._close_ups[position, window] = CloseUp(self._sam, image, window, shape, self._side)
        return close_up

    def _is_there(
        self, track: Track, logits: Logits, position: int, gray: NDArray[np.uint8], comes_or_goes: bool
    ) -> bool:
        """Whether what SAM 2 has found is the object, and not the ground or the scenery in its place."""
        if not self._is_shown(logits, position, gray):
            return False
        if comes_or_goes and not track.has_own_colors(self.frames.image(position), logits > 0):
            return False
        return not (track.snapshots and is_scenery(Snapshot.read(self.frames, position, logits > 0), track.snapshots))

    def _is_shown(self, logits: Logits, position: int, gray: NDArray[np.uint8]) -> bool:
        """Whether a frame shows some of an outline. After a fade, SAM 2 goes on drawing an object from its memory."""
        if _stands_out(logits, gray):  # which decides nearly always, in less time
            return True
        colors = self.frames.frame(position).decoded.resize((gray.shape[1], gray.shape[0]))
        return any(_stands_out(logits, np.ascontiguousarray(colors[..., channel])) for channel in range(3))


class _LazyMemory:
    """The memory of an object that was found in a close-up. It is computed at the first call, which may never come."""

    def __init__(self, close_up: CloseUp, proposal: Proposal) -> None:
        self._close_up, self._proposal = close_up, proposal

    @cached_property
    def _memory(self) -> Memory:
        return self._close_up.memorize(self._proposal)

    def __call__(self) -> Memory:
        return self._memory

    def stored_attributes(self) -> dict[str, object]:
        """Return what `isomer.system.records` stores: the memory without the close-up, which shows the picture."""
        return {"_memory": self._memory}


def _stands_out(logits: Logits, plane: NDArray[np.uint8]) -> bool:
    mask = resize_map(logits, *plane.shape) > 0
    if not (outline := find_outline(mask) > 0).any():  # it is tiny, or fills the frame
        return bool((logits > 0).any())
    contrast = cv2.morphologyEx(plane, cv2.MORPH_GRADIENT, _ACROSS)
    return coverage(contrast > _MIN_CONTRAST, outline) > _MIN_SHOWN


def _unite_proposals(proposals: Sequence[Proposal | None], nothing: Mask) -> Mask:
    return np.asarray(np.any([nothing, *(proposal.logits > 0 for proposal in proposals if proposal)], 0))


def _measure_area(window: Box) -> float:
    return window[2] * window[3]
