"""Mean, recall and decay over a sequence, as DAVIS-2016 defines them."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

RECALL_THRESHOLD = 0.5
_BINS = 4


class SequenceScore(NamedTuple):
    """Score of a sequence (Perazzi et al., CVPR 2016, section 4); nan if no frame has a value.

    Attributes:
        mean: Mean over the frames.
        recall: Fraction of the frames above 0.5.
        decay: Mean of the first quarter of the frames minus mean of the last.
    """

    mean: float
    recall: float
    decay: float


def mean(values: Sequence[float] | NDArray[np.float64]) -> float:
    """Return the mean of the values that are not nan; nan if there are none."""
    array = np.asarray(values, np.float64)
    defined = array[~np.isnan(array)]
    return float(defined.mean()) if defined.size else float("nan")


def recall(values: Sequence[float] | NDArray[np.float64]) -> float:
    """Return the fraction above 0.5 of the values that are not nan; nan if there are none."""
    array = np.asarray(values, np.float64)
    return mean(np.where(np.isnan(array), np.nan, array > RECALL_THRESHOLD))


def decay(values: Sequence[float] | NDArray[np.float64]) -> float:
    """Return the mean of the first of four bins of frames minus that of the last; neighboring bins share a frame."""
    array = np.asarray(values, np.float64)
    if not array.size:
        return float("nan")
    # The official code has the edges in 8 bits, which overflow beyond 256 frames.
    edges = np.round(np.linspace(1, array.size, _BINS + 1) + 1e-10).astype(np.int64) - 1
    return mean(array[: edges[1] + 1]) - mean(array[edges[-2] : edges[-1] + 1])


def summarize(values: Sequence[float] | NDArray[np.float64]) -> SequenceScore:
    """Return mean, recall and decay of values per frame."""
    return SequenceScore(mean(values), recall(values), decay(values))
