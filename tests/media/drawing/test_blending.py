"""`blend` gives an object the light of its new background."""

import colorsys
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.media import Frame, RenderOptions, SegmentedFrame
from isomer.media.convert import convert_masks
from isomer.media.drawing.rendering import render_composite, render_composite16, render_planes
from isomer.media.images.color import ColorSpace, Image16, from_sdr, light_curve, to_sdr
from isomer.media.images.decoded import YUVImage
from isomer.media.images.files import read_image, write_image
from isomer.media.images.yuv import Coding, to_planes
from isomer.options import VideoOptions

SHAPE, CENTER = (96, 128), (48, 64)
OBJECT, INSIDE = np.s_[24:72, 40:88], np.s_[32:64, 48:80]
GRAY = 128, 128, 128


def film(color: Any = GRAY, room: float = 1.0, index: int = 0, starts_shot: bool = False) -> SegmentedFrame:
    """A square of a color in a gray room that goes from dark to bright."""
    image = np.broadcast_to(np.linspace(10, 210, SHAPE[1])[:, None] * room, (*SHAPE, 3)).astype(np.uint8, order="C")
    alpha = np.zeros(SHAPE, np.float32)
    image[OBJECT], alpha[OBJECT] = color, 1
    return SegmentedFrame.from_frame(Frame(index, image, 0.0, ""), alpha, alpha=alpha).replace(starts_shot=starts_shot)


def choose(background: str | Path, blend: float = 100, **options: Any) -> RenderOptions:
    return RenderOptions.from_options(VideoOptions(background=background, blend=blend, **options))


def grade(color: Any, background: str | Path, blend: float = 100) -> NDArray[np.int64]:
    return np.array(render_composite(film(color), choose(background, blend))[CENTER], np.int64)


def test_at_0_the_object_keeps_its_bytes() -> None:
    frame = film((200, 150, 120))
    assert np.array_equal(render_composite(frame, choose("#ffd090", 0))[OBJECT], frame.image[OBJECT])


def test_the_object_follows_the_background_by_the_strength() -> None:
    assert grade(GRAY, "#202020")[1] < grade(GRAY, "#202020", 50)[1] < 128 < grade(GRAY, "#f0f0f0")[1]
    warm, cool = grade(GRAY, "#c09060"), grade(GRAY, "#6090c0")
    assert warm[0] > warm[1] > warm[2]
    assert cool[0] < cool[1] < cool[2]
    assert grade((0, 0, 0), "#808080").min() > 10  # fog has no black


def test_over_its_own_room_the_object_keeps_its_colors(tmp_path: Path) -> None:
    frame = film((120, 90, 70), room=0.5)
    write_image(tmp_path / "room.png", frame.image)
    assert np.abs(render_composite(frame, choose(tmp_path / "room.png"))[CENTER] - np.array((120, 90, 70))).max() <= 1


@pytest.mark.parametrize("background", ["red", "#00ff00", "blue", "#ff00ff", "#00ffff", "yellow", "white", "black"])
def test_skin_stays_skin(background: str) -> None:
    for skin in (236, 195, 170), (200, 150, 115), (150, 100, 70), (85, 55, 40):
        hue, saturation, _ = colorsys.rgb_to_hsv(*grade(skin, background) / 255)
        assert 10 < 360 * hue < 40
        assert 0.1 < saturation < 0.7


def test_highlights_are_not_clipped() -> None:
    frame = film()
    frame.image[INSIDE] = np.arange(224, 256)[:, None]
    assert len(np.unique(render_composite(frame, choose("white"))[INSIDE][..., 1])) > 14


def test_light_wraps_around_the_outline_and_leaves_the_background() -> None:
    result = render_composite(film(), choose("red")).astype(int)
    redness = (result[..., 0] - result[..., 1])[48]
    assert redness[40] > redness[41] > redness[46] + 10
    assert redness[46] == redness[64]
    assert (result[:, :40] == (255, 0, 0)).all()


def test_the_grade_changes_only_at_cuts_and_a_single_frame_gets_the_same() -> None:
    rooms = 1.0, 0.6, 0.2, 0.3, 1.0
    frames = [film(room=room, index=index, starts_shot=index in (0, 3)) for index, room in enumerate(rooms)]
    options = choose("#909090")
    video = [render_composite(frame, options) for frame in frames]
    levels = [image[CENTER][1] for image in video]
    assert levels[0] == levels[1] == levels[2] < levels[3] == levels[4]

    single = choose("#909090")
    assert single.blending
    single.blending.start_shot(frames[3])
    assert np.array_equal(render_composite(frames[4], single), video[4])


def test_converted_masks_get_a_grade_for_each_shot(tmp_path: Path) -> None:
    for name in "clip", "masks":
        (tmp_path / name).mkdir()
    for index, frame in enumerate([film()] * 2 + [film(room=0.2)] * 2):
        write_image(tmp_path / f"clip/{index}.png", frame.image[:, ::-1].copy() if index > 1 else frame.image)
        write_image(tmp_path / f"masks/{index}.png", frame.alpha_values())
    out = tmp_path / "out"
    convert_masks(tmp_path / "masks", out, "composites", video=tmp_path / "clip", background="#909090", blend=100)
    levels = [read_image(out / f"{index}.png")[CENTER][1] for index in range(4)]
    assert levels[0] == levels[1] < levels[2] == levels[3]


def test_a_fade_from_black_is_not_taken_for_a_dark_room() -> None:
    options = choose("#787878")
    render_composite(film((0, 0, 0), room=0, starts_shot=True), options)
    assert abs(int(render_composite(film(index=1), options)[CENTER][1]) - 128) < 5


def test_planes_show_the_same_as_rgb_and_the_frame_stays_as_it_is() -> None:
    planes = to_planes(film((200, 150, 115)).image)
    frame, options = film().replace(image=YUVImage([plane.copy() for plane in planes], Coding())), choose("#604020")
    expected = to_planes(np.asarray(render_composite(frame, options), np.uint8))
    for plane, other in zip(render_planes(render_composite, frame, options), expected, strict=True):
        assert np.abs(plane.astype(int) - other).max() <= 6
    assert all(map(np.array_equal, frame.decoded.planes, planes, strict=True))


@pytest.mark.parametrize("transfer", [16, 18], ids=["PQ", "HLG"])
def test_hdr_gets_the_same_grade_and_keeps_its_highlights(transfer: int) -> None:
    frame, color_space = film((200, 150, 115)), ColorSpace(9, transfer, 9)
    image16 = from_sdr(frame.image, color_space)
    image16[40, 64] = 60_000
    result = render_composite16(frame.replace(load_image16=lambda: Image16(image16, color_space)), choose("#604020"))
    assert np.abs(to_sdr(result.astype(np.uint16), color_space)[CENTER] - grade((200, 150, 115), "#604020")).max() <= 8
    assert light_curve(transfer)[result[40, 64]].min() > 1.5


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"blend": 101, "background": "red"}, "must be 0 to 100"),
        ({"blend": 50}, "blend=50: needs a new background"),
        ({"blend": 50, "background": "lens:9"}, "needs a new background"),
        ({"blend": 50, "background": "transparent"}, "needs a new background"),
        ({"blend": 50, "background": "black", "invert": True}, "no object to blend in"),
    ],
)
def test_a_bad_value_is_refused(options: dict[str, Any], message: str) -> None:
    with pytest.raises(ArgumentError, match=message):
        VideoOptions(**options)
