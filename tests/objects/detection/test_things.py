"""The sources of things; names; the detector's inputs and outputs."""

import numpy as np
import onnx
import pytest
from drawn_objects import BLUE, RED, MovingBox, render_boxes
from stand_ins.networks import use_graph

from isomer.flow.shot import Shot
from isomer.objects.detection.detected_objects import DetectedObject, Sighting, link_sightings
from isomer.objects.detection.sightings import detect_in_frame, is_named_again
from isomer.objects.geometry import box_around
from isomer.options.object_names import CATEGORY_IDS
from isomer.options.object_selector import ObjectName, parse_selector
from isomer.runtime.networks.detector import Detection, Detector
from isomer.weights import NETWORKS
from recipes.detr import build_detr


def test_dancers_side_by_side_are_not_exchanged_when_they_move_in_turn():
    left = [((0.41, 0.26, 0.12, 0.64), 1), ((0.4, 0.23, 0.13, 0.66), 0.1), ((0.37, 0.29, 0.23, 0.62), 0.6)]
    right = [((0.57, 0.15, 0.12, 0.82), 0.5), ((0.51, 0.15, 0.19, 0.81), 1), ((0.47, 0.18, 0.39, 0.77), 0.5)]
    frames = [
        [Sighting(position, Detection(box, {"person": 1}), motion) for box, motion in pair]
        for position, pair in enumerate(zip(left, right, strict=True))
    ]
    tracks = [[(s.detection.box, s.motion) for s in thing.sightings] for thing in link_sightings(frames)]
    assert tracks == [right, left]


def test_a_thing_that_moves_comes_before_a_larger_one_at_rest():
    frames, truths = zip(*render_boxes([MovingBox(BLUE, (60, 50), lambda n: (60 + 4 * n, 60))], 3), strict=True)
    found = [Detection((0.5, 0.2, 0.3, 0.5), {"bench": 0.99}), Detection(box_around(truths[0] > 0), {"car": 0.99})]
    shot = Shot(frames.__getitem__, range(3))
    assert [thing.name for thing in link_sightings([detect_in_frame(shot, 0, lambda _: found)])] == ["car", "bench"]


@pytest.mark.parametrize("second_name", ["person", "bird"])
def test_the_second_look_shows_the_thing_in_the_middle_with_half_of_the_view(second_name):
    ((frame, truth),) = render_boxes([MovingBox(RED, (40, 48), lambda n: (20, 30))], 1)

    def detect(view):
        box = box_around(np.ptp(view, axis=2) > 70)
        assert box == pytest.approx((0.375, 0.25, 0.25, 0.5), abs=0.02)
        return [Detection(box, {second_name: 0.9})]

    thing = DetectedObject([Sighting(0, Detection(box_around(truth > 0), {"person": 0.9}))])
    assert is_named_again(thing, Shot(lambda _: frame, range(1)), detect) == (second_name == "person")


def test_names_in_any_case_and_in_the_plural():
    for name in CATEGORY_IDS:
        assert parse_selector(name.upper()) == parse_selector(name + "s") == ObjectName(name)
    texts = {"People": "person", "buses": "bus", "wine_glasses": "wine glass", "mice": "mouse", "sofa": "couch"}
    assert {text: parse_selector(text).name for text in texts} == texts


@pytest.mark.parametrize(("text", "name"), [("dgo", "dog"), ("bycicle", "bicycle"), ("Women", "person")])
def test_an_unknown_name_gets_the_nearest(text, name):
    with pytest.raises(ValueError, match=f"did you mean {name}"):
        parse_selector(text)


def test_the_detector_returns_names_and_boxes_inside_the_image():
    def run(inputs):
        assert inputs["pixels"].shape == (1, 3, 352, 640)
        assert inputs["places"].shape == (11 * 20, 256)
        logits = np.zeros((2, 92), np.float32)
        logits[0, 91] = logits[1, 18] = 20  # nothing, and a dog
        return [logits, np.float32([[0.5, 0.5, 1, 1], [0.1, 0.5, 0.4, 0.2]])]

    use_graph("detr", run)
    (detection,) = Detector()(np.zeros((90, 160, 3), np.uint8))
    assert (detection.name, detection.box) == ("dog", pytest.approx((0, 0.4, 0.3, 0.2)))


def test_the_graph_and_the_card_of_the_detector_are_up_to_date():
    assert onnx.load(NETWORKS["detr"].locate(".onnx")) == build_detr()
    assert ", ".join(sorted(CATEGORY_IDS)) in " ".join(NETWORKS["detr"].card.read_text().split())
