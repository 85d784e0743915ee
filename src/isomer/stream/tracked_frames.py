"""Choose once, then track: the stage in which SAM 2 draws the objects that the network proposes.

Frames wait for a bounded time, in which a new object is confirmed, outlined where it is clear, and traced back.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import pairwise, repeat

import numpy as np

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.cuts import is_blank
from isomer.flow.frame_window import HeldFrames
from isomer.flow.key_frames import CALM_DISTANCE, MAX_KEY_DISTANCE
from isomer.flow.warp import carry_map, resize_map
from isomer.masks import Probability, probability_to_uint8
from isomer.media import Frame, LabelMap
from isomer.networks.sam2 import Sam2
from isomer.objects.geometry import measure_thickness
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.budget import Budget
from isomer.objects.tracking.clicked import begin_at_point
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.identities import Identities
from isomer.objects.tracking.named import NamedObjects, Search
from isomer.objects.tracking.tracks import KeyFrameTracker, Track
from isomer.objects.tracking.votes import Propose
from isomer.objects.video_objects import tracking_size
from isomer.options import QualityPreset
from isomer.stream.faint_objects import add_all_traces, add_faint_objects
from isomer.stream.frame_maps import FrameMaps
from isomer.stream.main_object import keep_main_object
from isomer.stream.network_input import PreparedFrame
from isomer.stream.tracked_detail import TrackedDetail

RESTART_INTERVAL = 75 * ANCHOR_INTERVAL
"""Frames after which tracking begins anew, so that shards of a video have the same maps: a minute at 60 a second."""
MAX_DELAY = TRACKING.look_ahead + 2 * MAX_KEY_DISTANCE
"""Largest number of later frames on which a frame's map depends in this stage."""

_SURE, _SURE_STEP = 0.9, 0.001  # probability above which objects rank by size, and the difference of two ranks


def track_frames(
    frames: Iterable[PreparedFrame],
    propose: Callable[[PreparedFrame, Frame], Probability],
    sam: Sam2,
    detail: TrackedDetail,
    preset: QualityPreset,
    *,
    has_objects: bool,
    first_position: int = 0,
    search: Search = Search(),
) -> Iterator[FrameMaps]:
    """Yield the maps of all frames, without flow.

    Args:
        frames: Frames of the video; the tracker selects among their key frames.
        propose: Estimates the objects of a frame, given the frame before or the same one.
        sam: The network that draws them.
        detail: Makes the maps of all frames from its masks in key frames.
        preset: Size of its close-ups, density of its key frames, smoothing and memories.
        has_objects: Whether to track bystanders too, and to set `FrameMaps.owners`.
        first_position: Position of the first frame in the video.
        search: What the detector adds to the proposer's votes.
    """
    identities = Identities() if has_objects else None
    create_tracker = partial(
        KeyFrameTracker,
        sam,
        side=preset.tracking,
        smoothing=preset.smoothing,
        memories=preset.memories,
        max_gap=preset.max_gap,
        is_generous=search.is_generous,
    )
    tracking, earlier = None, None
    for position, prepared in enumerate(frames, first_position):
        frame, is_key, starts_shot, _ = prepared
        # The network takes most of a blank frame for an object, and what follows a fade may be another scene.
        is_empty = is_blank(frame.decoded)
        propose_here = cache(partial(propose, prepared, earlier if tracking and earlier and not starts_shot else frame))
        if tracking and (starts_shot or is_empty):
            yield from tracking.finish()
            tracking = None
        elif tracking and position % RESTART_INTERVAL == 0 and not (search.choices or search.point):
            # This frame ends the old tracks and begins the new. Videos with names or a point are never split.
            yield from tracking.add(frame, propose_here, is_key)
            yield from tracking.finish(keeps_last=False)
            tracking = None
        if is_empty:
            empty = np.zeros(tracking_size(frame), np.uint8)
            yield FrameMaps(frame, empty, empty, starts_shot, empty if has_objects else None)
        else:
            tracking = tracking or _ShotTracking(
                create_tracker, detail, preset, identities, starts_shot, search, position
            )
            yield from tracking.add(frame, propose_here, is_key)
        earlier = frame
    if tracking:
        yield from tracking.finish()


