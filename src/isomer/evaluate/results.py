"""Results of an evaluation: values of frames, scores of sequences, means over sequences, averaged curves."""

from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.masks import MaskReader
from isomer.evaluate.protocols import Protocol
from isomer.metrics import sequence_score

type Curves = dict[str, NDArray[np.float64]]
"""float64 [256], highest threshold first, by name: Fbeta, precision, recall, E, as far as they are measured."""


@dataclass(frozen=True)
class SequenceResult:
    """One method on one sequence.

    Attributes:
        frames: Names of the frames that count for any of the measures.
        files: Prediction and (first) annotation file of each frame; None for a missing prediction.
        values: Values per frame by measure, for Fbeta and E at the adaptive threshold; nan if it is not defined or the
            frame does not count for this measure.
        scores: Scores of the sequence by column, such as `J-mean`.
        curves: Means over the frames.
        annotations: Reader of the annotations by the frame's name.
    """

    frames: tuple[str, ...]
    files: tuple[tuple[Path | None, Path], ...]
    values: dict[str, tuple[float, ...]]
    scores: dict[str, float]
    curves: Curves
    annotations: MaskReader


@dataclass(frozen=True)
class MethodResult:
    """One method on all sequences.

    Attributes:
        sequences: Results by sequence.
        mean: Scores of the dataset by column.
        curves: Means over the sequences.
    """

    sequences: dict[str, SequenceResult]
    mean: dict[str, float]
    curves: Curves


@dataclass(frozen=True)
class Evaluation:
    """Scores of one or several methods on one dataset.

    Attributes:
        protocol: Protocol of all scores.
        measures: Names of the measures.
        methods: Results by method.
        notes: One line for everything unusual: frames filled in or left out, resized predictions, annotations with
            unexpected values, measures that are not defined.
    """

    protocol: Protocol
    measures: tuple[str, ...]
    methods: dict[str, MethodResult]
    notes: tuple[str, ...]

    @property
    def columns(self) -> tuple[str, ...]:
        """Names of the scores, in the order of the tables."""
        return tuple(next(iter(self.methods.values())).mean)


def summarize_method(sequences: dict[str, SequenceResult], protocol: Protocol) -> MethodResult:
    """Average over sequences: scores directly; curves first, then their mean and maximum."""
    results = list(sequences.values())
    curves = {name: np.mean([result.curves[name] for result in results], axis=0) for name in results[0].curves}
    mean = {}
    for column in results[0].scores:
        measure, _, kind = column.partition("-")
        if measure in curves and kind in ("mean", "max"):
            mean[column] = float(getattr(curves[measure], kind)())
        else:
            names = (measure == "T" and protocol.stability_sequences) or sequences
            mean[column] = sequence_score.mean([r.scores[column] for name, r in sequences.items() if name in names])
    return MethodResult(sequences, mean, curves)
