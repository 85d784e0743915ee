"""A followed correction leaves no gaps, and lists only the frames in which it can be seen."""

from itertools import count

import numpy as np
import pytest
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from flawed_results import store_labels

from isomer import Session
from isomer.media.annotations.rle import encode_rle
from isomer.objects.corrections import Correction, Stroke
from isomer.options import VideoOptions
from isomer.pipeline.outputs import read_results

BODY = MovingBox(RED, (60, 100), lambda n: (20, 10 + 3 * n))  # a repeated frame would just get the last patch

pytestmark = pytest.mark.usefixtures("color_sam")


def open_session(thing, has_flaw):
    """Return a session that has a thing beside the body in some frames, and where that is."""
    frames, truth = zip(*render_boxes([BODY, thing], len(has_flaw)), strict=True)
    labels = [np.uint8([0, 1, is_wrong])[each] for each, is_wrong in zip(truth, has_flaw, strict=True)]
    return Session([frame.image for frame in frames], store_labels(labels)), np.equal(truth, 2)


def remove(frame, x, y, **limits):
    return Correction(frame, remove=((x / WIDTH, y / HEIGHT),), **limits)


def list_frames_with(session, pixels):
    return [n for n, mask in enumerate(session.masks()) if mask[pixels[n]].mean() > 0.1]


def doubt_all_answers(color_sam, max_logit=1.5):
    """Let the tracker find things in other frames, but never be sure of them."""

    def doubt(features, points, decode=color_sam.decode_batch):
        answers = decode(features, points)
        return [[each._replace(logits=each.logits.clip(max=max_logit)) for each in answer] for answer in answers]

    color_sam.decode_batch = doubt


def make_blind(color_sam, blind):
    """Let the tracker find nothing in some of its next calls, which count from 1."""
    calls = count(1)

    def miss(features, points, decode=color_sam.decode_batch):
        is_visible = next(calls) not in blind
        return [[each._replace(is_visible=is_visible) for each in answer] for answer in decode(features, points)]

    color_sam.decode_batch = miss


@pytest.mark.parametrize("blind", [{2}, {1, 2, 3, 4}])
def test_frames_in_which_the_tracker_misses_a_flaw_get_it_from_both_sides(color_sam, blind):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150 + 6 * n, 80)), [True] * 7)
    make_blind(color_sam, blind)
    session.add(remove(0, 162, 92))
    assert list_frames_with(session, thing) == []


@pytest.mark.parametrize(("for_cover", "erased"), [(False, [0, 1, 2, 3, 4]), (True, [2])])
def test_an_erased_half_of_a_thing_at_rest_stays_away_except_in_a_cover(for_cover, erased):
    """To the tracker, the object has both halves."""
    frames, truth = zip(*render_boxes([BODY, MovingBox(BLUE, (80, 60), lambda n: (180, 60))], 5), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each == 2) for each in truth]))
    session.add(
        Correction(
            2, brush=Stroke(((250 / WIDTH, 0.2), (250 / WIDTH, 0.8)), 30 / HEIGHT, erase=True), for_cover=for_cover
        )
    )
    masks = np.array(list(session.masks()))
    assert [n for n, mask in enumerate(masks) if not mask[:, 224:].any()] == erased
    assert masks[:, 62:118, 182:214].all()


def test_an_erased_part_at_rest_does_not_creep_into_what_was_left_beside_it():
    """To the tracker, all that is blue has been erased."""
    arm, gap = MovingBox(RED, (60, 120), lambda n: (220, 40)), MovingBox(BLUE, (44, 60), lambda n: (176, 60))
    frames, truth = zip(*render_boxes([BODY, arm, gap], 3), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each > 0) for each in truth]))
    session.add(Correction(0, brush=Stroke(((190 / WIDTH, 0.2), (190 / WIDTH, 0.8)), 16 / HEIGHT, erase=True)))
    masks = np.array(list(session.masks()))
    assert not masks[:, :, 170:204].any()
    assert masks[:, 62:118, 208:220].all()


