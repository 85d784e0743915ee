"""A part that comes or goes for one frame is a mistake, unless the picture shows it."""

import cv2
import numpy as np
import pytest

from isomer.media import Frame
from isomer.objects.frame_maps import FrameMaps
from isomer.pipeline.maps.median import take_medians

TEXTURE = cv2.resize(np.random.default_rng(0).integers(40, 200, (15, 25, 3), np.uint8), (200, 120))
BODY, ARM = np.s_[20:100, 30:80], np.s_[40:60, 80:120]


def filter_arm(has_arm, *, flash=None, cut=None):
    """Return in which frames of a pan the arm is, after the median."""
    frames = []
    for n, is_drawn in enumerate(has_arm):
        image, values = TEXTURE.copy(), np.zeros((120, 200), np.uint8)
        values[BODY], values[ARM] = 255, 255 * is_drawn
        if n == flash:
            image[ARM] = 255
        image, values = np.roll(image, 4 * n, 1), np.roll(values, 4 * n, 1)
        frames.append(FrameMaps(Frame(n, image, 0, ""), values, values, starts_shot=n == cut))
    masks = [np.roll(maps.values, -4 * maps.frame.index, 1) > 127 for maps in take_medians(frames)]
    assert all(mask[BODY].mean() > 0.97 for mask in masks)
    return [round(mask[ARM].mean()) for mask in masks]


@pytest.mark.parametrize(
    ("has_arm", "expected"),
    [([0, 0, 1, 0, 0], [0] * 5), ([1, 1, 0, 1, 1], [1] * 5), ([0, 0, 1, 1, 0], [0, 0, 1, 1, 0]), ([1], [1])],
)
def test_only_a_change_for_one_frame_is_undone(has_arm, expected):
    assert filter_arm(has_arm) == expected


@pytest.mark.parametrize("reason", ["flash", "cut"])
def test_a_part_stays_if_the_picture_shows_it_or_a_shot_begins(reason):
    assert filter_arm([0, 0, 1, 0, 0], **{reason: 2}) == [0, 0, 1, 0, 0]
