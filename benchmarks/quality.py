"""Accuracy and speed of the quality presets.

    python benchmarks/quality.py speed [--footage davis-dev] [--rounds 3] [--format mask]
    python benchmarks/quality.py accuracy HELD_OUT davis-dev [--every 4]

Accuracy is J&F with the official protocol on datasets in the DAVIS layout. Speed is that of the `isomer segment`
command with an overlay or a mask video, on a rendered 854x480 video with slow objects and on the sequences of a
dataset, joined to one video. After each run, ffmpeg transcodes the same video (x264, superfast). Ratios are medians
over these pairs; ratios of processor time are valid on a busy machine too.

Results are saved in --results at once, by options and weights, so the same command resumes. Use another file on another
machine.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import cv2
from options import Row
from path import CommandRun, measure_command, render_video, segment

from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.files import atomic_path
from isomer.media import open_frames
from isomer.model.weights import find_checkpoint
from isomer.options import QUALITY_PRESETS
from isomer.weights import BUNDLED_WEIGHTS

_SPEED = ("frames/s", "x transcode", "x its processor time", "peak MB")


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


def join_sequences(dataset: Path, path: Path) -> Path:
    """Encode all sequences of a dataset as one video, one after the other."""
    frames = [frame for folder in find_frame_folders(dataset).values() for frame in sorted(folder.glob("*.jpg"))]
    list_file = path.with_suffix(".txt")
    list_file.write_text("".join(f"file '{frame.resolve()}'\nduration {1 / 24}\n" for frame in frames))
    command = ["ffmpeg", "-v", "error", "-f", "concat", "-safe", "0", "-i", str(list_file), "-r", "24", "-crf", "18"]
    subprocess.run([*command, "-pix_fmt", "yuv420p", str(path)], check=True)
    return path


def measure_speed(results: ResultFile, qualities: list[str], video: Path, output_format: str, rounds: int) -> None:
    """Measure the command with each preset on a video, alternating with a transcode by ffmpeg."""
    name = f"{video.stem}, {output_format}"
    columns = [f"{name}: {column}" for column in _SPEED]
    missing = [quality for quality in qualities if not results.get(quality).keys() >= set(columns)]
    if not missing:
        return
    count = sum(1 for _ in open_frames(video))
    out = video.with_name("out.mp4")
    transcode = ["ffmpeg", "-v", "error", "-y", "-i", str(video), "-an", "-c:v", "libx264", "-preset", "superfast"]
    pairs: dict[str, list[tuple[CommandRun, CommandRun]]] = {quality: [] for quality in missing}
    for quality in missing:  # fill the caches
        measure_command(segment(video, out, {"quality": quality, "end": 2}))
    for round_ in range(1, rounds + 1):
        for quality in missing:
            command = segment(video, out, {"quality": quality, "formats": output_format})
            pairs[quality].append((measure_command(command), measure_command([*transcode, str(out)])))
        print(f"{name}: round {round_}, load {os.getloadavg()[0]:.2f}", file=sys.stderr)
    for quality, runs in pairs.items():
        values = (
            count / statistics.median(run.seconds for run, _ in runs),
            statistics.median(run.seconds / transcode.seconds for run, transcode in runs),
            statistics.median(run.cpu_seconds / transcode.cpu_seconds for run, transcode in runs),
            max(run.peak_mb for run, _ in runs),
        )
        results.add(quality, dict(zip(columns, values, strict=True)))


def print_table(results: ResultFile, qualities: list[str]) -> None:
    """Print all results."""
    columns = list(dict.fromkeys(name for quality in qualities for name in results.get(quality)))
    print(f"| quality | {' | '.join(columns)} |\n| --- |{' --- |' * len(columns)}")
    for quality in qualities:
        values = results.get(quality)
        cells = (f"{values[name]:.{0 if 'MB' in name else 1}f}" if name in values else "" for name in columns)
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
    speed = parts.add_parser("speed")
    speed.add_argument("--footage", type=Path, help="dataset for the second video")
    speed.add_argument("--frames", type=int, default=288, help="length of the rendered video")
    speed.add_argument("--rounds", type=int, default=3, help="runs of each preset")
    speed.add_argument("--format", choices=("overlay", "mask"), default="overlay", help="what the command writes")
    arguments = parser.parse_args()
    results = ResultFile(arguments.results)
    if arguments.part == "accuracy":
        cv2.setNumThreads(1)
        for dataset in arguments.datasets:
            measure_accuracy(results, arguments.qualities, dataset, arguments.every)
    elif arguments.part == "speed":
        with tempfile.TemporaryDirectory() as folder:
            videos = [render_video(Path(folder) / "calm.mp4", arguments.frames)]
            if arguments.footage:
                videos.append(join_sequences(arguments.footage, Path(folder) / "footage.mp4"))
            for video in videos:
                measure_speed(results, arguments.qualities, video, arguments.format, arguments.rounds)
    print_table(results, arguments.qualities)


if __name__ == "__main__":
    main()
