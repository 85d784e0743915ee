"""Finishing a video: faint specks, near misses, painted shapes, and corrections that meet earlier ones."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import ON_PAW, ON_SHADOW, PAW, TRUTH, open_flawed_session, store_labels
from stand_ins.networks import fade_edges_in
from stand_ins.tracking import find_stroke_at, let_colors_tell_nothing

from isomer import Session
from isomer.masks import iou
from isomer.objects.corrections import Correction, Stroke
from isomer.options import VideoOptions
from isomer.pipeline.outputs import read_results

COUNT = 6
BODY = MovingBox(RED, (80, 120), lambda n: (20, 24 + 3 * n))  # a repeated frame would just get the last patch

pytestmark = pytest.mark.usefixtures("color_sam")


def open_session(boxes, ids):
    """Return a session in which the boxes have these IDs, 0 for missing ones; its frames; and the true labels."""
    frames, truth = zip(*render_boxes(boxes, COUNT), strict=True)
    results = store_labels(np.array([0, *ids], np.uint8)[np.array(truth)])
    return Session([frame.image for frame in frames], results), frames, np.array(truth)


def stroke(frame, radius, *points, erase=False):
    return Correction(frame, brush=Stroke(tuple((x / WIDTH, y / HEIGHT) for x, y in points), radius / HEIGHT, erase))


def correct(session, *corrections):
    for correction in corrections:
        session.add(correction)
        session.finish()
    return np.array(session.results.maps)


def test_an_eraser_takes_the_faint_specks_under_it_in_other_frames_wherever_they_are():
    session, _, truth = open_session([BODY], [1])
    for position, labels in enumerate(truth):
        values = labels * np.uint8(255)
        values[40 + 20 * position :][:3, 190:193] = values[90:93, 290:293] = 70
        session.results.store_frame(position, values, None, labels)
    maps = correct(session, stroke(2, 25, (190, 40), (190, 150), erase=True))
    assert maps[:, :, 150:230].max() <= 1
    assert (maps[:, 91, 291] == 70).all()
    assert (maps[truth == 1] == 255).all()


def test_a_click_on_the_faint_rim_of_a_speck_removes_its_solid_middle_too():
    session, _, truth = open_session([BODY, MovingBox(BLUE, (40, 40), lambda n: (200, 60))], [1, 1])
    values = np.array([0, 255, 100], np.uint8)[truth[0]]
    values[70:90, 210:230] = 255
    session.results.store_frame(0, values, None, np.uint8(values > 127))
    session.add(Correction(0, remove=((203 / WIDTH, 80 / HEIGHT),), start=0, end=0))
    assert session.results.maps[0][truth[0] == 2].max() < 20


def test_a_click_that_just_misses_a_missing_part_adds_it():
    session = open_flawed_session()
    assert session.click(3, 84, 137)[TRUTH[3] == PAW].mean() > 0.8


def test_a_part_that_only_the_edges_have_lost_is_added_in_all_its_frames():

    fade_edges_in(np.s_[80:100, 20:100])
    session, frames, _ = open_session([BODY], [1])
    correct(session, Correction(2, add=((60 / WIDTH, 90 / HEIGHT),)))
    alpha = np.array([frame.alpha_values() for frame in read_results(frames, session.results, VideoOptions())])
    assert alpha[:, 83:97, 26:94].min() > 240


def test_a_stroke_keeps_its_shape_while_it_moves_with_its_thing():
    """The tracker would take the whole square."""
    session, frames, _ = open_session([BODY, MovingBox(BLUE, (60, 60), lambda n: (160 + 5 * n, 50 + 3 * n))], [1, 0])
    correct(session, stroke(0, 28, (190, 80)))
    for n, frame in enumerate(read_results(frames, session.results, VideoOptions())):
        disc = cv2.circle(np.zeros((HEIGHT, WIDTH), np.uint8), (190 + 5 * n, 80 + 3 * n), 28, 1, cv2.FILLED) > 0
        assert iou(frame.mask()[:, 120:], disc[:, 120:]) > 0.92


def test_a_stroke_does_not_stay_on_the_background_that_its_thing_has_left():
    """Under a thin or blurred thing, the background can look the same without it."""
    left = np.zeros((HEIGHT, WIDTH), np.float32)
    left[40:140, 200:204] = 1
    find_stroke_at(left)
    thing = MovingBox(BLUE, (4, 100), lambda n: (200, 40) if n == 0 else None)
    session, _, _ = open_session([BODY, thing], [1, 0])
    assert not correct(session, stroke(0, 2, (202, 42), (202, 138)))[1:, :, 120:].any()


def test_a_followed_eraser_leaves_what_an_earlier_correction_has_added_beside_its_thing(color_sam):
    """To the tracker, neither the stick nor the speck is part of the object, and colors do not tell them apart."""
    color_sam.decode = lambda *arguments, decode=color_sam.decode: decode(*arguments)[:1] * 4
    let_colors_tell_nothing()
    stick, speck = (
        MovingBox((40, 190, 60), (90, 5), lambda n: (100, 80)),
        MovingBox(BLUE, (24, 24), lambda n: (100, 85)),
    )
    session, _, truth = open_session([BODY, stick, speck], [1, 0, 1])
    maps = correct(session, stroke(0, 2, (101, 82), (188, 82)), stroke(3, 11, (112, 97), erase=True))
    assert (maps[4][truth[4] == 3] > 127).mean() < 0.25
    assert maps[4, 82, 102:186].min() > 127


def test_an_eraser_on_nothing_holds_when_an_earlier_correction_arrives_later():
    session = open_flawed_session()
    session.add(Correction(3, add=(ON_PAW,), start=3, end=3))
    with pytest.warns(UserWarning, match="changes nothing"):
        session.add(stroke(4, 6, (84, 158), erase=True))
    session.limit(1, None, None)
    session.finish()
    maps = np.array(session.results.maps)
    assert (maps[4, 158, 84] < 128, maps[5, 158, 84] < 128) == (True, False)


def test_frames_are_final_only_once_the_last_of_two_unfinished_corrections_is_followed():
    session = open_flawed_session()
    session.add(Correction(3, add=(ON_PAW,)))
    session.add(Correction(5, remove=(ON_SHADOW,)))
    final = [(n, session.results.maps[n]) for n in session.track() if session.is_on_last_target]
    assert {3, 4} <= {position for position, _ in final}
    for position, values in final:
        np.testing.assert_array_equal(values, session.results.maps[position])


def test_lengthening_a_correction_that_cannot_be_followed_warns():
    session = open_flawed_session()
    with pytest.warns(UserWarning, match="changes nothing"):
        session.add(Correction(3, remove=((0.99, 0.01),), start=3, end=3))
    with pytest.warns(UserWarning, match="correction 1: has nothing to follow"):
        session.limit(1, 0, 7)
