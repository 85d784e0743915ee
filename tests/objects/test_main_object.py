"""Regions beside the main object, drawn as squares."""

import numpy as np
import pytest

from isomer.objects.main_object import keep_main_object

MAIN = np.s_[20:60, 20:60]


@pytest.mark.parametrize(
    ("other_region", "value", "is_kept"),
    [
        (np.s_[30:46, 100:116], 0.7, False),  # small and uncertain
        (np.s_[30:46, 100:116], 0.9, True),  # certain
        (np.s_[30:60, 100:130], 0.7, True),  # almost as large
    ],
)
def test_uncertain_small_regions_are_left_out(other_region: tuple[slice, slice], value: float, is_kept: bool) -> None:
    probability = np.zeros((80, 140), np.float32)
    probability[MAIN], probability[other_region] = 0.9, value
    result = keep_main_object(probability)
    assert (result[MAIN] == probability[MAIN]).all()
    assert (result[other_region] >= 0.5).all() == is_kept
    assert (result[other_region] >= 0.5).any() == is_kept


def test_an_empty_map_stays_as_it_is() -> None:
    probability = np.full((8, 8), 0.3, np.float32)
    result = keep_main_object(probability)
    assert (result == probability).all()
