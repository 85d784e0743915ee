"""One frame is that of the whole output, and takes no more work than it needs."""

import subprocess
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from PIL import Image
from stand_ins.networks import use_red_heads
from stand_ins.work import count_work, forbid_work, record_refined_frames

from isomer import open_frames, segment_video
from isomer.cli.main import main
from isomer.options import VideoOptions
from isomer.pipeline.still import select_context

OPTIONS = {"detail": 0, "edges": "map", "reuse": True, "fps": 10}


@pytest.fixture(autouse=True)
def clip(color_network, monkeypatch, tmp_path):
    """Work beside a clip with a cut before frame 6, and a video for a background."""
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    use_red_heads()
    write_clip(20, cut=6)
    Path("wall").mkdir()
    for index in range(20):
        cv2.imwrite(f"wall/{index}.png", np.full((16, 16, 3), (250 - 12 * index, 250 - 12 * index, 240), np.uint8))


def write_clip(count, cut):
    Path("clip").mkdir(exist_ok=True)
    boxes = [MovingBox(RED, (70, 90), lambda n: (20 + 5 * n % 150, 70)), MovingBox(BLUE, (40, 50), lambda n: (260, 9))]
    for frame, _ in render_boxes(boxes, count):
        image = frame.image[::-1, ::-1] // 2 if frame.index < cut else frame.image + np.uint8(frame.index % 20)
        cv2.imwrite(f"clip/{frame.name}.png", image[..., ::-1])


def load(path):
    return cv2.imread(str(path), cv2.IMREAD_UNCHANGED)


@pytest.mark.parametrize(
    ("name", "look"),
    [
        ("cutouts", {"edges": "refined"}),
        ("cutouts16", {"outline": "red"}),
        ("mattes", {"stride": 2, "start": 2}),
        ("composites", {"background": "transparent"}),
        ("composites", {"background": "wall", "blend": 80, "title": "Hi", "start": 2}),
        ("composites", {"background": "wall", "object_place": "right", "keep": [1]}),
        ("composites", {"background": "blur", "invert": True, "keep": [1]}),
        ("composites", {"background": "lens", "aspect": "9:16", "title": "Hi"}),
        ("cutouts", {"sticker": True, "title": "Hi"}),
    ],
)
@pytest.mark.filterwarnings("ignore")
def test_a_frame_is_that_of_the_video_whose_masks_are_stored(name, look):
    segment_video("clip", "all", formats=[name], **OPTIONS | look)
    forbid_work("segmenting")
    summary = segment_video("clip", "still.png", formats=[name], frame="1.45s", **OPTIONS | look)
    assert summary.frames == 1
    assert set(summary.frames_to_check or ()) <= {14}
    assert np.array_equal(load("still.png"), load("all/00014.png"))


def test_a_frame_has_the_corrections_beside_the_video():
    assert main(["correct", "clip", "-q", "--remove", "0.87,0.15@14"]) == 0
    segment_video("clip", "all", formats=["masks"])
    forbid_work("segmenting")
    for video in "clip", "clip.isomer.json":
        segment_video(video, "still.png", formats=["mask"], frame=14)
        assert np.array_equal(load("still.png"), load("all/00014.png"))
    assert load("still.png")[110, 120]
    assert not load("still.png")[30, 280]


def test_the_edges_of_a_project_serve_its_next_frames_as_far_as_they_reach():
    assert main(["correct", "clip", "-q"]) == 0
    refined = record_refined_frames()
    for index in 4, 2, 4, 7:
        segment_video("clip.isomer.json", f"{index}.png", frame=index, formats=["matte"], reuse=True)
    assert refined == [*range(5), *range(8)]
    segment_video("clip.isomer.json", "all", formats=["mattes"], end=8)
    assert all(np.array_equal(load(f"{index}.png"), load(f"all/{index:05d}.png")) for index in (2, 4, 7))


def test_without_stored_masks_only_a_part_of_the_shot_is_segmented_and_only_once():
    write_clip(70, cut=40)
    runs, refined = count_work("segmenting"), record_refined_frames()
    for color in "white", "black":
        segment_video("clip", "still.png", frame=45, background=color, **OPTIONS | {"edges": "refined"})
    assert len(runs) == 1
    assert refined == list(range(40, 46))
    assert np.array_equal(load("still.png")[100, 120], load("clip/00045.png")[100, 120])
    assert not load("still.png")[180].any()


