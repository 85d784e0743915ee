"""Predict the wall time of `isomer segment` on 1, 2, 4, 8 and 16 cores, from a run on this machine.

    python benchmarks/cores.py VIDEO [--check] [-o NAME] [OPTIONS OF isomer segment]

It records the tasks of one run with their processor times and their dependencies (`cores_recorder.py`), and simulates
the pipeline's threads, queues and workers with them (`cores_simulator.py`). It needs Linux, `pip install py-spy`, and
an idle machine with two cores or more. The model assumes:

* Each core is as fast as one core here, however many are busy. Laptops lower their clock, share caches and memory, and
  count slow cores and hyperthreads as cores. So expect them to gain less.
* A network follows Amdahl's law, with the parallel fraction that it has on the cores of this machine.
* One thread at a time holds Python's global lock, and passing it on is free. py-spy samples how long each thread holds
  it, and that time is spread evenly over the thread's tasks outside the networks.
* If the tasks need more cores than there are, all slow down alike.
* The start, and each call of OpenCV or NumPy, uses one core.
* The encoder's threads take one frame each, and all frames cost the same. The decoder's threads count as the encoder's.
"""

from __future__ import annotations

import argparse
import os
import pickle
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

import cores_recorder
from cores_recorder import MAIN, WORKERS, Recording, group_of
from cores_simulator import Prediction, Task, simulate
from speed import ISOMER, measure_command

from isomer.errors import InputError
from isomer.runtime.machine import usable_cores

CORES = (1, 2, 4, 8, 16)
_CHECKED_CORES, _CHECK_RUNS = (1, 2), 3  # the fastest run counts, because the first may compile networks
_SAMPLE_RATE = 100  # samples of the lock per second
_FULL = 0.9  # fraction of the wall time from which on the cores are the limit: their threads then wait for them


def record(arguments: Sequence[str], folder: Path) -> Recording:
    """Return the tasks of a command of `isomer`, with their times under the lock."""
    tasks, samples = folder / "tasks.pickle", folder / "samples.txt"
    spy = ["py-spy", "record", "--gil", "--nolineno", "--format=raw", f"--rate={_SAMPLE_RATE}", f"--output={samples}"]
    for _ in range(2):  # the first run may compile networks
        tasks.unlink(missing_ok=True)
        command = [*spy, "--", sys.executable, cores_recorder.__file__, str(tasks), *arguments]
        subprocess.run(command, stdout=subprocess.DEVNULL, check=False)  # py-spy does not pass on the exit code
        if not tasks.exists():
            sys.exit("the recording failed")
        recording = Recording(**pickle.loads(tasks.read_bytes()))
        if recording.exit_code:  # the command has said why
            sys.exit(recording.exit_code)
        if not recording.has_compiled:
            break
    else:
        raise InputError("the cache: did not keep the compiled networks; check it with isomer doctor, and run again")
    if not recording.networks:
        raise InputError("--backend: only OpenVINO can be recorded; leave it out")
    counts = count_samples(samples.read_text().splitlines())
    add_lock_times(recording, {group: count / _SAMPLE_RATE * recording.load for group, count in counts.items()})
    return recording


def count_samples(lines: Iterable[str]) -> Counter[str]:
    """Return the number of py-spy's samples by group of threads; a line has a stack and its count."""
    counts = Counter[str]()
    for line in lines:
        stack, _, count = line.rpartition(" ")
        if stack.endswith("cores_recorder.py)"):  # a usual run does not have this work
            continue
        if threads := re.findall(r"\(\[([\w ]+)\]\)", stack):
            counts[threads[-1]] += int(count)
        elif "write_outputs " in stack and "_find_and_load " not in stack:  # not the start, when nothing else runs
            counts[MAIN] += int(count)
    return counts


def add_lock_times(recording: Recording, lock_seconds: Mapping[str, float]) -> None:
    """Spread the seconds under the lock of each group of threads over its tasks, except the start and the networks."""
    calls = {call for calls in recording.networks.values() for call in calls}
    for group, seconds in lock_seconds.items():
        tasks = {
            (thread, position): step
            for thread, steps in recording.threads.items()
            if group_of(thread) == group
            for position, step in enumerate(steps)
            if isinstance(step, Task) and step.stage != "start" and (thread, position) not in calls
        }
        locked = min(seconds / sum(task.seconds for task in tasks.values()), 1)
        for (thread, position), task in tasks.items():
            recording.threads[thread][position] = task._replace(locked=locked)


