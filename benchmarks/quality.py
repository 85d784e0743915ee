"""Accuracy of the quality presets: J&F with the official protocol on datasets in the DAVIS layout.

    python benchmarks/quality.py accuracy HELD_OUT davis-dev [--every 4]

Results are saved in --results at once, by options and weights, so the same command resumes.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import sys
from pathlib import Path

import cv2
from options import Row

from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.model.weights import find_checkpoint
from isomer.options import QUALITY_PRESETS
from isomer.system.files import atomic_path
from isomer.weights import BUNDLED_WEIGHTS


class ResultFile:
    """Measured values of the quality presets in a JSON file."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._values: dict[str, dict[str, float]] = json.loads(path.read_text()) if path.exists() else {}

    def get(self, quality: str) -> dict[str, float]:
        """Return the values of a preset with its current options and weights, by column."""
        return self._values.setdefault(_describe(quality), {})

    def add(self, quality: str, values: dict[str, float]) -> None:
        """Add values of a preset and save the file."""
        self.get(quality).update(values)
        with atomic_path(self._path) as temporary:
            temporary.write_text(json.dumps(self._values, indent=1))


def _describe(quality: str) -> str:
    """Return the options of a preset and a hash of its weights."""
    values = vars(QUALITY_PRESETS[quality])
    files = filter(None, [find_checkpoint(values["model"]), BUNDLED_WEIGHTS / "detail.onnx"])
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:8]
    return ", ".join([*(f"{name.replace('_', ' ')} {value}" for name, value in values.items()), f"weights {digest}"])


def measure_accuracy(results: ResultFile, qualities: list[str], dataset: Path, every: int) -> None:
    """Measure J, F and J&F of the presets on a dataset."""
    folders = find_frame_folders(dataset)
    for quality in qualities:
        if f"{dataset.name} J&F" in results.get(quality):
            continue
        row = Row(None, {"quality": quality}, every)
        for name, truth in find_mask_files(dataset).items():
            row.add(folders[name], truth)
            print(f"{quality}: {dataset.name}/{name}", file=sys.stderr)
        j, f = row.region_and_boundary()
        results.add(quality, {f"{dataset.name} J": j, f"{dataset.name} F": f, f"{dataset.name} J&F": (j + f) / 2})


def print_table(results: ResultFile, qualities: list[str]) -> None:
    """Print all results."""
    columns = list(dict.fromkeys(name for quality in qualities for name in results.get(quality)))
    print(f"| quality | {' | '.join(columns)} |\n| --- |{' --- |' * len(columns)}")
    for quality in qualities:
        values = results.get(quality)
        cells = (f"{values[name]:.1f}" if name in values else "" for name in columns)
        print(f"| {quality} | {' | '.join(cells)} |")
    for quality in qualities:
        print(f"\n`{quality}`: {_describe(quality)}")


def main() -> None:
    """Measure the missing values and print all results."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument(
        "--qualities",
        nargs="+",
        choices=tuple(QUALITY_PRESETS),
        default=list(QUALITY_PRESETS),
        help="presets to measure",
    )
    parser.add_argument("--results", "--kept", type=Path, default=Path("quality.json"), help="file of the results")
    parts = parser.add_subparsers(dest="part", help="what to measure (default: print the results only)")
    accuracy = parts.add_parser("accuracy")
    accuracy.add_argument("datasets", type=Path, nargs="+", help="datasets in the DAVIS layout")
    accuracy.add_argument("--every", type=int, default=1, help="score every N-th frame")
    arguments = parser.parse_args()
    results = ResultFile(arguments.results)
    if arguments.part == "accuracy":
        cv2.setNumThreads(1)
        for dataset in arguments.datasets:
            measure_accuracy(results, arguments.qualities, dataset, arguments.every)
    print_table(results, arguments.qualities)


if __name__ == "__main__":
    main()
