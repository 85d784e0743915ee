"""Numbered formats of the files that Isomer reads again later.

A file without a number has format 1. Increase a number only if earlier versions would misread the new files. The new
code must also read the earlier formats; add a sample to `tests/compat/stored`. docs/formats.md has a table of all
formats.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path

from isomer.errors import InputError, brief


@dataclass(frozen=True)
class StoredFormat:
    """Format of one kind of stored file."""

    name: str  # name of the kind, as in the documentation
    number: int  # format that this version writes, the highest that it reads
    key: str = "format"  # key of the number in the file

    @property
    def stamp(self) -> dict[str, int]:
        """Entry that states the number in a file."""
        return {self.key: self.number}

    def check(self, path: Path, content: Mapping[str, object], known: Collection[str] | None = None) -> int:
        """Return the format of a file; refuse one of a later version, which may also have keys that are not `known`."""
        number = content.get(self.key, 1)
        if type(number) is not int or number < 1:
            raise InputError(f'{path}: "{self.key}" must be 1 to {self.number}, not {brief(number)}; correct it')
        if number > self.number or (known is not None and content.keys() - known - {self.key}):
            raise made_later(path)
        return number


def made_later(path: Path) -> InputError:
    """Return the error for a file that a later version wrote."""
    return InputError(f"{path}: made by a later Isomer; update Isomer")


PROJECT_FILE = StoredFormat("project file", 1, key="isomer_project")
PROJECT = StoredFormat("project's results", 3)
CHECKPOINT = StoredFormat("checkpoint", 1)
TRAINING_STATE = StoredFormat("training state", 3)
BATCH_MANIFEST = StoredFormat("batch manifest", 1)
PREDICTIONS = StoredFormat("predictions.json", 1)
SERVER_JOB = StoredFormat("server job", 3)
PREPARED_DATA = StoredFormat("prepared data", 1)
