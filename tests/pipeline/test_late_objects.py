"""An object that the votes show only late is there from the start of its shot, or from where it has entered."""

import cv2
import numpy as np
import pytest
from drawn_objects import BLUE, RED, MovingBox, SlowToSee, render_boxes

from isomer import Segmenter, open_frames, segment_video
from isomer.options import VideoOptions
from isomer.pipeline import create_results, read_results
from isomer.pipeline.dataset import predict_dataset

LENGTH = 170


def write_video(folder, position):
    boxes = [MovingBox(RED, (70, 90), lambda n: (20 + n % 2, 50)), MovingBox(BLUE, (50, 60), position)]
    folder.mkdir(parents=True)
    truths = []
    for frame, truth in render_boxes(boxes, LENGTH):
        cv2.imwrite(str(folder / f"{frame.name}.png"), frame.image[..., ::-1])
        truths.append(truth == 2)
    return truths


OPTIONS = {"backend": SlowToSee(), "tracking": 448, "detail": 0, "edges": "map"}


@pytest.mark.parametrize("entry", [0, pytest.param(30, marks=pytest.mark.slow)])
def test_a_file_has_a_late_object_wherever_it_is_in_view(color_sam, tmp_path, entry):
    truths = write_video(
        tmp_path / "clip", lambda n: (max(200, 320 - 6 * (n - entry)) if entry else 200 + n // 3, 3 * n // 4)
    )
    segment_video(tmp_path / "clip", tmp_path / "masks", formats=["masks"], **OPTIONS)
    masks = [cv2.imread(str(path), 0) > 0 for path in sorted((tmp_path / "masks").iterdir())]
    assert len(masks) == LENGTH
    assert min(mask[truth].mean() for mask, truth in zip(masks, truths, strict=True) if truth.sum() > 1500) > 0.7
    assert not any(mask[:, 120:].any() for mask in masks[: max(entry - 2, 0)])


@pytest.mark.slow
def test_the_maps_of_a_dataset_have_a_late_object_from_the_start(color_sam, tmp_path):
    truths = write_video(tmp_path / "data" / "clip", lambda n: (200 + n // 3, 3 * n // 4))
    [sequence] = predict_dataset(tmp_path / "data", tmp_path / "maps", Segmenter(**OPTIONS), {})
    masks = [cv2.imread(str(path), 0) > 127 for path in sorted(sequence.folder.iterdir())]
    assert min(mask[truth].mean() for mask, truth in zip(masks, truths, strict=True) if truth.sum() > 1500) > 0.7


@pytest.mark.slow
def test_a_late_object_has_one_id_in_all_frames_and_the_same_masks_without_ids(color_sam, tmp_path):
    truths = write_video(tmp_path / "clip", lambda n: (200 + n // 3, 3 * n // 4))
    options = VideoOptions(**OPTIONS)
    with create_results(open_frames(tmp_path / "clip"), options) as results:
        assert [obj.frames for obj in results.objects.objects] == [LENGTH, LENGTH]
        assert cv2.resize(results.main_maps[0], (320, 192))[truths[0]].mean() > 160
        with_ids = [frame.alpha_values() for frame in read_results(open_frames(tmp_path / "clip"), results, options)]
    without_ids = Segmenter(**OPTIONS).feed(
        open_frames(tmp_path / "clip"), lambda frames: [frame.alpha_values() for frame in frames]
    )
    np.testing.assert_array_equal(with_ids, without_ids)


@pytest.mark.heavy
@pytest.mark.parametrize("crop", [None, pytest.param("10,20,300,172", marks=pytest.mark.slow)])
def test_the_edges_know_in_earlier_frames_too_that_a_late_object_has_no_hair(color_sam, tmp_path, crop):
    truths = write_video(tmp_path / "clip", lambda n: (200 + n // 6, 30 + n // 2))
    with create_results(open_frames(tmp_path / "clip"), VideoOptions(**OPTIONS, crop=crop)) as results:
        for position in 0, 25, 50:
            hair = cv2.resize(results.read_hair(position), (320, 192))
            assert hair[cv2.dilate(truths[position].view(np.uint8), np.ones((9, 9))) > 0].max() < 20
            assert hair[70:120, 35:75].min() > 200  # the stand-in for SAM 2 takes what is red for hair


@pytest.mark.slow
def test_a_late_object_stays_inside_a_crop(color_sam, tmp_path):
    truths = write_video(tmp_path / "clip", lambda n: (200 + n // 6, 3 * n // 4))
    segment_video(tmp_path / "clip", tmp_path / "masks", formats=["masks"], crop="0,20,300,172", **OPTIONS)
    first = cv2.imread(str(min((tmp_path / "masks").iterdir())), 0) > 0
    assert first[20:][truths[0][20:]].mean() > 0.7
    assert not first[:19].any()
