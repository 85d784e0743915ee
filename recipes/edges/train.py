"""Trains the edge network.

    python -m recipes.edges.train edges.safetensors --images FOLDER ... --textures FILE ...

Folders of images have `images` and `masks`; textures are images or videos. A run that was stopped goes on from
`edges.state` and the scenes in `edges.scenes`, also with more steps. At the end `edges.onnx`, the file for the package,
is written beside the weights. It needs the extras `train` and `export`.
"""

from collections.abc import Iterator
from itertools import islice
from pathlib import Path

import numpy as np
import torch
import torch.nn.functional as F
from safetensors.torch import load_file
from torch import Tensor

from isomer.datasets.synthetic.scene import Image
from isomer.media import open_frames
from isomer.media.images.files import is_still_image, read_image
from isomer.media.images.yuv import LUMA
from isomer.recipes.arguments import run_recipe
from isomer.runtime.exporting.conversion import export_onnx, store_as_float16, write_onnx
from isomer.runtime.networks.edges import INPUT_CHANNELS, SLOPE_UNIT, TILE, TILE_WEIGHTS
from isomer.system.files import atomic_path
from isomer.system.process_settings import keep_freed_memory
from recipes.data_options import create_parser, list_images
from recipes.edges.network import EdgeNetwork
from recipes.edges.photographs import read_photographs
from recipes.edges.rough_maps import map_by_stream, map_by_tracker
from recipes.edges.samples import (
    STREAM_ERRORS,
    TRACKER_ERRORS,
    MapErrors,
    draw_sample,
    find_outline,
    has_strands,
)
from recipes.edges.scenes import SceneMaker
from recipes.training_loop import ParameterGroup, Schedule, train_network

_BATCH, _FINE = 12, 4  # samples of a step, and those of them that get a second pass at twice the size
_ALONE = 3  # samples of a step that have no frame before
_RATE = 2.5e-3
_TYPICAL_ERROR = 0.05  # of a sample, above which its weight falls
_ROPE_WEIGHT = 8  # of a rope's pixels, beside that of all: they are so few that erasing them would cost nothing
_HOLE_WEIGHT = 3  # of alpha that is missing well inside an object, where people see it at once
_STEADINESS = 0.4  # weight of the change of the error since the frame before, which people see as flicker
_DECAY = 0.4  # last fraction of the steps, in which the rate falls to 0
_FIRST_SCENES, _STEPS_PER_SCENE, _MAX_SCENES = 200, 10, 3000  # new scenes join during the training; each takes 3 MB
_POINTS = 200  # of `find_outline` for which a scene is drawn once more, up to three times; with hair twice as often
_TEXTURE_INTERVAL = 8  # frames between the textures of a video
_SAVE_EVERY = 500  # steps


