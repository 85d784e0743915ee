"""Scoring the predictions of one method for one sequence."""

from collections.abc import Callable
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.evaluate.pairing import FramePaths, SequencePair, count_noun
from isomer.evaluate.protocols import MASK_MEASURES, Protocol
from isomer.evaluate.reading import PredictionReader
from isomer.evaluate.results import Curves, SequenceResult
from isomer.metrics import (
    MAE,
    BoundaryAccuracy,
    EMeasure,
    FMeasure,
    FramePair,
    Measure,
    RegionSimilarity,
    SMeasure,
    TemporalStability,
    WeightedFMeasure,
    published_scale,
    sequence_score,
    stretched_scale,
)

MEASURES: dict[str, Callable[[Protocol], Measure[Any]]] = {
    "J": lambda protocol: RegionSimilarity(),
    "F": lambda protocol: BoundaryAccuracy(),
    "T": lambda protocol: TemporalStability(),
    "MAE": lambda protocol: MAE(),
    "S": lambda protocol: SMeasure(protocol.inclusive_centroid),
    "Fbeta": lambda protocol: FMeasure(),
    "wFbeta": lambda protocol: WeightedFMeasure(),
    "E": lambda protocol: EMeasure(),
}
"""The measures by name, in the order of the tables."""

_CURVES = ("Fbeta", "E")


def score_sequence(
    pair: SequencePair, protocol: Protocol, names: tuple[str, ...], max_pixels: int
) -> tuple[SequenceResult, list[str]]:
    """Return the scores of one method on one sequence, and notes on unusual predictions and annotations."""
    measures = {name: MEASURES[name](protocol) for name in names}
    values: dict[str, list[float]] = {name: [] for name in names}
    reader = PredictionReader(max_pixels)
    resized = 0
    for frame in pair.frames:
        levels, unknown = pair.annotations.read(frame.name, max_pixels)
        prediction = np.zeros_like(levels) if frame.prediction is None else reader.read(frame.prediction)
        if prediction.shape != levels.shape:
            prediction = _resize(prediction, levels, frame, pair, protocol)
            resized += 1
        scale = stretched_scale if protocol.stretch else published_scale
        whole = known = FramePair(prediction, levels, scale)
        if unknown is not None:
            known = FramePair(np.where(unknown, np.uint8(0), prediction), levels, scale)
        for name, measure in measures.items():
            counts = _counts(frame, name, protocol)
            if counts:
                measure.step_pair(whole if name == "T" else known)  # T does not use the annotation
            values[name].append(measure.values[-1] if counts else np.nan)
    scores, curves = _summarize(measures, pair, protocol)
    result = SequenceResult(
        frames=tuple(frame.name for frame in pair.frames),
        files=tuple((frame.prediction, pair.annotations.files[frame.name][0]) for frame in pair.frames),
        values={name: tuple(frame_values) for name, frame_values in values.items()},
        scores=scores,
        curves=curves,
        annotations=pair.annotations,
    )
    return result, _list_notes(pair, measures, reader, protocol, resized)


def _counts(frame: FramePaths, measure: str, protocol: Protocol) -> bool:
    return frame.is_inner or protocol.frames_of(measure) == "all"


def _resize(
    prediction: NDArray[np.uint8], levels: NDArray[np.uint8], frame: FramePaths, pair: SequencePair, protocol: Protocol
) -> NDArray[np.uint8]:
    size = levels.shape[1], levels.shape[0]
    if not protocol.resize:
        raise InputError(
            f"{frame.prediction}: {prediction.shape[1]}x{prediction.shape[0]}, but its annotation "
            f"{pair.annotations.files[frame.name][0]} is {size[0]}x{size[1]}; resize it or use protocol=isomer"
        )
    return np.asarray(cv2.resize(prediction, size, interpolation=cv2.INTER_LINEAR), np.uint8)


def _list_notes(
    pair: SequencePair, measures: dict[str, Measure[Any]], reader: PredictionReader, protocol: Protocol, resized: int
) -> list[str]:
    prefix = f"{pair.method}/{pair.sequence}"
    notes = [f"{prefix}: {count_noun(resized, 'prediction')} resized to the annotation"] if resized else []
    has_threshold = not protocol.stretch or not MASK_MEASURES.isdisjoint(measures)
    for note, count in reader.notes(has_threshold).items():
        notes.append(f"{prefix}: {count_noun(count, 'prediction')} {note}")
    for note, count in pair.annotations.notes().items():
        notes.append(f"{pair.sequence}: {count_noun(count, 'annotation')} {note}")
    for name, measure in measures.items():
        values = measure.values[1:] if name == "T" else measure.values  # T compares two frames: the first has none
        if undefined := int(np.isnan(values).sum()):
            notes.append(f"{prefix}: {name} not defined for {count_noun(undefined, 'frame')}, left out of its mean")
    return notes


def _summarize(
    measures: dict[str, Measure[Any]], pair: SequencePair, protocol: Protocol
) -> tuple[dict[str, float], Curves]:
    """Return the scores of a sequence by column, and its curves."""
    scores: dict[str, float] = {}
    curves: Curves = {}
    if "J" in measures and "F" in measures:
        scores["J&F"] = (sequence_score.mean(measures["J"].values) + sequence_score.mean(measures["F"].values)) / 2
    for name, measure in measures.items():
        if name in MASK_MEASURES:
            counting = [frame for frame in pair.frames if _counts(frame, name, protocol)]
            is_same = protocol.trend_frames == protocol.frames
            trend = np.asarray(measure.values)[[is_same or frame.is_inner for frame in counting]]
            scores[f"{name}-mean"] = sequence_score.mean(measure.values)
            scores[f"{name}-recall"] = sequence_score.recall(trend)
            scores[f"{name}-decay"] = sequence_score.decay(trend)
            continue
        result = measure.result()
        if name not in _CURVES:
            scores[name] = result
            continue
        curves[name] = result.curve
        if name == "Fbeta":
            curves |= {"precision": result.precision, "recall": result.recall}
        for kind in ("adaptive", "mean", "max"):
            scores[f"{name}-{kind}"] = getattr(result, kind)
    return scores, curves
