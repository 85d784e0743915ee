"""Programs that follow the manual of version 0.8.0, each run as its author would, with the installed project."""

import os
import re
import signal
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = sorted(path for path in Path(__file__).with_name("programs").iterdir() if path.suffix in (".py", ".sh"))
TIMEOUT = 900  # seconds per program
PATH = os.pathsep.join((sysconfig.get_path("scripts"), str(Path(sys.executable).parent), os.environ["PATH"]))
MISSING_EXTRA = re.compile(r"[\w.]+: needs \w+; .*pip install .*|No module named '(?!isomer)[\w.]+'")

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(sys.platform == "win32", reason="the programs are for POSIX systems"),
]


class Run(NamedTuple):
    code: int
    output: str


def run_program(program: Path) -> Run:
    """Run a Python program in an empty folder, a script from the project's root; what they leave is deleted."""
    is_python = program.suffix == ".py"
    with (
        tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder,
        subprocess.Popen(
            [sys.executable if is_python else "bash", program],
            cwd=folder if is_python else ROOT,
            env={**os.environ, "PATH": PATH, "TMPDIR": folder},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            start_new_session=True,
        ) as process,
    ):
        try:
            output, _ = process.communicate(timeout=TIMEOUT)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)  # with the servers that it has started
            output = f"still running after {TIMEOUT} s"
    return Run(process.returncode, output)


@pytest.mark.parametrize("program", PROGRAMS, ids=lambda program: program.name)
def test_program_works(program: Path) -> None:
    code, output = run_program(program)
    if code == 0:
        return
    if missing := MISSING_EXTRA.search(output):
        pytest.skip(missing[0])
    *_, last_line = ["no output", *filter(str.strip, output.splitlines())]
    pytest.fail(f"{last_line}\n\n{output[-2000:]}", pytrace=False)
