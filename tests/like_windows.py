"""A stand-in for the rules of Windows on open files, on Linux and for this process.

`pytest -p like_windows`, with this folder in PYTHONPATH, applies it to every test; `.ci/run compat` does so.
"""

from __future__ import annotations

import errno
import os
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest


class _WindowsModule:
    """The module `os` under the name that it has on Windows; `pathlib` would not work if the real one had it."""

    name = "nt"

    def __getattr__(self, name: str) -> Any:
        return getattr(os, name)


def _is_open(path: Any, folder: int | None) -> bool:
    """Whether this process has opened a file, or one below a folder."""
    parent, name = os.path.split(Path("" if folder is None else f"/proc/self/fd/{folder}", os.fsdecode(path)))
    target = Path(parent).resolve() / name
    for link in Path("/proc/self/fd").iterdir():
        with suppress(OSError):
            if link.readlink().is_relative_to(target) and link.is_file():
                return True
    return False


def refuse_like_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """Refuse to remove, rename or replace what is open and to rename onto what exists; lock files as Windows does."""
    if sys.platform == "win32":
        return
    if sys.platform != "linux" or sys.version_info < (3, 11):
        pytest.skip("needs /proc, and a pathlib that looks up the functions of os at each call")
    import fcntl

    lock, open_file = threading.RLock(), os.open  # no thread opens a file between a check and its action

    def guard(function: Callable[..., None]) -> Callable[..., None]:
        def guarded(*paths: Any, **options: Any) -> None:
            with lock:
                if any(_is_open(path, options.get("dir_fd")) for path in paths):
                    error = PermissionError(errno.EACCES, "The file is being used by another process", str(paths[0]))
                    error.winerror = 32
                    raise error
                if function.__name__ == "rename" and os.path.lexists(paths[1]):
                    raise FileExistsError(errno.EEXIST, "Cannot create a file when that file already exists")
                function(*paths, **options)

        return guarded

    def open_in_turn(*arguments: Any, **options: Any) -> int:
        with lock:
            return open_file(*arguments, **options)

    def lock_bytes(file: int, mode: int, count: int) -> None:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise PermissionError(errno.EACCES, "Permission denied") from None

    for name in ("remove", "rename", "replace", "unlink"):
        monkeypatch.setattr(os, name, guard(getattr(os, name)))
    monkeypatch.setattr(os, "open", open_in_turn)
    monkeypatch.setattr("isomer.system.files.os", _WindowsModule())
    monkeypatch.setitem(sys.modules, "msvcrt", SimpleNamespace(locking=lock_bytes, LK_NBLCK=2))


@pytest.fixture(autouse=True)
def like_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    refuse_like_windows(monkeypatch)
