"""A whole object, tracked from its mask in one frame through a stored shot by the tracker of a plain run."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.flow.key_frames import create_rough_flow, select_key_frames
from isomer.flow.shot import Shot
from isomer.masks import Mask, Probability, probability_from_uint8, touched_regions
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.filling.filler import Filler
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.objects.tracking.close_up import CERTAIN
from isomer.objects.tracking.fine_drawing import choose_side
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.named import Search
from isomer.objects.tracking.prompted import PromptedGroup
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.tracked_frames import ShotTracking, create_budget
from isomer.objects.tracking.tracked_intervals import Interval, fill_interval
from isomer.options import QUALITY_PRESETS, QualityPreset
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2

type ReadMask = Callable[[int], Mask]
"""Returns a mask of the frame at a position."""


class TrackedFrame(NamedTuple):
    """An object in one frame."""

    position: int
    probability: Probability  # float32 [h, w] of any size; 0 where the object is not visible
    hair: NDArray[np.uint8] | None  # see `FrameMaps.hair`


class WholeObjectTracker(KeyFrameTracker):
    """Tracks objects through the frames of one shot, with key frames and filling.

    Args:
        sam: The network.
        shot: The frames.
        preset: Quality of the tracking; one without a tracker gets the usual close-ups.
        runtime: Backend, device and precision of the network for detail.
        is_for_hiding: Whether to keep rather too much of an object; see `isomer.options.hiding`.
    """

    def __init__(
        self,
        sam: Sam2,
        shot: Shot,
        preset: QualityPreset = QUALITY_PRESETS["default"],
        runtime: Runtime = Runtime(),
        *,
        is_for_hiding: bool = False,
    ) -> None:
        self.shot, self._preset = shot, replace(preset, tracking=preset.tracking or QualityPreset.tracking)
        super().__init__(sam, shot, choose_side(self._preset))
        refiner = DetailRefiner(preset.detail, runtime, is_parallel=True)
        self._filler = Filler(NetworkDetail(refiner, preset.key_detail), None if is_for_hiding else sam)
        self._search = Search(is_generous=is_for_hiding)

    def track(self, mask: Mask, positions: range, read_stored: ReadMask | None = None) -> Iterator[TrackedFrame]:
        """Yield an object in all frames of some positions but the first.

        Args:
            mask: The object in the first frame, of the shot's `map_shape`.
            positions: The frames in the order of tracking, forward or backward.
            read_stored: Returns where the object is stored so far, if it is; it is sought there too.
        """
        if len(positions) < 2 or not mask.any():
            return
        first = self.begin(positions[0], np.where(mask, CERTAIN, -CERTAIN), mask)
        create_group = partial(_GivenObject, first=first, positions=positions, read_stored=read_stored)
        budgets = [create_budget(self._preset, self._search)]
        tracking = ShotTracking(self._sam, self._preset, budgets, create_group, search=self._search)
        filled = (
            maps for interval in self._feed(tracking, positions) for maps in fill_interval(self._filler, interval)
        )
        for maps in islice(filled, 1, None):
            yield TrackedFrame(maps.frame.index, probability_from_uint8(maps.values), maps.hair)

    def _feed(self, tracking: ShotTracking, positions: range) -> Iterator[Interval]:
        """Give the tracker some frames, and yield what it finishes."""
        frames, interval = map(self.shot.frame, positions), self._preset.key_interval
        for frame, flows, *_ in select_key_frames(frames, create_rough_flow(), key_interval=interval, is_sparse=True):
            yield from tracking.add(frame, is_eligible=bool(flows))
        yield from tracking.finish()


class _GivenObject(PromptedGroup):
    """The object of `WholeObjectTracker.track`. The tracker counts the frames from 0, in the order of `positions`."""

    def __init__(self, tracker: KeyFrameTracker, first: Track, positions: range, read_stored: ReadMask | None) -> None:
        super().__init__(tracker)
        self._first, self._positions, self._read_stored = first, positions, read_stored

    def advance(self, source: int, target: int, around: Mask | None = None) -> None:
        """Track the object into a key frame, near its stored mask: in a whole frame, SAM 2 may take a neighbor."""
        [track] = self.tracks
        stored = self._read_stored(self._positions[target]) if self._read_stored else None
        if stored is not None and source in track.logits:
            stored = touched_regions(stored, track.logits[source] > 0)
        super().advance(source, target, stored)

    def _begin(self) -> Track:
        return Track(self._first.references, {0: self._first.logits[self._positions[0]]})
