"""The names, arguments, flags and routes that the manual of version 0.8.0 shows, which `manual_0_8_0.txt` lists."""

import argparse
import inspect
import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

from isomer.cli.main import build_parser
from isomer.errors import MissingPackageError
from isomer.options import VideoOptions

LINES = Path(__file__).with_name("manual_0_8_0.txt").read_text(encoding="utf-8").splitlines()
NAMES = [line for line in LINES if line.startswith("isomer.")]
COMMANDS = [line.removeprefix("isomer ") for line in LINES if line.startswith("isomer ")]
ROUTES = [line for line in LINES if re.match("[A-Z]+ /", line)]

REMOVED: set[str] = set()
"""Arguments and flags that are gone; the changelog has an upgrade step for each."""


def is_removed(name: str) -> bool:
    """Whether a dotted name ends with one of `REMOVED`."""
    return name.endswith(tuple(f".{removed}" for removed in REMOVED))


def list_arguments(name: str, text: str) -> list[str]:
    return [argument for argument in re.findall(r"\w+", text) if not is_removed(f"{name}.{argument}")]


def find(name: str) -> object:
    """Return what a name stands for, or None for an attribute that only the instances of its class have."""
    try:
        return resolve_name(name)
    except AttributeError:
        parent, _, attribute = name.rpartition(".")
        owner = resolve_name(parent)
        assert isinstance(owner, type), f"{parent} lacks {attribute}"
        is_declared = any(attribute in inspect.get_annotations(base) for base in owner.__mro__)
        assert is_declared or f"self.{attribute}" in inspect.getsource(owner), f"{parent} lacks {attribute}"
        return None


@pytest.mark.parametrize(
    "line", [line for line in NAMES if not is_removed(line)], ids=lambda line: line.partition("(")[0]
)
def test_a_name_exists_and_takes_its_arguments(line: str) -> None:
    name, has_signature, signature = line.removesuffix(")").partition("(")
    try:
        target = find(name)
    except (ModuleNotFoundError, MissingPackageError) as error:
        if str(getattr(error, "name", "")).startswith("isomer"):
            raise
        pytest.skip(f"needs an extra: {error}")
    if not has_signature:
        return
    positional, _, keywords = (list_arguments(name, part) for part in signature.partition("*"))
    parameters = [parameter for parameter in inspect.signature(target).parameters.values() if parameter.name != "self"]
    by_position = [parameter.name for parameter in parameters if parameter.kind is parameter.POSITIONAL_OR_KEYWORD]
    assert by_position[: len(positional)] == positional
    assert set(keywords) <= {parameter.name for parameter in parameters}
    required = {parameter.name for parameter in parameters if parameter.default is parameter.empty}
    assert required <= {*positional, *keywords}, "a new argument needs a default"


@pytest.fixture(scope="module")
def parsers() -> dict[str, argparse.ArgumentParser]:
    [commands] = (action for action in build_parser()._actions if isinstance(action, argparse._SubParsersAction))
    return commands.choices


@pytest.mark.parametrize("line", COMMANDS, ids=lambda line: line.split()[0])
def test_a_command_has_its_flags(line: str, parsers: dict[str, argparse.ArgumentParser]) -> None:
    command, *flags = line.split()
    assert set(flags) - REMOVED - parsers[command]._option_string_actions.keys() == set()


def test_the_server_has_its_routes_with_their_query_parameters(tmp_path: Path) -> None:
    pytest.importorskip("fastapi", reason="needs the extra serve")
    from isomer.serve.app import create_app
    from isomer.serve.job_queue import JobQueue
    from isomer.serve.options import Limits

    queue = JobQueue(tmp_path, Limits(), VideoOptions())
    paths = create_app(queue, lists_jobs=True).openapi()["paths"]
    queue.store.close()
    served = set()
    for path, operations in paths.items():
        for method, operation in operations.items():
            route = method.upper(), re.sub(r"{\w+}", "{}", path)
            served |= {route, *((*route, parameter["name"]) for parameter in operation.get("parameters", ()))}
    shown = set()
    for method, path, *names in map(str.split, ROUTES):
        shown |= {(method, path), *((method, path, name) for name in names)}
    assert shown - served == set()
