from __future__ import annotations

import numpy as np
import pytest

torch = pytest.importorskip("torch", reason="needs PyTorch")

from isomer.recipes.appearance.train import BatchSampler, HeadSample, train  # noqa: E402

ROWS, COLUMNS = 6, 8


def create_sample(seed: int) -> HeadSample:
    """A sample whose object is where the features are 1."""
    random = np.random.default_rng(seed)
    grid = np.zeros((ROWS, COLUMNS), np.float32)
    top, left = random.integers(ROWS - 2), random.integers(COLUMNS - 2)
    grid[top : top + 3, left : left + 3] = 1
    features = np.repeat(grid[..., None], 768, 2) * np.linspace(-1, 1, 768)
    details = random.integers(0, 200, (4 * ROWS, 4 * COLUMNS, 6), np.uint8)
    target = grid.repeat(2, 0).repeat(2, 1)
    return HeadSample(features.astype(np.float16), details, target, np.ones_like(target))


def test_crops_of_features_and_target_are_aligned() -> None:
    sampler = BatchSampler([create_sample(seed) for seed in range(5)])
    for _ in range(20):
        features, details, target, known_mask = sampler.draw()
        batch, rows, columns, _ = features.shape
        assert details.shape == (batch, 6, 4 * rows, 4 * columns)
        assert target.shape == known_mask.shape == (batch, 1, 2 * rows, 2 * columns)
        torch.testing.assert_close(features[..., -1], target[:, 0, ::2, ::2])


@pytest.mark.slow
def test_a_head_learns_to_find_the_object() -> None:
    torch.manual_seed(0)
    samples = [create_sample(seed) for seed in range(12)]
    head = train(samples, 60)
    sample = create_sample(100)
    with torch.inference_mode():
        details = torch.from_numpy(sample.details).permute(2, 0, 1)[None].float() / 127.5 - 1
        logits = head(torch.from_numpy(sample.features)[None].float(), details)[0, 0].numpy()
    assert ((logits > 0) == (sample.target > 0.5)).mean() > 0.9
