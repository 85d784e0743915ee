"""Inputs of the network in `weights/edges.onnx`, the same in training and in use."""

import cv2
import numpy as np
from numpy.typing import NDArray

TILE = 64
"""Side of the network's tiles in pixels."""

INPUT_CHANNELS = {"tiles": 4, "last": 2, "hair": 1}
"""Channels of each input; the card describes them."""

SLOPE_UNIT = 4.0
"""Change of alpha from black to white where the network's slope is 1."""

_RAMP = np.minimum((np.minimum(np.arange(TILE), np.arange(TILE)[::-1]) + 0.5) / 16, 1) ** 2
TILE_WEIGHTS = np.outer(_RAMP, _RAMP).astype(np.float32)
"""Weight of each pixel of a tile: it fades toward the border, where the network lacks context."""

# By the difference in gray levels. It is like the confidence of `flow.correspondence`, but fixed with the weights.
_TRUST = (255 * np.exp(-np.square(np.arange(256) / 16))).astype(np.uint8)


def compute_trust(gray: NDArray[np.uint8], carried: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return how far the last alpha holds, 0 to 255, given the frame in gray and the one before along the flow."""
    return np.asarray(cv2.LUT(cv2.blur(cv2.absdiff(gray, carried), (3, 3)), _TRUST), np.uint8)
