"""Telling Isomer's outputs from other files, which no run replaces unless the user asks for it."""

import os
import re
import struct
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

import av

from isomer.errors import InputError
from isomer.media.reading.demux import open_container, select_video_stream
from isomer.options import VideoOptions

_GIF_ENDING = b"\x21\xfe\x06Isomer\0;"  # a comment, and the last byte of every GIF
_WEBP_ENDING = b"ISMR\x08\0\0\0Isomer\0\0"  # a chunk that readers skip
_METADATA_START = b'{"__metadata__":{'  # of a safetensors header
_CHECKPOINT_START = _METADATA_START + b'"exported_by": "Isomer",'  # adds 24 bytes, so that tensors stay aligned
_HEAD_BYTES, _TAIL_BYTES = 2048, 8192  # of a file, which contain its mark

_COCO_START = rb'\A\{"info": \{"description": ".*"\},\r?\n"licenses": \[\],\r?\n'
_MARKS = {
    ".png": rb"tEXtSoftware\0Isomer",
    ".exr": rb"software\0string\0\x06\0\0\0Isomer",
    ".tiff": rb"Isomer\0\0\Z",
    ".gif": re.escape(_GIF_ENDING) + rb"\Z",
    ".webp": re.escape(_WEBP_ENDING) + rb"\Z",
    ".zip": rb"\APK\x03\x04(?s:.){4}\0\0\0\0\x21\0",  # an image without compression, dated 1980
    # An annotation tool that saves a document again gives it another layout.
    ".json": _COCO_START + rb'|\A\{"format": "isomer-prompts"|\A\[\r?\n\{"data": .*"model_version": "isomer"',
    ".xml": rb"\A<\?xml .*\n<annotations>\r?\n<version>1\.1</version>\r?\n<meta>\r?\n<task>\r?\n<name>"
    rb"|<isomer>\s*<encoder ",  # a network for OpenVINO
    ".onnx": rb"\n\x07encoder\x12(?s:.){1,64}\n\x06stride\x12",
    ".pt2": rb"/extra/isomer",
    # Isomer writes trained checkpoints too, but only an export can be made again.
    ".safetensors": re.escape(_CHECKPOINT_START),
}


def sign_gif(data: bytes) -> bytes:
    """Return a GIF that names Isomer at its end."""
    return data[:-1] + _GIF_ENDING


def sign_webp(data: bytes) -> bytes:
    """Return a WebP that names Isomer at its end."""
    content = data[8:] + _WEBP_ENDING
    return struct.pack("<4sI", b"RIFF", len(content)) + content


def sign_checkpoint(data: bytes) -> bytes:
    """Return a checkpoint of Isomer that is marked as an export; what is trained from it does not inherit the mark."""
    end = 8 + int.from_bytes(data[:8], "little")
    header = data[8:end].replace(_METADATA_START, _CHECKPOINT_START, 1)
    return struct.pack("<Q", len(header)) + header + data[end:]


def is_written_by_isomer(path: Path) -> bool:
    """Return whether a file is an output of Isomer; one that cannot be read is none."""
    with suppress(InputError, OSError, av.error.FFmpegError):
        if path.suffix == ".bin":  # OpenVINO's bare weights, which belong to the graph beside them
            return is_written_by_isomer(path.with_suffix(".xml"))
        if path.suffix not in _MARKS:
            return _is_own_video(path)
        with path.open("rb") as file:
            head = file.read(_HEAD_BYTES)
            file.seek(max(0, file.seek(0, os.SEEK_END) - _TAIL_BYTES))
            return bool(re.search(_MARKS[path.suffix], head + file.read()))
    return False


def _is_own_video(path: Path) -> bool:
    """Cameras and editors state a date or their version. Isomer states neither, so that a run repeats its bytes."""
    with open_container(path, VideoOptions.max_pixels) as container:
        tags = {key.lower(): value for key, value in container.metadata.items()}
        if "creation_time" in tags or tags.get("encoder", "Lavf") != "Lavf":
            return False
        stream = select_video_stream(container, path)
        # Messengers strip these tags from H.264, but x264 lists its settings in the first frame.
        return stream.cctx.name != "h264" or b" mbtree=0" in bytes(next(container.demux(stream)))


def find_other_file(path: Path) -> Path | None:
    """Return the path of an output if a file is there that Isomer has not written."""
    # The functions of `os.path` never raise; the writer reports a path that cannot be used.
    has_content = os.path.isfile(path) and os.path.getsize(path) > 0  # noqa: PTH113, PTH202
    return path if has_content and not is_written_by_isomer(path) else None


def find_other_image(folder: Path, suffix: str, names: Collection[str] | None) -> Path | None:
    """Return an image that is not Isomer's and has the name of a frame; without `names`, frames have numbers."""
    if not os.path.isdir(folder):  # noqa: PTH112
        return None
    if names is None:
        names = [file.stem for file in folder.glob(f"*{suffix}") if re.fullmatch("[0-9]{5,}", file.stem)]
    return next((file for name in sorted(names) if (file := find_other_file(folder / f"{name}{suffix}"))), None)
