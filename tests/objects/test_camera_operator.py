"""The path of the viewport: it rests, looks ahead, accelerates gently and keeps heads."""

import cv2
import numpy as np
import pytest

from isomer.objects.camera_operator import MAX_ACCELERATION, plan_path

WIDTH, HEIGHT, VIEW = 320, 180, 100
BODY, HEAD = 1, 2  # values in a scene


def draw_person(x, lean=0, arm=0, scale=1.0, top=30):
    """Return a scene with shoulders around x, a head that leans aside, and an arm that is stretched out."""
    scene, radius = np.zeros((HEIGHT, WIDTH), np.uint8), round(12 * scale)
    cv2.rectangle(scene, (round(x - 2 * radius), top + 2 * radius - 2), (round(x + 2 * radius), HEIGHT), BODY, -1)
    cv2.line(scene, (round(x), top + 4 * radius), (round(x + arm), top + 3 * radius), BODY, radius // 2)
    return cv2.circle(scene, (round(x + lean), top + radius), radius, HEAD, -1)


def plan(scenes, fps=25.0, axis=0, view=VIEW, searched=None):
    """Return the left or upper edge of the viewport in each frame, in pixels."""

    def find_heads(number, mask):
        if searched is not None:
            searched.append(number)
        return (scenes[number] == HEAD).astype(np.float32)

    length = scenes[0].shape[1 - axis]
    path = plan_path(lambda number: scenes[number] > 0, find_heads, np.arange(len(scenes)) / fps, length / view, axis)
    return path * (length - view)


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


@pytest.mark.parametrize("x", [45, 255])
def test_it_keeps_a_small_low_head_at_either_end_of_a_thick_body(x):
    scene = cv2.rectangle(np.zeros((HEIGHT, WIDTH), np.uint8), (50, 40), (250, 140), BODY, -1)
    [left] = set(plan([cv2.circle(scene, (x, 130), 12, HEAD, -1)] * 10))
    assert left <= x - 12 < x + 12 <= left + VIEW


def test_it_prefers_a_small_head_to_legs_without_one():
    scene = np.zeros((HEIGHT, WIDTH), np.uint8)
    scene[:140, 40:90] = BODY
    [left] = set(plan([cv2.circle(scene, (230, 120), 10, HEAD, -1)] * 10))
    assert left <= 220 < 240 <= left + VIEW


@pytest.mark.parametrize("width", [30, 70])
def test_it_keeps_all_of_a_moving_thing_that_fits(width):
    places = np.interp(np.arange(150), [50, 100], [20, 230]).astype(int)
    scenes = [cv2.rectangle(np.zeros((HEIGHT, WIDTH), np.uint8), (x, 60), (x + width, 120), BODY, -1) for x in places]
    left = plan(scenes)
    assert (left <= places).all()
    assert (places + width <= left + VIEW).all()


def test_heads_are_sought_only_in_a_large_object_that_has_changed():
    searched = []
    plan([draw_person(x, scale=0.8) for x in range(50, 100)], searched=searched)
    assert not searched
    plan([draw_person(100, scale=2)] * 50 + [draw_person(150, scale=2)] * 50, searched=searched)
    assert len(searched) == 2


def test_it_stays_with_one_of_two_who_do_not_fit():
    scenes = [draw_person(100, scale=1.5 + 0.1 * np.sin(n / 15)) | draw_person(200, scale=1.5) for n in range(200)]
    [left] = set(plan(scenes))
    assert min(abs(left + VIEW / 2 - x) for x in (100, 200)) < VIEW / 2 - 18


def test_it_waits_where_an_object_was_and_shows_the_middle_without_one():
    empty = np.zeros((HEIGHT, WIDTH), np.uint8)
    assert np.ptp(plan([empty] * 30 + [draw_person(60)] * 30 + [empty] * 30)) == 0
    assert plan([empty] * 5) == pytest.approx((WIDTH - VIEW) / 2, abs=2)
    assert plan([draw_person(260)])[0] == pytest.approx(210, abs=3)


def test_a_wide_viewport_shows_the_head_with_room_above_it():
    [top] = plan([draw_person(160, top=40)], axis=1, view=60)
    assert 22 <= top <= 38
