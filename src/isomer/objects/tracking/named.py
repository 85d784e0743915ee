"""Track the detected objects: each begins where it is sighted, unless a tracked object has its box already."""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from isomer.objects.detection.choice import Choice, Role
from isomer.objects.detection.detected_objects import Sighting, kind_of
from isomer.objects.geometry import Box, Point, box_around, compare_boxes, coverage, draw_box
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.outline import outline_box
from isomer.objects.tracking.track import Track

_MIN_FIT = 0.5  # of the box of a named object to a later one of the detector; below it SAM 2 has lost it
_LARGE = 0.25  # area of a box, as a fraction of the frame, from which on its outline needs a finer close-up


class ChosenPoint(NamedTuple):
    """A point on an object, with the position of its frame and that of the first frame of its shot."""

    point: Point
    position: int = 0
    shot_start: int = 0


class Search(NamedTuple):
    """The sources of the tracker's objects.

    Attributes:
        choices: The detected objects of the whole video.
        has_votes: Whether the proposer runs too.
        is_generous: Whether a missed object is worse than a wrong one, as it is for hiding.
        point: Point on the one object of its shot; None to let the proposer choose in all shots.
    """

    choices: Sequence[Choice] = ()
    has_votes: bool = True
    is_generous: bool = False
    point: ChosenPoint | None = None


class _Sighted(NamedTuple):
    choice: Choice
    sighting: Sighting

    @property
    def box(self) -> Box:
        return self.sighting.detection.box


class NamedObjects:
    """Adds the detected objects to the tracked ones of one shot.

    Args:
        choices: The detected objects.
        start: Position of the shot's first frame in the video; all other positions count from there.
        groups: The main objects, then the bystanders if they are tracked.
    """

    def __init__(self, choices: Sequence[Choice], start: int, groups: Sequence[ObjectGroup]) -> None:
        self._start, self._groups, self._main = start, groups, groups[0]
        self._sightings: dict[int, list[_Sighted]] = defaultdict(list)  # by position, until they have been used
        self._choices: dict[Track, Choice] = {}
        for choice in choices:
            for sighting in choice.obj.sightings:
                self._sightings[sighting.position - start].append(_Sighted(choice, sighting))

    def is_sighted(self, position: int) -> bool:
        """Whether the detector has found objects in a frame, which has to be a key frame then."""
        return position in self._sightings

    def begin(self) -> None:
        """Begin the detected objects in the key frames that wait, from the frame in which they are most prominent."""
        self._choices = {track: self._choices[track] for track in self._list_tracks() if track in self._choices}
        waiting = [position for position in self._main.votes.keys if position in self._sightings]
        for position in sorted(waiting, key=lambda n: -sum(seen.sighting.weight for seen in self._sightings[n])):
            new = self._match(position)
            self._sightings[position] = [seen for seen in new if seen.choice.role is Role.OTHER]
            self._begin(position, [seen for seen in new if seen.choice.role is not Role.OTHER])
        for track, choice in self._choices.items():
            self._limit(track, choice)
            self._regroup(track, choice)

    def name_others(self, position: int) -> None:
        """Give the remaining names of a frame to the objects that the votes have begun; then the frame is done."""
        if position in self._sightings:
            self._match(position)
            del self._sightings[position]

    def _list_tracks(self) -> list[Track]:
        return [track for group in self._groups for track in group.tracks]

    def _match(self, position: int) -> list[_Sighted]:
        """Name the tracks that fit the sightings of a frame, the best fit first; return the other sightings."""
        sighted = self._sightings[position]
        boxes = {t: box_around(t.logits[position] > 0) for t in self._list_tracks() if position in t.logits}
        fits = {(n, t): compare_boxes(seen.box, box) for n, seen in enumerate(sighted) for t, box in boxes.items()}
        unmatched = dict(enumerate(sighted))
        for number, track in sorted(fits, key=lambda pair: -fits[pair]):
            choice = sighted[number].choice
            is_alike = track.name is None or kind_of(track.name) == kind_of(choice.obj.name)
            needed = RULES.same_mask if track.name is None else _MIN_FIT
            if number in unmatched and track in boxes and is_alike and fits[number, track] >= needed:
                del unmatched[number], boxes[track]
                if track.name is None:
                    track.name, self._choices[track] = choice.obj.name, choice
        return list(unmatched.values())

    def _begin(self, position: int, sighted: Sequence[_Sighted]) -> None:
        """Outline objects in a key frame, and track them together into all others that wait."""
        new: dict[ObjectGroup, dict[Track, Choice]] = defaultdict(dict)
        shape = self._main.tracker.frames.map_shape(position)
        boxes = [draw_box(seen.box, shape) for seen in sighted]
        for (choice, sighting), box in zip(sighted, boxes, strict=True):
            close_up = self._main.tracker.close_up(position, box, is_finer=bool(box.mean() > _LARGE))
            logits = outline_box(close_up, sighting.detection.box)
            if (mask := logits > 0).any():
                is_main = (
                    choice.role is Role.MAIN or coverage(self._main.votes[position] > 0.5, mask) >= TRACKING.min_support
                )
                group = self._main if is_main else self._groups[-1]
                track = group.tracker.begin(position, logits, np.any(boxes, 0) if is_main else box)
                track.name, new[group][track] = choice.obj.name, choice
        for group, choices in new.items():
            group.trace(list(choices), position)
            for track, choice in choices.items():
                self._limit(track, choice)
                self._choices[group.add(track)] = choice

    def _limit(self, track: Track, choice: Choice) -> None:
        """Take an object out of the frames that show its rival; see `Choice.after`."""
        after, before = choice.after - self._start, None if choice.before is None else choice.before - self._start
        track.forget(lambda position: position <= after or (before is not None and position >= before))

    def _regroup(self, track: Track, choice: Choice) -> None:
        """Make a detected object a main one once the votes support it, and a bystander once they have left it."""
        support = self._main.gather(track).support
        if (
            track.holder
            or choice.role is Role.MAIN
            or support is None
            or TRACKING.lost_support <= support < TRACKING.min_support
        ):
            return
        group = self._main if support >= TRACKING.min_support else self._groups[-1]
        if track not in group.tracks:
            for other in self._groups:
                other.tracks = [kept for kept in other.tracks if kept is not track]
            group.tracks.append(track)
