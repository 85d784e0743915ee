"""Errors and scale of benchmarks/calibration.py."""

from __future__ import annotations

import calibration
import numpy as np
import pytest
from scipy.ndimage import distance_transform_edt


@pytest.mark.parametrize("scale", [0.5, 1.0, 2.0])
def test_best_scale_restores_calibrated_logits(scale: float) -> None:
    generator = np.random.default_rng(0)
    logits = generator.uniform(-3, 3, 200_000)
    annotation = generator.random(logits.size) < 1 / (1 + np.exp(-logits))
    predicted = 1 / (1 + np.exp(-logits / scale))
    reliability = calibration.Reliability()
    reliability.step(predicted.astype(np.float32), annotation)
    assert reliability.best_scale() == pytest.approx(scale, rel=0.03)
    assert reliability.error(scale) < 0.01
    bins = np.minimum((predicted * 15).astype(int), 14)  # the definition, on the pixels themselves
    error = sum(abs((predicted - annotation)[bins == index].sum()) for index in range(15)) / logits.size
    assert reliability.error() == pytest.approx(error, abs=0.003)


def test_border_is_within_20_pixels_of_the_outline() -> None:
    annotation = np.zeros((90, 120), bool)
    annotation[30:80, 25:100] = True
    distance = np.where(annotation, distance_transform_edt(annotation), distance_transform_edt(~annotation))
    border = calibration.near_border(annotation)
    assert border[distance <= 19].all()
    assert not border[distance >= 21].any()
    assert not calibration.near_border(np.zeros((4, 5), bool)).any()
