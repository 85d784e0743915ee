"""Connected regions of masks."""

import cv2
import numpy as np
import pytest

from isomer.masks import touched_regions


@pytest.mark.parametrize("fraction", [0, 0.02, 0.5, 1])
def test_touched_regions_are_those_that_a_flood_reaches(fraction):
    rng = np.random.default_rng(0)
    mask, by = rng.random((30, 40)) < 0.35, rng.random((30, 40)) < fraction
    flood = mask & by
    for _ in range(mask.size):
        flood = mask & (cv2.dilate(flood.view(np.uint8), np.ones((3, 3), np.uint8)) > 0)
    assert np.array_equal(touched_regions(mask, by), flood)
