"""Processor time that each look adds to a second output of a video.

    python benchmarks/looks.py VIDEO PHOTO [--rounds N]

Each run is a new process, and includes its start. The masks and their edges come from the cache.
"""

import argparse
import os
import statistics
import sys
import tempfile
from pathlib import Path

import speed


def main() -> None:
    """Print a row for each look: the median of its times, and that divided by the time without a look."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("video")
    parser.add_argument("photo")
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    photo = ["--background", arguments.photo]
    looks = {
        "plain": photo,
        "--blend 60": [*photo, "--blend", "60"],
        "--defocus 12": [*photo, "--defocus", "12"],
        "--background lens": ["--background", "lens"],
        "--background lens:2": ["--background", "lens:2"],
        "--aspect 9:16": [*photo, "--aspect", "9:16"],
    }
    os.environ["ISOMER_REUSE"] = "1"
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "isomer", arguments.video, "-q", "--quality", "fast"]
        command += ["-o", str(Path(folder, "look.mp4"))]
        speed.measure_command([*command, *photo])  # fills the cache
        rounds = [
            [speed.measure_command([*command, *options]).cpu_seconds for options in looks.values()]
            for _ in range(arguments.rounds)
        ]
    medians = [statistics.median(seconds) for seconds in zip(*rounds, strict=True)]
    for name, seconds in zip(looks, medians, strict=True):
        print(f"| {name} | {seconds:.1f} | {seconds / medians[0]:.2f} |")


if __name__ == "__main__":
    main()
