"""Fits the layer that finds heads in the features of DINOv2.

    python -m recipes.fit_heads dinov2_heads.npy configs/isomer_dinov2/heads.tsv FOLDER

Each row of the table has a picture in the folder, and boxes around all of its heads.
"""

import argparse
from pathlib import Path

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.media.images.files import read_image
from isomer.media.images.resize import resize_image
from isomer.recipes.arguments import run_recipe
from isomer.runtime.networks.dinov2 import Dinov2
from isomer.runtime.networks.heads import SIDE
from isomer.system.files import atomic_path
from isomer.training.augmentation import degrade
from recipes.logistic import Values, fit

_VIEWS = 6  # of each picture
_STEPS, _PENALTY = 60, 0.003  # of the fit, and of the squared weights


def _draw_heads(boxes: list[str], shape: tuple[int, ...]) -> Values:
    """Return a map with an ellipse in each box, which is left, top, right and bottom in percent."""
    heads = np.zeros(shape[:2], np.float32)
    for box in boxes:
        start, end = np.array(box.split(","), float).reshape(2, 2) * shape[1::-1] / 100
        cv2.ellipse(heads, ((start + end) / 2, end - start, 0), 1, cv2.FILLED)
    return heads


def _encode_view(rng: np.random.Generator, network: Dinov2, image: Image, heads: Values) -> tuple[Values, Values]:
    """Return the features of the cells of a random part of a picture, and the head's part of each."""
    sides = (heads.shape * rng.uniform(0.55, 1, 2)).astype(int)
    top, left = rng.integers(heads.shape - sides + 1)
    part = np.s_[top : top + sides[0], left : left + sides[1]]
    turns, step = rng.choice(4, p=(0.7, 0.1, 0.1, 0.1)), rng.choice((1, -1))
    image, heads = np.rot90(image[part][:, ::step], turns).copy(), np.rot90(heads[part][:, ::step], turns).copy()
    features = network(degrade(rng, resize_image(image, (SIDE, SIDE)))[0], SIDE)
    target = cv2.resize(heads, features.shape[:2], interpolation=cv2.INTER_AREA)
    # A small head never fills a cell.
    return features.reshape(target.size, -1), np.minimum(2 * target.ravel(), 1).astype(np.float32)


def main() -> None:
    """Fit and write the weights."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("weights", type=Path, help="output file, .npy")
    parser.add_argument("table", type=Path, help="pictures and their heads, with a header")
    parser.add_argument("folder", type=Path, help="where the pictures are")
    arguments = parser.parse_args()
    rng, network, views = np.random.default_rng(0), Dinov2(), []
    for name, *boxes in map(str.split, arguments.table.read_text(encoding="utf-8").splitlines()[1:]):
        image = read_image(arguments.folder / name)
        views += [_encode_view(rng, network, image, _draw_heads(boxes, image.shape)) for _ in range(_VIEWS)]
    features, targets = map(np.concatenate, zip(*views, strict=True))
    with atomic_path(arguments.weights) as temporary:
        np.save(temporary, fit(features, targets, _STEPS, _PENALTY))


if __name__ == "__main__":
    run_recipe(main)
