"""How often the tracker reads a video that can seek."""

from collections import Counter

import numpy as np
import pytest
from drawn_objects import RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter

LENGTH = 40


class CountedVideo:
    """Counts how often each frame is read. It states a number of frames, as a file does."""

    def __init__(self, count):
        box = MovingBox(RED, (70, 80), lambda n: (40 + n // 8, 60))
        self.frames = [frame for frame, _ in render_boxes([box], LENGTH)]
        self.count, self.readings = count, Counter()

    def __iter__(self):
        return self.seek()

    def seek(self, index=0, time=0.0):
        for frame in self.frames[index:]:
            self.readings[frame.index] += 1
            yield frame


def draw_masks(video):
    return [frame.mask() for frame in Segmenter(backend=ColorBackend(), tracking=448, detail=0, edges="map")(video)]


@pytest.mark.parametrize("wrong_count", [None, LENGTH + 7])
def test_one_shot_is_read_twice_and_a_wrong_count_only_costs_a_third_reading(color_sam, wrong_count):
    honest, other = CountedVideo(LENGTH), CountedVideo(wrong_count)
    assert np.array_equal(draw_masks(honest), draw_masks(other))
    assert set(honest.readings.values()) == {2}
    assert max(other.readings.values()) > 2
