"""The files of results in a folder. Each appears whole, so that others can read while one writes."""

import shutil
import tempfile
import weakref
import zipfile
import zlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import IO

from isomer.errors import InputError, brief
from isomer.system.files import retry_while_open, temporary_folder

DAMAGE = (OSError, EOFError, RuntimeError, zipfile.BadZipFile, zlib.error)
"""Errors of reading a folder or a zip."""

_MAX_ENTRY_BYTES = 2**27  # unpacked size of a file in a zip, which limits memory


class ResultFiles:
    """Files by their names, such as `maps/00000.png`, in a folder; None for a temporary one, which `close` deletes."""

    def __init__(self, folder: Path | None) -> None:
        self._is_temporary = folder is None
        stack = ExitStack()
        with self._report_full_disk():
            self._folder = folder or stack.enter_context(temporary_folder())
        self.close: Callable[[], object] = weakref.finalize(self, stack.close)

    def __contains__(self, name: str) -> bool:
        return (self._folder / name).exists()

    def list_names(self, folder: str) -> set[str]:
        """Return the names in a folder, which may be missing."""
        return {file.name for file in (self._folder / folder).iterdir()} if folder in self else set()

    def locate(self, name: str) -> str:
        """Return the path of a file, for messages."""
        return str(self._folder / name)

    def read(self, name: str) -> bytes:
        """Return the content of a file; raises one of `DAMAGE`, or KeyError."""
        return retry_while_open((self._folder / name).read_bytes)

    def write(self, name: str, data: bytes) -> None:
        """Create or replace a file."""
        # Not `atomic_path`, which searches the folder for abandoned files: here that would be once per frame.
        path = self._folder / name
        partial_path = path.with_suffix(".partial")
        with self._report_full_disk():
            path.parent.mkdir(parents=True, exist_ok=True)
            partial_path.write_bytes(data)
            retry_while_open(lambda: partial_path.replace(path))

    def append(self, name: str, data: bytes) -> None:
        """Add to the end of a file."""
        with self._report_full_disk(), (self._folder / name).open("ab") as file:
            file.write(data)

    def remove(self, name: str) -> None:
        """Delete a file, if it exists."""
        retry_while_open(lambda: (self._folder / name).unlink(missing_ok=True))

    def remove_folder(self, name: str) -> None:
        """Delete a folder with its files, if it exists."""
        shutil.rmtree(self._folder / name, ignore_errors=True)

    def copy_beginning(self, names: Sequence[str], file: IO[bytes]) -> list[zipfile.ZipInfo]:
        """Begin a zip with those of some files that are packed already, and return their entries; a folder has none."""
        return []

    @contextmanager
    def _report_full_disk(self) -> Iterator[None]:
        """Turn an error in a temporary folder into an InputError; the owner of another folder knows the remedy."""
        try:
            yield
        except OSError as error:
            if not self._is_temporary:
                raise
            problem = f"no space for temporary files ({error.strerror}); free some, or set TMPDIR"
            raise InputError(f"{tempfile.tempdir or 'TMPDIR'}: {problem}") from error


def check_sizes(archive: zipfile.ZipFile) -> None:
    """Raise InputError if a file in a zip of results is too large to unpack."""
    for entry in archive.infolist():
        if entry.file_size > _MAX_ENTRY_BYTES:
            problem = f"unpacks to more than {_MAX_ENTRY_BYTES >> 20} MiB"
            raise InputError(f"{archive.filename}: {brief(entry.filename)} {problem}; create the project again")