def predict(recording: Recording, cores: int) -> Prediction:
    """Simulate a recorded run on a number of cores."""
    pools = {semaphore: min(cores, workers) for semaphore, workers in recording.pools.items()}
    return simulate(recording.threads, recording.semaphores | pools, cores)


def find_limit(recording: Recording, prediction: Prediction, cores: int) -> tuple[str, float]:
    """Return what is busy for the largest fraction of the wall time, and that fraction. A thread is its main stage."""
    if (load := sum(task.seconds for task in _list_tasks(recording)) / cores / prediction.seconds) >= _FULL:
        return "the cores", load
    busy = Counter({"the global lock": prediction.lock_seconds})
    for thread, seconds in prediction.busy_seconds.items():
        if group_of(thread) == WORKERS:
            busy["the workers"] += seconds / min(cores, *recording.pools.values())
        else:
            [(stage, _)] = _sum_by_stage(_list_tasks(recording, thread)).most_common(1)
            busy[stage] = max(busy[stage], seconds)
    [(name, seconds)] = busy.most_common(1)
    return name, seconds / prediction.seconds


def measure_wall_time(arguments: Sequence[str], cores: int) -> float:
    """Return the wall time of a command of `isomer` on some of the cores of this machine."""
    numbers = ",".join(map(str, sorted(os.sched_getaffinity(0))[:cores]))
    return min(measure_command(["taskset", "-c", numbers, *ISOMER, *arguments]).seconds for _ in range(_CHECK_RUNS))


def print_stages(recording: Recording) -> None:
    """Print the recorded times of each stage."""
    tasks = _list_tasks(recording)
    print("| stage | processor s | under the lock | in parallel parts of networks |\n|" + " --- |" * 4)
    rows = {stage: [task for task in tasks if task.stage == stage] for stage, _ in _sum_by_stage(tasks).most_common()}
    for name, row in (rows | {"**all**": tasks}).items():
        seconds = sum(task.seconds for task in row)
        locked = sum(task.seconds * task.locked for task in row)
        parallel = sum(task.seconds * task.parallel for task in row)
        print(f"| {name} | {seconds:.2f} | {locked:.2f} | {parallel:.2f} |")


def print_predictions(recording: Recording, measured: Mapping[int, float]) -> None:
    """Print the prediction for each number of cores, beside the measured seconds."""
    predictions = {cores: predict(recording, cores) for cores in CORES}
    print("\n| cores | predicted s | measured s | times as fast as one | limit | its load |\n|" + " --- |" * 6)
    for cores, prediction in predictions.items():
        limit, load = find_limit(recording, prediction, cores)
        check, gain = f"{measured[cores]:.1f}" if cores in measured else "", predictions[1].seconds / prediction.seconds
        print(f"| {cores} | {prediction.seconds:.1f} | {check} | {gain:.2f} | {limit} | {100 * load:.0f} % |")


def _list_tasks(recording: Recording, thread: str | None = None) -> list[Task]:
    programs = [recording.threads[thread]] if thread else recording.threads.values()
    return [step for steps in programs for step in steps if isinstance(step, Task)]


def _sum_by_stage(tasks: Iterable[Task]) -> Counter[str]:
    seconds = Counter[str]()
    for task in tasks:
        seconds[task.stage] += task.seconds
    return seconds


def main(argv: Sequence[str] | None = None) -> int:
    """Print the tables and return the exit code."""
    formatter = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=formatter, allow_abbrev=False)
    parser.add_argument("video", type=Path, help="video to segment")
    parser.add_argument("--check", action="store_true", help="also measure one and two cores, with three runs each")
    parser.add_argument("-o", dest="out", type=Path, default="out.mp4", metavar="NAME", help="temporary output's name")
    arguments, options = parser.parse_known_args(argv)
    try:
        if not arguments.video.exists():
            raise InputError(f"{arguments.video}: not found; check the path")
        if sys.platform != "linux" or usable_cores() < 2:
            raise InputError("this machine: cannot measure parallel fractions; use Linux with two cores or more")
        if not shutil.which("py-spy"):
            raise InputError("py-spy: not found; install it with pip install py-spy")
        with tempfile.TemporaryDirectory() as folder:
            output = Path(folder, arguments.out.name)
            command = ["segment", str(arguments.video), "-q", "--overwrite", "-o", str(output), *options]
            recording = record(command, Path(folder))
            measured = {cores: measure_wall_time(command, cores) for cores in _CHECKED_CORES if arguments.check}
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    print_stages(recording)
    print_predictions(recording, measured)
    return 0


if __name__ == "__main__":
    sys.exit(main())
