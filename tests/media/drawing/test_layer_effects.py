"""The object and its surroundings as layers: swapped, hidden, with a title or a rim between them."""

import json
import shutil
import subprocess
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from encoded_videos import encode
from numpy.typing import NDArray
from PIL import Image, ImageSequence

from isomer.cli.main import main
from isomer.media import OUTPUT_FORMATS, open_frames
from isomer.media.convert import convert_masks
from isomer.media.writing.format_choice import choose_formats
from isomer.options import VideoOptions

COUNT, HEIGHT, WIDTH = 6, 64, 96
ROWS, COLUMNS = np.mgrid[:HEIGHT, :WIDTH]
DISTANCES = np.array([np.hypot(COLUMNS - 36 - 2 * index, ROWS - 32) for index in range(COUNT)])
RADIUS = 14
IS_BALL = DISTANCES < RADIUS


def read(path: Path, mode: str = "RGB") -> NDArray[np.int64]:
    """Return the images of an output, [N, H, W, ...]."""
    if path.is_dir():
        return np.array([Image.open(file).convert(mode) for file in sorted(path.iterdir())], int)
    frames = list(open_frames(path))
    images = np.array([frame.image for frame in frames], int)
    if mode == "RGBA":
        return np.concatenate([images, np.array([frame.input_alpha for frame in frames])[..., None]], axis=3)
    return images[..., 1] if mode == "L" else images


def write_images(folder: Path, images: NDArray[np.uint8]) -> Path:
    folder.mkdir(exist_ok=True)
    for index, image in enumerate(images):
        Image.fromarray(image).save(folder / f"{index:05d}.png")
    return folder


