"""Speed and memory of `isomer segment`: frames per second with an overlay and with masks, and time to the first mask.

    python benchmarks/path.py [--options size=256 views=2] [--backends openvino torch]

Each run is a new process and includes its start. The video is a rendered one of 854x480 by default. For the time to the
first mask, a process starts, segments the first frame and exits.
"""

from __future__ import annotations

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from isomer.cli._arguments import convert, option_flag
from isomer.option_group import get_options
from isomer.options import SegmenterOptions

FIRST_MASK = """
import json, os, sys
from isomer.media import open_frames
from isomer.segment import Segmenter
next(Segmenter(**json.loads(sys.argv[2]))(open_frames(sys.argv[1])))
os._exit(0)  # without waiting for the threads that read ahead
"""


class CommandRun(NamedTuple):
    """Time and memory of one run of a command.

    Attributes:
        seconds: Wall-clock time.
        cpu_seconds: Processor time of all its threads and child processes.
        peak_mb: Peak memory of its main process.
    """

    seconds: float
    cpu_seconds: float
    peak_mb: float


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--video", type=Path, help="video (default: a rendered one)")
    parser.add_argument("--frames", type=int, default=288, help="length of the rendered video")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each command")
    parser.add_argument("--backends", nargs="+", default=["openvino", "torch"], help="backends to measure")
    parser.add_argument("--options", nargs="+", default=[], metavar="NAME=VALUE", help="options of isomer.Segmenter")
    arguments = parser.parse_args()
    pairs = (pair.split("=", 1) for pair in arguments.options)
    options = {name: convert(value, get_options(SegmenterOptions)[name].kind) for name, value in pairs}

    with tempfile.TemporaryDirectory() as folder:
        video = arguments.video or render_video(Path(folder) / "clip.mp4", arguments.frames)
        frames, keys = _count(video, SegmenterOptions(**options).preset_values.key_interval)
        print(f"{frames} frames, {keys} of them key frames; {arguments.rounds} rounds, load {os.getloadavg()[0]:.2f}")
        print("| backend | measure | median | all rounds | peak memory MB |")
        print("| --- | --- | --- | --- | --- |")
        times: dict[tuple[str, str], list[float]] = {}
        peaks: dict[tuple[str, str], float] = {}
        for round_ in range(arguments.rounds + 1):  # the first round fills caches and does not count
            for backend in arguments.backends:
                for what, command in _commands(video, Path(folder), options | {"backend": backend}).items():
                    run = measure_command(command)
                    if round_:
                        times.setdefault((backend, what), []).append(run.seconds)
                        peaks[backend, what] = max(peaks.get((backend, what), 0), run.peak_mb)
        for (backend, what), seconds in times.items():
            if what == "first mask":
                _row(backend, "first mask, s", seconds, peaks[backend, what])
            else:  # including the start of Python and the loading of the model
                _row(backend, f"{what}, frames/s", [frames / s for s in seconds], peaks[backend, what])


def _commands(video: Path, folder: Path, options: dict[str, object]) -> dict[str, list[str]]:
    return {
        "first mask": [sys.executable, "-c", FIRST_MASK, str(video), json.dumps(options)],
        "overlay": segment(video, folder / "overlay.mp4", options),
        "masks": segment(video, folder / "mask.mp4", options | {"formats": "mask"}),
    }


def segment(video: Path, out: Path, options: dict[str, object]) -> list[str]:
    """Return the `isomer` command that segments a video."""
    flags = [word for name, value in options.items() for word in (option_flag(name), str(value))]
    return [sys.executable, "-m", "isomer.cli.main", "segment", str(video), "-q", "-o", str(out), *flags]


def measure_command(command: list[str]) -> CommandRun:
    """Run a command and return its time and memory."""
    start = time.perf_counter()
    process = subprocess.Popen(command)
    _, status, usage = os.wait4(process.pid, 0)
    seconds = time.perf_counter() - start
    if status:
        sys.exit(f"failed: {' '.join(command)}")
    return CommandRun(seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def _row(backend: str, what: str, values: list[float], peak: float) -> None:
    all_values = ", ".join(f"{value:.2f}" for value in values)
    print(f"| {backend} | {what} | {statistics.median(values):.2f} | {all_values} | {peak:.0f} |")


def render_video(path: Path, frames: int) -> Path:
    """Write a rendered video and return its path."""
    import numpy as np

    from isomer.synthetic.car_scene import draw_scene
    from isomer.synthetic.clip import SceneSource, write_clip

    write_clip(SceneSource(draw_scene(np.random.default_rng(0)), frames), path)
    return path


def _count(video: Path, key_interval: int) -> tuple[int, int]:
    """Return the number of frames and of key frames."""
    from isomer.flow import DISFlow, select_key_frames
    from isomer.media import open_frames

    is_key = [
        bool(frame.flows)
        for frame in select_key_frames(open_frames(video), DISFlow(), key_interval=key_interval, is_sparse=True)
    ]
    return len(is_key), sum(is_key)


if __name__ == "__main__":
    main()
