"""The rim of an object loses the color of an even green or blue screen, and nothing else changes."""

import cv2
import numpy as np
import pytest

from isomer.media.drawing.foreground import cut_out, place_over
from isomer.media.images.decoded import YUVImage
from isomer.media.images.yuv import Coding, to_planes

GREEN, BLUE, GRAY, SKIN = (40, 180, 70), (50, 120, 240), (120, 120, 120), (220, 170, 140)
BODY = np.s_[40:140, 100:220]


def film(color, background, bleed=1.5):
    """Return a rectangle before a background, with blurred chroma as in a video, and its exact alpha."""
    image, alpha = np.broadcast_to(np.uint8(background), (180, 320, 3)).copy(), np.zeros((180, 320), np.uint8)
    image[BODY], alpha[BODY] = color, 255
    channels = cv2.cvtColor(image, cv2.COLOR_RGB2YCrCb)
    channels[..., 1:] = cv2.GaussianBlur(np.ascontiguousarray(channels[..., 1:]), (0, 0), bleed)
    return cv2.cvtColor(channels, cv2.COLOR_YCrCb2RGB), alpha


def measure_color(image):
    """Return the largest difference of two channels in the rectangle, which is 0 for gray."""
    return np.ptp(image[BODY].astype(int), axis=2).max()


@pytest.mark.parametrize("screen", [GREEN, BLUE])
@pytest.mark.parametrize("depth", [np.uint8, np.uint16])
def test_a_gray_object_has_no_colored_rim(screen, depth):
    image, alpha = film(GRAY, screen)
    levels = np.iinfo(depth).max // 255
    (cutout,) = cut_out([image.astype(depth) * depth(levels)], alpha)
    assert measure_color(cutout) / levels < 0.2 * measure_color(image)


@pytest.mark.parametrize("screen", [GREEN, BLUE])
def test_the_planes_of_a_video_lose_the_rim_too_and_stay_as_they_are(screen):
    image, alpha = film(GRAY, screen)
    planes, white = to_planes(image), to_planes(np.full_like(image, 255))
    composite = YUVImage(place_over(planes, alpha, white), Coding()).compute()
    assert measure_color(composite) < 0.2 * measure_color(image)
    assert all(map(np.array_equal, planes, to_planes(image), strict=False))


def test_an_object_keeps_the_green_that_it_has_inside():
    image, alpha = film((20, 90, 40), GREEN, bleed=0.01)
    np.testing.assert_allclose(cut_out([image], alpha)[0][BODY], image[BODY], atol=1)


@pytest.mark.parametrize(
    ("screen", "marked", "is_gap"),
    [
        (GREEN, np.s_[80:95, 160], True),
        (GREEN, np.s_[80:100, 150:170], False),  # a print
        (GREEN, np.s_[40:140, 100:220:5], False),  # stripes
        (BLUE, np.s_[88:92, 158:162], False),  # an eye before the sky
    ],
)
def test_inside_an_object_only_a_narrow_green_gap_loses_its_color(screen, marked, is_gap):
    image, alpha = film(GRAY, screen)
    image[marked] = np.add(screen, GRAY) // 2
    before, after = (np.ptp(x[70:110, 130:190].astype(int), axis=2).max() for x in (image, cut_out([image], alpha)[0]))
    assert after < 0.3 * before if is_gap else after > 0.95 * before


@pytest.mark.parametrize("background", ["orange wall", "green and brown"])
def test_before_other_backgrounds_opaque_pixels_stay(background):
    halves = np.where(np.arange(320)[:, None] < 150, GREEN, (120, 80, 40))
    image, alpha = film(SKIN, (230, 120, 40) if background == "orange wall" else halves)
    assert np.array_equal(cut_out([image], alpha)[0][BODY], image[BODY])
