"""The recipe of the edge network."""

import numpy as np
import pytest
import torch
from optional_packages import needs_onnxruntime
from safetensors.torch import load_file

from isomer.media.images.files import write_image
from isomer.runtime import Runtime
from isomer.runtime.network import load_network
from isomer.runtime.networks import edges
from isomer.runtime.networks.edges import TILE, TILE_WEIGHTS
from isomer.weights import BUNDLED_WEIGHTS
from recipes.edges.hair import add_hair
from recipes.edges.loss import compute_errors, measure_stray
from recipes.edges.network import EdgeNetwork
from recipes.edges.photographs import LabelledPhoto, read_photographs
from recipes.edges.rough_maps import map_by_sam2
from recipes.edges.samples import Tiles, TileSampler, compute_trust, draw_scenes
from recipes.edges.scenes import SceneMaker
from recipes.edges.train import create_trainer
from recipes.sample_pool import SamplePool


@pytest.mark.parametrize("backend", ["openvino", pytest.param("onnx", marks=needs_onnxruntime)])
def test_the_file_in_the_package_is_the_checkpoint(backend, images):
    network = EdgeNetwork().eval()
    network.load_state_dict(load_file(BUNDLED_WEIGHTS.parents[2] / "checkpoints" / "edges.safetensors"))
    ramp = np.tile(np.linspace(0, 255, TILE).astype(np.uint8), (TILE, 1))
    tiles = np.stack([np.dstack([image[40 : 40 + TILE, 60 : 60 + TILE], ramp]) for image in images[:2]])
    inputs = {"tiles": tiles, "last": np.stack([np.dstack([ramp[:, ::-1], ramp.T])] * 2), "hair": tiles[..., 3:].copy()}
    with torch.no_grad():
        expected = network(*map(torch.from_numpy, inputs.values()))
    np.testing.assert_allclose(load_network("edges", Runtime(backend))(inputs)[0], expected, atol=0.05)


def test_alpha_beyond_a_pure_pixel_is_no_error_and_nor_is_any_alpha_where_none_is_known():
    rows = [(-3, 0, 0, 255), (2, 255, 0, 255), (0.2, 51, 0, 255), (0.5, 0, 0, 255), (0.5, 0, 255, 255), (0.5, 0, 0, 0)]
    alpha, truth, hair, known = torch.tensor(rows).T[..., None, None, None].expand(4, len(rows), 1, TILE, TILE)
    tiles = Tiles(0 * truth, truth / 255, 0 * truth, hair / 255, known / 255, truth, truth)
    errors = compute_errors(alpha, tiles, torch.from_numpy(TILE_WEIGHTS))
    np.testing.assert_allclose(errors, [0, 0, 0, 0.5, 0.5 + 0.25, 0], atol=1e-5)


def test_alpha_is_stray_only_far_from_both_the_object_and_its_map():
    truth, rough = torch.zeros(3, 1, 2 * TILE, 2 * TILE), torch.zeros(3, 1, TILE, TILE)
    truth[..., :32], rough[..., 48:] = 1, 1
    alpha = torch.full_like(truth, -1)
    alpha[0, ..., :36], alpha[1, ..., 64:80], alpha[2, ..., 96:] = 1, 1, 1
    stray = measure_stray(alpha, Tiles(truth, truth, truth, truth, torch.ones_like(truth), rough, rough))
    np.testing.assert_allclose(stray, [0, 1 / 8, 0], atol=0.01)


def test_training_trusts_the_frame_before_as_the_pipeline_does():
    grays = np.random.default_rng(0).integers(100, 124, (2, TILE, TILE), dtype=np.uint8)
    colors = torch.from_numpy(grays.repeat(2, 1).repeat(2, 2))[:, None, None].expand(2, 1, 3, -1, -1) / 255
    trust = compute_trust(*(Tiles(*[planes] * len(Tiles._fields)) for planes in colors))
    np.testing.assert_allclose(255 * trust[0, 0, 1:-1, 1:-1], edges.compute_trust(*grays)[1:-1, 1:-1], atol=9)


