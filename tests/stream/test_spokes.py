"""A wheel with sharp spokes keeps them and loses the road between them. Nothing else gets holes."""

import cv2
import numpy as np
import pytest

from isomer.media import Frame
from isomer.networks.detector import Detection
from isomer.stream.frame_maps import FrameMaps
from isomer.stream.spoked_wheels import add_spokes


def lace(turn, count=28):
    """Return the spokes of a wheel around 0, which leave its hub at a tangent, to the left and the right in turn."""
    angles = turn + 2 * np.pi * np.arange(count) / count
    points = (r * np.exp(1j * (angles + lead * (-1) ** np.arange(count))) for r, lead in ((10, 1), (80, 0)))
    return list(zip(*(np.c_[point.real, point.imag] for point in points), strict=True))


def draw_wheel(index, lines, is_filled=True, behind=None):
    """Return the maps of a rolling wheel with a red fork, and the masks of its dark lines, its road and the rest."""
    hub, image = np.array([140 + 2 * index, 96]), np.random.default_rng(0).integers(140, 156, (192, 320, 3), np.uint8)
    solid, fork, drawn, inside = np.zeros((4, 192, 320), np.uint8)
    for start, end in lines:
        cv2.line(drawn, *np.rint([hub + start, hub + end]).astype(int).tolist(), 255, 1, cv2.LINE_AA)
    cv2.circle(solid, hub.tolist(), 80, 255, 8)
    cv2.circle(solid, hub.tolist(), 12, 255, cv2.FILLED)
    cv2.circle(inside, hub.tolist(), 80, 255, cv2.FILLED)
    cv2.line(fork, hub.tolist(), (hub - (30, 95)).tolist(), 255, 9)
    if behind:
        image[inside > 0] = behind
    image = cv2.subtract(image, cv2.merge([np.maximum(drawn, solid) // 2] * 3))
    image[fork > 0] = 200, 30, 30
    solid |= fork
    values, is_open = solid | inside if is_filled else solid, (inside > 0) & (solid == 0)
    road = is_open & (cv2.dilate(drawn | solid, np.ones((3, 3), np.uint8)) == 0)
    return FrameMaps(Frame(index, image, 0.0, ""), values, values), is_open & (drawn > 127), road, solid > 0


def run(scenes, name="bicycle"):
    detections = [Detection((0.1, 0.0, 0.8, 1.0), {name: 1.0})]
    return [maps.main_values > 127 for maps in add_spokes([scene[0] for scene in scenes], lambda _: detections)]


def is_unchanged(scenes, name="bicycle"):
    return np.array_equal(run(scenes, name), [scene[0].values > 127 for scene in scenes])


@pytest.mark.parametrize("is_filled", [True, False])
def test_spokes_stay_and_the_road_between_them_goes(is_filled):
    scenes = [draw_wheel(n, lace(n / 40), is_filled) for n in range(6)]
    for mask, (_, spokes, road, solid) in zip(run(scenes), scenes, strict=True):
        assert mask[spokes].mean() > 0.6  # they are faint where many meet
        assert mask[road].mean() < 0.03
        assert mask[solid].mean() > 0.97


def test_a_wheel_stays_open_in_a_blurred_frame():
    scenes = [draw_wheel(n, [] if n == 4 else lace(n / 40)) for n in range(8)]
    assert run(scenes)[4][scenes[4][2]].mean() < 0.03


def test_a_wheel_is_not_opened_for_a_moment():
    assert is_unchanged([draw_wheel(n, lace(0) if n < 2 else []) for n in range(8)])


def test_whiskers_and_a_painted_disc_get_no_holes():
    assert is_unchanged([draw_wheel(n, lace(0)) for n in range(5)], "cat")
    assert is_unchanged([draw_wheel(n, lace(0), behind=(250, 220, 40)) for n in range(5)])


@pytest.mark.parametrize(
    "lines",
    [
        [((x, -96), (x + slant, 96)) for x in range(-352, 352, 14) for slant in (-192, 192)],
        [((0, -116), (x, 96)) for x in range(-560, 560, 30)],
        np.random.default_rng(0).uniform((-160, -96), (160, 96), (60, 2, 2)),
    ],
    ids=["a fence", "a floor in perspective", "twigs"],
)
def test_lines_behind_a_wheel_are_no_spokes(lines):
    assert is_unchanged([draw_wheel(n, lines, is_filled=False) for n in range(5)])
