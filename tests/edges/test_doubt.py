"""A patch of which the map is unsure stays if it has the object's colors."""

import cv2
import numpy as np
import pytest

from isomer.edges.doubt import settle_doubt
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.media import Frame

SHIRT, WALL = (235, 235, 240), (30, 35, 70)
BODY, PATCH = np.s_[100:360, 200:380], np.s_[100:170, 380:440]


def draw(patch_color, patch=PATCH, level=90):
    image, values = np.full((360, 640, 3), WALL, np.uint8), np.zeros((360, 640), np.uint8)
    image[BODY], values[BODY] = SHIRT, 255
    image[patch], values[patch] = patch_color, level
    return image, values


@pytest.mark.parametrize(
    ("color", "is_generous", "stays"),
    [(SHIRT, False, True), (WALL, False, False), (SHIRT, True, False)],
    ids=["a shoulder", "the wall", "no guess in hiding"],
)
def test_an_unsure_patch_is_in_the_cutout_only_with_the_colors_of_the_object(color, is_generous, stays):
    image, values = draw(color)
    refine = EdgeRefiner("refined").start_video(is_generous=is_generous)
    mask = refine(Frame(0, image, 0, ""), cv2.blur(values, (3, 3)), np.uint8([[0]])).mask()
    assert mask[110:160, 400:430].mean() == stays


@pytest.mark.parametrize(
    ("color", "patch", "level"),
    [(SHIRT, PATCH, 10), (SHIRT, np.s_[100:300, 380:388], 90), (WALL, PATCH, 160)],
    ids=["sure background", "a soft outline", "colors never count against a patch"],
)
def test_the_rest_of_a_map_stays_as_it_is(color, patch, level):
    image, values = draw(color, patch, level)
    assert np.abs(settle_doubt(values, image, diagonal=734).astype(int) - values)[:, 382:].max() == 0


def test_a_patch_that_grows_gains_little_by_little():
    drawn = (draw(SHIRT, np.s_[100 : 100 + side, 380 : 380 + side]) for side in range(8, 30))
    levels = [int(settle_doubt(values, image, diagonal=734)[104, 384]) for image, values in drawn]
    assert levels[0] == 90
    assert levels[-1] > 160
    assert np.diff(levels).max() < 20
