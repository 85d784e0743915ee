"""With `best`, SAM 2 corrects what the network gets wrong in some frames."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.errors import InputError
from isomer.formats import BATCH_MANIFEST
from isomer.masks import iou
from isomer.options import VideoOptions
from isomer.output_settings import resume_options


class ForgetfulBackend(ColorBackend):
    """Misses the lower half of the third frame."""

    calls = 0

    def start(self, frames, flows):
        maps = super().start(frames, flows)()
        self.calls += 1
        if self.calls == 3:
            maps[:, maps.shape[1] // 2 :] = 0
        return lambda: maps


def segment(images, passes=3):
    segmenter = Segmenter(passes=passes, key_interval=1, smoothing=0, backend=ForgetfulBackend())
    return [result.mask() for result in segmenter(images)]


def test_a_missing_part_comes_from_other_frames_and_each_shot_has_its_own_object():
    first_shot = list(render_boxes([MovingBox(RED, (70, 80), lambda n: (40 + 4 * n, 60))], 4))
    second_shot = list(render_boxes([MovingBox(BLUE, (50, 40), lambda n: (220, 20 + 4 * n))], 2))
    images = [frame.image for frame, _ in first_shot] + [
        frame.image + (255 - frame.image) // 3 for frame, _ in second_shot
    ]
    assert iou(segment(images, passes=1)[2], first_shot[2][1] > 0) < 0.6
    for mask, (_, truth) in zip(segment(images), first_shot + second_shot, strict=True):
        assert iou(mask, truth > 0) > 0.9


def test_a_key_frame_that_the_tracker_skips_is_mended_too(color_sam):
    backend = ForgetfulBackend()
    backend.calls = 1
    frames, truths = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (40 + 2 * n, 60))], 9), strict=True)
    results = Segmenter(passes=3, key_interval=2, smoothing=0, backend=backend)([frame.image for frame in frames])
    assert min(iou(result.mask(), truth > 0) for result, truth in zip(results, truths, strict=True)) > 0.9


def test_the_outline_stays_soft_where_the_network_is_unsure(color_sam):
    class Backend(ColorBackend):
        def start(self, frames, flows):
            maps = super().start(frames, flows)()
            return lambda: np.stack([cv2.blur(values, (1, 25)) for values in maps])

    images = [frame.image for frame, _ in render_boxes([MovingBox(RED, (120, 100), lambda n: (60 + n, 40))], 3)]
    segmenters = (Segmenter(passes=n, edges="map", detail=0, appearance=0, backend=Backend()) for n in (1, 3))
    streamed, best = (next(segmenter(images)).probability for segmenter in segmenters)
    assert best[36, 120] == pytest.approx(streamed[36, 120] / 2, abs=0.02)
    assert best[36, 120] > 0.1 > best[90, 56]  # above the box, and as far to its left


def test_nothing_is_drawn_in_a_video_without_an_object():
    with pytest.warns(UserWarning, match="no object found"):
        assert not np.any(segment([frame.image for frame, _ in render_boxes([], 2)]))


def test_frames_that_can_be_read_only_once_are_refused():
    with pytest.raises(InputError, match="these options read them several times"):
        segment(iter([]))


@pytest.mark.parametrize("stored", [(2, 2, "float"), (1, 3, "int8")])
def test_resumed_run_keeps_the_stored_values_of_the_best_preset(stored, tmp_path):
    settings = dict(zip(("views", "passes", "precision"), stored, strict=True))
    preset = resume_options(VideoOptions(quality="best"), settings, tmp_path, BATCH_MANIFEST).preset_values
    assert (preset.views, preset.passes, preset.precision) == stored


@pytest.mark.parametrize("size", [(40, 70), (25, 44)])
def test_a_companion_that_touches_the_tracked_object_stays(color_sam, size):
    boxes = [
        MovingBox(RED, (70, 90), lambda n: (60 + 2 * n, 50)),
        MovingBox(BLUE, size, lambda n: (130 + 2 * n, 60)),
    ]
    frames, truths = zip(*render_boxes(boxes, 6), strict=True)
    results = Segmenter(passes=3, key_interval=1, backend=ColorBackend())([frame.image for frame in frames])
    assert min(iou(result.mask(), truth > 0) for result, truth in zip(results, truths, strict=True)) > 0.9


@pytest.mark.parametrize("blinks", [False, True])
def test_a_small_object_is_main_in_all_frames_or_in_none(color_sam, blinks):
    class Backend(ColorBackend):
        calls = 0

        def start(self, frames, flows):
            maps, self.calls = super().start(frames, flows)(), self.calls + 1
            maps[..., maps.shape[2] // 2 :] *= not blinks or self.calls > 4
            return lambda: maps

    boxes = [MovingBox(RED, (80, 100), lambda n: (30 + 2 * n, 40)), MovingBox(BLUE, (40, 50), lambda n: (240, 60))]
    frames, truths = zip(*render_boxes(boxes, 8), strict=True)
    results = Segmenter(passes=3, key_interval=1, smoothing=0, backend=Backend())([frame.image for frame in frames])
    assert [r.mask()[truth == 2].mean() > 0.5 for r, truth in zip(results, truths, strict=True)] == [not blinks] * 8
