"""The rules around SAM 2, with a stand-in for it: key frames, sudden growth, and what a tracked mask leaves."""

from unittest.mock import Mock

import numpy as np
import pytest
from drawn_objects import RED, MovingBox, render_boxes

from isomer.flow.shot import Shot
from isomer.masks import iou
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import VideoObjects
from isomer.results import Results
from isomer.tracking.layers import Layers
from isomer.tracking.prompt import Effect, Prompt
from isomer.tracking.tracker import Reference, _Trail


def open_shot(speed, count):
    frames, truth = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (10 + speed * n, 60))], count), strict=True)
    return Shot(lambda positions: (frames[n - 100].image for n in positions), range(100, 100 + count)), truth


def test_a_calm_shot_has_fewer_key_frames_than_a_fast_one():
    shot, _ = open_shot(0, 27)
    assert shot.key_positions == [100, 106, 112, 118, 124, 126]
    assert list(shot.keys_from(125, -1)) == [124, 118, 112, 106, 100]
    assert len(open_shot(8, 27)[0].key_positions) > 9


def test_maps_are_interpolated_backward_too():
    shot, truth = open_shot(4, 5)
    maps = dict(shot.interpolate(104, truth[4].astype(np.float32), 100, truth[0].astype(np.float32)))
    assert list(maps) == [103, 102, 101]
    assert min(iou(values > 0.5, truth[position - 100] > 0) for position, values in maps.items()) > 0.9


@pytest.mark.parametrize(("areas", "is_tracked"), [((2, 6, 18, 50), True), ((2, 2, 45, 50), False)])
def test_object_that_suddenly_grows_is_tracked_only_while_the_maps_contain_it(areas, is_tracked):
    tracker, ramp = Mock(), np.arange(100, dtype=np.float32)[None]
    trail = _Trail(tracker, {-1: Reference(2 - ramp, None, is_exact=True)})
    for position, area in enumerate(areas):
        tracker.close_up.return_value.find.return_value.logits = logits = area - ramp
        result = trail.advance(position, (logits > 0) & (position < 3))
    assert (result > 0).any() == is_tracked


@pytest.mark.parametrize(
    ("effect", "tracked", "expected"),
    [
        (Effect.EXTEND, 1, [1, 1, 0.95, 0.6]),
        (Effect.REDRAW, 1, [1, 0, 0.95, 0]),
        (Effect.TRIM, 1, [1, 0, 0, 0]),
        (Effect.TRIM, 0, [1, 1, 0.95, 0.6]),
        (Effect.REPLACE, 0, [0, 0, 0, 0]),
    ],
)
def test_the_effect_decides_what_stays_of_an_object(effect, tracked, expected):
    """The regions: under the tracked mask, attached to it, apart and sure, apart and unsure."""
    before, probability = np.float32([[[1, 1, 0, 0.95, 0, 0.6]], [[tracked, 0, 0, 0, 0, 0]]]).repeat(20, 2)
    with Results() as results:
        results.append(FrameTime(0, 0), np.rint(255 * before).astype(np.uint8))
        results.set_objects(VideoObjects([], results.frame_times, [(before > 0.5).view(np.uint8)]), [])
        Layers(results, 0, before.shape).draw(Prompt(0, 1, effect=effect), probability)
        assert results.maps[0][0, [10, 30, 70, 110]] / 255 == pytest.approx(expected, abs=0.01)