@pytest.fixture(autouse=True)
def scene(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Write a red ball before a green ramp, its soft masks and a title, and work in their folder."""
    monkeypatch.chdir(tmp_path)
    alpha = np.clip((RADIUS - DISTANCES) / 3 + 0.5, 0, 1)[..., None]
    ground = np.dstack([60 + ROWS, 100 + COLUMNS, 70 + 0 * ROWS])
    images = np.rint(alpha * [220, 40, 50] + (1 - alpha) * ground).astype(np.uint8)
    encode(tmp_path / "clip.mp4", images, options={"qp": "0"})
    write_images(tmp_path / "frames", images)
    write_images(tmp_path / "masks", np.rint(255 * np.clip((RADIUS - DISTANCES) / 6 + 0.5, 0, 1)).astype(np.uint8))
    title = np.zeros((HEIGHT, WIDTH, 4), np.uint8)
    title[24:40, 8:88] = 20, 40, 230, 255
    title[40:48, 8:88] = 250, 250, 0, 128
    Image.fromarray(title).save("title.png")


def convert(name: str, video: str = "clip.mp4", **options: object) -> Path:
    output = Path(f"out{len(list(Path().iterdir()))}{OUTPUT_FORMATS[name].suffix}")
    return convert_masks("masks", output, formats=[name], video=video, **options).outputs[0]


@pytest.mark.parametrize("name", ["masks", "mattes", "probabilities", "matte", "cutouts", "cutout", "prores"])
def test_inverted_is_the_complement(name: str) -> None:
    mode = "RGBA" if OUTPUT_FORMATS[name].shows_video else "L"
    plain, inverted = (read(convert(name, invert=invert), mode) for invert in (False, True))
    if mode == "RGBA":
        assert np.abs(inverted[..., :3] - read(Path("clip.mp4")))[DISTANCES > RADIUS + 3].mean() < 3
        plain, inverted = plain[..., 3], inverted[..., 3]
    assert plain[IS_BALL].mean() > 230
    assert np.abs(plain + inverted - 255).mean() <= (2 if name in ("matte", "cutout") else 0.1)


def test_inverted_annotations_have_the_surroundings() -> None:
    areas = [item["area"] for item in json.loads(convert("coco", invert=True).read_text())["annotations"]]
    assert areas == (read(convert("masks"), "L") == 0).sum(axis=(1, 2)).tolist()


def test_a_matte_is_the_alpha_of_the_cutout() -> None:
    alpha = read(convert("cutouts"), "RGBA")[..., 3]
    assert len(np.unique(alpha)) > 10
    assert np.array_equal(read(convert("mattes"), "L"), alpha)
    assert np.abs(read(convert("matte"), "L") - alpha).mean() < 1


@pytest.mark.heavy
@pytest.mark.skipif(not shutil.which("ffmpeg"), reason="needs the ffmpeg program")
@pytest.mark.parametrize(("name", "tolerance"), [("composites", 0.5), ("composite", 3.5), ("hevc", 7)])
@pytest.mark.parametrize("title", ["title.png", "title.mov"])
def test_a_title_lies_where_two_overlays_of_ffmpeg_put_it(name: str, tolerance: float, title: str) -> None:
    def ffmpeg(*words: str) -> None:
        subprocess.run(["ffmpeg", "-v", "error", *words], check=True)

    if title == "title.mov":  # one that moves
        ffmpeg("-loop", "1", "-i", "title.png", "-vf", "scroll=vertical=0.0625", "-frames", "6", "-c:v", "png", title)
    video = "frames" if name == "composites" else "clip.mp4"
    Path("expected").mkdir()
    inputs = "-i", "frames/%05d.png", "-i", title, "-i", f"{convert('cutouts', 'frames')}/%05d.png"
    ffmpeg(*inputs, "-filter_complex", "[0][1]overlay=format=rgb[a];[a][2]overlay=format=rgb", "expected/%05d.png")
    fps = {"fps": 25} if video == "frames" else {}
    assert np.abs(read(convert(name, video, behind=title, **fps)) - read(Path("expected"))).mean() < tolerance


def test_the_frame_stays_as_it_is_beside_a_title() -> None:
    assert np.array_equal(
        read(convert("composites", "frames", behind="title.png"))[:, :24], read(Path("frames"))[:, :24]
    )


def test_layers_of_cutouts_and_composites_are_stacked_as_pillow_does() -> None:
    layers = {"behind": "title.png", "outline": "white:5"}
    ball = Image.open(convert("cutouts") / "00000.png")
    rim = Image.new("RGBA", ball.size, "white")
    rim.putalpha(Image.fromarray(np.uint8(255) * (DISTANCES[0] < RADIUS + 5)))
    expected = Image.alpha_composite(Image.alpha_composite(Image.open("title.png"), rim), ball)
    on_blue = np.array(Image.alpha_composite(Image.new("RGBA", ball.size, "blue"), expected))[..., :3]
    is_compared = np.abs(DISTANCES[0] - RADIUS - 5) > 1.2  # the rim's own edge is smooth
    assert np.abs(read(convert("composites", background="blue", **layers))[0] - on_blue)[is_compared].max() <= 3
    for name, tolerance in {"cutouts": 0.1, "prores": 1, "cutout": 5}.items():
        cutout = read(convert(name, **layers), "RGBA")[0]
        assert np.abs(cutout - expected)[is_compared & (np.array(expected)[..., 3] > 0)].mean() < tolerance
        assert cutout[:8, :, 3].max() <= 2


@pytest.mark.parametrize("missed", [0, 3, COUNT - 1])
def test_a_hidden_object_is_covered_at_its_outline_and_in_a_frame_that_misses_it(missed: int) -> None:
    masks = np.uint8(255) * (DISTANCES < RADIUS - 1)  # a little too small
    masks[missed] = 0
    write_images(Path("masks"), masks)
    images, hidden = read(Path("frames")), read(convert("composites", "frames", invert=True, background="pixelate:16"))
    means = images.reshape(COUNT, 4, 16, 6, 16, 3).mean(axis=(2, 4)).repeat(16, axis=1).repeat(16, axis=2)
    assert np.abs(hidden - means)[IS_BALL].max() <= 1
    assert np.array_equal(hidden[DISTANCES > RADIUS + 19], images[DISTANCES > RADIUS + 19])
    blurred = read(convert("composite", invert=True, background="blur:20"))
    assert len(blurred) == COUNT
    assert (blurred[..., 0] - blurred[..., 1])[IS_BALL].max() < 60  # 180 in the ball


@pytest.mark.parametrize("missed", [{4, 5, 6}, {0, 1, 2}, {8, 9, 10}])
def test_a_fast_object_is_covered_on_its_way_through_frames_that_miss_it(missed: set[int]) -> None:
    rows, columns = np.mgrid[:90, :320]
    is_ball = np.array([np.hypot(columns - 30 - 24 * index, rows - 30) < 15 for index in range(11)])
    noise = np.random.default_rng(0).integers(0, 256, (*is_ball.shape, 3), np.uint8)
    write_images(Path("frames"), noise)
    write_images(Path("masks"), np.uint8(255) * (is_ball & ~np.isin(range(11), list(missed))[:, None, None]))
    options = {"formats": ["composites"], "video": "frames", "invert": True, "background": "blur"}
    summary = convert_masks("masks", "hidden", **options)
    is_same = (read(Path("hidden")) == noise).all(3)
    assert not is_same[is_ball].any()
    assert is_same[:, 80:].all()
    assert summary.frames_to_check == tuple(sorted(missed))


def test_effects_change_the_surroundings_alone() -> None:
    images, is_far, is_inside = read(Path("frames")), DISTANCES > RADIUS + 3, DISTANCES < RADIUS - 3
    gray, blocks = (read(convert("composites", "frames", background=name)) for name in ("grayscale", "pixelate:7"))
    assert np.abs(gray - (images @ [0.2126, 0.7152, 0.0722])[..., None])[is_far].max() <= 1
    assert np.abs(blocks[0, 63, 91:] - images[0, 63:, 91:].mean(axis=(0, 1))).max() <= 0.5  # a smaller block
    assert np.abs(blocks - images)[is_far].max() < 40  # no block takes the color of the ball
    for result in (gray, blocks):
        assert np.array_equal(result[is_inside], images[is_inside])
    assert np.ptp(read(convert("composite", background="grayscale")), axis=3)[DISTANCES > RADIUS + 8].mean() < 2
    assert (read(convert("composites", background="gray"))[is_far] == 128).all()  # the color of released versions


@pytest.mark.parametrize(
    ("output", "layers", "expected"),
    [
        (None, {"behind": "title.png"}, "composite"),
        ("out.mov", {"behind": "title.png"}, "composite"),
        (None, {"outline": "white"}, "cutout"),
        ("out.gif", {"outline": "white"}, "cutout-gif"),
        ("out.mov", {"outline": "white"}, "prores"),
        ("out.mp4", {"outline": "white"}, "composite"),
    ],
)
def test_layers_choose_a_format_that_shows_them(output: str | None, layers: dict[str, str], expected: str) -> None:
    assert choose_formats(VideoOptions(**layers), output).formats == [expected]


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        ("--format composite --behind titel.png", "no such file (did you mean title.png?)"),
        ("--format masks --behind title.png", "--behind: no chosen format shows it"),
        ("--format matte --outline white", "--outline: no chosen format shows it"),
        ("--format composite --background pixelate:0", "its size must be 1 to 1000"),
    ],
)
def test_bad_layers_are_refused_in_one_line(words: str, problem: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["convert", "masks", "--video", "clip.mp4", "-o", "out", *words.split()]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert problem in line
    assert not Path("out").exists()


@pytest.mark.parametrize("name", ["cutout-webp", "cutout-gif", "webp"])
def test_a_sticker_keeps_its_last_pause(name: str) -> None:
    first, *rest = (Image.open(file) for file in sorted(Path("frames").iterdir()))
    first.save("clip.gif", save_all=True, append_images=rest, duration=[100] * (COUNT - 1) + [2000])
    with Image.open(convert(name, "clip.gif")) as sticker:
        durations = [image.load() and image.info["duration"] for image in ImageSequence.Iterator(sticker)]
    assert durations == [100] * (COUNT - 1) + [2000]


@pytest.mark.parametrize("opaque", [[0], [2, 3]])
def test_an_opaque_image_of_a_gif_is_gone_with_the_next(opaque: list[int]) -> None:
    masks = IS_BALL.copy()
    masks[opaque] = True
    write_images(Path("masks"), np.uint8(255) * masks)
    path = convert("cutout-gif")
    with av.open(str(path)) as file:
        assert np.array_equal([frame.to_ndarray(format="rgba")[..., 3] > 0 for frame in file.decode()], masks)
    with Image.open(path) as gif:
        assert np.array_equal(
            [np.array(image.convert("RGBA"))[..., 3] > 0 for image in ImageSequence.Iterator(gif)], masks
        )


def test_prores_is_fully_opaque_and_takes_noise() -> None:
    noise = np.uint8(255) * np.random.default_rng(0).integers(0, 2, (COUNT, HEIGHT, WIDTH, 3), np.uint8)
    write_images(Path("frames"), noise)
    path = convert("prores", "frames", invert=True)
    with av.open(str(path)) as file:
        plane = next(file.decode(video=0)).planes[3]
    assert np.frombuffer(plane, np.uint16)[0] == 4095  # FFmpeg decodes 12 of the 16 bits
    assert cv2.norm(np.uint8(read(path)[:, :8]).ravel(), noise[:, :8].ravel(), cv2.NORM_INF) <= 3
