"""Videos with more shots than there are object IDs, and with many corrections."""

from itertools import product

import numpy as np
import pytest
from stand_ins.tracking import compare_objects_by, limit_object_ids

from isomer.media import Frame
from isomer.objects.regions.video_tracker import VideoTracker

COLORS = [(200, 30, 30), (30, 30, 200), (30, 200, 30), (220, 220, 40)]


def track_shots(shots):
    """Return the label maps of shots of one frame, given as color and mask."""
    images = [np.full((*mask.shape, 3), color, np.uint8) for color, mask in shots]
    with VideoTracker() as tracker:
        for n, (_, mask) in enumerate(shots):
            tracker.add(Frame(n, images[n], n / 24, ""), mask, None)
        return np.array(list(tracker.objects(images.__getitem__).labels))


def compare_centers(square, other):
    return float(np.array_equal(square[112, 112], other[112, 112]))


@pytest.mark.heavy
def test_objects_keep_their_ids_through_a_thousand_shots():
    compare_objects_by(compare_centers)
    single, twins = np.zeros((2, 24, 64), np.float32)
    single[4:14, 4:14] = twins[4:12, 4:12] = twins[4:12, 54:61] = 1
    labels = track_shots([*((color, single) for color in COLORS * 250), (COLORS[0], twins)])
    assert labels[:-1, 8, 8].tolist() == [1, 2, 3, 4] * 250
    assert labels[-1, 8, [8, 57]].tolist() == [1, 5]


def test_objects_that_share_an_id_give_a_warning():
    limit_object_ids(15)
    crowd = np.zeros((256, 256), np.float32)
    for row, column in product(range(0, 60, 20), repeat=2):
        crowd[row : row + 11, column : column + 11] = 1
    with VideoTracker() as tracker:
        for n in range(12):  # two shots with 9 objects each
            flow = np.zeros((256, 256, 2), np.float32) if n % 6 else None
            tracker.add(Frame(n, np.full((256, 256, 3), COLORS[n // 6], np.uint8), n / 24, ""), crowd, flow)
        with pytest.warns(UserWarning, match="more than 15 objects, so some share an ID"):
            assert len(tracker.objects().objects) == 15
