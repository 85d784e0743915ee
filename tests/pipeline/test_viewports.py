"""Outputs of another shape show a part of the whole ones, which follows the object."""

import json
import subprocess
from pathlib import Path

import av
import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from PIL import Image
from stand_ins.networks import use_red_heads
from stand_ins.work import forbid_work

from isomer import open_frames, segment_video
from isomer.cli.main import main
from isomer.media import OUTPUT_FORMATS
from isomer.options.values import parse_aspect

OPTIONS = {"detail": 0, "edges": "map"}
COUNT = 12


@pytest.fixture(autouse=True)
def clip(color_network, monkeypatch, tmp_path):
    """Work beside a clip in which a red box on the left and a blue one on the right move."""
    monkeypatch.chdir(tmp_path)
    use_red_heads()
    boxes = [MovingBox(RED, (60, 90), lambda n: (10 + 8 * n, 60)), MovingBox(BLUE, (50, 60), lambda n: (250, 4 * n))]
    write_folder([frame.image for frame, _ in render_boxes(boxes, COUNT)])


def write_folder(images):
    Path("clip").mkdir(exist_ok=True)
    for index, image in enumerate(images):
        cv2.imwrite(f"clip/{index:05d}.png", image[..., ::-1])


def read(name, **options):
    [folder] = segment_video("clip", "out", formats=[name], **OPTIONS | options).outputs
    return np.stack([cv2.imread(str(file), cv2.IMREAD_UNCHANGED) for file in sorted(folder.iterdir())])


def find_corners(**options):
    """Return the left and top of the viewport in each frame, by searching the input for the output."""
    parts = read("composites", background="original", **options)
    wholes = (cv2.imread(str(file)) for file in sorted(Path("clip").iterdir()))
    matches = [cv2.matchTemplate(whole, part, cv2.TM_SQDIFF) for whole, part in zip(wholes, parts, strict=True)]
    return [cv2.minMaxLoc(match)[2] for match in matches]


@pytest.mark.parametrize(
    ("name", "options"),
    [
        ("masks", {"grow": 3}),
        ("cutouts", {"outline": "white"}),
        ("composites", {"background": "blur"}),
        ("composites", {"background": "pixelate", "invert": True}),
    ],
)
@pytest.mark.filterwarnings("ignore:.*check frame")
def test_an_output_is_a_part_of_the_whole_one(name, options):
    corners, wholes = find_corners(aspect="9:16", keep=[1]), read(name, keep=[1], **options)
    expected = [whole[:, left : left + 108] for whole, (left, _) in zip(wholes, corners, strict=True)]
    assert corners[-1][0] > corners[0][0]
    assert np.array_equal(read(name, aspect="9:16", keep=[1], **options), expected)


@pytest.mark.parametrize(("point", "aspect"), [("0.1,0.5@0", "9:16"), ("0.85,0.1@0", "9:16"), ("0.85,0.1@0", "2.5")])
def test_the_viewport_has_all_of_the_kept_object(point, aspect):
    whole, part = (read("masks", keep=[point], aspect=shape).sum((1, 2)) for shape in (None, aspect))
    assert whole.all()
    assert np.array_equal(part, whole)


@pytest.mark.parametrize("head", [30, 250])
def test_the_head_of_a_long_object_is_kept_and_found_only_once(head, monkeypatch, tmp_path):
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    boxes = [MovingBox(BLUE, (240, 90), lambda n: (40, 50 + n)), MovingBox(RED, (40, 40), lambda n: (head, 90 + n))]
    write_folder([frame.image for frame, _ in render_boxes(boxes, COUNT)])
    searches = use_red_heads()
    corners, count = find_corners(aspect="9:16", reuse=True), len(searches)
    assert all(left <= head < head + 40 <= left + 108 for left, _ in corners)
    assert find_corners(aspect="9:16", reuse=True) == corners
    assert len(searches) == count > 0


def test_the_viewport_jumps_at_a_cut_and_stays_inside_bars():
    left, right = (
        next(render_boxes([MovingBox(color, (50, 90), lambda _, x=x: (x, 60))], 1))[0].image
        for color, x in ((RED, 42), (BLUE, 228))
    )
    images = np.stack([left] * 6 + [right[::-1] | 64] * 6)
    images[:, :, :40] = images[:, :, 280:] = 0
    write_folder(images)
    assert find_corners(aspect="9:16") == [(40, 0)] * 6 + [(172, 0)] * 6


