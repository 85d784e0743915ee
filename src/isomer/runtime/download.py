"""Weights that are not in the package: fetch them from the Hugging Face Hub, check them, and join them with a graph."""

from __future__ import annotations

import hashlib
import json
import logging
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from isomer.errors import InputError, reason
from isomer.weights import HubFile

FOLDER_VARIABLE = "ISOMER_DETECTOR"
"""Environment variable with a folder that has the file; the Hub and its cache are then not used."""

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
    if (cached := _find_in_cache(file)) and (content := _read_checked(cached, file)):
        return cached, content
    path = _download(file, is_replaced=cached is not None)
    if (content := _read_checked(path, file)) is None:
        with suppress(OSError):  # other programs share the cache, and do not check
            path.resolve().unlink()
            path.unlink(missing_ok=True)
        raise _download_error(file, "the file arrived damaged")
    return path, content


def _read_checked(path: Path, file: HubFile) -> bytes | None:
    try:
        content = path.read_bytes() if path.stat().st_size == file.size else b""
    except OSError:
        return None
    return content if hashlib.sha256(content).hexdigest() == file.sha256 else None


def _find_in_cache(file: HubFile) -> Path | None:
    from huggingface_hub import try_to_load_from_cache

    path = try_to_load_from_cache(file.repository, file.name, revision=file.revision)
    return Path(path) if isinstance(path, str) else None


def _download(file: HubFile, is_replaced: bool) -> Path:
    from huggingface_hub import hf_hub_download

    _log.info("downloading %s from the Hugging Face Hub, once (%d MB)", file.repository, round(file.size / 1e6))
    try:
        with _silence_client():
            return Path(hf_hub_download(file.repository, file.name, revision=file.revision, force_download=is_replaced))
    except Exception as error:  # the client and the libraries below it have no common base class
        _log.debug("", exc_info=True)
        is_local = isinstance(error, OSError) and error.filename
        raise _download_error(file, reason(error) if is_local else "the Hub cannot be reached") from error


@contextmanager
def _silence_client() -> Iterator[None]:
    """Turn off the client's telemetry, and its messages, so that a failure is one line; if quiet, its bar too."""
    from huggingface_hub import constants
    from huggingface_hub.utils.tqdm import are_progress_bars_disabled, disable_progress_bars, enable_progress_bars

    logger = logging.getLogger("huggingface_hub")
    level, hides_bar = logger.level, not (_log.isEnabledFor(logging.INFO) or are_progress_bars_disabled())
    if hides_bar:
        disable_progress_bars()
    logger.setLevel(logging.CRITICAL)
    was_private, constants.HF_HUB_DISABLE_TELEMETRY = constants.HF_HUB_DISABLE_TELEMETRY, True
    try:
        yield
    finally:
        logger.setLevel(level)
        constants.HF_HUB_DISABLE_TELEMETRY = was_private
        if hides_bar:
            enable_progress_bars()


def _download_error(file: HubFile, problem: str) -> InputError:
    return InputError(
        f"{file.repository}: cannot be downloaded ({problem}); try again, or save {file.url} in a folder and set "
        f"{FOLDER_VARIABLE} to that folder"
    )


def add_weights(graph: bytes, checkpoint: bytes) -> bytes:
    """Return an ONNX model with the float32 tensors of a safetensors file, under their names.

    Runtimes read external weights only from the graph's own folder and not through links, so not from the Hub's cache.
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
