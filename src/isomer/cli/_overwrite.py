"""No file is replaced unnoticed: a terminal gets a question or a free name, and a script gets a last line."""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path

from isomer.cli._arguments import print_next_step
from isomer.errors import InputError, printable


def add_overwrite_argument(
    parser: argparse.ArgumentParser | argparse._ArgumentGroup, is_advanced: bool = False
) -> None:
    """Add --overwrite, for `confirm_overwrite`; if it `is_advanced`, only --help-all lists it."""
    action = parser.add_argument("--overwrite", action="store_true", help="replace existing files, whoever wrote them")
    action.is_advanced = is_advanced  # type: ignore[attr-defined]


def print_replaced(arguments: argparse.Namespace, paths: Sequence[Path]) -> None:
    """Name the outputs that have replaced earlier ones, as the last line of a command."""
    if paths:
        print(end="", flush=True)  # so that it is last in a log of both streams too
        print_next_step(arguments, f"replaced the earlier {', '.join(map(str, paths))}")


def confirm_overwrite(arguments: argparse.Namespace, *outputs: Path | None, formats: Sequence[str] = ()) -> bool | None:
    """Ask on a terminal whether to replace files of the user, and return `overwrite` for `isomer.media.output_paths`.

    Args:
        arguments: Parsed command line.
        outputs: Outputs that the user has named; None for one with a default name, such as clip_overlay.mp4, which
            needs no question.
        formats: Names of the output formats, where the outputs have some.
    """
    if arguments.overwrite:
        return True
    if not (sys.stdin and sys.stdin.isatty() and sys.stderr and sys.stderr.isatty()):
        return None
    is_confirmed = False
    for output in filter(None, outputs):
        if question := _find_question(output, formats):
            print(printable(f"isomer: {output}: {question} [y/N] "), end="", file=sys.stderr, flush=True)
            if sys.stdin.readline().strip().lower() not in ("y", "yes"):
                raise InputError(f"{output}: exists and was not replaced; use another name, or --overwrite")
            is_confirmed = True
    return is_confirmed


def _find_question(output: Path, formats: Sequence[str]) -> str:
    """Return what to ask about an output, or nothing if it replaces no file of the user."""
    from isomer.media import OUTPUT_FORMATS
    from isomer.media.writing.own_files import find_other_file
    from isomer.storage.project import has_corrections, is_project

    if is_project(output) and has_corrections(output):  # a yes would not erase them; only --overwrite does
        return ""
    if output.is_file():
        return "exists; replace it?"
    if not output.is_dir() or len(formats) != 1 or not OUTPUT_FORMATS[formats[0]].is_folder:
        return ""
    images = sorted(file for file in output.iterdir() if file.suffix in (".exr", ".png", ".tiff"))
    other = next((image.name for image in images if find_other_file(image)), None)
    return f"contains other images, such as {other}; replace those of the same names?" if other else ""
