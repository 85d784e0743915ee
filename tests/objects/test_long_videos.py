"""Videos with more shots than there are object IDs, and with many corrections."""

import tracemalloc
from itertools import product

import numpy as np
import pytest

from isomer._legacy.corrections.apply import apply_corrections
from isomer.media import Frame
from isomer.objects.corrections import Correction
from isomer.objects.regions.video_tracker import VideoTracker
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects

COLORS = [(200, 30, 30), (30, 30, 200), (30, 200, 30), (220, 220, 40)]


def track_shots(shots):
    """Return the label maps of shots of one frame, given as color and mask."""
    with VideoTracker() as tracker:
        for n, (color, mask) in enumerate(shots):
            tracker.add(Frame(n, np.full((*mask.shape, 3), color, np.uint8), n / 24, ""), mask, None)
        return np.array(list(tracker.objects().labels))


@pytest.mark.heavy
def test_objects_keep_their_ids_through_a_thousand_shots():
    single, twins = np.zeros((2, 24, 64), np.float32)
    single[4:14, 4:14] = twins[4:12, 4:12] = twins[4:12, 54:61] = 1
    labels = track_shots([*((color, single) for color in COLORS * 250), (COLORS[0], twins)])
    assert labels[:-1, 8, 8].tolist() == [1, 2, 3, 4] * 250
    assert labels[-1, 8, [8, 57]].tolist() == [1, 5]


def test_objects_without_an_id_give_a_warning(monkeypatch):
    monkeypatch.setattr(
        "isomer.objects.regions.video_tracker.MAX_ID", 15
    )  # the time grows with the square of the objects
    crowd = np.zeros((256, 256), np.float32)
    for row, column in product(range(0, 60, 20), repeat=2):
        crowd[row : row + 11, column : column + 11] = 1
    with VideoTracker() as tracker:
        for n in range(12):  # two shots with 9 objects each
            flow = np.zeros((256, 256, 2), np.float32) if n % 6 else None
            tracker.add(Frame(n, np.full((256, 256, 3), COLORS[n // 6], np.uint8), n / 24, ""), crowd, flow)
        with pytest.warns(UserWarning, match="18 objects, but only the largest 15 get IDs"):
            assert len(tracker.objects().objects) == 15


def correct_shots(count):
    """Paint over the object in each of some shots; return the most memory that this takes."""
    mask = np.zeros((192, 256), np.uint8)
    mask[60:120, 80:160] = 1
    images = [np.where(mask[..., None], 255, color).astype(np.uint8) for color in COLORS]
    frames = [Frame(n, images[n // 48 % 4], n / 24, "") for n in range(48 * count)]
    times, labels = [FrameTime(frame.index, frame.time) for frame in frames], [mask] * len(frames)
    objects = VideoObjects(objects_in(labels, times), times, labels)
    corrections = [Correction(48 * n, mask={"size": [2, 2], "counts": [4]}) for n in range(count)]
    tracemalloc.start()
    try:
        _, objects = apply_corrections(lambda _: frames, [255 * mask] * len(frames), objects, corrections, 0.5)
        assert not objects.objects
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.heavy
def test_the_frames_of_corrected_shots_do_not_stay_in_memory():
    correct_shots(1)  # loads the network
    assert correct_shots(4) - correct_shots(2) < 2 * 48 * 192 * 256 * 3
