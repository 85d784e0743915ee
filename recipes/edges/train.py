"""Trains the edge network.

    python -m recipes.edges.train edges.safetensors --images FOLDER ... --textures FOLDER ...

Folders of images have `images` and `masks`; those of textures have images, also in subfolders. A scene of the pool
takes 2.7 MB. `convert.py` makes the file for the package of the result.
"""

import argparse
from functools import partial
from pathlib import Path

import torch
import torch.nn.functional as F
from torch import Tensor, nn

from isomer.media.images.files import read_image
from isomer.model.checkpoint import load_weights
from isomer.recipes.arguments import run_recipe
from isomer.runtime.networks.edges import TILE, TILE_WEIGHTS
from recipes.data_options import create_parser, list_images
from recipes.edges.loss import compute_errors, enlarge, measure_missing, measure_stray
from recipes.edges.network import EdgeNetwork
from recipes.edges.photographs import read_photographs
from recipes.edges.rough_maps import map_by_sam2
from recipes.edges.samples import Tiles, TileSampler, compute_trust, draw_scenes
from recipes.edges.scenes import SceneMaker
from recipes.sample_pool import SamplePool
from recipes.training_loop import ParameterGroup, Trainer, add_training_options, train

_BATCH = 128
_RATE = 2.5e-3
_TYPICAL_ERROR = 0.05  # of a sample, above which its weight falls
_STRAY_WEIGHT = 3.0  # of alpha well outside of both the object and its map
_MUCH_STRAY = 0.02  # mean of that alpha from which on a place is drawn most often
_STEADINESS = 0.4  # weight of the change of the error since the frame before, which people see as flicker


def create_trainer(network: EdgeNetwork, weights: Path, pool: SamplePool, batch: int = _BATCH) -> Trainer:
    """Return the trainer of a network on a pool of `draw_scenes`."""
    network.to(pool.device)
    sampler, tile_weights = TileSampler(pool, batch), torch.from_numpy(TILE_WEIGHTS).to(pool.device)
    has_past = (torch.arange(batch, device=pool.device) % 4 > 0)[:, None, None, None]

    def compute_loss(average: nn.Module) -> Tensor:
        now, before = sampler()
        old = _recall(average, before)
        trust = compute_trust(now, before) * has_past
        # A third of the samples get a second pass, in the same batch so that both have the same batch statistics.
        fine = _zoom_in(average, Tiles(*(planes[: batch // 3] for planes in now)))
        inputs = _to_inputs(now, old * has_past, trust), _to_inputs(fine)
        outputs, fine_outputs = network(*map(torch.cat, zip(*inputs, strict=True))).split([batch, batch // 3])

        alpha = enlarge(outputs, now.colors)
        change = outputs[:, :1].clamp(0, 1) - old - F.avg_pool2d(now.alpha - before.alpha, 2)
        stray = measure_stray(alpha, now)
        sampler.mine((stray.detach() / _MUCH_STRAY).clamp(max=1))
        errors = compute_errors(alpha, now, tile_weights) + measure_missing(alpha, now) + _STRAY_WEIGHT * stray
        errors = errors + _STEADINESS * (change.abs() * trust).mean((1, 2, 3))
        errors = torch.cat([errors, compute_errors(fine_outputs[:, :1], fine, tile_weights)])
        return _TYPICAL_ERROR * (errors / _TYPICAL_ERROR).log1p().mean()  # hopeless samples shall not take all capacity

    return Trainer(network, [ParameterGroup(list(network.parameters()), _RATE)], compute_loss, weights)


def _to_inputs(tiles: Tiles, old: Tensor | None = None, trust: Tensor | None = None) -> list[Tensor]:
    """Return the network's inputs, given the alpha of the frame before and the trust in it, if there is one."""
    colors = F.avg_pool2d(tiles.colors, tiles.colors.shape[-1] // TILE)
    nothing = torch.zeros_like(tiles.rough)
    last = (nothing, nothing) if old is None or trust is None else (old, trust)
    inputs = torch.cat([colors, tiles.rough], 1), torch.cat(last, 1), tiles.found_hair
    return [(255 * planes).round().byte().permute(0, 2, 3, 1).contiguous() for planes in inputs]


def _recall(network: nn.Module, tiles: Tiles) -> Tensor:
    """Return the alpha of tiles, a little blurred as by carrying it."""
    alpha = network(*_to_inputs(tiles))[:, :1].clamp(0, 1)
    blurred = F.avg_pool2d(alpha, 3, 1, 1, count_include_pad=False)
    return torch.lerp(alpha, blurred, 0.5 * torch.rand(len(alpha), 1, 1, 1, device=alpha.device))


def _zoom_in(network: nn.Module, tiles: Tiles) -> Tiles:
    """Return the middles of tiles at twice their size, with the first pass's alpha as their map."""
    alpha = enlarge(network(*_to_inputs(tiles)), tiles.colors).clamp(0, 1)
    large = tiles._replace(rough=alpha, found_hair=F.interpolate(tiles.found_hair, scale_factor=2))
    middle = slice(TILE // 2, -TILE // 2)
    return Tiles(*(planes[..., middle, middle] for planes in large))


def create_scene_maker(parser: argparse.ArgumentParser, arguments: argparse.Namespace) -> SceneMaker:
    """Return the maker of scenes from `--images` and `--textures`."""
    objects = list(read_photographs(list_images(parser, arguments)))
    files = sorted(
        file for folder in arguments.textures for kind in ("jpg", "webp") for file in folder.rglob(f"*.{kind}")
    )
    return SceneMaker(objects, list(map(read_image, files)), map_by_sam2)


def main() -> None:
    """Train."""
    parser = create_parser(__doc__, has_videos=False)
    add_training_options(parser, workers=7, pool=16_000)
    parser.add_argument("--textures", type=Path, nargs="*", default=[], help="folders of JPEG and WebP backgrounds")
    arguments = parser.parse_args()
    maker, network = create_scene_maker(parser, arguments), EdgeNetwork()
    if arguments.init:
        load_weights(network, arguments.init, "the weights of an edge network")
    torch.set_float32_matmul_precision("high")
    train(partial(draw_scenes, maker), partial(create_trainer, network, arguments.weights), arguments)


if __name__ == "__main__":
    run_recipe(main)
