"""The one object that a prompt shows. No votes check it, so snapshots keep SAM 2 from taking scenery for it."""

from abc import ABC, abstractmethod

import numpy as np

from isomer.masks import Mask, touched_regions
from isomer.objects.geometry import Point, cell_at
from isomer.objects.tracking.close_up import prefer_large
from isomer.objects.tracking.group import ObjectGroup
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.snapshots import Snapshot
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.wholes import Proposals

_RECENT = 2  # number of key frames that are kept as snapshots, beside the first


class PromptedGroup(ObjectGroup, ABC):
    """An object with a prompt in the first frame."""

    def __init__(self, tracker: KeyFrameTracker) -> None:
        super().__init__(tracker)
        self.prompted = {0}

    def choose(self, is_end: bool) -> None:
        """Begin the object. It never ends, even if it is not visible for long."""
        if not self.tracks:
            self.tracks.append(self._begin())
            self._take_snapshot(0)

    def advance(self, source: int, target: int, around: Mask | None = None) -> None:
        """Track the object into the next key frame. It may jump, and return anywhere."""
        self.tracker.advance(self.tracks, source, target, around)
        self._take_snapshot(target)

    @abstractmethod
    def _begin(self) -> Track:
        """Return the object in the first frame."""

    def _take_snapshot(self, position: int) -> None:
        [track] = self.tracks
        if position in track.logits:
            track.snapshots.append(Snapshot.read(self.tracker.frames, position, track.logits[position] > 0))
            del track.snapshots[1:-_RECENT]


class PointedGroup(PromptedGroup):
    """The whole object at a point; the proposer's map tells how far it may reach.

    Args:
        tracker: Tracks the object.
        point: The point in the first frame.
        is_late: Whether the shot has earlier frames.
    """

    def __init__(self, tracker: KeyFrameTracker, point: Point, is_late: bool) -> None:
        super().__init__(tracker)
        self._point, self._is_late = point, is_late

    def _begin(self) -> Track:
        tracker, point, shown = self.tracker, self._point, self.votes[0] > 0.5
        cell = cell_at(point, shown.shape)
        close_up = tracker.close_up(0, shown & shown[cell], is_finer=True)
        area = prefer_large(close_up.decode([point])).mask
        area[cell] = True
        logits = Proposals(close_up, area | touched_regions(shown, area), [point]).rank_clicked()[0].candidate.logits
        if (logits > 0).any():  # a small object gets more pixels
            logits = tracker.close_up(0, logits > 0, is_finer=True).outline(np.clip(logits, -4, 4))
        track = tracker.begin(0, logits, logits > 0)
        track.late_start = 0 if self._is_late else None
        return track
