"""Find bystanders in the maps of a model on DINOv2, which has learned to leave only a trace of them."""

from collections.abc import Iterator

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Probability, label_regions
from isomer.objects.geometry import remove_thin

_TRACE = 0.001  # probability from which on a pixel may be of a bystander
_THIN = 0.015  # fraction of the diagonal; thinner traces are noise, or fringes that would join two objects
_MIN_AREA = 0.3  # of a trace, as a fraction of the area of all objects; smaller ones are mostly bits of scenery
_MAX_SPECK = 0.05  # part of that area that a trace may have; one with more is the fringe of an object
_CLEAR_TRACE = 0.01  # probability from which on a thick trace may be a face, whatever its size and place
_TWIN_AREA = 0.5  # least area of a twin, as a fraction of that of all objects
_TWIN_LIKENESS = 0.75  # least cosine between its features and theirs
_PROBABILITY = np.float32(0.9)  # that a bystander gets


def add_all_traces(probability: Probability) -> Probability:
    """Return a map with all that may be an object."""
    traces = remove_thin(probability > _CLEAR_TRACE, _THIN * float(np.hypot(*probability.shape)))
    return np.asarray(np.maximum(add_faint_objects(probability), _PROBABILITY * traces), np.float32)


def add_faint_objects(probability: Probability) -> Probability:
    """Return a map with the large traces that lie apart from its objects; the same array if there are none."""
    for trace in _find_traces(probability, _MIN_AREA):
        probability = np.where(trace, _PROBABILITY, probability)
    return probability


def add_twins(probability: Probability, features: NDArray[np.float32]) -> Probability:
    """Return a map with the traces that look like its objects and are nearly as large, given DINOv2's features.

    Of two such objects, the network keeps only one if the flow hardly shows the motion of the other.
    """

    def describe(mask: Mask) -> NDArray[np.float32]:
        cells = cv2.resize(mask.astype(np.float32), features.shape[1::-1], interpolation=cv2.INTER_AREA)
        total = np.tensordot(cells, features)
        return np.asarray(total / np.linalg.norm(total), np.float32)

    is_shown = probability >= 0.5
    for trace in _find_traces(probability, _TWIN_AREA):
        if describe(trace) @ describe(is_shown) > _TWIN_LIKENESS:
            probability = np.where(trace, _PROBABILITY, probability)
    return probability


def _find_traces(probability: Probability, min_area: float) -> Iterator[Mask]:
    """Yield the traces that lie apart from the objects of a map, and have at least some fraction of their area."""
    if area := np.count_nonzero(is_shown := probability >= 0.5):
        traces = remove_thin(probability > _TRACE, _THIN * float(np.hypot(*probability.shape)))
        count, labels = label_regions(traces.astype(np.float32))
        is_large = np.bincount(labels.ravel(), minlength=count) >= min_area * area
        is_apart = np.bincount(labels[is_shown], minlength=count) <= _MAX_SPECK * area
        yield from (labels == label for label in np.flatnonzero(is_large & is_apart) if label)
