"""The object over a background."""

import warnings
from collections.abc import Callable
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode, quadrants
from numpy.typing import NDArray
from PIL import Image, ImageOps

from isomer.errors import ArgumentError, InputError
from isomer.media import OUTPUT_FORMATS, Frame, RenderOptions, SegmentedFrame, open_frames, open_output
from isomer.media.drawing.background import Background, BlurBackground, Canvas, open_background
from isomer.media.drawing.rendering import render_composite, render_cutout
from isomer.media.images.files import read_image, write_image
from isomer.media.writing.formats import warn_unused_options
from isomer.options import VideoOptions

WIDTH, HEIGHT = 96, 64


def segmented_frame(image: NDArray[np.uint8], time: float = 0, name: str = "") -> SegmentedFrame:
    """A frame with an object in its middle third, whose edges are soft."""
    height, width = image.shape[:2]
    ramp = np.clip((np.abs(np.arange(width) - width / 2) - width / 6) / -8 + 0.5, 0, 1).astype(np.float32)
    return SegmentedFrame.from_frame(Frame(0, image, time, name), np.repeat(ramp[None], height, axis=0))


def composite_over(background: Background | str | Path, image: NDArray[np.uint8] | None = None) -> NDArray[np.uint8]:
    image = quadrants(WIDTH, HEIGHT) if image is None else image
    if isinstance(background, str | Path):
        background = open_background(background, "cover")
    return render_composite(segmented_frame(image), RenderOptions(background=background))


