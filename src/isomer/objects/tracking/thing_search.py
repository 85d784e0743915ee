"""The search for held things: when it runs, in which key frame, and by which of four signs."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np

from isomer.masks import Logits, Mask
from isomer.networks.detector import Detect
from isomer.objects.detection.detected_objects import list_portable
from isomer.objects.geometry import coverage, draw_box
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.attached import find_loose, find_nearest, is_thing_sized, outline_things, touches
from isomer.objects.tracking.in_front import find_notches, outline_in_front
from isomer.objects.tracking.leashes import find_curves, outline_leash
from isomer.objects.tracking.outline import outline_box
from isomer.objects.tracking.sticks import extend_stick
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.waiting_keys import WaitingKeys
from isomer.objects.tracking.wheels import open_wheels

_SEARCHED_KEYS = 3  # in which loose pixels are found, at most
_MIN_DRAGGED = 0.3  # fraction of a leash that moves where it is found; the rest may lie on the ground


class Find(NamedTuple):
    """Candidates for things, each with its logits in one key frame."""

    position: int
    things: list[Track]


class ThingSearch:
    """Proposes what the objects of one group may hold, wear or ride.

    Args:
        waiting: The key frames that wait.
        detect: Finds things by their names; None for no detector.
        seeks_leashes: Whether to propose slack leashes too. Small close-ups and the flow would lose them.
    """

    def __init__(self, waiting: WaitingKeys, detect: Detect | None, seeks_leashes: bool = False) -> None:
        self._waiting, self._tracker, self._detect = waiting, waiting.tracker, detect
        self._next_moving = self._next_named = self._next_in_front = 0  # position from which on each search is due
        self._next_leash = 0 if seeks_leashes else math.inf
        self._moving_interval = TRACKING.look_ahead // 2

    def propose(self, tracks: Sequence[Track]) -> Iterator[Find]:
        """Yield the candidates of the searches that are due. Each search reads the objects as they are by then."""
        keys = self._waiting.keys
        if len(keys) < 3 or not any(track.may_hold for track in tracks):
            return
        if self._detect and keys[-1] >= self._next_named:
            self._next_named = keys[-1] + TRACKING.look_ahead
            yield self._find_named(tracks, self._detect, keys[len(keys) // 2])
        if keys[-1] >= self._next_moving:
            yield self._find_moving(tracks)
        if keys[-1] >= self._next_in_front and (votes := self._waiting.votes.positions):
            self._next_in_front = keys[-1] + TRACKING.max_search_interval
            yield self._find_in_front(tracks, votes[len(votes) // 2])
        if keys[-2] >= self._next_leash:
            yield self._find_leash(tracks)

    def _find_named(self, tracks: Sequence[Track], detect: Detect, position: int) -> Find:
        """Outline the detector's things that people can carry or ride, where they touch the objects."""
        drawn, image, things = self._draw(tracks, position), self._tracker.frames.image(position), []
        for detection in list_portable(detect(image)):
            if touches(box := draw_box(detection.box, drawn.shape), drawn):
                close_up = self._tracker.find_close_up(position, drawn | box)
                logits = open_wheels(close_up, detection, outline_box(close_up, detection.box), drawn, image)
                if is_thing_sized(logits > 0, drawn):
                    things += self._begin(tracks, position, [logits], drawn | box, detection.name)
                    drawn = drawn | (logits > 0)
        return Find(position, things)

    def _find_moving(self, tracks: Sequence[Track]) -> Find:
        """Outline what moves beside the objects, in the key frame that has most of it."""
        keys = self._waiting.keys
        inner = keys[1:-1]  # at the ends, frames on one side are missing
        drawn = {n: self._draw(tracks, n) for n in inner[:: -(-len(inner) // _SEARCHED_KEYS)]}
        loose = {n: find_loose(self._waiting.find_movement(n, tracks), mask) for n, mask in drawn.items()}
        sizes = {n: int(np.count_nonzero(loose[n])) / max(int(np.count_nonzero(drawn[n])), 1) for n in drawn}
        position = max(sizes, key=sizes.__getitem__)
        if np.median([*sizes.values()]) < TRACKING.min_loose_area:
            self._next_moving = keys[-1] + TRACKING.look_ahead
            return Find(position, [])
        self._next_moving = keys[-1] + self._moving_interval
        self._moving_interval = min(4 * self._moving_interval, TRACKING.max_search_interval)  # most find nothing
        close_up = self._tracker.find_close_up(position, drawn[position])
        movement = self._waiting.find_movement(position, tracks)
        outlines = outline_things(close_up, movement, drawn[position], loose[position])
        whole = [extend_stick(self._tracker, position, logits, drawn[position]) for logits in outlines]
        added = ((longer > 0) & (logits <= 0) for logits, longer in zip(outlines, whole, strict=True))
        return Find(position, self._begin(tracks, position, whole, np.any([drawn[position], *added], 0)))

    def _find_in_front(self, tracks: Sequence[Track], position: int) -> Find:
        """Outline what cuts into the objects in the frame of a vote."""
        drawn, vote = self._draw(tracks, position), self._waiting.votes[position]
        if not (points := find_notches(drawn, vote)):
            return Find(position, [])
        close_up, colors = self._tracker.find_close_up(position, drawn), self._waiting.read_colors(position)
        outlines = outline_in_front(close_up, points, drawn, colors, vote)
        return Find(position, self._begin(tracks, position, outlines, drawn))

    def _find_leash(self, tracks: Sequence[Track]) -> Find:
        """Outline the first curve that moves, in the key frames that have not been searched."""
        keys, frames = self._waiting.keys, self._tracker.frames
        due, self._next_leash = [n for n in keys[1:-1] if n >= self._next_leash], keys[-1]
        for position in due:
            drawn = self._draw(tracks, position)
            for curve in find_curves(frames.frame(position).decoded.resize(drawn.shape[::-1]), drawn):
                if coverage(self._waiting.find_movement(position, tracks).is_moving, curve) < _MIN_DRAGGED:
                    continue
                self._next_leash = keys[-1] + TRACKING.look_ahead // 2
                logits = outline_leash(self._tracker.find_close_up(position, drawn | curve), curve, drawn)
                things = self._begin(tracks, position, [] if logits is None else [logits], drawn | curve)
                return Find(position, [replace(thing, is_leash=True) for thing in things])
        return Find(keys[-1], [])

    def _begin(
        self, tracks: Sequence[Track], position: int, outlines: Sequence[Logits], around: Mask, name: str | None = None
    ) -> list[Track]:
        """Return the tracks of those outlines that have a holder."""
        holders = [track for track in tracks if track.may_hold]
        return [
            Track(
                [self._tracker.find_close_up(position, around).memorize(logits)],
                {position: logits},
                name=name,
                holder=holder,
            )
            for logits in outlines
            if (holder := find_nearest(holders, logits > 0, position))
        ]

    def _draw(self, tracks: Sequence[Track], position: int) -> Mask:
        return self._tracker.unite(tracks, position) > 0.5
