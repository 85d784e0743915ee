from __future__ import annotations

import numpy as np
import pytest

from isomer.objects.geometry import box_around
from isomer.objects.tracking.close_up import Candidate
from isomer.objects.tracking.outline import outline_objects

BODY, FOOT, FLOOR = np.zeros((3, 90, 120), bool)
BODY[10:70, 30:90], FOOT[70:78, 30:45], FLOOR[70:78, 70:90] = True, True, True


class Undecided:
    """A close-up in which half of the masks have the foot, and the best of all has a strip of the floor instead."""

    def decode(self, *_, **__):
        masks = BODY | FLOOR, BODY | FOOT, BODY | FOOT, BODY
        qualities = 2.0, 0.5, 0.5, 0.5
        return [Candidate(np.where(m, 8, -8).astype(np.float32), q) for m, q in zip(masks, qualities, strict=True)]


@pytest.mark.parametrize("shown", [BODY | FOOT, BODY])
def test_the_map_decides_where_masks_of_one_thing_disagree(shown):
    (logits,) = outline_objects(Undecided(), shown, shown, shown.sum())
    np.testing.assert_array_equal(logits > 0, shown)


class RaggedInBox:
    """A close-up in which a box alone gives a body with a hole, and points on it the whole body."""

    def decode(self, add=(), remove=(), box=None):
        logits = np.where(BODY, 8, -8).astype(np.float32)
        logits[20:26, 40:46] = -1 if len(add) < 2 else 8
        return [Candidate(logits, 0.9)] * 4


def test_the_outline_in_a_detectors_box_has_no_hole_that_points_close():
    (logits,) = outline_objects(RaggedInBox(), BODY, BODY, BODY.sum(), [[box_around(BODY)]])
    np.testing.assert_array_equal(logits > 0, BODY)
