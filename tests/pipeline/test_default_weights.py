"""The weights in the package: a broken or mistaken file must not ship."""

from pathlib import Path

import numpy as np
import pytest

from isomer import Segmenter
from isomer.datasets.synthetic.car_scene import draw_scene
from isomer.datasets.synthetic.clip import SceneSource
from isomer.masks import iou
from isomer.media import open_frames
from isomer.metrics import RegionSimilarity
from isomer.weights import BUNDLED_WEIGHTS


@pytest.mark.heavy
def test_default_weights_find_a_drawn_moving_object() -> None:
    pytest.importorskip("torch", reason="needs PyTorch")
    frames = SceneSource(draw_scene(np.random.default_rng(0), (428, 240)), 6)
    masks = [mask for _, mask in frames.with_masks()]
    similarity = RegionSimilarity()
    for result in Segmenter(backend="torch", device="cpu", size=320)(frames):
        similarity.step(np.rint(255 * result.probability).astype(np.uint8), masks[result.index])
    assert similarity.result().mean > 0.7


@pytest.mark.parametrize("weights", sorted(BUNDLED_WEIGHTS.glob("*.safetensors")), ids=lambda path: path.stem)
def test_bundled_weights_have_a_model_card_and_are_small(weights: Path) -> None:
    assert weights.with_suffix(".md").read_text().startswith(f"# {weights.stem}\n")
    assert weights.stat().st_size <= 24e6


@pytest.mark.parametrize("grain", [0, 50])
def test_default_weights_find_a_plain_square_that_moves(grain: int) -> None:
    """Photographs alone teach a network that nothing plain is an object."""
    background = 60 + np.random.default_rng(0).integers(0, grain + 1, (180, 320, 3), np.uint8)
    masks = np.zeros((4, 180, 320), bool)
    for index, mask in enumerate(masks):
        mask[60:120, 60 + 6 * index : 120 + 6 * index] = True
    images = [np.where(mask[..., None], np.uint8([220, 60, 40]), background) for mask in masks]
    for frame, mask in zip(Segmenter(quality="fast")(images), masks, strict=True):
        assert iou(frame.mask(), mask) > 0.8


def test_the_fast_quality_keeps_a_second_car_that_hardly_moves_against_the_road() -> None:
    """Programs of early releases expect both cars of this video."""
    video = Path(__file__).parents[1] / "compat" / "stored" / "r2" / "cars.mp4"
    mask = list(Segmenter(quality="fast")(open_frames(video)))[12].mask()
    assert [mask[138, 100], mask[138, 195], mask[143, 255]] == [True, False, True]
