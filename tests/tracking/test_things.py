"""Which things of a shot are the main ones; names; the detector's inputs and outputs."""

import numpy as np
import onnx
import pytest
from drawn_objects import RED, MovingBox, render_boxes

from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.networks.detector import Detection, Detector
from isomer.object_names import CATEGORY_IDS
from isomer.object_selector import ObjectName, parse_selector
from isomer.recipes.detr import build_detr
from isomer.tracking.geometry import draw_box
from isomer.tracking.things import Sighting, detect_in_frame, link_sightings, select_main
from isomer.weights import NETWORKS

CENTER, LEFT, RIGHT = (0.4, 0.2, 0.2, 0.6), (0.15, 0.2, 0.2, 0.6), (0.65, 0.2, 0.2, 0.6)


def main_names(*frames):
    """Return the names of the main things; a frame has a name, a box and a motion for each thing."""
    sightings = [
        [Sighting(position, Detection(box, {name: 0.99}), motion) for name, box, motion in frame]
        for position, frame in enumerate(frames)
    ]
    return sorted(thing.name for thing in select_main(link_sightings(sightings)))


@pytest.mark.parametrize(
    ("frame", "names"),
    [
        ([], []),
        ([("cat", CENTER, 0), ("bed", (0, 0, 1, 1), 0)], ["cat"]),
        ([("cat", CENTER, 0), ("person", (0, 0.4, 0.4, 0.6), 0)], ["cat"]),
        ([("person", box, 0) for box in (LEFT, CENTER, RIGHT)], ["person"] * 3),
        ([("person", CENTER, 0.6), ("person", LEFT, 0), ("person", RIGHT, 0)], ["person"] * 3),
        ([("person", CENTER, 1), *(("person", (x, 0.1, 0.2, 0.8), 0) for x in (0.1, 0.25, 0.55, 0.7))], ["person"]),
        ([("person", (x, 0.1, 0.2, 0.8), 1) for x in (0.1, 0.25, 0.4, 0.55, 0.7)], ["person"] * 5),
        ([("person", CENTER, 0), ("person", (0.9, 0.1, 0.04, 0.1), 1)], ["person"]),
        ([("person", CENTER, 1), ("bicycle", (0.3, 0.5, 0.4, 0.4), 1)], ["bicycle", "person"]),
        ([("person", CENTER, 1), ("bicycle", RIGHT, 0)], ["person"]),
        ([("person", CENTER, 1), ("handbag", (0.55, 0.5, 0.1, 0.15), 1)], ["handbag", "person"]),
        ([("sports ball", (0.4, 0.4, 0.15, 0.2), 1), ("car", LEFT, 0)], ["sports ball"]),
    ],
)
def test_main_things(frame, names):
    assert main_names(frame, frame, frame) == names


def test_the_whole_shot_decides_about_a_name_and_a_passer_by():
    cat = ("cat", CENTER, 0)
    assert main_names([cat], [("dog", CENTER, 0), ("person", LEFT, 1)], [cat]) == ["cat"]


def test_dancers_side_by_side_are_not_exchanged_when_they_move_in_turn():
    left = [((0.41, 0.26, 0.12, 0.64), 1), ((0.4, 0.23, 0.13, 0.66), 0.1), ((0.37, 0.29, 0.23, 0.62), 0.6)]
    right = [((0.57, 0.15, 0.12, 0.82), 0.5), ((0.51, 0.15, 0.19, 0.81), 1), ((0.47, 0.18, 0.39, 0.77), 0.5)]
    frames = [
        [Sighting(position, Detection(box, {"person": 1}), motion) for box, motion in pair]
        for position, pair in enumerate(zip(left, right, strict=True))
    ]
    tracks = [[(s.detection.box, s.motion) for s in thing.sightings] for thing in link_sightings(frames)]
    assert tracks == [right, left]


def test_an_animal_at_rest_comes_before_what_seems_to_move_beside_it():
    frames, _ = zip(*render_boxes([MovingBox(RED, (70, 60), lambda n: (60 + 3 * n, 60))], 3), strict=True)
    shot = Shot(lambda positions: [frames[n].image for n in positions], range(3))
    things = link_sightings([detect_in_frame(shot, 0, lambda image: [Detection((0.6, 0.3, 0.2, 0.3), {"cow": 0.9})])])
    assert [thing.name for thing in things] == ["cow", ""]


def test_a_thing_that_takes_the_place_of_the_main_one_is_main_too():
    assert main_names(*[[("person", CENTER, 1)]] * 8, [("bus", (0.1, 0.1, 0.8, 0.8), 1)]) == ["bus", "person"]


@pytest.mark.parametrize("speed", [0, 3])
def test_what_moves_on_its_own_is_a_thing_without_a_name_but_a_pan_is_none(speed):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 60), lambda n: (100 + speed * n, 60))], 3), strict=True)
    shot = Shot(lambda positions: [frames[n].image[:, 2 * n : 300 + 2 * n].copy() for n in positions], range(3))
    things = link_sightings([detect_in_frame(shot, 0, lambda image: [])])
    assert [thing.name for thing in things] == [""] * bool(speed)
    for thing in things:
        assert iou(draw_box(thing.sightings[0].detection.box, (192, 300)), truth[0][:, :300] > 0) > 0.6


def test_names_in_any_case_and_in_the_plural():
    for name in CATEGORY_IDS:
        assert parse_selector(name.upper()) == parse_selector(name + "s") == ObjectName(name)
    texts = {"People": "person", "buses": "bus", "wine_glasses": "wine glass", "mice": "mouse", "sofa": "couch"}
    assert {text: parse_selector(text).name for text in texts} == texts


@pytest.mark.parametrize(("text", "name"), [("dgo", "dog"), ("bycicle", "bicycle"), ("Women", "person")])
def test_an_unknown_name_gets_the_nearest(text, name):
    with pytest.raises(ValueError, match=f"did you mean {name}"):
        parse_selector(text)


def test_the_detector_returns_names_and_boxes_inside_the_image(monkeypatch):
    def run(inputs):
        assert inputs["pixels"].shape == (1, 3, 352, 640)
        assert inputs["places"].shape == (11 * 20, 256)
        logits = np.zeros((2, 92), np.float32)
        logits[0, 91] = logits[1, 18] = 20  # nothing, and a dog
        return [logits, np.float32([[0.5, 0.5, 1, 1], [0.1, 0.5, 0.4, 0.2]])]

    monkeypatch.setattr("isomer.networks.detector.load_network", lambda *_: run)
    (detection,) = Detector()(np.zeros((90, 160, 3), np.uint8))
    assert (detection.name, detection.box) == ("dog", pytest.approx((0, 0.4, 0.3, 0.2)))


def test_the_graph_and_the_card_of_the_detector_are_up_to_date():
    assert onnx.load(NETWORKS["detr"].locate(".onnx")) == build_detr()
    assert ", ".join(sorted(CATEGORY_IDS)) in " ".join(NETWORKS["detr"].card.read_text().split())
