"""The tracker for prompts: the mask of a prompt in its frame, and in the other frames of a stored shot."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from heapq import merge
from itertools import count, groupby, islice, pairwise
from typing import NamedTuple

import numpy as np

from isomer.editing.prompt import Prompt
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, iou, to_logits, touched_regions
from isomer.networks.sam2 import Sam2
from isomer.objects.geometry import cell_at, draw_box, draw_points
from isomer.objects.tracking.close_up import CERTAIN, prefer_large
from isomer.objects.tracking.filling import Filler
from isomer.objects.tracking.key_tracker import MAX_CLOSE_UPS, KeyFrameTracker
from isomer.objects.tracking.outline import outline_box
from isomer.objects.tracking.track import Track

_MIN_AGREEMENT = 0.5  # IoU with the masks of other frames below which SAM 2 has lost an object
_MAX_REFERENCES = 4  # newest prompts by which an object is found; each adds a tenth to the time of a key frame


class TrackedFrame(NamedTuple):
    """An object in one frame."""

    position: int
    probability: Probability  # float32 [h, w] of any size; 0 where the object is not visible


class PromptTracker(KeyFrameTracker):
    """Tracks objects from their prompts through one shot, and keeps the features of the frames for the next prompt."""

    def __init__(self, sam: Sam2, shot: Shot) -> None:
        super().__init__(sam, shot)
        self.shot = shot

    def prepare(self, start: int, read_mask: Callable[[int], Mask]) -> Iterator[None]:
        """Compute the features of a frame, then of the nearest key frames, around their masks; yields after each."""
        self.close_up(start, read_mask(start))
        yield
        for _, (position, _) in zip(range(MAX_CLOSE_UPS // 2), self._walk(start, ()), strict=False):
            self.close_up(position, read_mask(position))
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

        def settle(track: Track, position: int) -> None:
            """Let a prompt's frame keep its outline, and one with clicks its points; tracking goes on from there."""
            logits = outlines.get(position, track.logits.get(position))
            logits = np.full(self.shot.map_shape(position), -CERTAIN) if logits is None else logits
            clicks = [prompt for prompt in earlier if prompt.position == position and position not in outlines]
            corrected = _enforce(clicks, logits, read_mask(position)) if clicks else logits
            if position in outlines or not np.array_equal(corrected > 0, logits > 0):
                track.forget(lambda other: other == position)
                if (corrected > 0).any():
                    newest = self.begin(position, corrected, corrected > 0).references
                    track.references = [*newest, *track.references][:_MAX_REFERENCES]
                    track.logits[position] = corrected

        start = next(iter(outlines))
        first = self.begin(start, outlines[start], outlines[start] > 0)
        yield TrackedFrame(start, self.unite([first], start))
        sides = {direction: (Track(first.references, dict(first.logits)), start) for direction in (1, -1)}
        for position, direction in self._walk(start, [*outlines, *(prompt.position for prompt in earlier)]):
            if is_done(1) and is_done(-1):
                return
            if is_done(direction):
                continue
            (track, before), known = sides[direction], read_mask(position)
            if position not in outlines:
                # In a whole frame, SAM 2 may take the dancer beside it for the object.
                around = touched_regions(known, track.logits[before] > 0) if before in track.logits else known
                self.advance([track], before, position, around)
            settle(track, position)
            yield from self._fill(track, before, position)
            yield TrackedFrame(position, self.unite([track], position))
            track.leave_behind(position, position.__ne__)
            sides[direction] = track, position

    def _fill(self, track: Track, source: int, target: int) -> list[TrackedFrame]:
        """Return an object in the frames between two key frames, from the one to the other."""
        keys = [self.finish([track], position) for position in sorted(self.add_key_frames([track], source, target))]
        maps = (filled.united for first, last in pairwise(keys) for filled in Filler()(self.shot, first, last))
        frames = list(map(TrackedFrame, count(keys[0].position), maps))[1:]
        return frames if source < target else frames[::-1]

    def _walk(self, start: int, extra: Iterable[int]) -> Iterator[tuple[int, int]]:
        """Yield the key frames and some others, nearest first, each with its direction from `start`, 1 or -1."""
        others = sorted(set(extra) - {start}, key=lambda position: abs(position - start))
        sides = self.shot.keys_from(start, 1), self.shot.keys_from(start, -1)
        for position, _ in groupby(merge(*sides, *([n] for n in others), key=lambda n: (abs(n - start), -n))):
            yield position, 1 if position > start else -1

    def _outline_prompts(self, prompts: Sequence[Prompt]) -> dict[int, Logits]:
        """Return the logits of the prompts that show something, by position.

        Of rough maps only one counts: the first from which SAM 2 finds what half of the others show. So neither a frame
        with a piece of the object does, nor one with a passer-by.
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


def _enforce(clicks: Sequence[Prompt], logits: Logits, corrected: Mask) -> Logits:
    """Return logits that follow the corrected mask of their frame wherever they contradict one of its points."""
    for prompt in clicks:
        for is_inside in True, False:
            wrong = ((logits > 0) != is_inside) & (corrected == is_inside)
            points = tuple(point for point in prompt.list_points(is_inside) if wrong[cell_at(point, wrong.shape)])
            region = touched_regions(wrong, draw_points(points, wrong.shape, 0))
            logits = np.where(region, CERTAIN if is_inside else -CERTAIN, logits)
    return logits
