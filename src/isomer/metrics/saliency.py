"""Mean absolute error, F-measure and E-measure, computed from the number of pixels of each level."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from isomer.metrics import sequence_score
from isomer.metrics.levels import LEVELS, LevelCounts
from isomer.metrics.measure import FramePair, MeanMeasure, Measure

EPS = float(np.spacing(1))


class MAE(MeanMeasure):
    """Mean absolute error between map and annotation, in [0, 1] (Perazzi et al., CVPR 2012)."""

    def measure(self, pair: FramePair) -> float:
        """Return the MAE of a frame."""
        levels = pair.levels
        values = levels.scale.values
        return float(levels.foreground @ (1 - values) + levels.background @ values) / levels.size


@dataclass(frozen=True)
class _CurveScore:
    """Score over a sequence; the curve is the mean over its frames, highest threshold first."""

    adaptive: float  # mean of the frames' values at their adaptive thresholds
    curve: NDArray[np.float64]  # value at each threshold, float64 [256]

    @property
    def mean(self) -> float:
        """Mean of the curve."""
        return float(self.curve.mean())

    @property
    def max(self) -> float:
        """Maximum of the curve."""
        return float(self.curve.max())


@dataclass(frozen=True)
class EMeasureScore(_CurveScore):
    """E-measure over a sequence."""


@dataclass(frozen=True)
class FMeasureScore(_CurveScore):
    """F-measure over a sequence.

    Attributes:
        precision: Precision at each threshold, float64 [256].
        recall: Recall at each threshold, float64 [256].
    """

    precision: NDArray[np.float64]
    recall: NDArray[np.float64]


class FMeasure(Measure[FMeasureScore]):
    """F-measure with beta^2 = 0.3 at 256 thresholds and at the adaptive one (Achanta et al., CVPR 2009).

    `values` holds the adaptive F of each frame.

    Args:
        beta_squared: Weight of precision relative to recall.
    """

    def __init__(self, beta_squared: float = 0.3) -> None:
        super().__init__()
        self.beta_squared = beta_squared
        self._sums = np.zeros((3, LEVELS))

    def measure(self, pair: FramePair) -> float:
        """Return the adaptive F of a frame, and add its curves."""
        hits, false_alarms = pair.levels.selected
        precision = hits / np.maximum(hits + false_alarms, 1)
        recall = hits / max(pair.levels.foreground_size, 1)
        weighted = self.beta_squared * precision + recall
        f = (1 + self.beta_squared) * precision * recall / np.where(hits, weighted, 1)
        self._sums += np.stack((f, precision, recall))[:, :LEVELS]
        return float(f[-1])

    def result(self) -> FMeasureScore:
        """Return the scores and curves of the frames so far; nan if there are none."""
        curve, precision, recall = self._sums / (len(self.values) or np.nan)
        return FMeasureScore(sequence_score.mean(self.values), curve, precision, recall)


class EMeasure(Measure[EMeasureScore]):
    """Enhanced-alignment measure at 256 thresholds and at the adaptive one (Fan et al., IJCAI 2018).

    `values` holds the adaptive E of each frame. A perfect frame is 1 + 1 / (H W - 1): the published
    definition divides by one pixel less than it sums over.
    """

    def __init__(self) -> None:
        super().__init__()
        self._sum = np.zeros(LEVELS)

    def measure(self, pair: FramePair) -> float:
        """Return the adaptive E of a frame, and add its curve."""
        e = _alignment(pair.levels)
        self._sum += e[:LEVELS]
        return float(e[-1])

    def result(self) -> EMeasureScore:
        """Return the scores and the curve of the frames so far; nan if there are none."""
        return EMeasureScore(sequence_score.mean(self.values), self._sum / (len(self.values) or np.nan))


def _alignment(levels: LevelCounts) -> NDArray[np.float64]:
    """Return E at each of the 257 thresholds, from the alignment of each of the four kinds of pixels."""
    hits, false_alarms = levels.selected
    selected = hits + false_alarms
    if levels.foreground_size == 0:
        total = (levels.size - selected).astype(np.float64)
    elif levels.foreground_size == levels.size:
        total = selected.astype(np.float64)
    else:
        predicted_mean = selected / levels.size
        annotated_mean = levels.foreground_size / levels.size
        misses = levels.foreground_size - hits
        rejections = levels.size - selected - misses
        total = np.zeros(len(hits))
        for count, predicted, annotated in (
            (hits, 1, 1),
            (false_alarms, 1, 0),
            (misses, 0, 1),
            (rejections, 0, 0),
        ):
            p, g = predicted - predicted_mean, annotated - annotated_mean
            total += (2 * p * g / (p * p + g * g + EPS) + 1) ** 2 / 4 * count
    return np.asarray(total / (levels.size - 1 + EPS), np.float64)
