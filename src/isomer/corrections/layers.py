"""The objects of one frame, as they are stored and as a user sees them."""

from functools import cached_property

import numpy as np

from isomer.corrections.cover_results import CoverResults
from isomer.corrections.parts import RIM, grow
from isomer.flow.warp import resize_map
from isomer.masks import Logits, Mask, Probability, probability_from_uint8
from isomer.media import LabelMap
from isomer.media.labels import extend_labels, object_ids, resize_labels
from isomer.objects.geometry import coverage, remove_thin
from isomer.objects.rules import RULES
from isomer.storage import Results
from isomer.storage.patch import Patch

FAINT = 0.05
"""Probability from which on a leftover can be seen, and so removed."""
SAME_OBJECT = 0.8
"""IoU with an object from which on some pixels mean all of it."""
_ROUNDING = 0.003  # of a stored map, which limits its logits
_OPAQUE = 0.8  # alpha below which something is half transparent, and so can be added


class Layers:
    """The maps of a stored frame with the ID of each pixel, all of one shape; None for that of the stored map.

    Unless it `has_bystanders`, these are background, as they are to a user who does not see them.

    Attributes:
        stored_shape: Height and width of the stored map.
        probability: Probability map of all objects, float32 [h, w].
        mask: Pixels of all objects.
    """

    def __init__(
        self, results: Results, position: int, shape: tuple[int, ...] | None = None, has_bystanders: bool = True
    ) -> None:
        self._results, self._position = results, position
        values = (results.maps if has_bystanders else results.main_maps)[position]
        self.stored_shape, self.shape = values.shape, shape or values.shape
        self.probability: Probability = resize_map(probability_from_uint8(values), *self.shape)
        self._tracked = self.probability  # `show` leaves it alone, because edges hide how sure the tracker was
        self.mask: Mask = self.probability >= results.threshold

    @property
    def is_for_cover(self) -> bool:
        """Whether these are the maps of an output that hides."""
        return isinstance(self._results, CoverResults)

    @cached_property
    def main_mask(self) -> Mask:
        """Pixels of all objects but bystanders."""
        probability = probability_from_uint8(self._results.main_maps[self._position])
        return resize_map(probability, *self.shape) >= self._results.threshold

    @cached_property
    def corrected(self) -> Mask:
        """Pixels that corrections have given to an object, or taken from one."""
        before, after = (Layers(each, self._position, self.shape) for each in (self._results.at_step(0), self._results))
        return before.mask ^ after.mask

    @property
    def added(self) -> Mask:
        """Pixels that only corrections have given to an object."""
        return self.mask & self.corrected

    @property
    def leftovers(self) -> Mask:
        """Faint pixels that are not the rim of an object."""
        return (self.probability >= FAINT) & ~grow(self.mask, 2 * RIM)

    @cached_property
    def owners(self) -> LabelMap:
        """ID of the nearest object at each pixel, uint8 [h, w]; 0 if the frame has none."""
        return resize_labels(extend_labels(self._results.labels[self._position]), self.shape)

    def mask_of(self, *ids: int) -> Mask:
        """Return the pixels of some objects; 0 is no ID."""
        is_owned = np.zeros(256, bool)
        is_owned[[object_id for object_id in ids if object_id]] = True
        return self.mask & is_owned[self.owners]

    def list_others(self, area: Mask) -> list[int]:
        """Return the IDs of the objects that have little of an area, and little of themselves in it."""
        masks = {n: self.mask_of(n) for n in object_ids(self.owners * self.mask) if n != self.find_owner(area)}
        return [n for n, mask in masks.items() if max(coverage(area, mask), coverage(mask, area)) < RULES.min_share]

    def find_owner(self, area: Mask) -> int:
        """Return the ID of the object that has the most pixels of an area; 0 if none has any."""
        counts = np.bincount(self.owners[self.mask & area], minlength=1)
        counts[0] = 0
        return int(counts.argmax())

    def is_changed_by(self, patch: Patch) -> bool:
        """Return whether a patch does more to the masks or their IDs than to shift an outline by a pixel."""
        added, removed = (resize_labels(plane, self.shape) > 127 for plane in (patch.added, patch.removed))
        ids = resize_labels(patch.ids, self.shape)
        changed = (added & ~self.main_mask) | (removed & self.mask) | ((ids > 0) & (ids != self.owners))
        return bool(remove_thin(changed, 3).any())

    def show(self, alpha: Probability, adds: bool) -> None:
        """Take in the edges of an output. What either they or the map lack can be added, what either has removed."""
        if adds:
            self.main_mask = self.main_mask & (alpha >= _OPAQUE)
        else:
            self.probability = np.maximum(self.probability, alpha)
            self.mask, self.main_mask = self.mask | (alpha > 0.5), self.main_mask | (alpha > 0.5)

    def measure_certainty(self, adds: bool) -> Logits:
        """Return how sure the tracker is that nothing has to be added to each pixel, or removed from it."""
        logits = np.log((self._tracked + _ROUNDING) / (1 - self._tracked + _ROUNDING))
        return -logits if adds else logits

    def find_changeable(self, adds: bool) -> Mask:
        """Return the pixels that can be part of a flaw."""
        return ~self.main_mask if adds else self.mask | self.leftovers
