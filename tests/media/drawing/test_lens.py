"""The background `lens`, and `defocus`."""

from fractions import Fraction
from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.media import Frame, RenderOptions, SegmentedFrame
from isomer.media.drawing.background import Canvas, open_background
from isomer.media.drawing.rendering import render_composite, render_composite16, render_planes
from isomer.media.images.color import ColorSpace, Image16, light_curve
from isomer.media.images.decoded import YUVImage
from isomer.media.images.files import write_image
from isomer.media.images.yuv import Coding, to_planes
from isomer.options import VideoOptions

SHAPE = 120, 160
NOBODY = np.zeros(SHAPE, np.float32)


def segment(image: Any, alpha: NDArray[np.float32] = NOBODY, time: float = 0.0) -> SegmentedFrame:
    return SegmentedFrame.from_frame(Frame(0, image, time, ""), alpha, alpha=alpha)


def choose(**options: Any) -> RenderOptions:
    return RenderOptions.from_options(VideoOptions(**options))


def draw_lamp() -> NDArray[np.uint8]:
    image = np.zeros((*SHAPE, 3), np.uint8)
    image[59:62, 79:82] = 255
    return image


def draw_room() -> NDArray[np.uint8]:
    colors = np.random.default_rng(0).integers(30, 220, (6, 8, 3), np.uint8)
    return np.asarray(cv2.resize(colors, SHAPE[::-1], interpolation=cv2.INTER_NEAREST), np.uint8)


def test_a_lamp_becomes_an_even_disc() -> None:
    result = render_composite(segment(draw_lamp()), choose(background="lens:10"))[..., 0]
    distance = np.hypot(*np.mgrid[-60:60, -80:80])
    assert result[distance < 8].min() > 0.9 * result.max() > 60
    assert result[distance > 13].max() <= 2


def test_the_disc_is_round_on_the_screen_if_pixels_are_wide() -> None:
    lens = open_background("lens:12", "cover", Canvas(aspect=Fraction(2)))
    result = lens.render(draw_lamp(), 0.0, np.zeros(SHAPE, np.uint8))
    assert result is not None
    _, _, width, height = cv2.boundingRect((result[..., 0] > result.max() // 2).view(np.uint8))
    assert 2 * width == pytest.approx(height, abs=4)


@pytest.mark.parametrize("transfer", [1, 16, 18], ids=["SDR", "PQ", "HLG"])
def test_light_is_averaged_not_its_codes(transfer: int) -> None:
    stripes = np.full((*SHAPE, 3), 10_000, np.uint16)
    stripes[:, ::2] = 50_000
    frame = segment(draw_room()).replace(load_image16=lambda: Image16(stripes, ColorSpace(transfer=transfer)))
    result = render_composite16(frame, choose(background="lens:10"))
    light = light_curve(transfer)
    assert light[result] == pytest.approx(light[stripes].mean(), rel=0.02)


@pytest.mark.parametrize("level", [0, 1, 20, 128, 240, 254, 255])
def test_an_even_wall_keeps_its_color(level: int) -> None:
    wall = np.full((*SHAPE, 3), (level, 90, 255 - level), np.uint8)
    assert np.array_equal(render_composite(segment(wall), choose(background="lens:7")), wall)


@pytest.mark.parametrize("softness", [0.5, 5])
@pytest.mark.parametrize("background", ["lens", "lens:4", "lens:30"])
def test_the_object_does_not_bleed_into_the_room(background: str, softness: float) -> None:
    """A bright object before an even wall looks as it did, also where its edge is wider than the blur."""
    disc = cv2.circle(NOBODY.copy(), (80, 60), 30, 1, cv2.FILLED)
    alpha = np.asarray(cv2.GaussianBlur(disc, (0, 0), softness), np.float32).clip(0, 1)
    image = np.rint(alpha[..., None] * (255, 240, 40) + (1 - alpha[..., None]) * (60, 70, 120)).astype(np.uint8)
    result = render_composite(segment(image, alpha), choose(background=background))
    assert np.abs(result.astype(int) - image).max() <= 12
    assert np.array_equal(result[alpha == 1], image[alpha == 1])


@pytest.mark.parametrize(("radius", "scale"), [(8, 1), (1, 1), (2, 4), (4, 4), (8, 4)])
def test_planes_show_the_same_as_rgb(radius: int, scale: int) -> None:
    room = np.maximum(draw_room(), draw_lamp()).repeat(scale, 0).repeat(scale, 1)
    frame = segment(YUVImage(to_planes(room), Coding()), np.zeros(room.shape[:2], np.float32))
    options = choose(background=f"lens:{radius}")
    expected = to_planes(np.asarray(render_composite(frame, options), np.uint8))
    for plane, other in zip(render_planes(render_composite, frame, options), expected, strict=True):
        assert np.abs(plane.astype(int) - other).mean() < 1.5


def test_defocus_is_the_lens_on_each_picture_of_a_new_background(tmp_path: Path) -> None:
    pictures = [draw_lamp(), draw_room()]
    for index, picture in enumerate(pictures):
        write_image(tmp_path / f"{index}.png", picture)
    options = choose(background=tmp_path, defocus=9, fps=1)
    for time, picture in enumerate(pictures):
        expected = render_composite(segment(picture), choose(background="lens:9"))
        assert np.array_equal(render_composite(segment(picture * 0, time=time), options), expected)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"background": "lens:0"}, "its radius must be 1 to 1000"),
        ({"background": "lens:x"}, "its radius must be 1 to 1000"),
        ({"background": "lens", "invert": True}, "too weak to hide"),
        ({"background": "Lens:900", "invert": True, "keep": ["all"]}, "too weak to hide"),
        ({"defocus": 8}, "defocus=8: needs an image or a video"),
        ({"defocus": 8, "background": "blur"}, "use background=lens"),
        ({"defocus": -1}, "must be 0 to 1000 pixels"),
        ({"defocus": float("nan")}, "must be 0 to 1000 pixels"),
    ],
)
def test_a_bad_value_is_refused(options: dict[str, Any], message: str) -> None:
    with pytest.raises(ArgumentError, match=message):
        choose(**options)
