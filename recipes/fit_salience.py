"""Fits the salience of DINOv2's patches: a logistic regression from their features to the masks of main objects.

    python -m recipes.fit_salience dinov2_salience.npy --videos FOLDER

So few parameters need only some dozens of clips, and such a number can be had under terms that allow commercial use.
"""

from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np

from isomer.datasets.sequences import VideoSequence
from isomer.media.images.files import read_image
from isomer.recipes.arguments import run_recipe
from isomer.runtime.networks.dinov2 import Dinov2
from isomer.system.files import atomic_path
from recipes.data_options import create_parser, list_videos
from recipes.logistic import Values, fit

_PENALTY = 0.01  # of the squared weights; large, so that the fit holds for kinds of objects that no clip shows


def _encode(network: Dinov2, video: VideoSequence) -> Iterator[tuple[Values, Values]]:
    """Yield the features of each frame that has a mask, with the object's part of each patch; every second mirrored."""
    for number, frame in enumerate(frame for frame in video.frames if frame.stem in video.masks):
        image, mask = (np.ascontiguousarray(x[:, :: (-1) ** number]) for x in (read_image(frame), video.mask(frame)))
        features = network(image)
        target = cv2.resize(mask / np.float32(255), features.shape[1::-1], interpolation=cv2.INTER_AREA)
        yield features.reshape(target.size, -1), np.asarray(target, np.float32).ravel()


def main() -> None:
    """Fit and write the weights."""
    parser = create_parser(__doc__, steps=60)
    parser.add_argument("weights", type=Path, help="output file, .npy")
    arguments = parser.parse_args()
    if arguments.images or not (videos := list_videos(arguments)):
        parser.error("give --videos, and no --images")
    network = Dinov2()
    features, targets = zip(*(sample for video in videos for sample in _encode(network, video)), strict=True)
    with atomic_path(arguments.weights) as temporary:
        np.save(temporary, fit(np.concatenate(features), np.concatenate(targets), arguments.steps, _PENALTY))


if __name__ == "__main__":
    run_recipe(main)
