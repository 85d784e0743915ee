"""The tracker: the mask of a prompt in its frame, and in the other frames of the shot."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from heapq import merge
from itertools import groupby, islice
from typing import NamedTuple

import numpy as np

from isomer.flow.cuts import is_blank
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, iou, to_logits, to_probability, touched_regions
from isomer.networks.sam2 import Memory, Sam2
from isomer.tracking.close_up import CERTAIN, Candidate, CloseUp, place_window, prefer_large
from isomer.tracking.geometry import box_around, cell_at, coverage, depth_in, draw_box, draw_points
from isomer.tracking.prompt import Box, Prompt

_MAX_CLOSE_UPS = 160  # whose features are kept, 1.6 MB each
_MIN_AGREEMENT = 0.5  # IoU with the masks of other frames below which SAM 2 has lost an object
_SHARPNESS = np.float32(2)  # factor of the logits: softer maps give slightly better hair, but worse masks


class Reference(NamedTuple):
    """An object in the frame of a prompt."""

    logits: Logits
    memory: Memory
    is_exact: bool  # whether the frame keeps these logits


class TrackedFrame(NamedTuple):
    """An object in one frame."""

    position: int
    probability: Probability  # float32 [h, w] of any size; 0 where the object is not visible


class Tracker:
    """Tracks objects through one shot with SAM 2, and keeps the features of the frames for the next prompt."""

    def __init__(self, sam: Sam2, shot: Shot) -> None:
        self.shot, self._sam = shot, sam
        self._close_ups: OrderedDict[tuple[int, Box], CloseUp] = OrderedDict()

    def close_up(self, position: int, around: Mask) -> CloseUp:
        """Return the part of a frame around a mask of the shot's `map_shape`; the whole frame for an empty mask."""
        window = place_window(around)
        close_up = self._close_ups.pop((position, window), None)
        close_up = close_up or CloseUp(self._sam, self.shot.image(position), window, self.shot.map_shape(position))
        self._close_ups[position, window] = close_up
        if len(self._close_ups) > _MAX_CLOSE_UPS:
            self._close_ups.popitem(last=False)
        return close_up

    def prepare(self, start: int, read_mask: Callable[[int], Mask]) -> Iterator[None]:
        """Compute the features of a frame, then of the nearest key frames, around their masks; yields after each."""
        self.close_up(start, read_mask(start))
        yield
        for _, (position, _) in zip(range(_MAX_CLOSE_UPS // 2), self._walk(start, ()), strict=False):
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
            candidates = close_up.decode(prompt.add, prompt.remove, prompt.box)
            if not prompt.add:  # without a point, SAM 2 may be undecided about the content of a box
                x, y, width, height = prompt.box
                candidates += close_up.decode([(x + width / 2, y + height / 2)], prompt.remove, prompt.box)
            best = max(candidates, key=lambda candidate: _rate_in_box(candidate, inside))
            is_inverse = not prompt.add and _is_backdrop(best.mask, inside)
            return np.where(inside, -best.logits if is_inverse else best.logits, -CERTAIN)
        return prefer_large(close_up.decode(prompt.add, prompt.remove)).logits

    def track(
        self, prompts: Sequence[Prompt], read_mask: Callable[[int], Mask], earlier: Sequence[Prompt] = ()
    ) -> Iterator[TrackedFrame]:
        """Yield an object in all frames, outward from its first prompt; nothing if the prompts show no clear object.

        Args:
            prompts: Prompts of one object.
            read_mask: Returns the mask that the object has so far at a position; the search begins there.
            earlier: Earlier prompts of the object, whose points still hold.
        """
        references = self._create_references(prompts)
        if not references:
            return

        def find(trail: _Trail, position: int) -> TrackedFrame:
            if position not in references and is_blank(self.shot.image(position)):
                return TrackedFrame(position, np.zeros(self.shot.map_shape(position), np.float32))
            clicks = [prompt for prompt in earlier if prompt.position == position]
            logits = trail.advance(position, read_mask(position), clicks)
            return TrackedFrame(position, to_probability(_SHARPNESS * logits))

        def fill(trail: _Trail, before: TrackedFrame, after: TrackedFrame) -> Iterator[TrackedFrame]:
            """Yield the frames between two; where the flow fails, the middle one becomes a key frame."""
            maps = self.shot.interpolate(before.position, before.probability, after.position, after.probability)
            if maps is not None:
                yield from (TrackedFrame(*frame) for frame in maps.items())
                return
            further = trail.copy()
            middle = find(further, (before.position + after.position) // 2)
            yield from fill(trail, before, middle)
            yield middle
            yield from fill(further, middle, after)

        start, first = next(iter(references)), _Trail(self, references)
        yield (key := find(first, start))
        sides = {1: (first, key), -1: (first, key)}
        for position, direction in self._walk(start, [*references, *(prompt.position for prompt in earlier)]):
            trail, before = sides[direction]
            further = trail.copy()
            key = find(further, position)
            yield from fill(trail, before, key)
            yield key
            sides[direction] = further, key

    def _walk(self, start: int, extra: Iterable[int]) -> Iterator[tuple[int, int]]:
        """Yield the key frames and some others, nearest first, each with its direction from `start`, 1 or -1."""
        others = sorted(set(extra) - {start}, key=lambda position: abs(position - start))
        sides = self.shot.keys_from(start, 1), self.shot.keys_from(start, -1)
        for position, _ in groupby(merge(*sides, *([n] for n in others), key=lambda n: (abs(n - start), -n))):
            yield position, 1 if position > start else -1

    def _create_references(self, prompts: Sequence[Prompt]) -> dict[int, Reference]:
        """Return the references by position.

        A rough map gives one only if SAM 2 finds from it what half of the other rough maps show. So neither a frame
        with a piece of the object does, nor one with a passer-by.
        """
        references, roughs = {}, {}
        for prompt in prompts:
            logits = self.segment(prompt)
            around = logits > 0 if prompt.rough is None else resize_map(prompt.rough, *logits.shape) > 0.5
            if (logits > 0).any():
                close_up = self.close_up(prompt.position, around)
                references[prompt.position] = Reference(logits, close_up.memorize(logits), prompt.rough is None)
                if prompt.rough is not None:
                    roughs[prompt.position] = close_up, around

        def is_confirmed(position: int) -> bool:
            memories, needed = [references[position].memory], len(roughs) // 2
            found = ((close_up.find(memories), mask) for n, (close_up, mask) in roughs.items() if n != position)
            votes = (1 for result, mask in found if result and iou(result.logits > 0, mask) >= _MIN_AGREEMENT)
            return sum(islice(votes, needed)) == needed

        return {n: reference for n, reference in references.items() if n not in roughs or is_confirmed(n)}


class _Trail:
    """Finds an object in one key frame after the other, in one direction."""

    def __init__(self, tracker: Tracker, references: Mapping[int, Reference]) -> None:
        self._tracker, self._references = tracker, dict(references)
        self._mask: Mask | None = None  # of the frame before; None if the object was not visible
        self._memory: Memory | None = None

    def copy(self) -> _Trail:
        trail = _Trail(self._tracker, self._references)
        trail._mask, trail._memory = self._mask, self._memory
        return trail

    def advance(self, position: int, rough: Mask, clicks: Sequence[Prompt] = ()) -> Logits:
        """Return the logits in the next frame; `rough` is the mask so far, which `clicks` have corrected."""
        reference = self._references.get(position)
        if reference and reference.is_exact:
            self._mask, self._memory = reference.logits > 0, None
            return reference.logits
        # In a whole frame, SAM 2 may take the dancer beside it for the object.
        logits = self._find(position, reference.logits > 0 if reference and not rough.any() else rough)
        corrected = _enforce(clicks, logits, rough)
        if not np.array_equal(corrected > 0, logits > 0) and (corrected > 0).any():
            memory = self._tracker.close_up(position, corrected > 0).memorize(corrected)
            self._references[position] = Reference(corrected, memory, is_exact=True)
            self._mask, self._memory = corrected > 0, None
        return corrected

    def _find(self, position: int, rough: Mask) -> Logits:
        # A frame's own memory would repeat its errors.
        nearest = min(self._references, key=lambda other: (other == position, abs(other - position), other))
        memories = [self._references[nearest].memory]
        around = rough if self._mask is None else touched_regions(rough, self._mask) | self._mask
        close_up = self._tracker.close_up(position, around)
        proposal = close_up.find(memories, self._memory)
        if not proposal or close_up.cuts_off(proposal.logits > 0):
            wider = self._tracker.close_up(position, around | (proposal.logits > 0) if proposal else around & False)
            if wider is not close_up:
                close_up, proposal = wider, wider.find(memories, self._memory)
        if not proposal or not (proposal.logits > 0).any():
            self._mask = self._memory = None
            return np.full(rough.shape, -CERTAIN, np.float32)
        self._mask, self._memory = proposal.logits > 0, close_up.memorize(proposal)
        return proposal.logits


def _rate_in_box(candidate: Candidate, box: Mask) -> float:
    """Return a score of a mask for a box: it shall fill the box, and not be a pattern of undecided pixels."""
    fit = iou(draw_box(box_around(candidate.mask), box.shape), box)
    return candidate.quality + 2 * fit + 2 * candidate.stability


def _is_backdrop(mask: Mask, box: Mask) -> bool:
    """Whether a mask has the rim of a box but not its middle: a plain wall fills a loose box better than a portrait."""
    depth = depth_in(box)
    return coverage(mask, box & (depth < 2)) > 0.5 > coverage(mask, depth > depth.max() / 2)


def _enforce(clicks: Sequence[Prompt], logits: Logits, corrected: Mask) -> Logits:
    """Return logits that follow the corrected mask of their frame wherever they contradict one of its points."""
    for prompt in clicks:
        for is_inside in True, False:
            wrong = ((logits > 0) != is_inside) & (corrected == is_inside)
            points = tuple(point for point in prompt.list_points(is_inside) if wrong[cell_at(point, wrong.shape)])
            region = touched_regions(wrong, draw_points(points, wrong.shape, 0))
            logits = np.where(region, CERTAIN if is_inside else -CERTAIN, logits)
    return logits
