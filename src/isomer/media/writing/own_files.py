"""Telling Isomer's unchanged outputs from other files, which no run replaces unless the user asks for it.

The proof is the recorded checksum. An output of an earlier release or of another machine has none, so it is judged by
what it has in it.
"""

import os
import re
import struct
import zipfile
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

import av
import cv2

from isomer.errors import InputError
from isomer.media.images import png
from isomer.media.images.files import decode_unchanged
from isomer.media.reading.demux import open_container, select_video_stream
from isomer.options import VideoOptions
from isomer.system.checksums import FileKind
from isomer.system.replacing import Origin, find_recorded_origin, has_content, refuse_foreign, refuse_project

_GIF_ENDING = b"\x21\xfe\x06Isomer\0;"  # a comment, and the last byte of every GIF
_WEBP_ENDING = b"ISMR\x08\0\0\0Isomer\0\0"  # a chunk that readers skip
_METADATA_START = b'{"__metadata__":{'  # of a safetensors header
_CHECKPOINT_START = _METADATA_START + b'"exported_by": "Isomer",'  # adds 24 bytes, so that tensors stay aligned
_HEAD_BYTES, _TAIL_BYTES = 2048, 8192  # of a file, which contain its mark

_ZIP_DATE = 1980, 1, 1, 0, 0, 0  # of all images in a zip

_SEALS = {
    ".exr": rb"\A(?s:.){8}software\0string\0\x06\0\0\0Isomerchannels\0",  # other programs sort the attributes
    ".tiff": rb"Isomer\0\0\Z",
    ".gif": re.escape(_GIF_ENDING) + rb"\Z",
    ".webp": re.escape(_WEBP_ENDING) + rb"\Z",
}
"""Patterns that a file loses when another program saves it."""

_COCO_START = rb'\A\{"info": \{"description": ".*"\},\r?\n"licenses": \[\],\r?\n'
_MARKS = {
    ".png": rb"tEXtSoftware\0Isomer",
    ".csv": rb"\Aprotocol,method,sequence,frames,",
    ".tex": rb"\A% protocol ",
    ".json": _COCO_START + rb'|\A\{"format": "isomer-prompts"|\A\[\r?\n\{"data": .*"model_version": "isomer"'
    rb'|\A\{\r?\n "protocol": \{',
    ".xml": rb"\A<\?xml .*\n<annotations>\r?\n<version>1\.1</version>\r?\n<meta>\r?\n<task>\r?\n<name>"
    rb"|<isomer>\s*<encoder ",  # a network for OpenVINO
    ".onnx": rb"\n\x07encoder\x12(?s:.){1,64}\n\x06stride\x12",
    ".pt2": rb"/extra/isomer",
    # Isomer writes trained checkpoints too, but only an export can be made again.
    ".safetensors": re.escape(_CHECKPOINT_START),
}
"""Patterns that an edited file may still have."""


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


def find_origin(path: Path) -> Origin:
    """Return whose a file is; one that cannot be read is not Isomer's."""
    origin = find_recorded_origin(path, FileKind.OUTPUT)
    if origin is not Origin.UNPROVEN:
        return origin
    with suppress(InputError, OSError, ValueError, zipfile.BadZipFile, av.error.FFmpegError):
        if _is_sealed(path):
            return Origin.OWN
    with suppress(OSError):
        if _is_marked(path):
            return Origin.UNPROVEN
    return Origin.OTHER


def _is_sealed(path: Path) -> bool:
    """Return whether a file shows that Isomer was the last program to save it."""
    suffix = path.suffix.lower()
    if suffix in _SEALS:
        return _has_pattern(path, _SEALS[suffix])
    if suffix == ".png":
        return _is_marked(path) and _has_own_compression(path)
    if suffix == ".zip":
        with zipfile.ZipFile(path) as archive:
            entries = {
                (Path(entry.filename).suffix, entry.date_time, entry.compress_type) for entry in archive.filelist
            }
        return entries == {(".png", _ZIP_DATE, zipfile.ZIP_STORED)}
    return suffix not in _MARKS and _is_own_video(path)


