"""Runs DETR (Carion et al., 2020): boxes around the things in an image, with their names.

The weights are downloaded at the first use, see `weights/detr.md`.
"""

from collections.abc import Callable
from functools import cache
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.images.resize import network_size
from isomer.options.object_names import CATEGORY_IDS
from isomer.runtime import Runtime
from isomer.runtime.network import load_network
from isomer.weights import NETWORKS

_STRIDE = 32
_MEAN, _DEVIATION = np.array([[0.485, 0.456, 0.406], [0.229, 0.224, 0.225]], np.float32)
_MIN_SCORE = 0.5


class Detection(NamedTuple):
    """A thing in an image."""

    box: tuple[float, float, float, float]  # x, y, width and height, as fractions of the image
    names: dict[str, float]  # probability of each name that it may have

    @property
    def score(self) -> float:
        """Probability that it is a thing at all."""
        return sum(self.names.values())

    @property
    def name(self) -> str:
        """The most probable name."""
        return max(self.names, key=self.names.__getitem__)


type Detect = Callable[[NDArray[np.uint8]], list[Detection]]
"""Function from an RGB image to its things, as `Detector`."""


class Detector:
    """The network.

    Raises:
        InputError: Its weights cannot be downloaded.
    """

    def __init__(self, runtime: Runtime = Runtime()) -> None:
        self._run = load_network("detr", runtime)

    def __call__(self, image: NDArray[np.uint8]) -> list[Detection]:
        """Return the things in an RGB image, uint8 [H, W, 3], the most certain first."""
        width, height = network_size(image.shape[1], image.shape[0], NETWORKS["detr"].size, _STRIDE)
        interpolation = cv2.INTER_AREA if width < image.shape[1] else cv2.INTER_CUBIC
        pixels = (
            cv2.resize(image, (width, height), interpolation=interpolation) / np.float32(255) - _MEAN
        ) / _DEVIATION
        places = _embed_places(height // _STRIDE, width // _STRIDE)
        logits, boxes = self._run({"pixels": np.ascontiguousarray(pixels.transpose(2, 0, 1)[None]), "places": places})
        probabilities = np.exp(logits - logits.max(1, keepdims=True))
        probabilities /= probabilities.sum(1, keepdims=True)
        starts, ends = (np.clip(boxes[:, :2] + side * boxes[:, 2:] / 2, 0, 1) for side in (-1, 1))
        detections = (
            Detection(tuple(box), {name: row[number] for name, number in CATEGORY_IDS.items() if row[number] > 0.01})
            for box, row in zip(np.hstack([starts, ends - starts]).tolist(), probabilities.tolist(), strict=True)
        )
        return sorted((thing for thing in detections if thing.score > _MIN_SCORE), key=lambda thing: -thing.score)


def _embed_places(rows: int, columns: int) -> NDArray[np.float32]:
    """Return sines and cosines of the row and of the column of each cell, [rows * columns, 256]."""
    places = (np.indices((rows, columns)).reshape(2, -1).T + 1) / (rows, columns)
    angles = 2 * np.pi * places[..., None] / 10_000 ** (np.arange(64) / 64)
    return np.stack([np.sin(angles), np.cos(angles)], -1).reshape(-1, 256).astype(np.float32)


load_detector = cache(Detector)
"""Return the network for a runtime; it is loaded once."""
