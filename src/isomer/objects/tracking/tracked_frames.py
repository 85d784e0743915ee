"""Choose once, then track: the stage in which SAM 2 draws the objects that the network proposes.

Frames wait for a bounded time, in which a new object is confirmed, outlined where it is clear, and traced back.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from isomer.errors import warn_about_maps
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import HeldFrames
from isomer.flow.key_frames import CALM_DISTANCE, MAX_KEY_DISTANCE
from isomer.flow.network_input import CandidateFrame
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Probability
from isomer.media import Frame
from isomer.objects.cropping import locate_in_part
from isomer.objects.faint_objects import add_all_traces, add_faint_objects
from isomer.objects.geometry import measure_thickness
from isomer.objects.main_object import keep_main_object
from isomer.objects.rules import DENSE, SPARSE, TRACKING, KeyFramePace
from isomer.objects.tracking.budget import Budget
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.identities import Identities
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.named import NamedObjects, Search
from isomer.objects.tracking.prompted import PointedGroup, PromptedGroup
from isomer.objects.tracking.tracked_intervals import Interval, Owner
from isomer.objects.tracking.votes import MIN_VOTES, Propose
from isomer.options import QualityPreset
from isomer.runtime.networks.sam2 import Sam2

RESTART_INTERVAL = 75 * ANCHOR_INTERVAL
"""Frames after which tracking begins anew if that loses nothing, so that a shard can begin there."""
MAX_DELAY = TRACKING.look_ahead + TRACKING.calm_distance + MAX_KEY_DISTANCE
"""Largest number of later frames on which a frame's map depends in this stage."""


class TrackerState(NamedTuple):
    """All that the tracker knows between two frames. `isomer.system.records` stores it, so it may hold no lambda."""

    search: Search = Search()  # what the detector adds to the proposer's votes
    identities: Identities | None = None  # gives IDs for `FrameMaps.owners`; None for neither IDs nor bystanders
    first_position: int = 0  # in the video, of the first frame that it has got
    position: int = 0  # of the next frame
    part_start: int = 0  # of the last cut or restart; see `split_into_parts`
    tracking: ShotTracking | None = None
    budgets: Sequence[Budget] = ()

    @property
    def finished(self) -> int:
        """Position of the first frame that it has not handed on."""
        return self.position - (self.tracking.count_waiting() if self.tracking else 0)


def track_frames(
    frames: Iterable[CandidateFrame],
    propose: Callable[[CandidateFrame], Probability],
    sam: Sam2,
    preset: QualityPreset,
    state: TrackerState,
    on_state: Callable[[TrackerState], object] | None = None,
) -> Iterator[Interval]:
    """Yield all frames, in intervals whose key frames are finished.

    Args:
        frames: Frames of the video; the tracker selects its key frames among the eligible ones.
        propose: Estimates the objects of a frame.
        sam: The network that draws them.
        preset: Size of its close-ups, density of its key frames, smoothing and memories.
        state: Its state before the first of these frames.
        on_state: Called with that before each frame; it is valid only during the call.
    """
    search, identities, first_position, _, part_start, tracking, budgets = state
    has_objects, chosen = identities is not None, search.point
    for position, candidate in enumerate(frames, state.position):
        if on_state:
            on_state(TrackerState(search, identities, first_position, position, part_start, tracking, budgets))
        frame, is_eligible, starts_shot, _ = candidate
        # The network takes most of a blank frame for an object, and what follows a fade may be another scene.
        is_empty = is_blank(frame.decoded) and not (tracking and tracking.is_prompted)
        create_prompted = None
        if chosen and chosen.shot_start <= position < chosen.position:  # its object is traced back later
            is_empty = True
        elif chosen and position == chosen.position:
            point = locate_in_part(chosen.point, frame)
            create_prompted = partial(PointedGroup, point=point, is_late=chosen.shot_start < position)
        propose_here = cache(partial(propose, candidate))
        may_restart = position % RESTART_INTERVAL == 0 and not has_objects  # videos with IDs are never split
        begins_shard = position - first_position < RESTART_INTERVAL
        if tracking and (starts_shot or is_empty or create_prompted):
            yield from tracking.finish()
            tracking = None
        elif tracking and may_restart and (begins_shard or tracking.can_be_chosen_again()):
            yield from tracking.add(frame, is_eligible, propose_here)  # it ends the old tracks and begins the new
            yield from tracking.finish(keeps_last=False)
            tracking = None
        is_restart = may_restart and not tracking
        part_start = position if starts_shot or is_restart else part_start
        if is_restart or not budgets:
            budgets = [create_budget(preset, search) for _ in range(2 if has_objects else 1)]
        if is_empty:
            yield Interval.create_empty(frame, starts_shot, has_objects)._replace(is_restart=is_restart)
        else:
            tracking = tracking or ShotTracking(
                sam, preset, budgets, create_prompted, identities, starts_shot, search, position
            )
            tracking.is_restart |= is_restart
            yield from tracking.add(frame, is_eligible, propose_here)
    if tracking:
        yield from tracking.finish()


