"""The tracker on drawn scenes in which objects meet, cross, leave and split."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

import cv2
import numpy as np
import pytest
from numpy.typing import NDArray
from stand_ins.networks import keep_every_region

from isomer.errors import InputError
from isomer.flow.backward import add_backward_flow
from isomer.media import SegmentedFrame
from isomer.model.network import Isomer
from isomer.objects.regions.frame_tracker import ObjectTracker, track_stream
from isomer.objects.regions.video_tracker import track_objects
from isomer.pipeline import Segmenter
from isomer.runtime import Backend

WIDTH, HEIGHT = 160, 96

type Trajectory = Callable[[int], tuple[float, float]]


@dataclass(frozen=True)
class Box:
    """An axis-aligned box centered at `place(t)`, rounded to whole pixels so that its flow is exact."""

    place: Trajectory
    width: int
    height: int
    present: Callable[[int], bool] = lambda t: True

    def corner(self, t: int) -> NDArray[np.int64]:
        return np.rint(np.array(self.place(t)) - (self.width / 2, self.height / 2)).astype(int)

    def draw(self, canvas: NDArray[np.uint8], t: int, value: int) -> None:
        x, y = self.corner(t).tolist()
        cv2.rectangle(canvas, (x, y), (x + self.width - 1, y + self.height - 1), value, -1)


def draw_labels(boxes: Sequence[Box], t: int, scale: int = 1) -> NDArray[np.uint8]:
    """Return the label map of a frame, uint8 [H, W]: boxes back to front, with IDs from 1."""
    truth = np.zeros((HEIGHT * scale, WIDTH * scale), np.uint8)
    for object_id, box in enumerate(boxes, start=1):
        if box.present(t):
            box.draw(truth, t, object_id)
    return truth


def exact_flow(boxes: Sequence[Box], t: int) -> NDArray[np.float32]:
    """Return the flow from frame t to frame t - 1; the background does not move."""
    back = [np.zeros(2), *(box.corner(t - 1) - box.corner(t) for box in boxes)]
    return np.array(back, np.float32)[draw_labels(boxes, t)]


def track_boxes(
    boxes: Sequence[Box], count: int, tracker: ObjectTracker | None = None
) -> Iterator[tuple[NDArray[np.uint8], NDArray[np.uint8]]]:
    """Yield the true labels of each frame and those that the tracker returns for its mask and flow."""
    tracker = tracker or ObjectTracker()
    for t in range(count):
        truth = draw_labels(boxes, t)
        yield truth, tracker.step((truth > 0).astype(np.uint8), exact_flow(boxes, t) if t else None)


def fixed_at(x: float, y: float) -> Trajectory:
    return lambda t: (x, y)


def moving_from(x: float, y: float, dx: float, dy: float = 0) -> Trajectory:
    return lambda t: (x + dx * t, y + dy * t)


def test_ids_are_ordered_by_size_and_tiny_regions_get_none() -> None:
    mask = np.zeros((100, 100), np.uint8)
    mask[10:20, 10:20] = mask[50:90, 50:90] = 255
    mask[5, 5:9] = mask[95, 10:15] = 255  # 4 and 5 pixels; 5 are 0.0005 of the frame
    labels = ObjectTracker().step(mask, None)
    assert {object_id: int((labels == object_id).sum()) for object_id in range(5)} == {
        0: 8295,
        1: 1600,
        2: 100,
        3: 5,
        4: 0,
    }
    assert labels[50, 50] == 1


def test_empty_masks_give_no_objects() -> None:
    tracker = ObjectTracker()
    for flow in (None, np.zeros((9, 9, 2), np.float32)):
        assert not tracker.step(np.zeros((9, 9), np.uint8), flow).any()


def test_separate_objects_keep_their_ids() -> None:
    boxes = [
        Box(moving_from(20, 20, 4), 20, 16),
        Box(moving_from(130, 60, -3, 1), 24, 24),
        Box(fixed_at(20, 80), 12, 12),
    ]
    object_ids = {1: 2, 2: 1, 3: 3}  # by size
    for truth, labels in track_boxes(boxes, 20):
        assert np.array_equal(labels, np.vectorize({0: 0, **object_ids}.get)(truth))


def test_objects_keep_their_ids_after_touching() -> None:
    """The objects touch, stay one region for ten frames, and move back."""

    def pace(t: int) -> int:
        return min(t, 10) - max(0, t - 20)

    boxes = [Box(lambda t: (45 + 3 * pace(t), 48), 20, 20), Box(lambda t: (125 - 3 * pace(t), 50), 20, 30)]
    for t, (truth, labels) in enumerate(track_boxes(boxes, 30)):
        assert np.array_equal(labels, np.array((0, 2, 1), np.uint8)[truth]), t


@pytest.mark.parametrize("speed", [2, 4, 7])
def test_object_passing_in_front_takes_no_pixels_of_the_other(speed: int) -> None:
    """The object in front never hides the other one completely."""
    boxes = [Box(moving_from(130, 48, -speed), 30, 60), Box(moving_from(20, 50, speed), 16, 30)]
    for t, (truth, labels) in enumerate(track_boxes(boxes, 100 // speed)):
        for object_id in (1, 2):
            actual, expected = labels == object_id, truth == object_id
            assert (actual & expected).sum() / (actual | expected).sum() > 0.9, (t, object_id)


def test_id_of_an_object_that_left_is_not_given_to_the_next() -> None:
    boxes = [Box(fixed_at(40, 48), 30, 30), Box(moving_from(130, 48, 4), 20, 20), Box(moving_from(-60, 20, 5), 20, 20)]
    visible_ids = [set(np.unique(labels).tolist()) - {0} for _, labels in track_boxes(boxes, 22)]
    assert visible_ids[0] == {1, 2}
    assert visible_ids[-1] == {1, 3}  # a later object gets a new ID
    assert all(1 in object_ids for object_ids in visible_ids)


def test_gap_in_the_mask_is_bridged_up_to_patience_frames() -> None:
    for gap, expected in ((3, 1), (5, 1), (6, 2)):
        box = Box(moving_from(20, 48, 3), 24, 24)
        tracker = ObjectTracker(patience=5)
        for t in range(20):
            truth = draw_labels([box], t)
            is_hidden = 5 <= t < 5 + gap
            # The mask is empty in the gap, but the flow still shows the motion.
            labels = tracker.step(truth * (not is_hidden), exact_flow([box], t) if t else None)
        assert set(np.unique(labels)) == {0, expected}, gap


def test_split_object_keeps_one_id_for_patience_frames_then_gets_two() -> None:
    post_at = 10

    def mask(t: int) -> NDArray[np.uint8]:
        labels_with_post = draw_labels([Box(fixed_at(60, 48), 60, 20)], t)
        if t >= post_at:
            labels_with_post[:, 50:54] = 0
        return labels_with_post

    tracker = ObjectTracker(patience=5)
    zero_flow = np.zeros((HEIGHT, WIDTH, 2), np.float32)
    label_maps = [tracker.step(mask(t), zero_flow if t else None) for t in range(20)]
    for labels in label_maps[: post_at + 5]:
        assert set(np.unique(labels)) == {0, 1}
    for labels in label_maps[post_at + 5 :]:
        assert (labels[48, 40], labels[48, 80]) == (2, 1)  # the larger region keeps the ID
    assert (tracker.step(draw_labels([Box(fixed_at(60, 48), 60, 20)], 0), zero_flow)[48, [40, 80]] == (2, 1)).all()


def test_object_passing_behind_a_post_keeps_one_id() -> None:
    box = Box(moving_from(40, 48, 8), 30, 20)
    tracker = ObjectTracker()
    for t in range(14):
        truth = draw_labels([box], t)
        truth[:, 80:84] = 0
        labels = tracker.step(truth, exact_flow([box], t) if t else None)
        assert set(np.unique(labels)) <= {0, 1}, t


def test_fully_hidden_object_reappears_with_its_id() -> None:
    """A small object passes behind a large one and is hidden for nine frames."""
    boxes = [Box(moving_from(20, 48, 5), 20, 20), Box(fixed_at(80, 50), 60, 50)]
    for t, (truth, labels) in enumerate(track_boxes(boxes, 28)):
        expected = np.array((0, 2, 1), np.uint8)[truth]
        assert set(np.unique(labels)) == set(np.unique(expected)), t
        assert (labels != expected).mean() < 0.001, t  # a few pixels of the edge at which they meet


def test_objects_get_new_ids_after_a_cut() -> None:
    mask = draw_labels([Box(fixed_at(60, 48), 20, 20)], 0)
    tracker = ObjectTracker()
    assert set(np.unique(tracker.step(mask, None))) == {0, 1}
    assert set(np.unique(tracker.step(mask, None))) == {0, 2}


def test_ids_are_reused_only_after_all_255_were_used() -> None:
    mask = draw_labels([Box(fixed_at(60, 48), 20, 20)], 0)
    tracker = ObjectTracker()
    object_ids = [int(tracker.step(mask, None).max()) for _ in range(300)]
    assert object_ids == [t % 255 + 1 for t in range(300)]


def test_only_the_largest_255_objects_get_ids() -> None:
    mask = np.zeros((100, 100), np.uint8)
    mask[::5, ::5] = mask[1::5, ::5] = 1  # 400 of two pixels
    mask[50, 52] = mask[50, 51] = 1  # one grows
    labels = ObjectTracker(min_share=0).step(mask, None)
    assert len(np.unique(labels)) == 256
    assert labels[50, 50] == 1


def test_coarse_and_fine_flow_give_the_same_labels() -> None:
    box = Box(moving_from(30, 48, 8), 24, 24)
    fine, coarse = ObjectTracker(), ObjectTracker()
    full_flow = np.full((HEIGHT, WIDTH, 2), (-8, 0), np.float32)
    for t in range(10):
        mask = draw_labels([box], t)
        fine_labels = fine.step(mask, full_flow if t else None)
        coarse_labels = coarse.step(mask, full_flow[::4, ::4] / 4 if t else None)
        assert np.array_equal(fine_labels, coarse_labels)


def textured_frames(boxes: Sequence[Box], count: int) -> Iterator[SegmentedFrame]:
    """Frames of twice the size, large enough to estimate flow, with the mask as probability."""
    rng = np.random.default_rng(0)

    def texture(width: int, height: int) -> NDArray[np.uint8]:
        coarse = rng.integers(0, 256, (height // 4 + 2, width // 4 + 2, 3), np.uint8)
        return np.asarray(cv2.resize(coarse, (width, height), interpolation=cv2.INTER_CUBIC), np.uint8)

    size = (2 * WIDTH, 2 * HEIGHT)
    background = texture(*size)
    skins = [texture(box.width, box.height) for box in boxes]
    for t in range(count):
        image = background.copy()
        for box, skin in zip(boxes, skins, strict=True):
            matrix = np.hstack((np.eye(2), box.corner(t)[:, None]))
            cv2.warpAffine(skin, matrix, size, image, borderMode=cv2.BORDER_TRANSPARENT)
        mask = draw_labels(boxes, t, scale=2) > 0
        yield SegmentedFrame(t, image, t / 24, f"{t:05d}", probability=mask.astype(np.float32))


CROSSING = [Box(moving_from(250, 96, -4), 60, 120), Box(moving_from(50, 100, 4), 40, 60)]


def test_crossing_objects_keep_their_ids_with_estimated_flow() -> None:
    overlaps = []
    for result in track_objects(list(textured_frames(CROSSING, 48))):
        truth = draw_labels(CROSSING, result.index, scale=2)
        for object_id in (1, 2):
            actual, expected = result.labels == object_id, truth == object_id
            overlaps.append((actual & expected).sum() / (actual | expected).sum())
        assert result.labels is not None
        assert np.array_equal(result.labels > 0, truth > 0)
    assert np.mean(overlaps) > 0.95
    assert overlaps[-2:] == [1, 1]  # apart again


def test_two_runs_give_the_same_labels() -> None:
    first, second = ([result.labels for result in track_objects(list(textured_frames(CROSSING, 30)))] for _ in range(2))
    assert all(np.array_equal(a, b) for a, b in zip(first, second, strict=True))


def test_a_cut_in_the_video_ends_all_objects() -> None:
    label_maps = [result.labels for result in track_stream(add_backward_flow(two_shots(6)), 0.5)]
    assert [set(np.unique(labels).tolist()) for labels in label_maps] == [{0, 1, 2}] * 3 + [{0, 3, 4}] * 3


def two_shots(count: int) -> Iterator[SegmentedFrame]:
    """Yield frames that turn into a green negative halfway, which makes a cut."""
    for result in textured_frames([Box(moving_from(60, 48, 3), 30, 30), Box(fixed_at(200, 100), 40, 40)], count):
        yield result if result.index < count // 2 else replace(result, image=~result.image * np.uint8([0, 1, 0]))


class _RedBackend(Backend):
    """A backend that returns the red channel as the probability."""

    stride, workers = 32, 1

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        return lambda: frames[..., 0] / np.float32(255)


@pytest.mark.parametrize("object_threshold", [0, 1, True, 1.5])
def test_segmenter_refuses_an_object_threshold_outside_0_to_1(network: Isomer, object_threshold: float) -> None:
    with pytest.raises(InputError, match=rf"^object_threshold={object_threshold}: must be .*; the default is 0.5"):
        Segmenter(network, device="cpu", tracking=0, detail=0)([], object_threshold)


@pytest.mark.heavy
@pytest.mark.parametrize("options", [{"key_interval": 1, "smoothing": 0}, {"key_interval": 1}, {"key_interval": 6}])
def test_segmenter_gives_the_same_ids_as_tracking_its_stored_results(options: dict[str, Any]) -> None:
    """Object IDs must not depend on the key frames, or on whether flow and cuts are computed again."""
    keep_every_region()
    frames = []
    for result in two_shots(24):
        result.image[..., 0] = np.where(result.mask(), 255, 0)
        frames.append(result)
    segmenter = Segmenter(backend=_RedBackend(), size=240, tracking=0, detail=0, **options)
    results = list(segmenter(frames, object_threshold=0.4))
    assert {int(object_id) for result in results for object_id in np.unique(result.labels)} >= {0, 1, 2, 3, 4}
    for result, stored in zip(results, track_stream(add_backward_flow(segmenter(frames)), 0.4), strict=True):
        np.testing.assert_array_equal(result.probability, stored.probability)
        np.testing.assert_array_equal(result.labels, stored.labels)
