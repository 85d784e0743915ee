"""Cache of converted and compiled networks, so that only the first use of a network is slow.

An entry is a folder that appears whole, with the checksums of its files, and never changes: other processes may have
its files mapped into memory. Entries can be deleted at any time, and those that were used longest ago are, when all
together exceed `MAX_BYTES`. Without a writable folder there is no cache.
"""

import hashlib
import logging
import os
import re
import shutil
import time
import zlib
from collections.abc import Callable, Sequence
from contextlib import nullcontext, suppress
from pathlib import Path
from uuid import uuid4

import numpy as np

from isomer.errors import reason
from isomer.runtime.model_files import list_model_files
from isomer.system.cache_folder import cache_folder
from isomer.system.fingerprint import find_version, fingerprint, fingerprint_code, read_chunks
from isomer.system.steps import mark_set_up

MAX_BYTES = 1_000_000_000
"""Limit of all converted and compiled networks together."""

_CHECKSUMS = "checksums.txt"
# Downloads stay, and so do the small results of the self-tests: a second test might select another precision.
_PRUNABLE = re.compile(r"(openvino|onnx|coreml)(-[0-9a-f]+)+")
_TEMPORARY = re.compile(r"\.[0-9a-f]{32}")
_MAX_WRITING = 3600  # seconds after which an unfinished entry is that of a killed process
_BLOCK = 2**12  # bytes that are summed for a checksum

_log = logging.getLogger(__name__)


def get_network_folder(weights: Path | bytes, packages: Sequence[str], kind: str = "") -> Path | None:
    """Return the entry of one network, which also depends on the versions of packages; None without a cache.

    Its name begins with the kind, by default with the first package.
    """
    folder, versions = cache_folder(), [find_version(package) for package in packages]
    if folder is None or None in versions:  # in a frozen program, entries of other versions could be mistaken
        return None
    if isinstance(weights, bytes):
        network = hashlib.sha256(weights).hexdigest()
    else:
        network = fingerprint(files=list_model_files(weights))
    key = fingerprint(network, fingerprint_code("model", "runtime"), versions)
    return folder / f"{kind or packages[0]}-{key}"


def derive_folder(folder: Path | None, variant: object) -> Path | None:
    """Return the entry of a variant of a network, such as one compiled for a shape; `str(variant)` is its key."""
    return folder and folder.with_name(f"{folder.name}-{fingerprint(str(variant))[:16]}")


def load_or_create[T](
    folder: Path | None, read: Callable[[Path], T], create: Callable[[], T], write: Callable[[T, Path], object]
) -> T:
    """Read a network from its entry or, if that is missing or damaged, create it and write it there."""
    if folder and folder.is_dir():
        if stored := _read_entry(folder, read):
            return stored[0]
        _log.info("%s: damaged; created again", folder)
        shutil.rmtree(folder, ignore_errors=True)
    with mark_set_up() if folder else nullcontext():
        network = create()
    if folder:
        temporary = _name_temporary(folder)
        try:
            temporary.mkdir()
            write(network, temporary)
            (temporary / _CHECKSUMS).write_bytes(_list_checksums(temporary))
            with suppress(OSError):
                temporary.replace(folder)
            # The first run takes what later ones will, so that a self-test finds a runtime that stores it wrongly.
            # The entry may also be that of a faster process, which has timed the precisions differently.
            if stored := _read_entry(folder, read):
                network = stored[0]
        except (OSError, RuntimeError) as error:  # RuntimeError: from OpenVINO, if the disk is full
            _log.info("%s: cannot store the converted network there (%s)", folder.parent, reason(error))
        finally:
            shutil.rmtree(temporary, ignore_errors=True)
        prune(newest=folder)
    return network


def prune(newest: Path) -> None:
    """Mark an entry as used, and remove those beside it that were used longest ago, until the rest fits the limit."""
    entries = []
    with suppress(OSError):
        os.utime(newest)
    for entry in newest.parent.glob("*"):
        with suppress(OSError):  # another process may remove it at the same time
            if _PRUNABLE.fullmatch(entry.name):
                size = sum(file.stat().st_size for file in entry.rglob("*") if file.is_file())
                entries.append((entry == newest, entry.stat().st_mtime, size, entry))
            elif _TEMPORARY.fullmatch(entry.name) and time.time() - entry.stat().st_mtime > _MAX_WRITING:
                shutil.rmtree(entry)
    total = 0
    for is_newest, _, size, entry in sorted(entries, reverse=True):
        total += size
        if total > MAX_BYTES and not is_newest:
            # It vanishes whole, as it appeared. Windows refuses this while another process has one of its files open.
            with suppress(OSError):
                shutil.rmtree(entry.rename(_name_temporary(entry)))


def _read_entry[T](folder: Path, read: Callable[[Path], T]) -> tuple[T] | None:
    """Read an entry and mark it as used. Return its content in a tuple, or None if it is damaged."""
    with suppress(OSError):
        os.utime(folder)
    with suppress(Exception):  # every runtime has its own exceptions
        if (folder / _CHECKSUMS).read_bytes() == _list_checksums(folder):
            return (read(folder),)
    return None


def _name_temporary(folder: Path) -> Path:
    return folder.with_name(f".{uuid4().hex}")


def _list_checksums(folder: Path) -> bytes:
    files = sorted(file for file in folder.glob("[!.]*") if file.name != _CHECKSUMS)
    return "".join(f"{_compute_checksum(file):08x} {file.name}\n" for file in files).encode()


def _compute_checksum(file: Path) -> int:
    """Return the CRC-32 of the sums of a file's blocks. It finds damage far faster than that of all bytes."""
    checksum = 0
    for chunk in read_chunks(file):
        end = len(chunk) - len(chunk) % _BLOCK
        sums = np.frombuffer(chunk, np.uint64, end // 8).reshape(-1, _BLOCK // 8).sum(1)
        checksum = zlib.crc32(sums.tobytes() + chunk[end:], checksum)
    return checksum
