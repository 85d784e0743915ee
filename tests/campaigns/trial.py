"""One try: run a command in its own process and folder, and judge how it ended."""

import contextlib
import os
import re
import resource
import signal
import sys
import time
import traceback
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from isomer.cli.main import main
from isomer.errors import InputError

type Command = Sequence[str | bytes] | Callable[[], object]

MAX_MEMORY = 1.5 * 2**30
_MAX_ADDRESS_SPACE = 10 * 2**30  # bytes; protects the machine, and libraries reserve far more than they use
_POLL_SECONDS = 0.005
_OTHER_LINES = re.compile(  # lines allowed before the error; slow tries print progress
    r"isomer: (warning: |the network runs in |[\w ,./:]+ \[\d+:\d\d)"
    "|libpng |Corrupt JPEG data|Premature end of JPEG|Invalid SOS|Unsupported marker"
)


class Outcome(Enum):
    """Outcome of a try; all but the first two are faults."""

    right = "right"
    refused = "refused"
    wrong = "wrong"
    traceback = "traceback"
    crash = "crash"
    hang = "hang"
    memory = "over memory"
    leftovers = "leftovers"


@dataclass(frozen=True)
class Verdict:
    """The outcome of a try, with a message that explains it."""

    outcome: Outcome
    message: str = ""


@dataclass(frozen=True)
class CommandResult:
    """How a command ended.

    Attributes:
        code: its exit code, or minus the signal that ended it.
        is_hung: whether it had to be killed because its time was over.
        out, err: what it wrote, as far as its streams were open.
        memory: its peak memory in bytes.
        orphans: processes that it left behind.
    """

    code: int
    is_hung: bool
    out: str
    err: str
    memory: int
    orphans: tuple[int, ...]


def run(
    command: Command,
    folder: Path,
    *,
    seconds: float = 90,
    before: Callable[[], object] = lambda: None,
    kill: tuple[signal.Signals, float] | None = None,
    is_group: bool = False,
    is_fresh: bool = False,
) -> CommandResult:
    """Run a command of `isomer` in a folder, as a session of its own.

    Args:
        command: its arguments, or a function to call instead, for which `is_fresh` has no effect.
        folder: where it runs; its temporary files go to `tmp` there.
        seconds: time after which the command counts as hung.
        before: is called in the process, as the last thing before the command.
        kill: a signal, and the seconds after which it is sent.
        is_group: send the signal to the whole process group, as a terminal does.
        is_fresh: start the interpreter anew; else the process is a fork of this one, which takes hundredths of a
            second.
    """
    (folder / "tmp").mkdir(exist_ok=True)
    streams = [folder / f"tmp.{name}" for name in ("out", "err")]
    pid = os.fork()
    if pid == 0:
        _become(command, folder, streams, before, is_fresh)
    start = time.monotonic()
    is_hung = False
    while True:
        finished_pid, status, usage = os.wait4(pid, os.WNOHANG)
        if finished_pid:
            break
        elapsed = time.monotonic() - start
        if kill is not None and elapsed >= kill[1]:
            (os.killpg if is_group else os.kill)(pid, kill[0])
            kill = None
        if elapsed > seconds:
            is_hung = True
            os.killpg(pid, signal.SIGKILL)
        time.sleep(_POLL_SECONDS)
    orphans = orphans_of(pid)
    for orphan in orphans:
        with contextlib.suppress(ProcessLookupError):
            os.kill(orphan, signal.SIGKILL)
    out, err = (stream.read_bytes().decode(errors="backslashreplace") for stream in streams)
    for stream in streams:
        stream.unlink()
    return CommandResult(os.waitstatus_to_exitcode(status), is_hung, out, err, 1024 * usage.ru_maxrss, orphans)


