"""The tracker with SAM 2 itself on short rendered scenes. Most other tests of its rules use a stand-in."""

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.masks import iou

pytestmark = pytest.mark.heavy


def track(boxes, length, backend):
    """Return the segmented frames of a scene with boxes, and its true labels."""
    frames, truths = zip(*render_boxes(boxes, length), strict=True)
    segmenter = Segmenter(backend=backend, tracking=448, detail=0, edges="map")
    return list(segmenter([frame.image for frame in frames], 0.5)), truths


def test_the_default_keeps_a_car_in_every_frame_while_the_camera_pans():
    frames, truths = zip(*SceneSource(draw_scene(np.random.default_rng(0), (428, 240)), 10).with_masks(), strict=True)
    scores = [iou(frame.mask(), truth > 0) for frame, truth in zip(Segmenter()(frames), truths, strict=True)]
    assert min(scores) > 0.85


def test_an_object_stays_whole_after_its_votes_have_ended():
    class SeesUpperHalf(ColorBackend):
        def start(self, frames, flows):
            maps = super().start(frames, flows)()
            maps[:, maps.shape[1] // 2 :] = 0
            return lambda: maps

    frames, truths = track([MovingBox(RED, (70, 40), lambda n: (60, 6 + n * n // 3))], 20, SeesUpperHalf())
    assert not truths[-1][:96].any()
    assert min(iou(frame.mask(), truth > 0) for frame, truth in zip(frames, truths, strict=True)) > 0.8


def test_two_objects_keep_their_ids_when_they_come_to_touch():
    left = MovingBox(RED, (70, 90), lambda n: (30 + 5 * n, 40))
    right = MovingBox(BLUE, (60, 70), lambda n: (220 - 5 * n, 70))
    frames, truths = track([left, right], 15, ColorBackend())
    ids = {1: frames[0].labels[85, 65], 2: frames[0].labels[105, 250]}
    assert sorted(ids.values()) == [1, 2]
    for frame, truth in zip(frames, truths, strict=True):
        assert min(iou(frame.labels == object_id, truth == box) for box, object_id in ids.items()) > 0.8


def test_each_shot_has_its_own_object():
    first, first_truths = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (40 + 4 * n, 60))], 3), strict=True)
    second, truths = zip(*render_boxes([MovingBox(BLUE, (50, 40), lambda n: (220, 20 + 4 * n))], 3), strict=True)
    images = [frame.image for frame in first] + [frame.image[::-1] // 2 for frame in second]
    frames = list(Segmenter(backend=ColorBackend(), tracking=448, detail=0, edges="map")(images))
    assert [frame.index for frame in frames if frame.starts_shot] == [0, 3]
    expected = [*first_truths, *(truth[::-1] for truth in truths)]
    assert min(iou(frame.mask(), truth > 0) for frame, truth in zip(frames, expected, strict=True)) > 0.85


def test_a_held_thing_stays_with_its_holder():
    holder = MovingBox(RED, (60, 100), lambda n: (20 + 4 * n, 50))
    frames, truths = track([holder, MovingBox(BLUE, (60, 14), lambda n: (80 + 4 * n, 70))], 6, ColorBackend())
    assert min(frame.mask()[truth == 2].mean() for frame, truth in zip(frames, truths, strict=True)) > 0.8
