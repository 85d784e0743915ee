"""Tries that vary the environment of a command: streams, file names, signals, limits, cores and input length."""

import os
import resource
import signal
import subprocess
from collections.abc import Callable
from itertools import product
from pathlib import Path

import numpy as np
from command_specs import COMMANDS, NETWORK, CommandSpec
from samples import draw_frames, write_video
from trial import CommandResult, Outcome, Verdict, find_fault, judge, run

_LONG = 10_000
_KIB = 2**10


def _closed(*descriptors: int) -> Callable[[], None]:
    return lambda: [os.close(descriptor) for descriptor in descriptors] and None


def _full() -> None:
    os.dup2(os.open("/dev/full", os.O_WRONLY), 1)


def _environment(**variables: str) -> Callable[[], None]:
    return lambda: os.environ.update(variables)


STREAMS = {
    "no stdin": _closed(0),
    "no stdout": _closed(1),
    "no stderr": _closed(2),
    "no streams": _closed(0, 1, 2),
    "full stdout": _full,
    "ascii": _environment(PYTHONIOENCODING="ascii"),
    "C": _environment(LC_ALL="C", PYTHONCOERCECLOCALE="0", PYTHONUTF8="0"),
}
NAMES = {
    "no UTF-8": b"cl\xffi\xe9p",
    "252 bytes": b"x" * 248,
    "longest": b"x" * 255,
    "blanks": b" a  b ",
    "a line break": b"a\nb",
    "a pattern": b"%05d*[a]?",
    "an option": b"./-o",
    "a protocol": b"concat:a|b",
    "quotes": b"'\"\\$HOME`",
    "of a script": "\u0645\u0642\u0637\u0639-\u7247".encode(),
}
LIMITS: dict[str, tuple[int, int]] = {
    "small files": (resource.RLIMIT_FSIZE, 8 * _KIB),
    "few files": (resource.RLIMIT_NOFILE, 40),
    "little memory": (resource.RLIMIT_AS, 600 * _KIB**2),
}
SIGNALS = ("SIGKILL", "SIGTERM", "SIGHUP", "SIGINT")

STREAM_CASES = list(product(COMMANDS, STREAMS))
NAME_CASES = [  # a training's output is a value of YAML
    (command_name, name)
    for command_name, name in product(COMMANDS, NAMES)
    if COMMANDS[command_name].writes and command_name != "train"
]
SIGNAL_CASES = [
    (command_name, name, is_group)
    for command_name, name, is_group in product(COMMANDS, SIGNALS, (False, True))
    if COMMANDS[command_name].writes and command_name != "live"  # which gives other frames each time
]
LIMIT_CASES = [
    (command_name, limit)
    for command_name, limit in product(COMMANDS, (*LIMITS, "full disk"))
    if COMMANDS[command_name].writes
]
CORE_CASES = [("segment",), ("segment video",), ("predict",), ("batch",), ("prepare jobs",), ("convert json",)]
LENGTH_CASES = [("masks", "zip"), ("overlay",), ("coco", "youtube-vis", "polygons"), ("gif", "webp"), ("convert",)]


def streams(folder: Path, samples: Path, random: np.random.Generator, command_name: str, stream_case: str) -> Verdict:
    """Run a command with closed, full or ASCII-only streams, on names that are not ASCII."""
    spec = COMMANDS[command_name]
    input_name = spec.supply(samples, folder, "\u7247-" + Path(spec.sample).name)
    out = f"\u7247-out{spec.suffix}"
    result = run(spec.command(input_name, out), folder, before=STREAMS[stream_case], is_fresh=True, seconds=300)
    outputs = [folder / out] if spec.writes else []
    if stream_case == "full stdout" and result.code == 2:  # the error shows only after the outputs are written
        outputs = []
    verdict = judge(
        result,
        folder,
        outputs,
        may_partly_fail=spec.may_partly_fail or command_name == "doctor",
        has_stderr=stream_case not in ("no stderr", "no streams"),
    )
    if verdict.outcome is Outcome.refused and stream_case != "full stdout":
        return Verdict(Outcome.wrong, verdict.message)
    return verdict


def names(folder: Path, samples: Path, random: np.random.Generator, command_name: str, name: str) -> Verdict:
    """Run a command on names that are odd; one that is too long may be refused."""
    spec = COMMANDS[command_name]
    suffix = Path(spec.sample).suffix
    max_bytes = 255 if name == "longest" else 252
    input_name, out = (
        os.fsdecode(NAMES[name][: max_bytes - len(end)] if len(NAMES[name]) > 99 else NAMES[name]) + end
        for end in (suffix, f"-{spec.suffix}")
    )
    spec.supply(samples, folder, input_name)
    command = spec.command(input_name, out)
    result = run(command, folder, is_fresh=True, seconds=300)
    verdict = judge(result, folder, [folder / out], may_partly_fail=spec.may_partly_fail)
    if verdict.outcome is Outcome.refused and "too long" not in verdict.message:
        return Verdict(Outcome.wrong, verdict.message)
    return verdict


