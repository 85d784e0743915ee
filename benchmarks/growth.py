"""Processor time, memory and open files of commands when their input grows tenfold.

    python benchmarks/growth.py [--only pixels objects]

Each row runs a command on a small and on a large input, both made here. The ratio of their processor times holds on a
busy machine too. The commands store their masks in the cache, as they do for a user. Open files are counted only on
Linux. `length` and `project` take about a quarter of an hour each; `stored` takes a minute, with tiny frames.
"""

import argparse
import os
import shlex
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from speed import CommandRun, measure_command

from isomer.media import SegmentedFrame
from isomer.objects.regions.video_tracker import track_objects

_ISOMER = [sys.executable, "-m", "isomer"]
_CLIP = Path(__file__).parents[1] / "examples/clip.mp4"
_FFMPEG = ["ffmpeg", "-v", "error"]
_SIX_MINUTES = 6 * 60 * 24  # frames


class Growth(NamedTuple):
    """A command whose input grows tenfold.

    Attributes:
        small: Description of the small input.
        large: Description of the large input.
        command: Creates the small or the large input in a folder, and returns the command to measure.
    """

    small: str
    large: str
    command: Callable[[Path, bool], list[str]]


def make_video(folder: Path, frames: int, size: str = "854:480") -> Path:
    """Return a video that repeats the example."""
    scaled, video = folder / "scaled.mp4", folder / "video.mp4"
    measure_command([*_FFMPEG, "-i", str(_CLIP), "-vf", f"scale={size}", "-bf", "0", str(scaled)])
    repeat = ["-stream_loop", "-1", "-i", str(scaled), "-c", "copy", "-frames", str(frames)]
    measure_command([*_FFMPEG, *repeat, str(video)])
    return video


def chain_commands(commands: list[list[str]]) -> list[str]:
    """Return one command that runs `isomer` with each list of arguments in turn."""
    return ["sh", "-c", " && ".join(shlex.join([*_ISOMER, *command, "-q"]) for command in commands)]


def segment_length(folder: Path, large: bool) -> list[str]:
    """Segment a video, with object IDs."""
    video = make_video(folder, 10_000 if large else 1000)
    return [*_ISOMER, "segment", str(video), "--objects", "-q", "-o", str(folder / "out.mp4")]


def segment_best(folder: Path, large: bool) -> list[str]:
    """Segment a video with the best quality."""
    video = make_video(folder, 1000 if large else 100)
    return [*_ISOMER, "segment", str(video), "--quality", "best", "-q", "-o", str(folder / "out.mp4")]


def segment_twice(folder: Path, large: bool) -> list[str]:
    """Write two outputs with the quality fast; the second uses the masks and edges that the first has stored."""
    video = make_video(folder, 1440 if large else 144, "128:72")
    command = ["segment", str(video), "--quality", "fast", "--size", "96", "--detail", "0", "--background"]
    return chain_commands([[*command, color, "-o", str(folder / f"{color}.mp4")] for color in ("green", "red")])


def segment_pixels(folder: Path, large: bool) -> list[str]:
    """Segment a video of a larger frame size."""
    video = make_video(folder, 48, "3840:2160" if large else "1214:682")
    return [*_ISOMER, "segment", str(video), "-q", "-o", str(folder / "out.mp4")]


def track_many(folder: Path, large: bool) -> list[str]:
    """Track objects by their masks."""
    return [sys.executable, __file__, "--track", str(100 if large else 10)]


def correct_project(folder: Path, large: bool) -> list[str]:
    """Create a project, correct it once in six minutes and write its overlay. Small frames keep this short."""
    frames = 10 * _SIX_MINUTES if large else _SIX_MINUTES
    video, project = make_video(folder, frames, "128:72"), str(folder / "video.isomer.json")
    commands = [
        ["objects", str(video), "--size", "96", "--detail", "0", "-o", project],
        *(["correct", project, "--remove", f"0.5,0.5@{frame}"] for frame in range(1000, frames, _SIX_MINUTES)),
        ["segment", project, "-o", str(folder / "out.mp4")],
    ]
    return chain_commands(commands)


