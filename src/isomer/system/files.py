"""Writing of files and folders: complete or not at all, and by one process at a time."""

import errno
import glob
import json
import os
import re
import shutil
import stat
import tempfile
import time
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from pathlib import Path
from typing import Any, Self

from isomer.errors import InputError, suggestion
from isomer.system.addresses import describe_address

_ADDRESS = re.compile("[a-z][a-z0-9+.-]+:/", re.IGNORECASE)  # a `Path` has lost the second slash
_ATTEMPTS = 10  # to create a folder and a lock in it, while other processes remove it
_MAX_NAME = 200  # bytes of a file name that leave room for the additions of its hidden names; file systems allow 255
_PAUSES = (0.001, 0.004, 0.015, 0.06, 0.25, 1)  # seconds between the attempts at a file that is open elsewhere
_IN_USE = (5, 32)  # error codes of Windows for replacing an open file
_LOCK_SUFFIX = "-lock"  # of the file beside a hidden file or folder, which its writer keeps locked

# The paths of `undo_on_error`, and the stack that keeps their transactions open
_undoable: ContextVar[tuple[tuple[Path, ...], ExitStack] | None] = ContextVar("undoable", default=None)


def local_path(path: str | Path) -> Path:
    """Return the path of a local file; raises InputError for a URL, which it names without its credentials."""
    if _ADDRESS.match(str(path)) and not Path(path).exists():
        raise InputError(f"{describe_address(str(path))}: is a URL, not a file; download it first")
    return Path(path)


def suggest_file(path: Path) -> str:
    """Return ` (did you mean ...?)` with the most similar name in the folder of a missing file, or nothing."""
    with suppress(OSError):
        return suggestion(path.name, [file.name for file in path.parent.iterdir()])
    return ""


@contextmanager
def create_folder(folder: Path) -> Iterator[None]:
    """Create a folder and its parents; if the context ends with an error, remove those of them that are empty."""
    created = [path for path in (folder, *folder.parents) if not path.exists()]
    folder.mkdir(parents=True, exist_ok=True)
    try:
        yield
    except BaseException:
        with suppress(OSError):
            for path in created:
                path.rmdir()
        raise


def retry_while_open[T](action: Callable[[], T]) -> T:
    """Run an action on a file, for about a second if it is refused.

    Windows replaces and removes no file that a reader or a virus scanner has open, and opens none that it replaces.
    """
    for pause in _PAUSES:
        with suppress(PermissionError):
            return action()
        time.sleep(pause)
    return action()


def discard(path: Path) -> None:
    """Remove a file or folder that is no longer needed, if it exists; one that another program keeps open stays."""
    _try_to(lambda: _remove(path))


def _try_to(action: Callable[[], object]) -> None:
    """Run a step of a clean-up. Its error would fail a finished task, or hide the error that has ended the task."""
    with suppress(OSError):
        retry_while_open(action)


@contextmanager
def lock_folder(folder: Path) -> Iterator[None]:
    """Create a folder and lock it against other processes, with a hidden file in it; the lock ends with the process."""
    with ExitStack() as stack:
        try:
            is_locked = stack.enter_context(_hold(folder / ".isomer-lock"))
        except OSError as error:
            raise InputError(f"{folder}: cannot be written to ({error.strerror}); choose another output") from error
        if not is_locked:
            raise InputError(f"{folder}: another process writes to it; wait for it, or choose another output")
        yield


def lock_file(path: Path) -> AbstractContextManager[bool]:
    """Lock a path by a hidden file beside it. The context gives False if another process has the lock.

    Raises:
        OSError: The folder cannot be created or written to (when the context begins).
    """
    return _hold(path.with_name(f"{_prefix(path)}lock"))


@contextmanager
def _hold(lock: Path) -> Iterator[bool]:
    """Create and lock a file, and remove it at the end; yield False if another process has locked it.

    The class `FileLock` would leave its file among the user's outputs, and refuse a file system without locks.
    """
    with ExitStack() as stack:
        for attempt in range(1, _ATTEMPTS + 1):
            try:
                stack.enter_context(create_folder(lock.parent))
                file = _open_locked(lock)
                break
            except FileNotFoundError:  # another process has undone its own output, and removed the empty folder
                if attempt == _ATTEMPTS:
                    raise
        if file is not None:
            stack.callback(_release, lock, file)
        yield file is not None


