"""Stickers for messengers, held against their limits by readers that did not write them."""

import json
import shutil
import subprocess
import warnings
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
import pytest
from PIL import Image, ImageSequence
from stand_ins.work import use_gif_encoder

from isomer.batch import BatchOptions
from isomer.cli.main import main
from isomer.errors import ArgumentWarning
from isomer.media import OUTPUT_FORMATS, RenderOptions, SegmentedFrame, open_frames
from isomer.media.convert import convert_masks
from isomer.media.writing.frames import write_all
from isomer.options import VideoOptions

pytestmark = pytest.mark.skipif(not (shutil.which("ffprobe") and shutil.which("ffmpeg")), reason="needs FFmpeg")

# Codec, side, bytes and milliseconds, from the documentation of the messengers.
LIMITS = {
    "telegram": ("vp9", 512, 256_000, 3000),
    "whatsapp": ("webp", 512, 500_000, 10_000),
    "discord": ("gif", 320, 512_000, 5000),
}
ROWS, COLUMNS = np.mgrid[:120, :240]


class Animation(NamedTuple):
    codec: str
    images: np.ndarray  # RGBA [N, H, W, 4]
    durations: list[int]  # milliseconds


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write_ball(centers: list[float | None], radius: int = 50, is_noisy: bool = False) -> None:
    """Write frames and masks of a patterned ball with these columns of its center; None is a frame without it."""
    random = np.random.default_rng(0)
    pattern = cv2.resize(random.integers(0, 200, (30, 60, 3), np.uint8), (240, 120), interpolation=cv2.INTER_CUBIC)
    for name in "frames", "masks":
        Path(name).mkdir()
    for index, center in enumerate(centers):
        image = random.integers(0, 256, pattern.shape, np.uint8) if is_noisy else np.roll(pattern, int(center or 0), 1)
        mask = np.hypot(COLUMNS - (center or -999), ROWS - 60) < radius
        cv2.imwrite(f"frames/{index:05d}.png", image)
        cv2.imwrite(f"masks/{index:05d}.png", np.uint8(255) * mask)


def make_sticker(messenger: str, fps: int | str = 24) -> Path:
    return convert_masks("masks", video="frames", fps=fps, sticker_for=messenger).outputs[0]


def read_animation(path: Path) -> Animation:
    """Read a WebP with libwebp's decoder of animations, and other files with the programs of FFmpeg."""
    if path.suffix == ".webp":
        with Image.open(path) as file:
            assert file.info["loop"] == 0
            pairs = [
                (np.array(image.convert("RGBA")), image.info["duration"]) for image in ImageSequence.Iterator(file)
            ]
        return Animation("webp", np.array([image for image, _ in pairs]), [duration for _, duration in pairs])
    command = ["ffprobe", "-v", "error", "-of", "json", "-show_streams", "-show_packets", "-show_format", path]
    probe = json.loads(subprocess.check_output(command))
    (stream,) = probe["streams"]  # no audio
    times = [packet["pts_time"] for packet in probe["packets"]] + [probe["format"]["duration"]]
    if path.suffix == ".webm":
        assert Fraction(stream["avg_frame_rate"]) <= 30
    else:
        assert b"NETSCAPE2.0\x03\x01\x00\x00" in path.read_bytes()  # an endless loop
    decoder = ["-c:v", "libvpx-vp9"] * (path.suffix == ".webm")  # FFmpeg's own drops the alpha
    raw = ["-fps_mode", "passthrough", "-f", "rawvideo", "-pix_fmt", "rgba", "-"]
    pixels = np.frombuffer(subprocess.check_output(["ffmpeg", "-v", "error", *decoder, "-i", path, *raw]), np.uint8)
    durations = np.diff(np.rint(1000 * np.array(times, float))).astype(int).tolist()
    return Animation(stream["codec_name"], pixels.reshape(-1, stream["height"], stream["width"], 4), durations)


def check_limits(path: Path, messenger: str) -> Animation:
    codec, side, max_bytes, max_milliseconds = LIMITS[messenger]
    animation = read_animation(path)
    count, height, width = animation.images.shape[:3]
    assert (animation.codec, max(height, width)) == (codec, side)
    assert messenger == "telegram" or height == width
    assert path.stat().st_size <= max_bytes
    assert sum(animation.durations) <= max_milliseconds
    assert min(animation.durations) >= 30
    assert count > 1
    assert animation.images[:, [0, -1], :, 3].max() < 32  # the rim is not cut off
    return animation


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:sticker_for")
@pytest.mark.parametrize("fps", [24, 60])
@pytest.mark.parametrize("reach", [4, 65], ids=["slow", "fast"])
@pytest.mark.parametrize("messenger", LIMITS)
def test_a_sticker_keeps_the_limits_and_uses_its_bytes(messenger: str, reach: int, fps: int) -> None:
    write_ball([120 + reach * np.sin(6 * index / fps) for index in range(round(3.5 * fps))])
    path = make_sticker(messenger, fps)
    animation = check_limits(path, messenger)
    assert path.stat().st_size > 0.6 * LIMITS[messenger][2]
    assert sum(animation.durations) >= 1500
    areas = (animation.images[..., 3] > 127).mean(axis=(1, 2))
    assert 0.1 < areas.min() <= areas.max() < 1.03 * areas.min()  # the ball is whole, and leaves no trail


