"""Motion against the surroundings, given a flow that is exactly known."""

import numpy as np
import pytest

from isomer.flow.correspondence import Correspondence
from isomer.flow.own_motion import measure_motion_against_surroundings

SHAPE, DIAGONAL = (120, 160), 200


@pytest.mark.parametrize(("step", "expected"), [(0, 0), (4, 4)], ids=["hat on a chair", "cup in a hand"])
def test_a_thing_before_somebody_who_moves_is_measured_against_the_background(step, expected):
    person, thing = np.zeros((2, *SHAPE), bool)
    person[20:100, 40:120] = thing[50:70, 70:90] = True
    flow = np.full((*SHAPE, 2), (0, 3), np.float32)  # the camera tilts
    flow[person, 0], flow[thing, 0] = 4, step
    image = np.random.default_rng(0).integers(0, 256, SHAPE, np.uint8)
    link = Correspondence(flow, np.ones(SHAPE, np.float32), (image, image))
    own, around = measure_motion_against_surroundings(link, thing, person)
    assert (own * DIAGONAL, around * DIAGONAL) == pytest.approx((expected, 3))
