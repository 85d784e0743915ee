"""The objects of one stored frame, and how a tracked mask changes them."""

from __future__ import annotations

from collections.abc import Collection

import cv2
import numpy as np

from isomer.editing.prompt import Effect, Prompt
from isomer.flow.warp import resize_map
from isomer.masks import Mask, Probability, probability_from_uint8, probability_to_uint8, touched_regions
from isomer.media import LabelMap
from isomer.media.labels import extend_labels, resize_labels
from isomer.objects.geometry import subtract
from isomer.objects.rules import RULES
from isomer.results import Results
from isomer.results.history import write_frame

_BORDER = np.ones((9, 9), np.uint8)  # the soft border of a region stays or goes with it
_CERTAIN_REGION = 0.85  # mean probability from which on a region stays that redrawing does not confirm
_SCRAP = 0.1  # area below which what is left beside a mask goes with it, as a fraction of the mask's
_MIN_OWNED = 0.1  # an object's part of a target, relative to the largest part, below which it only borders on it
_CRACK = np.ones((5, 5), np.uint8)  # a narrower gap is a crack, as between two objects that a click has split


class Layers:
    """The map of a stored frame with the ID of each pixel, both of one shape.

    Attributes:
        probability: Probability map of all objects, float32 [h, w].
        owners: ID of the nearest object at each pixel, uint8 [h, w]; 0 if the frame has none.
        mask: Pixels of all objects.
    """

    def __init__(self, results: Results, position: int, shape: tuple[int, ...]) -> None:
        self._results, self._position, self._labels = results, position, results.labels[position]
        self.probability = resize_map(probability_from_uint8(results.maps[position]), *shape)
        self.owners: LabelMap = resize_labels(extend_labels(self._labels), shape)
        self.mask: Mask = self.probability >= results.threshold

    def mask_of(self, *ids: int) -> Mask:
        """Return the pixels of some objects; 0 is no ID."""
        return self.mask & self._owned_by(ids)

    def probability_of(self, *ids: int) -> Probability:
        """Return the map of some objects, changed so that their mask is that at the threshold 0.5."""
        own = self.probability * self._owned_by(ids)
        return np.asarray(np.interp(own, (0, self._results.threshold, 1), (0, 0.5, 1)), np.float32)

    def draw(self, prompt: Prompt, probability: Probability) -> None:
        """Store the frame with a new map of a prompt's object, of this shape, in front of the other objects."""
        if prompt.effect is Effect.ERASE:
            self._erase(probability >= 0.5)
            return
        own, owners = self.mask_of(prompt.object_id), self.owners
        if prompt.rest_id and (probability >= 0.5).any():
            rest = select_large(subtract(own, probability >= 0.5), own, RULES.min_share / 2)
            own, owners = own & ~rest, np.where(rest, prompt.rest_id, owners).astype(np.uint8)
        mask = probability >= self._results.threshold
        others = self.mask & ~own
        if prompt.source_id or prompt.rest_id:  # toes that the tracker has missed would float beside another object
            scraps = _find_scraps(subtract(others, mask), mask)
            if prompt.effect is Effect.TRIM:  # a selection: they may as well be of somebody behind it
                others &= ~scraps
            else:
                probability, mask = np.where(scraps, self.probability, probability), mask | scraps
        touched = touched_regions(others, mask)
        is_addition = prompt.effect is Effect.EXTEND and not prompt.source_id  # which leaves others their outlines
        beside = touched & ~mask if is_addition else subtract(touched, mask)
        stays = (others & ~touched) | beside | self._select_own(prompt.effect, own, mask)
        ids = np.where(mask, prompt.object_id, owners * stays).astype(np.uint8)
        total = np.maximum(probability, self._keep(stays))
        # Adding takes nothing away, and selecting makes no holes or cracks: SAM 2 leaves out ears, ties and badges.
        if prompt.effect in (Effect.EXTEND, Effect.TRIM) and prompt.add and not prompt.remove:
            is_inside = self.mask if prompt.effect is Effect.EXTEND else self.mask & _enclose(ids > 0)
            total = np.where(is_inside, np.maximum(total, self.probability), total)
            ids = np.where(is_inside, extend_labels(ids), ids)
        # Regions that were too small for an ID get none.
        is_named = cv2.dilate(self._labels, _BORDER) > 0
        labels = resize_labels(ids, self._labels.shape)
        labels = np.where(is_named | (labels == prompt.object_id), labels, 0).astype(np.uint8)
        write_frame(self._results, self._position, probability_to_uint8(total), labels, drawn=[prompt.object_id])

    def _erase(self, target: Mask) -> None:
        """Store the frame without a target, and without the scraps that would float where it was."""
        touched = touched_regions(self.mask, target)
        if not touched.any():
            return
        rest = subtract(touched, target)
        # The fringe and the scraps of an object that only borders on the target are its own.
        counts = np.bincount(self.owners[target & touched])
        is_other = ~np.isin(self.owners, np.flatnonzero(counts >= _MIN_OWNED * counts.max()))
        stays = (self.mask & (~touched | (is_other & ~target))) | (rest & ~_find_scraps(rest, target & touched))
        labels = self._labels * resize_labels(stays.view(np.uint8), self._labels.shape)
        write_frame(self._results, self._position, probability_to_uint8(self._keep(stays)), labels, drawn=[])

    def _select_own(self, effect: Effect, own: Mask, mask: Mask) -> Mask:
        """Return the object's pixels that stay beside its tracked mask."""
        if not mask.any():
            if effect is Effect.REDRAW:
                return select_certain(own, self.probability)
            return mask if effect is Effect.REPLACE else own
        if effect in (Effect.TRIM, Effect.REPLACE):
            return np.zeros_like(own)
        apart = own & ~touched_regions(own, mask)
        if effect is Effect.REDRAW:
            return select_certain(apart, self.probability)
        return apart | subtract(own & ~apart, mask)

    def _owned_by(self, ids: Collection[int]) -> Mask:
        is_owned = np.zeros(256, bool)
        is_owned[list(ids)] = True
        is_owned[0] = False
        return is_owned[self.owners]

    def _keep(self, part: Mask) -> Probability:
        """Return the map of a part of the mask, with its soft border."""
        has_border = cv2.dilate(part.view(np.uint8), _BORDER) > 0
        return np.asarray(self.probability * (part | (has_border & ~self.mask)), np.float32)


