"""Processor time and memory of commands when their input grows tenfold.

    python benchmarks/growth.py [--only pixels objects]

Each row runs a command on a small and on a large input, both made here. The ratio of their processor times holds on a
busy machine too. `length` and `project` take about a quarter of an hour each.
"""

from __future__ import annotations

import argparse
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from speed import measure_command

from isomer.media import SegmentedFrame
from isomer.objects.regions.video_tracker import track_objects
from isomer.synthetic.car_scene import draw_scene
from isomer.synthetic.clip import SceneSource, write_clip

_ISOMER = [sys.executable, "-m", "isomer"]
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
    """Return a video that repeats a rendered clip."""
    clip, scaled, video = folder / "clip.mp4", folder / "scaled.mp4", folder / "video.mp4"
    write_clip(SceneSource(draw_scene(np.random.default_rng(0)), min(frames, 144)), clip)
    subprocess.run([*_FFMPEG, "-i", str(clip), "-vf", f"scale={size}", "-bf", "0", str(scaled)], check=True)
    repeat = ["-stream_loop", "-1", "-i", str(scaled), "-c", "copy", "-frames", str(frames)]
    subprocess.run([*_FFMPEG, *repeat, str(video)], check=True)
    return video


def segment_length(folder: Path, large: bool) -> list[str]:
    """Segment a video, with object IDs."""
    video = make_video(folder, 10_000 if large else 1000)
    return [*_ISOMER, "segment", str(video), "--objects", "-q", "-o", str(folder / "out.mp4")]


def segment_best(folder: Path, large: bool) -> list[str]:
    """Segment a video with the best quality."""
    video = make_video(folder, 1000 if large else 100)
    return [*_ISOMER, "segment", str(video), "--quality", "best", "-q", "-o", str(folder / "out.mp4")]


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
    return ["sh", "-c", " && ".join(shlex.join([*_ISOMER, *command, "-q"]) for command in commands)]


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
    table = ["| from | to | times the processor time | peak MB |", "| --- | --- | --- | --- |"]
    for name in arguments.only:
        row = ROWS[name]
        runs = []
        for large in (False, True):
            with tempfile.TemporaryDirectory() as folder:
                runs.append(measure_command(row.command(Path(folder), large)))
        ratio = runs[1].cpu_seconds / runs[0].cpu_seconds
        memory = " to ".join(f"{run.peak_mb:.0f}" for run in runs)
        table.append(f"| {row.small} | {row.large} | {ratio:.1f} | {memory} |")
    print("\n".join(table))  # after what the commands print


if __name__ == "__main__":
    main()