class ScenePool:
    """The scenes of a training, which are drawn once and stored in a folder."""

    def __init__(self, maker: SceneMaker, folder: Path, errors: MapErrors = STREAM_ERRORS, seed: int = 0) -> None:
        folder.mkdir(exist_ok=True)
        self._maker, self._folder, self._errors, self._seed, self._count = maker, folder, errors, seed, 0
        self._scenes: list[tuple[Image, Image]] = []

    def draw_batch(self, step: int) -> list[Tensor]:
        """Return the samples of a step, stacked; see `draw_sample`."""
        while self._count < min(_FIRST_SCENES + step // _STEPS_PER_SCENE, _MAX_SCENES):
            path = self._folder / f"{self._count:05d}.npy"
            if not path.exists():
                with atomic_path(path) as temporary:
                    np.save(temporary, self._maker(np.random.default_rng([0, self._count, self._seed])))
            scene = np.load(path)
            outline = find_outline(scene)
            self._scenes += [(scene, outline)] * min(-(-len(outline) // _POINTS), 3) * (1 + has_strands(scene))
            self._count += 1
        rng = np.random.default_rng([1, step, self._seed])
        chosen = (len(self._scenes) * rng.random(_BATCH) ** 0.6).astype(int)  # the older ones have had their turns
        samples = [
            draw_sample(rng, scene, outline, self._errors) for scene, outline in (self._scenes[n] for n in chosen)
        ]
        return [torch.from_numpy(np.stack(parts)) for parts in zip(*samples, strict=True)]


def train(network: EdgeNetwork, pool: ScenePool, steps: int, weights: Path, rate: float = _RATE) -> EdgeNetwork:
    """Train and return the moving average of the network, which is written with the state of the training."""
    # The inputs and targets of the second pass, which are made of the results of the step before.
    fine = torch.empty(0, TILE, TILE, 5, dtype=torch.uint8)
    fine_targets = torch.empty(0, TILE, TILE, 7, dtype=torch.uint8)

    def compute_loss(step: int, average: EdgeNetwork) -> Tensor:
        nonlocal fine, fine_targets
        tiles, targets, before, old_truth, trust = pool.draw_batch(step)
        last = torch.zeros(_BATCH + len(fine), TILE, TILE, 2, dtype=torch.uint8)
        last[_ALONE:_BATCH] = torch.stack([_recall(average, before[_ALONE:]), trust[_ALONE:]], -1)
        # The second pass of the step before shares the batch, so that both have the same batch statistics.
        outputs = _run(network, torch.cat([tiles, fine]), last)
        alpha, (truth, ropes, _, known) = enlarge(outputs[:_BATCH], targets), _split(targets)
        emphasis = (_ROPE_WEIGHT * ropes + _HOLE_WEIGHT * _find_inside(targets)) * known
        errors = compute_errors(alpha, targets) + ((truth - alpha).relu() * emphasis).mean((1, 2, 3))
        old, weight = (last[:_BATCH].permute(0, 3, 1, 2) / 255).chunk(2, 1)
        change = outputs[:_BATCH, :1].clamp(0, 1) - F.avg_pool2d(truth, 2) - (old - old_truth[:, None] / 255)
        errors = errors + _STEADINESS * (change.abs() * weight).mean((1, 2, 3))
        errors = torch.cat([errors, compute_errors(outputs[_BATCH:, :1], fine_targets)])
        fine, fine_targets = _create_second_pass(tiles[:_FINE], targets[:_FINE], alpha.detach()[:_FINE])
        return _TYPICAL_ERROR * (errors / _TYPICAL_ERROR).log1p().mean()  # hopeless samples shall not take all capacity

    schedule = Schedule(steps, _DECAY, max_gradient=1.0, average=0.998, save_every=_SAVE_EVERY)
    return train_network(network, [ParameterGroup(list(network.parameters()), rate)], compute_loss, schedule, weights)


def _create_second_pass(tiles: Tensor, targets: Tensor, alpha: Tensor) -> tuple[Tensor, Tensor]:
    """Return the middles of tiles at twice their size, with the first pass's alpha as their map, and their targets."""
    middle = slice(TILE // 2, -TILE // 2)
    fine_targets = targets[:, middle, middle]
    hair = tiles[..., 4].repeat_interleave(2, 1).repeat_interleave(2, 2)
    rough = (255 * alpha[:, 0].clamp(0, 1)).round().byte()
    return torch.cat([fine_targets[..., :3], torch.stack([rough, hair], -1)[:, middle, middle]], -1), fine_targets


def _run(network: EdgeNetwork, tiles: Tensor, last: Tensor) -> Tensor:
    outputs: Tensor = network(tiles[..., :4], last, tiles[..., 4:])
    return outputs


def _split(targets: Tensor) -> tuple[Tensor, ...]:
    """Return alpha, ropes, hair and how well alpha is known, each [B, 1, n, n] in [0, 1]."""
    return (targets[..., 3:].permute(0, 3, 1, 2).contiguous() / 255).chunk(4, 1)


def _recall(network: EdgeNetwork, tiles: Tensor) -> Tensor:
    """Return 255 times the alpha of tiles, uint8 [B, TILE, TILE], a little blurred as by carrying it."""
    alpha = _run(network, tiles, torch.zeros_like(tiles[..., :2]))[:, :1].clamp(0, 1)
    blurred = F.avg_pool2d(alpha, 3, 1, 1, count_include_pad=False)
    return (255 * torch.lerp(alpha, blurred, 0.5 * torch.rand(len(alpha), 1, 1, 1))[:, 0]).round().byte()


def _find_inside(targets: Tensor) -> Tensor:
    """Return 1 where all pixels within about two cells are opaque, [B, 1, 2 TILE, 2 TILE]."""
    is_clear = F.max_pool2d((targets[:, None, ..., 3] < 250).float(), 4)
    return F.interpolate(1 - F.max_pool2d(is_clear, 3, 1, 1), scale_factor=4)


def enlarge(outputs: Tensor, targets: Tensor) -> Tensor:
    """Return alpha at the size of the targets, [B, 1, 2 TILE, 2 TILE]: it follows the detail of their luma."""
    luma = (targets[..., :3].float() @ (torch.tensor(LUMA) / 255))[:, None]
    detail = luma - F.interpolate(F.avg_pool2d(luma, 2), scale_factor=2, mode="bilinear")
    alpha, slope = F.interpolate(outputs.contiguous(), scale_factor=2, mode="bilinear").chunk(2, 1)
    enlarged: Tensor = alpha + SLOPE_UNIT * slope * detail
    return enlarged


def compute_errors(alpha: Tensor, targets: Tensor) -> Tensor:
    """Return the error of each alpha [B, 1, n, n] before clipping, and of its gradient, as [B]."""
    truth, _, hair, known = _split(targets)
    # Beyond 0 and 1 it is right where the truth is pure, and costs less where not: so hard edges can be steep.
    clipped = alpha.clamp(0, 1)
    excess = (alpha - clipped) * ~(((alpha < 0) & (truth < 0.01)) | ((alpha > 1) & (truth > 0.99)))
    error = clipped - truth
    weights = F.interpolate(torch.from_numpy(TILE_WEIGHTS)[None, None], size=alpha.shape[2:])
    area, weights = weights.sum(), weights * known
    is_soft = (truth > 0.03) & (truth < 0.97)  # these count twice, or the rare hair would lose against the plain sides
    # The square makes a doubtful pixel half transparent, which looks right in hair and like smoke anywhere else.
    total = ((error.abs() + hair * error.square() + 0.5 * excess.abs()) * (1 + is_soft) * weights).sum((1, 2, 3))
    total = total + 0.5 * (error.diff(dim=2).abs() * weights[:, :, 1:]).sum((1, 2, 3))
    total = total + 0.5 * (error.diff(dim=3).abs() * weights[..., 1:]).sum((1, 2, 3))
    return total / area


def export_edges(network: EdgeNetwork, path: Path) -> None:
    """Write the network as ONNX with float16 weights."""
    inputs = {name: torch.zeros(2, TILE, TILE, size, dtype=torch.uint8) for name, size in INPUT_CHANNELS.items()}
    count = {0: torch.export.Dim("count")}
    model = export_onnx(network.eval(), inputs, (count,) * len(inputs), "alpha").model_proto
    store_as_float16(model)
    write_onnx(model, path)


def _read_textures(path: Path) -> Iterator[Image]:
    if path.is_file() and is_still_image(path):
        yield read_image(path)
    else:
        yield from (frame.image for frame in islice(open_frames(path), 0, None, _TEXTURE_INTERVAL))


def main() -> None:
    """Train and convert."""
    parser = create_parser(__doc__, steps=40_000, has_videos=False)
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    parser.add_argument("--textures", type=Path, nargs="*", default=[], help="images and videos for the backgrounds")
    parser.add_argument("--init", type=Path, help="weights to start from, such as checkpoints/edges.safetensors")
    parser.add_argument(
        "--tracker", action="store_true", help="train for the maps of the tracker, not of the main network"
    )
    parser.add_argument("--rate", type=float, default=_RATE, help="learning rate")
    parser.add_argument("--seed", type=int, default=0, help="give another with --init, or the old scenes come again")
    arguments = parser.parse_args()
    objects = list(read_photographs(list_images(parser, arguments)))
    textures = [texture for path in arguments.textures for texture in _read_textures(path)]
    keep_freed_memory()
    torch.manual_seed(0)
    torch.set_flush_denormal(True)  # softmax yields such numbers, and processors are slow with them
    network = EdgeNetwork()
    if arguments.init:
        network.load_state_dict(load_file(arguments.init), strict=False)  # new layers change nothing at first
    map_scene, errors = (map_by_tracker, TRACKER_ERRORS) if arguments.tracker else (map_by_stream, STREAM_ERRORS)
    maker = SceneMaker(objects, textures, map_scene)
    pool = ScenePool(maker, arguments.weights.with_suffix(".scenes"), errors, arguments.seed)
    trained = train(network, pool, arguments.steps, arguments.weights, arguments.rate)
    export_edges(trained, arguments.weights.with_suffix(".onnx"))


if __name__ == "__main__":
    run_recipe(main)
