"""The one test of whether inputs are still the same: they are if their fingerprint is.

Whatever keeps a result for later stores the fingerprint of all that the result depends on: the store, a project, a
batch and its shards, `isomer predict`, and the cache of compiled networks.
"""

import hashlib
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache
from importlib import metadata
from pathlib import Path

from isomer.system.cache_folder import cache_folder

_PACKAGE = Path(__file__).parents[1]
_CHUNK = 2**18  # bytes of a file that are read at once, so that they stay in the processor's cache
_SMALL = 2**22  # bytes up to which files are read every time
_CLOCK_STEP = 2  # seconds within which two changes of a file may get the same time, on the coarsest file system


def fingerprint(*values: object, files: Sequence[Path] = (), in_place: bool = False) -> str:
    """Return 32 hexadecimal digits that change with any of the values, and with any byte of the files.

    The names, places and times of the files do not count, so a copy has the same fingerprint.

    Args:
        *values: Options, names, other fingerprints: anything that its `repr` identifies.
        files: Files whose contents count, in this order.
        in_place: Whether the fingerprint may also change when the files are moved, copied or touched. Large ones are
            then not read, which matters for a short excerpt of a video of many gigabytes.

    Raises:
        OSError: A file cannot be read.
    """
    return _hash(values, _describe_contents(files, in_place))


@cache
def fingerprint_code(*folders: str) -> str:
    """Return the fingerprint of the code in some folders of the package, by default in all.

    The version's number would miss a change in a checkout. The installation stays as it is while a process runs.
    """
    files = sorted(file for folder in folders or (".",) for file in (_PACKAGE / folder).rglob("*.py"))
    return fingerprint(files=files)


@cache
def find_version(package: str) -> str | None:
    """Return the installed version of a package; None if it is missing, or if the program is frozen."""
    try:
        return metadata.version(package)
    except metadata.PackageNotFoundError:
        return None


def read_chunks(file: Path) -> Iterator[bytes]:
    """Yield the content of a file in parts."""
    with file.open("rb") as stream:
        while chunk := stream.read(_CHUNK):
            yield chunk


def _describe_contents(files: Sequence[Path], in_place: bool) -> str:
    """Return a hash of the contents of files. Large ones are read once: the cache notes their hash with their state."""
    statuses = [file.stat() for file in files]
    if sum(status.st_size for status in statuses) <= _SMALL:
        return _read_contents(files)
    # No program can set `ctime`, so a change shows even if the size and the modification time are restored.
    state = [(status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns) for status in statuses]
    if in_place:
        return _hash(state)
    folder = cache_folder()
    may_change_unseen = any(abs(time.time() - status.st_ctime) < _CLOCK_STEP for status in statuses)
    if folder is None or may_change_unseen:
        return _read_contents(files)
    note = folder / "fingerprints" / _hash([str(file.absolute()) for file in files])
    with suppress(OSError, ValueError):
        contents, seal = note.read_text("ascii").split()
        if seal == _hash(contents, state):  # fails for a damaged or half-written note too
            return contents
    contents = _read_contents(files)
    with suppress(OSError):
        note.parent.mkdir(0o700, exist_ok=True)
        note.write_text(f"{contents} {_hash(contents, state)}", "ascii")
    return contents


def _read_contents(files: Sequence[Path]) -> str:
    digests = []
    for file in files:
        digest = hashlib.sha256()
        for chunk in read_chunks(file):
            digest.update(chunk)
        digests.append(digest.hexdigest())
    return _hash(digests)


def _hash(*values: object) -> str:
    return hashlib.sha256(ascii(values).encode()).hexdigest()[:32]