def _abstain() -> Probability:
    return np.zeros((1, 1), np.float32)


class _ShotTracking:
    """Tracks the objects of one shot; with identities also its bystanders.

    These have close-ups, votes and a budget of their own, so the main objects are the same with and without them.
    """

    def __init__(
        self,
        create_tracker: Callable[[HeldFrames], KeyFrameTracker],
        detail: TrackedDetail,
        preset: QualityPreset,
        identities: Identities | None,
        starts_shot: bool,
        search: Search,
        start: int,
    ) -> None:
        key_interval = min(preset.key_interval, CALM_DISTANCE) if search.is_generous else preset.key_interval
        self._add_bystanders = add_all_traces if search.is_generous else add_faint_objects
        self._has_faint_bystanders = preset.has_faint_bystanders
        self._frames = HeldFrames(cached_frames=MAX_DELAY + MAX_KEY_DISTANCE)
        self._detail, self._identities, self._starts_shot = detail, identities, starts_shot
        main = ObjectGroup(create_tracker(self._frames), keep_main_object, detect=search.detect)
        self._groups = [main]
        if identities:
            limit = TRACKING.max_hidden if search.is_generous else TRACKING.max_objects
            self._groups.append(ObjectGroup(create_tracker(self._frames), in_front=main, max_objects=limit))
        self._named = NamedObjects(search.choices, start, self._groups)
        self._budgets = [Budget(group, key_interval) for group in self._groups]
        self._max_distance = min(key_interval, CALM_DISTANCE)  # from which on a key frame is needed
        self._may_skip = key_interval >= 2 * MAX_KEY_DISTANCE
        self._keys = main.votes.keys
        self._point = search.point if start == 0 else None
        self._last: tuple[int, Propose | None] = -1, None  # position and proposer of the last frame
        self._reached = 0  # last key frame that the objects have reached
        self._chosen: int | None = None  # last key frame of the last choice

    def add(self, frame: Frame, propose: Propose, may_be_key: bool) -> Iterator[FrameMaps]:
        """Take the next frame with its proposer; yield the frames that have waited long enough."""
        keys, position = self._keys, self._last[0] + 1
        self._frames.add(position, frame)
        if self._point and position == 0:
            main, shown = self._groups[0], resize_map(propose(), *self._frames.map_shape(0)) > 0.5
            main.tracks.append(begin_at_point(main.tracker, 0, self._point, shown))
        self._last = position, _abstain if self._point else propose
        for budget in self._budgets:
            budget.add_frame()
        if not keys or self._named.is_sighted(position) or (may_be_key and self._is_due(position)):
            self._add_key()
            while position - keys[0] >= TRACKING.look_ahead:
                yield from self._finish_interval(is_end=False)

    def finish(self, *, keeps_last: bool = True) -> Iterator[FrameMaps]:
        """Yield the frames that still wait."""
        position = self._last[0]
        if position != self._keys[-1]:
            self._add_key()
        while len(self._keys) > 1:
            yield from self._finish_interval(is_end=True)
        if keeps_last:
            self._update(is_end=True)
            yield from self._draw([[position, position + 1] for _ in self._groups])

    def _is_due(self, position: int) -> bool:
        """Whether one of the stream's key frames becomes one of the tracker."""
        main, distance = self._groups[0], position - self._keys[-1]
        if distance < self._max_distance:
            return self._budgets[0].spend(TRACKING.motion_urgency)
        if not (self._may_skip and main.tracks and len(self._keys) > 1 and distance <= MAX_KEY_DISTANCE):
            return True
        # Where the flow has carried the masks well, it likely will again; if not, the interval is divided later.
        before, last = self._keys[-2:]
        if main.tracker.measure_gap(main.tracks, before, last) * distance > TRACKING.calm_gap * (last - before):
            return True
        flow, confidence, _ = self._frames.link(position, last)
        known = resize_map(main.tracker.unite(main.tracks, last), *confidence.shape)
        is_new = (confidence < 0.5) & (np.maximum(known, carry_map(known, flow)) < 0.5)  # somebody may walk in
        return measure_thickness(is_new) > TRACKING.max_gap_thickness

    def _add_key(self) -> None:
        position, propose = self._last
        assert propose
        main, *bystanders = self._groups
        main.votes.add_key(position, propose)
        for group in bystanders:
            group.votes.add_key(
                position, lambda: self._add_bystanders(propose()) if self._has_faint_bystanders else propose()
            )

    def _update(self, is_end: bool) -> None:
        """Track the objects into the new key frames; choose again when half of the frames that wait are new."""
        last = self._keys[-1]
        for source, target in pairwise(self._keys):
            for group in self._groups if target > self._reached else ():
                group.advance(source, target)
        self._reached = last
        self._named.begin()
        if self._chosen is None or last - self._chosen >= (1 if is_end else TRACKING.look_ahead // 2):
            self._chosen = last
            for group in self._groups:
                group.choose(is_end)
        self._named.name_others(self._keys[0])

    def _finish_interval(self, is_end: bool) -> Iterator[FrameMaps]:
        """Yield the frames before the second key frame, and forget them."""
        self._update(is_end)
        start, end = self._keys[:2]
        for group in self._groups:
            if start == 0:
                group.tracker.settle(group.tracks, self._keys)
            group.tracker.settle(group.tracks, self._keys[1:])
        yield from self._draw([budget.add_key_frames(start, end) for budget in self._budgets])
        self._frames.forget_before(end - 1)  # its detail needs the frame before
        for group in self._groups:
            group.forget_before(end)

    def _draw(self, stops: Sequence[Sequence[int]]) -> Iterator[FrameMaps]:
        """Yield the frames from one key frame to the next, without that, given the key frames of each group."""
        pairs = list(zip(self._groups, stops, strict=True))
        fill, draw_key = self._detail.fill, partial(self._detail.draw_key, self._frames)
        maps = zip(*(g.tracker.interpolate(g.tracks, keys, fill, draw_key) for g, keys in pairs), strict=True)
        owners = self._find_owners({track: keys for group, keys in pairs for track in group.tracks}, stops[0][0])
        names = self._identities.names if self._identities else {}
        for position, (main, *bystanders) in enumerate(maps, stops[0][0]):
            values = main_values = probability_to_uint8(main)
            if any(others.any() for others in bystanders):
                values = probability_to_uint8(main + bystanders[0])
            starts_shot = self._starts_shot and position == 0
            yield FrameMaps(self._frames.frame(position), values, main_values, starts_shot, next(owners), names)

    def _find_owners(self, stops: Mapping[Track, Sequence[int]], start: int) -> Iterator[LabelMap | None]:
        """Return `FrameMaps.owners` of the same frames, given the key frames of each object."""
        if self._identities is None:
            return repeat(None)
        visible = [track for track, keys in stops.items() if track.logits.keys() & set(keys)]
        ids = np.array(self._identities.assign(visible, stops.keys(), self._frames.image) or [0], np.uint8)
        height, width = tracking_size(self._frames.frame(start))
        if len(ids) == 1:
            return repeat(np.full((height, width), ids[0]))
        tracker = self._groups[0].tracker  # interpolating needs only its frames, which all groups share
        maps = zip(*(tracker.interpolate([track], stops[track]) for track in visible), strict=True)
        # Where several are sure, the smallest is in front: the mask of a lap may have the cat on it too.
        areas = [max(np.count_nonzero(logits > 0) for logits in track.logits.values()) for track in visible]
        limits = _SURE - _SURE_STEP * np.argsort(np.argsort(areas))[:, None, None]
        resized = ([resize_map(values, height, width) for values in frame] for frame in maps)
        return (ids[np.minimum(frame, limits.astype(np.float32)).argmax(0)] for frame in resized)
