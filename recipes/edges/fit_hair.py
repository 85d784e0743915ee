"""Fits the layer that finds hair and fur in the features of SAM 2 or of DINOv2.

    python -m recipes.edges.fit_hair sam2_hair.npy --images FOLDER ...

Each folder has `images` and `masks`; `recipes.edges.photographs` says how their hair is known.
"""

from collections.abc import Callable
from pathlib import Path

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.media.images.resize import resize_image
from isomer.recipes.arguments import run_recipe
from isomer.runtime import Runtime
from isomer.runtime.backends.shared_dinov2 import FrameFeatures
from isomer.runtime.networks.hair import spread_hair
from isomer.runtime.networks.sam2 import SMALL_SIDE, load_sam2
from isomer.system.files import atomic_path
from isomer.training.augmentation import degrade
from recipes.data_options import create_parser, list_images
from recipes.edges.photographs import LabelledPhoto, read_photographs
from recipes.logistic import Values, fit

_PENALTY = 0.001  # of the squared weights
_CELLS, _FUR_CELLS = 120, 30  # that are used of a photograph; with more of fur, all that is smooth would count as fur
_HAIR_WEIGHT = 2  # how much likelier a cell with hair is used than another one: there are few
_INNER_WEIGHT = 0.3  # the same for a cell away from the outline, where the answer is not needed


def _load_encoder(network: str) -> Callable[[Image], Values]:
    """Return a function from an image to its features in a square grid."""
    if network == "sam2":
        return lambda image: load_sam2().encode(image, SMALL_SIDE).describe_cells()
    compute_features = FrameFeatures(Runtime())
    return lambda image: compute_features(resize_image(image, (SMALL_SIDE, SMALL_SIDE))).repeat(2, 0).repeat(2, 1)


def _draw_cells(
    rng: np.random.Generator, encode: Callable[[Image], Values], photograph: LabelledPhoto
) -> tuple[Values, Values]:
    """Return the features of some cells of a random close-up, and their parts of hair."""
    x, y, width, height = cv2.boundingRect(photograph.mask)
    if height > 2 * width or rng.random() < 0.3:  # most videos show only the upper part of a person
        whole, height = height, round(height * np.exp(rng.uniform(-1.7, 0.3)))
        y += round(max(whole - height, 0) * rng.random()) * (rng.random() < 0.3)
    margin = round(max(width, height) * rng.uniform(0.03, 0.3))
    part = np.s_[max(y - margin, 0) : y + height, max(x - margin, 0) : x + width + margin]
    turns = int(rng.integers(4)) if rng.random() < 0.1 else 0
    image, *masks = (np.ascontiguousarray(np.rot90(plane[part], turns)) for plane in photograph[:3])
    cells = encode(degrade(rng, image)[0])
    inside, hair = (cv2.resize(m / np.float32(255), cells.shape[:2], interpolation=cv2.INTER_AREA) for m in masks)
    share, is_object = spread_hair(hair, inside).clip(0, 1).ravel(), (inside > 0.3).view(np.uint8)
    is_outline = cv2.morphologyEx(is_object, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8))
    odds = np.maximum(is_outline, _INNER_WEIGHT * is_object).ravel() * (1 + (_HAIR_WEIGHT - 1) * share) + 1e-9
    count = _FUR_CELLS if np.array_equal(photograph.hair, photograph.mask) else _CELLS
    chosen = rng.choice(len(odds), min(count, int(np.sum(odds > 0.1))), replace=False, p=odds / odds.sum())
    return cells.reshape(len(odds), -1)[chosen], share[chosen].astype(np.float32)


def main() -> None:
    """Fit and write the weights."""
    parser = create_parser(__doc__, steps=150, has_videos=False)
    parser.add_argument("weights", type=Path, help="output file, .npy")
    parser.add_argument("--network", choices=("sam2", "dinov2"), default="sam2", help="whose features it reads")
    arguments = parser.parse_args()
    rng, encode = np.random.default_rng(0), _load_encoder(arguments.network)
    known = (each for each in read_photographs(list_images(parser, arguments)) if each.is_hair_known)
    features, targets = zip(*(_draw_cells(rng, encode, photograph) for photograph in known), strict=True)
    with atomic_path(arguments.weights) as temporary:
        np.save(temporary, fit(np.concatenate(features), np.concatenate(targets), arguments.steps, _PENALTY))


if __name__ == "__main__":
    run_recipe(main)
