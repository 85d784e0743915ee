"""The maps between the tracker's key frames."""

from unittest.mock import Mock

import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.interpolation import Interpolator
from isomer.stream.tracked_detail import TrackedDetail


def test_a_failing_flow_scatters_no_dots_but_a_small_object_stays():
    key = np.zeros((120, 160), np.float32)
    key[20:100, 40:100] = key[10:18, 120:128] = 1
    flow = np.zeros((120, 160, 2), np.float32)
    flow[60:62, 110:112] = -30, 0  # leads from the background into the object
    link = Correspondence(flow, np.zeros_like(key))
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.5, link, link), key.shape)
    drawn = TrackedDetail(Mock(), 0).draw_between(interpolator, key, key)
    np.testing.assert_array_equal(drawn > 0.5, key > 0.5)


def test_detail_counts_only_where_the_key_frames_disagree_and_the_flow_fails():
    before = np.zeros((120, 160), np.float32)
    before[20:100, 20:60] = 1
    after = before.copy()
    after[20:40, 60:140] = 1  # an arm
    confidence = np.zeros_like(before)
    confidence[:, 100:] = 1
    link = Correspondence(np.zeros((120, 160, 2), np.float32), confidence)
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.75, link, link), before.shape)
    detail = TrackedDetail(Mock(return_value=np.full_like(before, 0.1)), 0)
    drawn = detail.draw_between(interpolator, before, after)
    np.testing.assert_allclose(
        [drawn[30, 80], drawn[30, 120], drawn[70, 40], drawn[80, 80]], [0.1, 0.75, 1, 0], atol=1e-3
    )
    np.testing.assert_allclose(detail.draw_small(interpolator, before, after, after), 0.1)
