"""Large frames wait for their maps outside the memory."""

import errno
import tracemalloc

import cv2
import numpy as np

from isomer import Segmenter
from isomer.synthetic.car_scene import draw_scene

IMAGE, MASK = draw_scene(np.random.default_rng(0), (428, 240)).render(0)


def enlarge(image, index):
    return np.roll(cv2.resize(image, (2800, 1570)), index, 1)


def test_large_frames_come_back_unchanged_and_few_stay_in_memory():
    segmenter = Segmenter(quality="fast", edges="map")
    tracemalloc.start()
    for frame in segmenter(enlarge(IMAGE, index) for index in range(20)):
        assert np.array_equal(frame.image, enlarge(IMAGE, frame.index))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert np.mean(frame.mask() == (enlarge(MASK, 19) > 127)) > 0.97
    assert peak < 16 * frame.image.nbytes  # 19 frames wait


def test_a_full_disk_changes_no_result(monkeypatch):
    def refuse():
        raise OSError(errno.ENOSPC, "No space left on device")

    segmenter, images = Segmenter(quality="fast", edges="map"), [enlarge(IMAGE, index) for index in range(2)]
    expected = [frame.probability for frame in segmenter(images)]
    monkeypatch.setattr("isomer.stream.parking.TemporaryFile", refuse)
    assert np.array_equal([frame.probability for frame in segmenter(images)], expected)
