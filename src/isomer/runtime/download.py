"""Weights that are not in the package: find or download them, and check them."""

import hashlib
import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from isomer.errors import InputError
from isomer.system.cache_folder import locate_cache
from isomer.system.files import discard
from isomer.weights import HubFile

FOLDER_VARIABLE = "ISOMER_DETECTOR"
"""Environment variable with a folder that has the file; the Hub and the cache are then not used."""


def fetch_weights(file: HubFile, folder_variable: str | None = FOLDER_VARIABLE) -> tuple[Path, bytes]:
    """Return the path and the checked content of a file; it is downloaded unless a cache has it.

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
    for path in _find_cached(file):
        if (content := _read_checked(path, file)) is not None:
            return path, content
        _discard_damaged(path)
    from isomer.runtime.hub_client import DownloadError, download  # few runs need HTTP and TLS

    try:
        path = download(file)
        if (content := _read_checked(path, file)) is None:
            _discard_damaged(path)
            raise DownloadError("(it arrived damaged); try again")
        return path, content
    except DownloadError as error:
        use = f"in a folder and set {folder_variable} to that folder" if folder_variable else "and give its path"
        raise InputError(f"{file.repository}: cannot be downloaded {error}, or save {file.url} {use}") from None


def is_fetched(file: HubFile) -> bool:
    """Whether `fetch_weights` finds a file without a download."""
    if folder := os.environ.get(FOLDER_VARIABLE):
        return Path(folder, file.name).is_file()
    return any(_find_cached(file))


def _find_cached(file: HubFile) -> Iterator[Path]:
    """Yield the copies of a file: in Isomer's cache, where releases up to 0.7.0 have stored it, and in the Hub's."""
    name = f"{file.repository.replace('/', '--')}-{file.revision[:8]}"
    with suppress(OSError):
        if (cache := locate_cache()) and (cache / name / file.name).is_file():
            yield cache / name / file.name
    from huggingface_hub import try_to_load_from_cache

    with suppress(OSError):
        if isinstance(path := try_to_load_from_cache(file.repository, file.name, revision=file.revision), str):
            yield Path(path)


def _read_checked(path: Path, file: HubFile) -> bytes | None:
    try:
        content = path.read_bytes() if path.stat().st_size == file.size else b""
    except OSError:
        return None
    return content if hashlib.sha256(content).hexdigest() == file.sha256 else None


def _discard_damaged(path: Path) -> None:
    """Remove a cached file, which the Hub's client would return again; it may be a link to its content."""
    if os.access(path, os.R_OK):  # else it may be another user's sound copy
        discard(path.resolve())
        discard(path)
