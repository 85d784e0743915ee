"""The maps between the tracker's key frames."""

from unittest.mock import Mock

import numpy as np
import pytest

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.interpolation import Interpolator, find_way
from isomer.objects.tracking.filling import PreviousFrame
from isomer.stream.tracked_detail import TrackedDetail


def test_a_failing_flow_scatters_no_dots_but_a_small_object_stays():
    key = np.zeros((120, 160), np.float32)
    key[20:100, 40:100] = key[10:18, 120:128] = 1
    flow = np.zeros((120, 160, 2), np.float32)
    flow[60:62, 110:112] = -30, 0  # leads from the background into the object
    link = Correspondence(flow, np.zeros_like(key))
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.5, link, link), key.shape)
    drawn = TrackedDetail(Mock(side_effect=lambda _, rough, *__: rough), 0).draw_between(
        interpolator, key, key, PreviousFrame(key, lambda: link)
    )
    np.testing.assert_array_equal(drawn > 0.5, key > 0.5)


def draw_arm(confidence, step_confidence):
    """Return a frame between one without an arm and one with it. Detail is 0.1, and the frame before is 0.6."""
    before = np.zeros((120, 160), np.float32)
    before[20:100, 20:60] = 1
    after = before.copy()
    after[20:40, 60:140] = 1
    link = Correspondence(np.zeros((120, 160, 2), np.float32), confidence)
    previous = PreviousFrame(np.full_like(before, 0.6), lambda: link._replace(confidence=step_confidence))
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.75, link, link), before.shape)
    return TrackedDetail(Mock(return_value=np.full_like(before, 0.1)), 0).draw_between(
        interpolator, before, after, previous
    )


def test_detail_counts_where_the_flow_fails_and_most_where_the_key_frames_disagree():
    confidence = np.full((120, 160), 0.7, np.float32)
    confidence[:, 130:] = 1
    drawn = draw_arm(confidence, 0 * confidence)
    np.testing.assert_allclose([drawn[30, 80], drawn[30, 136], drawn[70, 40]], [0.1, 0.75, 0.7 + 0.3 * 0.1], atol=1e-3)


def test_detail_changes_slowly_where_the_picture_is_that_of_the_frame_before():
    is_same = np.zeros((120, 160), np.float32)
    is_same[:, 100:] = 1
    drawn = draw_arm(0 * is_same, is_same)
    assert drawn[30, 80] == pytest.approx(0.1, abs=1e-3)
    assert 0.35 < drawn[30, 120] < 0.6


@pytest.mark.parametrize("shake", [0, 70])
def test_the_window_of_an_object_has_all_that_the_whole_frame_would_show(shake):
    key = np.zeros((240, 320), np.float32)
    key[40:80, 150:200] = 1
    link = Correspondence(np.full((120, 160, 2), (0, -shake / 2), np.float32), np.ones((120, 160), np.float32))
    between = IntermediateFrame(Mock(), 0.5, link, link)
    part = Interpolator(between, key.shape, find_way(between, key > 0, key > 0))
    drawn = part.draw_object(key, key)
    assert drawn.size < key.size / 4
    np.testing.assert_allclose(part.paste(drawn), np.roll(key, shake, 0), atol=1e-3)
