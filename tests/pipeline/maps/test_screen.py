"""An even green or blue screen decides the pixels about which the networks are unsure, and no other background does."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, ColorBackend

from isomer.media import Frame
from isomer.objects.frame_maps import FrameMaps
from isomer.options import VideoOptions
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.screen import key_screen
from isomer.pipeline.stream import Stream

GREEN, BLUE, SKIN = (40, 180, 70), (50, 120, 240), (220, 170, 140)
BODY, GAP, ARM = np.s_[30:180, 120:200], np.s_[110:180, 156:164], np.s_[60:70, 200:235]


def draw(background):
    """Return a figure, and a map that is unsure and wrong about its arm and the gap between its legs."""
    image = np.broadcast_to(np.uint8(background), (180, 320, 3)).copy()
    behind, values = image.copy(), np.zeros((180, 320), np.uint8)
    image[BODY] = image[ARM] = SKIN
    image[GAP], values[BODY] = behind[GAP], 255
    values[108:180, 154:166], values[56:74, 200:240] = 160, 100
    return image, cv2.blur(values, (3, 3))


def key(image, values, main_values=None, **fields):
    return key_screen(
        FrameMaps(Frame(0, image, 0, ""), values, values if main_values is None else main_values, **fields)
    )


@pytest.mark.parametrize("color", [GREEN, BLUE])
def test_a_gap_opens_and_a_limb_is_found_also_in_uneven_light(color):
    image, values = draw(np.linspace(0.75, 1, 320)[:, None] * color)
    maps = key(image, values)
    assert np.count_nonzero((maps.values > 127) != (image == SKIN).all(2)) <= 8  # the corners are round
    assert np.array_equal(maps.main_values, maps.values)


def test_gray_clothes_before_a_dull_screen_get_no_holes():
    image, values = draw((85, 155, 80))
    shirt = np.s_[50:100, 130:190]
    image[shirt], values[shirt] = (110, 125, 115), 160
    assert key(image, values).values[shirt].min() >= 160


@pytest.mark.parametrize("color", [GREEN, BLUE])
def test_a_shirt_of_the_screens_color_gets_no_holes(color):
    image, values = draw(color)
    shirt = np.s_[50:70, 130:190]
    image[shirt], values[shirt] = color, 205
    assert (key(image, values).values[shirt] == 205).all()


@pytest.mark.parametrize("color", [GREEN, BLUE])
@pytest.mark.parametrize("tape", [(240, 120, 30), (255, 255, 255), (0, 0, 0)])
def test_tape_that_touches_the_object_stays_background(color, tape):
    image, values = draw(color)
    marker = np.s_[80:96, 103:119]
    image[80:96, 103:120], values[marker] = tape, 40
    assert (key(image, values).values[marker] == 40).all()


@pytest.mark.parametrize("background", ["wall", "lawn"])
def test_a_white_wall_and_a_lawn_are_no_screens(background):
    lawn = np.random.default_rng(0).uniform(0.5, 1.3, (180, 320, 1)) * GREEN
    image, values = draw({"wall": (235, 235, 230), "lawn": lawn}[background])
    assert np.array_equal(key(image, values).values, values)


def test_no_color_takes_anything_from_what_is_hidden():
    class Unsure(ColorBackend):
        def start(self, frames, flows):
            is_red = frames[..., 0] > 150
            maps = np.where(is_red, 1, 0.65 * is_red.any(1, keepdims=True)).astype(np.float32)  # and green trousers
            return lambda: maps

    image = np.full((180, 320, 3), GREEN, np.uint8)
    image[20:90, 120:200] = RED
    frames = [Frame(index, image, index / 24, "") for index in range(2)]
    stream = Stream(VideoOptions(backend=Unsure(), tracking=0, detail=0, edges="map"))
    for hides in False, True:
        segmented = stream.segment(frames, task=MapTask(is_for_hiding=hides))
        assert [frame.mask()[110, 160] for frame in segmented] == [hides] * 2


def test_a_shadow_is_not_added():
    image, values = draw(GREEN)
    shadow = np.s_[100:150, 95:118]
    image[shadow], values[shadow] = 0.6 * np.array(GREEN), 100
    assert key(image, values).values[shadow].max() < 128


def test_a_bystander_stays_one_and_a_found_limb_belongs_to_its_owner():
    image, main = draw(GREEN)
    other, values = np.s_[120:170, 100:119], main.copy()
    image[other], values[other] = (200, 40, 40), 255
    maps = key(image, values, main, owners=np.where(main > 0, 2, 1).astype(np.uint8))
    assert not (maps.main_values[other] > 127).any()
    assert (maps.to_labels(0.5)[ARM] == 2).all()
