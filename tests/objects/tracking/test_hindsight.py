"""Later key frames revise an earlier one."""

from unittest.mock import Mock

import numpy as np
import pytest

from isomer.flow.correspondence import Correspondence
from isomer.objects.tracking.hindsight import Hindsight

# Pixels: unsure and missing, unsure and extra, sure and missing, sure and extra, soft in both frames
OWN, LATER = np.float32([[-1, 1, -9, 9, 0.5]]), np.float32([[9, -9, 9, -9, 0.7]])


@pytest.mark.parametrize(
    ("confidence", "only_adds", "expected"),
    [(1, False, [1, 0, 0, 1, 1]), (1, True, [1, 1, 0, 1, 1]), (0, False, [0, 1, 0, 1, 1])],
)
def test_only_unsure_parts_of_the_same_picture_change_and_hiding_loses_none(confidence, only_adds, expected):
    link = Correspondence(np.zeros((1, 5, 2), np.float32), np.full((1, 5), confidence, np.float32))
    revised = Hindsight(Mock(link=lambda *_: link), np.float32(0.5), only_adds).revise({0: OWN, 6: LATER}, [0, 6, 12])
    np.testing.assert_array_equal(revised[0] > 0, expected)
    np.testing.assert_array_equal(revised[0, 2:4], OWN[0, 2:4])
    assert 0.5 <= revised[0, 4] < 1


@pytest.mark.parametrize("shift", [-4, 4])
def test_an_outline_that_is_moved_leaves_no_line_where_it_was(shift):
    own = np.linspace(-8, 8, 65, dtype=np.float32)[None]
    link = Correspondence(np.zeros((1, 65, 2), np.float32), np.ones((1, 65), np.float32))
    hindsight = Hindsight(Mock(link=lambda *_: link), np.float32(0.5), only_adds=False)
    revised = hindsight.revise({0: own, 6: own + shift}, [0, 6])[0]
    assert revised[32] * shift > 4  # the old outline is now well inside or well outside
    assert (np.diff(revised) >= 0).all()