def select_certain(mask: Mask, probability: Probability) -> Mask:
    """Return the regions of a mask that have a high mean probability."""
    count, regions = cv2.connectedComponents(mask.view(np.uint8))
    areas, sums = (np.bincount(regions.ravel(), weights, count) for weights in (None, probability.ravel()))
    return np.asarray(mask & (sums >= _CERTAIN_REGION * areas)[regions], bool)


def _enclose(mask: Mask) -> Mask:
    """Return a mask with its holes and cracks."""
    closed = np.asarray(cv2.morphologyEx(mask.view(np.uint8), cv2.MORPH_CLOSE, _CRACK), np.uint8)
    outlines = cv2.findContours(closed, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]
    return np.asarray(cv2.drawContours(closed, outlines, -1, 1, cv2.FILLED) > 0)


def select_large(rest: Mask, whole: Mask, fraction: float) -> Mask:
    """Return the regions of `rest` that have this fraction of a whole's area."""
    _, regions = cv2.connectedComponents(rest.view(np.uint8))
    return np.asarray(rest & (np.bincount(regions.ravel()) >= fraction * np.count_nonzero(whole))[regions], bool)


def _find_scraps(rest: Mask, mask: Mask) -> Mask:
    """Return the small regions of `rest` that border on a mask."""
    attached = touched_regions(rest, cv2.dilate(mask.view(np.uint8), _BORDER) > 0)
    return attached & ~select_large(attached, mask, _SCRAP)
