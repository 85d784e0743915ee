"""Streaks and specks go, and what was found stays."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes
from stand_ins.networks import use_graph

from isomer import segment_video
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.edges.specks import cut_streaks, remove_specks
from isomer.media import Frame
from isomer.media.images.files import read_image, write_image

BODY = np.s_[60:300, 100:200]


def draw_body(*parts: tuple[tuple[slice, slice], int], level: int = 255) -> np.ndarray:
    values = np.zeros((361, 641), np.uint8)
    for window, part_level in (BODY, level), *parts:
        values[window] = part_level
    return values


@pytest.mark.parametrize("cell", [1, 3])
@pytest.mark.parametrize(
    ("window", "in_map", "in_alpha", "stays"),
    [
        pytest.param(np.s_[120:123, 240:246], 0, 255, False, id="invented by the network"),
        pytest.param(np.s_[120:123, 240:246], 170, 170, False, id="a crumb of the flow"),
        pytest.param(np.s_[358:, 638:], 170, 170, False, id="a crumb in the corner"),
        pytest.param(np.s_[120:123, 240:246], 250, 110, True, id="a blurred ball that the tracker is sure of"),
        pytest.param(np.s_[120:123, 240:246], 210, 250, True, id="a ball that the picture confirms"),
        pytest.param(np.s_[120:124, 240:246], 150, 250, False, id="a glint that the tracker doubts"),
        pytest.param(np.s_[280:292, 220:232], 150, 150, True, id="an unsure paw behind a post"),
        pytest.param(np.s_[120:122, 200:260], 0, 90, True, id="a strand of hair"),
    ],
)
def test_a_region_stays_only_if_it_was_found_or_is_connected(window, in_map, in_alpha, stays, cell) -> None:
    alpha, expected = (
        draw_body((window, level)).repeat(cell, 0).repeat(cell, 1)[:-1, :-1] for level in (in_alpha, in_alpha * stays)
    )
    remove_specks(alpha, draw_body((window, in_map)), cell)
    np.testing.assert_array_equal(alpha, expected)


def test_a_speck_takes_its_faint_rim_along_and_nothing_of_the_object_beside_it() -> None:
    alpha = draw_body((np.s_[119:124, 200:205], 30), (np.s_[120:123, 201:204], 200))
    remove_specks(alpha, draw_body(), 1)
    np.testing.assert_array_equal(alpha, draw_body())


def test_an_object_that_is_small_and_unsure_all_over_stays() -> None:
    bird, crumb = (np.s_[120:123, 240:246], 160), (np.s_[20:22, 40:42], 135)
    alpha = draw_body(bird, crumb, level=0)
    remove_specks(alpha, alpha.copy(), 1)
    np.testing.assert_array_equal(alpha, draw_body(bird, level=0))


@pytest.mark.parametrize(("hair", "length"), [(0, 1), (80, 1), (255, 16)])
def test_a_streak_fades_beyond_the_map_and_later_in_sure_hair(hair: int, length: int) -> None:
    rough = draw_body((np.s_[60:300, 200:210], 70), (np.s_[60:300, 210:230], 30))  # a trace, and a glow around it
    alpha = draw_body((np.s_[100:104, 200:300], 255)) * np.float32(1.2 / 255) - np.float32(0.1)
    before, slope = alpha.copy(), np.ones_like(alpha)
    cut_streaks(alpha, slope, rough, np.full_like(rough, hair))
    np.testing.assert_array_equal(alpha[:, :210], before[:, :210])
    assert 0 < alpha[101, 209 + length] < 0.6
    assert alpha[:, 211 + length :].max() <= 0
    assert not slope[:, 211 + length :].any()


@pytest.mark.parametrize("edges", ["refined", "matte"])
def test_a_generous_refiner_keeps_what_others_remove(edges: str) -> None:
    """The network of this test draws the red of the picture."""
    use_graph("edges", lambda inputs: [np.moveaxis(inputs["tiles"][..., :1] * np.float32([1 / 255, 0]), 3, 1)])
    crumb, streak = np.s_[120:123, 212:216], np.s_[200:204, 200:222]
    frame = Frame(0, np.dstack([draw_body((crumb, 170), (streak, 255))] * 3), 0, "")
    values, hair = cv2.blur(draw_body((crumb, 200)), (2, 2)), np.zeros((1, 1), np.uint8)
    usual, generous = (
        EdgeRefiner(edges).start_video(is_generous=is_generous)(frame, values, hair).mask()
        for is_generous in (False, True)
    )
    assert usual[BODY].all()
    assert not usual[:, 208:].any()
    assert generous[crumb].all()
    assert generous[streak].all()


def test_the_lines_of_a_poster_do_not_show_beside_an_object_of_their_color() -> None:
    image = np.full((360, 640, 3), (235, 60, 170), np.uint8)
    for top in range(0, 360, 36):
        cv2.line(image, (0, top), (640, top), (40, 35, 35), 5)
        cv2.putText(image, "Spoken English " * 5, (0, top + 26), cv2.FONT_HERSHEY_DUPLEX, 0.7, (255, 255, 255), 2)
    truth = cv2.circle(np.zeros((360, 640), np.uint8), (320, 180), 110, 255, -1)
    image[truth > 0] = 45, 40, 40
    alpha = EdgeRefiner("refined")(Frame(0, image, 0, ""), cv2.blur(truth, (5, 5)), np.uint8([[0]])).alpha_values()
    assert not alpha[cv2.distanceTransform(~truth, cv2.DIST_L2, 3) > 3].any()


@pytest.mark.heavy
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_cover_has_the_streaks_that_a_cutout_lacks(color_network, tmp_path) -> None:
    """The network of this test fills its tiles, which reach 32 pixels beyond a straight outline."""
    use_graph("edges", lambda inputs: [np.tile(np.float32([1, 0])[:, None, None], (len(inputs["tiles"]), 1, 64, 64))])
    [(frame, _)] = render_boxes([MovingBox(RED, (150, 90), lambda _: (60, 50))], 1)
    for index in range(2):
        write_image(tmp_path / "clip" / f"{index}.png", frame.image)
    segment_video(tmp_path / "clip", tmp_path / "cutout", formats=["mattes"], tracking=0, detail=0)
    options = {"formats": ["composites"], "invert": True, "background": "white", "tracking": 0, "detail": 0}
    segment_video(tmp_path / "clip", tmp_path / "cover", **options)
    matte, composite = (read_image(min((tmp_path / name).rglob("0*.*"))) for name in ("cutout", "cover"))
    assert not matte[158:].any()
    assert composite[168, 100:170].min() > 240
