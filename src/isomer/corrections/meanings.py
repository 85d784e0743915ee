"""What a click may mean: a flaw at its point, or a whole object."""

import math
from functools import cached_property
from typing import NamedTuple

import numpy as np

from isomer.corrections.color_evidence import compare_colors, is_gap
from isomer.corrections.flaws import FlawSearch
from isomer.corrections.layers import SAME_OBJECT, Layers
from isomer.corrections.object_tracker import WholeObjectTracker
from isomer.corrections.parts import RIM, grow
from isomer.masks import Mask, iou, touched_regions
from isomer.media.images.resize import downscale
from isomer.objects.geometry import (
    Point,
    cell_at,
    contact,
    coverage,
    depth_in,
    distance_to,
    draw_points,
    spread_points,
)
from isomer.objects.rules import RULES
from isomer.runtime.networks.sam2 import Sam2
from isomer.tracking.close_up import CloseUp, prefer_large
from isomer.tracking.wholes import Proposals, select_likely

_BESIDE = 0.035  # distance up to which a whole may be a piece of another object, as a fraction of the frame's diagonal
_SAME_MEANING = 0.6  # IoU from which on two answers are one meaning
_MAX_CONTACT = 0.15  # fraction of its outline with which an object of its own may border on others
_MAX_HOLLOW = 0.6  # fraction of a removed whole that the mask may lack, if the rest lies apart from all else
_MIN_QUALITY = 0.75  # SAM 2's estimate of the IoU that a whole needs to come before the flaws
_MIN_DEPTH = 0.25  # of a point that is well inside an object, as a fraction of the largest distance from its outline


class Meaning(NamedTuple):
    """The pixels that a click would change; of a whole object, all its pixels."""

    mask: Mask
    is_whole: bool


