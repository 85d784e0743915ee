"""Training of the detail network."""

import cv2
import numpy as np
import pytest

torch = pytest.importorskip("torch")

from isomer.datasets.synthetic.car_scene import draw_scene  # noqa: E402
from isomer.model.encoders.inverted import EfficientNetLite0  # noqa: E402
from isomer.training.simulated_motion import simulate_motion  # noqa: E402
from recipes.detail.network import DetailNetwork  # noqa: E402
from recipes.detail.rough_maps import Example, ImagePredictor  # noqa: E402
from recipes.detail.samples import CloseUpSampler, simulate_last  # noqa: E402
from recipes.detail.train import train  # noqa: E402


def create_sampler():
    mask = cv2.ellipse(np.zeros((120, 200), np.uint8), (130, 50), (50, 25), 30, 0, 360, 255, -1)
    return CloseUpSampler([Example(np.dstack([mask] * 3), mask, cv2.blur(mask, (9, 9)))], [])


def iou(one, other):
    return ((one > 127) & (other > 127)).sum() / ((one > 127) | (other > 127)).sum()


def test_samples_have_exact_masks_and_rough_maps():
    sampler, rng = create_sampler(), np.random.default_rng(0)
    samples = [sampler(rng, 96).present for _ in range(60)]
    # In about half of them, prints and bystanders have changed the colors.
    assert np.quantile([iou(image[..., 0], mask) for image, mask, *_ in samples], 0.75) > 0.94
    assert 0.7 < np.median([iou(rough, mask) for _, mask, rough, *_ in samples]) < 0.95


def test_simulated_motion_shows_on_the_object():
    sampler, rng = create_sampler(), np.random.default_rng(0)
    samples = [sampler(rng, 96).present for _ in range(30)]
    assert np.median([cues[mask > 127, 1].mean() - cues[mask < 128, 1].mean() for _, mask, _, cues, _ in samples]) > 10


def test_the_flow_carries_the_maps_of_simulated_key_frames_and_loses_fast_parts():
    rng = np.random.default_rng(0)
    image = cv2.resize(rng.integers(256, size=(24, 24, 3), dtype=np.uint8), (96, 96))
    mask = cv2.circle(np.zeros((96, 96), np.uint8), (48, 48), 25, 255, -1)

    def carry(speed):
        motions = [simulate_motion(rng, image, [(mask, speed)], mask) for _ in range(20)]
        return np.concatenate([motion.carry_maps(96) for motion in motions], 1)

    assert np.median([iou(255 * values, mask) for values in carry(0)[0]]) > 0.95
    maps, confidences = carry(1)
    assert 0.6 < np.median([iou(255 * values, mask) for values in maps]) < 0.95
    is_wrong = (maps > 0.5) != (mask > 0)
    assert confidences[is_wrong].mean() < confidences[~is_wrong].mean() - 0.2


def test_the_last_result_is_often_missing_or_wrong():
    mask, rng = cv2.circle(np.zeros((96, 96), np.uint8), (48, 48), 25, 255, -1), np.random.default_rng(0)
    inputs = [simulate_last(rng, mask / np.float32(255), mask) for _ in range(200)]
    scores = np.array([iou(255 * (last > 0), mask) for last in inputs])
    assert 0.15 < np.mean(scores == 0) < 0.35
    assert np.mean((scores > 0) & (scores < 0.9)) > 0.1
    assert np.mean(scores > 0.9) > 0.3
    assert np.abs(inputs).max() <= 1 + 1e-6


@pytest.mark.slow
def test_the_rough_map_of_an_image_shows_its_object():
    image, mask = draw_scene(np.random.default_rng(0), (256, 144)).render(0)
    assert 0.5 < iou(ImagePredictor(np.random.default_rng(0))(image, mask).rough, mask) < 1


@pytest.mark.slow
def test_a_prolonged_run_gives_the_weights_of_a_whole_one(tmp_path):
    sampler = create_sampler()

    def run(name, steps):
        torch.manual_seed(0)
        train(DetailNetwork(EfficientNetLite0()), lambda rng, _: sampler(rng, 64), steps, tmp_path / name)
        return (tmp_path / name).read_bytes()

    assert run("parts.safetensors", 2) != run("parts.safetensors", 3) == run("whole.safetensors", 3)
