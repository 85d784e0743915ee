"""Videos from standard input or a named pipe.

A pipe can be read once, but frames and audio have a reader each. So all that arrives goes into a temporary file.
"""

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Lock
from typing import BinaryIO

from isomer.errors import InputError
from isomer.system.files import temporary_folder

_STANDARD_INPUT = (Path("-"), Path("/dev/stdin"))
_STREAMING = re.compile(rb"(?s)\x1a\x45\xdf\xa3|nut/multimedia|YUV4MPEG2|FLV\x01|\x47.{187}\x47")
"""First bytes of the formats that can be read without seeking: Matroska, NUT, Y4M, FLV and MPEG-TS."""
_HEAD_BYTES = 189  # that tell these formats
_INDEX_BYTES = 4096  # in which an MP4 announces fragments
_CHUNK_BYTES = 2**20

_open_pipes: dict[Path, InputPipe] = {}


def is_input_pipe(path: str | Path) -> bool:
    """Return whether a path is standard input or a named pipe."""
    return Path(path) in _STANDARD_INPUT or Path(path).is_fifo()


class InputPipe:
    """The bytes of a pipe, for any number of readers; they are taken from it when the first reader needs them.

    Attributes:
        is_streaming: Whether readers begin before the pipe has ended; they cannot seek then.
    """

    def __init__(self, path: Path, pipe: BinaryIO, copy: BinaryIO, waits: bool, may_be_endless: bool) -> None:
        self._path, self._pipe, self._copy = path, pipe, copy
        self._size, self._has_ended = 0, False
        self._receiving, self._seeking = Lock(), Lock()  # two, so that waiting for the pipe stops no other reader
        self._receive(_HEAD_BYTES)
        if not self._size:
            raise InputError(f"{path}: the pipe is empty; check the program that writes to it")
        self.is_streaming = not waits and bool(_STREAMING.match(self.read(0, _HEAD_BYTES)))
        if may_be_endless and not self.is_streaming:
            self.is_streaming = self.read(4, 4) != b"ftyp" or self._has_fragments()
        if not self.is_streaming:
            self.wait()

    def open(self) -> str | _Reader:
        """Return what FFmpeg opens to read the video from its start."""
        return _Reader(self, self._copy.name) if self.is_streaming else self._copy.name

    def wait(self) -> Path:
        """Wait for the end of the pipe, after which readers can seek; return the file with all its bytes."""
        self._receive(float("inf"))
        self.is_streaming = False
        return Path(self._copy.name)

    def read(self, position: int, count: int) -> bytes:
        """Return up to `count` bytes from a position; wait for the first, and return none at the end."""
        self._receive(position + 1)
        with self._seeking:
            self._copy.seek(position)
            return self._copy.read(count)

    def _has_fragments(self) -> bool:
        """Whether an MP4 comes in fragments; otherwise its index may be at its end."""
        self._receive(_INDEX_BYTES)
        return b"mvex" in self.read(0, _INDEX_BYTES)

    def _receive(self, size: float) -> None:
        while self._size < size and not self._has_ended:
            with self._receiving:
                if self._size < size:  # another reader may have received it meanwhile
                    self._append(self._pipe.read(_CHUNK_BYTES))

    def _append(self, chunk: bytes) -> None:
        try:
            with self._seeking:
                self._copy.seek(self._size)
                self._copy.write(chunk)
                self._copy.flush()
        except OSError as error:
            remedy = "make room, or set TMPDIR"
            raise InputError(
                f"{self._path}: cannot be kept in a temporary file ({error.strerror}); {remedy}"
            ) from error
        self._size, self._has_ended = self._size + len(chunk), not chunk


class _Reader:
    """A file object without `seek`, so that FFmpeg never asks for the end."""

    def __init__(self, pipe: InputPipe, name: str) -> None:
        self.name = name  # of the file with all bytes so far, by which the length of a video is checked at its end
        self._pipe, self._position = pipe, 0

    def read(self, count: int) -> bytes:
        data = self._pipe.read(self._position, count)
        self._position += len(data)
        return data


@contextmanager
def open_pipe(path: str | Path, waits: bool = False, may_be_endless: bool = False) -> Iterator[None]:
    """Let `open_frames` read a pipe within this context; do nothing for other paths.

    Args:
        path: `-` for standard input, or any path.
        waits: Whether to wait for the end of the pipe first, after which readers can seek.
        may_be_endless: Whether to begin before the end also with formats that are read more reliably from a file.

    Raises:
        InputError: The pipe is empty or a terminal.
    """
    path = Path(path)
    if not is_input_pipe(path):
        yield
        return
    is_standard = path in _STANDARD_INPUT
    if is_standard and os.isatty(0):
        raise InputError(f"{path}: standard input is a terminal; pipe a video into it, or name a file")
    with (
        open(0 if is_standard else path, "rb", buffering=0, closefd=not is_standard) as pipe,
        temporary_folder() as folder,
        (folder / "input").open("w+b") as copy,
    ):
        _open_pipes[path] = InputPipe(path, pipe, copy, waits, may_be_endless)
        try:
            yield
        finally:
            del _open_pipes[path]


def find_pipe(path: Path) -> InputPipe | None:
    """Return the pipe that `open_pipe` has opened for a path, or None."""
    return _open_pipes.get(path)
