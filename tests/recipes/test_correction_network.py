"""The network behind corrections: its two halves, and the files that come with the package."""

from __future__ import annotations

import numpy as np
import pytest

torch = pytest.importorskip("torch")

from isomer._legacy.corrections import mask_corrector as runtime  # noqa: E402
from isomer._legacy.recipes.corrections import network  # noqa: E402
from isomer.masks import iou  # noqa: E402


def test_packed_features_unpack_unchanged() -> None:
    sizes = zip((32, 64, 64, 96), (16, 8, 4, 2), strict=True)
    maps = [torch.rand(2, channels, side, side) for channels, side in sizes]
    for value, expected in zip(network.unpack_features(network.pack_features(maps)), maps, strict=True):
        assert torch.equal(value, expected)


def test_runtime_and_network_agree_on_the_keys() -> None:
    assert runtime._KEYS == network.KEYS


@pytest.mark.heavy
def test_a_click_selects_the_clicked_one_of_two_objects() -> None:
    """Judged by the whole objects, because the clicked pixels are painted in any case."""
    y, x = np.mgrid[:256, :384]
    discs = [np.hypot(x - center, y - 128) < 64 for center in (96, 288)]
    image = np.random.default_rng(0).integers(90, 130, (256, 384, 3), np.uint8)
    image[discs[0]], image[discs[1]] = (220, 40, 30), (30, 60, 220)
    model = runtime.MaskCorrector()
    features = model.read_frame(image)
    points = (0.25, 0.5), (0.75, 0.5)
    for disc, (add, remove) in zip(discs, (points, points[::-1]), strict=True):
        probability = model.apply_clicks(
            features, np.zeros(features.shape, np.float32), runtime.Clicks((add,), (remove,))
        )
        assert iou(probability > 0.5, disc[2::4, 2::4]) > 0.7