def create_budget(preset: QualityPreset, search: Search = Search()) -> Budget:
    """Return the time for the extra key frames of one group of objects."""
    return Budget(*_choose_pace(preset, search))


def _choose_pace(preset: QualityPreset, search: Search) -> tuple[KeyFramePace, int]:
    """Return how many key frames the tracker takes, and their largest distance."""
    if preset.has_dense_keys or search.is_generous:
        return DENSE, min(preset.key_interval, CALM_DISTANCE)
    return SPARSE, preset.key_interval


def _abstain() -> Probability:
    return np.zeros((1, 1), np.float32)


class ShotTracking:
    """Tracks the objects of one shot in the order in which it gets the frames, which may be backward.

    The objects are those of the votes and, with a second budget, the bystanders. These have close-ups, votes and a
    budget of their own, so the main objects are the same with and without them. With `create_prompted`, the one object
    of that group is tracked instead. For the other arguments see `track_frames`.

    Attributes:
        is_prompted: Whether the object is that of a prompt.
        is_restart: Whether a shard can begin at its first frame.
    """

    def __init__(
        self,
        sam: Sam2,
        preset: QualityPreset,
        budgets: Sequence[Budget],
        create_prompted: Callable[[KeyFrameTracker], PromptedGroup] | None = None,
        identities: Identities | None = None,
        starts_shot: bool = False,
        search: Search = Search(),
        start: int = 0,
    ) -> None:
        self.is_prompted, self.is_restart = create_prompted is not None, False
        self._add_bystanders = add_all_traces if search.is_generous else add_faint_objects
        self._has_faint_bystanders = preset.has_faint_bystanders
        self._frames = HeldFrames(cached_frames=MAX_DELAY + MAX_KEY_DISTANCE)
        self._budgets = budgets[:1] if create_prompted else budgets
        self._identities, self._starts_shot = identities, starts_shot
        self._pace, key_interval = _choose_pace(preset, search)
        create_tracker = partial(
            KeyFrameTracker,
            sam,
            self._frames,
            side=preset.tracking,
            smoothing=preset.smoothing,
            memories=preset.memories,
            max_gap=preset.max_gap * self._pace.max_gap,
            is_generous=search.is_generous,
        )
        create_group = partial(ObjectGroup, saves_time=not self._pace.is_dense, is_generous=search.is_generous)
        create_main = partial(create_group, select=keep_main_object, detect=search.detect)
        main = (create_prompted or create_main)(create_tracker())
        self._groups = [main]
        if len(self._budgets) > 1:
            limit = TRACKING.max_hidden if search.is_generous else TRACKING.max_objects
            self._groups.append(create_group(create_tracker(), in_front=main, max_objects=limit))
        self._named = NamedObjects(search.choices, start, self._groups)
        self._dense_distance = key_interval
        self._key_distance = min(key_interval, TRACKING.key_distance)
        self._calm_distance = min(key_interval - MAX_KEY_DISTANCE, TRACKING.calm_distance)
        self._keys = main.votes.keys
        self._last: tuple[int, Propose] = -1, _abstain  # position and proposer of the last frame
        self._reached = 0  # last key frame that the objects have reached
        self._checked: int | None = None  # last key frame for which a small close-up may stand in
        self._chosen: int | None = None  # last key frame of the last choice
        self._passed: dict[int, Propose] = {}  # proposers of the eligible frames that the first choice has left out

    def add(self, frame: Frame, is_eligible: bool, propose: Propose = _abstain) -> Iterator[Interval]:
        """Take the next frame with its proposer; yield the frames that have waited long enough."""
        position = self._last[0] + 1
        self._frames.add(position, frame)
        self._last = position, propose
        for budget in self._budgets:
            budget.add_frame()
        is_needed = position == 0 or position in self._groups[0].prompted or self._named.is_sighted(position)
        if is_needed or (is_eligible and self._is_due(position)):
            self._add_key(position, propose)
            if self.is_prompted:
                self._update(is_end=False)
            while self._has_waited():
                self._passed.clear()
                yield self._finish_interval(is_end=False)
        elif is_eligible and self._chosen is None:
            self._passed[position] = self._last[1]

    def finish(self, *, keeps_last: bool = True) -> Iterator[Interval]:
        """Yield the frames that still wait."""
        position = self._last[0]
        if position != self._keys[-1]:
            self._add_key(*self._last)
        # With few votes, a short shot would more often take a shirt for a child.
        while self._passed and len(self._keys) < MIN_VOTES:
            farthest = max(self._passed, key=lambda other: min(abs(other - key) for key in self._keys))
            self._add_key(farthest, self._passed[farthest])
        while len(self._keys) > 1:
            yield self._finish_interval(is_end=True)
        if keeps_last:
            self._update(is_end=True)
            yield self._hand_over([[position] for _ in self._groups])
        if self._groups[-1].is_overfull:  # bystanders take those that the main objects have no room for
            remedy = "select them by their name, such as person, or use the quality fast"
            problem = "more objects at a time than the tracker takes, so some are left out"
            warn_about_maps(UserWarning(f"{problem}; {remedy}"))

    def count_waiting(self) -> int:
        """Return the number of frames that it has taken and not yielded."""
        return self._last[0] + 1 - self._keys[0]

    def can_be_chosen_again(self) -> bool:
        """Whether the votes alone would give the same objects, so that nothing is lost if tracking begins anew."""
        self._update(is_end=False)
        return self._groups[0].is_plainly_voted()

    def _has_waited(self) -> bool:
        """Whether the first interval may be finished. A prompt needs no votes, only a later key frame for hindsight."""
        keys = self._keys
        if self.is_prompted:
            return len(keys) > 2 and keys[-1] - keys[1] >= self._key_distance
        return keys[-1] - keys[0] >= TRACKING.look_ahead

    def _is_due(self, position: int) -> bool:
        """Whether an eligible frame becomes a key frame."""
        main, distance = self._groups[0], position - self._keys[-1]
        if self._pace.is_dense:
            return distance >= self._dense_distance or self._budgets[0].spend(main, self._pace.motion_urgency)
        if distance < self._key_distance:
            return False
        if self._chosen is None or main.is_searching or len(self._keys) < 2 or distance > self._calm_distance:
            return True
        # Where the flow has carried the masks well, it likely will again; if not, the interval is divided later.
        before, last = self._keys[-2:]
        gap_per_frame = main.tracker.measure_gap(main.tracks, before, last) / (last - before)
        if distance < 2 * self._key_distance:
            return gap_per_frame > TRACKING.steady_gap
        return gap_per_frame > TRACKING.calm_gap or self._shows_something_new(position)

    def _shows_something_new(self, position: int) -> bool:
        """Whether the picture has changed beside the objects since the last key frame: somebody may walk in."""
        main, last = self._groups[0], self._keys[-1]
        flow, confidence, _ = self._frames.link(position, last)
        known = resize_map(main.tracker.unite(main.tracks, last), *confidence.shape)
        is_new = (confidence < 0.5) & (np.maximum(known, carry_map(known, flow)) < 0.5)
        return measure_thickness(is_new) > TRACKING.max_gap_thickness

    def _add_key(self, position: int, propose: Propose) -> None:
        self._passed.pop(position, None)
        main, *bystanders = self._groups
        is_far = bool(self._keys) and position - self._keys[-1] > TRACKING.calm_distance
        is_calm = is_far and not self._shows_something_new(position)
        main.votes.add_key(position, propose, is_calm)
        for group in bystanders:
            group.votes.add_key(position, partial(self._propose_all, propose), is_calm)

    def _propose_all(self, propose: Propose) -> Probability:
        return self._add_bystanders(propose()) if self._has_faint_bystanders else propose()

    def _update(self, is_end: bool) -> None:
        """Track the objects into the new key frames; choose again when half of the frames that wait are new."""
        last = self._keys[-1]
        for source, target in pairwise(self._keys):
            if target > self._reached:
                self._advance(source, target)
        self._reached = last
        if not self.is_prompted:
            self._named.begin()
        if self._chosen is None or last - self._chosen >= (1 if is_end else TRACKING.look_ahead // 2):
            self._chosen = last
            for group in self._groups:
                group.choose(is_end)
        self._named.name_others(self._keys[0])

    def _advance(self, source: int, target: int) -> None:
        """Track the objects into a key frame. A calm one is only checked, but never two in a row: masks would drift."""
        is_calm = target - source > TRACKING.calm_distance and target > TRACKING.check_start
        if is_calm and source != self._checked and target not in self._groups[0].prompted:
            self._checked = target
        for group in self._groups:
            if not (target == self._checked and group.tracker.confirm(group.tracks, source, target)):
                group.advance(source, target)

    def _finish_interval(self, is_end: bool) -> Interval:
        """Return the frames before the second key frame, and forget them."""
        self._update(is_end)
        start, end = self._keys[:2]
        for group in self._groups:
            if start == 0 and start not in group.prompted:
                group.tracker.settle(group.tracks, self._keys)
            if end not in group.prompted:
                group.tracker.settle(group.tracks, self._keys[1:])
        pairs = zip(self._budgets, self._groups, strict=True)
        interval = self._hand_over([budget.add_key_frames(group, start, end) for budget, group in pairs])
        self._frames.forget_before(end - 1)  # its detail needs the frame before
        for group in self._groups:
            group.forget_before(end)
        return interval

    def _hand_over(self, stops: Sequence[Sequence[int]]) -> Interval:
        """Return an interval, given the positions of its key frames for each group."""
        pairs = list(zip(self._groups, stops, strict=True))
        keys = [[group.tracker.finish(group.tracks, position) for position in positions] for group, positions in pairs]
        start, end = stops[0][0], stops[0][-1]
        late = [track for track in keys[0][0].logits if track.late_start == start]
        starts_shot, is_restart = (flag and start == 0 for flag in (self._starts_shot, self.is_restart))
        interval = Interval(self._frames.copy(start, end), keys, starts_shot, late=late, is_restart=is_restart)
        if self._identities is None:
            return interval
        visible = [track for group, positions in pairs for track in group.tracks if track.logits.keys() & {*positions}]
        present = [track for group in self._groups for track in group.tracks]
        ids = self._identities.assign(visible, present, self._frames.image)
        areas = [max(np.count_nonzero(logits > 0) for logits in track.logits.values()) for track in visible]
        ranks = np.argsort(np.argsort(areas)).tolist()
        owners = dict(zip(visible, map(Owner, ids, ranks), strict=True))
        known = self._identities
        return interval._replace(owners=owners, names=known.names, holders=known.holders, guesses=known.guesses)
