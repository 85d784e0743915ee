"""Which files Isomer may replace: empty ones, its own that are unchanged, and any that the user gives up.

Every file for the user is written through a `GuardedTransaction`. Long work also checks its paths before it begins.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from enum import Enum, auto
from pathlib import Path

from isomer.errors import InputError
from isomer.system.checksums import FileKind, compute_checksum, is_recorded, record_files, was_written
from isomer.system.files import FileTransaction, report_write_errors
from isomer.system.fingerprint import read_chunks

_PROJECT_SUFFIXES = ".isomer.json", ".isomer.zip"

_may_overwrite = ContextVar("may_overwrite", default=False)


class Origin(Enum):
    """Whose an existing file is."""

    OWN = auto()  # Isomer has written it, and it is unchanged
    UNPROVEN = auto()  # it may be; that is proven only if the new file has the same bytes
    OTHER = auto()  # somebody else has written or changed it


@contextmanager
def allow_overwriting(is_allowed: bool | None = True) -> Iterator[None]:
    """Let this thread replace any file but a project; a false value leaves the permission as it is."""
    with _may_overwrite.set(bool(is_allowed) or may_overwrite()):
        yield


def may_overwrite() -> bool:
    """Return whether the user has given up the files that this thread replaces."""
    return _may_overwrite.get()


def has_content(path: Path) -> bool:
    """Return whether there is a file that is not empty."""
    return path.is_file() and path.stat().st_size > 0


def find_recorded_origin(path: Path, *kinds: FileKind) -> Origin:
    """Return whose a file is by the recorded checksums of some kinds of files. One that cannot be read is another's."""
    try:
        checksum = compute_checksum(path)
    except OSError:
        return Origin.OTHER
    if any(is_recorded(path, checksum, kind) for kind in kinds):
        return Origin.OWN
    return Origin.OTHER if was_written(path) else Origin.UNPROVEN


def refuse_foreign(file: Path | None) -> None:
    """Raise InputError for a file that is not Isomer's, if there is one, unless the user has given it up."""
    if file and not may_overwrite():
        problem = "exists, and is no output of Isomer, or may have been changed"
        raise InputError(f"{file}: {problem}; choose another output, or use overwrite=True")


def refuse_project(path: Path) -> None:
    """Raise InputError if an output would be a file of a project, or would be taken for one."""
    if any(name.lower().endswith(_PROJECT_SUFFIXES) for name in (str(path), os.path.realpath(path))):
        raise InputError(f"{path}: is the name of a project, which only isomer objects -o creates; choose another")


def check_replaceable(*paths: Path | None) -> None:
    """Raise InputError unless each path is free, or has an unchanged file of `save_file`."""
    for path in filter(None, paths):
        refuse_project(path)
        if has_content(path) and find_recorded_origin(path, *FileKind) is not Origin.OWN:
            refuse_foreign(path)


def save_file(path: Path, data: bytes) -> None:
    """Write a caller's data, completely or not at all. No output of a run replaces the file later.

    Raises:
        InputError: The file cannot be written, or another one would be lost.
    """
    with GuardedTransaction() as transaction, report_write_errors(path):
        transaction.file(path).write_bytes(data)


class GuardedTransaction(FileTransaction):
    """A transaction that loses nothing of the user, and records the checksums of its files.

    It checks in the last moment, because a file can appear or change during a run.

    Raises:
        InputError: Another file would be lost (when the context ends).
    """

    kind = FileKind.SAVED

    def file(self, path: Path) -> Path:
        """See `FileTransaction.file`."""
        refuse_project(path)
        return super().file(path)

    def find_origin(self, path: Path) -> Origin:
        """Return whose the file at a path is."""
        return find_recorded_origin(path, *FileKind)

    @contextmanager
    def _publish(self) -> Iterator[None]:
        checksums = {}
        for hidden, path in self._list_new_files():
            refuse_project(path)  # an image in a folder may be a link
            with report_write_errors(path):
                checksums[path] = compute_checksum(hidden)
                if not may_overwrite() and self._would_lose(path, hidden):
                    refuse_foreign(path)
        with super()._publish():
            yield
        record_files(checksums, self.kind)

    def _would_lose(self, path: Path, new: Path) -> bool:
        return has_content(path) and self.find_origin(path) is not Origin.OWN and not _begins_with(new, path)


def _begins_with(new: Path, old: Path) -> bool:
    """Return whether a new file has all bytes of an old one: it is the same, or a crash has cut the old one short."""
    with new.open("rb") as file:
        return all(file.read(len(chunk)) == chunk for chunk in read_chunks(old))
