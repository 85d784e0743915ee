"""`isomer correct --redraw`: SAM 2 draws a shot again, after the corrections so far."""

import json

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer.cli.main import main
from isomer.masks import iou
from isomer.media.images.files import read_gray, write_image
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects, segment_video

# The backend misses the white box, which is carried by the red one.
BOXES = [
    MovingBox(RED, (70, 60), lambda n: (30 + 4 * n, 90)),
    MovingBox((245, 245, 245), (70, 40), lambda n: (30 + 4 * n, 50)),
    MovingBox(BLUE, (40, 40), lambda n: (240, 60 + 3 * n)),
]
TRUTH = [labels for _, labels in render_boxes(BOXES, 3)]

pytestmark = pytest.mark.usefixtures("shared_features")


def create_project(folder, boxes):
    for frame, _ in render_boxes(boxes, len(TRUTH)):
        write_image(folder / "clip" / f"{frame.name}.png", frame.image)
    find_objects(folder / "clip", VideoOptions(backend=ColorBackend(), tracking=0), folder / "clip.isomer.json")
    return folder / "clip.isomer.json"


@pytest.fixture
def project(tmp_path):
    return create_project(tmp_path, BOXES)


def correct(project, *arguments):
    assert main(["correct", str(project), *arguments]) == 0


def read_maps(project, **options):
    [folder] = segment_video(project, project.with_name("maps"), formats=["probabilities"], **options).outputs
    return np.stack([read_gray(path) for path in sorted(folder.iterdir())])


def assert_shows(maps, *boxes):
    assert min(iou(values > 127, np.isin(truth, boxes)) for values, truth in zip(maps, TRUTH, strict=True)) > 0.88


@pytest.mark.heavy
def test_a_painted_mask_holds_in_all_frames_and_other_objects_keep_their_ids(project):
    write_image(project.with_name("mask.png"), np.isin(TRUTH[0], (1, 2)) * np.uint8(255))
    correct(project, "--mask", f"{project.with_name('mask.png')}@0", "--redraw", "0")
    assert_shows(read_maps(project, keep=[1]), 1, 2)
    assert_shows(read_maps(project, keep=[2]), 3)


@pytest.mark.heavy
def test_a_clicked_part_is_added_and_a_clicked_object_removed(project):
    correct(project, "--add", "0.2,0.36@0", "--remove", "0.81,0.42@0", "--redraw", "0")
    assert_shows(read_maps(project), 1, 2)


@pytest.mark.heavy
@pytest.mark.parametrize("arguments", [[], ["--object", "2"]])
def test_a_new_object_is_followed_in_both_directions_and_its_twin_is_not(tmp_path, arguments):
    twins = [MovingBox((245, 245, 245), (40, 40), lambda n, y=y: (200 + 6 * n, y)) for y in (20, 120)]
    project = create_project(tmp_path, [BOXES[0], *twins])
    truth = np.stack([labels for _, labels in render_boxes([BOXES[0], *twins], 3)])
    correct(project, "--add", "0.7,0.2@1", *arguments, "--redraw", "1")
    assert iou(read_maps(project, keep=[2]) > 127, truth == 2) > 0.88
    assert iou(read_maps(project, drop=[2]) > 127, truth == 1) > 0.88


def test_a_shot_is_redrawn_once_and_undone_exactly(project, color_sam):
    before = read_maps(project)
    correct(project, "--redraw", "0")
    redrawn = read_maps(project)
    assert (redrawn != before).any()
    encoded = color_sam.encoded
    np.testing.assert_array_equal(read_maps(project), redrawn)
    correct(project, "--undo")
    np.testing.assert_array_equal(read_maps(project), before)
    assert color_sam.encoded == encoded > 0


def test_a_shot_without_an_object_is_unchanged_and_causes_a_warning(tmp_path):
    project = create_project(tmp_path, [])
    with pytest.warns(UserWarning, match="frame 1: no clear object to redraw"):
        add_corrections(project, [Correction(1, redraw=True)])
    assert not find_objects(project, VideoOptions())


@pytest.mark.parametrize("time", ["99", "soon"])
def test_a_wrong_time_is_refused(project, capsys, time):
    assert main(["correct", str(project), "--redraw", time]) == 2
    assert f"--redraw {time}" in capsys.readouterr().err


def test_a_click_stores_no_redraw_key(project, color_sam):
    correct(project, "--remove", "0.81,0.42@0")
    [correction] = json.loads(project.read_text())["corrections"]
    assert (correction["remove"], "redraw" in correction) == ([[0.81, 0.42]], False)
