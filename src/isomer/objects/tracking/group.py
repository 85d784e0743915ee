"""A group of objects that are tracked in the same close-ups. Votes or a prompt choose them; see `voted` and `prompted`.

A thing is what an object holds, wears or rides. It has a track of its own, with that object as its `holder`.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise

import numpy as np

from isomer.masks import Mask, Probability
from isomer.objects.detection.detected_objects import is_same_box
from isomer.objects.geometry import box_around, contact, coverage, is_covered
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.evidence import Candidacy, Evidence, decide
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.newcomers import has_new_region
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.waiting_keys import WaitingKeys


def select_all(probability: Probability) -> Probability:
    """Return a vote as it is."""
    return probability


class ObjectGroup(ABC):
    """The main objects of a shot, or its bystanders.

    Args:
        tracker: Tracks the objects.
        select: Returns the part of a proposer's map that is about this group.
        in_front: The main objects, if these are the bystanders; their pixels begin no object here.

    Attributes:
        tracker: The same tracker.
        tracks: The objects, and the things that they hold.
        waiting: The key frames that wait, as this group sees them.
        votes: Their positions, and the proposer's maps.
        is_overfull: Whether it has had no room for a candidate.
        prompted: Positions of the frames with a prompt, which are key frames; none if votes choose the objects.
    """

    def __init__(
        self,
        tracker: KeyFrameTracker,
        select: Callable[[Probability], Probability] = select_all,
        in_front: ObjectGroup | None = None,
    ) -> None:
        self.tracker = tracker
        self.tracks: list[Track] = []
        self.waiting = WaitingKeys(tracker, select)
        self.votes = self.waiting.votes
        self.is_overfull = False
        self.prompted: set[int] = set()
        self._in_front = in_front

    @abstractmethod
    def advance(self, source: int, target: int) -> None:
        """Track the objects from a key frame into the next."""

    @abstractmethod
    def choose(self, is_end: bool) -> None:
        """Begin and end objects in the key frames that wait; `is_end` says whether the shot ends with these."""

    @property
    def is_searching(self) -> bool:
        """Whether an object may soon come: there is none yet, or one is lost."""
        is_lost = (self.votes.keys[-1] not in track.logits for track in self.tracks if not track.holder)
        return not self.tracks or any(is_lost)

    def trace(self, tracks: Sequence[Track], position: int, *, is_corrected: bool = False) -> None:
        """Track new objects from their key frame into all others that wait, back and forth.

        Only corrected ones heed the votes. That would hide the mistakes of a first outline from the disputes.
        """
        for source, target in self._walk(position):
            drawn = self.tracker.unite(self.tracks, target) > 0.5
            vote = self.votes.get(target) if is_corrected else None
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
        return Evidence(self.waiting, track, others, self._in_front.tracks if self._in_front else (), candidate)

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.waiting.forget_before(position)
        for track in self.tracks:
            track.leave_behind(position, lambda n: n < position)

    def is_plainly_voted(self) -> bool:
        """Whether the votes show these objects beyond doubt, and nothing else."""
        self.votes.collect(TRACKING.vote_interval)
        return all(self.gather(track).is_beyond_doubt for track in self.tracks) and self._agrees_with_votes()

    def unite(self, position: int) -> Mask:
        """Return the pixels of this group's objects in a key frame, and of those in front."""
        return self.tracker.unite(self.tracks + (self._in_front.tracks if self._in_front else []), position) > 0.5

    def _agrees_with_votes(self) -> bool:
        """Whether the votes so far support all objects and show nothing else."""
        is_kept = (decide(self.gather(track)) for track in self.tracks)
        is_new = (has_new_region(shown, self.unite(n)) for n, shown in self.waiting.read_votes().items())
        return all(is_kept) and not any(is_new)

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
        shown = (self.votes[target] > 0.5) & ~taken & ~self.waiting.refused.get(target, np.False_)
        return coverage(shown, mask) >= (TRACKING.lost_support if source in track.logits else TRACKING.min_support)

    def _walk(self, position: int) -> list[tuple[int, int]]:
        """Return pairs of neighboring key frames that lead from one to all that wait: forward, then backward."""
        keys = self.votes.keys
        return [*pairwise(keys[keys.index(position) :]), *pairwise(keys[keys.index(position) :: -1])]


def _have_same_boxes(masks: Mapping[int, Mask], others: Mapping[int, Mask]) -> bool:
    return 2 * sum(is_same_box(box_around(mask), box_around(others[n])) for n, mask in masks.items()) > len(masks)
