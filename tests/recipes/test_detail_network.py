"""Training of the detail network."""

from argparse import Namespace
from functools import partial

import cv2
import numpy as np
import pytest

torch = pytest.importorskip("torch")

from isomer.datasets.synthetic.car_scene import draw_scene  # noqa: E402
from isomer.media import Frame  # noqa: E402
from isomer.runtime import Runtime  # noqa: E402
from isomer.runtime.network import load_network  # noqa: E402
from isomer.weights import BUNDLED_WEIGHTS  # noqa: E402
from recipes.detail.loop import train  # noqa: E402
from recipes.detail.network import load_detail_network  # noqa: E402
from recipes.detail.puppets import cut_into_limbs, fill_hole, film  # noqa: E402
from recipes.detail.rough_maps import ImagePredictor  # noqa: E402
from recipes.detail.sample_pool import SamplePool  # noqa: E402
from recipes.detail.samples import CloseUpSampler  # noqa: E402
from recipes.detail.shots import SIDE, Photo, cut_shot  # noqa: E402
from recipes.detail.teacher import label_frames  # noqa: E402
from recipes.detail.train import create_trainer, to_inputs  # noqa: E402

CHECKPOINT = BUNDLED_WEIGHTS.parents[2] / "checkpoints" / "free_detail.safetensors"


def draw_figure(x=160):
    """Return a white body with one long arm on black."""
    mask = cv2.circle(np.zeros((SIDE, SIDE), np.uint8), (x - 30, 160), 50, 255, -1)
    cv2.line(mask, (x, 160), (x + 110, 160), 255, 14)
    return Photo(np.dstack([mask] * 3), mask)


def iou(one, other):
    return ((one > 127) & (other > 127)).sum() / ((one > 127) | (other > 127)).sum()


def stand_still(time):
    return np.eye(3)


def test_a_puppet_is_its_photograph_at_first_and_then_swings_its_arm():
    (image, mask, _), rng = draw_figure(), np.random.default_rng(2)
    layers = cut_into_limbs(rng, image, mask, stand_still, 0.2, is_object=True)
    present, (later,) = film(rng, fill_hole(image, mask), stand_still, layers, [3], SIDE)
    assert iou(present[..., 3], mask) > 0.97
    assert iou(later[:, :160, 3], mask[:, :160]) > 0.85
    assert iou(later[:, 220:, 3], mask[:, 220:]) < 0.4
    assert iou(later[..., 0], later[..., 3]) > 0.95  # the mask moves with the picture


def test_the_masks_of_a_real_clip_stay_on_its_frames():
    shot = cut_shot(np.random.default_rng(0), [draw_figure(120 + 8 * step) for step in range(9)], range(-2, 3))
    assert all(np.array_equal(frame[..., 0], frame[..., 3]) for frame in [shot.present, *shot.frames])
    assert iou(shot.frames[0][..., 3], shot.frames[-1][..., 3]) < 0.8


@pytest.fixture(scope="module")
def samples():
    sampler, rng = CloseUpSampler([draw_figure()], []), np.random.default_rng(0)
    draws = [sampler(rng) for _ in range(2)]
    return {name: np.concatenate([draw[name] for draw in draws]) for name in draws[0]}


@pytest.mark.heavy
def test_samples_have_rough_maps_and_most_have_key_frames(samples):
    assert 0.6 < np.median(list(map(iou, samples["rough"], samples["mask"], strict=True))) < 0.97
    assert 0.4 < samples["keys"].any((1, 2, 3)).mean() < 1


@pytest.mark.heavy
def test_the_file_in_the_package_is_the_checkpoint(samples):
    inputs = to_inputs({name: torch.from_numpy(values[:1]) for name, values in samples.items()})
    with torch.no_grad():
        expected = load_detail_network(CHECKPOINT)(**inputs).sigmoid()
    network = load_network("free_detail", Runtime(precision="float"))
    logits = network({name: values.numpy() for name, values in inputs.items()})[0]
    np.testing.assert_allclose(torch.tensor(logits).sigmoid(), expected, atol=0.05)


def test_a_full_pool_replaces_its_oldest_samples():
    pool = SamplePool(3)
    for values in [1, 2], [3, 4]:
        pool.add({"values": np.array(values)})
    assert (pool.tensors["values"].tolist(), pool.size) == ([4, 2, 3], 3)


def test_a_failure_to_draw_samples_is_raised():
    with pytest.raises(ZeroDivisionError), SamplePool(3).refill({"values": 1 / n} for n in [0]):
        pass


@pytest.mark.slow
def test_the_rough_map_of_an_image_shows_its_object():
    image, mask = draw_scene(np.random.default_rng(0), (256, 144)).render(0)
    assert 0.5 < iou(cv2.resize(ImagePredictor(np.random.default_rng(0))(image, mask), (256, 144)), mask) < 1


@pytest.mark.slow
def test_the_teacher_labels_the_frames_on_both_sides_of_a_checked_one():
    images, masks = zip(*map(draw_scene(np.random.default_rng(0), (256, 144)).render, (0, 4, 8)), strict=True)
    labels = dict(label_frames([Frame(n, image, 0.0, "") for n, image in enumerate(images)], {1: masks[1] > 127}))
    assert min(iou(255 * labels[n], mask) for n, mask in enumerate(masks)) > 0.85


@pytest.mark.slow
def test_a_training_ends_by_the_clock_and_changes_the_weights(tmp_path):
    weights, options = tmp_path / "new.safetensors", Namespace(workers=1, seed=0, pool=8, minutes=0.05)
    create = partial(create_trainer, load_detail_network(CHECKPOINT), weights, batch=2)
    train(CloseUpSampler([draw_figure()], []), create, options)
    old, new = (load_detail_network(path).output.weight for path in (CHECKPOINT, weights))
    assert 0 < (new - old).abs().max() < 0.1
