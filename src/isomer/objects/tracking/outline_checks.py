"""Check the outlines of a group against its votes: add what an object holds, and trim what it has in excess."""

from collections.abc import Sequence

import numpy as np

from isomer.masks import Mask
from isomer.objects.geometry import distance_to, remove_thin
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.disputes import Dispute, measure_seam
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.outline import find_core
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.votes import heed_vote
from isomer.objects.tracking.waiting_keys import add_masks


class OutlineChecks:
    """Corrects the outlines of one group. A first outline is checked before any frame is finished.

    Args:
        may_take_away: Whether votes may take parts from an object, and not only add things.
    """

    def __init__(self, may_take_away: bool) -> None:
        self._may_take_away = may_take_away
        self._next_check = 0  # position that the newest key frame must reach before outlines are checked again

    def run(self, group: ObjectGroup, new: Sequence[Track]) -> None:
        """Correct the outlines that the votes dispute, given the objects that have just begun."""
        unchecked = list(new)
        if group.votes.keys[-1] >= self._next_check:
            for track in [track for track in group.tracks if track.may_hold]:
                self._add_things(group, track)
                if self._may_take_away and self._trim(group, track) and track in unchecked:
                    unchecked.remove(track)  # it was tracked again, and has heeded the votes on its way
        for track in unchecked:
            if self._may_take_away and not track.holder:
                _heed_votes(group, track)

    def _add_things(self, group: ObjectGroup, track: Track) -> None:
        """Give an object what the votes show on it. Of the regions in all votes, the strongest is tried first."""
        tried = dict(group.waiting.scenery)
        for _ in range(TRACKING.max_things):
            if sum(other.holder is not None for other in group.tracks) >= TRACKING.max_things:
                return
            dispute = self._find_serious_dispute(group, track, is_missing=True)
            if not dispute or not (strongest := dispute.find_strongest(tried)):
                return
            position, region = strongest
            add_masks(tried, {position: region})
            if thing := _outline_again(group, track, dispute, position, region):
                masks = thing.read_masks(dispute.masks)
                add_masks(tried, masks)
                if dispute.is_settled_by(masks, position) and _is_held(group, thing, position):
                    group.tracks.append(thing)

    def _trim(self, group: ObjectGroup, track: Track) -> bool:
        """Take from an object what the votes deny; return whether anything was taken."""
        is_trimmed = False
        for _ in range(TRACKING.max_things):
            # Each region needs a dispute of its own, or it would get the credit for the one before it.
            dispute = self._find_serious_dispute(group, track, is_missing=False)
            if not dispute or not _trim_one_region(group, track, dispute):
                break
            is_trimmed = True
        return is_trimmed

    def _find_serious_dispute(self, group: ObjectGroup, track: Track, is_missing: bool) -> Dispute | None:
        """Return what several votes hold against an object. More frames vote only if a first one disagrees."""
        dispute = _find_dispute(group, track, is_missing)
        if not dispute.regions:
            return None
        known_votes = group.votes.positions
        group.votes.collect(TRACKING.vote_interval)
        if group.votes.positions != known_votes:
            dispute = _find_dispute(group, track, is_missing)
        if not dispute.is_serious:
            return None
        self._next_check = group.votes.keys[-1] + TRACKING.retry_interval
        return dispute


def _find_dispute(group: ObjectGroup, track: Track, is_missing: bool) -> Dispute:
    masks = track.read_masks(group.votes.positions)
    votes = {position: group.votes[position] for position in masks}
    drawn = {position: group.unite(position) for position in masks}
    return Dispute(votes, masks, drawn, is_missing)


def _outline_again(group: ObjectGroup, track: Track, dispute: Dispute, position: int, region: Mask) -> Track | None:
    """Return the track of the thing in a disputed region, or of the object without it; None if SAM 2 sees none."""
    close_up = group.tracker.find_close_up(position, dispute.drawn[position] | region)
    if (logits := dispute.outline(close_up, track.logits[position], position, region)) is None:
        return None
    new = group.tracker.begin_in(close_up, position, logits)
    new.holder = track if dispute.is_missing else None
    group.trace([new], position, is_corrected=True)
    return new


def _is_held(group: ObjectGroup, thing: Track, position: int) -> bool:
    """Whether a thing is no scenery. A small or thin one needs less: votes doubt it, and the flow misses much of it."""
    assert thing.holder
    area = int(np.count_nonzero(thing.holder.logits[position] > 0))
    is_small = np.count_nonzero(find_core(thing.logits[position] > 0, area)) <= TRACKING.min_area * area
    evidence = group.gather(thing)
    return not evidence.stays_behind if is_small else evidence.is_lively


def _trim_one_region(group: ObjectGroup, track: Track, dispute: Dispute) -> bool:
    """Take the first region from an object that settles a dispute; return whether there is one."""
    position = dispute.clearest
    for region in dispute.regions[position]:
        if dispute.is_false_hole(group.tracker.frames.image(position), position, region):
            continue
        trimmed = _outline_again(group, track, dispute, position, region)
        if trimmed and dispute.is_settled_by(trimmed.read_masks(dispute.masks), position):
            trimmed.forget(lambda n: n not in track.logits or not group.votes.is_open(n))
            track.references, track.memories = trimmed.references, trimmed.memories
            track.logits = track.logits | trimmed.logits
            return True
    return False


def _heed_votes(group: ObjectGroup, track: Track) -> None:
    """Let the votes decide the parts of a new object that SAM 2 is unsure of, as they will in later key frames."""
    for position, mask in track.read_masks(filter(group.votes.is_open, group.votes.positions)).items():
        logits = track.logits[position]
        is_taken = np.any([other.logits[position] > logits for other in group.tracks if position in other.logits], 0)
        heeded = heed_vote(logits, group.votes[position], is_taken)
        seam = measure_seam(mask)  # along the outline, SAM 2 is the more exact of the two
        parts = remove_thin((heeded > 0) ^ mask, seam)
        if parts.any():
            track.logits[position] = np.where(distance_to(parts) <= seam, heeded, logits)
