"""Trains the network for corrections.

    python -m isomer._legacy.recipes.corrections.train corrections.safetensors --images FOLDER ... --videos DATASET ...

Folders of images have `images` and `masks`. The encoder is that of the default model and is not trained. It needs the
extra `train`; `isomer._legacy.recipes.corrections.convert` converts the weights for the package.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np
import torch
import torch.nn.functional as F
from safetensors.torch import save_file
from torch import Tensor, nn

from isomer._legacy.recipes.corrections.network import CorrectionNetwork
from isomer._legacy.recipes.corrections.samples import GRID, View, ViewSampler, click_errors
from isomer.datasets.sequences import VideoSequence
from isomer.model.zoo import create_model
from isomer.recipes.arguments import create_parser, list_images, list_videos, run_recipe
from isomer.runtime import create_backend
from isomer.system.files import atomic_path
from isomer.system.process_settings import keep_freed_memory
from isomer.training.ema import train_average
from isomer.training.loss import segmentation_loss

_BATCH = 8
_BUFFER = 500  # number of samples in memory; each is used about four times
_NEW = 2  # number of samples that each step replaces
_EMPTY = 0.15  # fraction of the steps that begin without a mask


class _Sample(NamedTuple):
    """A view as the network reads it."""

    maps: list[Tensor]  # four maps of the encoder, [C, h, w] each
    mask: Tensor  # true mask, [*GRID]
    wrong: Tensor  # mask before the correction, [*GRID]
    keys: Tensor  # keys of its cells, [K, cells]


def list_frames(video: VideoSequence) -> list[tuple[Path, Path]]:
    """Return the frames of a video with their masks; every fourth of a long one."""
    pairs = [(frame, video.masks[frame.stem][0]) for frame in video.frames if frame.stem in video.masks]
    return pairs[:: 4 if len(pairs) > 12 else 1]


class ClickTraining:
    """Computes the loss of a network after simulated clicks; first it fits the network's input layers to samples."""

    def __init__(self, network: CorrectionNetwork, sampler: ViewSampler, generator: np.random.Generator) -> None:
        self._network, self._sampler, self._generator = network, sampler, generator
        self._fit_inputs([self._encode(sampler()) for _ in range(64)])
        self._samples = deque((self._prepare(sampler()) for _ in range(8 * _BATCH)), maxlen=_BUFFER)

    def compute_loss(self) -> Tensor:
        """Return the loss of the next batch after one to four clicks on each mask."""
        self._samples.extend(self._prepare(self._sampler()) for _ in range(_NEW))
        samples = [self._samples[n] for n in self._generator.choice(len(self._samples), _BATCH, replace=False)]
        mask, before = (torch.stack([getattr(sample, name) for sample in samples]) for name in ("mask", "wrong"))
        maps = [torch.stack(level).float() for level in zip(*(sample.maps for sample in samples), strict=True)]
        laterals = [lateral(x) for lateral, x in zip(self._network.encoder.lateral, maps, strict=True)]
        if self._generator.random() < _EMPTY:
            before = torch.zeros_like(before)
        discs = np.zeros((len(samples), 2, *GRID), np.float32)
        clicks = int(self._generator.choice((1, 1, 1, 2, 2, 3, 4)))
        for click in range(clicks):
            click_errors(before.numpy(), mask.numpy(), discs, self._generator)
            points = torch.from_numpy(discs)
            guides = torch.cat([before[:, None], points, _find_similar(samples, points)], 1)
            with torch.set_grad_enabled(click == clicks - 1):
                logits = self._network.decoder.decode(laterals, guides)
            before = logits.detach().sigmoid()[:, 0]
        return segmentation_loss(logits, mask[:, None], torch.ones_like(logits))

    @torch.no_grad()
    def _encode(self, view: View) -> tuple[Tensor, ...]:
        return self._network.encoder.encode(torch.from_numpy(view.image)[None])

    @torch.no_grad()
    def _prepare(self, view: View) -> _Sample:
        maps = self._encode(view)
        keys = self._network.encoder.compare(maps)[0].flatten(1)
        mask, wrong = (torch.from_numpy(plane).float() / 255 for plane in (view.mask, view.wrong))
        return _Sample([x[0].half() for x in maps], mask, wrong, keys)

    @torch.no_grad()
    def _fit_inputs(self, samples: Sequence[tuple[Tensor, ...]]) -> None:
        """Initialize the inputs with mean 0 and equal variances, and the keys with the principal components."""
        encoder = self._network.encoder
        levels = [torch.cat(level) for level in zip(*samples, strict=True)]
        for lateral, x in zip(encoder.lateral, levels, strict=True):
            assert isinstance(lateral, nn.Conv2d)
            assert lateral.bias is not None
            mean, std = x.mean((0, 2, 3)), x.std((0, 2, 3)) + 1e-3
            torch.nn.init.kaiming_normal_(lateral.weight, nonlinearity="linear")
            lateral.weight.mul_(0.7 / std[:, None, None])
            lateral.bias.copy_(-lateral.weight[..., 0, 0] @ mean)
        cells = encoder.describe(tuple(levels)).permute(0, 2, 3, 1).flatten(0, 2)[::7]
        _, _, components = torch.linalg.svd(cells[:20000] - cells.mean(0), full_matrices=False)
        components = components[: len(encoder.keys.weight)]
        assert encoder.keys.bias is not None
        encoder.keys.weight.copy_(components[..., None, None])
        encoder.keys.bias.copy_(-components @ cells.mean(0))


def _find_similar(samples: Sequence[_Sample], discs: Tensor) -> Tensor:
    """Return the similarity of each cell to the cells clicked on and off the object, [B, 2, *GRID]."""
    clicked = F.max_pool2d(discs, 2).flatten(2) > 0.5
    similarity = torch.zeros(clicked.shape)
    for sample, kinds, result in zip(samples, clicked, similarity, strict=True):
        for kind in (0, 1):
            if kinds[kind].any():
                result[kind] = (sample.keys[:, kinds[kind]].T @ sample.keys).amax(0).clamp(0)
    cells = similarity.reshape(len(samples), 2, GRID[0] // 2, GRID[1] // 2)
    return F.interpolate(cells, size=GRID, mode="bilinear", align_corners=False)


def main() -> None:
    """Train and write the averaged weights."""
    parser = create_parser(__doc__, steps=1700)
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    arguments = parser.parse_args()
    keep_freed_memory()
    torch.manual_seed(0)
    generator = np.random.default_rng(0)
    images, videos = list_images(parser, arguments), list(map(list_frames, list_videos(arguments)))
    network = CorrectionNetwork()
    default = create_model("isomer_efficientnet_lite0")
    network.encoder.encoder.load_state_dict(default.backbone_x.state_dict())
    backend = create_backend("isomer_efficientnet_lite0", "openvino", precision="int8")
    training = ClickTraining(network, ViewSampler(images, videos, backend, generator), generator)
    average = train_average(network, training.compute_loss, arguments.steps, rate=1.5e-3, weight_decay=1e-3)
    with atomic_path(arguments.weights) as temporary:
        save_file(average.state_dict(), temporary)


if __name__ == "__main__":
    run_recipe(main)
