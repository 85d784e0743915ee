"""The maps between the tracker's key frames."""

from unittest.mock import Mock

import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.stream.tracked_detail import TrackedDetail


def test_a_failing_flow_scatters_no_dots_but_a_small_object_stays():
    key = np.zeros((120, 160), np.float32)
    key[20:100, 40:100] = key[10:18, 120:128] = 1
    flow = np.zeros((120, 160, 2), np.float32)
    flow[60:62, 110:112] = -30, 0  # leads from the background into the object
    link = Correspondence(flow, np.zeros_like(key))
    drawn = TrackedDetail(Mock(), 0).fill(key, key, IntermediateFrame(Mock(), 0.5, link, link))
    np.testing.assert_array_equal(drawn > 0.5, key > 0.5)
