"""An even green or blue screen decides about single pixels, and no other background does."""

import cv2
import numpy as np
import pytest

from isomer.media import Frame
from isomer.stream.frame_maps import FrameMaps
from isomer.stream.screen import key_screen

GREEN, BLUE, SKIN = (40, 180, 70), (50, 120, 240), (220, 170, 140)
BODY, GAP, ARM = np.s_[30:180, 120:200], np.s_[110:180, 156:164], np.s_[60:70, 200:235]


def draw(background):
    """Return a figure, and a map that lacks its arm and the gap between its legs."""
    image = np.broadcast_to(np.uint8(background), (180, 320, 3)).copy()
    behind, values = image.copy(), np.zeros((180, 320), np.uint8)
    image[BODY] = image[ARM] = SKIN
    image[GAP], values[BODY] = behind[GAP], 255
    return image, cv2.blur(values, (5, 5))


def key(image, values, main_values=None, **fields):
    return key_screen(
        FrameMaps(Frame(0, image, 0, ""), values, values if main_values is None else main_values, **fields)
    )


@pytest.mark.parametrize("color", [GREEN, BLUE])
def test_a_gap_opens_and_a_limb_is_found_also_in_uneven_light(color):
    image, values = draw(np.linspace(0.75, 1, 320)[:, None] * color)
    maps = key(image, values)
    assert np.array_equal(maps.values > 127, (image == SKIN).all(2))
    assert np.array_equal(maps.main_values, maps.values)


def test_gray_clothes_before_a_dull_screen_get_no_holes():
    image, values = draw((85, 155, 80))
    shirt = np.s_[50:100, 130:190]
    image[shirt] = 110, 125, 115
    assert key(image, values).values[shirt].min() == 255


@pytest.mark.parametrize(("color", "lit"), [(BLUE, (20, 60, 130)), (GREEN, (20, 100, 40))])
def test_an_object_in_the_light_of_its_background_gets_no_holes(color, lit):
    """Such as a ship on the sea, or a fish in it."""
    image, values = draw(color)
    stripe = np.s_[50:70, 130:190]
    image[BODY], image[stripe] = lit, color
    assert key(image, values).values[stripe].min() == 255


@pytest.mark.parametrize("background", ["wall", "lawn"])
def test_a_white_wall_and_a_lawn_are_no_screens(background):
    lawn = np.random.default_rng(0).uniform(0.5, 1.3, (180, 320, 1)) * GREEN
    image, values = draw({"wall": (235, 235, 230), "lawn": lawn}[background])
    assert np.array_equal(key(image, values).values, values)


def test_a_shadow_a_floor_and_a_thing_apart_stay_background():
    image, values = draw(GREEN)
    others = np.s_[100:150, 95:120], np.s_[172:180, 200:320], np.s_[20:40, 20:40]
    for part, color in zip(others, (0.6 * np.array(GREEN), (90, 60, 40), SKIN), strict=True):
        image[part] = color
    mask = key(image, values).values > 127
    assert [mask[part].any() for part in others] == [False] * 3


def test_a_bystander_stays_one_and_a_found_limb_belongs_to_its_owner():
    image, main = draw(GREEN)
    other, values = np.s_[120:170, 100:120], main.copy()
    image[other], values[other] = (200, 40, 40), 255
    maps = key(image, values, main, owners=np.where(main > 127, 2, 1).astype(np.uint8))
    assert not (maps.main_values[other] > 127).any()
    assert (maps.to_labels(0.5)[ARM] == 2).all()
