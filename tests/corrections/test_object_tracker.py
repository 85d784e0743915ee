"""The rules around SAM 2, with a stand-in for it: key frames, and what a tracked mask leaves."""

from collections import Counter
from unittest.mock import Mock

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes
from flawed_results import store_labels
from stand_ins.limits import set_limits
from stand_ins.work import count_work

from isomer import Session, segment_video
from isomer.corrections.drawing import claim_pixels
from isomer.corrections.object_tracker import WholeObjectTracker
from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.media.images.files import write_image
from isomer.objects.corrections import Correction
from isomer.objects.geometry import draw_box
from isomer.tracking.close_up import Candidate, place_window
from isomer.tracking.outlines import outline_box


def open_shot(speed, count):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + speed * n, 60))], count), strict=True)
    return Shot.from_images(
        lambda positions: (frames[n - 100].image for n in positions), range(100, 100 + count)
    ), truth


def count_key_frames(color_sam, **options):
    frames = [frame.image for frame, _ in render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + n // 4, 60))], 72)]
    with Session([image[::2, ::2] for image in frames], detail=0, **options) as session:
        session.click(0, 22, 50)
        color_sam.sides.clear()
        session.finish()
    return Counter(color_sam.sides)


def test_a_click_has_the_key_frames_and_the_close_ups_of_its_quality(color_sam):
    usual, best = count_key_frames(color_sam), count_key_frames(color_sam, quality="best")
    assert usual[448] <= 6  # a key frame for every twelfth frame would make 7, with that of the click
    assert best[672] > usual[448]
    assert not usual[672]


@pytest.mark.heavy
@pytest.mark.parametrize("pan", [0, 3])
def test_a_lost_object_does_not_turn_into_scenery_and_may_return(color_sam, pan):
    """The stand-in takes anything red for the thing; here it does so only while the thing itself is away."""
    images, truths = np.full((40, 96, 400, 3), 120, np.uint8), np.zeros((40, 96, 400), bool)
    images[:, 10:30, 200:230] = images[:, 30:44, 210:218] = 200, 40, 40  # a tree
    for n in [*range(12), *range(28, 40)]:
        truths[n, 55:85, 140 + n : 170 + n] = True
    images[truths] = RED
    images, truths = ([array[n, :, pan * n :][:, :260] for n in range(40)] for array in (images, truths))
    attend = color_sam.attend

    def prefer_the_thing(features, references, *recent):
        found = attend(features, references, *recent)
        regions = cv2.connectedComponentsWithStats(found.coarse.view(np.uint8))
        return found._replace(coarse=found.coarse & (regions[1] == regions[0] - 1))  # the lowest

    color_sam.attend = prefer_the_thing
    with Session(images, detail=0, key_interval=4) as session:
        session.click(0, 155, 70)
        masks = list(session.masks())
    assert not any(mask[:45].any() for mask in masks)
    assert min(iou(masks[n], truths[n]) for n in (0, 8, 32, 39)) > 0.8


def test_maps_are_interpolated_backward_too(color_sam):
    shot, truth = open_shot(4, 5)
    frames = list(WholeObjectTracker(color_sam, shot).track(truth[4] > 0, range(104, 99, -1)))
    assert [frame.position for frame in frames] == [103, 102, 101, 100]
    assert color_sam.encoded < 4
    assert min(iou(values > 0.5, truth[position - 100] > 0) for position, values, _ in frames) > 0.9


def test_the_box_of_a_portrait_gives_the_person_and_not_an_undecided_wall():
    person = np.full((60, 80), -8, np.float32)
    person[:, 15:65] = 8
    with_wall = np.maximum(person, np.indices(person.shape).sum(0) % 2 - np.float32(0.5))
    close_up = Mock(decode=lambda add, remove, box: [Candidate(person if add else with_wall, 0.8)])
    assert np.array_equal(outline_box(close_up, (0, 0, 1, 1), (), ()) > 0, person > 0)


@pytest.mark.parametrize("thing", [np.s_[5:, 20:60], np.s_[10:50, 15:65], np.s_[:, :]])
@pytest.mark.parametrize("takes_wall", [False, True])
def test_a_box_gives_its_thing_also_if_sam_takes_the_plain_wall_around_it(thing, takes_wall):
    truth = np.zeros((60, 80), bool)
    truth[thing] = True
    answer = Candidate(np.where(~truth if takes_wall and not truth.all() else truth, 8, -8).astype(np.float32), 0.9)
    assert np.array_equal(outline_box(Mock(decode=lambda *_: [answer]), (0, 0, 1, 1), (), ()) > 0, truth)


@pytest.mark.parametrize("side", [1, 4, 30])
def test_a_close_up_shows_all_of_its_mask_and_stays_in_the_frame(side):
    for start in range(250 - side + 1):
        mask = np.zeros((250, 250), bool)
        mask[start : start + side, start : start + side] = True
        x, y, width, height = window = place_window(mask)
        assert draw_box(window, mask.shape)[mask].all()
        assert 0 <= x < x + width <= 1
        assert 0 <= y < y + height <= 1


def track_box(images):
    with Session(images, detail=0) as session:
        session.click(0, 45, 100)
        return list(session.masks())


def test_the_tracker_runs_between_key_frames_only_where_the_flow_loses_the_object(color_sam):
    for jump, most in (0, 2), (1, 5):
        box = MovingBox(RED, (70, 80), lambda n, jump=jump: (10 + n + 150 * jump * (n > 3), 60))
        frames, truth = zip(*render_boxes([box], 7), strict=True)
        with Session([frame.image for frame in frames], detail=0) as session:
            session.click(0, 45, 100)
            color_sam.sought.clear()
            assert min(map(iou, session.masks(), np.array(truth) > 0, strict=False)) > 0.85
            assert len(color_sam.sought) <= most


def test_blank_frames_have_no_object_and_repeated_ones_the_same(color_sam):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + 2 * n, 60))], 6), strict=True)
    order = [0, 0, 1, None, 2, 3, None, 3, 4, 4, 4, 5]
    noise = np.random.default_rng(0).integers(0, 2, (len(order), *frames[0].image.shape), np.uint8)
    images = [np.full_like(noise[0], RED) if n is None else frames[n].image for n in order] + noise
    masks = track_box(images)
    assert [bool(mask.any()) for mask in masks] == [number is not None for number in order]
    scores = [iou(mask, truth[n] > 0) for mask, n in zip(masks, order, strict=True) if n is not None]
    assert min(scores) > 0.85, scores
    for one, other in (8, 9), (8, 10):
        np.testing.assert_array_equal(masks[one], masks[other])


