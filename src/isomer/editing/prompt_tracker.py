"""The tracker for prompts: the mask of a prompt in its frame, and in the other frames of a stored shot."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.editing.prompt import Prompt
from isomer.flow.key_frames import create_rough_flow, select_key_frames
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, iou, probability_from_uint8, to_logits, touched_regions
from isomer.networks.hair import widen_map
from isomer.networks.sam2 import Sam2
from isomer.objects.geometry import cell_at, draw_box, draw_points
from isomer.objects.tracking.close_up import CERTAIN, prefer_large
from isomer.objects.tracking.filling import Filler
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.outline import outline_box
from isomer.objects.tracking.prompted import PromptedGroup
from isomer.objects.tracking.track import Track
from isomer.options import QUALITY_PRESETS, QualityPreset
from isomer.runtime import Runtime
from isomer.stream.detail import DetailRefiner
from isomer.stream.tracked_detail import TrackedDetail
from isomer.stream.tracked_frames import ShotTracking, create_budget
from isomer.stream.tracked_intervals import Interval, fill_interval

_MIN_AGREEMENT = 0.5  # IoU with the masks of other frames below which SAM 2 has lost an object
_MAX_REFERENCES = 4  # newest prompts by which an object is found; each adds a tenth to the time of a key frame


class TrackedFrame(NamedTuple):
    """An object in one frame."""

    position: int
    probability: Probability  # float32 [h, w] of any size; 0 where the object is not visible
    hair: NDArray[np.uint8] | None = None  # see `FrameMaps.hair`; None in the frame of the first prompt


class PromptTracker(KeyFrameTracker):
    """Outlines prompts in the frames of one shot, and has the tracker of a plain run carry them outward.

    Args:
        sam: The network.
        shot: The frames.
        preset: Quality of the tracking; one without a tracker gets the usual close-ups.
        runtime: Backend, device and precision of the network for detail.
    """

    def __init__(
        self, sam: Sam2, shot: Shot, preset: QualityPreset = QUALITY_PRESETS["default"], runtime: Runtime = Runtime()
    ) -> None:
        self.shot, self._preset = shot, replace(preset, tracking=preset.tracking or QualityPreset.tracking)
        super().__init__(sam, shot, self._preset.tracking)
        refiner = DetailRefiner(preset.detail, runtime, is_parallel=True)
        self._filler = Filler(TrackedDetail(refiner, preset.key_detail), sam)

    def prepare(self, start: int, read_mask: Callable[[int], Mask]) -> Iterator[None]:
        """Compute the features of a frame around its mask, then those of all of it; yields after each."""
        for around in (mask := read_mask(start)), np.zeros_like(mask):
            self.close_up(start, around)
            yield

    def segment(self, prompt: Prompt) -> Logits:
        """Return the logits of a prompt's object in its frame."""
        shape = self.shot.map_shape(prompt.position)
        if prompt.mask is not None:
            return resize_map(np.where(prompt.mask, CERTAIN, -CERTAIN), *shape)
        if prompt.rough is not None:
            rough = to_logits(resize_map(prompt.rough, *shape))
            return self.close_up(prompt.position, rough > 0).outline(rough) if (rough > 0).any() else rough
        inside = draw_box(prompt.box, shape) if prompt.box else np.zeros(shape, bool)
        close_up = self.close_up(prompt.position, inside)
        if prompt.box:
            return outline_box(close_up, prompt.box, prompt.add, prompt.remove)
        return prefer_large(close_up.decode(prompt.add, prompt.remove)).logits

    def track(
        self,
        prompts: Sequence[Prompt],
        read_mask: Callable[[int], Mask],
        earlier: Sequence[Prompt] = (),
        is_done: Callable[[int], bool] = lambda direction: False,
    ) -> Iterator[TrackedFrame]:
        """Yield an object in all frames, outward from its first prompt; nothing if the prompts show no clear object.

        Args:
            prompts: Prompts of one object.
            read_mask: Returns the mask that the object has so far at a position; the search begins there.
            earlier: Earlier prompts of the object, whose points still hold.
            is_done: Whether to leave out the remaining frames in a direction, 1 or -1.
        """
        outlines = self._outline_prompts(prompts)
        if not outlines:
            return

        start = next(iter(outlines))
        first = self.begin(start, outlines[start], outlines[start] > 0)
        finished = self.finish([first], start)
        yield TrackedFrame(start, widen_map(finished.united, finished.hair))
        budget, sides = create_budget(self._preset), {}
        for direction in 1, -1:
            positions = self.shot.positions[self.shot.positions.index(start) :: direction]
            hints = _Hints(first, positions, outlines, earlier, read_mask)
            tracking = ShotTracking(self._sam, self._preset, [budget], partial(_CorrectedGroup, hints=hints))
            if len(positions) > 1:
                sides[direction] = islice(self._fill(self._feed(tracking, positions)), 1, None)
        while sides:
            for direction, side in list(sides.items()):
                if not is_done(direction) and (frame := next(side, None)):
                    yield frame
                else:
                    del sides[direction]

    def _feed(self, tracking: ShotTracking, positions: range) -> Iterator[Interval]:
        """Give the tracker some frames, and yield what it finishes."""
        frames, interval = map(self.shot.frame, positions), self._preset.key_interval
        for frame, flows, *_ in select_key_frames(frames, create_rough_flow(), key_interval=interval, is_sparse=True):
            yield from tracking.add(frame, is_eligible=bool(flows))
        yield from tracking.finish()

    def _fill(self, intervals: Iterator[Interval]) -> Iterator[TrackedFrame]:
        for interval in intervals:
            for maps in fill_interval(self._filler, interval):
                yield TrackedFrame(maps.frame.index, probability_from_uint8(maps.values), maps.hair)

    def _outline_prompts(self, prompts: Sequence[Prompt]) -> dict[int, Logits]:
        """Return the logits of the prompts that show something, by position.

        Of rough maps only one is used: the first from which SAM 2 finds the object of half of the others. That rules
        out a map that shows only a piece of the object, or a passer-by.
        """
        exact = {prompt.position: self.segment(prompt) for prompt in prompts if prompt.rough is None}
        if outlines := {position: logits for position, logits in exact.items() if (logits > 0).any()}:
            return outlines
        masks = {
            prompt: mask
            for prompt in prompts
            if prompt.rough is not None
            if (mask := resize_map(prompt.rough, *self.shot.map_shape(prompt.position)) > 0.5).any()
        }
        for prompt, around in masks.items():
            if ((logits := self.segment(prompt)) > 0).any():
                memories, needed = self.begin(prompt.position, logits, around).references, len(masks) // 2
                others = ((other.position, mask) for other, mask in masks.items() if other is not prompt)
                found = ((self.close_up(position, mask).find(memories), mask) for position, mask in others)
                votes = (1 for result, mask in found if result and iou(result.logits > 0, mask) >= _MIN_AGREEMENT)
                if sum(islice(votes, needed)) == needed:
                    return {prompt.position: logits}
        return {}


