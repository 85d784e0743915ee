"""Trains the detail network on the maps between the tracker's key frames, with SAM 2 on every frame as its teacher.

    python -m isomer.recipes.detail.train_tracked tracked_detail.safetensors --init WEIGHTS --clips VIDEO ...

The clips need no masks. A run that was stopped goes on from the folder `labels` and the file `.state` beside the
weights. At the end the file for the package is written there too. It needs the extras `train`, `export` and `int8`.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path

import cv2
import numpy as np
import torch

from isomer.media.images.resize import downscale
from isomer.networks.sam2 import Sam2
from isomer.pipeline import Segmenter
from isomer.recipes.arguments import run_recipe
from isomer.recipes.detail.convert import export_quantized
from isomer.recipes.detail.tracked_maps import SIDE, TrackedExample, create_examples, label_clip
from isomer.recipes.detail.train import BATCH, Batch, create_network, train
from isomer.synthetic.scene import Image
from isomer.system.process_settings import keep_freed_memory
from isomer.training.augmentation import degrade

_CALIBRATION = 64  # samples that determine the ranges of 8-bit integers
_MIN_ZOOM = 0.8  # side of a random part of a close-up, as a fraction


def draw_batch(examples: Sequence[TrackedExample], rng: np.random.Generator, side: int, size: int = BATCH) -> Batch:
    """Return random examples, each turned and in other colors: the clips show only a few dozen objects."""
    chosen = [_augment(rng, examples[number], side) for number in rng.integers(len(examples), size=size)]
    image, rough, cues, last, share, mask = map(np.array, zip(*chosen, strict=True))
    inputs = {"image": image, "rough": rough / np.float32(255), "cues": cues, "last": last / np.float32(127) - 1}
    return inputs | {"share": share.astype(np.float32)}, mask


def _augment(rng: np.random.Generator, example: TrackedExample, side: int) -> TrackedExample:
    image, rough, cues, last, share, mask = example
    sides = np.rint(len(last) * rng.uniform(_MIN_ZOOM, 1.1, 2).clip(max=1)).astype(int)
    corner = rng.integers(len(last) - sides + 1)
    turns, step = int(rng.integers(4)) * (rng.random() < 0.3), rng.choice((1, -1))

    def crop(plane: Image) -> Image:
        scale = len(plane) // len(last)
        part = plane[tuple(map(slice, scale * corner, scale * (corner + sides)))]
        resized = downscale(np.ascontiguousarray(part), (scale * side // 2,) * 2)
        return np.ascontiguousarray(np.rot90(resized, turns)[:, ::step])

    image = crop(image)
    if rng.random() < 0.5:
        colors = cv2.cvtColor(image, cv2.COLOR_RGB2HSV_FULL)
        colors[..., 0] += rng.integers(256, dtype=np.uint8)
        image = np.asarray(cv2.cvtColor(colors, cv2.COLOR_HSV2RGB_FULL), np.uint8)
    return TrackedExample(degrade(rng, image)[0], crop(rough), crop(cues), crop(last), share, crop(mask))


def main() -> None:
    """Label the clips, fill intervals of them, train and convert."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    parser.add_argument("--init", type=Path, required=True, help="such as checkpoints/free_detail.safetensors")
    parser.add_argument("--clips", type=Path, nargs="+", required=True, help="videos of one shot each")
    parser.add_argument("--examples", type=int, default=5_000, help="number of close-ups, 0.3 MB each")
    parser.add_argument("--steps", type=int, default=6_000, help="number of steps")
    arguments = parser.parse_args()
    keep_freed_memory()
    torch.manual_seed(0)
    network, teacher = create_network(arguments.init), Segmenter(key_interval=1, edges="map", detail=0)
    clips = [label_clip(video, arguments.weights.parent / "labels", teacher) for video in arguments.clips]
    rng, sam, examples = np.random.default_rng(0), Sam2(), list[TrackedExample]()
    while len(examples) < arguments.examples:
        examples += create_examples(rng, clips, sam)
    network = train(network, lambda rng, side, _: draw_batch(examples, rng, side), arguments.steps, arguments.weights)
    samples = [draw_batch(examples, rng, SIDE, 1)[0] for _ in range(_CALIBRATION)]
    export_quantized(network, samples, arguments.weights.with_suffix(".onnx"))


if __name__ == "__main__":
    run_recipe(main)
