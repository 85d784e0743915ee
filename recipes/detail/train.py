"""Trains the detail network.

    python -m recipes.detail.train detail.safetensors --init WEIGHTS --images FOLDER ... --videos DATASET ...

Folders of images have `images` and `masks`. A run that was stopped goes on from `detail.state`, also with more steps.
At the end the files for the package are written beside the weights. It needs the extras `train`, `export` and `int8`.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import torch
import torch.nn.functional as F
from numpy.typing import NDArray
from torch import Tensor

from isomer.datasets.masks import read_image_mask
from isomer.flow.warp import resize_map
from isomer.media.images.files import read_image
from isomer.media.images.resize import downscale
from isomer.model.checkpoint import load_encoder, load_weights
from isomer.model.encoders.inverted import EfficientNetLite0
from isomer.model.hidden import hidden_blocks, narrow
from isomer.pipeline import Segmenter
from isomer.recipes.arguments import run_recipe
from isomer.system.process_settings import keep_freed_memory
from isomer.training.loss import segmentation_loss
from isomer.training.pruning import prune_blocks
from isomer.weights import DEFAULT_MODEL
from recipes.data_options import create_parser, list_images, list_videos
from recipes.detail.convert import export_detail
from recipes.detail.network import DetailNetwork
from recipes.detail.rough_maps import Example, ImagePredictor, predict_video
from recipes.detail.samples import CloseUpSampler, DetailSample, simulate_last
from recipes.training_loop import ParameterGroup, Schedule, train_network

_BATCH = 8
_ENCODER_RATE, _RATE = 6e-5, 1e-3
_DECAY = 0.3  # last fraction of the steps, in which the rates fall to 0 and the samples are larger
_SIDES = (192, 224)  # of the samples before and in the decay
_EARLIER = 128  # side at which the network runs on the frame before; more would take a third of the time
_CALIBRATION = 64  # samples that determine the ranges of 8-bit integers
_PRUNING = 400  # samples that determine which hidden channels are pruned
_SAVE_EVERY = 100  # steps


def train(network: DetailNetwork, sampler: CloseUpSampler, steps: int, weights: Path, seed: int = 0) -> DetailNetwork:
    """Train and return the moving average of the network, which is written with the state of the training."""
    network.freeze()
    schedule = Schedule(steps, _DECAY, max_gradient=2.0, average=0.995, save_every=_SAVE_EVERY)

    def compute_loss(step: int, average: DetailNetwork) -> Tensor:
        rng, is_decay = np.random.default_rng([step, seed]), schedule.remaining(step) < 1
        samples = [sampler(rng, _SIDES[is_decay]) for _ in range(_BATCH)]
        return _compute_loss(network, samples, to_inputs(samples, average, rng))

    rest = [parameter for name, parameter in network.named_parameters() if not name.startswith("blocks.")]
    groups = ParameterGroup(list(network.blocks.parameters()), _ENCODER_RATE), ParameterGroup(rest, _RATE)
    return train_network(network, groups, compute_loss, schedule, weights)


def _compute_loss(network: DetailNetwork, samples: Sequence[DetailSample], inputs: dict[str, NDArray[Any]]) -> Tensor:
    mask = torch.from_numpy(np.stack([sample.present.mask for sample in samples]))
    logits = F.interpolate(network(*map(torch.from_numpy, inputs.values()))[:, None], scale_factor=2, mode="bilinear")
    return segmentation_loss(logits, mask[:, None] / 255, torch.ones_like(logits), boundary=4.0, window=11)


def to_inputs(
    samples: Sequence[DetailSample], network: DetailNetwork, rng: np.random.Generator
) -> dict[str, NDArray[Any]]:
    """Return the inputs for a batch, by name; `last` is carried, or this network's result for the frame before."""
    side = len(samples[0].present.image)
    half = side // 2, side // 2
    last = {n: resize_map(sample.carried, *half) for n, sample in enumerate(samples) if sample.carried is not None}
    if earlier := {n: sample.earlier for n, sample in enumerate(samples) if n not in last}:
        with torch.no_grad():
            logits = network(*map(torch.from_numpy, _stack([*earlier.values()], min(_EARLIER, side)).values()))
        for (n, example), result in zip(earlier.items(), logits.sigmoid().numpy(), strict=True):
            last[n] = simulate_last(rng, resize_map(result, *half), example.mask)
    return _stack([sample.present for sample in samples], side) | {"last": np.stack([last[n] for n in sorted(last)])}