@pytest.mark.heavy
@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("messenger", LIMITS)
def test_a_short_sticker_begins_with_its_object_and_keeps_its_colors(messenger: str) -> None:
    write_ball([None, 100, 110, 120])
    for path in Path("frames").iterdir():
        Image.new("RGB", (240, 120), (200, 40, 90)).save(path)
    first = make_sticker(messenger).read_bytes()
    path = make_sticker(messenger)
    images = check_limits(path, messenger).images.astype(int)
    assert (len(images), path.read_bytes()) == (3, first)
    row = images[0, images.shape[1] // 2]
    opaque = row[row[:, 3] > 250]
    assert opaque[len(opaque) // 2] == pytest.approx((200, 40, 90, 255), abs=6)
    assert opaque[2].min() > 235  # the white rim


@pytest.mark.parametrize(
    "messenger", [*(pytest.param(name, marks=pytest.mark.slow) for name in ("telegram", "whatsapp")), "discord"]
)
def test_a_long_video_is_shortened_with_a_warning(messenger: str) -> None:
    write_ball(list(range(70, 180, 10)), radius=8)
    milliseconds = LIMITS[messenger][3]
    with pytest.warns(ArgumentWarning, match=f"shortened to {milliseconds / 1000} s, because .* at most .* s"):
        path = make_sticker(messenger, 1)
    assert sum(check_limits(path, messenger).durations) == milliseconds


@pytest.mark.heavy
@pytest.mark.parametrize(("fps", "step"), [("30.02", 1), ("29.97", 1), ("60.05", 2), ("90.1", 3), ("9.99", 1)])
def test_a_rate_that_is_slightly_off_loses_no_frames(fps: str, step: int) -> None:
    write_ball(list(range(60, 180, 10)), radius=20)
    images = check_limits(make_sticker("discord", fps), "discord").images
    moves = np.diff([np.nonzero(image[..., 3])[1].mean() for image in images])
    assert len(images) == 12 // step
    assert moves == pytest.approx(moves.mean(), rel=0.1)


def test_a_video_of_the_maximum_length_gets_no_warning() -> None:
    write_ball([100, 110, 120, 130, 140], radius=8)
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        assert sum(check_limits(make_sticker("discord", 1), "discord").durations) == 5000


@pytest.mark.slow
def test_a_sticker_that_fits_at_no_quality_is_shortened() -> None:
    write_ball([120] * 14, radius=58, is_noisy=True)
    with pytest.warns(ArgumentWarning, match="because Discord takes at most 512 KB"):
        check_limits(make_sticker("discord", 10), "discord")


@pytest.mark.parametrize("error", [0.3, 1, 3])
def test_the_best_setting_is_found_whatever_the_estimate(error: float) -> None:
    write_ball([120] * 6)
    sizes = []

    def encode(images: list, fps: Fraction, colors: int) -> bytes:
        sizes.append(round(23_000 * len(images) * colors**0.28))
        return bytes(sizes[-1])

    def estimate(images: list, fps: Fraction, colors: int) -> float:
        return error * 23_000 * len(images) * colors**0.28

    use_gif_encoder(encode, estimate)
    assert make_sticker("discord", 30).stat().st_size == round(23_000 * 6 * 95**0.28)  # 127 colors take 536 KB
    assert len(sizes) <= (1 if error == 1 else 2)


def test_equal_frames_stay_an_animation_for_whatsapp() -> None:
    write_ball([120, 120])
    check_limits(make_sticker("whatsapp", 60), "whatsapp")


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("telegram -o out.webp", "out.webp: Telegram takes no .webp sticker; use .webm"),
        ("discord -o out.png", "out.png: Discord takes no .png sticker; use .gif"),
        ("whatsapp --format cutout-gif", "--format cutout-gif: a sticker for WhatsApp has the format cutout-webp"),
        ("discord --sticker-side 512", "--sticker-side 512: a sticker for Discord has 320 pixels"),
        ("telegram --background red", "--background red: a sticker for Telegram has no background"),
        ("telegram --object-place left", "--object-place left: a sticker is cropped to its object; leave it out"),
        ("signal", "must be telegram, whatsapp or discord"),
    ],
)
@pytest.mark.parametrize("command", ["segment missing.mp4", "convert masks --video missing.mp4"])
def test_contradictions_are_refused_before_reading(
    command: str, words: str, problem: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main([*command.split(), "--sticker-for", *words.split()]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert problem in line
    assert not list(Path().iterdir())


def test_a_batch_chooses_the_format_of_the_messenger() -> None:
    assert BatchOptions(sticker_for="discord").output_settings()["outputs"] == ["cutout-gif"]


@pytest.mark.heavy
@pytest.mark.parametrize(("name", "side"), [("out.webp", 1024), ("out.gif", 801)])
def test_an_animation_has_exactly_the_requested_side(name: str, side: int) -> None:
    write_ball([100, 110])
    convert_masks("masks", name, video="frames", sticker_side=side)
    with Image.open(name) as sticker:
        assert sticker.width == side


def test_each_shot_has_its_own_window() -> None:
    write_ball([1, 1, 1, 1])
    source, shots = open_frames("frames"), [(30, 12), (30, 12), (180, 50), (180, 50)]
    frames = (
        SegmentedFrame.from_frame(frame, np.float32(np.hypot(COLUMNS - x, ROWS - 60) < radius)).replace(
            starts_shot=frame.index in (0, 2)
        )
        for frame, (x, radius) in zip(source, shots, strict=True)
    )
    options = RenderOptions.from_options(VideoOptions(sticker_side=128))
    write_all([(OUTPUT_FORMATS["cutouts"], Path("out"))], source, frames, options, source)
    for path in Path("out").iterdir():
        assert Image.open(path).getchannel("A").getbbox() == pytest.approx((2, 2, 126, 126), abs=3)
