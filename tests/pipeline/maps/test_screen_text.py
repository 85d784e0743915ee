"""Text on a screen is no object; the picture beside it may have one."""

import cv2
import numpy as np
import pytest
from drawn_objects import RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.masks import iou
from isomer.pipeline.maps.screen_text import find_page

((CAMERA, TRUTH),) = render_boxes([MovingBox(RED, (120, 150), lambda n: (100, 42))], 1)
CORNER = np.s_[260:356, 476:636]


def draw_screen(paper, ink, scale):
    image = np.full((360, 640, 3), paper, np.uint8)
    for y in range(40, 360, round(40 * scale)):
        cv2.putText(image, "for row in table: total", (10, y), cv2.FONT_HERSHEY_SIMPLEX, scale, ink, 2, cv2.LINE_AA)
    image[CORNER] = CAMERA.image[::2, ::2]
    return image


@pytest.mark.parametrize(("paper", "ink", "scale"), [(255, (200, 0, 0), 1.0), (30, (0, 220, 0), 0.6)])
def test_the_speaker_is_the_object_and_the_text_is_not(paper, ink, scale):
    image, truth = draw_screen(paper, ink, scale), np.zeros((360, 640), bool)
    truth[CORNER] = TRUTH[::2, ::2] > 0
    frame, _ = Segmenter(backend=ColorBackend(), tracking=0, detail=0, edges="map")([image, image])
    assert iou(frame.mask(), truth) > 0.9


def test_neither_a_print_on_a_thing_nor_birds_in_a_plain_sky_make_a_page():
    shirt, sky = np.full((2, 360, 640, 3), 255, np.uint8)
    shirt[20:, 180:460] = 40
    shirt[80:280, 220:420] = draw_screen(255, (0, 0, 0), 0.5)[:200, :200]
    for center in np.random.default_rng(0).integers(20, 340, (40, 2)).tolist():
        cv2.circle(sky, center, 4, (0, 0, 0), cv2.FILLED)
    assert find_page(shirt) is None
    assert find_page(sky) is None
