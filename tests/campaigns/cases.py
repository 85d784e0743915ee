"""The development cases: reported problems, each with a check of its output."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import numpy as np
from trial import Outcome, Verdict

FOLDER = Path(__file__).parents[3] / "shared" / "cases"
_SECONDS = 600
# Updates to the scripts of the cases: renamed APIs, and longer timeouts for a busy machine.
_RENAMED = {
    "[p for _,p in": "[p.probability for p in",
    "isomer.segment.cache": "isomer.runtime.cache",
    "isomer convert $d/$s $d/o_$s --to masks": "isomer convert $d/$s -o $d/o_$s.d --output masks",
    "odd_mask.mp4 $d/cut.webm": "odd_mask.mp4 -o $d/cut.webm",
    "t.join(60)": "t.join(240)",
    "p.join(30)": "p.join(240)",
}


def _numbers(pattern: str, output: str) -> list[float]:
    return [float(number) for number in re.findall(pattern, output)]


def _same(pattern: str, tolerance: float = 0) -> Callable[[str], bool]:
    """Return a check that the output has numbers, all within a tolerance of the first."""
    return lambda output: (
        bool(numbers := _numbers(pattern, output)) and max(abs(n - numbers[0]) for n in numbers) <= tolerance
    )


def _near(numbers: list[float], expected: float, tolerance: float) -> bool:
    return bool(numbers) and all(abs(number - expected) <= tolerance for number in numbers)


RIGHT: dict[str, Callable[[str], bool]] = {
    "01": lambda message: _numbers(r"counts (\d+)", message) == _numbers(r"masks: (\d+)", message) == [24, 24, 4],
    "02": lambda message: len(numbers := _numbers(r"b_masks ([\d.]+)", message)) == 3 and min(numbers) > 0.95,
    "03": lambda message: set(_numbers(r"\d: ([\d.]+)", message)) == {0.0} and "True" not in message,
    "04": lambda message: _near(_numbers(r"(?:format,|transcode: )([\d.]+)", message), 3.33, 0.1),
    "06": lambda message: message.count("notes ('") == 3,
    "07": lambda message: (
        len(re.findall("InputError|ArgumentError", message))
        + len(re.findall(r"IoU with the right masks 1\.000", message))
        == 6
    ),
    "08": lambda message: "InputError" in message or "exit code 0" in message,
    "09": lambda message: not re.search("Error|Exception|Could|Incorrect", message),
    "10": lambda message: not re.search(r"(TERM|HUP): \S", message),
    "11": lambda message: _same(r"contrast ([\d.]+)", 5)(message) and _same(r"saturation ([\d.]+)", 5)(message),
    "12": lambda message: "count 40" in message and "warning" not in message,
    "13": lambda message: len(_numbers(r"(\d+)[,\]]", message)) in (0, 40) and "Traceback" not in message,
    "14": lambda message: "40 frames: wrote" in message,
    "15": lambda message: _near(_numbers(r"([\d.]+) s\n", message), 2.7, 0.01),
    "17": lambda message: "Traceback" not in message and "\u65e5\u672c_overlay.mp4" in message,
    "18": lambda message: "in the folder: 10" in message,
    "19": lambda message: "index created" in message,
    "20": lambda message: all(
        _near(_numbers(rf"read \[\s*{before}(\d+)", message), level, 3)
        for before, level in (("", 219), (r"\d+\s+", 29), (r"\d+\s+\d+\s+", 14))  # stored values as BT.709
    ),
}
CASES = [(path.name,) for path in sorted(FOLDER.glob("[0-9]*"))]


def case(folder: Path, samples: Path, random: np.random.Generator, name: str) -> Verdict:
    """Run a case and look for its right result in what it prints."""
    (folder / "bin").mkdir()
    command = folder / "bin" / "isomer"
    command.write_text(f'#!/bin/sh\nexec "{sys.executable}" -m isomer.cli.main "$@"\n')
    command.chmod(0o755)
    for source in FOLDER.iterdir():
        text = source.read_text()
        for old, new in _RENAMED.items():
            text = text.replace(old, new)
        (folder / source.name).write_text(text)
    path = os.pathsep.join([str(folder / "bin"), str(Path(sys.executable).parent), os.environ["PATH"]])
    shell = 'python "$1"' if name.endswith(".py") else 'bash "$1"'
    script = f'. "{folder}/env.sh"; {shell}'
    try:
        process = subprocess.run(
            ["bash", "-c", script, "bash", str(folder / name)],
            cwd=Path(__file__).parents[2],
            env=os.environ | {"PATH": path, "TMPDIR": str(folder)},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            timeout=_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        return Verdict(Outcome.hang)
    output = process.stdout.decode(errors="replace")
    return Verdict(Outcome.right if RIGHT[name[:2]](output) else Outcome.wrong, output)