def test_the_hair_of_a_photograph_comes_from_its_mask_or_from_its_name(tmp_path):
    names = {"dog": "dog", "cup": "cup", "walk": "dog,person", "model": "person"}
    mask = np.pad(np.full((4, 4), 255, np.uint8), 2)
    for name in names:
        write_image(tmp_path / "images" / f"{name}.png", np.dstack([mask] * 3))
        write_image(tmp_path / "masks" / f"{name}.png", mask)
    write_image(tmp_path / "hair" / "model.png", np.triu(mask))
    (tmp_path / "labels.tsv").write_text("".join(f"0\t{name}\tkept\t{things}\n" for name, things in names.items()))
    found = read_photographs((tmp_path / "images" / f"{n}.png", tmp_path / "masks" / f"{n}.png") for n in names)
    assert [(np.count_nonzero(p.hair), p.is_hair_known) for p in found] == [
        (16, True),
        (0, True),
        (0, False),
        (10, True),
    ]


def test_hair_adds_soft_pixels_around_an_object_and_may_have_gaps_near_its_outline():
    alpha = np.pad(np.ones((120, 120), np.float32), 36)
    coats = [
        add_hair(np.random.default_rng(seed), np.full((192, 192, 3), 99, np.float32), alpha)[1] for seed in range(6)
    ]
    assert all(coat[90:102, 90:102].min() > 0.999 and coat.max() < 1.001 for coat in coats)
    assert {coat[alpha > 0].min() > 0.999 for coat in coats} == {True, False}
    assert np.median([np.count_nonzero((coat > 0.05) & (coat < 0.95)) for coat in coats]) > 300


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, 3])  # the second frame is filled in, and is a key frame
def test_sam2_maps_a_scene_and_the_frame_before(scene, seed):
    image, mask = scene.render(0)
    images, masks = ([np.roll(values, 5 * step, 1) for step in range(3)] for values in (image, mask > 0))
    maps = map_by_sam2(np.random.default_rng(seed), images, masks)
    errors = [[((values > 0.5) ^ truth).sum() for truth in masks] for values in maps]
    assert np.argmin(errors, 1).tolist() == [0, 1]
    assert np.min(errors, 1).max() < 0.25 * masks[0].sum()


def fill_pool(scene, capacity):
    image, mask = scene.render(0)
    maker = SceneMaker([LabelledPhoto(image, mask, 0 * mask, True)], [], lambda _, __, masks: list(np.float32(masks)))
    pool, rng = SamplePool(capacity, "cpu"), np.random.default_rng(0)
    while pool.added < capacity:
        pool.add(draw_scenes(maker, rng))
    return pool


@pytest.mark.heavy
def test_tiles_lie_on_an_outline_which_their_map_follows(scene):
    torch.manual_seed(0)
    now, before = TileSampler(fill_pool(scene, 4), 24)()
    truth = torch.nn.functional.avg_pool2d(now.alpha, 2) > 0.5
    assert 0.1 < truth.float().mean((1, 2, 3)).median() < 0.9
    assert ((now.rough > 0.5) == truth).float().mean() > 0.92
    assert (now.colors - before.colors).abs().median() < 0.03 < (now.colors - now.colors.roll(1, 0)).abs().median()


@pytest.mark.slow
def test_a_short_training_lowers_the_loss(scene, tmp_path, capsys):
    torch.manual_seed(0)
    trainer = create_trainer(EdgeNetwork(), tmp_path / "edges.safetensors", fill_pool(scene, 4), batch=6)
    for progress in 0, 0.3, 0.3, 0:  # the rate is 0 at the start
        torch.manual_seed(0)
        for _ in range(2):
            trainer.advance(progress)
        trainer.save()
    before, *_, after = (float(line.split()[-1]) for line in capsys.readouterr().out.splitlines())
    assert after < 0.95 * before
    EdgeNetwork().load_state_dict(load_file(tmp_path / "edges.safetensors"))
