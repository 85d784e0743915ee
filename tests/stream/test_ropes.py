"""Lines that move with an object are added to its maps; those of the backdrop and on the ground are not."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes

from isomer.masks import probability_to_uint8
from isomer.media import Frame
from isomer.stream.frame_maps import FrameMaps
from isomer.stream.ropes import add_ropes

HUB = 160, 96


def draw_scene(find_line, length=24):
    """Return the maps of a walking box, and the masks of a white line whose ends are a function of the position."""
    maps, lines = [], []
    for frame, _ in render_boxes([MovingBox(RED, (50, 70), lambda n: (130 + 3 * n, 90))], length):
        line, values = np.zeros(frame.image.shape[:2], np.uint8), probability_to_uint8(frame.probability)
        if ends := find_line(frame.index):
            cv2.line(line, *ends, 1, 2)
        lines.append((line > 0) & (values == 0))
        image = np.where(lines[-1][..., None], np.uint8(255), frame.image)
        maps.append(FrameMaps(frame.replace(image=image), values, values, owners=np.full((96, 160), 1, np.uint8)))
    return maps, lines


def rope(n):
    return (135 + 3 * n, 100), (70 + 3 * n, 20)


def test_a_rope_is_in_every_frame_and_nothing_else_changes():
    maps, lines = draw_scene(rope)
    for before, after, line in zip(maps, add_ropes(maps), lines, strict=True):
        added = after.main_values > before.main_values
        assert added[line].mean() > 0.7
        assert cv2.dilate(line.view(np.uint8), np.ones((5, 5), np.uint8))[added].all()


@pytest.mark.parametrize(
    "find_line",
    [
        lambda n: ((170, 100), (105, 20)),
        lambda n: ((135 + 3 * n, 156), (40 + 3 * n, 180)),
        lambda n: rope(n) if n in (9, 10) else None,
    ],
    ids=["at rest", "on the ground", "brief"],
)
def test_other_lines_are_left_out(find_line):
    maps, _ = draw_scene(find_line)
    assert all(np.array_equal(a.values, b.values) for a, b in zip(maps, add_ropes(maps), strict=True))


def test_a_rope_that_comes_late_is_there_from_its_first_frame():
    maps, lines = draw_scene(lambda n: rope(n) if n >= 17 else None, 30)
    added = [after.values > before.values for before, after in zip(maps, add_ropes(maps), strict=True)]
    assert not np.any(added[:17])
    assert all(mask[line].mean() > 0.7 for mask, line in zip(added[17:], lines[17:], strict=True))


def test_the_frames_after_a_restart_do_not_depend_on_those_before():
    maps, _ = draw_scene(lambda n: rope(n) if n < 14 else None)
    whole, shard = (
        list(add_ropes([*maps[:12], maps[12]._replace(is_restart=True), *maps[13:]])),
        list(add_ropes(maps[12:])),
    )
    assert all(np.array_equal(a.values, b.values) for a, b in zip(whole[12:], shard, strict=True))
    assert list(add_ropes(maps))[12].values.sum() > shard[0].values.sum()


def draw_wheel(lines):
    """Return the maps of a wheel whose mask is only its tire and hub, and the mask of some dark lines in it."""
    image = np.random.default_rng(0).integers(150, 166, (192, 320, 3), np.uint8)
    values, drawn, inside = np.zeros((3, 192, 320), np.uint8)
    for start, end in lines:
        cv2.line(drawn, np.rint(start).astype(int).tolist(), np.rint(end).astype(int).tolist(), 255, 1, cv2.LINE_AA)
    cv2.circle(values, HUB, 80, 255, 8)
    cv2.circle(values, HUB, 12, 255, cv2.FILLED)
    cv2.circle(inside, HUB, 80, 1, cv2.FILLED)
    image = cv2.subtract(image, cv2.merge([np.maximum(drawn, values) // 2] * 3))
    return FrameMaps(Frame(0, image, 0.0, ""), values, values), (drawn > 127) & (inside > 0) & (values == 0)


def lace(turn, count=28):
    """Return the spokes of a wheel, which leave its hub at a tangent, to the left and the right in turn."""
    angles = turn + 2 * np.pi * np.arange(count) / count
    points = (r * np.exp(1j * (angles + lead * (-1) ** np.arange(count))) for r, lead in ((10, 1), (80, 0)))
    return zip(*(np.c_[point.real, point.imag] + HUB for point in points), strict=True)


@pytest.mark.parametrize("turn", [0, 0.07, 0.15])
def test_spokes_are_added_and_the_road_between_them_is_not(turn):
    maps, spokes = draw_wheel(lace(turn))
    [after] = add_ropes([maps])
    added = after.main_values > maps.main_values
    assert added[spokes].mean() > 0.6  # near the hub, laced spokes are far from radial
    assert cv2.dilate(spokes.view(np.uint8), np.ones((3, 3), np.uint8))[added].mean() > 0.99


@pytest.mark.parametrize(
    "lines",
    [
        [((x, 0), (x + slant, 192)) for x in range(-192, 512, 14) for slant in (-192, 192)],
        [((160, -20), (x, 192)) for x in range(-400, 720, 30)],
        np.random.default_rng(0).uniform(0, (320, 192), (60, 2, 2)),
    ],
    ids=["a fence", "a floor in perspective", "twigs"],
)
def test_lines_behind_a_wheel_are_no_spokes(lines):
    maps, _ = draw_wheel(lines)
    assert np.array_equal(next(add_ropes([maps])).values, maps.values)
