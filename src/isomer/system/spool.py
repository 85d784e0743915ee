"""Arrays of frames in a temporary file."""

import tempfile
import weakref
import zlib
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from threading import Lock
from typing import IO

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError


class Spool[Dtype: (np.uint8, np.uint32, np.float32)]:
    """A list of arrays on disk; a context manager that deletes the file, as the garbage collector does otherwise."""

    def __init__(self, dtype: type[Dtype], *, compress: bool = True) -> None:
        self._dtype: type[Dtype] = dtype
        self._level, self._lock = int(compress), Lock()
        self._file = tempfile.TemporaryFile(prefix="isomer-")  # noqa: SIM115
        weakref.finalize(self, _discard, self._file)
        self._entries: list[tuple[int, int, tuple[int, ...]]] = []  # offset and size in bytes, and shape of each array
        self._end = 0

    def append(self, values: NDArray[Dtype]) -> Callable[[], NDArray[Dtype]]:
        """Add an array, and return a function that reads it."""
        data = zlib.compress(values.tobytes(), self._level)
        try:
            with self._lock:
                self._file.seek(self._end)
                self._file.write(data)
                self._file.flush()
        except OSError as error:
            folder = tempfile.gettempdir()
            raise InputError(
                f"{folder}: no space for temporary files ({error.strerror}); free some, or set TMPDIR"
            ) from error
        self._entries.append((self._end, len(data), values.shape))
        self._end += len(data)
        return partial(self.__getitem__, len(self) - 1)

    def __len__(self) -> int:
        return len(self._entries)

    def __getitem__(self, position: int) -> NDArray[Dtype]:
        offset, size, shape = self._entries[position]
        with self._lock:
            self._file.seek(offset)
            data = self._file.read(size)
        return np.frombuffer(zlib.decompress(data), self._dtype).reshape(shape)

    def __iter__(self) -> Iterator[NDArray[Dtype]]:
        return (self[position] for position in range(len(self)))

    def __enter__(self) -> Spool[Dtype]:
        return self

    def __exit__(self, *_: object) -> None:
        _discard(self._file)


def _discard(file: IO[bytes]) -> None:
    with suppress(OSError):  # on a full disk, closing tries to write again
        file.close()
