"""The tracker stays with one of a group that looks alike."""

import numpy as np
from color_sam import ColorSam

from isomer.flow.shot import Shot
from isomer.tracking.prompt import Prompt
from isomer.tracking.tracker import Tracker


def test_one_of_a_group_does_not_become_its_larger_twin():
    one, twin, group = np.zeros((3, 96, 320), bool)
    one[35:60, 20:40] = twin[20:80, 200:260] = group[20:80, 20:260] = True
    image = np.where((one | twin)[..., None], np.uint8([220, 30, 30]), np.uint8(120))
    tracker = Tracker(ColorSam(), Shot(lambda positions: [image] * len(positions), range(4), key_interval=1))
    masks = [frame.probability > 0.5 for frame in tracker.track([Prompt(0, 1, mask=one)], lambda _: group)]
    assert [(mask[one].mean() > 0.8, mask[twin].any()) for mask in masks] == [(True, False)] * 4
