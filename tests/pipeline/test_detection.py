"""Names and commercial use, from the command to its outputs. A stand-in detects boxes by their color."""

import json
import os
from pathlib import Path
from xml.etree import ElementTree

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes

from isomer import Segmenter, segment_video
from isomer.cli.main import main
from isomer.errors import ArgumentError, ArgumentWarning, InputError
from isomer.flow.warp import resize_map
from isomer.masks import iou
from isomer.media.images.files import read_gray, write_image
from isomer.networks.detector import Detection, Detector, load_detector
from isomer.networks.sam2 import load_sam2
from isomer.options import VideoOptions
from isomer.runtime import Runtime
from isomer.runtime.network import load_network
from isomer.tracking.geometry import box_around, draw_box
from isomer.tracking.tracker import TrackedFrame, Tracker
from isomer.weights import NETWORKS, NetworkSpec

GREEN, YELLOW = (20, 190, 40), (220, 210, 10)
NAMES = {RED: "person", BLUE: "dog", GREEN: "chair", YELLOW: "person"}
BOXES = [
    MovingBox(RED, (80, 120), lambda n: (80 + 2 * n, 30)),
    MovingBox(BLUE, (70, 70), lambda n: (185 - 2 * n, 70)),
    MovingBox(GREEN, (50, 60), lambda n: (10, 110)),
    MovingBox(YELLOW, (40, 70), lambda n: (265, 60)),
]
PERSON, DOG, CHAIR, BYSTANDER = 1, 2, 3, 4
FRAMES, TRUTH = zip(*render_boxes(BOXES, 3), strict=True)


def find_colors(image):
    masks = {color: cv2.inRange(image, np.subtract(color, 44.0), np.add(color, 44.0)) > 0 for color in NAMES}
    return {color: mask for color, mask in masks.items() if mask.any()}


class ColorTracker(Tracker):
    """Tracks the color that a prompt shows."""

    def segment(self, prompt):
        masks = find_colors(self.shot.image(prompt.position)).values()
        mask = max(masks, key=lambda mask: iou(mask, draw_box(prompt.box, mask.shape)))
        return np.where(mask, 10, -10).astype(np.float32)

    def track(self, prompts, *_, **__):
        masks = find_colors(self.shot.image(prompts[0].position))
        rough = self.segment(prompts[0]) if prompts[0].box else prompts[0].rough
        color = max(masks, key=lambda color: iou(masks[color], resize_map(rough, *masks[color].shape) > 0.5))
        for position in self.shot.positions:
            yield TrackedFrame(position, find_colors(self.shot.image(position))[color].astype(np.float32))


@pytest.fixture(autouse=True)
def detector(monkeypatch):
    def detect(_, image):
        return [Detection(box_around(mask), {NAMES[color]: 0.99}) for color, mask in find_colors(image).items()]

    monkeypatch.setattr(Detector, "__init__", lambda *_: None)
    monkeypatch.setattr(Detector, "__call__", detect)
    yield
    load_detector.cache_clear()


@pytest.fixture
def tracker(monkeypatch, color_sam):
    monkeypatch.setattr("isomer.pipeline.choosing.Tracker", ColorTracker)


