"""Names, from the command to its outputs. A stand-in detects boxes by their color."""

import json
import os
from pathlib import Path
from xml.etree import ElementTree

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from stand_ins.networks import forbid_detector, lose_detector, use_detector
from stand_ins.work import forbid_work

from isomer import Segmenter, segment_video
from isomer.cli.main import main
from isomer.errors import ArgumentError
from isomer.masks import iou
from isomer.media.images.files import read_gray, read_image, write_image
from isomer.objects.geometry import box_around
from isomer.runtime.networks.detector import Detection

GREEN, YELLOW = (20, 190, 40), (220, 210, 10)
MAGENTA = 200, 30, 200
NAMES = {MAGENTA: "bicycle", RED: "person", BLUE: "dog", GREEN: "chair", YELLOW: "person"}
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


def detect(image):
    return [Detection(box_around(mask), {NAMES[color]: 0.99}) for color, mask in find_colors(image).items()]


@pytest.fixture(autouse=True)
def detector():
    use_detector(detect)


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
        ("--names", [PERSON, DOG, CHAIR, BYSTANDER]),
        ("--keep dog --crop 170,40,90,130", [DOG]),
        ("--keep People", [PERSON, BYSTANDER]),
        ("--keep dogs --drop person", [DOG]),
        ("--drop dog", [PERSON, CHAIR, BYSTANDER]),
        ("--keep chair 2", [CHAIR, DOG]),
    ],
)
def test_outputs_show_the_main_things_or_the_named_ones(color_network, options, ids):
    assert run(f"segment clip --format masks -o out {options}") == 0
    assert worst("out", *ids) > 0.93


def test_a_name_that_the_video_lacks_gets_those_that_it_has(color_network, capsys):
    assert run("segment clip --keep cat --format masks -o out") == 2
    assert "--keep cat: no cat found; use person, dog, chair or a point" in capsys.readouterr().err
    assert not Path("out").exists()


def test_objects_are_listed_with_names_and_a_project_gives_the_masks_of_the_command(color_network, capsys):
    assert main(["objects", "clip", "--names", "-o", "clip.isomer.json"]) == 0
    names = [line.split()[0] for line in capsys.readouterr().out.splitlines()[1:]]
    assert sorted(names) == ["chair", "dog", "person", "person"]
    assert run("segment clip.isomer.json --keep dog --format masks -o dog") == 0
    assert worst("dog", DOG) > 0.93
    assert run("segment clip.isomer.json --format masks -o stored") == 0
    assert run("segment clip --names --keep all --format masks -o direct") == 0
    for name in os.listdir("direct"):  # noqa: PTH208
        assert Path("stored", name).read_bytes() == Path("direct", name).read_bytes()


def test_annotations_have_the_categories_of_coco(color_network):
    outputs = segment_video("clip", "out", formats=["coco", "youtube-vis", "cvat"], names=True).outputs
    for path, key in zip(outputs[:2], ("track_id", "id"), strict=True):
        document = json.loads(path.read_text())
        assert {entry["id"]: entry["name"] for entry in document["categories"]} == {1: "person", 18: "dog", 62: "chair"}
        assert {entry[key]: entry["category_id"] for entry in document["annotations"]} == {1: 1, 2: 18, 3: 62, 4: 1}
    root = ElementTree.parse(outputs[2])
    assert [track.get("label") for track in root.iter("track")] == ["person", "dog", "chair", "person"]
    assert [label.findtext("name") for label in root.iter("label")] == ["person", "dog", "chair"]
    (path,) = segment_video("clip", "dog.json", formats=["coco"], keep=["dog"]).outputs
    assert [entry["name"] for entry in json.loads(path.read_text())["categories"]] == ["dog"]


def test_a_batch_resumes_only_under_the_same_terms(color_network, capsys):
    for _ in range(2):
        assert run("batch clip -o out --commercial --format masks") == 0
    assert worst(next(Path("out").glob("*_masks")), PERSON, DOG, CHAIR, BYSTANDER) > 0.93
    assert run("batch clip -o out --format masks") == 2
    assert "contains a batch with --commercial" in capsys.readouterr().err


def test_commercial_use_turns_no_detector_on(color_network, capsys):
    forbid_detector()
    assert main(["objects", "clip", "--commercial", "--json"]) == 0
    assert [entry.get("category") for entry in json.loads(capsys.readouterr().out)["objects"]] == [None] * 4


def test_without_names_nothing_is_detected_and_such_a_project_refuses_them(color_network):
    forbid_detector()
    assert run("objects clip --size 64 -o clip.isomer.json") == 0
    with pytest.raises(ArgumentError, match="keep: the project has no names"):
        segment_video("clip.isomer.json", keep=["dog"])


def test_a_project_allows_commercial_use_if_its_weights_do(color_network):
    assert run("objects clip --size 64 -o free.isomer.json") == 0
    assert segment_video("free.isomer.json", commercial=True).frames == len(FRAMES)
    assert run("objects clip --size 64 --model mine.onnx -o other.isomer.json") == 0
    with pytest.raises(ArgumentError, match="commercial: the project was made with weights that may rule out"):
        segment_video("other.isomer.json", commercial=True)


