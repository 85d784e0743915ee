"""Objects that the maps lack in all frames, and that one correction adds."""

import json
from dataclasses import replace

import cv2
import numpy as np
import pytest

from isomer._legacy.corrections.added_objects import find_added_objects
from isomer._legacy.corrections.apply import apply_corrections
from isomer.media import Frame
from isomer.media.annotations.rle import encode_rle
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.serve.jobs import Job

pytestmark = pytest.mark.usefixtures("shared_features")


def draw(index):
    """Return the labels of a frame: object 2 passes object 1, and has left the frame from index 32 on."""
    labels = cv2.ellipse(np.zeros((180, 320), np.uint8), (110 + 8 * index, 125), (32, 24), 0, 0, 360, 2, -1)
    return cv2.ellipse(labels, (260 - 2 * index, 60), (30, 48), 0, 0, 360, 1, -1)


TRUTH = [draw(index) for index in range(40)]
POINT = Correction(5, add=((150 / 320, 125 / 180),))


def correct(*corrections):
    noise = cv2.blur(np.random.default_rng(0).normal(0, 40, (180, 320, 3)), (5, 5))
    colors = np.array([(90, 140, 100), (60, 70, 190), (200, 70, 50)])
    frames = [
        Frame(n, (colors[ids] + noise * (ids == 0)[..., None]).astype(np.uint8), n, "") for n, ids in enumerate(TRUTH)
    ]
    labels, times = [(ids == 1).view(np.uint8) for ids in TRUTH], [FrameTime(n, n) for n in range(40)]
    objects = VideoObjects(objects_in(labels, times), times, labels)
    return apply_corrections(lambda _: frames, [255 * ids for ids in labels], objects, corrections, 0.5)


def iou(first, second):
    return (first & second).sum() / (first | second).sum()


@pytest.mark.heavy
@pytest.mark.parametrize(
    "correction",
    [
        POINT,
        Correction(5, box=(0.36, 0.55, 0.22, 0.29)),
        Correction(5, mask=dict(encode_rle((TRUTH[5] == 2).view(np.uint8)))),
    ],
    ids=["point", "box", "mask"],
)
def test_an_added_object_stays_with_its_id_until_it_leaves(correction):
    maps, objects = correct(correction)
    assert [obj.id for obj in objects.objects] == [1, 2]
    for index in 0, 9, 15, 22:
        assert iou(objects.labels[index] == 2, TRUTH[index] == 2) > 0.8
    for index in 0, 15, 22, 38:
        assert iou(objects.labels[index] == 1, TRUTH[index] == 1) > 0.95
        assert iou(maps[index] > 127, TRUTH[index] > 0) > 0.9
    assert not (objects.labels[38] == 2).any()


@pytest.mark.heavy
def test_later_corrections_see_the_added_object():
    maps, _ = correct(POINT, Correction(22, remove=((286 / 320, 125 / 180),)))
    assert iou(maps[22] > 127, TRUTH[22] == 1) > 0.95
    _, objects = correct(POINT, Correction(22, add=((286 / 320, 125 / 180),)))
    assert [obj.id for obj in objects.objects] == [1, 2]


def test_small_region_beside_an_object_is_not_a_new_object():
    before = np.zeros((72, 128), np.uint8)
    before[10:50, 10:40] = 1
    after = before.copy()
    after[52:60, 20:28], after[52:60, 100:108] = 2, 3
    assert list(find_added_objects(before, after)) == [3]


def test_corrections_of_earlier_projects_and_jobs_keep_their_effect():
    earlier = replace(POINT, follows=False)
    assert "follows" not in earlier.to_dict()
    for correction in POINT, earlier:
        assert Correction.from_dict(correction.to_dict(), holds=False) == correction
    record = json.loads(Job(corrections=[{"frame": 5, "add": POINT.add}]).to_json())
    assert Correction.from_dict(Job.from_dict(record).corrections[0]) == POINT
    record |= {"format": 1, "corrections_hold": True}
    saved_again = json.loads(Job.from_dict(record).to_json())
    assert Correction.from_dict(Job.from_dict(saved_again).corrections[0]) == earlier
    assert iou(correct(earlier)[1].labels[22] == 2, TRUTH[22] == 2) < 0.5


@pytest.mark.heavy
@pytest.mark.parametrize("object_id", [None, 3])
def test_an_object_that_is_removed_and_added_again_stays_in_the_other_frames(object_id):
    erase_all = Correction(5, mask=dict(encode_rle(np.zeros_like(TRUTH[5]))))
    maps, objects = correct(erase_all, Correction(5, add=((250 / 320, 60 / 180),), object_id=object_id))
    assert objects.labels[5][60, 250] == (object_id or 1)
    assert min(iou(maps[index] > 127, TRUTH[index] == 1) for index in (0, 20, 39)) > 0.8


@pytest.mark.heavy
@pytest.mark.parametrize(("x", "stays"), [(176, True), (152, False)])
def test_click_on_the_edge_trims_an_added_object_and_click_in_the_middle_removes_it(x, stays):
    maps, _ = correct(POINT, Correction(5, remove=((x / 320, 125 / 180),)))
    assert (maps[5][125, 140] > 127, maps[5][125, x] > 127) == (stays, False)
