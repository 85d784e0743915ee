"""What a user's points, box or mask mean in their frame: which object, which mask, and which effect on the shot."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from isomer.masks import Logits, Mask, iou, touched_regions
from isomer.tracking.close_up import CERTAIN, Candidate, CloseUp, prefer_large
from isomer.tracking.geometry import (
    box_around,
    cell_at,
    contact,
    coverage,
    depth_in,
    distance_to,
    draw_box,
    draw_points,
    spread_points,
    subtract,
)
from isomer.tracking.layers import Layers
from isomer.tracking.prompt import Effect, Point, Prompt
from isomer.tracking.tracker import Tracker

_MAX_CONTACT = 0.35  # fraction of a mask's outline; one that borders more on an object is a part of it, such as a shirt
_MIN_CONTACT = 0.1  # the same for a missing thing, such as a tail
_MIN_SHARE = 0.2  # fraction of an object from which on a piece of it may be another object
_CLEAR = 0.82  # estimated IoU from which on a mask shows a thing of its own
_LIKELY = 0.7  # the same for a mask that takes most of an object away
_TIE = 0.03  # difference of estimated IoUs that means nothing
_COVERAGE_WEIGHT = 0.5  # of covering the object so far, beside the estimated IoU, in the score of a mask
_REACH = 0.005  # distance within which a point to remove finds an object, as a fraction of the frame's longer side
_MIN_DEPTH = 0.3  # distance of a point from an outline, as a fraction of the largest, from which on it means the whole
_TOUCH = 4  # distance in pixels within which two masks are attached
_MAX_GROWTH_STEPS = 4  # each adds a point and takes 30 ms
_SMALL = 0.02  # fraction of the frame below which a new object is drawn again in a close-up


class ClickReader:
    """Turns the prompts of a user on one frame into prompts with a mask, an object ID and an effect.

    Args:
        tracker: Tracker of the shot.
        layers: The frame as the user sees it, of the shot's `map_shape`.
        free_id: ID for a new object.
        earlier: Earlier prompts on this frame.
    """

    def __init__(self, tracker: Tracker, layers: Layers, free_id: int, earlier: Sequence[Prompt]) -> None:
        self._tracker, self._layers, self._free_id, self._earlier = tracker, layers, free_id, earlier
        self._shape = layers.mask.shape

    def read(self, prompt: Prompt) -> tuple[Prompt, Logits] | None:
        """Return the complete prompt and the logits of its mask; None if it changes nothing.

        An `object_id` of 0 asks for the object that the prompt touches, or a new one. The mask is empty if the object
        goes from the whole shot.
        """
        if prompt.mask is not None or prompt.box:
            if prompt.box and min(np.multiply(prompt.box[2:], self._shape[::-1])) < 1:  # a slip of the hand
                return None
            logits = self._tracker.segment(prompt)
            areas = [logits > 0, *([draw_box(prompt.box, self._shape)] if prompt.box else [])]
            object_id = next(filter(None, [prompt.object_id, *map(self._find_covered, areas)]), self._free_id)
            prompt = replace(prompt, object_id=object_id, effect=Effect.REPLACE)
        elif prompt.add:
            prompt, logits = self._add(prompt)
        elif (object_id := self._find_clicked(prompt.remove[0])) and prompt.object_id in (0, object_id):
            prompt, logits = self._remove(replace(prompt, object_id=object_id))
        else:
            return None
        for points, value in (prompt.add, CERTAIN), (prompt.remove, -CERTAIN):
            wrong = [point for point in points if (logits[cell_at(point, self._shape)] > 0) != (value > 0)]
            logits = np.where(draw_points(wrong, self._shape, 3), value, logits)
        if prompt.mask is None or prompt.add or prompt.remove:
            prompt = replace(prompt, mask=logits > 0)
        return prompt, logits

    def _add(self, prompt: Prompt) -> tuple[Prompt, Logits]:
        """Select the thing at the points. It completes the object that it belongs to, or gets an ID of its own."""
        clicked = draw_points(prompt.add, self._shape)
        close_up = self._look(prompt.position, clicked)
        remove = [*prompt.remove, *self._recall(prompt.add, is_inside=False)]
        candidates = self._filter(close_up.decode(prompt.add, remove), prompt.add, remove)
        thing = prefer_large(candidates)
        if thing.mask.mean() < _SMALL and coverage(self._layers.mask, thing.mask) < 0.5:
            # From one point SAM 2 hardly trusts a whole small person; more points show whether it is one.
            points = [*prompt.add, *spread_points(max((c.mask for c in candidates), key=np.count_nonzero), 4)]
            whole = max(self._filter(close_up.decode(points, remove), points, remove), key=lambda c: c.quality)
            thing = whole if whole.quality > _CLEAR and whole.mask.mean() < 3 * _SMALL else thing
        owner = prompt.object_id or self._find_covered(thing.mask) or self._find_attached(thing.mask | clicked)
        own = self._layers.mask_of(owner)
        if coverage(own, thing.mask) > 0.5:
            thing = self._grow(close_up, thing, own, prompt.add, remove)
        elif (attached := touched_regions(own, distance_to(thing.mask | clicked) <= _TOUCH)).any():
            thing = self._join(close_up, thing, attached, prompt.add, remove)
        logits = thing.logits
        if thing.mask.any() and (thing.mask.mean() < _SMALL or close_up.cuts_off(thing.mask)):
            logits = self._tracker.close_up(prompt.position, thing.mask).outline(np.clip(logits, -4, 4))
        if not prompt.object_id and coverage(subtract(own, logits > 0), own) > _MIN_SHARE:
            return replace(prompt, object_id=self._free_id, source_id=owner), logits
        return replace(prompt, object_id=owner or self._free_id), logits

    def _join(
        self, close_up: CloseUp, thing: Candidate, attached: Mask, add: Sequence[Point], remove: Sequence[Point]
    ) -> Candidate:
        """Return the whole that a missing thing forms with the regions to which it is attached."""
        both, points = attached | thing.mask, spread_points(attached, 6, self._layers.probability)
        candidates = [thing, *close_up.decode([*add, *points[:3]], remove, box_around(both))]
        for count in 1, 3, 6:
            candidates += close_up.decode([*add, *points[:count]], remove)
        candidates = self._filter(candidates, add, remove)
        return max(candidates, key=lambda c: c.quality + _COVERAGE_WEIGHT * coverage(c.mask, both))

    def _grow(
        self, close_up: CloseUp, thing: Candidate, own: Mask, add: Sequence[Point], remove: Sequence[Point]
    ) -> Candidate:
        """Return the whole of which a thing is a part, such as the person in a shirt, but not the person beside."""
        points = list(add)
        for _ in range(_MAX_GROWTH_STEPS):
            distance = distance_to(thing.mask)
            attached = touched_regions(subtract(own, thing.mask), distance <= _TOUCH)
            if coverage(attached, attached | thing.mask) < _MIN_SHARE / 2:
                break
            points += spread_points(attached & (distance < 0.5 * np.count_nonzero(thing.mask) ** 0.5), 1)
            candidates = self._filter(close_up.decode(points, remove), points, remove)
            larger = max(candidates, key=lambda c: c.quality + coverage(c.mask, thing.mask))
            is_large = coverage(thing.mask, attached | thing.mask) > _MIN_SHARE
            is_clear = thing.quality > max(_CLEAR, larger.quality + _TIE)
            if is_large and is_clear and contact(thing.mask, attached) < _MAX_CONTACT:
                break
            thing = larger
        return thing

    def _remove(self, prompt: Prompt) -> tuple[Prompt, Logits]:
        """Select what remains of an object without the thing at the points."""
        own, clicked = self._layers.mask_of(prompt.object_id), draw_points(prompt.remove, self._shape)
        nothing = np.full(self._shape, -CERTAIN, np.float32)
        close_up = self._look(prompt.position, clicked)
        things = close_up.decode(prompt.remove)
        if self._is_whole(things, own, clicked):
            return replace(prompt, effect=Effect.REPLACE), nothing
        add = [point for point in self._recall(prompt.remove, is_inside=True) if own[cell_at(point, self._shape)]]
        remove = [*prompt.remove, *self._recall(add, is_inside=False)]
        parts = [thing for thing in self._filter(things, prompt.remove, add) if coverage(thing.mask, own) < 0.85]
        parts = [part for part in parts if coverage(part.mask, own) < _MIN_SHARE or _is_deep(clicked, part.mask & own)]
        parts = [part for part in parts if coverage(part.mask, own) < 0.5 or part.quality > _LIKELY]
        removed = prefer_large(parts).mask if parts else clicked
        rest = subtract(own, removed)
        rest = rest if rest.any() else own
        points = spread_points(rest, 6, self._layers.probability)
        candidates = close_up.decode([*add, *points[:3]], remove, box_around(rest))
        for count in 1, 3, 6:
            candidates += close_up.decode([*add, *points[:count]], remove)
        candidates = self._filter(candidates, add, remove)
        best = max(candidates, key=lambda c: c.quality + iou(c.mask, rest) - coverage(c.mask, removed) / 2)
        if coverage(best.mask, rest) < _MIN_SHARE / 2:  # SAM 2 sees nothing in the rest, and the shot would be emptied
            best = Candidate(np.where(rest, CERTAIN, -CERTAIN), 0)
        # What is neither part of the best mask nor connected to the points is something else, such as a third dancer.
        others = subtract(own, best.mask)
        others &= ~touched_regions(others, clicked | removed)
        others = touched_regions(others, depth_in(others) > 0.5 * depth_in(best.mask).max())
        # SAM 2 rarely leaves out what lies in front of an object, even at a point to remove.
        logits = np.select([others, removed], [CERTAIN, -CERTAIN], best.logits)
        effect = Effect.TRIM if iou(logits > 0, own) > 0.75 else Effect.REPLACE
        return replace(prompt, effect=effect), logits

    def _is_whole(self, things: Sequence[Candidate], own: Mask, clicked: Mask) -> bool:
        """Whether points mean a whole object. That takes clear evidence if it is the largest one."""
        others = self._layers.mask & ~own
        if not _is_deep(clicked, own):
            return False
        if others.sum() > own.sum():
            return others.sum() > 10 * own.sum() or any(coverage(thing.mask, own) > 0.6 for thing in things)
        return iou(max(things, key=lambda thing: thing.quality).mask, own) > 0.8

    def _look(self, position: int, clicked: Mask) -> CloseUp:
        """Return the close-up that `Tracker.prepare` has computed if it shows the points, or else the whole frame."""
        shown = self._layers.mask
        is_near = shown.any() and distance_to(shown)[clicked].max() < 0.1 * np.count_nonzero(shown) ** 0.5
        return self._tracker.close_up(position, shown if is_near else np.zeros_like(shown))

    def _recall(self, opposite: Sequence[Point], is_inside: bool) -> list[Point]:
        """Return the frame's earlier points of one kind, except those that some new ones take back."""
        taken_back = draw_points(opposite, self._shape, 10)
        points = (point for prompt in self._earlier for point in (prompt.add if is_inside else prompt.remove))
        cells = {point: cell_at(point, self._shape) for point in points}
        return [point for point, cell in cells.items() if self._layers.mask[cell] == is_inside and not taken_back[cell]]

    def _filter(self, candidates: list[Candidate], add: Sequence[Point], remove: Sequence[Point]) -> list[Candidate]:
        """Return the candidates that contradict the fewest points."""
        errors = [
            sum(candidate.logits[cell_at(point, self._shape)] <= 0 for point in add)
            + sum(candidate.logits[cell_at(point, self._shape)] > 0 for point in remove)
            for candidate in candidates
        ]
        return [candidate for candidate, count in zip(candidates, errors, strict=True) if count == min(errors)]

    def _find_covered(self, mask: Mask) -> int:
        """Return the ID of the object that has much in common with a mask; 0 if there is none."""
        object_id, own = self._find_most_frequent(mask)
        return object_id if max(coverage(mask, own), coverage(own, mask)) > _MIN_SHARE else 0

    def _find_attached(self, mask: Mask) -> int:
        """Return the ID of the object that a mask is attached to; 0 if there is none."""
        object_id, own = self._find_most_frequent(distance_to(mask) <= _TOUCH)
        return object_id if max(contact(mask, own), contact(own, mask)) > _MIN_CONTACT else 0

    def _find_most_frequent(self, area: Mask) -> tuple[int, Mask]:
        counts = np.bincount(self._layers.owners[self._layers.mask & area], minlength=2)
        object_id = int(counts[1:].argmax()) + 1
        return object_id, self._layers.mask_of(object_id)

    def _find_clicked(self, point: Point) -> int:
        """Return the ID of the object at or near a point; 0 if there is none."""
        cell = cell_at(point, self._shape)
        is_near = self._layers.mask.any() and distance_to(self._layers.mask)[cell] <= _REACH * max(self._shape)
        return int(self._layers.owners[cell]) if is_near else 0


def _is_deep(clicked: Mask, mask: Mask) -> bool:
    """Whether points are well inside a mask; those near its outline mean a detail of it."""
    depth = depth_in(mask)
    return bool(depth[clicked].max() >= _MIN_DEPTH * depth.max())
