"""Time and memory of cut-outs of HD video, in turn with other programs that do the same job or a part of it.

    python benchmarks/speed.py CLIP ... --photo PHOTO [--mediapipe PYTHON] [--only JOB ...] [--pairs 3] [--frames N]

The clips, videos or folders of JPEGs, are scaled up and joined, upright if the first one is; a short one plays to and
fro. Each run is a new process and includes its start. Values are medians over the pairs; ratios of processor time are
valid on a busy machine too, the others are not. The job `live` prints the line of `isomer live` instead.
"""

import argparse
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from typing import NamedTuple

from isomer.media import open_frames

ISOMER = (sys.executable, "-m", "isomer")
"""The command of this installation."""
os.environ["ISOMER_REUSE"] = "0"  # for all commands that are measured; a second run would only read the first's masks
_FFMPEG = "ffmpeg -v error -y"
PEERS = {
    "transcode": f"{_FFMPEG} -i {{video}} -c:v libx264 -preset superfast {{out}}.mp4",
    "MediaPipe": "{mediapipe} {script} {video} {photo} {out}.mp4",
    "VP9": f"{_FFMPEG} -i {{video}} -c:v libvpx-vp9 -pix_fmt yuva420p -deadline realtime -cpu-used 8 {{out}}.webm",
    "ProRes": f"{_FFMPEG} -i {{video}} -c:v prores_ks -q:v 1 -profile:v 4 -pix_fmt yuva444p10le {{out}}.mov",
}
"""Commands to compare with. The alpha that ffmpeg encodes is opaque."""


class Job(NamedTuple):
    """Arguments of `isomer segment`, the peer to compare with, the size of the frames and the quality preset."""

    arguments: str
    peer: str
    size: str = "1920x1080"
    quality: str = "default"


_OVER_PHOTO = "--background {photo} -o {out}.mp4"
JOBS = {
    "background": Job(_OVER_PHOTO, "MediaPipe"),
    "matte": Job(f"--edges matte {_OVER_PHOTO}", "MediaPipe"),
    "overlay": Job("-o {out}.mp4", "transcode"),
    "webm": Job("--format cutout -o {out}.webm", "VP9"),
    "prores": Job("--format prores -o {out}.mov", "ProRes"),
    "480p": Job("-o {out}.mp4", "transcode", "854x480"),
    "480p-fast": Job("-o {out}.mp4", "transcode", "854x480", "fast"),
    "live": Job(f"--format composite {_OVER_PHOTO}", "", "1280x720"),
    "fast": Job(_OVER_PHOTO, "MediaPipe", quality="fast"),
    "best": Job(_OVER_PHOTO, "MediaPipe", quality="best"),
    "4k": Job(_OVER_PHOTO, "transcode", "3840x2160"),
}
_compiled: set[str] = set()  # presets whose compiled networks are in the cache


class CommandRun(NamedTuple):
    """Time and memory of one run of a command."""

    seconds: float  # wall-clock time
    cpu_seconds: float  # processor time of all its threads and child processes
    peak_mb: float  # peak memory of its main process