def test_bars_above_and_below_a_film_are_left_out():
    boxes = [MovingBox(RED, (40, 60), lambda n: (100 + n, 70))]
    images = np.stack([frame.image | 64 for frame, _ in render_boxes(boxes, COUNT)])
    images[:, :32] = images[:, 160:] = 0
    write_folder(images)
    parts = read("composites", aspect="9:16", background="original")
    assert parts.shape == (COUNT, 128, 72, 3)
    assert parts.min() >= 64


def test_a_title_and_a_new_background_are_laid_out_in_the_viewport():
    wallpaper = np.zeros((192, 108, 3), np.uint8)
    wallpaper[:, :4] = wallpaper[:, -4:] = 0, 200, 0
    cv2.imwrite("wall.png", wallpaper)
    images = read("composites", aspect="9:16", keep=[1], background="wall.png", title="HELLO", title_color="white")
    assert (images[:, :2, :4] == (0, 200, 0)).all()
    assert (images[:, :2, -4:] == (0, 200, 0)).all()
    letters = images.min(3) > 200
    columns = np.flatnonzero(letters[0].any(0))
    assert 2 < columns[0] < 30
    assert 78 < columns[-1] < 106
    assert letters.any(0).sum() < 1.2 * letters.sum((1, 2)).max()  # it stays in its place


def test_a_blur_under_a_title_is_as_strong_as_in_the_whole_frame():
    plain = read("composites", aspect="9:16", keep=[1], background="blur")
    titled = read("composites", aspect="9:16", keep=[1], background="blur", title="i", title_place="bottom-left")
    assert np.abs(plain.astype(int) - titled)[:, :40, 20:-20].mean() < 0.5


@pytest.mark.heavy
def test_all_formats_have_the_shape():
    outputs = segment_video("clip", "out", formats=list(OUTPUT_FORMATS), aspect="1:1", end=2, **OPTIONS).outputs
    for path in outputs:
        if path.is_dir() or path.suffix in (".mp4", ".mov", ".webm"):
            assert open_frames(path).size == (192, 192), path
        elif path.suffix in (".gif", ".webp"):
            with Image.open(path) as image:
                assert image.size == (192, 192), path
    assert json.loads(Path("out/clip_coco.json").read_text())["images"][0]["width"] == 192


def test_the_command_crops_the_video_itself_with_its_sound_and_its_pixels():
    source = "-i clip/%05d.png -f lavfi -i sine=d=0.5 -vf setsar=3/2 -pix_fmt yuv420p -crf 8 clip.mp4"
    subprocess.run(["ffmpeg", "-v", "error", *source.split()], check=True)
    assert main(["segment", "clip.mp4", "-q", "--aspect", "1:1", "--edges", "map", "--keep", "1"]) == 0
    with av.open("clip_composite.mp4") as file:
        video = file.streams.video[0]
        assert (video.cctx.width, video.cctx.height, video.cctx.sample_aspect_ratio, len(file.streams.audio)) == (
            128,
            192,
            1.5,
            1,
        )
        part = next(file.decode(video)).to_ndarray(format="bgr24")
    assert cv2.matchTemplate(cv2.imread("clip/00000.png"), part, cv2.TM_SQDIFF_NORMED).min() < 0.005


@pytest.mark.parametrize(
    "text", ["9:16", " 9 : 16 ", "9x16", "9/16", "1080X1920", "9\uff1a16", "0.5625", "0,5625", "4,5:8"]
)
def test_a_ratio_may_be_typed_in_many_ways(text):
    assert parse_aspect(text) == 9 / 16


@pytest.mark.parametrize(
    "arguments",
    [
        ["tall"],
        [""],
        ["9:0"],
        ["9,16"],
        ["1:2:3"],
        ["nan"],
        ["inf:inf"],
        ["1:100"],
        ["1:1", "--sticker"],
        ["1:1", "-o", "x.avi"],
    ],
)
def test_a_bad_value_gets_one_line_before_any_work(arguments, capsys):
    forbid_work("segmenting")
    assert main(["segment", "clip", "--aspect", *arguments]) == 2
    assert len(capsys.readouterr().err.splitlines()) == 1
    assert [path.name for path in Path().iterdir()] == ["clip"]
