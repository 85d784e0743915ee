"""Results as an output reads them that hides objects: no correction that was made for a cutout uncovers anybody."""

import copy
from collections.abc import Collection
from dataclasses import replace
from itertools import pairwise

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.labels import MAX_ID, extend_labels, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import TrackedObject
from isomer.objects.video_objects import VideoObjects
from isomer.storage.patch import Patch
from isomer.storage.results import LABELS, Results


class CoverResults(Results):
    """A view of some results, in which the corrections of a cutout only add. Those made for a cover count in full.

    It shares the steps of the results, so it also has the corrections that these get later.
    """

    _choice: tuple[Collection[int], Collection[int]] | None = None  # see `with_choice`

    def __init__(self, results: Results) -> None:
        vars(self).update(vars(results))
        self._close = lambda: None

    def with_choice(self, hidden: Collection[int], shown: Collection[int]) -> CoverResults:
        """Return the view for the IDs that are hidden, and those that the user has chosen to show.

        A correction of a cutout may give pixels another ID. That counts only if the ID is a hidden one, or if it is
        that of an object which the correction has created, and which the user shows.
        """
        view = copy.copy(self)
        view._choice = hidden, shown
        return view

    @property
    def corrections(self) -> list[Correction]:
        """Corrections in their order. Those of a cutout lack the marks that remove, which outputs would enforce."""
        return [each if each.for_cover else _keep_additions(each) for each in super().corrections]

    @property
    def objects(self) -> VideoObjects:
        """Objects with their labels. One from which a correction of a cutout has taken is described as before that."""
        objects = {obj.id: obj for obj in self.steps[-1].objects}
        for number, (before, step) in enumerate(pairwise(self.steps), start=1):
            changed = [] if self._is_for_cover(number) else [obj for obj in before.objects if obj not in step.objects]
            for obj in changed:
                objects[obj.id] = max(objects.get(obj.id, obj), obj, key=_count_pixels)
        return VideoObjects([objects[object_id] for object_id in sorted(objects)], self.frame_times, self.labels)

    def read_patch(self, number: int, position: int) -> Patch | None:
        """Return what counts of a step's patch for a frame, if it has one."""
        patch = super().read_patch(number, position)
        if patch is None or self._is_for_cover(number):
            return patch
        counts = self._list_counting_ids(number)
        added = patch.added if counts.all() else patch.added * counts[extend_labels(patch.ids)]
        return Patch(added, np.zeros_like(patch.removed), patch.ids * counts[patch.ids])

    def read_uncovered(self, position: int, shape: tuple[int, ...]) -> NDArray[np.uint8]:
        """Return what the corrections for a cover remove from a frame, as `Patch.removed` of a shape."""
        uncovered = np.zeros(shape, np.uint8)
        for number in filter(self._is_for_cover, range(len(self.steps))):
            if patch := self.read_patch(number, position):
                added, removed = (cv2.resize(plane, shape[::-1]) for plane in (patch.added, patch.removed))
                uncovered = np.maximum(np.minimum(uncovered, 255 - added), removed)
        return uncovered

    def _read_unpatched(self, kind: str, position: int) -> NDArray[np.uint8]:
        """Return all that a frame has had in any step with whole frames, as the corrections of formats 1 and 2 are."""
        plane = Results._read_unpatched(self.at_step(0), kind, position)
        for number in (n for n, step in enumerate(self.steps) if n and not step.has_patches):
            later = Results._read_unpatched(self.at_step(number), kind, position)
            if kind == LABELS:
                is_given = (later > 0) & self._list_counting_ids(number)[later]
                plane = np.where(is_given, later, resize_labels(plane, later.shape))
            else:
                plane = np.maximum(later, cv2.resize(plane, later.shape[::-1]))
        return plane

    def _is_for_cover(self, number: int) -> bool:
        correction = self.steps[number].correction
        return bool(correction and correction.for_cover)

    def _list_counting_ids(self, number: int) -> NDArray[np.bool_]:
        """Return for each ID whether a step of a cutout may give it to a pixel; see `with_choice`."""
        if self._choice is None:
            return np.ones(MAX_ID + 1, bool)
        hidden, shown = self._choice
        earlier_ids = {obj.id for step in self.steps[:number] for obj in step.objects}
        return np.isin(np.arange(MAX_ID + 1), [0, *hidden, *set(shown) - earlier_ids])


def _keep_additions(correction: Correction) -> Correction:
    brush = None if correction.brush and correction.brush.erase else correction.brush
    return replace(correction, remove=(), mask=None, brush=brush)


def _count_pixels(obj: TrackedObject) -> float:
    return obj.area * obj.frames
