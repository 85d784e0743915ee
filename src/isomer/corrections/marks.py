"""What a user has marked stays so, until they mark it otherwise."""

import numpy as np

from isomer.corrections.layers import Layers
from isomer.media.labels import resize_labels
from isomer.objects.geometry import draw_points, remove_thin
from isomer.storage import Results
from isomer.storage.patch import Patch

_POINT_RADIUS = 3  # pixels of a map around a point that are marked with it
_INSIDE, _OUTSIDE = 1, -1


def spare_marks(patch: Patch, results: Results, position: int, is_followed: bool) -> Patch:
    """Return a patch without what contradicts the points and strokes in its frame.

    One that `is_followed` there from another frame also spares what a painted mask has changed. But what a click or a
    box has changed is a guess: if that stayed in its frame alone, it would flash.
    """
    shape = patch.added.shape
    marks = np.zeros(shape, np.int8)
    for number, correction in enumerate(results.corrections, start=1):
        if correction.frame != results.frame_times[position].index:
            continue
        is_binding = correction.brush or (is_followed and correction.mask)
        if is_binding and (earlier := results.read_patch(number, position)):
            for plane, mark in (earlier.added, _INSIDE), (earlier.removed, _OUTSIDE):
                changed = resize_labels(plane, shape) > 127
                if mark == _INSIDE and correction.mask:  # the patch also covers a seam
                    changed &= ~Layers(results.at_step(number - 1), position, shape).main_mask
                # A mask also shifts the outlines that it only repeats.
                marks[remove_thin(changed, 3) if correction.mask else changed] = mark
        if correction.select:  # its point only says which object is meant
            continue
        for points, mark in (correction.add, _INSIDE), (correction.remove, _OUTSIDE):
            # A click that takes back one at the same place also takes the rim of its mark.
            marks[draw_points(points, shape, 3 * _POINT_RADIUS) & (marks != mark)] = 0
            marks[draw_points(points, shape, _POINT_RADIUS)] = mark
    may_add = marks != _OUTSIDE
    return Patch(patch.added * may_add, patch.removed * (marks != _INSIDE), patch.ids * may_add)
