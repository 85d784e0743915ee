"""Features of frames and a second opinion on the main object, by a network in the package: `weights/appearance.md`."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import warp_backward
from isomer.masks import Probability
from isomer.networks.appearance import create_inputs
from isomer.options import QualityPreset
from isomer.runtime import Runtime
from isomer.runtime.machine import usable_cores
from isomer.runtime.network import load_network
from isomer.timing import timed

_TRACE = 0.3  # probability in a map from which on the opinion has full weight


class Appearance(NamedTuple):
    """What the network returns for a frame of h x w patches.

    Attributes:
        logits: Logits of the main object, float32 [2 h, 2 w].
        features: Features of the patches, float32 [h, w, 384].
    """

    logits: NDArray[np.float32]
    features: NDArray[np.float32]

    def follow(self, correspondence: Correspondence) -> Appearance:
        """Return the same for another frame, given the correspondence from there to this one.

        Logits fade where the flow is unreliable.
        """
        flow, confidence, _ = correspondence
        height, width = self.logits.shape
        moved = warp_backward(self.logits, _resize_flow(flow, height, width))
        return Appearance(
            moved
            * cv2.resize(confidence, (width, height), interpolation=cv2.INTER_AREA).astype(np.float32, copy=False),
            _look_up(self.features, _resize_flow(flow, *self.features.shape[:2])),
        )


AppearanceFunction = Callable[[NDArray[np.uint8], NDArray[np.uint8]], Appearance]
"""Function from an RGB image and its flow image, both uint8 [H, W, 3]."""


def load_appearance_network(runtime: Runtime = Runtime(), size: int = QualityPreset.appearance) -> AppearanceFunction:
    """Load the network for inputs of about `size`² pixels; raises MissingPackageError without the backend."""
    run = load_network("appearance", runtime, threads=max(usable_cores() // 2, 1))

    @timed("appearance")
    def compute(image: NDArray[np.uint8], flow_image: NDArray[np.uint8]) -> Appearance:
        [patches] = run(create_inputs(image, flow_image, size))
        rows, columns = patches.shape[1:3]
        quarters = patches[0, ..., :4].reshape(rows, columns, 2, 2)
        return Appearance(quarters.transpose(0, 2, 1, 3).reshape(2 * rows, 2 * columns), patches[0, ..., 4:].copy())

    return compute


def _resize_flow(flow: Flow, height: int, width: int) -> Flow:
    scale = np.array([width / flow.shape[1], height / flow.shape[0]], np.float32)
    return np.asarray(cv2.resize(flow, (width, height), interpolation=cv2.INTER_AREA) * scale, np.float32)


def _look_up(features: NDArray[np.float32], flow: Flow) -> NDArray[np.float32]:
    """Return the features at the ends of the flow; OpenCV moves at most four channels."""
    height, width = flow.shape[:2]
    rows = np.clip(np.rint(np.arange(height)[:, None] + flow[..., 1]), 0, height - 1).astype(int)
    columns = np.clip(np.rint(np.arange(width) + flow[..., 0]), 0, width - 1).astype(int)
    return np.asarray(features[rows, columns])


def add_logits(probability: Probability, logits: NDArray[np.float32]) -> Probability:
    """Return a probability map with the logits of a coarser grid added to its own.

    They count less if the map has no trace of an object, because the network finds one in any texture.
    """
    height, width = probability.shape
    enlarged = cv2.resize(logits, (width, height), interpolation=cv2.INTER_LINEAR)
    margin = np.float32(0.01)  # limits the network's own logits to 4.6
    own = np.log((probability + margin) / (1 + margin - probability))
    return np.asarray(1 / (1 + np.exp(-own - min(probability.max() / _TRACE, 1) * enlarged)), np.float32)
