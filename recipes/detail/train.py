"""Trains the detail network.

    python -m recipes.detail.train detail.safetensors --init WEIGHTS --images FOLDER ... --videos DATASET ...

Folders of images have `images`, `masks` and, from `rough_maps.py`, perhaps `rough`. Videos have a mask in every frame;
see `teacher.py`. `convert.py` makes the files for the package of the result.
"""

import argparse
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import torch
import torch.nn.functional as F
from torch import Tensor

from isomer.datasets.masks import read_image_with_mask
from isomer.media.images.files import read_gray, read_image
from isomer.recipes.arguments import run_recipe
from isomer.system.process_settings import keep_freed_memory
from recipes.data_options import create_parser, list_images, list_videos
from recipes.detail.loop import Trainer, add_training_options, train
from recipes.detail.network import DetailNetwork, load_detail_network
from recipes.detail.rough_maps import locate_rough_map
from recipes.detail.sample_pool import SamplePool
from recipes.detail.samples import CloseUpSampler
from recipes.detail.shots import Photo
from recipes.training_loop import ParameterGroup

_BATCH = 6
_KEY_RATE, _RATE = 4e-3, 3e-4  # of the layers that read the key frames, and of the others
_OUTLINE_WEIGHT = 3  # that a pixel on the outline has more than others
_PATCH_WEIGHT = (
    3  # that a pixel in a wrong patch has more: people see a missing hand, and no outline that is a pixel off
)
_MIN_AREA = 200  # pixels of an object


def create_trainer(network: DetailNetwork, weights: Path, pool: SamplePool, batch: int = _BATCH) -> Trainer:
    """Return the trainer of a network on a pool of `CloseUpSampler`'s samples."""
    for encoder in network.stem, network.blocks:  # its gradients would take most of the time
        encoder.requires_grad_(False)

    def compute_batch_loss() -> Tensor:
        rows = torch.randint(pool.size, (batch,))
        samples = _augment({name: tensor[rows] for name, tensor in pool.tensors.items()})
        return compute_loss(network(**to_inputs(samples)), samples["mask"] / 255)

    keys = [parameter for name, parameter in network.named_parameters() if name.startswith("keys")]
    rest = [parameter for name, parameter in network.named_parameters() if not name.startswith("keys")]
    return Trainer(network, [ParameterGroup(keys, _KEY_RATE), ParameterGroup(rest, _RATE)], compute_batch_loss, weights)


def to_inputs(samples: Mapping[str, Tensor]) -> dict[str, Tensor]:
    """Return the network's inputs for some samples."""
    return {
        "image": samples["image"],
        "rough": samples["rough"] / 255,
        "cues": samples["cues"],
        "last": samples["last"] / 127,
        "keys": samples["keys"] / 127,
        "share": samples["share"],
    }


def _augment(samples: dict[str, Tensor]) -> dict[str, Tensor]:
    """Return samples in other colors, and half of them mirrored, because each is used several times."""
    image = samples["image"] / 255

    def normal(deviation: float, channels: int = 1) -> Tensor:
        return deviation * torch.randn(len(image), 1, 1, channels)

    image = torch.where(normal(1) > 1.3, image.roll(1, 3), image)
    image = torch.lerp(image.mean(3, keepdim=True), image, normal(0.25).exp())
    image = image.clamp(0, 1) ** normal(0.2).exp() * (normal(0.12) + normal(0.05, 3)).exp() + normal(0.03)
    samples["image"] = (255 * image).clamp(0, 255).byte()
    for name, axis in {"image": 2, "rough": 2, "cues": 2, "last": 2, "keys": 3, "mask": 2}.items():
        samples[name][::2] = samples[name][::2].flip(axis)
    return samples


def compute_loss(logits: Tensor, mask: Tensor) -> Tensor:
    """Return the weighted cross-entropy and soft IoU of logits [B, n, n] for masks [B, 2 n, 2 n] in [0, 1]."""
    target, logits = F.avg_pool2d(mask[:, None], 2), logits[:, None]
    probability = logits.sigmoid()
    is_outline = (F.avg_pool2d(target, 5, 1, 2, count_include_pad=False) - target).abs()
    is_patch = F.avg_pool2d((probability.detach() - target).abs(), 5, 1, 2)
    weight = 1 + _OUTLINE_WEIGHT * is_outline + _PATCH_WEIGHT * is_patch**2
    cross_entropy = (weight * F.binary_cross_entropy_with_logits(logits, target, reduction="none")).mean()
    intersection = (weight * probability * target).sum((1, 2, 3))
    union = (weight * (probability + target)).sum((1, 2, 3)) - intersection
    return cross_entropy + (1 - (intersection + 1) / (union + 1)).mean()


def create_sampler(parser: argparse.ArgumentParser, arguments: argparse.Namespace) -> CloseUpSampler:
    """Return the sampler of `--images` and `--videos`."""
    with ThreadPoolExecutor() as threads:
        photos = list(threads.map(_read_photo, list_images(parser, arguments)))
    clips = [[Photo(read_image(path), video.mask(path)) for path in video.frames] for video in list_videos(arguments)]
    return CloseUpSampler([photo for photo in photos if (photo.mask > 127).sum() >= _MIN_AREA], clips)


def _read_photo(files: tuple[Path, Path]) -> Photo:
    rough_file = locate_rough_map(files[1])
    return Photo(*read_image_with_mask(*files), read_gray(rough_file) if rough_file.exists() else None)


def main() -> None:
    """Train."""
    parser = create_parser(__doc__)
    add_training_options(parser)
    parser.add_argument("--encoder-weights", type=Path, help="ImageNet weights of EfficientNet-Lite0 to start from")
    arguments = parser.parse_args()
    sampler = create_sampler(parser, arguments)
    if not (arguments.init or arguments.encoder_weights):
        parser.error("give --init, or --encoder-weights for a new network")
    keep_freed_memory()
    network = load_detail_network(arguments.init, arguments.encoder_weights)
    train(sampler, partial(create_trainer, network, arguments.weights), arguments)


if __name__ == "__main__":
    run_recipe(main)