def _release(lock: Path, file: int) -> None:
    """Remove and close a locked file, so that nobody can lock it in between."""
    try:
        lock.unlink()
    except OSError:  # Windows removes no open file, so none either that the next process has locked by then
        os.close(file)
        with suppress(OSError):
            lock.unlink()
    else:
        os.close(file)


def _open_locked(path: Path) -> int | None:
    """Open and lock a file; return None if another process has locked it."""
    while True:
        file = os.open(path, os.O_RDWR | os.O_CREAT, 0o666)
        try:
            is_taken = not _lock(file)
        except OSError:  # the file system has no locks, and the work goes on without
            is_taken = False
        if is_taken:
            os.close(file)
            return None
        with suppress(FileNotFoundError):
            if os.path.samestat(os.fstat(file), path.stat()):
                return file
        os.close(file)  # its last owner has removed it meanwhile


def _lock(file: int) -> bool:
    """Lock a file that is open for writing, as NFS requires, until it is closed; False if another process has it."""
    from filelock import lock_descriptor

    return lock_descriptor(file, blocking=False)


@contextmanager
def atomic_path(path: str | Path) -> Iterator[Path]:
    """Yield a temporary path next to `path`, which replaces `path` on success and is removed after an error.

    It has the suffix of `path`, because encoders choose the format by it.

    Raises:
        InputError: `path` is a folder, or its folder cannot be created or written to.
    """
    with FileTransaction() as transaction:
        yield transaction.file(Path(path))


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """Yield a private temporary folder. That of a killed process is removed by the next call of any other."""
    path = Path(tempfile.gettempdir(), "isomer")
    _remove_abandoned(path)
    with FileTransaction() as transaction:
        folder = transaction._reserve(path, path.parent)
        folder.mkdir(0o700)
        yield folder


@contextmanager
def report_write_errors(path: Path) -> Iterator[None]:
    """Turn an OSError into an InputError about `path`."""
    try:
        yield
    except OSError as error:
        remedy = "make room" if error.errno in (errno.ENOSPC, errno.EDQUOT) else "choose another output"
        if getattr(error, "winerror", None) in _IN_USE:
            remedy = f"close the programs that have it open, or {remedy}"
        raise InputError(f"{path}: cannot be written ({error.strerror or error}); {remedy}") from error


@contextmanager
def undo_on_error(*paths: Path | None) -> Iterator[None]:
    """Take back what the transactions of this thread write to some files and folders, if the context ends in an error.

    So a command can write in several steps, read what it has written, and still change all or nothing.
    """
    undoable = tuple(filter(None, paths))
    with ExitStack() as transactions:
        with _undoable.set((undoable, transactions)):
            yield
        _keep_undoable(transactions, undoable)


def _keep_undoable(stack: ExitStack, paths: Iterable[Path]) -> None:
    """Leave a stack open until the end of `undo_on_error`, if that is about one of some paths."""
    if scope := _undoable.get():
        undoable, transactions = scope
        if any(path.is_relative_to(other) for path in paths for other in undoable):
            transactions.enter_context(stack.pop_all())


