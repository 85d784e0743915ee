"""Object IDs of corrected frames, from which other frames of the shot get theirs."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.change_model import Keys
from isomer.media import LabelMap

_NEAREST = 4  # number of corrected frames, the nearest in time, with which a frame is compared
_SHARPNESS = 40.0  # factor of the similarity before the softmax; with larger ones, fewer cells have a weight
_DISTANCE_COST = 3.0  # subtracted from the similarity at a distance of the frame's height
_POOL = 2  # rows and columns of cells that are compared as one, for speed


class _Cells(NamedTuple):
    """The cells of a corrected frame."""

    keys: NDArray[np.float32]  # features and position, float32 [n, K + 3]
    labels: NDArray[np.uint8]  # object IDs after and before the corrections, uint8 [n, 2]


class LabelMemory:
    """The object IDs of the corrected frames of a shot, cell by cell."""

    def __init__(self) -> None:
        self._frames: dict[int, _Cells] = {}

    def add(self, position: int, keys: Keys, after: LabelMap, before: LabelMap) -> None:
        """Add or replace a corrected frame; its label maps have 2 x 2 pixels for each cell."""
        rows, columns = keys.shape[:2]
        centers = _find_centers(rows, columns)
        # The product with a query of `_compare` is the similarity minus the squared distance plus a constant.
        distance = -_DISTANCE_COST * np.square(centers).sum(-1, keepdims=True)
        described = np.dstack([keys, centers, distance]).astype(np.float32)
        labels = np.dstack([after, before])[::2, ::2]
        self._frames[position] = _Cells(described.reshape(rows * columns, -1), labels.reshape(rows * columns, 2))

    def read(self, position: int, keys: Keys) -> tuple[LabelMap, NDArray[np.bool_]]:
        """Return the object IDs of similar cells for another frame, [h / 2, w / 2], and whether they were changed."""
        nearest = sorted(self._frames, key=lambda other: abs(other - position))[:_NEAREST]
        cells = _Cells(*map(np.concatenate, zip(*(self._frames[other] for other in nearest), strict=True)))
        after, before = cells.labels.T
        ids = np.unique(after)
        height, width = (side // _POOL for side in keys.shape[:2])
        is_relabeled = (after != before) & (after > 0) & (before > 0)
        if len(ids) == 1 and not is_relabeled.any():
            return np.full((height, width), ids[0], np.uint8), np.zeros((height, width), bool)
        weights = _compare(keys, cells.keys)
        by_id = weights @ (after[:, None] == ids).astype(np.float32)
        changed = weights @ is_relabeled.astype(np.float32) > 0.5
        return ids[by_id.argmax(1)].reshape(height, width), changed.reshape(height, width)


def _compare(keys: Keys, others: NDArray[np.float32]) -> NDArray[np.float32]:
    """Return the weight of each stored cell for each pooled cell of a frame, float32 [m, n]; the sum of rows is 1."""
    rows, columns = (side // _POOL for side in keys.shape[:2])
    pooled = keys.reshape(rows, _POOL, columns, _POOL, -1).mean((1, 3))
    pooled *= _SHARPNESS / np.linalg.norm(pooled, axis=-1, keepdims=True)
    centers = 2 * _DISTANCE_COST * _find_centers(rows, columns)
    queries = np.dstack([pooled, centers, np.ones((rows, columns, 1), np.float32)])
    weights = queries.reshape(rows * columns, -1) @ others.T
    np.exp(weights - weights.max(1, keepdims=True), out=weights)
    return np.asarray(weights / weights.sum(1, keepdims=True), np.float32)


def _find_centers(rows: int, columns: int) -> NDArray[np.float32]:
    """Return the center of each cell, x and y in heights of the frame: float32 [rows, columns, 2]."""
    x, y = np.meshgrid(np.arange(columns) + 0.5, np.arange(rows) + 0.5)
    return (np.dstack([x, y]) / rows).astype(np.float32)