class _Hints(NamedTuple):
    """What is known of an object on one side of its first prompt; see `PromptTracker.track`."""

    first: Track
    positions: range  # in the video, outward; the tracker counts these frames from 0
    outlines: Mapping[int, Logits]
    earlier: Sequence[Prompt]
    read_mask: Callable[[int], Mask]


class _CorrectedGroup(PromptedGroup):
    """An object that is sought where it is stored, and follows all its prompts."""

    def __init__(self, tracker: KeyFrameTracker, hints: _Hints) -> None:
        prompted = [*hints.outlines, *(prompt.position for prompt in hints.earlier)]
        super().__init__(tracker, [hints.positions.index(n) for n in prompted if n in hints.positions])
        self._hints = hints

    def advance(self, source: int, target: int, around: Mask | None = None) -> None:
        """Track the object into a key frame. There a prompt's outline replaces it, and earlier clicks correct it."""
        hints, [track] = self._hints, self.tracks
        position = hints.positions[target]
        if position in hints.outlines:
            self._renew(track, target, hints.outlines[position])
            return
        # In a whole frame, SAM 2 may take the dancer beside it for the object.
        known = hints.read_mask(position)
        super().advance(
            source, target, touched_regions(known, track.logits[source] > 0) if source in track.logits else known
        )
        if clicks := [prompt for prompt in hints.earlier if prompt.position == position]:
            logits = track.logits.get(target, np.full(known.shape, -CERTAIN))
            if not np.array_equal((corrected := _enforce(clicks, logits, known)) > 0, logits > 0):
                self._renew(track, target, corrected)

    def _begin(self) -> Track:
        first = self._hints.first
        return Track(first.references, {0: first.logits[self._hints.positions[0]]})

    def _renew(self, track: Track, position: int, logits: Logits) -> None:
        track.remove(position)
        if (logits > 0).any():
            newest = self.tracker.begin(position, logits, logits > 0).references
            track.references, track.logits[position] = [*newest, *track.references][:_MAX_REFERENCES], logits
            track.snapshots.clear()  # the user may have said that it is what seemed to be scenery
            self._take_snapshot(position)


def _enforce(clicks: Sequence[Prompt], logits: Logits, corrected: Mask) -> Logits:
    """Return logits in which each region that contradicts a click is as in the corrected mask of the frame."""
    for prompt in clicks:
        for is_inside in True, False:
            wrong = ((logits > 0) != is_inside) & (corrected == is_inside)
            points = tuple(point for point in prompt.list_points(is_inside) if wrong[cell_at(point, wrong.shape)])
            region = touched_regions(wrong, draw_points(points, wrong.shape, 0))
            logits = np.where(region, CERTAIN if is_inside else -CERTAIN, logits)
    return logits
