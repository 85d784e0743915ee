"""With three passes, SAM 2 corrects what the network gets wrong in some frames."""

from unittest.mock import Mock

import numpy as np
import pytest
from drawn_objects import BLUE, RED, ColorBackend, MovingBox, render_boxes

from isomer import Segmenter
from isomer.errors import InputError
from isomer.formats import BATCH_MANIFEST
from isomer.masks import iou
from isomer.objects.redrawing import Redrawer, replace_object
from isomer.objects.references import Reference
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


@pytest.fixture
def segment(monkeypatch):
    monkeypatch.setattr("isomer.segment.segmenter.create_backend", lambda *_: ForgetfulBackend())
    return lambda images, passes=3: [r.mask() for r in Segmenter(passes=passes, key_interval=1, smoothing=0)(images)]


def test_a_missing_part_comes_from_other_frames_and_each_shot_has_its_own_object(segment):
    first_shot = list(render_boxes([MovingBox(RED, (70, 80), lambda n: (40 + 4 * n, 60))], 4))
    second_shot = list(render_boxes([MovingBox(BLUE, (50, 40), lambda n: (220, 20 + 4 * n))], 2))
    images = [frame.image for frame, _ in first_shot] + [
        frame.image + (255 - frame.image) // 3 for frame, _ in second_shot
    ]
    assert iou(segment(images, passes=1)[2], first_shot[2][1] > 0) < 0.6
    for mask, (_, truth) in zip(segment(images), first_shot + second_shot, strict=True):
        assert iou(mask, truth > 0) > 0.9


@pytest.mark.parametrize(("failing_index", "expected_positions"), [(None, [0, 2, 4]), (1, [0, 1, 3, 4])])
def test_key_frames_are_skipped_only_if_their_maps_are_as_expected(monkeypatch, failing_index, expected_positions):
    backend, positions, redraw = ForgetfulBackend(), [], Redrawer.__call__
    backend.calls = 3 if failing_index is None else 2 - failing_index
    monkeypatch.setattr("isomer.segment.segmenter.create_backend", lambda *_: backend)
    monkeypatch.setattr(Redrawer, "__call__", lambda self, n, *rest: positions.append(n) or redraw(self, n, *rest))
    frames, truths = zip(*render_boxes([MovingBox(RED, (70, 80), lambda n: (40 + 2 * n, 60))], 9), strict=True)
    results = Segmenter(passes=3, key_interval=2, smoothing=0)([frame.image for frame in frames])
    assert min(iou(result.mask(), truth > 0) for result, truth in zip(results, truths, strict=True)) > 0.9
    assert positions == expected_positions


@pytest.mark.parametrize(("areas", "is_followed"), [((2, 6, 18, 50), True), ((2, 2, 45, 50), False)])
def test_object_that_suddenly_grows_is_followed_only_while_the_maps_contain_it(monkeypatch, areas, is_followed):
    close_up = Mock()
    monkeypatch.setattr("isomer.objects.redrawing.CloseUp", lambda *_: close_up)
    redraw = Redrawer({0: Reference(None, 0.02)})
    for position, area in enumerate(areas):
        close_up.find.return_value.logits = logits = area - np.arange(100, dtype=np.float32)[None]
        result = redraw(position, None, (logits > 0) & (position < 3))
    assert (result > 0).any() == is_followed


def test_nothing_is_drawn_in_a_video_without_an_object(segment):
    assert not np.any(segment([frame.image for frame, _ in render_boxes([], 2)]))


def test_frames_that_can_be_read_only_once_are_refused(segment):
    with pytest.raises(InputError, match="passes=3 reads them three times"):
        segment(iter([]))


@pytest.mark.parametrize("keep_uncertain", [False, True])
def test_other_objects_stay_if_certain_or_with_keep_uncertain(keep_uncertain):
    probability = np.float32([[1, 1, 0, 0.95, 0, 0.6]]).repeat(20, 1)
    logits = np.float32([[9, -9, -9, -9, -9, -9]]).repeat(20, 1)
    result = replace_object(probability, logits, keep_uncertain=keep_uncertain)
    assert result[0, 10::20] == pytest.approx([1, 0, 0, 0.95, 0, 0.6 * keep_uncertain], abs=1e-4)


@pytest.mark.parametrize("stored", [(2, 2, "float"), (1, 3, "int8")])
def test_resumed_run_keeps_the_stored_values_of_the_best_preset(stored, tmp_path):
    settings = dict(zip(("views", "passes", "precision"), stored, strict=True))
    preset = resume_options(VideoOptions(quality="best"), settings, tmp_path, BATCH_MANIFEST).preset_values
    assert (preset.views, preset.passes, preset.precision) == stored
