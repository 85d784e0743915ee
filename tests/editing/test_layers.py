"""How a tracked mask changes the objects of a stored frame."""

import numpy as np
import pytest

from isomer.editing.layers import Layers
from isomer.editing.prompt import Effect, Prompt
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.results import Results
from isomer.results.history import begin_step

SHAPE = 120, 200
BOTH, RIGHT, SPECK, DOUBT = np.s_[20:100, 20:180], np.s_[20:100, 100:180], np.s_[50:53, 150:153], np.s_[70:90, 120:140]


def draw(prompt, window):
    """Return the map and the IDs of a solid object after a speckled mask of a window was drawn over it."""
    labels, probability, results = np.zeros(SHAPE, np.uint8), np.zeros(SHAPE, np.float32), Results()
    labels[BOTH], probability[window], probability[SPECK], probability[DOUBT] = 1, 1, 0, 0.6
    results.append(FrameTime(0, 0), 255 * labels)
    results.set_objects(VideoObjects(objects_in([labels], results.frame_times), results.frame_times, [labels]), ())
    with results:
        begin_step(results, None)
        Layers(results, 0, SHAPE).draw(prompt, probability)
        return results.maps[0].copy(), results.labels[0].copy()


@pytest.mark.parametrize(("ids", "window"), [({"object_id": 1}, BOTH), ({"object_id": 2, "source_id": 1}, RIGHT)])
@pytest.mark.parametrize("effect", [Effect.EXTEND, Effect.TRIM])
def test_a_point_to_add_or_to_select_makes_no_holes(ids, window, effect):
    values, labels = draw(Prompt(0, add=((0.8, 0.3),), effect=effect, **ids), window)
    assert values[BOTH].min() == 255
    assert values.sum() == 255 * 80 * 160
    assert (labels[window] == ids["object_id"]).all()


def test_a_point_to_remove_makes_a_hole():
    values, _ = draw(Prompt(0, remove=((0.755, 0.425),), object_id=1, effect=Effect.EXTEND), BOTH)
    assert values[SPECK].max() == 0
