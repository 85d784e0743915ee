"""Lines that move with an object are added to its maps; those of the backdrop and on the ground are not."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes

from isomer.masks import probability_to_uint8
from isomer.media import Frame
from isomer.objects.frame_maps import FrameMaps
from isomer.pipeline.maps.ropes import add_ropes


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


@pytest.mark.parametrize(("end", "is_kept"), [((40, 100), False), ((70, 20), True)], ids=["along", "across"])
def test_a_line_along_the_way_of_a_fast_backdrop_is_taken_for_its_blur(end, is_kept):
    noise = cv2.GaussianBlur(np.random.default_rng(0).normal(size=(192, 520)).astype(np.float32), (0, 0), 4)
    backdrop = np.uint8(np.clip(110 + 25 * noise / noise.std(), 0, 200))
    values, maps = np.zeros((192, 320), np.uint8), []
    values[90:160, 130:180] = 255
    for n in range(16):
        image, shift = cv2.cvtColor(backdrop[:, 8 * n : 8 * n + 320], cv2.COLOR_GRAY2RGB), 3 * n - 20
        cv2.line(image, (135, 120 + shift), (end[0], end[1] + 20 + shift), (255, 255, 255), 2)
        image[values > 0] = RED
        maps.append(FrameMaps(Frame(n, image, n / 24, ""), values, values))
    assert any((after.values > values).any() for after in add_ropes(maps)) == is_kept


def test_a_rope_that_comes_late_is_there_from_its_first_frame():
    maps, lines = draw_scene(lambda n: rope(n) if n >= 17 else None, 30)
    added = [after.values > before.values for before, after in zip(maps, add_ropes(maps), strict=True)]
    assert not np.any(added[:17])
    assert all(mask[line].mean() > 0.7 for mask, line in zip(added[17:], lines[17:], strict=True))


def test_the_frames_after_a_cut_do_not_depend_on_those_before():
    maps, _ = draw_scene(lambda n: rope(n) if n < 14 else None)
    whole, shard = (
        list(add_ropes([*maps[:12], maps[12]._replace(starts_shot=True), *maps[13:]])),
        list(add_ropes(maps[12:], 12)),
    )
    assert all(np.array_equal(a.values, b.values) for a, b in zip(whole[12:], shard, strict=True))
    assert list(add_ropes(maps))[12].values.sum() > shard[0].values.sum()
