"""Disks that are full, and file systems that refuse something."""

import errno
import os
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import IO, Any

import pytest

from stand_ins._patches import fail, replace, replace_in_place, wrap

_WRITERS = {
    "checkpoints": "pathlib.Path.write_bytes",
    "stored maps": "isomer.storage.results.Results.save",
    "stored edges": "isomer.storage.stored_edges._encode",
    "temporary files": "tempfile.TemporaryFile",
    "jobs": "isomer.serve.job_store.JobStore.save",
    "uploads": "isomer.serve.routes.upload.receive_form",
}


def _create_error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


def fill_disk(for_what: str) -> None:
    """Leave no room for one of the things in `_WRITERS`."""
    fail(_WRITERS[for_what], _create_error(errno.ENOSPC))


def fill_disk_at_frame(index: int) -> None:
    """Leave no room in the outputs for a frame."""

    def write_or_fail(write: Callable[..., None], writer: object, frame: Any) -> None:
        if frame.index == index:
            raise _create_error(errno.ENOSPC)
        write(writer, frame)

    wrap("isomer.media.writing.formats.OutputWriter.write", write_or_fail)


def fill_disk_after_opening() -> None:
    """Let temporary files open, and have no room for their first byte."""
    if not Path("/dev/full").exists():
        pytest.skip("no /dev/full here")
    replace("tempfile.TemporaryFile", lambda **_: Path("/dev/full").open("wb"))  # noqa: SIM115


def use_temporary_folder(folder: Path) -> Path:
    """Create a folder for the temporary files of this process, which has read TMPDIR long ago."""
    folder.mkdir()
    replace_in_place("tempfile.tempdir", str(folder))
    return folder


def record_temporary_files() -> list[IO[bytes]]:
    files, open_file = [], tempfile.TemporaryFile

    def open_and_note(*arguments: Any, **options: Any) -> IO[bytes]:
        files.append(open_file(*arguments, **options))
        return files[-1]

    replace("tempfile.TemporaryFile", open_and_note)
    return files


def refuse_listing() -> None:
    """Pretend folders that may not be read; permissions would not stop an administrator."""
    fail("pathlib.Path.iterdir", _create_error(errno.EACCES))


def refuse_removal() -> None:
    fail("pathlib.Path.unlink", _create_error(errno.EACCES))


def refuse_links() -> None:
    """Pretend a file system without hard links."""
    fail("os.link", _create_error(errno.EPERM))


def refuse_locks() -> None:
    fail("filelock.lock_descriptor", _create_error(errno.ENOLCK))


def lock_as_nfs_does() -> None:
    """Grant every lock, but only on a file that is open for writing."""
    replace("filelock.lock_descriptor", lambda file, **_: os.write(file, b"x") > 0)


def before_creating(prefix: str, action: Callable[[int], object]) -> None:
    """Call a function with the requested permissions before a file or folder whose name has a prefix is created."""

    def open_watched(open_file: Callable[..., int], path: Path, flags: int, mode: int = 0o777, **options: int) -> int:
        if flags & os.O_CREAT and Path(path).name.startswith(prefix):
            action(mode)
        return open_file(path, flags, mode, **options)

    def make_watched(make_folder: Callable[..., None], path: Path, mode: int = 0o777, **options: bool) -> None:
        if path.name.startswith(prefix):
            action(mode)
        make_folder(path, mode, **options)

    wrap("os.open", open_watched)
    wrap("pathlib.Path.mkdir", make_watched)


def after_creating_partial_output(action: Callable[[Path], object]) -> None:
    """Call a function with the hidden file or folder that an output is written to, as soon as it exists."""

    def create_and_act(create: Callable[..., Path], transaction: object, path: Path) -> Path:
        partial_path = create(transaction, path)
        action(partial_path)
        return partial_path

    for kind in "file", "folder":
        wrap(f"isomer.system.files.FileTransaction.{kind}", create_and_act)
