"""The first correction of a video uses the masks of the run before, and its project gets IDs once they matter."""

import json
import shutil
from pathlib import Path

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from stand_ins.networks import describe_objects_by_colors
from stand_ins.work import count_work

from isomer import read_segmented
from isomer.cli.main import main
from isomer.errors import InputError
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects

PROJECT = Path("clip.isomer.json")
REMOVE_BLUE = ["--remove", "245,36@2"]


@pytest.fixture(autouse=True)
def clip(color_network, monkeypatch, tmp_path, tmp_path_factory):
    """Work beside a short clip of two boxes, with a cache."""
    monkeypatch.delenv("ISOMER_REUSE")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.getbasetemp() / "cache"))  # networks compile only once
    describe_objects_by_colors()
    monkeypatch.chdir(tmp_path)
    Path("clip").mkdir()
    boxes = [MovingBox(RED, (70, 90), lambda n: (20 + 3 * n, 50)), MovingBox(BLUE, (50, 60), lambda n: (220, 3 * n))]
    for frame, _ in render_boxes(boxes, 4):
        cv2.imwrite(f"clip/{frame.name}.png", frame.image[..., ::-1])


def segment(*options):
    assert main(["segment", "clip", "--format", "masks", "--edges", "map", "-o", "out", *options]) == 0
    masks = np.array([cv2.imread(str(file), 0) > 0 for file in sorted(Path("out").rglob("*.png"))])
    shutil.rmtree("out")
    return masks


def correct(*options):
    assert main(["correct", "clip", *options]) == 0


def list_ids():
    return [obj["number"] for obj in json.loads(PROJECT.read_text())["objects"]]


@pytest.mark.parametrize("options", [[], ["--objects"]])
@pytest.mark.parametrize("marks", [REMOVE_BLUE, ["--erase", "245,36@2", "--radius", "60"]])
def test_the_video_is_not_segmented_again(options, marks):
    before = segment(*options)
    runs, votes = count_work("segmenting"), count_work("running the main network")
    correct(*marks)
    after = segment(*options)
    assert (len(runs), len(votes)) == (0, 0)
    assert before[:, :, 200:].any(axis=(1, 2)).all()
    assert not after[:, :, 200:].any()
    assert np.array_equal(after[:, :, :200], before[:, :, :200])


def test_python_corrects_a_video_without_segmenting_it_again():
    list(read_segmented("clip", edges="map", reuse=True))
    runs = count_work("segmenting")
    add_corrections("clip", [Correction(2, remove=((0.77, 0.2),))], options=VideoOptions(reuse=True))
    assert not any(frame.mask()[:, 200:].any() for frame in read_segmented("clip", edges="map"))
    assert not runs


def test_a_refused_first_correction_leaves_no_project():
    with pytest.raises(InputError, match="frame 9"):
        add_corrections("clip", [Correction(9, remove=((0.77, 0.2),))])
    assert not list(Path().glob("clip.*"))


@pytest.mark.parametrize(
    "use_ids",
    [
        lambda: find_objects(PROJECT, VideoOptions()),
        lambda: segment("--keep", "1"),
        lambda: correct("--add", "60,90@0", "--object", "1"),
        lambda: correct("--box", "15,45,80,100@0"),
    ],
    ids=["list", "select", "object", "box"],
)
@pytest.mark.filterwarnings("ignore:.*changes nothing")
def test_a_project_gets_the_ids_of_the_tracker_once_and_keeps_its_corrections(use_ids):
    segment()
    correct(*REMOVE_BLUE)
    assert list_ids() == []
    runs = count_work("segmenting")
    use_ids()
    use_ids()
    assert (list_ids(), len(runs)) == ([1, 2], 1)
    masks = segment()
    assert masks[:, 90, 60].all()
    assert not masks[:, :, 200:].any()
