"""Processor time of a second output of a video, and of storing the maps in the first run.

    python benchmarks/reuse.py VIDEO ... [--quality NAME]

Each run is a new process, and includes its start. The first puts the object on green, and the second blurs the
background. Storing is timed inside the first run, because it is smaller than the difference between two equal runs.
"""

import argparse
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import speed


class Times(NamedTuple):
    """Processor seconds of two runs on one video, and those of the first that went into storing."""

    first: float
    second: float
    storing: float


def measure(video: Path, options: Sequence[str] = ()) -> Times:
    """Write two outputs of a copy of a video, which no earlier run has stored."""
    with tempfile.TemporaryDirectory() as folder:
        copy, record = shutil.copy(video, folder), Path(folder, "seconds")
        command = [sys.executable, __file__, "--run", str(record), "segment", str(copy), "-q", *options]

        def run(background: str, *more: str) -> float:
            output = Path(folder, f"{background}.mp4")
            return speed.measure_command([*command, "--background", background, "-o", str(output), *more]).cpu_seconds

        run("red", "--end", "2", "--no-reuse")  # compiles the networks
        first, storing = run("green"), float(record.read_text())
        return Times(first, run("blur"), storing)


def _run(record: str, *arguments: str) -> int:
    """Run the command with reuse, and write the processor seconds of its storing into a file."""
    from isomer.cli.main import main
    from isomer.pipeline import store
    from isomer.storage import reuse, stored_edges, stored_parts

    seconds = []

    def add_time(function: Callable[..., Any]) -> Callable[..., Any]:
        def call(*values: object) -> Any:
            start, result = time.thread_time(), function(*values)
            seconds.append(time.thread_time() - start)
            return result

        return call

    steps = {store: ["append_maps"], stored_parts.StoredWork: ["_write"], reuse: ["compute_key", "_prune"]}
    steps |= {stored_edges: ["_encode", "_hash_maps"]}
    for owner, names in steps.items():
        for name in names:
            setattr(owner, name, add_time(getattr(owner, name)))
    os.environ["ISOMER_REUSE"] = "1"
    code = main(list(arguments))
    Path(record).write_text(str(sum(seconds)))
    return code


def main() -> None:
    """Print a row for each video, and one for all."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("videos", type=Path, nargs="+")
    parser.add_argument("--quality", default="default")
    arguments = parser.parse_args()

    def show(name: str, times: Times) -> Times:
        ratios = f"{times.second / times.first:.2f} | {times.storing / times.first:.1%}"
        print(f"| {name} | {times.first:.1f} | {times.second:.1f} | {ratios} |", flush=True)
        return times

    print("| video | first | second | times the first | storing |\n|" + " --- |" * 5)
    rows = [show(video.stem, measure(video, ["--quality", arguments.quality])) for video in arguments.videos]
    show("all", Times(*map(sum, zip(*rows, strict=True))))


if __name__ == "__main__":
    if sys.argv[1:2] == ["--run"]:
        sys.exit(_run(*sys.argv[2:]))
    main()