def test_a_frame_with_a_box_gets_a_later_correction_of_what_the_box_has_only_repeated():
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150, 80)), [True] * 3)
    session.add(Correction(1, box=(144 / WIDTH, 74 / HEIGHT, 36 / WIDTH, 36 / HEIGHT), object_id=2, start=1, end=1))
    session.add(remove(0, 162, 92))
    assert list_frames_with(session, thing) == []


def test_what_a_click_has_taken_by_mistake_comes_back_in_its_own_frame_too():
    box = MovingBox(BLUE, (40, 40), lambda n: (150 + 3 * n, 80))
    session, thing = open_session(box, [True] * 5)
    session.add(remove(2, 176, 100))
    assert list_frames_with(session, thing) == []
    session.add(Correction(0, add=((160 / WIDTH, 90 / HEIGHT),)))
    assert all(mask[pixels].mean() > 0.9 for mask, pixels in zip(session.masks(), thing, strict=True))
    assert not session.mask(2)[100, 176]
    frames = [frame for frame, _ in render_boxes([BODY, box], 5)]
    alpha = [frame.alpha_values() for frame in read_results(frames, session.results, VideoOptions())]
    assert alpha[2][thing[2]].mean() > 200


def test_a_click_that_undoes_another_leaves_no_gap_where_the_tracker_misses_the_thing(color_sam):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150 + 6 * n, 80)), [True] * 7)
    session.add(remove(6, 198, 92))
    assert list_frames_with(session, thing) == []
    session.add(Correction(0, add=((162 / WIDTH, 92 / HEIGHT),)))
    make_blind(color_sam, {2, 4})
    assert list_frames_with(session, thing) == [*range(7)]


def test_a_thing_that_comes_in_front_of_an_erased_one_stays():
    speck, passing = MovingBox(BLUE, (24, 24), lambda n: (200, 80)), MovingBox(RED, (60, 60), lambda n: (180, 60))
    passing.position = lambda n: (180, 60) if n == 2 else None
    frames, truth = zip(*render_boxes([BODY, speck, passing], 5), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each > 0) for each in truth]))
    session.add(remove(0, 212, 92))
    np.testing.assert_array_equal(list(session.masks()), np.isin(truth, (1, 3)))


@pytest.mark.parametrize(("first_x", "left"), [(162, []), (None, [0, 1, 2])], ids=["two marks", "one mark"])
def test_a_second_mark_of_a_flaw_mends_all_frames_between_both(first_x, left):
    has_flaw = [n < 3 or n > 13 for n in range(16)]
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150 + 3 * n, 80)), has_flaw)
    if first_x:
        session.add(remove(0, first_x, 92, end=0))
    session.add(remove(15, 207, 92))
    assert list_frames_with(session, thing) == left


def test_an_earlier_mark_on_a_twin_at_rest_does_not_draw_the_following_away():
    twin = MovingBox(BLUE, (50, 50), lambda n: (250, 120))
    thing = MovingBox(BLUE, (30, 30), lambda n: (80 + 3 * n, 20))
    frames, truth = zip(*render_boxes([BODY, twin, thing], 6), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each > 0) for each in truth]))
    session.add(Correction(5, brush=Stroke(((275 / WIDTH, 145 / HEIGHT),), 37 / HEIGHT, erase=True)))
    session.add(remove(0, 95, 35))
    assert list_frames_with(session, np.equal(truth, 3)) == []


@pytest.mark.parametrize(("marked_level", "left"), [(200, [1, 2, 3, 4, 5]), (255, [])], ids=["unsure", "as sure"])
def test_a_fair_likeness_is_too_little_where_the_masks_are_much_surer_than_at_the_mark(color_sam, marked_level, left):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (130 + 14 * n, 80)), [True] * 6)
    values = np.where(thing[0], np.uint8(marked_level), session.results.maps[0])
    session.results.store_frame(0, values, None, np.uint8(values > 127))
    session.add(Correction(0, brush=Stroke(((142 / WIDTH, 92 / HEIGHT),), 18 / HEIGHT, erase=True)))
    doubt_all_answers(color_sam, max_logit=4)
    assert list_frames_with(session, thing) == left


