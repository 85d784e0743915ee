"""Weights that are not in the package: fetch them from the Hugging Face Hub, check them, and join them with a graph.

The Hub's own client would add 33 MB to every installation, for one file. Its environment variables apply here too.
"""

from __future__ import annotations

import hashlib
import json
import logging
import os
import time
from pathlib import Path

from isomer.errors import InputError, reason
from isomer.files import atomic_path, report_write_errors
from isomer.progress import Progress
from isomer.runtime.cache import cache_folder
from isomer.weights import HUB, HubFile

FOLDER_VARIABLE = "ISOMER_DETECTOR"
"""Environment variable with a folder that has the file; the Hub and the cache are then not used."""

_PAUSES = (0, 1, 3)  # seconds before each attempt
_TIMEOUT, _MAX_TIMEOUT = 30, 3600  # seconds without an answer: by default, and at most
_MEGABYTE = 10**6
_FLOAT = 1  # ONNX's number for float32

_log = logging.getLogger(__name__)


def fetch_weights(file: HubFile) -> tuple[Path, bytes]:
    """Return the path and the checked content of a file, which is downloaded unless it is in the cache.

    Raises:
        InputError: The file cannot be downloaded, or the user's folder lacks it or has another.
    """
    if folder := os.environ.get(FOLDER_VARIABLE):
        path = Path(folder) / file.name
        if (content := _read_checked(path, file)) is None:
            problem = "damaged or another file" if path.is_file() else "no such file"
            raise InputError(f"{path}: {problem}; save {file.url} there, or unset {FOLDER_VARIABLE}")
        return path, content
    if (cache := cache_folder()) is None:
        raise _download_error(file, "no writable cache folder", "set XDG_CACHE_HOME to one")
    path = cache / f"{file.repository.replace('/', '--')}-{file.revision[:8]}" / file.name
    if (content := _read_checked(path, file)) is None:
        content = _download(file)
        with report_write_errors(path):
            path.parent.mkdir(exist_ok=True)
            with atomic_path(path) as temporary:
                temporary.write_bytes(content)
    return path, content


def _read_checked(path: Path, file: HubFile) -> bytes | None:
    try:
        content = path.read_bytes() if path.stat().st_size == file.size else b""
    except OSError:
        return None
    return content if _is_intact(content, file) else None


def _is_intact(content: bytes, file: HubFile) -> bool:
    return hashlib.sha256(content).hexdigest() == file.sha256


def _download(file: HubFile) -> bytes:
    from http.client import HTTPException
    from urllib.error import HTTPError, URLError

    if os.environ.get("HF_HUB_OFFLINE", "").lower() in ("1", "on", "true", "yes"):
        raise _download_error(file, "HF_HUB_OFFLINE is set", "unset it")
    _log.info("downloading %s from the Hugging Face Hub, once (%d MB)", file.repository, round(file.size / _MEGABYTE))
    for pause in _PAUSES:
        time.sleep(pause)
        try:
            if _is_intact(content := _request(file), file):
                return content
            problem = "it arrived damaged"
        except HTTPError as error:
            problem = f"HTTP status {error.code}"
            error.close()
        except (OSError, HTTPException, ValueError) as error:  # ValueError: of a variable
            cause = error.reason if isinstance(error, URLError) else error
            problem = cause if isinstance(cause, str) else reason(cause)
    raise _download_error(file, problem, "try again")


def _request(file: HubFile) -> bytes:
    from urllib.request import urlopen

    url = (os.environ.get("HF_ENDPOINT") or HUB).rstrip("/") + file.url.removeprefix(HUB)
    timeout = max(float(os.environ.get(f"HF_HUB_{step}_TIMEOUT") or _TIMEOUT) for step in ("ETAG", "DOWNLOAD"))
    count, parts = -(-file.size // _MEGABYTE), []
    with (
        urlopen(url, timeout=min(timeout, _MAX_TIMEOUT)) as response,
        Progress(count, "megabyte", shown=_log.isEnabledFor(logging.INFO)) as bar,
    ):
        for _ in range(count):
            parts.append(response.read(_MEGABYTE))
            bar.step()
    return b"".join(parts)


def _download_error(file: HubFile, problem: str, remedy: str) -> InputError:
    return InputError(
        f"{file.repository}: cannot be downloaded ({problem}); {remedy}, or save {file.url} in a folder and set "
        f"{FOLDER_VARIABLE} to that folder"
    )


def add_weights(graph: bytes, checkpoint: bytes) -> bytes:
    """Return an ONNX model with the float32 tensors of a safetensors file, under their names.

    Runtimes read external weights only from the graph's own folder, so neither from the cache nor from a user's.
    Protocol buffers merge when they are concatenated, which spares the package `onnx`.
    """
    start = 8 + int.from_bytes(checkpoint[:8], "little")
    parts: list[bytes | memoryview] = [graph]
    for name, entry in json.loads(checkpoint[8:start]).items():
        if entry.get("dtype") == "F32":
            begin, end = entry["data_offsets"]
            # TensorProto: dims = 1, data_type = 2, name = 8, raw_data = 9
            head = b"".join(_encode_number(1, side) for side in entry["shape"]) + _encode_number(2, _FLOAT)
            head += _encode_length(8, len(name.encode())) + name.encode() + _encode_length(9, end - begin)
            for field in (5, 7):  # GraphProto.initializer, in ModelProto.graph
                head = _encode_length(field, len(head) + end - begin) + head
            parts += [head, memoryview(checkpoint)[start + begin : start + end]]
    return b"".join(parts)


def _encode_number(field: int, number: int) -> bytes:
    return bytes([field << 3]) + _encode_varint(number)


def _encode_length(field: int, length: int) -> bytes:
    return bytes([field << 3 | 2]) + _encode_varint(length)


def _encode_varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + _encode_varint(number >> 7)
