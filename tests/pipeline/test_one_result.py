"""The command, Python, a project and a batch give the same masks, also where there are bystanders."""

import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from drawn_objects import HEIGHT, RED, WIDTH, MovingBox, render_boxes

import isomer
from isomer.batch.inputs import Video
from isomer.batch.options import BatchOptions
from isomer.batch.shards import Shard
from isomer.batch.worker import BatchWorker
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media import open_frames
from isomer.media.images.files import read_gray, write_image
from isomer.options import VideoOptions
from isomer.pipeline import find_objects, open_project
from isomer.storage.project import read_project

# The second box is small, far from the first, and so pale that the backend is uncertain of it.
BOXES = [MovingBox(RED, (90, 90), lambda n: (20 + 2 * n, 10)), MovingBox((190, 97, 97), (30, 30), lambda n: (260, 140))]
TRUTH = np.stack([labels for _, labels in render_boxes(BOXES, 8)])


@pytest.fixture
def clip(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, color_network: None, color_sam: object) -> Path:
    """A folder of frames; the networks are replaced for the command line and batches too."""
    monkeypatch.chdir(tmp_path)
    for frame, _ in render_boxes(BOXES, len(TRUTH)):
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image)
    return tmp_path / "clip"


def read(folder: str | Path) -> np.ndarray:
    return np.stack([read_gray(path) for path in sorted(Path(folder).glob("*.png"))])


def segment(video: str | Path, **options: Any) -> np.ndarray:
    return read(isomer.segment_video(video, "out", formats=["probabilities"], **options).outputs[0])


def by_command(clip: Path, **options: Any) -> np.ndarray:
    flags = [word for name, value in options.items() for word in (f"--{name}", str(value))]
    assert main(["segment", str(clip), "--format", "probabilities", "-o", "command", "-q", *flags]) == 0
    return read("command")


def by_segmenter(clip: Path, **options: Any) -> np.ndarray:
    return np.rint([255 * frame.probability for frame in isomer.Segmenter(**options)(open_frames(clip))])


def by_project(clip: Path, **options: Any) -> np.ndarray:
    find_objects(clip, VideoOptions(**options), "clip.isomer.json")
    return segment("clip.isomer.json")


def by_shards(clip: Path, **options: Any) -> np.ndarray:
    worker = BatchWorker(BatchOptions(formats=("probabilities",), **options))
    worker.load()
    video = Video(clip, clip.with_name("batch"))
    for shard in (Shard(0, 4), Shard(4, None)):
        worker.segment_shard(video, clip.with_name("shards"), shard)
    return read(worker.merge_shards(video, clip.with_name("shards")).outputs[0])


@pytest.mark.heavy
@pytest.mark.parametrize("options", [{}, {"crop": "10,0,300,180"}], ids=["default", "crop"])
def test_all_ways_give_the_same_maps(options: dict[str, Any], clip: Path) -> None:
    expected = segment(clip, **options)
    assert (expected[TRUTH == 1] > 127).mean() > 0.9
    assert not (expected[TRUTH == 2] > 127).any()
    for way in by_command, by_segmenter, by_project, by_shards:
        np.testing.assert_array_equal(way(clip, **options), expected, way.__name__)


@pytest.mark.heavy
def test_all_ways_track_the_same_frames(clip: Path, color_sam: Any) -> None:
    """The command passes the values of its preset, while Python leaves them open."""
    for frame, _ in render_boxes([MovingBox(RED, (90, 90), lambda n: (20 + n // 2, 10))], 10):
        write_image(clip / f"{frame.name}.png", frame.image)
    options = {"quality": "best", "detail": 0}
    expected, encoded = by_command(clip, **options), color_sam.encoded
    for way in segment, by_segmenter, by_project:
        color_sam.encoded = 0
        np.testing.assert_array_equal(way(clip, **options), expected, way.__name__)
        assert color_sam.encoded == encoded


@pytest.mark.heavy
def test_a_bystander_can_be_selected_in_a_project_as_in_its_video(clip: Path) -> None:
    expected = segment(clip, keep=[(275, 155, 0)])
    assert (expected[TRUTH == 2] > 127).mean() > 0.7
    find_objects(clip, VideoOptions(), "clip.isomer.json")
    np.testing.assert_array_equal(segment("clip.isomer.json", keep=[(275, 155, 0)]), expected)
    np.testing.assert_array_equal(segment("clip.isomer.json", keep=[2]), segment(clip, keep=[2]))


@pytest.mark.parametrize(
    ("output", "options", "expected"), [("a.webm", {}, "a.webm"), (None, {"background": "red"}, "clip_composite.mp4")]
)
def test_the_suffix_and_the_background_choose_the_format(clip: Path, output: Any, options: Any, expected: str) -> None:
    [path] = isomer.segment_video(clip, output, end=2, **options).outputs
    assert (path.name, path.is_file()) == (expected, True)


def test_a_point_may_be_a_tuple_of_pixels(clip: Path) -> None:
    masks = segment(clip, at=(275, 155, 1), end=2) > 127
    assert masks[TRUTH[:3] == 2].mean() > 0.8
    assert not masks[TRUTH[:3] == 1].any()
    with pytest.raises(InputError, match=f"outside the frame, which has {WIDTH}x{HEIGHT} pixels"):
        segment(clip, at=(WIDTH, 5, 0.1))


@pytest.mark.filterwarnings("ignore:.*changes nothing")  # the second point is on an object
def test_correcting_a_video_creates_its_project(clip: Path) -> None:
    for count, point in enumerate(["275,155@0", "60,50@0"], start=1):
        assert main(["correct", "clip", "--add", point, "-q"]) == 0
        assert len(read_project("clip.isomer.json").corrections) == count
    assert (segment("clip.isomer.json")[TRUTH > 0] > 127).mean() > 0.9


def test_a_project_keeps_its_rate_and_its_excerpt(clip: Path, capsys: pytest.CaptureFixture[str]) -> None:
    find_objects(clip, VideoOptions(fps="10", start="0.4s"), "clip.isomer.json")
    with open_project("clip.isomer.json") as opened:
        assert (opened.frames.fps, [frame.index for frame in opened.frames]) == (10, [4, 5, 6, 7])
    assert main(["correct", "clip.isomer.json", "--add", "0.5,0.5@0.1s"]) == 2
    assert "before the first frame, 4, at 0.40 s" in capsys.readouterr().err


def test_masks_of_an_excerpt_become_a_project(clip: Path) -> None:
    isomer.segment_video(clip, "part", formats=["masks"], start=3, end=5)
    assert main(["convert", "part", "--video", "clip", "-o", "part.isomer.json", "-q"]) == 0
    np.testing.assert_array_equal(segment("part.isomer.json", edges="map") > 127, read("part") > 127)


def test_a_project_survives_file_managers_and_windows(clip: Path) -> None:
    Path("sub").mkdir()
    clip = clip.rename("sub/clip")
    find_objects(clip, VideoOptions(end=2), path := Path("clip.isomer.json"))
    content = json.loads(path.read_text())
    assert content["video"] == "sub/clip"
    path.write_text(json.dumps(content | {"video": "sub\\clip"}))
    (clip / ".DS_Store").write_bytes(b"\0")
    assert len(segment(path)) == 3
