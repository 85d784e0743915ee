"""The files of results, in a folder or in a zip. Each appears whole, so that others can read while one writes."""

import shutil
import tempfile
import weakref
import zipfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from isomer.errors import InputError, brief
from isomer.system.files import retry_while_open, temporary_folder
from isomer.system.zips import open_zip

DAMAGE = (OSError, EOFError, RuntimeError, zipfile.BadZipFile, zlib.error)
"""Errors of reading a folder or a zip."""

_MAX_ENTRY_BYTES = 2**27  # unpacked size of a file in a zip, which limits memory


class ResultFiles:
    """Files by their names, such as `maps/00000.png`, in a folder; None for a temporary one, which `close` deletes."""

    def __init__(self, folder: Path | None) -> None:
        self._is_temporary = folder is None
        stack = ExitStack()
        with self._report_full_disk():
            self.root: Path | zipfile.Path = folder or stack.enter_context(temporary_folder())
        self.close: Callable[[], object] = weakref.finalize(self, stack.close)

    @classmethod
    def open(cls, path: Path) -> ResultFiles:
        """Open a folder, or a zip, which is read-only; raises InputError or one of `DAMAGE`."""
        files = cls(path)
        if not path.is_dir():
            archive = open_zip(path)
            files.root, files.close = zipfile.Path(archive), weakref.finalize(files, archive.close)
            check_sizes(archive)
        return files

    def __contains__(self, name: str) -> bool:
        return (self.root / name).exists()

    def list_names(self, folder: str) -> set[str]:
        """Return the names in a folder, which may be missing."""
        return {file.name for file in (self.root / f"{folder}/").iterdir()} if f"{folder}/" in self else set()

    def read(self, name: str) -> bytes:
        """Return the content of a file; raises one of `DAMAGE`, or KeyError."""
        return retry_while_open((self.root / name).read_bytes)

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

    @property
    def _folder(self) -> Path:
        assert isinstance(self.root, Path), "results in a zip are read-only; change a copy"
        return self.root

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
