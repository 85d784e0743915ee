"""The edges of a video's last output, beside its stored maps. Most further outputs need the same ones."""

from __future__ import annotations

import zipfile
from collections.abc import Callable, Generator, Iterable
from contextlib import suppress
from pathlib import Path

import cv2
import numpy as np

from isomer.errors import InputError
from isomer.media import Frame, SegmentedFrame
from isomer.media.images.decoded import Image
from isomer.media.matte import Matte, SoftAlpha
from isomer.pipeline.reuse import MAX_BYTES
from isomer.results.result_files import DAMAGE
from isomer.system.files import atomic_path

_PLANES = "alpha", "is_far"  # of a `Matte`
_PACK_BITS = 32773  # TIFF's number for run lengths
_MAX_BYTES = MAX_BYTES // 4  # beyond which none are kept: they would push out the maps of other videos, which cost more


class _NotStorableError(Exception):
    """The edges are too large, or not those of the network."""


def store_edges(
    frames: Iterable[SegmentedFrame], file: Path | None, compute_key: Callable[[], bytes]
) -> Generator[SegmentedFrame, None, None]:
    """Yield the frames, and write their edges with a key once all have passed. A full disk only ends the storing."""
    writer = _write(file, compute_key)
    try:
        next(writer, None)
        for frame in frames:
            with suppress(StopIteration):
                writer.send(frame)
            yield frame
            del frame  # large frames fill the memory
        next(writer, None)
    finally:
        writer.close()


def open_edges(file: Path | None, compute_key: Callable[[], bytes]) -> zipfile.ZipFile | None:
    """Open the file of `store_edges`; None if it is missing or damaged, or has another key."""
    files = None
    with suppress(*DAMAGE, ValueError):
        files = zipfile.ZipFile(file) if file else None
        if files and files.comment == compute_key() + _count_files(files) and files.testzip() is None:
            return files
    if files:
        files.close()
    return None


def read_edges(files: zipfile.ZipFile, position: int, frame: Frame, values: Image, is_soft: bool) -> SegmentedFrame:
    """Return what `EdgeRefiner` has returned for a frame and its map; `is_soft` stands for the edges `matte`."""
    alpha, is_far = (_decode(files.read(f"{name}/{position}.tiff")) for name in _PLANES)
    return SegmentedFrame.from_frame(frame, Matte(alpha, values, is_far), alpha=SoftAlpha(alpha) if is_soft else None)


def _write(file: Path | None, compute_key: Callable[[], bytes]) -> Generator[None, SegmentedFrame | None, None]:
    """Write the frames that are sent, until None comes. As a generator it suppresses its own errors and no others."""
    if file is None:
        return
    with (
        suppress(OSError, InputError, _NotStorableError),
        atomic_path(file) as temporary,
        zipfile.ZipFile(temporary, "w") as files,
    ):
        position = 0
        while (frame := (yield)) is not None:
            if not isinstance(matte := vars(frame)["probability"], Matte) or temporary.stat().st_size > _MAX_BYTES:
                raise _NotStorableError
            for name in _PLANES:
                files.writestr(zipfile.ZipInfo(f"{name}/{position}.tiff"), _encode(getattr(matte, name)))
            position += 1
        files.comment = compute_key() + _count_files(files)


def _encode(plane: Image) -> bytes:
    """Return a TIFF of run lengths. A PNG has half its size, but takes eight times as long to write."""
    return cv2.imencode(".tiff", plane, [cv2.IMWRITE_TIFF_COMPRESSION, _PACK_BITS])[1].tobytes()


def _decode(data: bytes) -> Image:
    return np.asarray(cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_UNCHANGED), np.uint8)


def _count_files(files: zipfile.ZipFile) -> bytes:
    """Return the number of files as text. A damaged table of contents can hide files, and has no checksum."""
    return b" %d" % len(files.filelist)
