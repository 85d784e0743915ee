"""Scoring folders of predictions against the annotations of a dataset."""

import re
from collections.abc import Sequence
from pathlib import Path

from isomer.datasets.layouts import find_annotations, find_mask_files
from isomer.datasets.masks import RECOGNIZE, MaskValues
from isomer.datasets.splits import select_sequences
from isomer.errors import ArgumentError, InputError
from isomer.evaluate.pairing import Missing, SequencePair, find_unannotated, pair_method
from isomer.evaluate.protocols import Protocol, get_protocol
from isomer.evaluate.results import Evaluation, SequenceResult, summarize_method
from isomer.evaluate.scoring import MEASURES, score_sequence
from isomer.media.images.files import MAX_PIXELS
from isomer.system.processes import process_pool

ZVOS_MEASURES = ("J", "F")
VSOD_MEASURES = ("MAE", "S", "Fbeta", "E")
_BATCH_ENDING = re.compile("_(masks|probabilities|palette)$")  # `isomer batch` adds it to the name of a folder


def evaluate_zvos(
    predictions: str | Path | Sequence[str | Path],
    ground_truth: str | Path,
    protocol: str | Protocol = "davis",
    *,
    measures: Sequence[str] = ZVOS_MEASURES,
    sequences: Sequence[str] = (),
    missing: Missing = "error",
    workers: int = 1,
    max_pixels: int = MAX_PIXELS,
    values: MaskValues = RECOGNIZE,
) -> Evaluation:
    """Score the masks of one or several methods.

    Args:
        predictions: One folder per method with 8-bit gray maps, in which the object is above 128, or with palette PNGs.
        ground_truth: Folder of a dataset or of its annotations; see `isomer.datasets.layouts`.
        protocol: `davis`, `all-frames`, `isomer`, `vsod`, or a `Protocol` of your own.
        measures: Names from `MEASURES`.
        sequences: Score only these; see `isomer.datasets.splits.select_sequences`. All by default.
        missing: How to treat counting frames without prediction: raise an `error`, score an all-black mask (`zero`) or
            `skip` them. The notes of the result state the number.
        workers: Number of processes. With more than one, a script needs an `if __name__ == "__main__"` guard.
        max_pixels: Maximum number of pixels per image.
        values: Meaning of the values in the annotations. Recognized by default.

    Returns:
        Tables, curves and notes.

    Raises:
        InputError: A folder, file or name is not as described, or a process was killed.
    """
    protocol, names = get_protocol(protocol), _check_measures(measures)
    if missing not in ("error", "zero", "skip"):
        raise ArgumentError("missing", missing, "must be error, zero or skip")
    if workers < 1:
        raise ArgumentError("workers", workers, "must be 1 or more")
    annotated = select_sequences(ground_truth, find_annotations(ground_truth), sequences)
    pairs: list[SequencePair] = []
    notes: list[str] = []
    for method, folder in _name_methods(predictions).items():
        predicted = {
            name if name in annotated else _BATCH_ENDING.sub("", name): files
            for name, files in find_mask_files(folder).items()
        }
        if not sequences:
            notes += find_unannotated(method, predicted, annotated)
        method_pairs, method_notes = pair_method(method, predicted, annotated, protocol, names, missing, values)
        if not method_pairs:
            raise InputError(f"{folder}: contains no prediction of an annotated frame; check both folders")
        pairs += method_pairs
        notes += method_notes
    by_method: dict[str, dict[str, SequenceResult]] = {}
    for pair, (result, pair_notes) in zip(pairs, _score(pairs, protocol, names, workers, max_pixels), strict=True):
        by_method.setdefault(pair.method, {})[pair.sequence] = result
        notes += pair_notes
    methods = {method: summarize_method(results, protocol) for method, results in by_method.items()}
    return Evaluation(protocol, names, methods, tuple(dict.fromkeys(notes)))


def evaluate_vsod(
    predictions: str | Path | Sequence[str | Path],
    ground_truth: str | Path,
    protocol: str | Protocol = "vsod",
    *,
    measures: Sequence[str] = VSOD_MEASURES,
    sequences: Sequence[str] = (),
    missing: Missing = "error",
    workers: int = 1,
    max_pixels: int = MAX_PIXELS,
    values: MaskValues = RECOGNIZE,
) -> Evaluation:
    """Score the saliency maps of one or several methods, as `evaluate_zvos` with other defaults."""
    return evaluate_zvos(
        predictions,
        ground_truth,
        protocol,
        measures=measures,
        sequences=sequences,
        missing=missing,
        workers=workers,
        max_pixels=max_pixels,
        values=values,
    )


def _check_measures(measures: Sequence[str]) -> tuple[str, ...]:
    if unknown := [name for name in measures if name not in MEASURES]:
        raise InputError(f"{', '.join(unknown)}: no such measure; choose from {', '.join(MEASURES)}")
    if not measures:
        raise InputError(f"measures: none given; choose from {', '.join(MEASURES)}")
    return tuple(name for name in MEASURES if name in measures)


def _name_methods(predictions: str | Path | Sequence[str | Path]) -> dict[str, Path]:
    """Return the folders by method: by folder name, or by path where several folders have the same name."""
    folders = [predictions] if isinstance(predictions, (str, Path)) else list(predictions)
    paths = list(dict.fromkeys(Path(folder) for folder in folders))
    if not paths:
        raise InputError("predictions: none given; give one folder per method")
    names = [path.resolve().name for path in paths]
    return {name if names.count(name) == 1 else str(path): path for name, path in zip(names, paths, strict=True)}


def _score(
    pairs: Sequence[SequencePair], protocol: Protocol, measures: tuple[str, ...], workers: int, max_pixels: int
) -> list[tuple[SequenceResult, list[str]]]:
    workers = min(workers, len(pairs))
    if workers <= 1:
        return [score_sequence(pair, protocol, measures, max_pixels) for pair in pairs]
    longest_first = sorted(range(len(pairs)), key=lambda index: -len(pairs[index].frames))
    with process_pool(workers, "workers") as pool:
        futures = {
            index: pool.submit(score_sequence, pairs[index], protocol, measures, max_pixels) for index in longest_first
        }
        return [futures[index].result() for index in range(len(pairs))]