def _is_marked(path: Path) -> bool:
    """Return whether a file looks like an output, edited or not."""
    if path.suffix == ".bin":  # OpenVINO's bare weights, which belong to the graph beside them
        return _is_marked(path.with_suffix(".xml"))
    return path.suffix.lower() in _MARKS and _has_pattern(path, _MARKS[path.suffix.lower()])


def _has_pattern(path: Path, pattern: bytes) -> bool:
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
        file.seek(max(0, file.seek(0, os.SEEK_END) - _TAIL_BYTES))
        return bool(re.search(pattern, head + file.read()))


def _has_own_compression(path: Path) -> bool:
    """Editors keep the text of a PNG, but none compresses its pixels to the same bytes as Isomer."""
    data = path.read_bytes()
    stored = png.parse(data)
    if stored.header.color_type == png.PALETTE:
        data = png.replace_palette(stored, png.GRAY)
    _, encoded = cv2.imencode(".png", decode_unchanged(data, path))
    return png.parse(encoded.tobytes()).chunks[b"IDAT"] == stored.chunks.get(b"IDAT")


def _is_own_video(path: Path) -> bool:
    """Cameras and editors state a date or their version. Isomer states neither, so that a run repeats its bytes."""
    with open_container(path, VideoOptions.max_pixels) as container:
        stream = select_video_stream(container, path)
        tags, stream_tags = (
            {key.lower(): value for key, value in each.metadata.items()} for each in (container, stream)
        )
        if "creation_time" in tags or "encoder" in stream_tags:
            return False
        is_ffmpeg_mp4 = tags.get("minor_version") == "512" and "encoder" not in tags
        if not (is_ffmpeg_mp4 or tags.get("encoder") == "Lavf"):
            return False
        # Messengers strip those tags, but x264 and x265 list their settings in the stream.
        if stream.cctx.name == "h264":
            return b" mbtree=0" in bytes(next(container.demux(stream)))
        if stream.cctx.name == "hevc":
            return b" numa-pools=4 " in (stream.cctx.extradata or b"")
        return stream.cctx.name in ("prores", "vp9")


def check_outputs(*paths: Path) -> None:
    """Raise InputError, before the work begins, if an output would replace a project or somebody else's file."""
    for path in paths:
        refuse_project(path)
        refuse_foreign(find_other_file(path))


def find_other_file(path: Path) -> Path | None:
    """Return the path of an output if a file is there that somebody else has written or changed."""
    return path if has_content(path) and find_origin(path) is Origin.OTHER else None


def find_other_sheet(path: Path) -> Path | None:
    """Return the path of a sheet if a file is there that somebody else has written or changed; sheets have no mark."""
    origin = find_recorded_origin(path, FileKind.SAVED) if has_content(path) else Origin.OWN
    with suppress(InputError, OSError, ValueError):
        if origin is Origin.OWN or (origin is Origin.UNPROVEN and _has_own_compression(path)):
            return None
    return path


def is_earlier_image(path: Path) -> bool:
    """Return whether an image that a run does not write again is an unchanged one of an earlier run, and may go."""
    if path.is_symlink():
        return False
    if path.stem.isdecimal():
        return find_origin(path) is Origin.OWN
    return find_recorded_origin(path, FileKind.OUTPUT) is Origin.OWN  # a user's copy has the same seal


def find_other_image(folder: Path, suffix: str, names: Collection[str] | None) -> Path | None:
    """Return an image of somebody else that has the name of a frame; without `names`, frames have numbers."""
    if not folder.is_dir():
        return None
    if names is None:
        names = [file.stem for file in folder.glob(f"*{suffix}") if re.fullmatch("[0-9]{5,}", file.stem)]
    return next((file for name in sorted(names) if (file := find_other_file(folder / f"{name}{suffix}"))), None)
