"""Processor time of the jobs that users run, through the command, Python and the server.

    python benchmarks/jobs.py CLIP PRESENTER --photo PHOTO [--against OTHER/src] [--only JOB ...] [--pairs 3]

CLIP should be a few seconds of 720p. PRESENTER is scaled to HD, and plays to and fro. Each run is a new process and
includes its start; that of the server ends after the download. Values are medians, and each job first runs once
unmeasured, unless it is the first run after installing. With `--against`, another version runs in turn with this one.
"""

import argparse
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

import httpx2
import speed

_POLL_SECONDS = 0.5
_PROGRAM = "import sys, isomer; isomer.segment_video(sys.argv[1], sys.argv[2], background=sys.argv[3])"


class Inputs(NamedTuple):
    """The files of the jobs, and a folder for their outputs."""

    clip: Path
    presenter: Path
    photo: Path
    folder: Path


type Job = Callable[[list[str], Inputs], float]
"""Function from the command of a version's Python to the processor seconds of a job."""


def time_command(arguments: str, python: list[str], inputs: Inputs) -> float:
    words = [word.format(**inputs._asdict()) for word in arguments.split()]
    return speed.measure_command([*python, "-m", "isomer", "segment", "-q", "--overwrite", *words]).cpu_seconds


def time_first_run(python: list[str], inputs: Inputs) -> float:
    with tempfile.TemporaryDirectory() as cache:
        return JOBS["two-frames"](["env", f"XDG_CACHE_HOME={cache}", *python], inputs)


def time_program(python: list[str], inputs: Inputs) -> float:
    paths = inputs.clip, inputs.folder / "out.mp4", inputs.photo
    paths[1].unlink(missing_ok=True)
    return speed.measure_command([*python, "-c", _PROGRAM, *map(str, paths)]).cpu_seconds


def time_server(python: list[str], inputs: Inputs) -> float:
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    with tempfile.TemporaryDirectory() as data:
        command = [*python, "-m", "isomer", "serve", "-q", "--port", str(port), "--data", data]
        server = subprocess.Popen(command, stdout=subprocess.DEVNULL)
        try:
            with httpx2.Client(base_url=f"http://127.0.0.1:{port}", timeout=None, trust_env=False) as client:
                while server.poll() is None and not _is_ready(client):
                    time.sleep(_POLL_SECONDS)
                _download_composite(client, inputs)
        finally:
            server.send_signal(signal.SIGINT)
        _, server.returncode, usage = os.wait4(server.pid, 0)  # with the workers, for which the server has waited
    return usage.ru_utime + usage.ru_stime


def _is_ready(client: httpx2.Client) -> bool:
    with suppress(httpx2.ConnectError):
        return client.get("/health").is_success
    return False


def _download_composite(client: httpx2.Client, inputs: Inputs) -> None:
    with inputs.clip.open("rb") as video:
        job = "/v1/jobs/" + client.post("/v1/jobs", files={"video": video}).raise_for_status().json()["id"]
    while client.get(job).json()["state"] in ("queued", "running"):
        time.sleep(_POLL_SECONDS)
    client.get(f"{job}/results/composite", params={"background": "blur"}).raise_for_status()


_OVER_PHOTO = "--background {photo} -o {folder}/out.mp4"
JOBS: dict[str, Job] = {
    "first-run": time_first_run,
    "two-frames": partial(time_command, f"{{clip}} --end 2 {_OVER_PHOTO}"),
    "clip": partial(time_command, f"{{clip}} {_OVER_PHOTO}"),
    "python": time_program,
    "server": time_server,
    "hiding": partial(time_command, "{clip} --keep all --invert --background blur -o {folder}/out.mp4"),
    "sticker": partial(time_command, "{clip} --sticker-for whatsapp -o {folder}/out.webp"),
    "presenter": partial(time_command, f"{{presenter}} {_OVER_PHOTO}"),
    "presenter-fast": partial(time_command, f"{{presenter}} --quality fast {_OVER_PHOTO}"),
}


def main() -> None:
    """Measure the jobs and print a row for each."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clip", type=Path, help="a short video")
    parser.add_argument("presenter", type=Path, help="a video of a person who talks")
    parser.add_argument("--photo", type=Path, required=True, help="the new background")
    parser.add_argument("--against", type=Path, metavar="FOLDER", help="has the package of another version")
    parser.add_argument("--only", nargs="+", choices=tuple(JOBS), default=list(JOBS), help="jobs to measure")
    parser.add_argument("--pairs", type=int, default=3, help="runs of each job in each version")
    parser.add_argument("--frames", type=int, default=288, help="frames of the presenter")
    arguments = parser.parse_args()
    versions, columns = [[sys.executable]], ["job", "processor s"]
    if arguments.against:
        versions.append(["env", f"PYTHONPATH={arguments.against}", sys.executable])
        columns += ["the other version", "ratio"]
    print(f"| {' | '.join(columns)} |\n|" + " --- |" * len(columns))
    with tempfile.TemporaryDirectory() as folder:
        inputs = Inputs(arguments.clip, Path(folder, "presenter.mp4"), arguments.photo, Path(folder))
        if any(name.startswith("presenter") for name in arguments.only):
            speed.join_clips([arguments.presenter], arguments.frames, "1920x1080", inputs.presenter)
        for name in arguments.only:
            unmeasured = int(name != "first-run")
            runs = [[JOBS[name](python, inputs) for python in versions] for _ in range(unmeasured + arguments.pairs)]
            cells = [f"{median(seconds):.1f}" for seconds in zip(*runs[unmeasured:], strict=True)]
            if arguments.against:
                cells.append(f"{median(ours / theirs for ours, theirs in runs[unmeasured:]):.2f}")
            print(f"| {name} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
