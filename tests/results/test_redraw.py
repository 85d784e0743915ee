"""`isomer correct --redraw`: SAM 2 draws a shot again, after the corrections so far."""

import json

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer.cli.main import main
from isomer.masks import iou
from isomer.media.images.files import read_gray, write_image
from isomer.objects import redrawing
from isomer.options import VideoOptions
from isomer.segment import segment_video
from isomer.segment.tracking import find_objects

# The backend misses the white box, which is carried by the red one.
BOXES = [
    MovingBox(RED, (70, 60), lambda n: (30 + 4 * n, 90)),
    MovingBox((245, 245, 245), (70, 40), lambda n: (30 + 4 * n, 50)),
    MovingBox(BLUE, (40, 40), lambda n: (240, 60 + 3 * n)),
]
TRUTH = [labels for _, labels in render_boxes(BOXES, 3)]


def create_project(folder, boxes):
    for frame, _ in render_boxes(boxes, len(TRUTH)):
        write_image(folder / "clip" / f"{frame.name}.png", frame.image)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("isomer.segment.segmenter.create_backend", lambda *_: ColorBackend())
        find_objects(folder / "clip", VideoOptions(), folder / "clip.isomer.json")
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


def test_a_painted_mask_holds_in_all_frames_and_other_objects_keep_their_ids(project):
    write_image(project.with_name("mask.png"), np.isin(TRUTH[0], (1, 2)) * np.uint8(255))
    correct(project, "--mask", f"{project.with_name('mask.png')}@0", "--redraw", "0")
    assert_shows(read_maps(project, keep=[1]), 1, 2)
    assert_shows(read_maps(project, keep=[2]), 3)


def test_a_clicked_part_is_added_and_a_clicked_object_removed(project):
    correct(project, "--add", "0.2,0.36@0", "--remove", "0.81,0.42@0", "--redraw", "0")
    assert_shows(read_maps(project), 1, 2)


@pytest.mark.parametrize("arguments", [[], ["--object", "2"]])
def test_a_new_object_is_followed_in_both_directions_and_its_twin_is_not(tmp_path, arguments):
    twins = [MovingBox((245, 245, 245), (40, 40), lambda n, y=y: (200 + 6 * n, y)) for y in (20, 120)]
    project = create_project(tmp_path, [BOXES[0], *twins])
    truth = np.stack([labels for _, labels in render_boxes([BOXES[0], *twins], 3)])
    correct(project, "--add", "0.7,0.2@1", *arguments, "--redraw", "1")
    assert iou(read_maps(project, keep=[2]) > 127, truth == 2) > 0.88
    assert iou(read_maps(project, drop=[2]) > 127, truth == 1) > 0.88


def test_what_remains_of_a_removed_object_does_not_replace_the_hidden_main_one(tmp_path, monkeypatch):
    boxes = [
        MovingBox(RED, (70, 60), lambda n: (30 + 4 * n if n else 900, 90)),
        *(MovingBox(BLUE, (side, side), lambda n, x=x: (900 if n else x, 20)) for side, x in ((50, 150), (16, 280))),
    ]
    monkeypatch.setitem(globals(), "TRUTH", [labels for _, labels in render_boxes(boxes, 4)])
    monkeypatch.setattr("isomer.objects.redrawn_shots.split_into_shots", lambda frames: ((0, 0, f) for f in frames))
    project = create_project(tmp_path, boxes)
    correct(project, "--remove", "0.55,0.25@0", "--redraw", "0")
    used_frames, nearest = set(), redrawing.nearest_memories
    monkeypatch.setattr(
        redrawing, "nearest_memories", lambda memories, n: used_frames.update(memories) or nearest(memories, n)
    )
    assert iou(read_maps(project)[3] > 127, TRUTH[3] == 1) > 0.88
    assert used_frames >= {1, 2, 3}


def test_a_shot_is_redrawn_once_and_undone_exactly(project, monkeypatch):
    before = read_maps(project)
    correct(project, "--redraw", "0")
    redrawn = read_maps(project)
    assert (redrawn != before).any()
    with monkeypatch.context() as patch:
        patch.delattr("isomer.networks.sam2.Sam2.encode")
        np.testing.assert_array_equal(read_maps(project), redrawn)
        correct(project, "--remove", "0.81,0.45@2")  # in the first frame SAM 2 loses a part of this box
        clicked = read_maps(project)
    assert_shows(clicked, 1)

    [cache_file] = project.with_suffix(".cache").iterdir()
    cache_file.write_bytes(cache_file.read_bytes()[:500])
    np.testing.assert_array_equal(read_maps(project), clicked)

    correct(project, "--undo")
    correct(project, "--undo")
    np.testing.assert_array_equal(read_maps(project), before)


def test_a_redrawing_stored_without_the_detail_key_gets_no_detail(project):
    correct(project, "--add", "0.2,0.36@0", "--redraw", "0")
    detailed, content = read_maps(project), json.loads(project.read_text())
    assert content["corrections"][-1].pop("detail")
    project.write_text(json.dumps(content))
    correct(project, "--remove", "0.81,0.42@0")
    correct(project, "--undo")
    assert json.loads(project.read_text()) == content
    assert (read_maps(project) != detailed).any((1, 2)).tolist() == [False, True, True]  # all but the corrected frame


def test_a_shot_without_an_object_is_unchanged_and_causes_a_warning(tmp_path):
    project = create_project(tmp_path, [])
    correct(project, "--redraw", "1")
    for _ in range(2):
        with pytest.warns(UserWarning, match="frame 1: no clear object to redraw"):
            assert not find_objects(project, VideoOptions())


@pytest.mark.parametrize("time", ["99", "soon"])
def test_a_wrong_time_is_refused(project, capsys, time):
    assert main(["correct", str(project), "--redraw", time]) == 2
    assert f"--redraw {time}" in capsys.readouterr().err


def test_re_still_abbreviates_remove_and_stores_no_redraw_key(project):
    correct(project, "--re", "0.81,0.42@0")
    [correction] = json.loads(project.read_text())["corrections"]
    assert (correction["remove"], "redraw" in correction) == ([[0.81, 0.42]], False)