def evaluate_dataset(folder: Path, large: bool) -> list[str]:
    """Evaluate the predictions for a dataset."""
    for name, offset in (("truth", 0), ("predictions", 8)):
        mask = np.zeros((240, 427), np.uint8)
        mask[60:180, 120 + offset : 300] = 255
        data = cv2.imencode(".png", mask)[1].tobytes()
        for sequence in range(1000 if large else 100):
            images = folder / name / f"{sequence:04d}"
            images.mkdir(parents=True)
            for frame in range(20):
                (images / f"{frame:05d}.png").write_bytes(data)
    return [*_ISOMER, "evaluate", "zvos", str(folder / "predictions"), str(folder / "truth"), "--summary", "-q"]


ROWS = {
    "length": Growth("1,000 frames", "10,000 frames", segment_length),
    "best": Growth("100 frames, best quality", "1,000 frames", segment_best),
    "stored": Growth("144 frames, two outputs", "1,440 frames", segment_twice),
    "pixels": Growth("1214x682", "3840x2160", segment_pixels),
    "objects": Growth("10 objects", "100 objects", track_many),
    "project": Growth("project of 6 minutes", "one hour", correct_project),
    "dataset": Growth("evaluation of 100 sequences", "1,000 sequences", evaluate_dataset),
}


def draw_frames(count: int) -> Iterator[SegmentedFrame]:
    """Yield frames with a number of colored boxes that move to and fro."""
    colors = np.random.default_rng(0).integers(0, 256, (count, 3))
    for index in range(48):
        image, mask = np.full((480, 854, 3), 128, np.uint8), np.zeros((480, 854), np.float32)
        for box, color in enumerate(colors):
            top, left = 10 + 47 * (box // 10), 20 + 83 * (box % 10) + round(10 * np.sin(index / 6 + box))
            area = np.s_[top : top + 30, left : left + 50]
            image[area], mask[area] = color, 1
        yield SegmentedFrame(index, image, index / 24, f"{index:05d}", probability=mask)


def count_open_files() -> int:
    """Return the number of files that all descendants of this process have open."""
    family, count = {os.getpid()}, 0
    for process in sorted(int(folder.name) for folder in Path("/proc").glob("[0-9]*")):
        with suppress(OSError):  # it has just ended
            if int(Path(f"/proc/{process}/stat").read_bytes().rpartition(b")")[2].split()[1]) in family:  # its parent
                family.add(process)
                count += len(list(Path(f"/proc/{process}/fd").iterdir()))
    return count


def measure(command: list[str]) -> tuple[CommandRun, int]:
    """Run a command, and return its time and memory with the largest number of open files."""
    with ThreadPoolExecutor(1) as executor:
        run, files = executor.submit(measure_command, ["env", "ISOMER_REUSE=1", *command]), 0
        while wait([run], timeout=1).not_done:
            files = max(files, count_open_files())
        return run.result(), files


def main() -> None:
    """Print a row for each input that grows."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", nargs="+", choices=tuple(ROWS), default=list(ROWS), help="what grows")
    parser.add_argument("--track", type=int, help=argparse.SUPPRESS)  # the command of `track_many`
    arguments = parser.parse_args()
    if arguments.track:
        frames = list(draw_frames(arguments.track))
        ids = {
            int(value)
            for frame in track_objects(frames)
            if frame.labels is not None
            for value in np.unique(frame.labels)
        }
        assert len(ids) == arguments.track + 1, f"{len(ids) - 1} objects"
        return
    table = ["| from | to | processor seconds | times | peak MB | open files |", "|" + " --- |" * 6]
    for name in arguments.only:
        row = ROWS[name]
        runs = []
        for large in (False, True):
            with tempfile.TemporaryDirectory() as folder:
                runs.append(measure(row.command(Path(folder), large)))
        (first, first_files), (last, last_files) = runs
        time = f"{first.cpu_seconds:.0f} to {last.cpu_seconds:.0f} | {last.cpu_seconds / first.cpu_seconds:.1f}"
        memory = f"{first.peak_mb:.0f} to {last.peak_mb:.0f}"
        table.append(f"| {row.small} | {row.large} | {time} | {memory} | {first_files} to {last_files} |")
    print("\n".join(table))  # after what the commands print


if __name__ == "__main__":
    main()
