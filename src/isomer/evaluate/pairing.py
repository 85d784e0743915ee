"""Pairing the predictions of a method with the annotated frames that a protocol counts."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal, NamedTuple

from isomer.datasets.layouts import frame_name
from isomer.datasets.masks import MaskReader, MaskValues
from isomer.errors import InputError
from isomer.evaluate.protocols import Protocol
from isomer.media.frame_names import match_masks

type Missing = Literal["error", "zero", "skip"]
"""How to treat frames without prediction."""

_MAX_LISTED = 5  # names in a message
_TREATMENTS: dict[Missing, str] = {"zero": "scored as all black", "skip": "left out"}


class FramePaths(NamedTuple):
    """A frame to score."""

    name: str
    prediction: Path | None  # file of the prediction; None if it is missing and counts as all black
    is_inner: bool  # whether it is neither the first nor the last annotated frame of its sequence


@dataclass(frozen=True)
class SequencePair:
    """The predictions of one method for one sequence, with their annotations."""

    method: str
    sequence: str
    frames: tuple[FramePaths, ...]  # the frames to score
    annotations: MaskReader  # reader of their annotations, by the frame's name


def pair_method(
    method: str,
    predicted: Mapping[str, Mapping[str, Path]],
    annotated: Mapping[str, Sequence[Path]],
    protocol: Protocol,
    measures: Sequence[str],
    missing: Missing,
    values: MaskValues,
) -> tuple[list[SequencePair], list[str]]:
    """Return the pairs of a method by sequence, and notes on frames that are left out or filled in.

    `predicted` has the files by sequence and frame, `annotated` by sequence. A frame is paired if the protocol counts
    it for one of the measures.
    """
    if len(predicted) == len(annotated) == 1:  # two folders of images, whatever their names
        predicted = dict(zip(annotated, predicted.values(), strict=True))
    pairs: list[SequencePair] = []
    notes: list[str] = []
    unscored = absent_count = without_last = 0
    has_ends = any(protocol.frames_of(measure) == "all" for measure in measures)
    for sequence, files in annotated.items():
        predictions = predicted.get(sequence, {})
        annotations = _name_frames(predictions, files)
        unscored += len(predictions.keys() - annotations.keys())
        names = list(annotations)
        counting = names if has_ends else names[1:-1]
        if has_ends and not protocol.needs_last and missing == "error" and names[-1] not in predictions:
            counting = names[:-1] or names
            without_last += 1
        if not counting:
            raise InputError(
                f"{sequence}: too few annotated frames for protocol {protocol.name}; use protocol=all-frames"
            )
        if absent := [name for name in counting if name not in predictions]:
            notes.append(_report_missing(f"{method}/{sequence}", absent, len(counting), missing))
            absent_count += len(absent)
        if missing == "skip":
            counting = [name for name in counting if name in predictions]
        frames = tuple(FramePaths(name, predictions.get(name), name not in (names[0], names[-1])) for name in counting)
        if frames:
            reader = MaskReader({name: annotations[name] for name in counting}, values)
            pairs.append(SequencePair(method, sequence, frames, reader))
    if absent_count:
        notes.append(f"{method}: {count_noun(absent_count, 'missing frame')} in total {_TREATMENTS[missing]}")
    if without_last:
        notes.append(f"{method}: the last frame of {count_noun(without_last, 'sequence')} has no prediction, left out")
    if unscored:
        notes.insert(0, f"{method}: {count_noun(unscored, 'predicted frame')} without annotation not scored")
    return pairs, notes


def _name_frames(predictions: Iterable[str], files: Sequence[Path]) -> dict[str, tuple[Path, ...]]:
    """Group annotation files by frame; a frame has the name of its prediction or, without one, of its annotation."""
    matched, others = match_masks(list(predictions), files)
    names = {path: name for name, paths in matched.items() for path in paths} | {p: frame_name(p) for p in others}
    frames: dict[str, tuple[Path, ...]] = {}
    for path in files:
        frames[names[path]] = (*frames.get(names[path], ()), path)
    return frames


def _report_missing(sequence: str, absent: Sequence[str], count: int, missing: Missing) -> str:
    """Return a note on frames without prediction, or raise an InputError."""
    problem = f"{sequence}: {len(absent)} of {count_noun(count, 'frame')} missing ({list_names(absent)})"
    if missing == "error":
        raise InputError(f"{problem}; predict them, or use missing=zero or missing=skip")
    return f"{problem}, {_TREATMENTS[missing]}"


def find_unannotated(method: str, predicted: Collection[str], annotated: Collection[str]) -> Iterator[str]:
    """Yield a note if a method has predictions for sequences without annotation."""
    others = [name for name in predicted if name not in annotated]
    if others and not len(predicted) == len(annotated) == 1:
        yield f"{method}: {count_noun(len(others), 'sequence')} without annotation not scored: {list_names(others)}"


def count_noun(count: int, noun: str) -> str:
    """Return a number with its noun: `1 frame`, `2 frames`."""
    return f"{count} {noun}{'' if count == 1 else 's'}"


def list_names(names: Sequence[str]) -> str:
    """Return the first few names."""
    return ", ".join(names[:_MAX_LISTED]) + (", ..." if len(names) > _MAX_LISTED else "")