class FileTransaction:
    """Context manager that writes several files and folders, all or none.

    They have hidden names until the context ends; then they get their own names. After an error everything is as it was
    before. The next transaction of the same path removes the hidden files of a killed process.

    A file that is replaced keeps its permissions. A link stays, and the file that it leads to is replaced.

    Raises:
        InputError: An output cannot be written (when the context ends).
    """

    def __init__(self) -> None:
        self._resources = ExitStack()
        self._files: list[tuple[Path, Path, int]] = []  # hidden path, final path, permissions
        self._folders: list[tuple[Path, Path]] = []
        self._obsolete: list[Path] = []
        self._side_folders: dict[tuple[Path, Path], Path] = {}  # see `_open_side_folder`

    def file(self, path: Path) -> Path:
        """Create the hidden file that will replace `path`, and return its path, which has the same suffix."""
        with report_write_errors(path):
            if path.is_dir():
                raise InputError(f"{path}: is a folder; choose another output")
            with suppress(FileNotFoundError):
                path.lstat()  # fails where the name is too long, unlike the hidden one
            target = _follow_link(path)
            _remove_abandoned(target)
            hidden = self._reserve(target, target.parent, path.suffix)
            hidden.touch(exist_ok=False)
            self._files.append((hidden, path, hidden.stat().st_mode))
            with suppress(OSError):  # what replaces a private file is private from its first byte
                hidden.chmod(target.stat().st_mode | stat.S_IRUSR | stat.S_IWUSR)
        return hidden

    def folder(self, path: Path) -> Path:
        """Create the hidden folder whose files will be in the folder `path`, and return its path.

        Files with other names in `path` stay there.
        """
        with report_write_errors(path):
            if os.path.lexists(path) and not path.is_dir():
                what = "a broken link" if path.is_symlink() and not path.exists() else "a file"
                raise InputError(f"{path}: is {what}, not a folder; choose another output")
            parent = path if path.is_dir() else path.parent  # `path` may be on another file system than its parent
            _remove_abandoned(path)
            hidden = self._reserve(path, parent)
            hidden.mkdir()
        self._folders.append((hidden, path))
        return hidden

    def remove(self, file: Path) -> None:
        """Remove a file when the transaction succeeds."""
        self._obsolete.append(file)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: Any) -> None:
        if error[0] is not None:
            self._resources.__exit__(*error)
            return
        with self._resources:
            self._resources.enter_context(self._publish())
            paths = [path for _, path, _ in self._files] + [path for _, path in self._folders]
            _keep_undoable(self._resources, paths)

    def _list_new_files(self) -> Iterator[tuple[Path, Path]]:
        """Yield the hidden and the final path of each file, also of those in folders."""
        for hidden, path, _ in self._files:
            yield hidden, path
        for folder, path in self._folders:
            with report_write_errors(path):
                files = sorted(folder.iterdir())
            for hidden in files:
                yield hidden, path / hidden.name

    @contextmanager
    def _publish(self) -> Iterator[None]:
        """Give the files their names, and take that back if the context ends with an error."""
        with ExitStack() as undo:
            for hidden, path, mode in self._files:
                with report_write_errors(path):
                    hidden.chmod(mode)  # some libraries replace the file by a private one
                    self._replace(_follow_link(path), hidden, path, undo)
            for hidden, path in self._folders:
                with report_write_errors(path):
                    self._publish_folder(path, hidden, undo)
            for path in self._obsolete:
                with report_write_errors(path):
                    self._back_up(path, path.parent, undo)
                    retry_while_open(partial(path.unlink, missing_ok=True))
            yield
            undo.pop_all()

    def _reserve(self, path: Path, parent: Path, suffix: str = "") -> Path:
        """Return a new hidden path for `path` in the folder `parent`; what is there at the end is removed.

        A lock distinguishes it from the remains of a killed process. The lock is a file of its own, because Windows
        opens no folder, writes to no locked file and renames no open one.
        """
        while True:
            name = _draw_hidden_name(path)
            if self._resources.enter_context(_hold(parent / (name + _LOCK_SUFFIX))):  # else taken for abandoned
                self._resources.callback(discard, parent / (name + suffix))
                return parent / (name + suffix)

    def _publish_folder(self, path: Path, hidden: Path, undo: ExitStack) -> None:
        """Rename a hidden folder to its final path or, if that exists, move its files there."""
        if not path.is_dir():
            try:
                retry_while_open(lambda: hidden.rename(path))
            except OSError:
                if not path.is_dir():  # else another process has just created it
                    raise
            else:
                undo.callback(_try_to, lambda: path.rename(hidden))
                return
        for file in hidden.iterdir():
            target = _follow_link(path / file.name)
            if target.parent == path:
                self._replace(target, file, path, undo)
            else:  # it may be on another file system
                copy = shutil.copy(file, self._open_side_folder(path, target.parent) / ".new")
                self._replace(target, Path(copy), path, undo)

    def _replace(self, path: Path, hidden: Path, output: Path, undo: ExitStack) -> None:
        if path.is_dir():
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
        if os.path.lexists(path):
            status = path.stat()
            self._back_up(path, output, undo)
            _copy_permissions(status, hidden)
        retry_while_open(lambda: hidden.replace(path))
        undo.callback(_try_to, lambda: path.replace(hidden))

    def _open_side_folder(self, output: Path, parent: Path) -> Path:
        """Return the hidden folder of an output in the folder `parent`, for the files that it replaces there."""
        if (output, parent) not in self._side_folders:
            self._side_folders[output, parent] = self._reserve(output, parent)
            self._side_folders[output, parent].mkdir()
        return self._side_folders[output, parent]

    def _back_up(self, path: Path, output: Path, undo: ExitStack) -> None:
        """Back up the file at `path` until the transaction ends; if possible by a link, so that it also stays there."""
        _check_replaceable(path)
        backup = self._open_side_folder(output, path.parent) / path.name
        try:
            os.link(path, backup)
        except OSError:
            retry_while_open(lambda: path.rename(backup))
        undo.callback(_try_to, lambda: _restore(backup, path))


