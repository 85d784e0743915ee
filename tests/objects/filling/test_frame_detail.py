"""The maps between key frames."""

from unittest.mock import MagicMock, Mock

import numpy as np
import pytest
from drawn_objects import RED, ColorBackend, MovingBox, render_boxes
from stand_ins.networks import use_detail_network
from stand_ins.tracking import keep_tracked_maps_narrow

from isomer import Segmenter
from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.interpolation import Interpolator, find_way
from isomer.objects.filling.filler import Detail, FilledFrame, PreviousFrame, fill_frame
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.options import QUALITY_PRESETS


def draw_arm(confidence, step_confidence):
    """Return a frame between one without an arm and one with it. Detail is 0.1, and the frame before is 0.6."""
    before = np.zeros((120, 160), np.float32)
    before[20:100, 20:60] = 1
    after = before.copy()
    after[20:40, 60:140] = 1
    link = Correspondence(np.zeros((120, 160, 2), np.float32), confidence)
    previous = PreviousFrame(np.full_like(before, 0.6), lambda: link._replace(confidence=step_confidence))
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.75, link, link), before.shape)
    return NetworkDetail(Mock(return_value=np.full_like(before, 0.1)), 0).draw_between(
        interpolator, before, after, previous
    )


def test_detail_counts_where_the_flow_fails():
    confidence = np.full((120, 160), 0.7, np.float32)
    confidence[:, 130:] = 1
    drawn = draw_arm(confidence, 0 * confidence)
    expected = [0.7 * 0.75 + 0.3 * 0.1, 0.75, 0.7 + 0.3 * 0.1]
    np.testing.assert_allclose([drawn[30, 80], drawn[30, 136], drawn[70, 40]], expected, atol=1e-3)


def test_detail_changes_slowly_where_the_picture_is_that_of_the_frame_before():
    is_same = np.zeros((120, 160), np.float32)
    is_same[:, 100:] = 1
    drawn = draw_arm(0 * is_same, is_same)
    assert drawn[30, 80] == pytest.approx(0.1, abs=1e-3)
    assert 0.35 < drawn[30, 120] < 0.6


@pytest.mark.parametrize(("weight", "expected"), [(0, (0.9, 0.6)), (0.25, (0.725, 0.5)), (0.5, (0.55, 0.4))])
def test_a_key_frame_takes_detail_by_its_weight(weight, expected):
    rough = np.tile(np.float32([0.9, 0.6]), (8, 4))
    refiner = Mock(return_value=np.full((16, 16), 0.2, np.float32))
    drawn = NetworkDetail(refiner, weight).draw_key(MagicMock(), 0, rough)
    np.testing.assert_allclose(drawn, np.tile(expected, (8, 4)), atol=1e-6)


@pytest.mark.parametrize(("is_on", "expected"), [(True, 0.2), (False, 0.9)])
def test_a_frame_with_a_small_close_up_is_all_detail(is_on, expected):
    rough = np.full((8, 8), 0.9, np.float32)
    link = Correspondence(np.zeros((8, 8, 2), np.float32), np.ones_like(rough))
    interpolator = Interpolator(IntermediateFrame(Mock(), 0.5, link, link), rough.shape)
    refiner = Mock(return_value=np.full((16, 16), 0.2, np.float32), is_on=is_on)
    np.testing.assert_allclose(NetworkDetail(refiner, 0).draw_small(interpolator, rough, rough, rough), expected)


def test_the_stream_blends_detail_into_the_frames_of_the_tracker(color_sam):
    """The stand-in for detail erases all, so the box keeps what the weight of the quality leaves."""
    keep_tracked_maps_narrow()
    use_detail_network(lambda rough: 0 * rough)
    frames = [frame for frame, _ in render_boxes([MovingBox(RED, (70, 90), lambda n: (40 + n, 50))], 3)]
    segmenter = Segmenter(backend=ColorBackend(), quality="best", tracking=448, size=128)
    weight = QUALITY_PRESETS["best"].key_detail
    assert weight > 0
    first, *_ = segmenter._stream.draw_maps(frames)
    assert first.values.max() / 255 == pytest.approx(1 - weight, abs=0.03)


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


@pytest.mark.parametrize("is_in_first", [True, False])
@pytest.mark.parametrize("shift", [-40, 80], ids=["between the objects", "beyond them"])
@pytest.mark.parametrize(("confidence", "is_kept"), [(0.9, True), (0.4, False)])
def test_a_thing_of_one_key_frame_follows_a_reliable_flow_off_the_straight_way(is_in_first, shift, confidence, is_kept):
    """A body stands still, and only the nearer key frame has a small thing. An unreliable flow brings only a ghost."""
    body = np.zeros((240, 320), np.float32)
    body[40:200, 20:80] = 1
    with_thing = body.copy()
    with_thing[100:116, 180:196] = 1
    place = np.s_[100:116, 180 + shift : 196 + shift]
    still = Correspondence(np.zeros((240, 320, 2), np.float32), np.full_like(body, confidence))
    moved = still._replace(flow=still.flow.copy())
    moved.flow[96:120, 176 + shift : 200 + shift, 0] = -shift
    between, maps = IntermediateFrame(Mock(), 0.75, still, moved), (body, with_thing)
    if is_in_first:
        between, maps = IntermediateFrame(Mock(), 0.25, moved, still), (with_thing, body)
    filled = fill_frame(between, *(FilledFrame(values, {}, None) for values in maps), Detail())
    np.testing.assert_allclose(filled.united[place], 0.75 * is_kept, atol=1e-3)
