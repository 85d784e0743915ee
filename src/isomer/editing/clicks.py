"""What a user's points, box or mask mean in their frame: which object, which mask, and which effect on the shot.

The target of a click is what it adds or removes: an object, or a part of one.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import reduce

import numpy as np

from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.editing.prompt_tracker import PromptTracker
from isomer.masks import Logits, Mask, touched_regions
from isomer.objects.geometry import (
    Point,
    box_around,
    cell_at,
    contact,
    coverage,
    depth_in,
    distance_to,
    draw_box,
    draw_points,
    measure_fringe,
    subtract,
)
from isomer.objects.rules import RULES
from isomer.objects.tracking.close_up import CERTAIN, Candidate, CloseUp, prefer_large
from isomer.objects.tracking.wholes import Proposals, Whole, select_fitting, select_likely

_TOUCH = 4  # distance in pixels within which a point or a mask touches a mask
_SURE = 2  # logit from which on a pixel surely belongs to a target
_LARGE = 0.1  # change of a frame, as a fraction of its mask, for which the points must be on a target beyond doubt
_BEYOND_DOUBT = 3  # logit
_MIN_WHOLE = 0.1  # area of an object, as a fraction of that of the best one, below which it is a speck


class ClickReader:
    """Turns the prompts of a user on one frame into prompts with a mask, an object ID and an effect.

    `layers` is the frame as the user sees it, of the shot's `map_shape`, and `earlier` has its earlier prompts. A new
    object gets `free_id`.
    """

    def __init__(self, tracker: PromptTracker, layers: Layers, free_id: int, earlier: Sequence[Prompt]) -> None:
        self._tracker, self.layers, self._free_id, self._earlier = tracker, layers, free_id, earlier
        self._shape = layers.mask.shape

    def read(self, prompt: Prompt, meaning: int = 0) -> tuple[Prompt, Logits] | None:
        """Return the complete prompt and the logits of its mask; None if it changes nothing.

        An `object_id` of 0 asks for the object that the prompt touches, or a new one. For points, `meaning` is an index
        into `list_meanings`, modulo its length. The mask of points to remove is that of the target to erase.
        """
        if prompt.mask is not None or prompt.box:
            if prompt.box and min(np.multiply(prompt.box[2:], self._shape[::-1])) < 1:  # a slip of the hand
                return None
            logits = self._tracker.segment(prompt)
            areas = [logits > 0, *([draw_box(prompt.box, self._shape)] if prompt.box else [])]
            object_id = next(filter(None, [prompt.object_id, *map(self._find_covered, areas)]), self._free_id)
            prompt = replace(prompt, object_id=object_id, effect=Effect.REPLACE)
        elif meanings := self.list_meanings(prompt):
            logits = self._sharpen(prompt, meanings[meaning % len(meanings)])
            prompt = self._identify(prompt, logits > 0) if prompt.add else self._to_erasure(prompt)
        else:
            return None
        for points, value in (prompt.add, CERTAIN), (prompt.remove, -CERTAIN):
            wrong = [point for point in points if (logits[cell_at(point, self._shape)] > 0) != (value > 0)]
            logits = np.where(draw_points(wrong, self._shape, 3), value, logits)
        if prompt.mask is None or prompt.add or prompt.remove:
            prompt = replace(prompt, mask=logits > 0)
        return prompt, logits

    def list_meanings(self, prompt: Prompt) -> list[Candidate]:
        """Return the targets that the points of a prompt may mean, the likeliest first; several if SAM 2 is unsure."""
        if not prompt.add and prompt.object_id not in (0, self._find_clicked(prompt.remove[0])):
            return []
        wholes = self._rank_added(prompt) if prompt.add else self._rank_removed(prompt)
        wholes = [whole for whole in wholes if not self._is_reckless(whole.candidate, prompt)] or wholes
        return [whole.candidate for whole in select_likely(wholes, RULES.doubt)]

    def _is_reckless(self, target: Candidate, prompt: Prompt) -> bool:
        """Whether a target would change the frame much, although SAM 2 is unsure that the points are on it.

        A foot beside a bush is also on the rim of the bush, which would win by its size.
        """
        shown = self.layers.mask
        change = subtract(target.mask, shown) if prompt.add else target.mask & shown
        is_large = np.count_nonzero(change) > _LARGE * np.count_nonzero(shown) > 0
        return bool(
            is_large and target.logits[draw_points(prompt.add or prompt.remove, self._shape)].max() < _BEYOND_DOUBT
        )

    def _rank_added(self, prompt: Prompt) -> list[Whole]:
        """Rank the targets of points to add. A missing part is outlined with the regions that it is attached to."""
        clicked, shown = draw_points(prompt.add, self._shape), self.layers.mask
        close_up = self._look(prompt.position, clicked)
        remove = [*prompt.remove, *self._recall(prompt.add, is_shown=False)]
        area, is_missing = clicked, not all(shown[cell_at(point, self._shape)] for point in prompt.add)
        if is_missing:
            area = area | prefer_large(select_fitting(close_up.decode(prompt.add, remove), prompt.add, remove)).mask
        area = area | touched_regions(shown, distance_to(area) <= _TOUCH)
        wholes = Proposals(close_up, area, prompt.add, remove).rank_clicked()
        return [w._replace(candidate=self._complete(w.candidate, clicked)) for w in wholes] if is_missing else wholes

    def _complete(self, target: Candidate, clicked: Mask) -> Candidate:
        """Limit what a target adds to an object to the clicked regions: with a paw, SAM 2 may take a blanket too."""
        if not self._find_covered(target.mask):
            return target
        added = subtract(target.mask, self.layers.mask)
        return target._replace(logits=np.where(added & ~touched_regions(added, clicked), -CERTAIN, target.logits))

    def _rank_removed(self, prompt: Prompt) -> list[Whole]:
        """Rank the targets of points to remove. None includes the objects beside it, which stay in any case."""
        if not self._find_clicked(prompt.remove[0]):
            return []
        clicked, shown = draw_points(prompt.remove, self._shape), self.layers.mask
        close_up, add = self._look(prompt.position, clicked), self._recall(prompt.remove, is_shown=True)
        region = touched_regions(shown, distance_to(clicked) <= _TOUCH)
        proposals = Proposals(close_up, shown, prompt.remove, add)
        unprompted = list(proposals.unprompted)
        candidates = proposals.candidates + close_up.decode(add, prompt.remove, box_around(shown))
        candidates += close_up.decode(prompt.remove, add, box_around(region))
        if not np.array_equal(region, shown):
            unprompted += close_up.decode(box=box_around(region))
            candidates += close_up.decode(add, prompt.remove, box_around(region))

        def rank_shown(group: Iterable[Candidate]) -> list[Mask]:
            return [whole.candidate.mask for whole in proposals.rank(c for c in group if coverage(shown, c.mask) > 0.5)]

        elsewhere = rank_shown(candidate for candidate in candidates if not candidate.mask[clicked].any())
        stays = _find_staying(prompt.remove[0], _select_apart(rank_shown(unprompted)), elsewhere, shown)
        targets = (c for c in select_fitting(candidates, prompt.remove, add) if _is_inside(prompt.remove[0], c.mask))
        apart = [target for target in targets if coverage(target.mask, stays) < RULES.min_share]
        # SAM 2 proposes no mask for a mere fringe. Then the clicked region goes, without the objects that stay.
        apart = apart or [Candidate(np.where(touched_regions(shown & ~stays, clicked), CERTAIN, -CERTAIN), 0)]
        # The ragged mask of an object that stays can reach into the target, which keeps its sure pixels there.
        return proposals.rank(
            Candidate(np.where(stays & (c.logits < _SURE), -CERTAIN, c.logits), c.quality) for c in apart
        )

    def _sharpen(self, prompt: Prompt, target: Candidate) -> Logits:
        """Return the logits of a target; an added one that the close-up cuts off is outlined again."""
        if prompt.add and self._look(prompt.position, draw_points(prompt.add, self._shape)).cuts_off(target.mask):
            return self._tracker.close_up(prompt.position, target.mask).outline(np.clip(target.logits, -4, 4))
        return target.logits

    def _identify(self, prompt: Prompt, mask: Mask) -> Prompt:
        """Return the prompt of a target with an ID: that of the object which it is or completes, or a new one."""
        if prompt.object_id:
            return prompt
        owner = self._find_covered(mask) or self._find_attached(mask | draw_points(prompt.add, self._shape))
        own, is_shown = self.layers.mask_of(owner), self.layers.mask[cell_at(prompt.add[0], self._shape)]
        if not is_shown or not owner:
            return replace(prompt, object_id=owner or self._free_id)
        if coverage(subtract(own, mask), own) > RULES.min_share:
            return replace(prompt, object_id=self._free_id, source_id=owner)
        return replace(prompt, object_id=owner, rest_id=self._free_id)  # in other frames it may share that ID

    def _to_erasure(self, prompt: Prompt) -> Prompt:
        object_id = self._find_clicked(prompt.remove[0])
        return replace(prompt, object_id=object_id, add=prompt.remove, remove=(), effect=Effect.ERASE)

    def _look(self, position: int, clicked: Mask) -> CloseUp:
        """Return the close-up that the tracker has prepared if it shows the points, or else the whole frame."""
        shown = self.layers.mask
        is_near = shown.any() and distance_to(shown)[clicked].max() < 0.1 * np.count_nonzero(shown) ** 0.5
        return self._tracker.close_up(position, shown if is_near else np.zeros_like(shown))

    def _recall(self, opposite: Sequence[Point], is_shown: bool) -> list[Point]:
        """Return the frame's earlier points on the objects, or off them, except those near an opposite new point."""
        taken_back = draw_points(opposite, self._shape, 10)
        points = (point for prompt in self._earlier for point in prompt.list_points(is_shown))
        cells = {point: cell_at(point, self._shape) for point in points}
        return [point for point, cell in cells.items() if self.layers.mask[cell] == is_shown and not taken_back[cell]]

    def _find_covered(self, mask: Mask) -> int:
        """Return the ID of the object that has much in common with a mask; 0 if there is none."""
        object_id, own = self._find_most_frequent(mask)
        return object_id if max(coverage(mask, own), coverage(own, mask)) > RULES.min_share else 0

    def _find_attached(self, mask: Mask) -> int:
        """Return the ID of the object that a mask is attached to; 0 if there is none."""
        object_id, own = self._find_most_frequent(distance_to(mask) <= _TOUCH)
        return object_id if max(contact(mask, own), contact(own, mask)) > RULES.min_share else 0

    def _find_most_frequent(self, area: Mask) -> tuple[int, Mask]:
        counts = np.bincount(self.layers.owners[self.layers.mask & area], minlength=2)
        object_id = int(counts[1:].argmax()) + 1
        return object_id, self.layers.mask_of(object_id)

    def _find_clicked(self, point: Point) -> int:
        """Return the ID of the object at or near a point; 0 if there is none."""
        cell = cell_at(point, self._shape)
        is_near = self.layers.mask.any() and distance_to(self.layers.mask)[cell] <= _TOUCH
        return int(self.layers.owners[cell]) if is_near else 0


