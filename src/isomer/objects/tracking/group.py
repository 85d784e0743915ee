"""The choice of objects by votes: an object begins where they show something new, and ends without their support."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import compress, pairwise

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou, label_regions, touched_regions
from isomer.networks.detector import Detect
from isomer.objects.detection.things import is_same_box, list_beings
from isomer.objects.geometry import box_around, contact, coverage, draw_box, subtract
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.outline import find_core, is_plain, outline_objects, select_shown
from isomer.objects.tracking.scenery import find_motion, is_at_rest
from isomer.objects.tracking.track import CLICKED, Track
from isomer.objects.tracking.votes import Votes

_ROUNDS = 2  # frames in which objects are outlined in one choice; in the first one, some may be hidden
_MIN_VOTES = 3  # that show a new object
_MIN_PRESENCE = 0.6  # fraction of the votes since its first one that show a small new object
_SURE_VOTE = 0.8  # IoU of a region at the probabilities 0.9 and 0.1 from which on a thing at rest is an object
_MIN_CONTACT = 0.1  # fraction of its outline with which a part borders on its whole
_MIN_HELD = 0.35  # the same for a thing in front of others
_CLEAR = 0.7  # rank by area of the vote in which objects are outlined; the largest is often a mistake


class ObjectGroup:
    """Objects that are chosen by the same votes and tracked in the same close-ups: the main ones, or the bystanders.

    Args:
        tracker: Tracks the objects.
        select: Returns the part of a proposer's map that is about this group.
        in_front: The group whose objects are none of this one.
        detect: Finds people and animals for first outlines; None for no detector.
        max_objects: Number of objects at one time that the votes may begin.
        saves_time: Whether later candidates have to pass on small close-ups first, and plain ones get no finer outline.

    Attributes:
        tracker: The same tracker.
        tracks: The objects.
        votes: The key frames that wait, and the proposer's maps.
    """

    def __init__(
        self,
        tracker: KeyFrameTracker,
        select: Callable[[Probability], Probability] = lambda probability: probability,
        in_front: ObjectGroup | None = None,
        detect: Detect | None = None,
        max_objects: int = TRACKING.max_objects,
        saves_time: bool = False,
    ) -> None:
        self.tracks: list[Track] = []
        self.votes = Votes(tracker.frames)
        self.tracker, self._select, self._in_front, self._detect = tracker, select, in_front, detect
        self._max_objects, self._saves_time = max_objects, saves_time
        self._shown: dict[int, Mask] = {}  # the last result of `read_votes`
        self._refused: dict[int, Mask] = {}  # by position: regions of which no object has come
        self._needs_votes = False  # whether the last choice had too few for something large that is new
        self._is_chosen = False  # whether the shot has had an object
        self._next_try = 0  # position of the last key frame from which on a small region may be tried

    @property
    def is_searching(self) -> bool:
        """Whether an object may soon come: there is none yet, one is lost, or the votes have begun to show one."""
        return not self.tracks or self._needs_votes or any(self.votes.keys[-1] not in t.logits for t in self.tracks)

    def advance(self, source: int, target: int) -> None:
        """Track the objects into the next key frame."""
        self.tracker.advance(self.tracks, source, target)
        self._check_jumps(self.tracks, source, target)

    def choose(self, is_end: bool) -> None:
        """End the objects that are gone or that the votes have left, and begin new ones in all key frames that wait.

        Args:
            is_end: Whether the last of these is the last of the shot.
        """
        self._needs_votes = False
        if self.tracks:
            self.votes.collect(2 * TRACKING.vote_interval, skips_calm=True)
            if not is_end and self._agrees(self.read_votes()):
                return
        # The first choice lasts, so all its regular key frames vote.
        self.votes.collect(TRACKING.vote_interval if self._is_chosen else TRACKING.key_distance)
        shown = self.read_votes()
        for track in self.tracks:
            if not self._stays(track, shown):
                self._end(track, shown)
        self.tracks = [track for track in self.tracks if track.logits or track.name == CLICKED]
        if not (self._is_chosen or self._in_front or (is_end and self.votes.keys[0] == 0)):
            for position, mask in shown.items():
                self._refuse_furniture(position, mask)
        for _ in range(_ROUNDS):
            if self._count_voted() >= self._max_objects or not self._begin_objects(is_end):
                break
        self._is_chosen |= bool(self.tracks)

    def trace(self, tracks: Sequence[Track], position: int) -> None:
        """Track new objects from their key frame into all others that wait, back and forth."""
        for source, target in self._walk(position):
            self.tracker.advance(tracks, source, target, self.tracker.unite(self.tracks, target) > 0.5, is_known=True)
            self._check_jumps(tracks, source, target)

    def add(self, track: Track) -> Track:
        """Keep a new object, which replaces its own parts from its first frame on.

        A named one is replaced only by its like: somebody's second outline may have an arm that the first lacks.

        Returns:
            Its track, which is that of the oldest part if it has any, so that the ID stays.
        """
        masks = track.read_masks(self.votes.keys)
        named = (other for other in self.tracks if other.name is not None and track.name in (None, other.name))
        twins = [other for other in named if _have_same_boxes(other.read_masks(masks), masks)]
        if whole := next((twin for twin in twins if _is_covered(masks, twin.read_masks(masks))), None):
            whole.logits = track.logits | whole.logits
            return whole
        alike = (other for other in self.tracks if other.name in (None, track.name) or other in twins)
        parts = [other for other in alike if _is_covered(other.read_masks(masks), masks)]
        for part in parts:
            part.forget(lambda position: position >= min(masks))
        if not parts:
            self.tracks.append(track)
            return track
        oldest = parts[0]
        oldest.references, oldest.name = track.references, oldest.name if track.name is None else track.name
        oldest.logits, oldest.memories = oldest.logits | track.logits, oldest.memories | track.memories
        return oldest

    def measure_support(self, track: Track) -> float | None:
        """Return the fraction of an object that the votes so far show; None if they lack it or show nothing."""
        shown = self.read_votes()
        masks = track.read_masks(shown)
        is_known = masks and any(mask.any() for mask in shown.values())
        return _count_common(masks, shown) / max(_count_common(masks, masks), 1) if is_known else None

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self.votes.forget_before(position)
        self._refused = {n: mask for n, mask in self._refused.items() if n >= position}
        for track in self.tracks:
            track.leave_behind(position, lambda n: n < position)

    def read_votes(self) -> dict[int, Mask]:
        """Return the masks of this group's part of the votes so far, by position."""
        known = self._shown
        self._shown = {n: known[n] if n in known else self._select(self.votes[n]) > 0.5 for n in self.votes.positions}
        return self._shown

    def _count_voted(self) -> int:
        return sum(track.name is None for track in self.tracks)

    def _unite(self, position: int) -> Mask:
        """Return the pixels of this group's objects in a key frame, and of those in front."""
        return self.tracker.unite(self.tracks + (self._in_front.tracks if self._in_front else []), position) > 0.5

    def _agrees(self, shown: Mapping[int, Mask]) -> bool:
        """Whether some votes support all objects and show nothing else."""
        areas = ((subtract(mask, self._unite(n)), int(np.count_nonzero(mask))) for n, mask in shown.items())
        is_new = (np.count_nonzero(find_core(free, area)) > TRACKING.min_area * area for free, area in areas)
        return all(self._stays(track, shown) for track in self.tracks) and not any(is_new)

    def _stays(self, track: Track, shown: Mapping[int, Mask]) -> bool:
        """Whether an object goes on. Votes that show nothing at all leave it: somebody may just have come to rest."""
        masks = track.read_masks(shown)
        if track.name is not None:
            return bool(track.logits)
        if self._in_front and _is_covered(masks, {n: self._in_front._unite(n) for n in masks}):
            return False
        if not masks or not any(mask.any() for mask in shown.values()):
            return bool(track.logits)
        return _count_common(masks, shown) >= TRACKING.lost_support * _count_common(masks, masks) or self._is_held(
            track
        )

    def _end(self, track: Track, shown: Mapping[int, Mask]) -> None:
        """End an object after the last vote that supports it: SAM 2 may have gone over to another only then."""
        masks = track.read_masks(shown)
        own = {n: shown[n] & ~self._in_front._unite(n) for n in masks} if self._in_front else shown
        last = max((n for n, mask in masks.items() if coverage(own[n], mask) >= TRACKING.min_support), default=-1)
        track.forget(lambda position: position > last)

    def _begin_objects(self, is_end: bool) -> bool:
        """Outline what the votes show and no object explains, and keep what they support; False if there is nothing."""
        shown = self.read_votes()
        drawn = {n: self._unite(n) for n in shown}
        free = {n: subtract(shown[n], drawn[n] | self._refused.get(n, False)) for n in shown}
        areas = [np.count_nonzero(drawn[n] | shown[n]) for n in shown]
        total_area = sum(areas) / max(int(np.count_nonzero(areas)), 1)
        cores = {n: find_core(free[n], total_area) for n in shown}
        sizes = {n: np.count_nonzero(core) / max(total_area, 1) for n, core in cores.items()}
        new = sorted((n for n in shown if sizes[n] > TRACKING.min_area), key=sizes.__getitem__)
        if not new:
            return False
        is_large = sizes[new[-1]] > TRACKING.large_area
        is_steady = len(new) >= _MIN_PRESENCE * sum(n >= min(new) for n in shown)
        # What comes in at the end of a shot cannot have more votes; a small region there is rarely a main object.
        is_last = is_end and is_steady and max(new) == max(shown) and (is_large or self._in_front is not None)
        is_first = min(new) == 0 and not self.tracks and not self._in_front  # the same for who leaves at its start
        needed_votes = min(_MIN_VOTES, len(new) if is_last or is_first else len(shown))
        if len(new) < needed_votes:
            if is_large:  # somebody who hurries through needs the votes of more frames
                self.votes.collect_beside(new[-1])
                self._needs_votes = True
            return len(self.read_votes()) > len(shown)
        if not (is_large or (is_steady and self.votes.keys[-1] >= self._next_try)):
            return False
        if self._is_chosen:
            self._next_try = self.votes.keys[-1] + TRACKING.retry_interval

        position = new[int(_CLEAR * (len(new) - 1) + 0.5)]

        def is_accepted(track: Track) -> bool:
            return self._is_confirmed(track, free, drawn, needed_votes, total_area) and not self._is_scenery(
                track, drawn
            )

        is_kept = False
        for track in filter(is_accepted, self._track_new(position, drawn[position], total_area, is_accepted)):
            self._add_voted(track, position, track.read_masks(shown))
            is_kept = True
        if not is_kept:
            self._refused |= {n: self._refused.get(n, False) | cores[n] for n in shown}
        return True

    def _is_confirmed(
        self, track: Track, free: Mapping[int, Mask], drawn: Mapping[int, Mask], needed_votes: int, total_area: float
    ) -> bool:
        """Whether the votes show enough of what a new object adds; less will do if its absence would leave a hole."""
        masks = track.read_masks(free)
        added, shown = _count_common(masks, {n: ~drawn[n] for n in masks}), _count_common(masks, free)
        if len(masks) < needed_votes or shown <= TRACKING.min_area * total_area / 2 * len(masks):
            return False
        return shown > TRACKING.min_support * added or (shown > TRACKING.held_support * added and self._is_held(track))

    def _is_held(self, track: Track) -> bool:
        """Whether a thing moves in front of the other objects, as a kettle does in front of a shirt."""
        masks = track.read_masks(self.votes.positions)
        others = [other for other in self.tracks if other is not track]
        contacts = [contact(mask, subtract(self.tracker.unite(others, n) > 0.5, mask)) for n, mask in masks.items()]
        return sum(contacts) > _MIN_HELD * len(masks) and 2 * sum(self._find_motion(track).values()) >= len(masks)

    def _refuse_furniture(self, position: int, mask: Mask) -> None:
        """Refuse the unsure regions of a vote that do not move: until somebody comes, the proposer takes a stove."""
        keys, vote = self.votes.keys, self.votes[position]
        other = min((key for key in keys if key != position), key=lambda key: abs(key - position), default=None)
        if other is None:
            return
        count, labels = label_regions(vote)
        for region in (labels == label for label in range(1, count)):
            near = touched_regions(vote > 0.1, region)
            is_unsure = (region & mask).any() and iou(near & (vote > 0.9), near) < _SURE_VOTE
            if is_unsure and is_at_rest(self.tracker.frames, region, position, other):
                self._refused[position] = self._refused.get(position, False) | region

    def _check_jumps(self, tracks: Sequence[Track], source: int, target: int) -> None:
        """An object returns or jumps only to where a vote shows it: SAM 2 may have found something that is like it."""
        for track in tracks:
            if track.name is None and target in track.logits and not self.tracker.continues(track, source, target):
                shown = (self.votes[target] > 0.5) & ~self._refused.get(target, np.False_)
                needed = TRACKING.lost_support if source in track.logits else TRACKING.min_support
                if coverage(shown, track.logits[target] > 0) < needed:
                    track.remove(target)

    def _is_scenery(self, track: Track, drawn: Mapping[int, Mask]) -> bool:
        """Whether a late object moves with its surroundings in most frames, apart from the other objects."""
        if not self._is_chosen or self._in_front:
            return False
        masks, moves = track.read_masks(drawn), self._find_motion(track)
        return 2 * sum(not (moves[n] or contact(masks[n], drawn[n])) for n in masks.keys() & moves) > len(moves)

    def _find_motion(self, track: Track) -> dict[int, bool]:
        masks, keys = track.read_masks(self.votes.positions), self.votes.keys
        return find_motion(self.tracker.frames, masks, keys[0], keys[-1])

    def _add_voted(self, track: Track, position: int, masks: Mapping[int, Mask]) -> None:
        """Keep a new object of the votes. If it is a part of another, that one goes on with it."""
        for whole in self.tracks:
            others = whole.read_masks(masks)
            if len(others) == len(masks) and all(_is_attached(masks[n], others[n]) for n in masks):
                whole.logits |= {
                    n: np.logaddexp(whole.logits[n], track.logits[n]) for n in track.logits if n in whole.logits
                }
                around = self._unite(position) | (self._select(self.votes.average(position)) > 0.5)
                whole.references = self.tracker.begin(position, whole.logits[position], around).references
                whole.memories.clear()
                return
        self.add(track)

    def _track_new(
        self, position: int, drawn: Mask, total_area: float, is_accepted: Callable[[Track], bool]
    ) -> list[Track]:
        """Outline new objects in one key frame, and track those that have a chance into all others that wait."""
        tracker = self.tracker
        shown = self._select(self.votes.average(position)) > 0.5
        free = subtract(shown, drawn | self._refused.get(position, False))
        detections = self._detect(tracker.frames.image(position)) if self._detect else []
        beings = select_shown(list_beings(detections), free, total_area)
        boxes = (draw_box(box, free.shape) for being in beings for box in being)
        around = np.any([free if self._in_front else shown | drawn, *boxes], 0)
        is_finer = not (self._saves_time and is_plain(tracker.close_up(position, around), free))
        close_up = tracker.close_up(position, around, is_finer=is_finer)
        outlines = outline_objects(close_up, shown | drawn, free, total_area, beings)
        del close_up  # and with a finer one its encoder
        del outlines[self._max_objects - self._count_voted() :]
        if self._saves_time and self._is_chosen and outlines:  # later candidates are mostly refused
            outlines = list(compress(outlines, map(is_accepted, self._try(outlines, position))))
        tracks = [tracker.begin(position, logits, around) for logits in outlines]
        self.trace(tracks, position)
        return tracks

    def _try(self, outlines: Sequence[Logits], position: int) -> list[Track]:
        """Return rough tracks of candidates, from small close-ups, which take a quarter of the time."""
        tracker, around = self.tracker.create_small(), np.max(outlines, 0) > 0
        tracks = [tracker.begin(position, logits, around) for logits in outlines]
        for source, target in self._walk(position):
            tracker.advance(tracks, source, target)
            self._check_jumps(tracks, source, target)
        return tracks

    def _walk(self, position: int) -> list[tuple[int, int]]:
        """Return the steps from a key frame into all others that wait, forth and back."""
        keys = self.votes.keys
        return [*pairwise(keys[keys.index(position) :]), *pairwise(keys[keys.index(position) :: -1])]


def _count_common(masks: Mapping[int, Mask], others: Mapping[int, Mask]) -> int:
    """Return the number of pixels that two series of masks, by position, have in common."""
    return sum(int(np.count_nonzero(mask & others[n])) for n, mask in masks.items() if n in others)


def _is_covered(masks: Mapping[int, Mask], by: Mapping[int, Mask]) -> bool:
    return _count_common(masks, by) > RULES.same_mask * _count_common(masks, masks)


def _have_same_boxes(masks: Mapping[int, Mask], others: Mapping[int, Mask]) -> bool:
    return 2 * sum(is_same_box(box_around(mask), box_around(others[n])) for n, mask in masks.items()) > len(masks)


def _is_attached(part: Mask, whole: Mask) -> bool:
    """Whether a mask is a small part that borders on another one."""
    is_small = np.count_nonzero(part) < TRACKING.attached_area * np.count_nonzero(whole)
    return bool(is_small) and contact(part, whole) > _MIN_CONTACT
