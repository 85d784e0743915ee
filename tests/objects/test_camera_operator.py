"""The path of the viewport: it rests, looks ahead, accelerates gently and keeps heads."""

import cv2
import numpy as np
import pytest

from isomer.objects.camera_operator import MAX_ACCELERATION, plan_path

WIDTH, HEIGHT, VIEW = 320, 180, 100


def draw_person(x, lean=0, arm=0, scale=1.0, top=30):
    """Return a mask with shoulders around x, a head that leans aside, and an arm that is stretched out."""
    mask, radius = np.zeros((HEIGHT, WIDTH), np.uint8), round(12 * scale)
    cv2.circle(mask, (round(x + lean), top + radius), radius, 1, -1)
    cv2.rectangle(mask, (round(x - 2 * radius), top + 2 * radius - 2), (round(x + 2 * radius), HEIGHT), 1, -1)
    cv2.line(mask, (round(x), top + 4 * radius), (round(x + arm), top + 3 * radius), 1, radius // 2)
    return mask > 0


def plan(masks, fps=25.0):
    """Return the left edge of the viewport in each frame, in pixels."""
    times = {position: position / fps for position in range(len(masks))}
    return plan_path(masks.__getitem__, times, WIDTH / HEIGHT, WIDTH / VIEW, 0) * (WIDTH - VIEW)


@pytest.mark.parametrize("scale", [1, 2.5], ids=["whole", "wider than the viewport"])
def test_it_does_not_move_for_somebody_who_only_talks(scale):
    sway = 6 * np.sin(np.arange(500) / 20)
    left = plan([draw_person(200 + x, lean=x / 2, arm=70 * np.sin(n / 9), scale=scale) for n, x in enumerate(sway)])
    assert np.ptp(left) == 0
    assert left[0] + VIEW / 2 == pytest.approx(200, abs=6)


@pytest.mark.parametrize("fps", [12, 60])
def test_it_follows_a_walk_ahead_of_time_and_rests_before_and_after(fps):
    times = np.arange(9 * fps) / fps
    places = np.interp(times, [4, 5], [60, 260])
    left = plan([draw_person(x) for x in places], fps)
    assert (left <= places - 12).all()
    assert (places + 12 <= left + VIEW).all()
    assert np.ptp(left[times < 2]) == np.ptp(left[times > 7]) == 0
    assert left[4 * fps] > left[0] + 1  # it has started, because it could not keep up otherwise


@pytest.mark.parametrize("seed", range(4))
def test_no_object_makes_it_jerk_or_leave_the_picture(seed):
    random = np.random.default_rng(seed)
    places = np.repeat(random.uniform(-60, WIDTH + 60, 20), random.integers(1, 30, 20))
    left = plan([draw_person(x) for x in places])
    assert np.ptp(left) > VIEW / 2
    assert -1e-9 <= left.min() <= left.max() <= WIDTH - VIEW + 1e-9
    assert MAX_ACCELERATION <= 3
    assert np.abs(np.diff(left, 2)).max() * 25**2 <= MAX_ACCELERATION * VIEW * 1.01


def test_it_keeps_a_head_that_is_far_from_the_middle_of_its_body():
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    cv2.rectangle(mask, (40, 90), (260, 140), 1, -1)
    cv2.circle(mask, (260, 75), 22, 1, -1)
    [left] = set(plan([mask > 0] * 10))
    assert left <= 260 - 22 < 260 + 22 <= left + VIEW


def test_it_prefers_a_small_object_to_legs_without_a_head():
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    mask[:140, 40:90] = 1
    cv2.circle(mask, (230, 120), 20, 1, -1)
    [left] = set(plan([mask > 0] * 10))
    assert left <= 210 < 250 <= left + VIEW


def test_it_keeps_a_head_on_a_neck_below_a_wing():
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    cv2.ellipse(mask, (190, 110), (60, 22), 0, 0, 360, 1, -1)
    cv2.line(mask, (170, 110), (170, 40), 1, 24)
    cv2.line(mask, (110, 100), (150, 110), 1, 6)
    cv2.circle(mask, (110, 100), 14, 1, -1)
    [left] = set(plan([mask > 0] * 10))
    assert left <= 110 - 14


def test_it_rests_on_a_round_head_while_wings_beat_above_and_behind_it():
    def draw(angle):
        mask = np.zeros((HEIGHT, WIDTH), np.uint8)
        cv2.ellipse(mask, (180, 100), (40, 18), 0, 0, 360, 1, -1)
        cv2.line(mask, (105, 90), (150, 100), 1, 8)
        cv2.circle(mask, (105, 90), 12, 1, -1)
        tip = round(200 + 60 * np.cos(angle) ** 2), round(100 - 70 * np.sin(angle))
        return cv2.fillPoly(mask, [np.array([(165, 100), tip, (205, 100)])], 1) > 0

    [left] = set(plan([draw(n / 4) for n in range(100)]))
    assert 105 - 50 <= left <= 105 - 12


def test_it_stays_with_one_of_two_who_do_not_fit():
    masks = [draw_person(100, scale=1.5 + 0.1 * np.sin(n / 15)) | draw_person(200, scale=1.5) for n in range(200)]
    [left] = set(plan(masks))
    assert min(abs(left + VIEW / 2 - x) for x in (100, 200)) < VIEW / 2 - 18


def test_it_waits_where_an_object_was_and_shows_the_middle_without_one():
    empty = np.zeros((HEIGHT, WIDTH), bool)
    assert np.ptp(plan([empty] * 30 + [draw_person(60)] * 30 + [empty] * 30)) == 0
    assert plan([empty] * 5) == pytest.approx((WIDTH - VIEW) / 2, abs=2)
    assert plan([draw_person(260)])[0] == pytest.approx(210, abs=3)


def test_a_wide_viewport_shows_the_head_with_room_above_it():
    path = plan_path(lambda _: draw_person(160, top=40), {0: 0, 1: 0.04}, WIDTH / HEIGHT, 3, 1)
    assert 25 <= path[0] * (HEIGHT - HEIGHT / 3) <= 38


def test_a_wide_viewport_prefers_a_small_head_to_a_thick_body():
    mask = np.zeros((320, 180), np.uint8)
    cv2.rectangle(mask, (35, 100), (145, 320), 1, -1)
    cv2.circle(mask, (90, 80), 22, 1, -1)
    top = plan_path(lambda _: mask > 0, {0: 0, 1: 0.04}, 180 / 320, 3.2, 1)[0] * 220
    assert top <= 80 - 22 < 80 + 22 <= top + 100