def judge(
    result: CommandResult,
    folder: Path,
    outputs: Sequence[Path] = (),
    *,
    may_partly_fail: bool = False,
    has_stderr: bool = True,
) -> Verdict:
    """Judge how a command ended by itself.

    Args:
        result: how the command ended.
        folder: where it ran.
        outputs: paths that must exist if it succeeded, and must not if it refused.
        may_partly_fail: whether exit code 1 is allowed, which means that some inputs failed.
        has_stderr: whether its standard error was open, so that it could print why it refused.
    """
    fault = find_fault(result, folder)
    if fault is not None:
        return fault
    missing = [path.name for path in outputs if not os.path.lexists(path)]
    has_written = result.code in (0, 3)  # the second after a damaged video
    if has_written or (result.code == 1 and may_partly_fail):
        return Verdict(Outcome.wrong, f"{missing} missing") if missing and has_written else Verdict(Outcome.right)
    if result.code != 2 or (has_stderr and not _is_one_line(result.err)):
        return Verdict(Outcome.traceback, f"exit code {result.code}: {result.err[-2000:]!r}")
    if outputs and len(missing) < len(outputs):
        return Verdict(Outcome.leftovers, f"refused, but not all of {[path.name for path in outputs]} are away")
    return Verdict(Outcome.refused, result.err)


def find_fault(result: CommandResult, folder: Path) -> Verdict | None:
    """Return the verdict on a hang, traceback, crash, too much memory or leftovers; None if there is no fault."""
    if result.is_hung:
        return Verdict(Outcome.hang, result.err[-500:])
    if "Traceback (most recent" in result.err:
        return Verdict(Outcome.traceback, result.err[-2000:])
    if result.code in (-signal.SIGSEGV, -signal.SIGABRT, -signal.SIGBUS, -signal.SIGFPE, -signal.SIGILL):
        return Verdict(Outcome.crash, f"{signal.Signals(-result.code).name}: {result.err[-500:]}")
    if result.memory > MAX_MEMORY:
        return Verdict(Outcome.memory, f"{result.memory / 2**30:.1f} GB: {result.err[-500:]}")
    leftover_files = leftovers(folder)
    if result.orphans or leftover_files:
        return Verdict(
            Outcome.leftovers,
            f"processes {result.orphans}, files {leftover_files[:5]}: {result.code} {result.err[-300:]}",
        )
    return None


def leftovers(folder: Path) -> list[str]:
    """Return hidden files and temporary ones, but for what Ray, PyTorch and ONNX Runtime keep there."""
    paths = {*folder.rglob(".*"), *(folder / "tmp").rglob("*")}
    names = sorted(str(path.relative_to(folder)) for path in paths)
    return [name for name in names if not name.startswith(("tmp/ray", "tmp/torchinductor_", "tmp/.ses"))]


def _become(
    command: Command,
    folder: Path,
    streams: Sequence[Path],
    before: Callable[[], object],
    is_fresh: bool,
) -> None:
    """Turn this process into the command; does not return."""
    code: object = 1
    try:
        os.setsid()
        os.chdir(folder)
        os.environ["TMPDIR"] = str(folder / "tmp")
        for descriptor, stream in enumerate(streams, start=1):
            os.dup2(os.open(stream, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), descriptor)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_AS, (_MAX_ADDRESS_SPACE, _MAX_ADDRESS_SPACE))
        before()
        if is_fresh and not callable(command):
            os.execve(sys.executable, [sys.executable, "-m", "isomer.cli.main", *command], os.environ)
        if callable(command):
            command()
            code = 0
        else:
            code = main([os.fsdecode(word) for word in command])
    except SystemExit as error:
        code = error.code
    except InputError as error:
        print(f"isomer: {error}", file=sys.stderr)
        code = 2
    except BaseException:
        traceback.print_exc()
    finally:
        for open_stream in (sys.stdout, sys.stderr):
            with contextlib.suppress(Exception):
                open_stream.flush()
        os._exit(code if isinstance(code, int) else 1)


def processes_of(session: int) -> tuple[int, ...]:
    """Return the processes of a session that run."""
    pids = []
    for entry in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            state, _, _, session_id = entry.read_text().rpartition(")")[2].split()[:4]
            if int(session_id) == session and state not in "ZX":
                pids.append(int(entry.parent.name))
    return tuple(pids)


def orphans_of(session: int, seconds: float = 5) -> tuple[int, ...]:
    """Return the processes of a session that still run after a while."""
    deadline = time.monotonic() + seconds
    while (pids := processes_of(session)) and time.monotonic() < deadline:
        time.sleep(0.1)
    return pids


def _is_one_line(stderr: str) -> bool:
    """Return whether stderr is one error line, apart from warnings, backend, progress and decoder messages."""
    *other_lines, last_line = stderr.splitlines() or [""]
    return last_line.startswith("isomer: ") and all(map(_OTHER_LINES.match, other_lines))
