"""Inputs of the network in `weights/edges.onnx`, the same in training and in use."""

from __future__ import annotations

import numpy as np

TILE = 64
"""Side of the network's tiles in pixels."""

SLOPE_UNIT = 4.0
"""Change of alpha from black to white where the network's slope is 1."""

_RAMP = np.minimum((np.minimum(np.arange(TILE), np.arange(TILE)[::-1]) + 0.5) / 16, 1) ** 2
TILE_WEIGHTS = np.outer(_RAMP, _RAMP).astype(np.float32)
"""Weight of each pixel of a tile: it fades toward the border, where the network lacks context."""
