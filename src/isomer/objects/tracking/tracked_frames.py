"""The tracker's loop: choose the objects by the votes, and let SAM 2 follow them from key frame to key frame.

`track_frames` gives each shot to a `ShotTracking`, which does this for each frame:

1. The frame waits. If it is due, it becomes a key frame, on which the main network may vote.
2. Once enough later frames wait, the known objects are tracked into the new key frames.
3. The votes choose: objects end, and new ones are outlined and traced back through the frames that wait.
4. The oldest interval between two key frames is finished and handed on.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from isomer.errors import warn_about_maps
from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import HeldFrames
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.network_input import CandidateFrame
from isomer.masks import Probability
from isomer.media import Frame
from isomer.objects.cropping import locate_in_part
from isomer.objects.faint_objects import add_all_traces, add_faint_objects
from isomer.objects.filling.filler import FinishedFrame
from isomer.objects.main_object import keep_main_object
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.budget import Budget
from isomer.objects.tracking.fine_drawing import FineDrawing
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.identities import Identities
from isomer.objects.tracking.key_schedule import KeySchedule, choose_pace
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.named import NamedObjects, Search
from isomer.objects.tracking.prompted import PointedGroup, PromptedGroup
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.tracked_intervals import Interval, Owner
from isomer.objects.tracking.voted import VotedGroup
from isomer.objects.tracking.votes import MIN_VOTES, Propose
from isomer.options import QualityPreset
from isomer.runtime.networks.sam2 import Sam2

RESTART_INTERVAL = 75 * ANCHOR_INTERVAL
"""Frames after which tracking begins anew if that loses nothing, so that a shard can begin there."""
MAX_DELAY = TRACKING.look_ahead + TRACKING.calm_distance + MAX_KEY_DISTANCE
"""Largest number of later frames on which a frame's map depends in this stage."""
type CreatePrompted = Callable[[KeyFrameTracker], PromptedGroup]
"""Returns the one object that a prompt shows."""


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
    propose: Callable[[CandidateFrame, bool], Probability],
    sam: Sam2,
    preset: QualityPreset,
    state: TrackerState,
    on_state: Callable[[TrackerState], object] | None = None,
) -> Iterator[Interval]:
    """Yield all frames, in intervals whose key frames are finished.

    Args:
        frames: Frames of the video; the tracker selects its key frames among the eligible ones.
        propose: Estimates the objects of a frame, from the frame or from its mirror image.
        sam: The network that draws them.
        preset: Size of its close-ups, distance of its key frames, and smoothing.
        state: Its state before the first of these frames.
        on_state: Called with that before each frame; it is valid only during the call.
    """
    search, identities, first_position, _, part_start, tracking, budgets = state
    has_ids = identities is not None
    for position, candidate in enumerate(frames, state.position):
        if on_state:
            on_state(TrackerState(search, identities, first_position, position, part_start, tracking, budgets))
        frame, is_eligible, starts_shot, _ = candidate
        vote = cache(partial(propose, candidate))
        create_prompted = _find_prompt(search, position, frame)
        is_empty = _is_empty(search, position, frame, tracking)
        may_restart = position % RESTART_INTERVAL == 0 and not has_ids  # videos with IDs are never split

        # End the tracks of the last shot, or those that the votes alone would begin again.
        if tracking and (starts_shot or is_empty or create_prompted):
            yield from tracking.finish()
            tracking = None
        elif tracking and may_restart:
            begins_shard = position - first_position < RESTART_INTERVAL
            if begins_shard or tracking.can_be_chosen_again():
                yield from tracking.add(frame, is_eligible, vote)  # it ends the old tracks and begins the new
                yield from tracking.finish(keeps_last=False)
                tracking = None

        is_restart = may_restart and not tracking
        if starts_shot or is_restart:
            part_start = position
        if is_restart or not budgets:
            groups = 2 if has_ids else 1  # bystanders are tracked only for their IDs
            budgets = [create_budget(preset, search) for _ in range(groups)]

        if is_empty:
            yield Interval.create_empty(frame, starts_shot, has_ids)._replace(is_restart=is_restart)
            continue
        if not tracking:
            tracking = ShotTracking(sam, preset, budgets, create_prompted, identities, starts_shot, search, position)
            tracking.is_restart = is_restart
        yield from tracking.add(frame, is_eligible, vote)
    if tracking:
        yield from tracking.finish()


def create_budget(preset: QualityPreset, search: Search = Search()) -> Budget:
    """Return the time for the extra key frames of one group of objects."""
    return Budget(*choose_pace(preset.key_interval, search.is_generous))


def _find_prompt(search: Search, position: int, frame: Frame) -> CreatePrompted | None:
    """Return what creates the object at the user's point, if that is in this frame."""
    if not search.point or position != search.point.position:
        return None
    point = locate_in_part(search.point.point, frame)
    return partial(PointedGroup, point=point, is_late=search.point.shot_start < position)