@pytest.mark.parametrize(
    ("text", "rgb"),
    [
        ("#00ff00", (0, 255, 0)),
        ("green", (0, 255, 0)),
        ("white", (255,) * 3),
        ("orange", (255, 165, 0)),
        ("#1234aB", (0x12, 0x34, 0xAB)),
        ("1234ab", (0x12, 0x34, 0xAB)),
        ("#f08", (255, 0, 0x88)),
        ("rgb(255, 0,16)", (255, 0, 16)),
        ("255,0,16", (255, 0, 16)),
    ],
)
def test_a_color_background_matches_pillow(text: str, rgb: tuple[int, int, int]) -> None:
    """The reference is Pillow's compositing of the same cutout."""
    image = quadrants(WIDTH, HEIGHT)
    background_image = Image.new("RGBA", (WIDTH, HEIGHT), (*rgb, 255))
    expected = Image.alpha_composite(
        background_image, Image.fromarray(render_cutout(segmented_frame(image), RenderOptions()))
    ).convert("RGB")
    composite = composite_over(text)
    assert np.abs(composite.astype(int) - np.asarray(expected)).max() <= 1
    assert (composite[:, 0] == rgb).all()
    assert np.array_equal(composite[:, WIDTH // 2], image[:, WIDTH // 2])


def test_transparent_is_the_cutout() -> None:
    assert np.array_equal(
        composite_over("transparent"), render_cutout(segmented_frame(quadrants(WIDTH, HEIGHT)), RenderOptions())
    )


@pytest.mark.parametrize("size", [(300, 100), (50, 200), (96, 64), (1, 1)])
@pytest.mark.parametrize(
    ("fit", "reference"),
    [
        ("cover", lambda image: ImageOps.fit(image, (WIDTH, HEIGHT), Image.Resampling.BOX)),
        ("contain", lambda image: ImageOps.pad(image, (WIDTH, HEIGHT), Image.Resampling.BOX)),
        ("stretch", lambda image: image.resize((WIDTH, HEIGHT), Image.Resampling.BOX)),
    ],
)
def test_an_image_gets_the_shape_of_the_frame(
    tmp_path: Path, size: tuple[int, int], fit: str, reference: Callable[[Image.Image], Image.Image]
) -> None:
    width, height = size
    y, x = np.mgrid[:height, :width]
    image = np.dstack((x * 255 // max(1, width - 1), y * 255 // max(1, height - 1), 0 * x)).astype(np.uint8)
    write_image(tmp_path / "a.png", image)
    background = open_background(tmp_path / "a.png", fit)
    empty_alpha = np.zeros((HEIGHT, WIDTH), np.uint8)
    background_image = background.render(quadrants(WIDTH, HEIGHT), 0, empty_alpha)
    expected = np.asarray(reference(Image.fromarray(image)))
    assert background_image.shape == expected.shape
    assert np.abs(background_image.astype(int) - expected).mean() < 4


def test_a_circle_stays_round_with_non_square_pixels(tmp_path: Path) -> None:
    image = np.zeros((100, 100, 3), np.uint8)
    cv2.circle(image, (50, 50), 40, (255,) * 3, -1)
    write_image(tmp_path / "a.png", image)
    for fit in ("cover", "contain"):
        background = open_background(tmp_path / "a.png", fit, Canvas(Fraction(2)))
        background_image = background.render(quadrants(80, 160), 0, np.zeros((160, 80), np.uint8))
        _, _, width, height = cv2.boundingRect((background_image[..., 0] > 127).astype(np.uint8))
        assert height == pytest.approx(2 * width, abs=2)


def test_a_background_video_plays_at_its_own_rate_and_loops(tmp_path: Path) -> None:
    """The background has 10 frames per second and lasts 0.4 s."""
    levels = [40, 90, 140, 190]
    images = [np.full((HEIGHT, WIDTH, 3), level, np.uint8) for level in levels]
    background = open_background(encode(tmp_path / "a.mkv", images, codec="ffv1", options={}, fps=10), "cover")
    empty_alpha = np.zeros((HEIGHT, WIDTH), np.uint8)
    for time in (0, 0.05, 0.1, 0.12, 0.25, 0.38, 0.4, 0.45, 1.31, 1.31, 7.25):
        level = background.render(quadrants(WIDTH, HEIGHT), time, empty_alpha)[0, 0, 0]
        assert abs(int(level) - levels[int(time % 0.4 / 0.1 + 1e-6)]) <= 2


def test_a_blurred_background_has_no_color_of_the_object() -> None:
    """A red object on blue and white stripes leaves no red around it; stripes become their mean."""
    image = np.zeros((HEIGHT, WIDTH, 3), np.uint8)
    image[:, :, 2] = 200
    image[::2] = 240
    image[:, 30:66] = (255, 0, 0)
    background_image = BlurBackground(6).render(
        image, 0, render_cutout(segmented_frame(image), RenderOptions())[..., 3]
    )
    around = np.r_[4:24, 72:92]
    assert np.abs(background_image[8:-8, around].astype(int) - (120, 120, 220)).max() < 12


@pytest.mark.parametrize("radius", [2, 9, 30])
def test_a_blur_is_a_gaussian_of_its_radius(radius: int) -> None:
    image = np.zeros((301, 301, 3), np.uint8)
    image[100:200, 100:200] = 255
    blurred = BlurBackground(radius).render(image, 0, np.zeros((301, 301), np.uint8)).astype(float)
    expected = cv2.GaussianBlur(image.astype(float), (0, 0), radius)
    assert np.abs(blurred - expected).max() < 10


@pytest.mark.parametrize(
    ("text", "suggestion"),
    [
        *((text, "") for text in ("nothing.jpg", "#12345", "fff", "1,2,3,4")),
        ("GREEN", "green"),
    ],
)
def test_an_invalid_background_is_refused(
    text: str, suggestion: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    hint = f" (did you mean {suggestion}?)" if suggestion else ""
    with pytest.raises(ArgumentError) as error:
        open_background(text, "cover")
    remedy = "use a color such as red or #ff8800, blur or a file"
    assert str(error.value) == f"background={text}: no such color or file{hint}; {remedy}"


def test_color_channels_above_255_are_refused() -> None:
    with pytest.raises(ArgumentError, match="red, green and blue must be 0 to 255"):
        open_background("0,256,0", "cover")


@pytest.mark.parametrize("text", ["blur:0", "blur:1001", "blur:99999", "blur:", "blur:x", "lens:2.5", "lens:-3"])
def test_a_blur_radius_out_of_range_is_refused(text: str) -> None:
    with pytest.raises(ArgumentError, match=f"background={text}: its radius must be 1 to 1000 pixels"):
        open_background(text, "cover")


def test_an_unreadable_background_file_is_refused(tmp_path: Path) -> None:
    for name in ("a.jpg", "a.mp4"):
        (tmp_path / name).write_text("nothing")
        with pytest.raises(InputError, match=rf"{name}: not a(n image| video) that can be read"):
            open_background(tmp_path / name, "cover")


@pytest.mark.parametrize(
    ("format_name", "background", "problem"),
    [
        ("composite", "transparent", "background=transparent: videos of this format have no alpha; use cutout"),
        ("overlay", "blur", "background: no chosen format shows it; add composite, composites"),
    ],
)
def test_a_background_that_the_format_cannot_show_is_refused(
    clip: Path, format_name: str, background: str, problem: str
) -> None:
    render_options = RenderOptions(background=open_background(background, "cover"))
    with (
        pytest.raises(InputError, match=problem),
        open_output(OUTPUT_FORMATS[format_name], clip.with_name("a.mp4"), open_frames(clip), render_options),
    ):
        pass
    assert [path.name for path in clip.parent.iterdir()] == ["clip.mp4"]


@pytest.mark.parametrize(
    ("format_names", "options", "unused_options"),
    [
        (["masks"], {"feather": 2.0}, ["feather"]),
        (["masks", "cutouts"], {"feather": 2.0}, []),
        (["overlay"], {"edges": "matte"}, ["edges"]),
        (["prores"], {"edges": "matte"}, []),
        (["composite"], {"fit": "contain"}, ["fit"]),
        (["composite"], {"fit": "contain", "background": "a.png"}, []),
        (["probabilities"], {"grow": 2, "threshold": 0.4}, ["threshold", "grow"]),
        (["probabilities", "masks"], {"grow": 2, "threshold": 0.4}, []),
        (["masks"], {}, []),
    ],
)
def test_options_without_effect_cause_a_warning(
    format_names: list[str], options: dict[str, Any], unused_options: list[str]
) -> None:
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        warn_unused_options(VideoOptions(**options), [OUTPUT_FORMATS[format_name] for format_name in format_names])
    assert [str(warning.message).partition(":")[0] for warning in caught] == unused_options


@pytest.mark.parametrize("name", ["clip.mp4", "a.png"])
def test_an_output_does_not_replace_its_background(clip: Path, name: str, tmp_path: Path) -> None:
    write_image(tmp_path / "a.png", quadrants(WIDTH, HEIGHT))
    other_video = encode(tmp_path / "other.mp4", [quadrants(WIDTH, HEIGHT)] * 3, fps=10)
    render_options = RenderOptions(background=open_background(tmp_path / name, "cover"))
    output_format = OUTPUT_FORMATS["composite" if name.endswith("mp4") else "composites"]
    with (
        pytest.raises(InputError, match=f"{name}: is the background itself"),
        open_output(output_format, tmp_path / name, open_frames(other_video), render_options),
    ):
        pass


def test_composites_are_written(clip: Path) -> None:
    source = open_frames(clip)
    for format_name in ("composite", "composites"):
        with open_output(
            OUTPUT_FORMATS[format_name], OUTPUT_FORMATS[format_name].default_path(source), source
        ) as writer:
            for frame in source:
                writer.write(segmented_frame(frame.image, frame.time, frame.name))
    with av.open(str(clip.with_name("clip_composite.mp4"))) as file:
        video_images = [picture.to_ndarray(format="rgb24") for picture in file.decode(video=0)]
    assert len(video_images) == 30
    assert np.abs(video_images[7][:, 2:20].astype(int) - (0, 255, 0)).max() < 8
    png_image = read_image(clip.with_name("clip_composites") / "00007.png")
    assert np.abs(video_images[7][:, 40:56].astype(int) - png_image[:, 40:56]).mean() < 12
    assert (png_image[:, 0] == (0, 255, 0)).all()
