"""What a user has marked stays so, until they mark it otherwise."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from isomer.masks import Mask
from isomer.media.labels import resize_labels
from isomer.objects.geometry import draw_points
from isomer.pipeline.editing.painting import read_painted
from isomer.pipeline.results import Results
from isomer.pipeline.results.patch import Patch

_POINT_RADIUS = 3  # pixels of a map around a point that are marked with it


class Marks(NamedTuple):
    """The pixels of a frame that have to stay in its mask, and those that have to stay out of it."""

    inside: Mask
    outside: Mask

    def update(self, inside: Mask, outside: Mask) -> Marks:
        """Return the marks with later ones, which overrule them."""
        return Marks((self.inside | inside) & ~outside, (self.outside & ~inside) | outside)


def find_marked_points(results: Results, position: int, shape: tuple[int, ...]) -> Marks:
    """Return the points and strokes in a frame. They bind the further corrections of that frame."""
    return _collect(results, position, shape, has_patches=False)


def find_corrected_pixels(results: Results, position: int, shape: tuple[int, ...]) -> Marks:
    """Return all that the user has seen corrected in a frame. It binds what is followed there from other frames."""
    return _collect(results, position, shape, has_patches=True)


def spare_marks(patch: Patch, marks: Marks) -> Patch:
    """Return a patch without what contradicts some marks."""
    return Patch(patch.added * ~marks.outside, patch.removed * ~marks.inside, patch.ids * ~marks.outside)


def _collect(results: Results, position: int, shape: tuple[int, ...], has_patches: bool) -> Marks:
    nothing = np.zeros(shape, bool)
    marks, index = Marks(nothing, nothing), results.frame_times[position].index
    for number, correction in enumerate(results.corrections, start=1):
        if correction.frame != index:
            continue
        if has_patches and correction.mask:
            mask = results.at_step(number).maps[position] >= 255 * results.threshold
            inside = resize_labels(mask.view(np.uint8), shape) > 0
            marks = marks.update(inside, ~inside)
        elif has_patches and correction.changes_frame and (patch := results.read_patch(number, position)):
            marks = marks.update(resize_labels(patch.added, shape) > 127, resize_labels(patch.removed, shape) > 127)
        if correction.brush:
            stroke = read_painted(correction, shape)
            marks = marks.update(nothing, stroke) if correction.brush.erase else marks.update(stroke, nothing)
        if correction.select:  # its point only says which object is meant
            continue
        # A click that takes back one at the same place also takes the rim of its mark.
        added, removed = (draw_points(p, shape, 3 * _POINT_RADIUS) for p in (correction.add, correction.remove))
        marks = Marks(marks.inside & ~removed, marks.outside & ~added)
        marks = marks.update(*(draw_points(p, shape, _POINT_RADIUS) for p in (correction.add, correction.remove)))
    return marks