class Click:
    """A point in a frame, which adds what is missing there or removes what is too much.

    Args:
        sam: The network.
        tracker: The tracker of the frame's shot, which keeps close-ups.
        position: Position of the frame.
        layers: The frame as the user sees it, of the shot's `map_shape`.
        point: The point.
        adds: Whether it adds, and not removes.
    """

    def __init__(
        self, sam: Sam2, tracker: WholeObjectTracker, position: int, layers: Layers, point: Point, adds: bool
    ) -> None:
        self._sam, self._tracker, self._position = sam, tracker, position
        self._layers, self._point, self._adds = layers, point, adds
        self._cell, self._spot = cell_at(point, layers.shape), draw_points([point], layers.shape, 1)
        self._diagonal = math.hypot(*layers.shape)

    @property
    def selects(self) -> bool:
        """Whether it adds on an object that lacks nothing there, so that it can only mean one of the `wholes`."""
        return self._adds and bool(self._layers.main_mask[self._cell]) and not self._parts

    def choose_meaning(self, number: int) -> Meaning | None:
        """Return one of `list_meanings`, counted round. The first one is often known without the costly wholes."""
        meanings = self.list_meanings() if number or self._may_be_whole() else self._parts
        return meanings[number % len(meanings)] if meanings else None

    def list_meanings(self) -> list[Meaning]:
        """Return the meanings, the likeliest first; none if there is nothing to remove at the point."""
        if self.selects or (self._adds and not self._layers.main_mask.any()):
            return [Meaning(mask, True) for mask in self.wholes]
        if not self._parts:
            return []
        wholes = [Meaning(mask, True) for mask in self.wholes if self._changes_all_of(mask)]
        if wholes and self._may_be_whole() and self._stands_alone(wholes[0].mask):
            return _select_different([wholes[0], *self._parts, *wholes[1:]])
        return _select_different([*self._parts, *wholes])

    @cached_property
    def wholes(self) -> list[Mask]:
        """The whole objects at the point, the likeliest first: rather a person than a shirt, or than two."""
        shown, area = self._layers.mask, self._spot
        if not shown[self._cell]:
            area = area | prefer_large(self._wide_view.decode([self._point])).mask
        area = area | touched_regions(shown, grow(area, 2 * RIM))
        ranked = Proposals(self._wide_view, area, [self._point]).rank_clicked()
        masks = [whole.candidate.mask | self._spot for whole in select_likely(ranked, RULES.doubt)]
        if self._wide_view.cuts_off(masks[0]):
            rough = np.clip(ranked[0].candidate.logits, -4, 4)
            masks[0] = (self._tracker.close_up(self._position, masks[0]).outline(rough) > 0) | self._spot
        return masks

    def is_well_inside(self, whole: Mask) -> bool:
        """Return whether the point is clearly on a whole: not on its rim, in a gap, or on something attached to it."""
        answers = [answer for answer in self._wide_view.decode([self._point])[1:] if answer.quality >= _MIN_QUALITY]
        return self._is_deep_in(whole) and any(iou(answer.mask, whole) > _SAME_MEANING for answer in answers)

    @cached_property
    def _wide_view(self) -> CloseUp:
        """The close-up of the frame's objects if it has the point, or else the whole frame."""
        shown = self._layers.mask
        is_near = (shown & grow(self._spot, 0.1 * math.sqrt(np.count_nonzero(shown)))).any()
        return self._tracker.close_up(self._position, shown & is_near)

    def _may_be_whole(self) -> bool:
        """Whether the point is too far from the outlines for a flaw of theirs to be the only likely meaning."""
        layers = self._layers
        if self._adds:
            shown = layers.main_mask
            return not shown.any() or distance_to(shown)[self._cell] >= 2 * _MIN_DEPTH * depth_in(shown).max()
        own = touched_regions(layers.mask & (layers.owners == layers.owners[self._cell]), self._spot)
        return bool(own.any()) and self._is_deep_in(own)

    def _changes_all_of(self, whole: Mask) -> bool:
        """Whether the click would change a whole, and not only a flaw of it. A goal may be shown without its net."""
        unchanged = coverage(self._layers.main_mask if self._adds else ~self._layers.mask, whole)
        return unchanged < (_MAX_HOLLOW if self._is_island(whole) else RULES.min_share)

    def _is_island(self, whole: Mask) -> bool:
        """Whether it removes, and the mask has no more and no less of a whole than the region at the point."""
        shown = self._layers.mask
        return not self._adds and iou(whole & shown, touched_regions(shown, self._spot)) > SAME_OBJECT

    def _is_deep_in(self, mask: Mask) -> bool:
        depth = depth_in(mask)
        return bool(depth[self._cell] >= _MIN_DEPTH * depth.max())

    def _stands_alone(self, whole: Mask) -> bool:
        """Whether a whole is an object beside the others, and the point is clearly on it."""
        layers, area = self._layers, np.count_nonzero(whole)
        others = layers.main_mask & ~grow(whole, 2 * RIM)
        smaller, larger = sorted((area, np.count_nonzero(others)))
        if smaller < RULES.min_share * (larger if self._adds else area) or not smaller or self._is_in_gap(whole):
            return False
        is_attached = contact(whole, grow(others, 2 * RIM)) > _MAX_CONTACT
        if iou(whole, layers.mask_of(layers.find_owner(whole))) > SAME_OBJECT:  # the tracker has told it apart
            return self.is_well_inside(whole) if is_attached else self._is_deep_in(whole)
        is_on_it = self._is_deep_in(whole) if self._is_island(whole) else self.is_well_inside(whole)
        return not is_attached and is_on_it and not self._joins(others, whole)

    def _is_in_gap(self, whole: Mask) -> bool:
        """Whether it removes, and is on the background that shows through a whole."""
        height, width = whole.shape
        image = downscale(self._tracker.shot.image(self._position), (width, height))
        return not self._adds and is_gap(compare_colors(image, self._spot), whole, ~self._layers.mask)

    def _joins(self, others: Mask, whole: Mask) -> bool:
        """Whether SAM 2 counts a whole to the object beside it, as it does with the half of a horse behind a post."""
        beside = touched_regions(others, grow(whole, _BESIDE * self._diagonal))
        answers = self._wide_view.decode(spread_points(beside, 3)) if beside.any() else []
        return any(coverage(answer.mask, whole) > 0.5 for answer in answers)

    @cached_property
    def _parts(self) -> list[Meaning]:
        """The flaws that the click may mean, the likeliest first."""
        layers = self._layers
        search = FlawSearch(self._tracker.shot.image(self._position), layers, self._point, self._adds)
        if not search.near.any():
            return []
        if flaws := search.rank(search.propose(self._sam)):
            if layers.corrected[self._cell]:  # it most likely takes back what an earlier correction has overdone
                taken_back = touched_regions(flaws[0] & grow(layers.corrected, RIM), search.near)
                flaws.insert(0, taken_back)
            return [Meaning(mask, False) for mask in flaws if mask.any()]
        return [] if self._adds and layers.main_mask[self._cell] else [Meaning(search.near, False)]


def _select_different(meanings: list[Meaning]) -> list[Meaning]:
    """Return the meanings that are not like an earlier one."""
    selected: list[Meaning] = []
    for meaning in meanings:
        if all(iou(meaning.mask, other.mask) < _SAME_MEANING for other in selected):
            selected.append(meaning)
    return selected
