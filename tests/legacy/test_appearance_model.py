"""Removed regions, on images with known features, and the regression against least squares."""

from __future__ import annotations

import numpy as np
import pytest
from numpy.typing import NDArray

from isomer._legacy.appearance_model import FULL_WEIGHT_CELLS, MAX_CELLS, RIDGE, AppearanceModel, Regression, Sample
from isomer.masks import remove_regions

CELL = 4
GRID = (10, 16)
SHAPE = (GRID[0] * CELL, GRID[1] * CELL)
ZERO_FLOW = np.zeros((*SHAPE, 2), np.float32)

Box = tuple[int, int, int, int]  # rows, columns: from, to, in cells
OBJECT: Box = (2, 6, 1, 5)
PASSER_BY: Box = (1, 9, 7, 15)
SMALL_REGION: Box = (8, 9, 1, 2)


def crop(values: NDArray[np.float32], box: Box, scale: int = 1) -> NDArray[np.float32]:
    top, bottom, left, right = (side * scale for side in box)
    return values[top:bottom, left:right]


def clean(frames: list[dict[Box, float]], flow: NDArray[np.float32] | None = ZERO_FLOW) -> list[NDArray[np.float32]]:
    """Return the cleaned maps of frames, given the feature of each box: 1 for the object, -1 for the background."""
    random = np.random.default_rng(0)
    model, maps = AppearanceModel(), []
    for position, boxes in enumerate(frames):
        probability, feature = np.full(SHAPE, 0.05, np.float32), np.full((*GRID, 1), -1, np.float32)
        for box, value in boxes.items():
            crop(probability, box, CELL)[:] = 0.95
            crop(feature, box)[:] = value
        noise = random.normal(0, 0.1, (*GRID, 2))
        model.add(probability, np.concatenate([feature, noise], 2).astype(np.float32), flow if position else None)
        maps.append(probability)
    return [remove_regions(*item) for item in zip(maps, model.regions_to_remove(), strict=True)]


def is_kept(probability: NDArray[np.float32], box: Box) -> bool:
    return bool((crop(probability, box, CELL) > 0.5).all())


def test_a_passer_by_is_removed() -> None:
    frames = [{OBJECT: 1.0}] * 20 + [{OBJECT: 1.0, PASSER_BY: -1.0}] * 3 + [{PASSER_BY: -1.0, SMALL_REGION: 1.0}] * 3
    frames += [{OBJECT: 1.0}] * 20
    for boxes, probability in zip(frames, clean(frames), strict=True):
        assert is_kept(probability, OBJECT) == (OBJECT in boxes)
        assert crop(probability, PASSER_BY, CELL).max() < 0.5
        assert (probability.max() < 0.5) == (OBJECT not in boxes), "a small region goes with the large ones"


def test_small_regions_beside_the_object_stay() -> None:
    frames = [{OBJECT: 1.0, SMALL_REGION: -1.0}] * 20
    assert all(is_kept(probability, SMALL_REGION) for probability in clean(frames))


@pytest.mark.parametrize(("flow", "stays"), [(ZERO_FLOW, True), (None, False)])
def test_an_object_that_changes_for_a_while_stays_if_it_is_tracked(
    flow: NDArray[np.float32] | None, stays: bool
) -> None:
    frames = [{OBJECT: 1.0}] * 20 + [{OBJECT: -1.0}] * 3 + [{OBJECT: 1.0}] * 20
    probabilities = clean(frames, flow)
    assert [is_kept(probability, OBJECT) for probability in probabilities] == [True] * 20 + [stays] * 3 + [True] * 20


@pytest.mark.parametrize("frames", [[{}] * 4, [{OBJECT: 1.0}], [{OBJECT: 1.0}] * 2, [{(0, 10, 0, 16): 1.0}] * 6])
def test_nothing_is_removed_without_a_comparison(frames: list[dict[Box, float]]) -> None:
    for boxes, probability in zip(frames, clean(frames), strict=True):
        assert all(is_kept(probability, box) for box in boxes)


def test_the_regression_is_least_squares_on_the_remaining_samples() -> None:
    random = np.random.default_rng(0)

    def cells(count: int, shift: float) -> NDArray[np.float32]:
        return np.hstack([random.normal(shift, 2, (count, 5)), np.ones((count, 1))]).astype(np.float32)

    sizes = [(MAX_CELLS, MAX_CELLS), (FULL_WEIGHT_CELLS // 3, MAX_CELLS), (0, 40), (FULL_WEIGHT_CELLS, 50)]
    samples = [
        Sample(cells(object_cells, 1.0), cells(background_cells, 0.0)) for object_cells, background_cells in sizes
    ]
    coefficients = Regression(samples).fit_without(samples[:1])

    all_cells = np.concatenate([np.concatenate(sample) for sample in samples]).astype(float)
    mean, scale = all_cells.mean(0), all_cells.std(0)
    mean[-1], scale[-1] = 0, 1
    rows, targets = [], []
    for kind, target in ((0, 1.0), (1, -1.0)):
        remaining_cells = [sample[kind] for sample in samples[1:] if len(sample[kind])]
        weights = [min(len(frame) / FULL_WEIGHT_CELLS, 1) for frame in remaining_cells]
        for frame, weight in zip(remaining_cells, weights, strict=True):
            root = np.sqrt(weight / len(frame) / sum(weights))
            rows.append((frame - mean) / scale * root)
            targets.append(np.full(len(frame), target * root))
    rows.append(np.sqrt(2 * RIDGE) * np.eye(6)[:5])
    targets.append(np.zeros(5))
    expected = np.linalg.lstsq(np.concatenate(rows), np.concatenate(targets), rcond=None)[0]
    object_cells = samples[3].object
    np.testing.assert_allclose(object_cells @ coefficients, (object_cells - mean) / scale @ expected, atol=1e-4)
