"""Which frames of a shot become the tracker's regular key frames: few where the flow carries the masks well."""

import numpy as np

from isomer.flow.key_frames import CALM_DISTANCE, MAX_KEY_DISTANCE
from isomer.flow.warp import carry_map, resize_map
from isomer.objects.geometry import measure_thickness
from isomer.objects.rules import DENSE, SPARSE, TRACKING, KeyFramePace
from isomer.objects.tracking.budget import Budget
from isomer.objects.tracking.group import ObjectGroup


def choose_pace(key_interval: int, is_dense: bool) -> tuple[KeyFramePace, int]:
    """Return how many key frames the tracker takes, and their largest distance, given that of the options."""
    if is_dense:
        return DENSE, min(key_interval, CALM_DISTANCE)
    return SPARSE, key_interval


class KeySchedule:
    """Decides about one frame after the other.

    Args:
        main: The main objects, with their key frames so far.
        budget: Their time for further key frames.
        pace: How many to take.
        key_interval: Their largest distance.
    """

    def __init__(self, main: ObjectGroup, budget: Budget, pace: KeyFramePace, key_interval: int) -> None:
        self._main = main
        self._budget = budget
        self._pace = pace
        self._key_interval = key_interval

    def is_due(self, position: int, has_chosen: bool) -> bool:
        """Whether an eligible frame becomes a key frame, given whether objects have been chosen yet."""
        keys = self._main.votes.keys
        distance = position - keys[-1]
        if self._pace.is_dense:
            return distance >= self._key_interval or self._budget.spend(self._main.tracks, self._pace.motion_urgency)

        usual_distance = min(self._key_interval, TRACKING.key_distance)
        if distance < usual_distance:
            return False
        # The next eligible frame may be `MAX_KEY_DISTANCE` away, and must not be too late.
        longest_wait = min(self._key_interval - MAX_KEY_DISTANCE, TRACKING.calm_distance)
        if not has_chosen or self._main.is_searching or len(keys) < 2 or distance > longest_wait:
            return True

        # Where the flow has carried the masks well, it likely will again; if not, the interval is divided later.
        before, last = keys[-2:]
        gap_per_frame = self._main.tracker.measure_gap(self._main.tracks, before, last) / (last - before)
        if distance < 2 * usual_distance:
            return gap_per_frame > TRACKING.steady_gap
        return gap_per_frame > TRACKING.calm_gap or self._shows_something_new(position)

    def is_calm(self, position: int) -> bool:
        """Whether a new key frame comes after a long time in which nothing has changed beside the objects."""
        keys = self._main.votes.keys
        is_far = bool(keys) and position - keys[-1] > TRACKING.calm_distance
        return is_far and not self._shows_something_new(position)

    def _shows_something_new(self, position: int) -> bool:
        """Whether the picture has changed beside the objects since the last key frame: somebody may walk in."""
        tracker, last = self._main.tracker, self._main.votes.keys[-1]
        flow, confidence, _ = tracker.frames.link(position, last)
        known = resize_map(tracker.unite(self._main.tracks, last), *confidence.shape)
        is_new = (confidence < 0.5) & (np.maximum(known, carry_map(known, flow)) < 0.5)
        return measure_thickness(is_new) > TRACKING.max_gap_thickness