@pytest.mark.parametrize(
    ("options", "first", "last"),
    [
        ({"frame": 20}, 8, 32),
        ({"frame": 45}, 40, 57),
        ({"frame": "2.3s", "keep": ["dog"]}, 43, 67),
        ({"frame": 20, "keep": ["0.5,0.5@2"]}, 0, 32),
        ({"frame": 20, "drop": [2]}, 0, 69),
    ],
)
def test_which_frames_are_needed(options, first, last):
    write_clip(70, cut=40)
    needed = select_context(open_frames("clip", fps=24), VideoOptions(**options), None)
    assert [frame.index for frame in needed] == list(range(first, last + 1))


@pytest.mark.parametrize(
    ("arguments", "name", "kind", "mode"),
    [
        ([], "clip_cutout.png", "PNG", "RGBA"),
        (["-o", "a.JPEG"], "a.JPEG", "JPEG", "RGB"),
        (["-o", "a.webp"], "a.webp", "WEBP", "RGBA"),
        (["-o", "a.tif"], "a.tif", "TIFF", "RGBA"),
        (["--frame-type", "tiff", "--background", "red"], "clip_composite.tiff", "TIFF", "RGB"),
        (["--format", "matte", "-o", "a.jpg"], "a.jpg", "JPEG", "L"),
    ],
)
def test_the_name_chooses_the_type_and_a_second_run_replaces_it(arguments, name, kind, mode):
    for _ in range(2):
        assert main(["segment", "clip", "-q", "--frame", "0", "--edges", "map", *arguments]) == 0
    with Image.open(name) as image:
        assert (image.format, image.mode, image.size) == (kind, mode, (320, 192))


@pytest.mark.parametrize(
    "arguments",
    [
        ["soon"],
        ["20"],
        ["9s"],
        ["3", "--start", "10"],
        ["3", "-o", "a.mp4"],
        ["3", "-o", "a.png", "--frame-type", "jpg"],
        ["3", "-o", "a.jpg", "--outline", "red"],
        ["3", "-o", "a.webp", "--format", "hevc"],
        ["3", "--format", "coco"],
        ["3", "--sticker-for", "telegram"],
        ["3", "-o", "wall/3.png"],
    ],
)
def test_a_bad_value_gets_one_line_before_any_work(arguments, capsys):
    forbid_work("segmenting")
    assert main(["segment", "clip", "--frame", *arguments]) == 2
    assert len(capsys.readouterr().err.splitlines()) == 1
    assert {path.name for path in Path().iterdir()} <= {"clip", "wall", "cache"}


def test_a_batch_writes_a_frame_of_each_video_and_keeps_its_settings(capsys):
    batch = ["batch", "clip", "-q", "-o", "out", "--edges", "map", "--aspect", "1:1", "--frame-type", "jpg", "--frame"]
    assert main([*batch, "0"]) == 0
    assert load("out/clip_composite.jpg").shape == (192, 192, 3)
    assert main([*batch, "1"]) == 2
    assert "contains a batch with --frame 0" in capsys.readouterr().err


def test_a_frame_of_an_hdr_video_keeps_its_bits_in_a_format_that_has_them():
    tags = "setparams=color_trc=arib-std-b67:color_primaries=bt2020:colorspace=bt2020nc"
    command = f"ffmpeg -v error -i clip/%05d.png -frames 3 -vf {tags} -pix_fmt yuv420p10le -c:v ffv1 hdr.mkv"
    subprocess.run(command.split(), check=True)
    segment_video("hdr.mkv", "still.png", frame=1, formats=["hevc"], background="original", aspect="1:1", edges="map")
    whole = list(open_frames("hdr.mkv", deep=True))[1].load_image16().image[..., ::-1]
    assert any(np.array_equal(load("still.png"), whole[:, left : left + 192]) for left in range(0, 129, 2))
    assert b"cICP\x09\x12" in Path("still.png").read_bytes()


def test_a_time_means_the_frame_that_is_held_until_a_cut():
    segment_video("clip", "still.png", frame="5.9s", background="original", **OPTIONS | {"fps": 1})
    assert np.array_equal(load("still.png"), load("clip/00005.png"))
