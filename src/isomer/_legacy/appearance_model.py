"""Remove regions that do not resemble the main object of the rest of the video.

A ridge regression learns from the key frames what the object and what the background look like. It scores connected
regions of the probability maps by their mean features, also over all frames in which they are visible: a person who
walks through the image resembles nothing that is the object at other times.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.frozen import label_regions, resize_map, warp_backward
from isomer.flow import Flow
from isomer.masks import Probability

_MAX_FRAMES = 512  # key frames to learn from, evenly spaced
MAX_CELLS = 64  # cells of the object, and of the background, to learn from in a frame
FULL_WEIGHT_CELLS = 30  # a frame with fewer cells has less weight
_CERTAIN = 0.8  # probability above which a cell is an example of the object; below 1 minus this, of the background
_BLOCK = 5  # consecutive key frames that are scored by the same regression
_EXCLUDED = 15  # key frames around them that it does not learn from, as these have the same errors; at most a quarter
RIDGE = 0.3  # penalty for features of variance 1
_MIN_SCORE = -0.15  # regions below it are removed; the object has score 1, the background -1
_LARGE = 0.1  # fraction of all mask pixels of a frame; smaller regions, mostly limbs, are not scored
_SAME_REGION = 0.3  # intersection over union with a region of the previous key frame above which it is the same

_Cells = NDArray[np.float32]
"""Features of cells, and a 1, [N, C + 1]."""


class Sample(NamedTuple):
    """Cells of one key frame."""

    object: _Cells
    background: _Cells


class _Moments(NamedTuple):
    """Weighted sums over cells: of products of features, of features, of weights."""

    products: NDArray[np.float64]
    features: NDArray[np.float64]
    weight: float

    def subtract(self, other: _Moments) -> _Moments:
        return _Moments(self.products - other.products, self.features - other.features, self.weight - other.weight)


class _Regions(NamedTuple):
    """The large regions of a key frame.

    Attributes:
        label_count: Number of labels of the frame, see `label_regions`.
        labels: Label of each region.
        tracks: ID of each region, the same in consecutive key frames.
        means: Mean features of each region.
    """

    label_count: int
    labels: NDArray[np.intp]
    tracks: list[int]
    means: _Cells


class AppearanceModel:
    """Learns from the key frames of a video what the main object looks like, then scores their regions."""

    def __init__(self) -> None:
        self._regions: list[_Regions] = []
        self._track_count = 0
        self._previous_masks: list[Probability] = []  # of the large regions of the previous key frame
        self._samples: dict[int, Sample] = {}
        self._sample_interval = 1

    def add(self, probability: Probability, features: NDArray[np.float32], flow: Flow | None) -> None:
        """Add the next key frame.

        Args:
            probability: Probability map, float32 [h, w] in [0, 1].
            features: Appearance features, float32 [H, W, C], on a coarser grid.
            flow: Flow to the previous key frame of the shot, float32 [h, w, 2]; None if there is none.
        """
        rows, columns, channels = features.shape
        cells = np.concatenate([features, np.ones((rows, columns, 1), np.float32)], 2).reshape(-1, channels + 1)
        label_count, labels = label_regions(probability)
        areas = np.bincount(labels.ravel(), minlength=label_count)[1:]
        large = np.flatnonzero(areas > _LARGE * areas.sum()) + 1
        masks = [(labels == label).astype(np.float32) for label in large]
        tracks = self._track(masks, flow)
        weights = np.array([_downscale(mask, rows, columns) for mask in masks], np.float32).reshape(-1, rows * columns)
        position = len(self._regions)
        means = weights @ cells / weights.sum(1, keepdims=True)
        self._regions.append(_Regions(label_count, large, tracks, means))
        self._previous_masks = masks
        if position % self._sample_interval:
            return
        coarse = _downscale(probability, rows, columns)
        self._samples[position] = Sample(
            _select_cells(cells[coarse > _CERTAIN]), _select_cells(cells[coarse < 1 - _CERTAIN])
        )
        if len(self._samples) > _MAX_FRAMES:
            self._sample_interval *= 2
            self._samples = {n: sample for n, sample in self._samples.items() if n % self._sample_interval == 0}

    def regions_to_remove(self) -> Iterator[NDArray[np.bool_]]:
        """Yield for each key frame which labels to remove, see `label_regions`."""
        scores = list(self._score_regions())
        total, length = np.zeros(self._track_count), np.zeros(self._track_count)
        for regions, score in zip(self._regions, scores, strict=True):
            total[regions.tracks] += score
            length[regions.tracks] += 1
        for regions, score in zip(self._regions, scores, strict=True):
            track_score = total[regions.tracks] / length[regions.tracks]
            is_background = np.maximum(score, track_score) < _MIN_SCORE
            # Small regions belong to the large ones: they go if no large one stays.
            is_removed = np.full(regions.label_count, len(score) > 0 and is_background.all())
            is_removed[regions.labels] = is_background
            is_removed[0] = False
            yield is_removed

    def _track(self, masks: list[Probability], flow: Flow | None) -> list[int]:
        """Return the track of each region: that of the previous region with the largest overlap, or a new one."""
        tracks = [-1] * len(masks)
        if flow is not None and self._previous_masks:
            shape = flow.shape[:2]
            previous = [warp_backward(resize_map(mask, *shape), flow) > 0.5 for mask in self._previous_masks]
            current = [resize_map(mask, *shape) > 0.5 for mask in masks]
            overlaps = [
                ((old & new).sum() / max((old | new).sum(), 1), track, region)
                for old, track in zip(previous, self._regions[-1].tracks, strict=True)
                for region, new in enumerate(current)
            ]
            for overlap, track, region in sorted(overlaps, reverse=True):
                if overlap > _SAME_REGION and tracks[region] < 0 and track not in tracks:
                    tracks[region] = track
        for region, track in enumerate(tracks):
            if track < 0:
                tracks[region] = self._track_count
                self._track_count += 1
        return tracks

    def _score_regions(self) -> Iterator[NDArray[np.float64]]:
        """Yield the scores of each key frame's large regions: 1 for the object, -1 for the background."""
        regression = Regression(self._samples.values())
        excluded = min(_EXCLUDED, len(self._regions) // 4)
        for start in range(0, len(self._regions), _BLOCK):
            nearby = range(start - excluded, start + _BLOCK + excluded)
            weights = regression.fit_without([self._samples[n] for n in nearby if n in self._samples])
            yield from (regions.means @ weights for regions in self._regions[start : start + _BLOCK])


class Regression:
    """Ridge regression on all samples but a few, whose moments are subtracted from those of all."""

    def __init__(self, samples: Collection[Sample]) -> None:
        arrays = [cells for sample in samples for cells in sample]  # not concatenated: that would double the memory
        count = sum(map(len, arrays))
        self._mean = np.sum([cells.sum(0, dtype=float) for cells in arrays], 0) / count
        squares = np.sum([np.square(cells - self._mean).sum(0) for cells in arrays], 0)
        self._scale = np.sqrt(squares / count) + 1e-6
        self._mean[-1], self._scale[-1] = 0, 1
        self._all_moments = self._compute_moments(samples)

    def fit_without(self, excluded: Collection[Sample]) -> NDArray[np.float64]:
        """Return the weights of the features, [C + 1], without some samples.

        Object and background have the same weight, whatever their sizes. All weights are 0 if too few samples remain.
        """
        object_moments, background_moments = (
            moments.subtract(other)
            for moments, other in zip(self._all_moments, self._compute_moments(excluded), strict=True)
        )
        if min(object_moments.weight, background_moments.weight) < 0.5:
            return np.zeros(len(self._mean))
        products = (
            object_moments.products / object_moments.weight + background_moments.products / background_moments.weight
        )
        ridge = np.full(len(self._mean), 2 * RIDGE)
        ridge[-1] = 0
        target = (
            object_moments.features / object_moments.weight - background_moments.features / background_moments.weight
        )
        weights: NDArray[np.float64] = np.linalg.solve(products + np.diag(ridge), target) / self._scale
        weights[-1] -= weights @ self._mean
        return weights

    def _compute_moments(self, samples: Collection[Sample]) -> tuple[_Moments, _Moments]:
        """Return the moments of the object's cells and of the background's cells."""
        return (
            self._sum_moments([sample.object for sample in samples]),
            self._sum_moments([sample.background for sample in samples]),
        )

    def _sum_moments(self, frames: Collection[_Cells]) -> _Moments:
        size = len(self._mean)
        products, features, total = np.zeros((size, size)), np.zeros(size), 0.0
        for cells in frames:
            if len(cells):
                scaled = (cells - self._mean) / self._scale
                weight = min(len(cells) / FULL_WEIGHT_CELLS, 1.0)
                products += scaled.T @ scaled * (weight / len(cells))
                features += scaled.mean(0) * weight
                total += weight
        return _Moments(products, features, total)


def _downscale(values: NDArray[np.float32], rows: int, columns: int) -> NDArray[np.float32]:
    return np.asarray(cv2.resize(values, (columns, rows), interpolation=cv2.INTER_AREA), np.float32).ravel()


def _select_cells(cells: _Cells) -> _Cells:
    """Copy up to `MAX_CELLS` cells, evenly spaced."""
    return np.take(cells, np.linspace(0, len(cells) - 1, min(MAX_CELLS, len(cells))).astype(int), axis=0)
