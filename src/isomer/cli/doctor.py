"""Check the installation.

It lists versions, backends, codecs and GPUs. It compares the answer of every network, and the masks of three rendered
frames, with stored ones. Add its output to a bug report. The exit code is 1 if a check fails.
"""

import argparse
import json
import platform
import textwrap
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from isomer.cli.checks import CheckResult

_WIDTH = 100  # characters in a line of the report
_STATES = {"absent": "missing", "wrong": "failed"}  # printed states whose JSON values have other names


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("--json", action="store_true", help="print a JSON report with more details")


def run(arguments: argparse.Namespace) -> int:
    """Print the result of each check, or all of them as JSON."""
    import isomer
    from isomer.cli.checks import CheckState, run_checks
    from isomer.runtime.machine import processor

    system = {
        "isomer": isomer.__version__,
        "python": platform.python_version(),
        "system": platform.platform(),
        "processor": processor(),
    }
    if not arguments.json:
        versions = "isomer {isomer}, Python {python}, {system}, {processor}".format(**system)
        print(textwrap.fill(versions, _WIDTH, break_on_hyphens=False))
    results = []
    for result in run_checks():
        results.append(result)
        if not arguments.json:
            print(_format(result), flush=True)
    failed = [result.name for result in results if result.state is CheckState.wrong]
    if arguments.json:
        findings = {
            result.name: {
                "name": result.name,
                "state": result.state,
                "says": result.message,
                "details": result.details,
            }
            for result in results
        }
        print(json.dumps(system | {"wrong": failed, "findings": findings}, indent=2))
    else:
        print(f"{len(failed)} failed: {', '.join(failed)}" if failed else "nothing is wrong")
    return 1 if failed else 0


def _format(result: CheckResult) -> str:
    """Return the lines about a check, at most `_WIDTH` characters wide."""
    start = f"{_STATES.get(result.state.value, result.state.value):8}{result.name:10}"
    lines = textwrap.wrap(result.message, _WIDTH - len(start), break_on_hyphens=False)
    return start + f"\n{' ' * len(start)}".join(lines)