def _is_empty(search: Search, position: int, frame: Frame, tracking: ShotTracking | None) -> bool:
    """Whether a frame gets no objects, and ends the tracks."""
    if search.point and search.point.shot_start <= position < search.point.position:
        return True  # the object at the point is traced back later
    # The network takes most of a blank frame for an object, and what follows a fade may be another scene.
    return is_blank(frame.decoded) and not (tracking and tracking.is_prompted)


def _abstain(is_mirrored: bool) -> Probability:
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
        create_prompted: CreatePrompted | None = None,
        identities: Identities | None = None,
        starts_shot: bool = False,
        search: Search = Search(),
        start: int = 0,
    ) -> None:
        self.is_prompted = create_prompted is not None
        self.is_restart = False
        self._has_faint_bystanders = preset.has_faint_bystanders
        self._key_distance = min(preset.key_interval, TRACKING.key_distance)
        self._is_generous = search.is_generous
        self._identities = identities
        self._starts_shot = starts_shot
        self._frames = HeldFrames(cached_frames=MAX_DELAY + MAX_KEY_DISTANCE)

        pace, key_interval = choose_pace(preset.key_interval, search.is_generous)
        create_tracker = partial(
            KeyFrameTracker, sam, self._frames, preset.tracking, preset.smoothing, pace.max_gap, search.is_generous
        )
        self._main: ObjectGroup
        if create_prompted:
            self._main = create_prompted(create_tracker())
        else:
            self._main = VotedGroup(create_tracker(), keep_main_object, is_generous=search.is_generous)
        self._groups = [self._main]
        if len(budgets) > 1 and not create_prompted:
            self._groups.append(VotedGroup(create_tracker(), in_front=self._main, is_generous=search.is_generous))
        self._budgets = budgets[: len(self._groups)]
        self._fine = None
        if preset.is_fine and not search.is_generous:  # hiding has many key frames anyway, and may lose no part
            self._fine = FineDrawing(self._main, sam, self._frames, preset)
        self._named = NamedObjects(search.choices, start, self._groups)
        self._schedule = KeySchedule(self._main, budgets[0], pace, key_interval)

        # All positions count from the shot's first frame.
        self._keys = self._main.votes.keys  # the key frames that wait
        self._newest = -1  # the last frame that it has taken
        self._newest_vote: Propose = _abstain
        self._tracked_to = 0  # the last key frame that the objects have reached
        self._last_choice: int | None = None  # the newest key frame when objects were last chosen
        self._last_check: int | None = None  # the last key frame for which a small close-up could stand in
        self._spare_votes: dict[int, Propose] = {}  # of the eligible frames that the first choice has left out

    def add(self, frame: Frame, is_eligible: bool, vote: Propose = _abstain) -> Iterator[Interval]:
        """Take the next frame with its proposer; yield the frames that have waited long enough."""
        position = self._newest + 1
        self._frames.add(position, frame)
        self._newest, self._newest_vote = position, vote
        for budget in self._budgets:
            budget.add_frame()
        if self._fine:
            self._fine.add_frame(position, is_eligible)

        has_chosen = self._last_choice is not None
        is_needed = position == 0 or position in self._main.prompted or self._named.is_sighted(position)
        if not (is_needed or (is_eligible and self._schedule.is_due(position, has_chosen))):
            if is_eligible and not has_chosen:
                self._spare_votes[position] = vote
            return

        self._add_key(position, vote)
        if self.is_prompted:
            self._track_and_choose(is_end=False)
        while self._has_waited():
            self._spare_votes.clear()
            yield self._finish_interval(is_end=False)

    def finish(self, *, keeps_last: bool = True) -> Iterator[Interval]:
        """Yield the frames that still wait, because the shot has ended."""
        if self._newest != self._keys[-1]:
            self._add_key(self._newest, self._newest_vote)
        # With few votes, a short shot would more often take a shirt for a child.
        while self._spare_votes and len(self._keys) < MIN_VOTES:
            farthest = max(self._spare_votes, key=lambda spare: min(abs(spare - key) for key in self._keys))
            self._add_key(farthest, self._spare_votes[farthest])

        while len(self._keys) > 1:
            yield self._finish_interval(is_end=True)
        if keeps_last:
            self._track_and_choose(is_end=True)
            if self._fine:
                self._fine.draw(self._newest, self._newest)
            yield self._hand_over([[self._newest] for _ in self._groups])
        if self._groups[-1].is_overfull:
            problem = "more bystanders at a time than the tracker takes, so some get no ID"
            warn_about_maps(UserWarning(f"{problem}; select them by their name, such as person, or by a point"))

    def count_waiting(self) -> int:
        """Return the number of frames that it has taken and not yielded."""
        return self._newest + 1 - self._keys[0]

    def can_be_chosen_again(self) -> bool:
        """Whether the votes alone would give the same objects, so that nothing is lost if tracking begins anew."""
        self._track_and_choose(is_end=False)
        return self._main.is_plainly_voted()

    def _add_key(self, position: int, vote: Propose) -> None:
        self._spare_votes.pop(position, None)
        is_calm = self._schedule.is_calm(position)
        self._main.votes.add_key(position, vote, is_calm)
        for bystanders in self._groups[1:]:
            bystanders.votes.add_key(position, partial(self._vote_for_all, vote), is_calm)

    def _vote_for_all(self, vote: Propose, is_mirrored: bool) -> Probability:
        """Return a vote that shows the bystanders too, of which a model may leave only a trace."""
        if not self._has_faint_bystanders:
            return vote(is_mirrored)
        add_bystanders = add_all_traces if self._is_generous else add_faint_objects
        return add_bystanders(vote(is_mirrored))

    def _has_waited(self) -> bool:
        """Whether the first interval may be finished. A prompt needs no votes, only a later key frame for hindsight."""
        keys = self._keys
        if self.is_prompted:
            return len(keys) > 2 and keys[-1] - keys[1] >= self._key_distance
        return keys[-1] - keys[0] >= TRACKING.look_ahead

    def _track_and_choose(self, is_end: bool) -> None:
        """Track the objects into the new key frames; choose again when half of the frames that wait are new."""
        newest_key = self._keys[-1]
        for source, target in pairwise(self._keys):
            if target > self._tracked_to:
                self._track(source, target)
        self._tracked_to = newest_key

        if not self.is_prompted:
            self._named.begin()
        needed_frames = 1 if is_end else TRACKING.look_ahead // 2
        if self._last_choice is None or newest_key - self._last_choice >= needed_frames:
            self._last_choice = newest_key
            for group in self._groups:
                group.choose(is_end)
        self._named.name_others(self._keys[0])

    def _track(self, source: int, target: int) -> None:
        """Track the objects into a key frame. A calm one is only checked, but never two in a row: masks would drift."""
        is_calm = target - source > TRACKING.calm_distance and target > TRACKING.check_start
        may_only_check = is_calm and source != self._last_check and target not in self._main.prompted
        if may_only_check:
            self._last_check = target
        for group in self._groups:
            if not (may_only_check and group.tracker.confirm(group.tracks, source, target)):
                group.advance(source, target)

    def _finish_interval(self, is_end: bool) -> Interval:
        """Return the frames before the second key frame, and forget them."""
        self._track_and_choose(is_end)
        start, end = self._keys[:2]

        # The later key frames decide what SAM 2 is unsure of. The start was the end of the last interval, if any.
        for group in self._groups:
            if start == 0 and start not in group.prompted:
                group.tracker.settle(group.tracks, self._keys)
            if end not in group.prompted:
                group.tracker.settle(group.tracks, self._keys[1:])

        # Where filling would lose the objects, more frames become key frames.
        stops = []
        for group, budget in zip(self._groups, self._budgets, strict=True):
            if self._fine and group is self._main:
                stops.append(self._fine.draw(start, end))
            else:
                stops.append(budget.add_key_frames(group.tracker, group.tracks, start, end))
        interval = self._hand_over(stops)

        self._frames.forget_before(end - 1)  # its detail needs the frame before
        for group in self._groups:
            group.forget_before(end)
        if self._fine:
            self._fine.forget_before(end)
        return interval

    def _hand_over(self, stops: Sequence[Sequence[int]]) -> Interval:
        """Return an interval, given the positions of its key frames for each group."""
        finished: list[list[FinishedFrame]] = []
        visible: list[Track] = []
        twins = self._fine.twins if self._fine else {}
        for group, positions in zip(self._groups, stops, strict=True):
            tracker, drawn = group.tracker, group.tracks
            if self._fine and group is self._main:
                tracker, drawn = self._fine.tracker, list(twins.values())
            finished.append([tracker.finish(drawn, position) for position in positions])
            visible += [track for track in group.tracks if track.logits.keys() & set(positions)]
        start, end = stops[0][0], stops[0][-1]
        late = [track for track in self._main.tracks if track.late_start == start and start in track.logits]
        interval = Interval(
            self._frames.copy(start, end),
            finished,
            starts_shot=self._starts_shot and start == 0,
            late=[twins.get(track, track) for track in late],
            is_restart=self.is_restart and start == 0,
        )
        if self._identities is None:
            return interval

        known = self._identities
        present = [track for group in self._groups for track in group.tracks]
        ids = known.assign(visible, present, self._frames.image)
        areas = [max(np.count_nonzero(logits > 0) for logits in track.logits.values()) for track in visible]
        ranks = np.argsort(np.argsort(areas)).tolist()
        owners = {twins.get(track, track): Owner(*rest) for track, *rest in zip(visible, ids, ranks, strict=True)}
        return interval._replace(owners=owners, names=known.names, holders=known.holders, guesses=known.guesses)
