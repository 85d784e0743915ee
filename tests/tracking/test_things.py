"""The sources of things; names; the detector's inputs and outputs."""

import numpy as np
import onnx
import pytest
from color_sam import ColorSam
from drawn_objects import BLUE, RED, MovingBox, render_boxes

from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import iou
from isomer.networks.detector import Detection, Detector
from isomer.networks.dinov2 import Dinov2
from isomer.object_names import CATEGORY_IDS
from isomer.object_selector import ObjectName, parse_selector
from isomer.recipes.detr import build_detr
from isomer.tracking.geometry import box_around, draw_box
from isomer.tracking.sources import detect_in_frame, is_named_again
from isomer.tracking.things import Sighting, Thing, link_sightings
from isomer.tracking.tracker import Tracker
from isomer.weights import NETWORKS


def red_is_salient(image):
    return (np.abs(image - np.array(RED)).max(2) < 45).astype(np.float32)


def find_things(images, detect=lambda image: []):
    tracker = Tracker(ColorSam(), Shot(lambda positions: [images[n] for n in positions], range(len(images))))
    return link_sightings([detect_in_frame(tracker, 0, detect, red_is_salient)])


def test_dancers_side_by_side_are_not_exchanged_when_they_move_in_turn():
    left = [((0.41, 0.26, 0.12, 0.64), 1), ((0.4, 0.23, 0.13, 0.66), 0.1), ((0.37, 0.29, 0.23, 0.62), 0.6)]
    right = [((0.57, 0.15, 0.12, 0.82), 0.5), ((0.51, 0.15, 0.19, 0.81), 1), ((0.47, 0.18, 0.39, 0.77), 0.5)]
    frames = [
        [Sighting(position, Detection(box, {"person": 1}), motion) for box, motion in pair]
        for position, pair in enumerate(zip(left, right, strict=True))
    ]
    tracks = [[(s.detection.box, s.motion) for s in thing.sightings] for thing in link_sightings(frames)]
    assert tracks == [right, left]


def test_an_animal_at_rest_comes_before_an_unknown_thing_beside_it():
    frames, _ = zip(*render_boxes([MovingBox(RED, (70, 60), lambda n: (110, 60))], 2), strict=True)
    things = find_things([frame.image for frame in frames], lambda _: [Detection((0.6, 0.3, 0.2, 0.3), {"cow": 0.9})])
    assert [thing.name for thing in things] == ["cow", ""]


def test_what_is_not_salient_is_no_thing_even_if_it_moves():
    frames, _ = zip(*render_boxes([MovingBox(BLUE, (70, 60), lambda n: (100 + 3 * n, 60))], 3), strict=True)
    assert not find_things([frame.image for frame in frames])


def test_a_car_is_salient_and_the_land_around_it_is_not(scene):
    image, mask = scene.render(0)
    salience = resize_map(Dinov2().measure_salience(image), *mask.shape)
    assert salience[mask > 0].mean() > 0.6
    assert salience[mask == 0].mean() < 0.25


def test_an_unknown_thing_at_rest_in_the_middle_is_found_and_not_the_floor_below_it():
    boxes = [MovingBox(BLUE, (320, 80), lambda n: (0, 112)), MovingBox(RED, (90, 60), lambda n: (110, 45))]
    frames, truth = zip(*render_boxes(boxes, 2), strict=True)
    (thing,) = find_things([frame.image for frame in frames])
    assert iou(draw_box(thing.sightings[0].detection.box, truth[0].shape), truth[0] == 2) > 0.9


@pytest.mark.parametrize(("score", "names"), [(0.6, {"suitcase", ""}), (0.99, {"suitcase"})])
def test_a_salient_thing_is_unknown_unless_the_detector_is_sure_of_it(score, names):
    frames, truth = zip(*render_boxes([MovingBox(RED, (120, 90), lambda n: (100, 50))], 2), strict=True)
    things = find_things(
        [f.image for f in frames], lambda _: [Detection(box_around(truth[0] > 0), {"suitcase": score})]
    )
    assert {thing.name for thing in things} == names


@pytest.mark.parametrize("second_name", ["person", "bird"])
def test_the_second_look_shows_the_thing_in_the_middle_with_half_of_the_view(second_name):
    ((frame, truth),) = render_boxes([MovingBox(RED, (40, 48), lambda n: (20, 30))], 1)

    def detect(view):
        box = box_around(np.ptp(view, axis=2) > 70)
        assert box == pytest.approx((0.375, 0.25, 0.25, 0.5), abs=0.02)
        return [Detection(box, {second_name: 0.9})]

    thing = Thing([Sighting(0, Detection(box_around(truth > 0), {"person": 0.9}))])
    assert is_named_again(thing, Shot(lambda _: [frame.image], range(1)), detect) == (second_name == "person")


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
