"""A second opinion on the main object, by a network in the package: `weights/appearance.md`."""

from __future__ import annotations

from collections.abc import Callable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence
from isomer.flow.warp import warp_backward
from isomer.masks import Logits, Probability
from isomer.networks.appearance import create_details
from isomer.networks.dinov2 import Dinov2
from isomer.runtime import Runtime
from isomer.runtime.machine import usable_cores
from isomer.runtime.network import load_network
from isomer.system.timing import timed

AppearanceFunction = Callable[[NDArray[np.uint8], NDArray[np.uint8]], Logits]
"""Function from an RGB image and its flow image, both uint8 [H, W, 3], to logits of the main object, of any size."""


def load_appearance_network(runtime: Runtime = Runtime(), size: int = 256) -> AppearanceFunction:
    """Load the network for inputs of about `size`² pixels; raises MissingPackageError without the backend."""
    threads = max(usable_cores() // 2, 1)
    run, describe = load_network("appearance", runtime, threads=threads), Dinov2(runtime, threads)

    @timed("appearance")
    def compute(image: NDArray[np.uint8], flow_image: NDArray[np.uint8]) -> Logits:
        features = describe(image, size)
        details = create_details(image, flow_image, *features.shape[:2])
        return np.asarray(run({"features": features[None], "details": details[None]})[0][0, 0], np.float32)

    return compute


def follow_logits(logits: Logits, correspondence: Correspondence) -> Logits:
    """Return logits as they lie in another frame, given the correspondence from there; they fade with it."""
    flow, confidence, _ = correspondence
    size = logits.shape[::-1]
    scale = np.divide(size, flow.shape[1::-1]).astype(np.float32)
    moved = warp_backward(logits, np.asarray(cv2.resize(flow, size, interpolation=cv2.INTER_AREA) * scale, np.float32))
    return np.asarray(moved * cv2.resize(confidence, size, interpolation=cv2.INTER_AREA), np.float32)


def add_logits(probability: Probability, logits: Logits) -> Probability:
    """Return a probability map with the logits of a coarser grid added to its own.

    They count less if the map has no trace of an object, because the network finds one in any texture.
    """
    height, width = probability.shape
    enlarged = cv2.resize(logits, (width, height), interpolation=cv2.INTER_LINEAR)
    margin = np.float32(0.01)  # limits the network's own logits to 4.6
    own = np.log((probability + margin) / (1 + margin - probability))
    return np.asarray(1 / (1 + np.exp(-own - probability.max() * enlarged)), np.float32)
