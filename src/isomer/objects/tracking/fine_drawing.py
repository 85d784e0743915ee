"""The best quality: the objects of the default, drawn again in more key frames and with more pixels.

Each object gets a *twin*, which SAM 2 follows in shorter steps. Twins choose nothing. They begin and end with their
objects, and are set back to them wherever the two clearly differ, so they cannot drift to something else.
"""

from itertools import pairwise

from isomer.flow.frame_window import FrameWindow
from isomer.masks import Mask, Probability, iou
from isomer.objects.geometry import coverage, measure_thickness
from isomer.objects.rules import RULES, TRACKING
from isomer.objects.tracking.budget import Budget
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.key_schedule import choose_pace
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.track import Track
from isomer.options import QualityPreset
from isomer.runtime.networks.sam2 import SIDE_STEP, Sam2

_MEMORIES = 3  # recent key frames by which a twin is found
_MIN_PART, _SURE = 0.015, 0.97  # a part that a twin may not lose: its thickness by the diagonal, and its probability


def choose_side(preset: QualityPreset) -> int:
    """Return the side in pixels of the close-ups from which a quality draws its masks."""
    return preset.tracking + SIDE_STEP if preset.is_fine else preset.tracking


class FineDrawing:
    """Draws the objects of a group again, one interval of its key frames after the other.

    Attributes:
        tracker: Tracks the twins.
        twins: The twin of each object.
    """

    def __init__(self, group: ObjectGroup, sam: Sam2, frames: FrameWindow, preset: QualityPreset) -> None:
        self._group = group
        self._pace, self._key_distance = choose_pace(preset.key_interval, is_dense=True)
        self._budget = Budget(self._pace, self._key_distance)
        side, max_gap = choose_side(preset), self._pace.max_gap / 2
        self.tracker = KeyFrameTracker(sam, frames, side, preset.smoothing, max_gap, memories=_MEMORIES)
        self.twins: dict[Track, Track] = {}
        self._eligible: set[int] = set()  # waiting frames that may become key frames
        self._astray: set[int] = set()  # key frames of the group that the twins have reached with other masks
        self._keys: list[int] = []  # the key frames that the twins have reached

    def add_frame(self, position: int, is_eligible: bool) -> None:
        """Note the next frame of the shot."""
        self._budget.add_frame()
        if is_eligible:
            self._eligible.add(position)

    def draw(self, start: int, end: int) -> list[int]:
        """Draw the twins from the group's first key frame to its second, or in its last one; return their keys."""
        coarse_keys = self._group.votes.keys
        if not self._is_up_to_date(start, end):
            self._go_back_to(start)
        # One interval further than needed, so that later key frames can decide what SAM 2 is unsure of.
        for source, target in pairwise(coarse_keys[:3]):
            if target > self._keys[-1]:
                self._follow(source, target)

        twins = list(self.twins.values())
        keys = [key for key in self._keys if key <= end]
        for number, key in enumerate(keys):
            if key > start and key not in self._group.prompted:
                self.tracker.settle(twins, self._keys[number:])
        if end in self._astray:
            return self._copy_coarse(start, end)
        stops = [start]
        for before, after in pairwise(keys):
            stops += self._budget.add_key_frames(self.tracker, twins, before, after)[1:]
        return stops

    def forget_before(self, position: int) -> None:
        """Free what it has of earlier frames."""
        self.tracker.forget_before(position)
        self._keys = [key for key in self._keys if key >= position]
        self._astray = {key for key in self._astray if key > position}
        self._eligible = {other for other in self._eligible if other >= position}
        self.twins = {track: twin for track, twin in self.twins.items() if track in self._group.tracks}
        for twin in self.twins.values():
            twin.leave_behind(position, lambda other: other < position)

    def _is_up_to_date(self, start: int, end: int) -> bool:
        """Whether the twins have reached an interval and still fit it. A later choice may have changed the objects."""
        if end not in self._keys or not self.twins.keys() <= set(self._group.tracks):
            return False
        return all(self._have_same_objects(key) and self._have_same_mask(key) for key in (start, end))

    def _go_back_to(self, start: int) -> None:
        self._keys = [start]
        self._astray.clear()
        self.twins = {track: twin for track, twin in self.twins.items() if track in self._group.tracks}
        for twin in self.twins.values():
            twin.keep_until(start)
        self._match(start)

    def _follow(self, source: int, target: int) -> None:
        """Track the twins from one of the group's key frames to the next, with key frames of their own on the way."""
        group, twins = self._group, list(self.twins.values())
        on_the_way = []
        for position in sorted(self._eligible):
            distance = position - self._keys[-1]
            if not source < position < target:
                continue
            if distance >= self._key_distance or self._budget.spend(twins, self._pace.motion_urgency):
                self.tracker.advance(twins, self._keys[-1], position)
                self._keys.append(position)
                on_the_way.append(position)
        coarse = group.tracker.unite(group.tracks, target)
        self.tracker.advance(twins, self._keys[-1], target, coarse > 0.5, vote=group.votes.peek(target))
        self._keys.append(target)

        # If a twin has gone astray, it is not known since when, and it would do so again.
        if not self._match(target):
            self._astray.add(target)
            self._keys = [key for key in self._keys if key not in on_the_way]
            for twin in twins:
                twin.forget(on_the_way.__contains__)

    def _copy_coarse(self, start: int, end: int) -> list[int]:
        """Let the group itself draw the key frames within an interval, for the twins; return all key frames."""
        stops = self._budget.add_key_frames(self._group.tracker, self._group.tracks, start, end)
        for track, twin in self.twins.items():
            twin.logits |= {position: track.logits[position] for position in stops[1:-1] if position in track.logits}
        return stops

    def _match(self, position: int) -> bool:
        """Make the twins fit their objects in one of the group's key frames; return whether they had the same mask."""
        has_same_objects = self._have_same_objects(position)
        has_same_mask = self._have_same_mask(position)
        for track in self._group.tracks:
            twin = self.twins.get(track)
            if position not in track.logits:
                if twin:
                    twin.remove(position)
            elif not (twin and position in twin.logits and has_same_mask):
                self._begin_twin(track, position)
        return has_same_objects and has_same_mask

    def _begin_twin(self, track: Track, position: int) -> None:
        """Outline an object again with more pixels. An earlier twin forgets its examples, which have misled it."""
        coarse, around = track.logits[position], self._group.tracker.unite(self._group.tracks, position) > 0.5
        close_up = self.tracker.find_close_up(position, around)
        logits = coarse
        if (coarse > 0).any() and position not in self._group.prompted:
            outlined = close_up.outline(coarse)
            if self._agree(outlined > 0, track.read_map(position), position):
                logits = outlined
        new = self.tracker.begin_in(close_up, position, logits)
        twin = self.twins.setdefault(track, new)
        twin.references, twin.memories = new.references, {}
        twin.logits[position] = logits
        twin.holder, twin.name = track.holder, track.name

    def _have_same_objects(self, position: int) -> bool:
        drawn = {track for track, twin in self.twins.items() if position in twin.logits}
        return drawn == {track for track in self._group.tracks if position in track.logits}

    def _have_same_mask(self, position: int) -> bool:
        fine = self.tracker.unite(list(self.twins.values()), position) > 0.5
        return self._agree(fine, self._group.tracker.unite(self._group.tracks, position), position)

    def _agree(self, fine: Mask, coarse: Probability, position: int) -> bool:
        """Whether a fine mask shows what a coarse map does in one of the group's key frames.

        With more pixels, SAM 2 leaves out the road in a wheel, but also the bat of a player. The vote tells them apart,
        unless it does not show the object at all.
        """
        expected, shown = coarse > 0.5, self._group.votes.peek(position) > 0.5
        if coverage(shown, expected) >= TRACKING.min_support:
            expected &= fine | shown
        if not (fine | expected).any():
            return True
        lost_part = expected & (coarse > _SURE) & ~fine
        return iou(fine, expected) >= RULES.same_mask and measure_thickness(lost_part) <= _MIN_PART
