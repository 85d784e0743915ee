"""In alpha, a patch looks like the rest, and all patches of a frame share one run of the edge network."""

import cv2
import numpy as np
import pytest
from flawed_results import FRAMES, open_flawed_session, store_labels
from stand_ins.work import record_refined_frames

from isomer.corrections.drawing import draw_flaw
from isomer.corrections.history import add_patch, begin_step
from isomer.corrections.layers import Layers
from isomer.corrections.painting import paint_alpha
from isomer.corrections.target import Change, Target
from isomer.media import Frame
from isomer.media.annotations.rle import encode_rle
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.outputs import read_results
from isomer.storage import Results


def add_flaw(results, position, flaw):
    target = Target(position, flaw, Change.ADD, 1)
    begin_step(results, Correction(position)).targets = [target.to_dict()]
    add_patch(results, len(results.corrections), position, draw_flaw(Layers(results, position), target, flaw))


def count_soft(alpha):
    return np.count_nonzero((alpha > 25) & (alpha < 230))


def test_many_patches_of_a_frame_cost_one_more_run_of_the_edge_network():
    results = open_flawed_session().results
    for left in range(250, 310, 15):
        flaw = np.zeros(results.maps[2].shape, bool)
        flaw[40:60, left : left + 10] = True
        add_flaw(results, 2, flaw)
    refined = record_refined_frames()
    alpha = [frame.alpha_values() for frame in read_results(FRAMES, results, VideoOptions())][2]
    assert sorted(refined) == [0, 1, 2, 2, 3, 4, 5, 6, 7]
    assert alpha[50, 255:310:15].min() > 200


def test_added_fur_is_as_soft_as_the_fur_beside_it():
    lengths = np.random.default_rng(0).uniform(100, 130, (192, 1))
    true = cv2.GaussianBlur(np.clip((lengths - np.arange(256)) / 16 + 0.5, 0, 1), (0, 0), 0.8)
    image = np.uint8(true[..., None] * (120, 70, 20) + (1 - true[..., None]) * (200, 220, 240))
    mask, missing = np.tile(np.arange(256) < 115, (192, 1)), np.zeros((192, 256), bool)
    missing[60:130, 70:] = True

    def read_alpha(shown):
        results, labels = Results(), [shown.view(np.uint8)]
        results.append(FrameTime(0, 0.0), shown * np.uint8(255), hair=np.full((48, 64), 220, np.uint8))
        results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), [])
        if (flaw := mask & ~shown).any():
            add_flaw(results, 0, flaw)
        [frame] = read_results([Frame(0, image, 0.0, "")], results, VideoOptions())
        return frame.alpha_values()[70:120]

    assert count_soft(read_alpha(mask & ~missing)) == pytest.approx(count_soft(read_alpha(mask)), rel=0.25)


def test_a_painted_mask_leaves_the_soft_outline_that_it_only_repeats():
    disc = cv2.circle(np.zeros((200, 200), np.uint8), (100, 100), 60, 255, cv2.FILLED)
    alpha, painted = cv2.GaussianBlur(disc, (0, 0), 4), np.roll(disc > 0, 1, axis=1)
    painted[98:101, 160:195] = True
    shown = cv2.resize(painted * np.uint8(255), (100, 100), interpolation=cv2.INTER_AREA) > 127
    result = paint_alpha(alpha, Correction(0, mask=dict(encode_rle(painted.view(np.uint8)))), shown)
    np.testing.assert_array_equal(result > 127, painted)
    assert np.abs(result.astype(int) - alpha)[:, :140].max() < 50
    assert result[99, 170:190].min() > 230


def test_an_added_part_leaves_no_hole_where_the_mask_had_faded_toward_it():
    values = np.zeros((192, 256), np.uint8)
    values[60:130] = np.interp(np.arange(256), (80, 140), (255, 0))
    missing = np.zeros_like(values, bool)
    missing[60:130, 110:220] = True
    with store_labels([np.uint8(values > 127)]) as results:
        results.store_frame(0, values, None, np.uint8(values > 127))
        add_flaw(results, 0, missing)
        assert results.maps[0][70:120, :210].min() > 240
        assert not results.maps[0][:50].any()


@pytest.mark.parametrize(("width", "is_closed"), [(4, True), (16, False)], ids=["pinhole", "gap"])
def test_an_added_part_leaves_a_gap_between_itself_and_its_object_but_no_pinhole(width, is_closed):
    body, missing = np.zeros((2, 192, 256), bool)
    body[40:150, 20:100] = missing[40:150, 100:220] = True
    missing[80:110, 100 : 100 + width] = False
    with store_labels([np.uint8(body)]) as results:
        add_flaw(results, 0, missing)
        assert (results.maps[0][95, 100 + width // 2] > 127) == is_closed


def test_a_spot_of_fur_does_not_make_all_of_a_long_added_part_soft():
    true = np.zeros((192, 512), bool)
    true[:, :128] = true[64:128] = True
    blurred = cv2.GaussianBlur(np.float32(true), (0, 0), 5)[..., None]
    image = np.uint8(blurred * (40, 50, 60) + (1 - blurred) * (200, 220, 240))
    shown = true & (np.arange(512) < 128)

    def read_alpha(fur):
        hair, results, labels = np.zeros((24, 64), np.uint8), Results(), [shown.view(np.uint8)]
        hair[7:17, 15] = fur
        results.append(FrameTime(0, 0.0), shown * np.uint8(255), hair=hair)
        results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), [])
        add_flaw(results, 0, true & ~shown)
        [frame] = read_results([Frame(0, image, 0.0, "")], results, VideoOptions())
        return frame.alpha_values()[:, 300:].astype(int)

    assert np.abs(read_alpha(fur=250) - read_alpha(fur=0)).max() < 20
