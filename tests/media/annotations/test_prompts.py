"""The prompts format: boxes, points and masks for promptable models."""

import json
from itertools import product
from pathlib import Path

import cv2
import numpy as np
import pytest
from encoded_videos import encode, moving_images
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra.numpy import array_shapes, arrays
from numpy.typing import NDArray
from pycocotools import mask as coco_masks

from isomer.errors import InputError
from isomer.media import OUTPUT_FORMATS, SegmentedFrame, open_frames, open_output
from isomer.media.annotations.prompts import create_prompt, deepest_points, visibility_score
from isomer.media.annotations.source import open_masks

COUNT, WIDTH, HEIGHT = 60, 97, 64
REGIONS = arrays(np.uint8, array_shapes(min_dims=2, max_dims=2, max_side=9), elements=st.integers(0, 1))


def scene(index: int, box_frame: int = 30) -> NDArray[np.uint8]:
    """A disc that comes in from the left and grows until frame 40, then shrinks, and a box that one frame alone has."""
    labels = np.zeros((HEIGHT, WIDTH), np.uint8)
    cv2.circle(labels, (index, 30), 10 + min(index, 80 - index) // 4, 7, -1)
    if index == box_frame:
        labels[40:60, 70:90] = 2
    return labels


def write_prompts(folder: Path, probability: float = 0.9, box_frame: int = 30) -> dict:
    source = open_frames(encode(folder / "clip.mkv", moving_images(COUNT, WIDTH, HEIGHT), codec="ffv1", options={}))
    with open_output(OUTPUT_FORMATS["prompts"], folder / "clip_prompts.json", source) as writer:
        for frame in source:
            labels = scene(frame.index, box_frame)
            writer.write(SegmentedFrame.from_frame(frame, np.where(labels > 0, np.float32(probability), 0), labels))
    return json.loads(writer.path.read_text())


def test_an_object_has_prompts_in_its_best_frame_and_every_24th(tmp_path: Path) -> None:
    document = write_prompts(tmp_path)
    assert (document["format"], document["version"]) == ("isomer-prompts", 1)
    with pytest.raises(InputError, match="contains prompts, not masks"):
        open_masks(tmp_path / "clip_prompts.json")
    assert document["video"] == {"name": "clip.mkv", "width": WIDTH, "height": HEIGHT, "frames": COUNT}
    entries = [(prompt["frame"], prompt["object"], prompt["is_clearest"]) for prompt in document["prompts"]]
    assert entries == [(0, 7, False), (24, 7, False), (30, 2, True), (40, 7, True), (48, 7, False)]
    for prompt in document["prompts"]:
        assert (prompt["name"], prompt["time"]) == (f"{prompt['frame']:05d}", pytest.approx(prompt["frame"] / 25))


def test_a_best_frame_on_the_interval_has_one_prompt(tmp_path: Path) -> None:
    prompts = write_prompts(tmp_path, box_frame=24)["prompts"]
    entries = [(prompt["object"], prompt["is_clearest"]) for prompt in prompts if prompt["frame"] == 24]
    assert entries == [(2, True), (7, False)]


def test_boxes_points_and_masks_are_of_the_object(tmp_path: Path) -> None:
    for prompt in write_prompts(tmp_path)["prompts"]:
        labels = scene(prompt["frame"])
        mask = labels == prompt["object"]
        assert np.array_equal(coco_masks.decode(prompt["mask"]), mask)
        left, top, right, bottom = prompt["box"]
        assert [left, top, right - left, bottom - top] == coco_masks.toBbox(prompt["mask"]).tolist()
        assert sorted(prompt["point_labels"], reverse=True) == prompt["point_labels"] == [1, 1, 1, 0, 0, 0]
        for (x, y), is_on in zip(prompt["points"], prompt["point_labels"], strict=True):
            assert labels[y, x] == (prompt["object"] if is_on else 0)
        x, y = prompt["points"][0]
        if prompt["object"] == 7 and prompt["frame"] > 25:  # wholly in sight
            assert max(abs(x - prompt["frame"]), abs(y - 30)) <= 1


@settings(deadline=None)
@given(REGIONS)
def test_points_are_farthest_from_the_outline_and_each_other(region: NDArray[np.uint8]) -> None:
    points, depth = deepest_points(region, 3)
    assert len(points) == min(3, region.sum())
    height, width = region.shape
    grid = list(product(range(-1, height + 1), range(-1, width + 1)))
    blocked = [(y, x) for y, x in grid if not (0 <= y < height and 0 <= x < width and region[y, x])]
    for index, (x, y) in enumerate(points):

        def clearance(y: int, x: int) -> float:
            return min(np.hypot(y - other_y, x - other_x) for other_y, other_x in blocked)

        max_distance = max(clearance(*position) for position in zip(*np.nonzero(region), strict=True))
        assert clearance(y, x) == pytest.approx(max_distance)
        assert index > 0 or depth == pytest.approx(max_distance)
        blocked.append((y, x))


def test_points_off_an_object_are_near_it_and_on_no_other() -> None:
    labels = np.zeros((100, 200), np.uint8)
    labels[40:60, 40:60] = 1
    labels[:, 61:] = 2
    prompt = create_prompt(labels, 1)
    off_points = [point for point, is_on in zip(prompt["points"], prompt["point_labels"], strict=True) if not is_on]
    assert len(off_points) == 3
    for x, y in off_points:
        assert labels[y, x] == 0
        assert np.hypot(max(40 - x, x - 59, 0), max(40 - y, y - 59, 0)) <= 20  # twice as far as its middle is inside


def test_an_object_that_fills_the_frame_has_no_points_off_it() -> None:
    assert create_prompt(np.ones((9, 9), np.uint8), 1)["point_labels"] == [1, 1, 1]


def test_visibility_score_rewards_area_probability_and_full_visibility() -> None:
    labels = np.zeros((20, 30), np.uint8)
    labels[4:10, 5:15] = 1
    sure, unsure = (np.full(labels.shape, level, np.uint8) for level in (255, 153))
    assert visibility_score(labels, sure, 1) == pytest.approx(60 / 600)
    assert visibility_score(labels, unsure, 1) == pytest.approx(60 / 600 * 0.6)
    for axis, shift in ((0, -4), (0, 10), (1, -5), (1, 15)):
        assert visibility_score(np.roll(labels, shift, axis), sure, 1) == pytest.approx(60 / 600 / 2)