@pytest.fixture(autouse=True)
def clip(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for frame in FRAMES:
        write_image(tmp_path / "clip" / f"{frame.name}.png", frame.image)


def run(command):
    return main([*command.split(), "-q"])


def worst(folder, *ids):
    masks = [read_gray(path) > 127 for path in sorted(Path(folder).glob("*.png"))]
    return min(iou(mask, np.isin(truth, ids)) for mask, truth in zip(masks, TRUTH, strict=True))


@pytest.mark.parametrize(
    ("options", "ids"),
    [
        ("--commercial", [PERSON, DOG]),
        ("--commercial --crop 170,40,90,130", [DOG]),
        ("--commercial --keep 2", [DOG]),
        ("--keep People --detail 0", [PERSON, BYSTANDER]),
        ("--keep dogs --drop person --detail 0", [DOG]),
        ("--drop dog --detail 0", [PERSON, BYSTANDER]),
        ("--keep chair 2 --detail 0", [CHAIR, DOG]),
    ],
)
def test_outputs_show_the_main_things_or_the_named_ones(tracker, options, ids):
    assert run(f"segment clip --format masks -o out {options}") == 0
    assert worst("out", *ids) > 0.93


def test_a_name_that_the_video_lacks_gets_those_that_it_has(tracker, capsys):
    assert run("segment clip --keep cat --format masks -o out") == 2
    assert "--keep cat: no cat found; use person, dog, chair or a point" in capsys.readouterr().err
    assert not Path("out").exists()


def test_objects_are_listed_with_names_and_a_project_gives_the_masks_of_the_command(tracker, capsys):
    assert main(["objects", "clip", "--commercial", "-o", "clip.isomer.json"]) == 0
    output = capsys.readouterr()
    assert [line.split()[:2] for line in output.out.splitlines()[1:]] == [
        ["person", "1"],
        ["dog", "2"],
        ["person", "3"],
    ]
    assert run("segment clip.isomer.json --keep dog --format masks -o dog") == 0
    assert worst("dog", DOG) > 0.93
    assert run("segment clip.isomer.json --format masks -o stored") == 0
    assert run("segment clip --commercial --format masks -o direct") == 0
    for name in os.listdir("direct"):  # noqa: PTH208
        assert Path("stored", name).read_bytes() == Path("direct", name).read_bytes()


def test_annotations_have_the_categories_of_coco(tracker):
    outputs = segment_video("clip", "out", formats=["coco", "youtube-vis", "cvat"], names=True, detail=0).outputs
    for path, key in zip(outputs[:2], ("track_id", "id"), strict=True):
        document = json.loads(path.read_text())
        assert {entry["id"]: entry["name"] for entry in document["categories"]} == {1: "person", 18: "dog"}
        assert {entry[key]: entry["category_id"] for entry in document["annotations"]} == {1: 1, 2: 18, 3: 1}
    root = ElementTree.parse(outputs[2])
    assert [track.get("label") for track in root.iter("track")] == ["person", "dog", "person"]
    assert [label.findtext("name") for label in root.iter("label")] == ["person", "dog"]
    (path,) = segment_video("clip", "dog.json", formats=["coco"], keep=["dog"], detail=0).outputs
    assert [entry["name"] for entry in json.loads(path.read_text())["categories"]] == ["dog"]


def test_a_batch_resumes_only_under_the_same_terms(tracker, capsys):
    for _ in range(2):
        assert run("batch clip -o out --commercial --format masks") == 0
    assert worst(next(Path("out").glob("*_masks")), PERSON, DOG) > 0.93
    assert run("batch clip -o out --format masks") == 2
    assert "contains a batch with --commercial" in capsys.readouterr().err


def test_commercial_use_opens_no_other_weights_also_for_clicks_in_a_project(monkeypatch):
    opened, locate = set(), NetworkSpec.locate
    monkeypatch.setattr(NetworkSpec, "locate", lambda spec, ending: opened.add(spec.name) or locate(spec, ending))
    load_sam2.cache_clear()
    with monkeypatch.context() as patch:
        patch.setattr("isomer.pipeline.choosing.Tracker", ColorTracker)
        assert run("objects clip --commercial --quality best --end 1 -o clip.isomer.json") == 0
    assert run("correct clip.isomer.json --add 0.1,0.75@0") == 0
    assert run("segment clip.isomer.json --objects --format masks coco -o out") == 0
    assert "sam2" in opened
    assert all(NETWORKS[name].license.allows_commercial_use for name in opened)
    mask = read_gray(next(Path("out").glob("*_masks/*1.png"))) > 127
    assert iou(mask, TRUTH[1] > 0) > 0.9
    categories = json.loads(next(Path("out").glob("*.json")).read_text())["categories"]
    assert [(entry["id"], entry["name"]) for entry in categories] == [(1, "person"), (18, "dog"), (91, "object")]


@pytest.mark.parametrize("name", [name for name, spec in NETWORKS.items() if not spec.license.allows_commercial_use])
def test_a_commercial_runtime_refuses_other_weights(name):
    with pytest.raises(InputError, match=f"{name}: these weights are not for commercial use"):
        load_network(name, Runtime.from_options(VideoOptions(commercial=True)))


@pytest.mark.parametrize("option", ["--model isomer_mobilenet_v2", "--detail 256", "--passes 2"])
def test_options_that_need_other_weights_are_refused_by_name(option, capsys):
    assert run(f"segment clip --commercial {option}") == 2
    assert f"{option}: needs " in capsys.readouterr().err


def test_options_of_the_main_network_get_a_warning(tracker):
    with pytest.warns(ArgumentWarning, match="size: has no effect"):
        segment_video("clip", "out", formats=["masks"], commercial=True, size=128)


def test_without_names_nothing_is_detected_and_such_a_project_refuses_them(color_network, monkeypatch):
    monkeypatch.setattr(Detector, "__init__", lambda *_: pytest.fail("the detector is loaded"))
    assert run("objects clip --size 64 --detail 0 -o clip.isomer.json") == 0
    with pytest.raises(ArgumentError, match="commercial: the project was made without it"):
        segment_video("clip.isomer.json", commercial=True)
    with pytest.raises(ArgumentError, match="keep: the project has no names"):
        segment_video("clip.isomer.json", keep=["dog"])


@pytest.mark.parametrize(
    ("options", "ids"), [({"commercial": True}, [PERSON, DOG]), ({"keep": ["dog"], "detail": 0}, [DOG])]
)
def test_frames_in_memory_and_datasets_get_names_and_commercial_use(tracker, options, ids):
    frames = Segmenter(**options)([frame.image for frame in FRAMES])
    assert min(iou(frame.mask(), np.isin(truth, ids)) for frame, truth in zip(frames, TRUTH, strict=True)) > 0.93
    Path("dataset").mkdir()
    Path("clip").rename("dataset/clip")
    assert run(f"predict dataset -o maps {'--keep dog --detail 0' if 'keep' in options else '--commercial'}") == 0
    assert worst("maps/clip", *ids) > 0.93


def test_fast_commercial_use_runs_the_detector_less(tracker, monkeypatch):
    calls, detect = [], Detector.__call__
    monkeypatch.setattr(Detector, "__call__", lambda *arguments: calls.append(quality) or detect(*arguments))
    for quality in "fast", "default":
        assert run(f"segment clip --commercial --quality {quality} --format masks -o {quality}") == 0
    assert (calls.count("fast"), calls.count("default")) == (1, 3)
