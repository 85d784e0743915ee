"""Outputs to standard output, a named pipe or a device, which must be written to and never replaced."""

import errno
import stat
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import BinaryIO

from isomer.system.files import report_write_errors

_STANDARD_OUTPUT = (Path("-"), Path("/dev/stdout"), Path("/dev/fd/1"))


def is_standard_output(path: str | Path) -> bool:
    """Return whether a path names standard output."""
    return Path(path) in _STANDARD_OUTPUT


def is_output_pipe(path: str | Path) -> bool:
    """Return whether a path is standard output, a named pipe or a device such as /dev/null."""
    try:
        return is_standard_output(path) or stat.S_IFMT(Path(path).stat().st_mode) in (stat.S_IFIFO, stat.S_IFCHR)
    except OSError, ValueError:
        return False


@contextmanager
def report_output_errors(path: Path) -> Iterator[None]:
    """Turn an OSError into an InputError about `path`, except BrokenPipeError: a reader may leave at any time."""
    try:
        yield
    except OSError as error:
        if isinstance(error, BrokenPipeError):
            raise
        if sys.platform == "win32" and error.errno == errno.EINVAL and is_output_pipe(path):  # as Windows says it
            raise BrokenPipeError(errno.EPIPE, error.strerror) from error
        with report_write_errors(path):
            raise


class OutputPipe:
    """A file object for FFmpeg, without `seek`. Bytes leave only by `flush_frames`.

    So a run that fails before its first frame writes nothing, and errors of the pipe do not pass through FFmpeg.
    """

    def __init__(self, path: Path, resources: ExitStack) -> None:
        is_standard = is_standard_output(path)
        self._file: BinaryIO = resources.enter_context(
            open(1 if is_standard else path, "wb", buffering=0, closefd=not is_standard)  # noqa: SIM115
        )
        self._waiting = bytearray()

    def write(self, data: bytes) -> int:
        """Keep bytes for `flush_frames`."""
        self._waiting += data
        return len(data)

    def flush_frames(self) -> None:
        """Write all bytes so far to the pipe."""
        while self._waiting:
            del self._waiting[: self._file.write(self._waiting)]
