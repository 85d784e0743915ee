r"""Trains the head behind `isomer.segment.appearance` on features of DINOv2, which stays as published.

    python -m isomer.recipes.appearance.train dinov2-small/model.safetensors head.safetensors \
        --videos data/video/davis-train --images data/static/duts

`isomer.recipes.appearance.convert` joins both files. The features are computed once and stay in memory, 1 MB per frame,
so the steps are cheap: half a second on one core.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

import cv2
import numpy as np
import torch
from numpy.typing import NDArray
from safetensors.torch import load_file, save_file
from torch import Tensor

from isomer.datasets.masks import UNKNOWN
from isomer.datasets.sequences import VideoSequence
from isomer.flow import DISFlow, Flow, flow_to_image
from isomer.media.images.files import read_image
from isomer.networks.appearance import create_inputs
from isomer.recipes.appearance.network import DINOv2Small, ObjectHead, convert_published, scale_details
from isomer.recipes.arguments import create_parser, list_videos, run_recipe
from isomer.synthetic.cutout_images import CutoutFolder
from isomer.training.ema import train_average
from isomer.training.loss import segmentation_loss

_EVERY = 3  # frames of a video from one sample to the next
_IMAGES = 0.25  # fraction of the steps with single images
_BATCH = 8
_NO_MOTION, _GRAY = 0.1, 0.2  # fractions of the samples without flow, and without color


class Sample(NamedTuple):
    """A frame of h x w patches."""

    source: Path  # folder of its sequence, or of the single images
    features: NDArray[np.float16]  # features of DINOv2, float16 [h, w, 768]
    # for each flow of the frame the small image and the flow image, uint8 [4 h, 4 w, 6], and the same mirrored
    details: list[tuple[NDArray[np.uint8], NDArray[np.uint8]]]
    target: NDArray[np.float32]  # fraction of the object in each quarter of a patch, float32 [2 h, 2 w]
    known: NDArray[np.float32]  # fraction of the known pixels, float32 [2 h, 2 w]


def create_video_samples(encoder: DINOv2Small, video: VideoSequence) -> Iterator[Sample]:
    """Yield samples of every third frame with a mask, each with the flow to two later frames."""
    estimator = DISFlow()
    later = [dict(video.pairs(step)) for step in (1, 2)]
    for path in list(later[0])[::_EVERY]:
        image = read_image(path)
        flows = [estimator.estimate(image, read_image(pairs[path])) for pairs in later if path in pairs]
        yield _create_sample(encoder, video.frames[0].parent, image, video.mask(path), flows)


def create_image_samples(encoder: DINOv2Small, folder: Path, count: int) -> Iterator[Sample]:
    """Yield samples of up to `count` single images, evenly spaced, without motion."""
    images = CutoutFolder(folder)
    for index in np.unique(np.linspace(0, len(images) - 1, count).astype(int)):
        cutout = images[int(index)]
        no_motion = np.zeros((*cutout.mask.shape, 2), np.float32)
        yield _create_sample(encoder, folder, cutout.image, cutout.mask, [no_motion])


@torch.inference_mode()
def _create_sample(
    encoder: DINOv2Small, source: Path, image: NDArray[np.uint8], mask: NDArray[np.uint8], flows: Sequence[Flow]
) -> Sample:
    details = [(_create_details(image, flow), _create_details(image, flow, mirrored=True)) for flow in flows]
    inputs = create_inputs(image, image)
    features = torch.cat(encoder(torch.from_numpy(inputs["image"])), -1)[0].half().numpy()
    size = 2 * features.shape[1], 2 * features.shape[0]
    target, known = (
        cv2.resize(values.astype(np.float32), size, interpolation=cv2.INTER_AREA).astype(np.float32)
        for values in (mask == 255, mask != UNKNOWN)
    )
    return Sample(source, features, details, target, known)


def _create_details(image: NDArray[np.uint8], flow: Flow, *, mirrored: bool = False) -> NDArray[np.uint8]:
    if mirrored:
        image, flow = image[:, ::-1], flow[:, ::-1] * np.array([-1, 1], np.float32)
    flow_image = cv2.resize(flow_to_image(flow), image.shape[1::-1], interpolation=cv2.INTER_AREA)
    details = create_inputs(np.ascontiguousarray(image), flow_image.astype(np.uint8, copy=False))["details"]
    return np.asarray(details[0])


class BatchSampler:
    """Draws random crops of samples; those of a batch have one size, and all sequences the same weight."""

    def __init__(self, samples: Sequence[Sample]) -> None:
        self._random = np.random.default_rng(0)
        groups: dict[tuple[bool, tuple[int, ...]], dict[object, list[Sample]]] = defaultdict(lambda: defaultdict(list))
        for number, sample in enumerate(samples):
            is_video = sample.details[0][0][..., 3:].min() < 255
            source = sample.source if is_video else number
            groups[is_video, sample.features.shape][source].append(sample)
        self._groups = [(is_video, list(sources.values())) for (is_video, _), sources in groups.items()]
        sizes = np.array([sum(map(len, sources)) for _, sources in self._groups], float)
        videos = np.array([is_video for is_video, _ in self._groups])
        if videos.any() and not videos.all():
            sizes *= np.where(videos, (1 - _IMAGES) / sizes[videos].sum(), _IMAGES / sizes[~videos].sum())
        self._weights = sizes / sizes.sum()

    def draw(self) -> tuple[Tensor, Tensor, Tensor, Tensor]:
        """Return features, details, target and known pixels of a batch."""
        random = self._random
        _, sources = self._groups[random.choice(len(self._groups), p=self._weights)]
        chosen = [sources[random.integers(len(sources))] for _ in range(_BATCH)]
        height, width, _ = sources[0][0].features.shape
        rows, columns = (int(random.integers(math.ceil(side * 0.6), side + 1)) for side in (height, width))
        items = [self._crop(frames[random.integers(len(frames))], rows, columns) for frames in chosen]
        details, features, target, known = (torch.from_numpy(np.stack(arrays)) for arrays in zip(*items, strict=True))
        return features.float(), scale_details(details.permute(0, 3, 1, 2)), target[:, None], known[:, None]

    def _crop(self, sample: Sample, rows: int, columns: int) -> tuple[NDArray[Any], ...]:
        random = self._random
        is_mirrored = random.random() < 0.5
        details = sample.details[random.integers(len(sample.details))][is_mirrored].copy()
        if random.random() < _NO_MOTION:
            details[..., 3:] = 255
        if random.random() < _GRAY:
            details[..., :3] = details[..., :3].mean(2, keepdims=True)
        grids: list[NDArray[Any]] = [sample.features, sample.target, sample.known]
        if is_mirrored:
            grids = [grid[:, ::-1] for grid in grids]
        top = int(random.integers(sample.features.shape[0] - rows + 1))
        left = int(random.integers(sample.features.shape[1] - columns + 1))
        return tuple(
            grid[top * cells : (top + rows) * cells, left * cells : (left + columns) * cells]
            for grid, cells in zip((details, *grids), (4, 1, 2, 2), strict=True)
        )


def train(samples: Sequence[Sample], steps: int) -> ObjectHead:
    """Train a head; the average of its weights is returned."""
    torch.manual_seed(0)
    sampler, head = BatchSampler(samples), ObjectHead()

    def compute_loss() -> Tensor:
        features, details, target, known = sampler.draw()
        features = torch.nn.functional.dropout(features, 0.1)
        return segmentation_loss(head(features, details), target, known)

    return train_average(head, compute_loss, steps, rate=1e-3, weight_decay=0.03)


def main() -> None:
    """Compute the features, train the head and write it."""
    parser = create_parser(__doc__, steps=3000)
    parser.add_argument("encoder", type=Path, help="published weights of DINOv2")
    parser.add_argument("head", type=Path, help="output file")
    parser.add_argument("--count", type=int, default=700, help="number of images from each of these")
    arguments = parser.parse_args()
    encoder = DINOv2Small().eval()
    encoder.load_state_dict(convert_published(load_file(arguments.encoder)))
    samples = chain(
        *(create_video_samples(encoder, video) for video in list_videos(arguments)),
        *(create_image_samples(encoder, folder, arguments.count) for folder in arguments.images),
    )
    save_file(train(list(samples), arguments.steps).state_dict(), arguments.head)


if __name__ == "__main__":
    run_recipe(main)
