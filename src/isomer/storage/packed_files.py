"""The files of results in a zip. Changes go to a temporary folder, so that nothing has to be unpacked for them."""

import weakref
import zipfile
from collections import defaultdict
from collections.abc import Sequence
from contextlib import ExitStack
from itertools import takewhile
from pathlib import Path
from typing import IO

from isomer.storage.result_files import ResultFiles, check_sizes
from isomer.system.zips import open_zip

_CHUNK = 2**20  # bytes that are copied at once


class PackedFiles(ResultFiles):
    """The files of a zip, which stays as it is.

    Args:
        archive: The zip.
        is_writable: Whether files can be changed until `close`, which then leaves the zip open.
    """

    def __init__(self, archive: zipfile.ZipFile, is_writable: bool = False) -> None:
        super().__init__(None if is_writable else Path(str(archive.filename)))
        self.archive, self._is_writable = archive, is_writable
        self._changed = set[str]()
        self._folders = defaultdict[str, set[str]](set)  # the names in each
        for name in archive.namelist():
            folder, _, file = name.rpartition("/")
            self._folders[folder].add(file)
        if not is_writable:
            self.close = weakref.finalize(self, archive.close)

    @classmethod
    def open(cls, path: Path) -> PackedFiles:
        """Open a zip for reading; raises InputError or one of `DAMAGE`."""
        with ExitStack() as stack:
            archive = stack.enter_context(open_zip(path))
            check_sizes(archive)
            stack.pop_all()
        return cls(archive)

    def __contains__(self, name: str) -> bool:
        folder, _, file = name.rpartition("/")
        return file in self._folders.get(folder, ())

    def list_names(self, folder: str) -> set[str]:
        """Return the names in a folder, which may be missing."""
        return set(self._folders.get(folder, ()))

    def locate(self, name: str) -> str:
        """Return the path of a file, for messages."""
        return super().locate(name) if name in self._changed else f"{self.archive.filename}/{name}"

    def read(self, name: str) -> bytes:
        """Return the content of a file; raises one of `DAMAGE`, or KeyError."""
        return super().read(name) if name in self._changed else self.archive.read(name)

    def write(self, name: str, data: bytes) -> None:
        """Create or replace a file."""
        assert self._is_writable, "results in a zip are read-only; change a copy"
        super().write(name, data)
        folder, _, file = name.rpartition("/")
        self._folders[folder].add(file)
        self._changed.add(name)

    def append(self, name: str, data: bytes) -> None:
        """Add to the end of a file."""
        self.write(name, self.read(name) + data)

    def remove(self, name: str) -> None:
        """Forget a file, if it exists."""
        folder, _, file = name.rpartition("/")
        self._folders[folder].discard(file)

    def remove_folder(self, name: str) -> None:
        """Forget a folder with its files, if it exists."""
        for folder in [each for each in self._folders if f"{each}/".startswith(f"{name.rstrip('/')}/")]:
            del self._folders[folder]

    def copy_beginning(self, names: Sequence[str], file: IO[bytes]) -> list[zipfile.ZipInfo]:
        """Copy the first files of the zip as they lie there, as far as they have these names; return their entries."""
        entries = self.archive.infolist()
        pairs = zip(entries[:-1], names, strict=False)
        count = len(list(takewhile(lambda pair: pair[0].filename == pair[1] and pair[1] not in self._changed, pairs)))
        offsets = [entry.header_offset for entry in entries]
        if not count or offsets[0] or offsets != sorted(offsets):  # another program has written it
            return []
        assert self.archive.fp
        self.archive.fp.seek(0)
        for start in range(0, offsets[count], _CHUNK):
            file.write(self.archive.fp.read(min(_CHUNK, offsets[count] - start)))
        return entries[:count]