def measure_command(command: list[str]) -> CommandRun:
    """Run a command and return its time and memory."""
    if not shutil.which(command[0]):
        print(f"{command[0]}: no such command; install it", file=sys.stderr)
        sys.exit(2)
    start = time.perf_counter()
    process = subprocess.Popen(command)
    _, status, usage = os.wait4(process.pid, 0)
    seconds = time.perf_counter() - start
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode == 2:  # bad input, which the command has reported
        sys.exit(2)
    if process.returncode:
        sys.exit(f"failed: {shlex.join(command)}")
    return CommandRun(seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def join_clips(clips: list[Path], frames: int, size: str, path: Path) -> None:
    """Write the first frames of the clips as one video of 30 frames per second, scaled and cropped to a size."""
    width, height = open_frames(clips[0]).size
    command, sides = _FFMPEG.split(), ":".join(size.split("x")[:: -1 if height > width else 1])
    for clip in clips:
        command += ["-pattern_type", "glob", "-i", f"{clip}/*.jpg"] if clip.is_dir() else ["-i", str(clip)]
    fit = f"scale={sides}:force_original_aspect_ratio=increase,crop={sides},setsar=1,format=yuv420p"
    graph = ""
    for index, clip in enumerate(clips):
        graph += f"[{index}:v]"
        if not clip.is_dir() and (count := open_frames(clip).count or frames) < frames:
            graph += f"split[to{index}],reverse[fro{index}];[to{index}][fro{index}]concat,loop=-1:{2 * count},"
        graph += f"trim=end_frame={frames},{fit}[v{index}];"
    graph += "".join(f"[v{index}]" for index in range(len(clips))) + f"concat={len(clips)},setpts=N/30/TB"
    measure_command([*command, "-filter_complex", graph, "-r", "30", "-an", "-preset", "superfast", str(path)])


def job_arguments(job: Job, paths: dict[str, object]) -> list[str]:
    """Return the arguments of `isomer` for a job; `paths` fills them in."""
    words = [word.format(**paths) for word in job.arguments.split()]
    return ["segment", str(paths["video"]), "-q", "--overwrite", *words, "--quality", job.quality]


def measure_job(job: Job, paths: dict[str, object], pairs: int) -> str:
    """Return the cells of a job's row; `paths` fills in the commands."""
    if not job.peer:
        command = [*ISOMER, "live", str(paths["video"]), "--overwrite", "--quality", job.quality]
        command += [word.format(**paths) for word in job.arguments.split()]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.partition("; wrote")[0]
    peer = "transcode" if job.peer == "MediaPipe" and not paths["mediapipe"] else job.peer
    ours, theirs = [*ISOMER, *job_arguments(job, paths)], [word.format(**paths) for word in PEERS[peer].split()]
    if job.quality not in _compiled:
        measure_command([*ours, "--end", "2"])
        _compiled.add(job.quality)
    if paths.get("second"):
        ours = ["env", "ISOMER_REUSE=1", *ours]
        measure_command(ours)
    runs = [(measure_command(ours), measure_command(theirs)) for _ in range(pairs)]
    run, other = (CommandRun(*map(median, zip(*side, strict=True))) for side in zip(*runs, strict=True))
    ratio = median(first.cpu_seconds / second.cpu_seconds for first, second in runs)
    wall_ratio = median(first.seconds / second.seconds for first, second in runs)
    frames = open_frames(str(paths["video"])).count or 0
    return (
        f"{frames} | {frames / run.seconds:.1f} | {run.cpu_seconds:.1f} | {run.cpu_seconds / run.seconds:.2f} | "
        f"{run.peak_mb:.0f} | {peer} | {other.cpu_seconds:.1f} | {other.peak_mb:.0f} | {ratio:.2f} | {wall_ratio:.2f}"
    )


def main() -> None:
    """Measure the jobs and print a row for each."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", type=Path, nargs="+", help="videos, or folders of JPEGs")
    parser.add_argument("--photo", type=Path, required=True, help="the new background")
    parser.add_argument("--mediapipe", metavar="PYTHON", help="Python that has MediaPipe (default: a transcode)")
    parser.add_argument("--only", nargs="+", choices=tuple(JOBS), default=list(JOBS), help="jobs to measure")
    parser.add_argument("--pairs", type=int, default=3, help="runs of each job and of its peer")
    parser.add_argument("--frames", type=int, default=288, help="frames of each video, most frames of a folder")
    parser.add_argument("--second", action="store_true", help="measure second outputs, which use the stored masks")
    arguments = parser.parse_args()
    ours, theirs = "frames | frames/s | processor s | cores | peak MB", "peer | processor s | peak MB"
    print(f"| job | {ours} | {theirs} | times the peer | in wall time |\n|" + " --- |" * 11)
    with tempfile.TemporaryDirectory() as folder:
        paths = vars(arguments) | {
            "out": Path(folder, "out"),
            "script": Path(__file__).with_name("mediapipe_composite.py"),
        }
        for name in arguments.only:
            video = Path(folder, f"{JOBS[name].size}.mp4")
            if not video.exists():
                join_clips(arguments.clips, arguments.frames, JOBS[name].size, video)
            print(f"| {name} | {measure_job(JOBS[name], paths | {'video': video}, arguments.pairs)} |", flush=True)


if __name__ == "__main__":
    main()
