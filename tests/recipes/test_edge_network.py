"""The recipe of the edge network."""

from copy import deepcopy

import cv2
import numpy as np
import pytest
import torch
from optional_packages import needs_onnxruntime
from safetensors.torch import load_file
from stand_ins.limits import set_limits

from isomer.media.images.files import write_image
from isomer.runtime import Runtime
from isomer.runtime.network import load_network
from isomer.runtime.networks.edges import TILE
from isomer.weights import BUNDLED_WEIGHTS
from recipes.edges.hair import add_hair
from recipes.edges.network import EdgeNetwork
from recipes.edges.photographs import LabelledPhoto, read_photographs
from recipes.edges.rough_maps import map_by_stream, map_by_tracker
from recipes.edges.scenes import SIDE, SceneMaker
from recipes.edges.train import ScenePool, compute_errors, enlarge, train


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
    alpha, truth, hair, known = torch.tensor(rows).T[..., None, None].expand(4, len(rows), TILE, TILE)
    targets = torch.stack([*[0 * truth] * 3, truth, 0 * truth, hair, known], -1).byte()
    np.testing.assert_allclose(compute_errors(alpha[:, None], targets), [0, 0, 0, 0.5, 0.5 + 0.25, 0], atol=1e-5)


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
@pytest.mark.parametrize("seed", [0, 3])  # the second frame is a key frame, and is filled in
def test_the_tracker_maps_a_scene_and_the_frame_before(scene, seed):
    image, mask = scene.render(0)
    images, masks = ([np.roll(values, 5 * step, 1) for step in range(3)] for values in (image, mask > 0))
    maps = map_by_tracker(np.random.default_rng(seed), images, masks[1])
    errors = [[((values > 0.5) ^ truth).sum() for truth in masks] for values in maps]
    assert np.argmin(errors, 1).tolist() == [0, 1]
    assert np.min(errors, 1).max() < 0.2 * masks[0].sum()


def map_by_blur(rng, images, mask):
    """Return maps that are the same on every processor. Those of the networks differ, and so would the gain."""
    return [cv2.GaussianBlur(mask.astype(np.float32), (0, 0), 6)] * 2


@pytest.mark.slow
def test_a_short_training_lowers_the_error_and_goes_on_from_its_state(scene, tmp_path, capsys):
    set_limits(first_edge_scenes=4, edge_steps_between_saves=30)
    image, mask = scene.render(0)
    pool = ScenePool(SceneMaker([LabelledPhoto(image, mask, 0 * mask, True)], [], map_by_blur), tmp_path / "scenes")
    torch.manual_seed(0)
    untrained = EdgeNetwork().eval()
    for steps in (30, 60):
        trained = train(deepcopy(untrained), pool, steps, tmp_path / "edges.safetensors")
    assert [line.split()[1] for line in capsys.readouterr().out.splitlines()] == ["30/30", "60/60"]
    # On the same samples: the losses that it prints differ more by their samples than by so few steps.
    tiles, targets, *_ = map(torch.cat, zip(*map(pool.draw_batch, range(61, 71)), strict=True))
    with torch.no_grad():
        before, after = (
            compute_errors(
                enlarge(network(tiles[..., :4], 0 * tiles[..., :2], tiles[..., 4:]), targets), targets
            ).mean()
            for network in (untrained, trained)
        )
    assert after < 0.97 * before
    assert np.load(tmp_path / "scenes" / "00000.npy").shape == (SIDE, SIDE, 18)


@pytest.mark.heavy
def test_another_seed_gives_other_scenes(scene, tmp_path):
    set_limits(first_edge_scenes=1)
    image, mask = scene.render(0)
    maker = SceneMaker([LabelledPhoto(image, mask, 0 * mask, True)], [], map_by_stream)
    for name, seed in (("first", 0), ("same", 0), ("other", 1)):
        ScenePool(maker, tmp_path / name, seed=seed).draw_batch(1)
    first, same, other = ((tmp_path / name / "00000.npy").read_bytes() for name in ("first", "same", "other"))
    assert first == same != other