def signals(
    folder: Path, samples: Path, random: np.random.Generator, command_name: str, name: str, is_group: bool
) -> Verdict:
    """Interrupt a command, run it again, and compare its outputs with those of an undisturbed run."""
    spec, signal_number = COMMANDS[command_name], getattr(signal, name)
    undisturbed, midway = folder / "whole", folder / "ended"
    for run_folder in (undisturbed, midway):
        run_folder.mkdir()
        input_name = spec.supply(samples, run_folder)
    out = f"out{spec.suffix}"
    command = spec.command(input_name, out)
    start = os.times().elapsed
    undisturbed_result = run(command, undisturbed, is_fresh=True, seconds=300)
    duration = os.times().elapsed - start
    if undisturbed_result.code != 0:
        return find_fault(undisturbed_result, undisturbed) or Verdict(Outcome.wrong, undisturbed_result.err)
    kill = (signal_number, float(random.uniform(0.2, 1)) * duration)
    result = run(command, midway, is_fresh=True, seconds=300, kill=kill, is_group=is_group)
    fault = _find_fault_after_signal(result, midway, signal_number)
    if fault is not None:
        return fault
    can_resume = command_name != "train" or (midway / out / "last.pt").exists()
    resumed_result = run([*command, *(spec.resume if can_resume else ())], midway, is_fresh=True, seconds=300)
    verdict = judge(resumed_result, midway, [midway / out])
    if verdict.outcome is not Outcome.right:
        # a training that is over is not done again
        was_finished = result.code == 0 and verdict.outcome is Outcome.refused
        return Verdict(Outcome.right) if was_finished else verdict
    differing = [name for name, data in _content(undisturbed / out) if data != dict(_content(midway / out)).get(name)]
    return Verdict(Outcome.wrong, f"{differing} differ") if differing else Verdict(Outcome.right)


def limits(folder: Path, samples: Path, random: np.random.Generator, command_name: str, limit: str) -> Verdict:
    """Run a command with a limit on file size, open files, memory or disk space."""
    spec = COMMANDS[command_name]
    input_name = spec.supply(samples, folder)
    out = f"place/out{spec.suffix}"
    (folder / "place").mkdir()
    if limit != "full disk":
        limit_kind, maximum = LIMITS[limit]

        def set_limit() -> None:
            os.environ["PYTHONDONTWRITEBYTECODE"] = "1"  # a limit on files would cut compiled modules short, for good
            resource.setrlimit(limit_kind, (maximum, maximum))

        result = run(spec.command(input_name, out), folder, before=set_limit, is_fresh=True)
        return _judge_limited(spec, result, folder, out)
    mount = ["mount", "-t", "tmpfs", "-o", "size=8k", "tmpfs", str(folder / "place")]
    if subprocess.run(mount, capture_output=True).returncode != 0:
        return Verdict(Outcome.refused, "this user may not mount a small disk")
    try:
        result = run(spec.command(input_name, out), folder, is_fresh=True)
        return _judge_limited(spec, result, folder, out)
    finally:
        subprocess.run(["umount", str(folder / "place")], check=True)


def _judge_limited(spec: CommandSpec, result: CommandResult, folder: Path, out: str) -> Verdict:
    outputs = [] if spec.keeps_finished and result.code == 2 else [folder / out]
    return judge(result, folder, outputs, may_partly_fail=spec.may_partly_fail)


def core(folder: Path, samples: Path, random: np.random.Generator, command_name: str) -> Verdict:
    """Run a command on one core, and compare with what it writes on all."""
    spec = COMMANDS[command_name]
    input_name = spec.supply(samples, folder)
    outs = [f"{stem}{spec.suffix}" for stem in ("all", "one")]
    first_core = min(os.sched_getaffinity(0))
    for out, before in zip(outs, (lambda: None, lambda: os.sched_setaffinity(0, {first_core})), strict=True):
        result = run(spec.command(input_name, out), folder, before=before, is_fresh=True, seconds=300)
        verdict = judge(result, folder, [folder / out])
        if verdict.outcome is not Outcome.right:
            return verdict
    is_same = _content(folder / outs[0]) == _content(folder / outs[1])
    return Verdict(Outcome.right if is_same else Outcome.wrong, "other results on one core")


def length(folder: Path, samples: Path, random: np.random.Generator, *format_names: str) -> Verdict:
    """Segment, or convert, a video of ten thousand frames."""
    write_video(folder / "long.mp4", [image for image, _ in draw_frames(20)] * (_LONG // 20))
    if format_names == ("convert",):
        command = ["convert", "long.mp4", "-o", "out"]
    else:
        command = ["segment", "long.mp4", "-o", "out/", "--format", *format_names, *NETWORK]
        (folder / "out").mkdir()
    result = run(command, folder, is_fresh=True, seconds=1800)
    return judge(result, folder, [folder / "out"])


def _find_fault_after_signal(result: CommandResult, folder: Path, signal_number: int) -> Verdict | None:
    if signal_number == signal.SIGKILL:  # no cleanup is possible; the next run removes the files
        return Verdict(Outcome.leftovers, f"processes {result.orphans}") if result.orphans else None
    if result.code not in (0, 128 + signal_number, -signal_number):
        return Verdict(Outcome.traceback, f"exit code {result.code}: {result.err[-2000:]}")
    return find_fault(result, folder)


def _content(path: Path) -> list[tuple[str, bytes]]:
    """Return name and bytes of the files at a path, without those that differ from run to run."""
    files = sorted(path.rglob("*")) if path.is_dir() else [path]
    timestamped_files = ("manifest.json", "log.jsonl", "last.pt")  # they contain times
    return [
        (str(file.relative_to(path)), file.read_bytes())
        for file in files
        if file.is_file() and file.name not in timestamped_files and not file.name.startswith("events.")
    ]
