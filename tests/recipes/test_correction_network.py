"""The network behind corrections: its two halves, and the files that come with the package."""

from __future__ import annotations

import numpy as np
import pytest

torch = pytest.importorskip("torch")

from isomer.objects import mask_corrector as runtime  # noqa: E402
from isomer.recipes.corrections import network  # noqa: E402


def test_packed_features_unpack_unchanged() -> None:
    sizes = zip((32, 64, 64, 96), (16, 8, 4, 2), strict=True)
    maps = [torch.rand(2, channels, side, side) for channels, side in sizes]
    for value, expected in zip(network.unpack_features(network.pack_features(maps)), maps, strict=True):
        assert torch.equal(value, expected)


def test_runtime_and_network_agree_on_the_keys() -> None:
    assert runtime._KEYS == network.KEYS


def test_a_click_is_in_the_mask_and_a_removed_point_is_not() -> None:
    image = np.random.default_rng(0).integers(0, 256, (64, 96, 3), np.uint8)
    model = runtime.MaskCorrector()
    features = model.read_frame(image)
    empty_map = np.zeros(features.shape, np.float32)
    probability = model.apply_clicks(features, empty_map, runtime.Clicks(((0.25, 0.5),), ((0.75, 0.5),)))
    assert probability.shape == (16, 24)
    assert probability[8, 6] > 0.5 > probability[8, 18]