def test_the_object_at_a_point_takes_three_readings_of_the_video(color_sam, tmp_path):
    set_limits(frames_read_at_once=8)  # so that the shot does not fit into the cache
    for frame, _ in render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + n, 60))], 48):
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image[::3, ::3])
    reads = count_work("reading an image")
    segment_video(tmp_path / "clip", formats=["masks"], at=(0.2, 0.5, 9), backend=ColorBackend(), detail=0)
    assert 3 * 48 <= len(reads) <= 3 * 48 + 40  # for the cuts, the maps and the output; then the point and the anchors


def test_an_object_that_is_split_off_takes_its_scraps_along():
    """The regions: a toe that the tracker has missed, the tracked object, and another object that touches it."""
    stored, tracked = np.array([[[1, 1, 1]], [[0, 1, 0]]], bool).repeat([8, 200, 100], 2)
    assert claim_pixels(stored, tracked)[0, [0, 100, 250]].tolist() == [True, True, False]


@pytest.mark.parametrize("kind", ["add", "remove"])
def test_one_of_a_group_does_not_become_its_twin(color_sam, kind):
    one, twin, group = np.zeros((3, 96, 320), bool)
    one[25:75, 20:60] = twin[20:80, 200:260] = group[20:80, 20:260] = True
    images = [np.where((one | twin)[..., None], np.uint8([220, 30, 30]), np.uint8(110 + 9 * n)) for n in range(4)]
    results = store_labels([group.view(np.uint8)] * 4)
    with Session(images, results) as session:
        session.add(Correction(0, **{kind: ((40 / 320, 0.5),)}))
        rest = [(mask[one].mean() < 0.2, mask[twin].all()) for mask in session.masks(1)]
    assert rest == [(True, True)] * 4


def test_a_removal_that_the_tracker_carries_over_to_another_object_leaves_it(color_sam):
    """The removed thing vanishes, and the other one takes its color."""
    thing = MovingBox(RED, (70, 80), lambda n: (20, 60) if n < 2 else None)
    others = [
        MovingBox(color, (70, 80), lambda n, frames=frames: (120, 60) if n in frames else None)
        for color, frames in ((BLUE, (0, 1)), (RED, (2, 3)))
    ]
    frames, truth = zip(*render_boxes([thing, *others], 4), strict=True)
    with Session([frame.image for frame in frames], store_labels(np.minimum(truth, 2)), key_interval=1) as session:
        session.click(0, 55, 100, remove=True)
        np.testing.assert_array_equal(list(session.masks()), np.array(truth) > 1)