def _is_inside(point: Point, mask: Mask) -> bool:
    """Whether a point is on a mask and not on its fringe, where the gap beside the target may as well be meant."""
    if not mask[cell := cell_at(point, mask.shape)]:
        return False
    depth = depth_in(mask)
    return bool(depth[cell] > min(measure_fringe(mask), depth.max() / 2))


def _are_apart(mask: Mask, other: Mask) -> bool:
    return max(coverage(mask, other), coverage(other, mask)) < RULES.min_share


def _select_apart(masks: Iterable[Mask]) -> list[Mask]:
    """Return the masks that neither overlap an earlier one nor are a speck beside the first."""
    selected: list[Mask] = []
    for mask in masks:
        is_speck = bool(selected) and np.count_nonzero(mask) < _MIN_WHOLE * np.count_nonzero(selected[0])
        if not is_speck and all(_are_apart(mask, other) for other in selected):
            selected.append(mask)
    return selected


def _find_staying(point: Point, wholes: Sequence[Mask], elsewhere: Sequence[Mask], shown: Mask) -> Mask:
    """Return the pixels that a point to remove must leave.

    Args:
        point: The point.
        wholes: The objects of the frame, as SAM 2 outlines them without the point.
        elsewhere: Masks that do not have the point, the best first. Given a point off an object but in its middle,
            SAM 2 returns half of the object, or all with a hole; so these alone do not tell what the point is on.
        shown: The mask of the frame.
    """
    clicked = next((whole for whole in wholes if _is_inside(point, whole)), None)
    others = [whole for whole in wholes if whole is not clicked]
    if clicked is not None and others:  # one of several objects may go as a whole
        elsewhere = [mask for mask in elsewhere if _are_apart(mask, clicked)]
    elif clicked is not None:  # of the only object rather a part is meant, unless no more than a wheel would stay
        elsewhere = [m for m in elsewhere if _are_apart(m, clicked) or coverage(m, clicked) >= RULES.min_share]
    return reduce(np.logical_or, _select_apart([*elsewhere, *others]), np.zeros_like(shown))