def test_frames_that_only_lose_a_trace_are_not_listed():
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150, 80)), [True] * 5)
    for position in 3, 4:
        values = np.where(thing[position], np.uint8(30), session.results.maps[position])
        session.results.store_frame(position, values, None, np.uint8(values > 127))
    session.add(remove(0, 162, 92))
    session.finish()
    assert np.array(session.results.maps)[thing].max() <= 1
    assert session.list_changed_frames(1) == [(0, 2)]


def test_a_frame_with_a_painted_mask_gets_a_later_correction_of_another_place():
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (150, 80)), [True] * 4)
    painted = session.mask(2)
    painted[30:50, 80:100] = True
    session.add(Correction(2, mask=dict(encode_rle(painted.view(np.uint8))), start=2, end=2))
    session.add(remove(0, 162, 92))
    assert list_frames_with(session, thing) == []
    assert session.mask(2)[30:50, 80:100].all()


def test_background_that_was_added_beside_an_object_does_not_stay_behind_it(color_sam):
    body, wall = MovingBox(RED, (60, 100), lambda n: (100 - 25 * n, 40)), MovingBox(BLUE, (20, 50), lambda n: (160, 60))
    frames, truth = zip(*render_boxes([body, wall], 3), strict=True)
    session = Session([frame.image for frame in frames], store_labels([np.uint8(each == 1) for each in truth]))
    doubt_all_answers(color_sam)
    session.click(0, 170, 85)
    assert list_frames_with(session, np.equal(truth, 2)) == [0]


def test_a_flaw_that_is_never_recognized_again_changes_no_other_frame(color_sam):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (130 + 6 * n, 80)), [True] * 6)
    doubt_all_answers(color_sam)
    session.add(remove(0, 142, 92))
    assert list_frames_with(session, thing) == [1, 2, 3, 4, 5]


@pytest.mark.parametrize(("end", "left"), [(None, [1, 2]), (2, [])], ids=["no range", "range"])
def test_the_last_frames_of_a_flaw_stay_if_they_are_guesses_unless_the_user_includes_them(color_sam, end, left):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (130 + 6 * n, 80)), [True, True, True, False])
    doubt_all_answers(color_sam)
    session.add(remove(0, 142, 92, end=end))
    assert list_frames_with(session, thing) == left


def test_a_flaw_that_was_gone_comes_back_only_if_it_is_recognized(color_sam):
    session, thing = open_session(MovingBox(BLUE, (24, 24), lambda n: (130 + 6 * n, 80)), [True, False, True])
    doubt_all_answers(color_sam)
    session.add(remove(0, 142, 92))
    assert list_frames_with(session, thing) == [2]


@pytest.mark.parametrize(("level", "lasts"), [(20, False), (70, True)], ids=["traces", "visible specks"])
def test_only_visible_specks_at_its_place_prolong_a_flaw(level, lasts):
    frames, labels = zip(*render_boxes([BODY], 10), strict=True)
    images = [frame.image.copy() for frame in frames]
    for position, image in enumerate(images):
        image[:, 140:] = (120, 200)[position % 2] if position else 30  # no later frame shows the marked picture
    session = Session(images, store_labels(labels))
    for position in range(10):
        values = session.results.maps[position].copy()
        values[40 + 10 * position :][:3, 190:193] = level if position else 70
        session.results.store_frame(position, values, None, np.uint8(values > 127))
    session.add(Correction(0, brush=Stroke(((190 / WIDTH, 0.2), (190 / WIDTH, 0.8)), 25 / HEIGHT, True)))
    session.finish()
    is_clean = [values[:, 150:230].max() <= 1 for values in session.results.maps]
    assert all(is_clean[:5])
    assert is_clean[9] == lasts
