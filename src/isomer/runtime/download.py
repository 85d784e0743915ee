"""Weights that are not in the package: find or download them, and check them."""

from __future__ import annotations

import hashlib
import logging
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from isomer.errors import InputError
from isomer.runtime.cache import create_writable, locate_cache
from isomer.runtime.hub_settings import is_enabled, locate_hub_cache
from isomer.system.files import lock_file, report_write_errors, retry_while_open
from isomer.weights import HubFile

FOLDER_VARIABLE = "ISOMER_DETECTOR"
"""Environment variable with a folder that has the file; the Hub and the cache are then not used."""

_LOCK_PAUSE = 0.2  # seconds between the checks whether another process has finished its download

_log = logging.getLogger(__name__)


def fetch_weights(file: HubFile, folder_variable: str | None = FOLDER_VARIABLE) -> tuple[Path, bytes]:
    """Return the path and the checked content of a file; it is downloaded unless Isomer's or the Hub's cache has it.

    The environment variable may name a folder with the file instead.

    Raises:
        InputError: The file cannot be downloaded, or the user's folder lacks it or has another.
    """
    if folder_variable and (folder := os.environ.get(folder_variable)):
        path = Path(folder) / file.name
        if (content := _read_checked(path, file)) is None:
            problem = "damaged or another file" if path.is_file() else "no such file"
            raise InputError(f"{path}: {problem}; save {file.url} there, or unset {folder_variable}")
        return path, content
    for path in _list_cached_paths(file):
        if (content := _read_checked(path, file)) is not None:
            return path, content
    from isomer.runtime.hub_client import DownloadError  # few runs need HTTP and TLS

    try:
        return _download(file)
    except DownloadError as error:
        use = f"in a folder and set {folder_variable} to that folder" if folder_variable else "and give its path"
        raise InputError(f"{file.repository}: cannot be downloaded {error}, or save {file.url} {use}") from None


def is_fetched(file: HubFile) -> bool:
    """Whether `fetch_weights` finds a file without a download."""
    folder = os.environ.get(FOLDER_VARIABLE)
    return any(path.is_file() for path in ([Path(folder, file.name)] if folder else _list_cached_paths(file)))


def _list_cached_paths(file: HubFile) -> list[Path]:
    """Return the places of a file in Isomer's cache and in the Hub's, which is the first if the user has chosen it."""
    name, own_cache, hub_cache = file.repository.replace("/", "--"), locate_cache(), locate_hub_cache()
    folders = [
        own_cache and own_cache / f"{name}-{file.revision[:8]}",
        hub_cache and hub_cache / f"models--{name}" / "snapshots" / file.revision,
    ]
    if os.environ.get("HF_HOME") or os.environ.get("HF_HUB_CACHE"):
        folders.reverse()
    return [folder / file.name for folder in folders if folder]


def _read_checked(path: Path, file: HubFile) -> bytes | None:
    try:
        content = path.read_bytes() if path.stat().st_size == file.size else b""
    except OSError:
        return None
    return content if hashlib.sha256(content).hexdigest() == file.sha256 else None


@contextmanager
def _wait_for_lock(path: Path) -> Iterator[None]:
    """Lock a path, so that the workers of a batch or a server download it once."""
    for attempt in count():
        with lock_file(path) as is_locked:
            if is_locked:
                yield
                return
        if not attempt:
            _log.info("%s: another process downloads it; waiting", path)
        time.sleep(_LOCK_PAUSE)


def _download(file: HubFile) -> tuple[Path, bytes]:
    """Download a file to the first writable cache; after an error, the next call goes on with the rest."""
    from isomer.runtime.hub_client import DownloadError, download_rest

    if is_enabled("HF_HUB_OFFLINE"):
        raise DownloadError("HF_HUB_OFFLINE is set", "unset it")
    path = next((path for path in _list_cached_paths(file) if create_writable(path.parent)), None)
    if path is None:
        raise DownloadError("no writable cache folder", "set XDG_CACHE_HOME to one")
    with report_write_errors(path), _wait_for_lock(path):
        if content := _read_checked(path, file):  # another process has downloaded it meanwhile
            return path, content
        _log.info("downloading %s from the Hugging Face Hub, once (%d MB)", file.repository, round(file.size / 1e6))
        part = path.with_name(f".{path.name}.part")
        for _ in range(2):  # the part of an earlier run may be damaged
            download_rest(file, part)
            if (content := _read_checked(part, file)) is not None:
                retry_while_open(lambda: part.replace(path))
                return path, content
            retry_while_open(part.unlink)
        raise DownloadError("it arrived damaged")