def _stack(examples: Sequence[Example], side: int) -> dict[str, NDArray[Any]]:
    """Return the inputs at a size, with nothing known of the frame before."""
    images, _, roughs, cues, shares = zip(*examples, strict=True)
    return {
        "image": np.stack([downscale(image, (side, side)) for image in images]),
        "rough": np.stack([downscale(rough, (side, side)) for rough in roughs]) / np.float32(255),
        "cues": np.stack([downscale(plane, (side // 2, side // 2)) for plane in cues]),
        "last": np.zeros((len(examples), side // 2, side // 2), np.float32),
        "share": np.array(shares, np.float32),
    }


def create_network(weights: Path | None, encoder_weights: Path | None = None) -> DetailNetwork:
    """Return the network of a file, which may be pruned, or a new one with ImageNet weights in its encoder."""
    encoder = EfficientNetLite0()
    if encoder_weights:
        load_encoder(encoder, encoder_weights)
    network = DetailNetwork(encoder).eval()

    def fit_to_pruned(state: dict[str, Tensor]) -> dict[str, Tensor]:
        narrow(network, {name: len(state[f"{name}.expand.bias"]) for name in hidden_blocks(network)})
        return state

    if weights:
        load_weights(network, weights, "the weights of a detail network", fit_to_pruned)
    return network


def main() -> None:
    """Predict the rough maps, train and convert."""
    parser = create_parser(__doc__, steps=13_500)
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    parser.add_argument("--init", type=Path, help="weights to start from, such as checkpoints/free_detail.safetensors")
    parser.add_argument("--seed", type=int, default=0, help="give another with --init, or the old samples come again")
    parser.add_argument("--prune", type=float, metavar="TOLERANCE", help="prune them first, as isomer prune does")
    parser.add_argument("--encoder-weights", type=Path, help="ImageNet weights of EfficientNet-Lite0 to start from")
    parser.add_argument("--model", default=DEFAULT_MODEL, help="main network for the rough maps")
    arguments = parser.parse_args()
    files, videos = list_images(parser, arguments), list_videos(arguments)
    if not (arguments.init or arguments.encoder_weights):
        parser.error("give --init, or --encoder-weights for a new network")
    keep_freed_memory()
    torch.manual_seed(0)
    network, rng = create_network(arguments.init, arguments.encoder_weights), np.random.default_rng(0)
    predict = ImagePredictor(rng, arguments.model)
    images = [predict(read_image(image), read_image_mask(mask)) for image, mask in files]
    # The networks were trained on these videos; at small sizes they make about the errors that they make on others.
    weak = Segmenter(arguments.model, size=192, tracking=0, detail=0, edges="map")
    frames = [frame for video in videos for frame in predict_video(video, weak, rng)]
    sampler = CloseUpSampler(images, frames)
    inputs = [to_inputs([sampler(rng, _SIDES[-1])], network, rng) for _ in range(_PRUNING)]
    if arguments.prune:
        tensors = (list(map(torch.from_numpy, arrays.values())) for arrays in inputs)
        prune_blocks(network, hidden_blocks(network), tensors, arguments.prune)
    network = train(network, sampler, arguments.steps, arguments.weights, arguments.seed)
    export_detail(network, inputs[:_CALIBRATION], arguments.weights.parent)


if __name__ == "__main__":
    run_recipe(main)