def _follow_link(path: Path) -> Path:
    """Return the file that a link leads to, and any other path as it is; raises OSError for a device or a pipe."""
    if not path.is_symlink():
        return path
    if path.exists() and not path.is_file():
        raise OSError(errno.EINVAL, "it is a link to something that is no file")
    return Path(os.path.realpath(path))


def _copy_permissions(status: os.stat_result, path: Path) -> None:
    """Give a new file the mode and the group of the one that it replaces, as far as the system lets this user."""
    if hasattr(os, "chown"):
        with suppress(OSError):
            os.chown(path, -1, status.st_gid)
    with suppress(OSError):
        path.chmod(stat.S_IMODE(status.st_mode))


def _check_replaceable(path: Path) -> None:
    """Raise PermissionError for an open or read-only file on Windows, where a link to it could not be removed again."""
    if os.name == "nt":
        retry_while_open(lambda: path.rename(path))
        if not os.access(path, os.W_OK):
            raise PermissionError(errno.EACCES, "it is read-only")


def _restore(backup: Path, path: Path) -> None:
    if not os.path.lexists(path):  # else it was never replaced, perhaps because it is open
        backup.replace(path)


def remove_partial_files(path: Path) -> None:
    """Remove the hidden files of `path`; no process may be writing it."""
    for hidden, _ in _find_hidden(path):
        discard(hidden)


def _remove_abandoned(path: Path) -> None:
    """Remove the hidden files of `path` that no process has locked."""
    for hidden, lock in _find_hidden(path):
        with suppress(OSError), ExitStack() as stack:
            with suppress(FileNotFoundError):  # a writer creates its lock first and removes it last
                file = os.open(lock, os.O_RDWR)
                stack.callback(os.close, file)
                if not _lock(file):  # it raises on a file system without locks, where a writer may be at work too
                    continue
                stack.pop_all()
                stack.callback(_release, lock, file)
            if hidden != lock:
                _remove(hidden)


def _find_hidden(path: Path) -> list[tuple[Path, Path]]:
    """Return the hidden files, folders and locks of a path, of any process, each with the path of its lock."""
    prefix = _prefix(path)
    length = len(prefix) + 8  # of a hidden name without its suffix
    return [
        (hidden, hidden.with_name(hidden.name[:length] + _LOCK_SUFFIX))
        for folder in (path.parent, path)
        for hidden in folder.glob(glob.escape(prefix) + "[0-9a-f]" * 8 + "*")
        if hidden.name[length:].lower() in (path.suffix.lower(), "", _LOCK_SUFFIX)
    ]


def _remove(path: Path) -> None:
    if path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def _prefix(path: Path) -> str:
    """Return the beginning of the hidden names of a path, which no other path in its folder shares."""
    name = path.name
    if len(os.fsencode(name)) > _MAX_NAME:
        name = f"{name[:32]}-{zlib.crc32(os.fsencode(name)):08x}"
    return f".{name}-"


def _draw_hidden_name(path: Path) -> str:
    """Return a random hidden name for a path.

    `tempfile` is no choice: on Windows it tries a read-only folder for hours, and its folders stay private.
    """
    return _prefix(path) + os.urandom(4).hex()


def decode_text(data: bytes) -> str:
    """Return the text of a file in UTF-8, -16 or -32, with or without a BOM; raises UnicodeDecodeError for others."""
    return data.decode(json.detect_encoding(data))


def unquote(line: str) -> str:
    """Return a line of a list without the blanks and quotes around it, which file managers add to copied paths."""
    line = line.strip()
    return line[1:-1] if len(line) > 1 and line[0] == line[-1] and line[0] in "\"'" else line
