"""The checksums of the files that Isomer has written for the user, which prove later that a file is unchanged.

They are in the cache, because a user's folder shall have nothing but outputs. Without a cache nothing is recorded.
"""

import hashlib
import logging
import os
import sqlite3
import unicodedata
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from enum import StrEnum
from pathlib import Path

from isomer.system.cache_folder import cache_folder

_DATABASE = "outputs.sqlite"
_MAX_FILES = 1_000_000  # the newest that are remembered
_SCHEMA = """
    PRAGMA synchronous = OFF;
    CREATE TABLE IF NOT EXISTS files (place BLOB PRIMARY KEY, identity BLOB);
    CREATE INDEX IF NOT EXISTS identities ON files (identity);
"""

_log = logging.getLogger(__name__)


class FileKind(StrEnum):
    """What a file is to its user."""

    OUTPUT = "output"  # a run can make it again
    SAVED = "saved"  # it has data of the caller, such as a retouched mask or trained weights


def compute_checksum(path: Path) -> bytes:
    """Return the checksum of a file's content; raises OSError if it cannot be read."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").digest()


def record_files(checksums: Mapping[Path, bytes], kind: FileKind) -> None:
    """Record that Isomer has written files with these checksums."""
    rows = [(_hash_place(path), _hash_identity(path, checksum, kind)) for path, checksum in checksums.items()]
    with _report_errors(), _open_database() as database, database:
        database.executemany("REPLACE INTO files VALUES (?, ?)", rows)
        database.execute("DELETE FROM files WHERE rowid <= (SELECT max(rowid) FROM files) - ?", [_MAX_FILES])


def is_recorded(path: Path, checksum: bytes, kind: FileKind) -> bool:
    """Return whether Isomer has written a file of this name and checksum, in any folder: folders get moved."""
    return _has_row("SELECT 1 FROM files WHERE identity = ?", _hash_identity(path, checksum, kind))


def was_written(path: Path) -> bool:
    """Return whether Isomer has recorded any file at this path."""
    return _has_row("SELECT 1 FROM files WHERE place = ?", _hash_place(path))


def _has_row(query: str, value: bytes) -> bool:
    with _report_errors(), _open_database() as database:
        return database.execute(query, [value]).fetchone() is not None
    return False


@contextmanager
def _open_database() -> Iterator[sqlite3.Connection]:
    """Open the database for one use, so that threads and processes share no connection."""
    folder = cache_folder()
    try:
        with closing(sqlite3.connect(folder / _DATABASE if folder else ":memory:")) as database:
            database.executescript(_SCHEMA)
            yield database
    except sqlite3.DatabaseError as error:
        is_damaged = not isinstance(error, sqlite3.OperationalError)  # which is a full disk, or a lock
        if folder and is_damaged:
            with suppress(OSError):
                (folder / _DATABASE).unlink()
        raise


@contextmanager
def _report_errors() -> Iterator[None]:
    """Log an error of the database. It costs only proofs, which must not fail a finished run."""
    try:
        yield
    except sqlite3.DatabaseError as error:
        _log.debug("%s: %s", _DATABASE, error)


def _hash_place(path: Path) -> bytes:
    return _hash(os.path.realpath(path))


def _hash_identity(path: Path, checksum: bytes, kind: FileKind) -> bytes:
    """The name counts, because a copy under another name is the user's."""
    return _hash(f"{kind} {checksum.hex()} {Path(os.path.realpath(path)).name}")


def _hash(text: str) -> bytes:
    spelled = unicodedata.normalize("NFC", os.path.normcase(text))  # as macOS and Windows compare names
    return hashlib.sha256(os.fsencode(spelled)).digest()[:16]