@pytest.mark.heavy
@pytest.mark.parametrize(("options", "ids"), [({"commercial": True}, [1, 2, 3, 4]), ({"keep": ["dog"]}, [DOG])])
def test_frames_in_memory_and_datasets_get_names_and_commercial_use(color_network, options, ids):
    frames = Segmenter(**options)([frame.image for frame in FRAMES])
    assert min(iou(frame.mask(), np.isin(truth, ids)) for frame, truth in zip(frames, TRUTH, strict=True)) > 0.93
    Path("dataset").mkdir()
    Path("clip").rename("dataset/clip")
    assert run(f"predict dataset -o maps {'--keep dog' if 'keep' in options else '--commercial'}") == 0
    assert worst("maps/clip", *ids) > 0.93


@pytest.mark.heavy
def test_fast_runs_the_detector_less(color_network):
    calls = []
    use_detector(lambda image: calls.append(quality) or detect(image))
    for quality in "fast", "default":
        assert run(f"segment clip --names --quality {quality} --format masks -o {quality}") == 0
    assert (calls.count("fast"), calls.count("default")) == (1, 2)  # the clip has two anchors


def segment_boxes(boxes, length, **options):
    """The stand-in is unsure of a mask with several colors, so the real detail network would decide."""
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    return list(Segmenter(edges="map", detail=0, **options)([frame.image for frame in frames])), truths


@pytest.mark.heavy
def test_a_named_thing_is_traced_back_to_where_it_comes_in_and_keeps_one_id(color_network):
    dog = MovingBox(BLUE, (60, 50), lambda n: (max(320 - 4 * (n - 30), 150), 100))
    frames, truths = segment_boxes([MovingBox(RED, (60, 120), lambda n: (20 + n // 2, 30)), dog], 130, names=True)
    for frame, truth in zip(frames, truths, strict=True):
        assert np.count_nonzero((frame.labels == 2) ^ (truth == 2)) < 700, frame.index
    assert frames[-1].names == {1: "person", 2: "dog"}


@pytest.mark.heavy
def test_things_of_a_name_need_no_main_network(color_network):
    forbid_work("running the main network")
    people = [MovingBox(RED, (50, 120), lambda n: (20 + n, 30)), MovingBox(YELLOW, (50, 120), lambda n: (200, 30 + n))]
    frames, truths = segment_boxes(people, 36, keep=["person"])
    assert min(iou(frame.mask(), truth > 0) for frame, truth in zip(frames, truths, strict=True)) > 0.85


@pytest.mark.heavy
def test_a_blank_frame_does_not_end_a_named_thing(color_network):
    frames, truths = zip(*render_boxes([MovingBox(BLUE, (70, 70), lambda n: (40 + n, 60))], 30), strict=True)
    images = [frame.image * np.uint8(frame.index != 27) for frame in frames]
    *_, last = Segmenter(keep=["dog"])(images)
    assert iou(last.mask(), truths[-1] > 0) > 0.9


def test_best_needs_no_detector(color_network):
    lose_detector()
    assert run("segment clip --quality best --detail 0 --format masks -o out") == 0  # see `segment_boxes`
    assert worst("out", PERSON, DOG, CHAIR, BYSTANDER) > 0.9


@pytest.mark.parametrize("command", ["clip -o out/hidden.mp4", "batch clip -o out --format composite"])
@pytest.mark.parametrize("options", ["--keep all --background blur", "--drop 1 --background black"])
def test_hiding_everybody_without_a_detector_writes_nothing(color_network, capsys, command, options):

    lose_detector()
    assert run(f"{command} --invert {options}") == 2
    assert capsys.readouterr().err == "isomer: the search for what to hide needs the detector: cannot be downloaded\n"
    assert not list(Path().rglob("*.mp4"))


def list_unhidden(boxes, count, options):
    """Hide objects; return the pairs of frame and true ID whose pixels have stayed as they were."""
    frames, truths = zip(*render_boxes(boxes, count), strict=True)
    for frame in frames:
        write_image(Path("many", f"{frame.name}.png"), frame.image)
    assert main(["many", "--invert", "--background", "pixelate", "--format", "composites", "-o", "out", *options]) == 0
    same = [(frame.image == read_image(Path("out", f"{frame.name}.png"))).all(2) for frame in frames]
    pairs = ((index, int(n)) for index, truth in enumerate(truths) for n in np.unique(truth)[1:])
    return {(index, n) for index, n in pairs if same[index][truths[index] == n].mean() > 0.1}


@pytest.mark.heavy
@pytest.mark.parametrize("options", ["--keep person", "--keep all"])
@pytest.mark.parametrize("frames", [range(4, 5), range(7, 10)])
def test_somebody_small_who_looks_in_is_hidden_too(color_network, options, frames):
    visitor = MovingBox(YELLOW, (16, 24), lambda n: (270, 60) if n in frames else None)
    before = f"({frames[0] - 2}|{frames[0] - 1})"  # the cover may begin a frame early
    with pytest.warns(UserWarning, match=f"check frames {before}, {frames[-1] + 1} before you publish"):
        assert not list_unhidden([BOXES[0], visitor], 16, options.split())


def test_a_person_whom_the_detector_misses_is_hidden_but_not_a_dog(color_network):
    stranger = MovingBox((20, 200, 200), (60, 100), lambda n: (255, 40))
    assert list_unhidden([*BOXES[:2], stranger], 3, ["--keep", "person"]) == {(index, DOG) for index in range(3)}
