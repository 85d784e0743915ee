"""Composed frames, their motions, and the pool of frames with cached features."""

import pickle
from collections import defaultdict
from pathlib import Path

import cv2
import numpy as np
import pytest
import torch
from numpy.typing import NDArray
from safetensors.torch import load_file
from stand_ins.limits import set_limits
from stand_ins.work import forbid_work

from isomer.datasets.synthetic.animation import render_next_frame, select_main_objects
from isomer.datasets.synthetic.composition import Composition, Kind, Sprite
from isomer.errors import InputError
from isomer.training.build import build_samples
from isomer.training.config import load_config
from isomer.training.loop import train
from isomer.training.samples import collate

POOL = ["data.reuse=8", "data.motion_from_frame=0", "data.recolor=0.3", "data.clutter=0.3", "data.reflection=0.3"]


def select(boxes: list[tuple[int, int, int, int]], kinds: list[Kind], moving: set[int]) -> list[int]:
    """Return the mask value of each object, given as (left, top, right, bottom) in a frame of 100 x 100 pixels."""
    labels = np.zeros((100, 100), np.uint8)
    for number, (left, top, right, bottom) in enumerate(boxes, 1):
        labels[top:bottom, left:right] = number
    mask = select_main_objects(labels, kinds, moving)
    assert not mask[labels == 0].any()
    return [int(mask[top, left]) for left, top, _, _ in boxes]


def test_the_one_who_moves_is_taken_from_an_audience() -> None:
    people = [(left, 30, left + 10, 60) for left in (10, 30, 50, 70)]
    assert select(people, ["person"] * 4, {1}) == [0, 255, 0, 0]
    assert select(people, ["person"] * 4, {2, 3}) == [0, 0, 255, 255]


def test_a_presenter_at_rest_stays_and_a_passer_by_does_not() -> None:
    assert select([(25, 20, 75, 100), (84, 40, 90, 56)], ["person", "person"], {1}) == [255, 0]


def test_an_owner_at_rest_stays_beside_a_smaller_dog_that_runs() -> None:
    assert select([(30, 20, 40, 70), (56, 50, 72, 62)], ["person", "animal"], {1}) == [255, 255]


def test_a_cyclist_is_taken_and_a_parked_car_is_not() -> None:
    assert select([(10, 40, 50, 64), (56, 36, 70, 66)], ["vehicle", "person"], {1}) == [0, 255]


def test_without_motion_the_prominent_object_is_taken() -> None:
    assert select([(36, 30, 64, 70), (4, 4, 20, 24)], ["animal", "animal"], set()) == [255, 0]
    assert select([], [], set()) == []


def test_only_a_moving_object_leaves_the_ground() -> None:
    black, alpha = np.zeros((128, 128, 3), np.uint8), np.zeros((128, 128), np.uint8)
    alpha[50:78, 50:78] = 255
    ground = black.copy()
    ground[70:86, 56:72, 2] = 255  # a mark around the object's foot, which it half hides
    sprite = Sprite(np.full_like(black, (255, 0, 0)), alpha, (64, 78), 0)
    composition = Composition(ground, ground, [sprite], ["vehicle"], 0, ())

    def measure_offset(frame: NDArray[np.uint8]) -> float:
        red, blue = (cv2.moments(frame[..., channel].copy()) for channel in (0, 2))
        return float(abs(red["m10"] / red["m00"] - blue["m10"] / max(blue["m00"], 1)))

    at_rest, in_motion = (
        np.median([measure_offset(render_next_frame(np.random.default_rng(n), composition, moving)) for n in range(30)])
        for moving in ((), (0,))
    )
    assert at_rest < 0.2 < 0.5 < in_motion


@pytest.mark.heavy
def test_frames_recur_with_other_motions_and_masks(config_file: Path) -> None:
    config = load_config(config_file, POOL)
    samples, by_frame = build_samples(config), defaultdict(list)
    for index in range(200):
        sample = samples[index]
        by_frame[sample.frame.tobytes()].append(sample)
    assert len(by_frame) <= 64 + 200 // 8
    assert sum(len({sample.flow.tobytes() for sample in uses}) for uses in by_frame.values()) > 170
    assert any(len({sample.mask.tobytes() for sample in uses}) > 1 for uses in by_frame.values())
    assert np.array_equal(build_samples(config)[199].flow, sample.flow)


def test_late_samples_use_only_recent_frames(config_file: Path) -> None:
    set_limits(first_pool_frames=2, max_pool_frames=3)
    samples = build_samples(load_config(config_file, POOL))
    assert 1 < len({samples[index].frame.tobytes() for index in range(80_000, 80_024)}) <= 2 + 3 + 24 // 8


@pytest.mark.heavy
def test_features_are_cached_and_a_damaged_file_is_replaced(config_file: Path, tmp_path: Path) -> None:
    samples = build_samples(load_config(config_file, [*POOL, "model.encoder=dinov2", f"data.cache={tmp_path}/cache"]))
    expected = collate([samples[0]]).features
    assert expected is not None
    assert expected.shape == (1, 4, 4, 768)
    (file,) = (tmp_path / "cache").rglob("*.npy")
    file.write_bytes(file.read_bytes()[:500])
    assert torch.equal(pickle.loads(pickle.dumps(collate([samples[0]]))).features, expected)
    forbid_work("computing features for training")
    assert np.array_equal(np.asarray(samples[0].features), expected[0])


@pytest.mark.parametrize(
    "overrides", [["data.reuse=4"], ["data.cache=folder"], ["model.encoder=dinov2", "model.encoder_weights=a.pth"]]
)
def test_keys_that_would_have_no_effect_are_refused(config_file: Path, overrides: list[str]) -> None:
    with pytest.raises(InputError, match="change one of them"):
        load_config(config_file, overrides)


@pytest.mark.slow
def test_a_run_on_dinov2_resumes_exactly(config_file: Path, tmp_path: Path) -> None:
    common = [*POOL, "model.encoder=dinov2", "optimizer.schedule=constant", "validation={path: videos, size: [64, 64]}"]
    assert train(load_config(config_file, [*common, f"output={tmp_path}/whole"]))
    cached = [*common, f"data.cache={tmp_path}/cache"]
    assert train(load_config(config_file, [*cached, "optimizer.steps=2"]))
    assert train(load_config(config_file, cached), resume=True)
    whole, resumed = (load_file(tmp_path / name / "last.safetensors") for name in ("whole", "run"))
    assert all(torch.equal(tensor, resumed[name]) for name, tensor in whole.items())
