"""The table `labels.tsv`, in which `isomer.recipes.label_clips` lists what became of each file."""

from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from isomer.errors import InputError
from isomer.system.files import atomic_path

_NAME = "labels.tsv"


class LabelRow(NamedTuple):
    """A line of the table, which begins with its number."""

    name: str  # of the file, without its suffix
    verdict: str  # `kept`, or why the file has no mask
    things: Sequence[str]  # names of what the mask shows, the most important first


def read_label_table(folder: Path) -> list[LabelRow]:
    """Return the rows of a folder's table; none if it has no table."""
    path = folder / _NAME
    lines = [line.split("\t") for line in path.read_text("utf-8", "replace").splitlines()] if path.exists() else []
    if any(len(line) != 4 for line in lines):
        raise InputError(f"{path}: not a table of labels; remove it, or give another folder")
    return [LabelRow(name, verdict, things.split(",") if things else []) for _, name, verdict, things in lines]


def write_label_table(folder: Path, rows: Sequence[LabelRow]) -> None:
    """Write the table of a folder, atomically."""
    lines = (f"{number}\t{row.name}\t{row.verdict}\t{','.join(row.things)}\n" for number, row in enumerate(rows))
    with atomic_path(folder / _NAME) as temporary:
        temporary.write_text("".join(lines), "utf-8", "replace")
