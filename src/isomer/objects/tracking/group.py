"""Choose the objects of a shot: outline candidates, track them through the frames that wait, and let `decide` judge.

A thing is what an object holds, wears or rides. It has a track of its own, with that object as its `holder`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import compress, pairwise
from statistics import fmean

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou
from isomer.objects.detection.detected_objects import is_same_box, list_beings
from isomer.objects.geometry import box_around, contact, coverage, draw_box, is_covered, subtract
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.disputes import Dispute
from isomer.objects.tracking.evidence import Candidacy, Evidence, decide
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.newcomers import MIN_NEW_VOTES, Newcomer, find_newcomer, has_new_region
from isomer.objects.tracking.outline import find_core, is_plain, outline_objects, select_shown
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.waiting_keys import WaitingKeys
from isomer.runtime.networks.detector import Detect

_ROUNDS = 2  # frames in which objects are outlined in one choice; in the first one, some may be hidden
_GOOD_FIT = 0.7  # IoU with the votes below which first outlines are drawn in a second frame too
_POOR_FIT = 0.3  # the same from which on they are better than a shot without any object
_MAX_CUTS = 3  # pieces that are cut from one object in one choice
_MIN_CONTACT = 0.1  # fraction of its outline with which a part borders on its whole


def _select_all(probability: Probability) -> Probability:
    return probability


class ObjectGroup:
    """Objects that are chosen by the same votes and tracked in the same close-ups: the main ones, or the bystanders.

    Args:
        tracker: Tracks the objects.
        select: Returns the part of a proposer's map that is about this group.
        in_front: The main objects, if these are the bystanders; their pixels begin no object here.
        detect: Finds people and animals for first outlines; None for no detector.
        max_objects: Number of objects at one time that the votes may begin.
        saves_time: Whether to skip the finer close-up for a candidate that SAM 2 and the votes draw alike.
        is_generous: Whether votes may take no parts away, and later candidates need not pass on small close-ups first.

    Attributes:
        tracker: The same tracker.
        tracks: The objects, and the things that they hold.
        votes: The key frames that wait, and the proposer's maps.
        is_overfull: Whether it has had no room for a candidate.
        prompted: Positions of the frames with a prompt, which are key frames; none if votes choose the objects.
    """

    def __init__(
        self,
        tracker: KeyFrameTracker,
        select: Callable[[Probability], Probability] = _select_all,
        in_front: ObjectGroup | None = None,
        detect: Detect | None = None,
        max_objects: int = TRACKING.max_objects,
        saves_time: bool = False,
        is_generous: bool = True,
    ) -> None:
        self.tracks: list[Track] = []
        self.is_overfull, self.prompted = False, set[int]()
        self._waiting = WaitingKeys(tracker, select)
        self.tracker, self.votes, self._in_front, self._detect = tracker, self._waiting.votes, in_front, detect
        self._max_objects, self._saves_time, self._is_generous = max_objects, saves_time, is_generous
        self._refused: dict[int, Mask] = {}  # by position: regions whose candidates were refused
        self._needs_votes = False  # whether a large new region had too few votes in the last choice
        self._is_chosen = False  # whether the shot has had an object
        self._next_try = 0  # position that the newest key frame must reach before a small region is tried again
        self._next_correction = 0  # the same before an outline is corrected again

    @property
    def is_searching(self) -> bool:
        """Whether an object may soon come: there is none yet, one is lost, or the votes have begun to show one."""
        is_lost = (self.votes.keys[-1] not in track.logits for track in self.tracks if not track.holder)
        return not self.tracks or self._needs_votes or any(is_lost)

    def advance(self, source: int, target: int) -> None:
        """Track the objects into the next key frame, where its vote decides what SAM 2 is unsure of."""
        vote = None
        if self.tracks and not (self._is_generous or self._in_front):  # the votes have only traces of bystanders
            self.votes.collect(TRACKING.vote_interval, skips_calm=True)
            vote = self.votes.get(target)
        self.tracker.advance(self.tracks, source, target, vote=vote)
        self._check_jumps(self.tracks, source, target)

    def choose(self, is_end: bool) -> None:
        """End the objects that have lost their evidence, and begin new ones in all key frames that wait.

        Args:
            is_end: Whether the last of these is the last of the shot.
        """
        self._needs_votes, self._waiting.counts_doubt = False, not (self._is_chosen or self._in_front)
        if self.tracks:
            self.votes.collect(2 * TRACKING.vote_interval, skips_calm=True)
        if not self.tracks or is_end or not self._agrees_with_votes():
            # The first choice lasts, so all its regular key frames vote.
            self.votes.collect(TRACKING.vote_interval if self._is_chosen else TRACKING.key_distance)
            self._end_refused()
            self._begin_newcomers(is_end)
        if not self._in_front:
            self._correct_outlines()
        self._is_chosen |= bool(self.tracks)

    def trace(self, tracks: Sequence[Track], position: int, *, is_corrected: bool = False) -> None:
        """Track new objects from their key frame into all others that wait, back and forth.

        Only corrected ones heed the votes. That would hide the mistakes of a first outline from the disputes.
        """
        for source, target in self._walk(position):
            drawn, vote = (
                self.tracker.unite(self.tracks, target) > 0.5,
                self.votes.get(target) if is_corrected else None,
            )
            self.tracker.advance(tracks, source, target, drawn, is_known=True, vote=vote)
            self._check_jumps(tracks, source, target)

    def add(self, track: Track) -> Track:
        """Add a new object. From its first frame on, it replaces the objects that lie within it.

        An object with a name is replaced only by one with the same name or the same boxes. If such an object covers the
        new one instead, it stays and takes the frames that it lacks.

        Returns:
            The track that has the object now. It is the oldest one that was replaced, if any, so that the ID stays.
        """
        masks = track.read_masks(self.votes.keys)
        named = (other for other in self.tracks if other.name is not None and track.name in (None, other.name))
        twins = [other for other in named if _have_same_boxes(other.read_masks(masks), masks)]
        if whole := next((twin for twin in twins if is_covered(masks, twin.read_masks(masks))), None):
            whole.logits = track.logits | whole.logits
            return whole
        alike = (other for other in self.tracks if other.name in (None, track.name) or other in twins)
        parts = [other for other in alike if not other.holder and is_covered(other.read_masks(masks), masks)]
        for part in parts:
            part.forget(lambda position: position >= min(masks))
        if not parts:
            self.tracks.append(track)
            return track
        oldest = parts[0]
        oldest.references, oldest.name = track.references, oldest.name if track.name is None else track.name
        oldest.logits, oldest.memories = oldest.logits | track.logits, oldest.memories | track.memories
        return oldest

    def gather(self, track: Track, candidate: Candidacy | None = None) -> Evidence:
        """Return the evidence for an object, or for a candidate."""
        others = [other for other in self.tracks if other is not track]
        return Evidence(self._waiting, track, others, self._in_front.tracks if self._in_front else (), candidate)

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self._waiting.forget_before(position)
        self._refused = {n: mask for n, mask in self._refused.items() if n >= position}
        for track in self.tracks:
            track.leave_behind(position, lambda n: n < position)

    def is_plainly_voted(self) -> bool:
        """Whether the votes show these objects beyond doubt, and nothing else."""
        self.votes.collect(TRACKING.vote_interval)
        return all(self.gather(track).is_beyond_doubt for track in self.tracks) and self._agrees_with_votes()

    def _count_voted(self) -> int:
        return sum(track.name is None and not track.holder for track in self.tracks)

    def _unite(self, position: int) -> Mask:
        """Return the pixels of this group's objects in a key frame, and of those in front."""
        return self.tracker.unite(self.tracks + (self._in_front.tracks if self._in_front else []), position) > 0.5

    def _agrees_with_votes(self) -> bool:
        """Whether the votes so far support all objects and show nothing else."""
        is_kept = (decide(self.gather(track)) for track in self.tracks)
        is_new = (has_new_region(shown, self._unite(n)) for n, shown in self._waiting.read_votes().items())
        return all(is_kept) and not any(is_new)

    def _end_refused(self) -> None:
        """End the objects that `decide` refuses. Each keeps its masks up to the last vote that shows it."""
        for evidence in map(self.gather, self.tracks):
            if not decide(evidence):
                evidence.track.keep_until(evidence.last_supported)
        self.tracks = [track for track in self.tracks if track.logits]

    def _begin_newcomers(self, is_end: bool) -> None:
        """Outline what the votes show and no object explains, and keep what passes."""
        if is_last_chance := is_end and not (self._is_chosen or self._in_front):
            self._refused.clear()
        for _ in range(_ROUNDS):
            shown = self._waiting.read_votes()
            if not (newcomer := find_newcomer(shown, {n: self._unite(n) for n in shown}, self._refused)):
                return
            needed_votes = self._count_needed_votes(newcomer, is_end)
            if len(newcomer.sizes) < needed_votes:
                if not newcomer.is_large:
                    return
                self._needs_votes = True  # somebody who hurries through needs those of more frames
                self.votes.collect_beside(list(newcomer.sizes)[-1])
            elif self._is_worth_a_try(newcomer):
                self._try_newcomer(newcomer, needed_votes, is_last_chance)
            else:
                return

    def _count_needed_votes(self, newcomer: Newcomer, is_end: bool) -> int:
        """Return the number of votes that have to show a new region.

        Few votes can show somebody who enters at the end of a shot, or leaves at its start. So these few are enough for
        a large region or a bystander at the end, and for the first main object at the start.
        """
        may_be_last = is_end and newcomer.is_steady and (newcomer.is_large or self._in_front is not None)
        is_last = may_be_last and max(newcomer.sizes) == max(newcomer.free)
        is_first = min(newcomer.sizes) == 0 and not self._is_chosen and not self._in_front
        return min(MIN_NEW_VOTES, len(newcomer.sizes if is_last or is_first else newcomer.free))

    def _is_worth_a_try(self, newcomer: Newcomer) -> bool:
        """Whether to outline a new region. Most small ones are mistakes, so only steady ones are tried, and rarely.

        For the first objects of a shot two votes are enough, because somebody may be hidden in the others.
        """
        if newcomer.is_large or (not self._is_chosen and len(newcomer.sizes) > 1):
            return True
        return newcomer.is_steady and self.votes.keys[-1] >= self._next_try

    def _try_newcomer(self, newcomer: Newcomer, needed_votes: int, is_last_chance: bool) -> None:
        """Outline the objects of a new region, and keep those that pass; at the last chance doubtful ones too."""
        if self._is_chosen:
            self._next_try = self.votes.keys[-1] + TRACKING.retry_interval
        if not (room := self._max_objects - self._count_voted()):
            self.is_overfull = True
            return
        is_bystander = self._in_front is not None
        candidacy = Candidacy(newcomer.free, newcomer.total_area, needed_votes, self._is_chosen, is_bystander)
        position, *others = newcomer.rank_frames()
        tracks = self._propose(position, candidacy, room)
        if others and not (self._is_chosen or is_bystander) and self._measure_fit(tracks) < _GOOD_FIT:
            tracks = max(tracks, self._propose(others[0], candidacy, room), key=self._measure_fit)
        is_kept = False
        # Each is judged beside those that have passed, so the doubtful ones come last.
        for track in sorted(tracks, key=lambda track: self.gather(track, candidacy).doubt):
            if self._passes(track, candidacy):
                self._add_voted(track)
                is_kept = True
        if is_kept:
            return
        if is_last_chance and not self.tracks and self._measure_fit(tracks) > _POOR_FIT:
            for track in tracks:
                if self.gather(track, candidacy).size > TRACKING.min_area:
                    self._add_voted(track)
        else:
            self._refused |= {n: self._refused.get(n, False) | core for n, core in newcomer.cores.items()}

    def _propose(self, position: int, candidacy: Candidacy, room: int) -> list[Track]:
        """Outline candidates in the frame of a vote, and return their tracks through all key frames that wait."""
        outlines, around = self._outline(position, candidacy.total_area)
        outlines = outlines[:room]
        if self._is_chosen and outlines and not self._is_generous:  # later candidates are mostly refused
            passes = [self._passes(track, candidacy) for track in self._trace_roughly(outlines, position)]
            outlines = list(compress(outlines, passes))
        tracks = [self.tracker.begin(position, logits, around) for logits in outlines]
        self.trace(tracks, position)
        return tracks

    def _measure_fit(self, candidates: Sequence[Track]) -> float:
        """Return the mean IoU of the votes with the objects and some candidates."""
        shown, tracks = self._waiting.read_votes(), [*self.tracks, *candidates]
        return fmean(iou(mask, self.tracker.unite(tracks, n) > 0.5) for n, mask in shown.items() if mask.any())

    def _passes(self, track: Track, candidacy: Candidacy) -> bool:
        """Whether a candidate becomes an object. A late one first loses its masks from before its arrival."""
        if candidacy.is_late and (arrival := self.gather(track).arrival) is not None:
            track.forget(lambda position: position < arrival)
        return decide(self.gather(track, candidacy))

    def _outline(self, position: int, total_area: float) -> tuple[list[Logits], Mask]:
        """Return the first outlines of the new objects in the frame of a vote, and the area of their close-up."""
        tracker, shown, drawn = self.tracker, self._waiting.read_average(position), self._unite(position)
        free = subtract(shown, drawn | self._refused.get(position, False))
        detections = self._detect(tracker.frames.image(position)) if self._detect else []
        beings = select_shown(list_beings(detections), free, total_area)
        boxes = (draw_box(part.box, free.shape) for being in beings for part in being)
        around = np.any([free if self._in_front else shown | drawn, *boxes], 0)
        is_finer = not (self._saves_time and is_plain(tracker.close_up(position, around), free))
        close_up = tracker.close_up(position, around, is_finer=is_finer)
        return outline_objects(close_up, shown | drawn, free, total_area, beings), around

    def _trace_roughly(self, outlines: Sequence[Logits], position: int) -> list[Track]:
        """Return tracks of candidates from small close-ups, which take a quarter of the time."""
        tracker, around = self.tracker.create_small(), np.max(outlines, 0) > 0
        tracks = [tracker.begin(position, logits, around) for logits in outlines]
        for source, target in self._walk(position):
            tracker.advance(tracks, source, target)
            self._check_jumps(tracks, source, target)
        return tracks

    def _add_voted(self, track: Track) -> None:
        """Add an object that the votes have shown. A small one that borders on another is a thing of that."""
        masks = track.read_masks(self.votes.positions)
        for whole in (other for other in self.tracks if not other.holder):
            others = whole.read_masks(masks)
            if len(others) == len(masks) and all(_is_attached(masks[n], others[n]) for n in masks):
                track.holder = whole
                self.tracks.append(track)
                return
        is_late = self._was_missed(track)
        if self.add(track) is track and is_late:
            track.late_start = self.votes.keys[0]

    def _was_missed(self, track: Track) -> bool:
        """Whether a new main object has to be traced back into finished frames; a piece of another is not worth it."""
        if (first := self.votes.keys[0]) == 0 or first not in track.logits or self._in_front:
            return False
        drawn = self._unite(first)
        added = subtract(track.logits[first] > 0, drawn)
        return bool(added.any()) and not _is_attached(added, drawn)

    def _correct_outlines(self) -> None:
        """Correct the outlines that the votes dispute. A first outline is checked before any frame is finished."""
        if self.votes.keys[-1] < self._next_correction:
            return
        for track in [track for track in self.tracks if track.may_hold]:
            if not self._is_full and (dispute := self._find_serious_dispute(track, is_missing=True)):
                for region in dispute.regions[dispute.clearest]:
                    self._add_thing(track, dispute, region)
            for _ in range(0 if self._is_generous else _MAX_CUTS):
                # Each cut needs a dispute of its own, or it would get the credit for the one before it.
                dispute = self._find_serious_dispute(track, is_missing=False)
                if not (dispute and any(self._cut(track, dispute, part) for part in dispute.regions[dispute.clearest])):
                    break

    def _find_serious_dispute(self, track: Track, is_missing: bool) -> Dispute | None:
        """Return what several votes hold against an object. More frames vote only if a first one disagrees."""
        if not self._find_dispute(track, is_missing).regions:
            return None
        self.votes.collect(TRACKING.vote_interval)
        if not (dispute := self._find_dispute(track, is_missing)).is_serious:
            return None
        self._next_correction = self.votes.keys[-1] + TRACKING.retry_interval
        return dispute

    @property
    def _is_full(self) -> bool:
        return sum(track.holder is not None for track in self.tracks) >= TRACKING.max_things

    def _add_thing(self, track: Track, dispute: Dispute, region: Mask) -> None:
        """Give an object the thing in a region, if that settles the dispute."""
        position = dispute.clearest
        if self._is_full or coverage(self._unite(position), region) > 0.5:
            return
        if thing := self._settle(track, dispute, region):
            # Otherwise a refused candidate would come back as a thing. A small or thin one is exempt: no vote is
            # certain of it, and the flow misses its motion.
            area = int(np.count_nonzero(dispute.masks[position]))
            is_exempt = np.count_nonzero(find_core(thing.logits[position] > 0, area)) <= TRACKING.min_area * area
            if is_exempt or self.gather(thing).is_lively:
                self.tracks.append(thing)

    def _cut(self, track: Track, dispute: Dispute, region: Mask) -> bool:
        """Take a region from an object, if that settles the dispute; return whether it does."""
        if dispute.is_false_hole(self.tracker.frames.image(dispute.clearest), region):
            return False
        if new := self._settle(track, dispute, region):
            # The frames before the first key frame are finished, so the change begins after it.
            new.forget(lambda n: n not in track.logits or n == self.votes.keys[0] > 0)
            track.references, track.memories, track.logits = new.references, new.memories, track.logits | new.logits
        return new is not None

    def _settle(self, track: Track, dispute: Dispute, region: Mask) -> Track | None:
        """Outline a disputed region again and track the result; return that track if the votes agree with it."""
        position = dispute.clearest
        close_up = self.tracker.find_close_up(position, dispute.drawn[position] | region)
        if (logits := dispute.outline(close_up, track.logits[position], region)) is None:
            return None
        new = Track([close_up.memorize(logits)], {position: logits}, holder=track if dispute.is_missing else None)
        self.trace([new], position, is_corrected=True)
        return new if dispute.is_settled_by(new.read_masks(dispute.masks)) else None

    def _find_dispute(self, track: Track, is_missing: bool) -> Dispute:
        masks = track.read_masks(self.votes.positions)
        votes, drawn = {n: self.votes[n] for n in masks}, {n: self._unite(n) for n in masks}
        return Dispute(votes, masks, drawn, is_missing)

    def _check_jumps(self, tracks: Sequence[Track], source: int, target: int) -> None:
        """Remove objects from a key frame to which they may not jump: SAM 2 may have found something similar."""
        for track in tracks:
            is_checked = target in track.logits and (track.name is None or track.holder)
            if (
                is_checked
                and not self.tracker.continues(track, source, target)
                and not self._may_jump(track, source, target)
            ):
                track.remove(target)

    def _may_jump(self, track: Track, source: int, target: int) -> bool:
        """Whether an object may be far from where it was expected.

        It may if a vote shows it there, and no other object has that place. A thing may also if it touches its holder.
        """
        mask = track.logits[target] > 0
        if track.holder and contact(mask, self.tracker.unite([track.holder], target) > 0.5):
            return True
        taken = self.tracker.unite([other for other in self.tracks if other is not track], target) > 0.5
        shown = (self.votes[target] > 0.5) & ~taken & ~self._refused.get(target, np.False_)
        return coverage(shown, mask) >= (TRACKING.lost_support if source in track.logits else TRACKING.min_support)

    def _walk(self, position: int) -> list[tuple[int, int]]:
        """Return pairs of neighboring key frames that lead from one to all that wait: forward, then backward."""
        keys = self.votes.keys
        return [*pairwise(keys[keys.index(position) :]), *pairwise(keys[keys.index(position) :: -1])]


def _have_same_boxes(masks: Mapping[int, Mask], others: Mapping[int, Mask]) -> bool:
    return 2 * sum(is_same_box(box_around(mask), box_around(others[n])) for n, mask in masks.items()) > len(masks)


def _is_attached(part: Mask, whole: Mask) -> bool:
    """Whether a mask is a small part that borders on another one."""
    is_small = np.count_nonzero(part) < TRACKING.attached_area * np.count_nonzero(whole)
    return bool(is_small) and contact(part, whole) > _MIN_CONTACT
