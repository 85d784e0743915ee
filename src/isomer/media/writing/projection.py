"""The marks of 360-degree and stereo video in an output.

FFmpeg writes them if the stream has them as side data, which PyAV cannot set but can copy from another stream. So they
are put into the header of an empty Matroska file, in memory, and copied from there. RFC 9559 defines its elements.
"""

import struct
import warnings
from io import BytesIO
from pathlib import Path

import av
from av import VideoStream
from av.bitstream import BitStreamFilterContext

from isomer.media.frame import Presentation, Sphere, Stereo

_CODEC_IDS = {"h264": b"V_MPEG4/ISO/AVC", "hevc": b"V_MPEGH/ISO/HEVC", "prores": b"V_PRORES", "vp9": b"V_VP9"}
_PROJECTION_TYPES = {"equirectangular": 1, "cubemap": 2}
_STEREO_MODES = {
    "side by side": (1, 11),
    "top and bottom": (3, 2),
    "checkerboard": (5, 4),
    "rows": (7, 6),
    "columns": (9, 8),
    "frames": (13, 14),
}
"""Matroska's number of each packing, with the left and with the right eye first."""
_WRITABLE_MODES = {".mp4": {1, 3}, ".webm": {1, 2, 3, 11}, ".mkv": set(range(1, 15))}
"""The modes that FFmpeg can write, by the suffix of the file."""

_EBML, _DOC_TYPE, _SEGMENT, _TRACKS, _CLUSTER, _TIMESTAMP = 0x1A45DFA3, 0x4282, 0x18538067, 0x1654AE6B, 0x1F43B675, 0xE7
_TRACK, _TRACK_NUMBER, _TRACK_TYPE, _CODEC_ID = 0xAE, 0xD7, 0x83, 0x86
_VIDEO, _WIDTH, _HEIGHT, _STEREO_MODE = 0xE0, 0xB0, 0xBA, 0x53B8
_PROJECTION, _PROJECTION_TYPE, _PROJECTION_PRIVATE = 0x7670, 0x7671, 0x7672
_POSE = 0x7673, 0x7674, 0x7675  # yaw, pitch and roll


def mark_projection(stream: VideoStream, presentation: Presentation, path: Path, suffix: str) -> None:
    """Mark a new stream as 360-degree or stereo video, or warn that a file with this suffix cannot state it.

    This resets the other settings of the encoder, except its options.
    """
    sphere, stereo = presentation.sphere, presentation.stereo
    if not (sphere or stereo):
        return
    if not _can_state(sphere, stereo, suffix):  # with one mark but not the other, players would distort it
        marks = " and ".join(name for name, mark in (("360 degrees", sphere), ("stereo 3D", stereo)) if mark)
        others = [other for other in _WRITABLE_MODES if _can_state(sphere, stereo, other)]
        remedy = "set that in your editor or player" + (f", or write a {others[0]}" if others else "")
        warnings.warn(f"{path.name}: cannot be marked as {marks} like the video; {remedy}", stacklevel=2)
        return
    header = _create_header(_CODEC_IDS[stream.cctx.codec.canonical_name], sphere, stereo)
    with av.open(BytesIO(header), "r", "matroska") as marked:
        BitStreamFilterContext("null", marked.streams.video[0], stream)


def _can_state(sphere: Sphere | None, stereo: Stereo | None, suffix: str) -> bool:
    if suffix == ".mov":  # Apple's marks have neither bounds nor a pose, and FFmpeg writes no packing
        return not stereo and sphere == Sphere("equirectangular", (0, 0, 0), (0, 0, 0, 0), 0)
    has_mode = not stereo or _find_mode(stereo) in _WRITABLE_MODES.get(suffix, ())
    return suffix in _WRITABLE_MODES and has_mode and (not sphere or sphere.projection in _PROJECTION_TYPES)


def _find_mode(stereo: Stereo) -> int:
    return _STEREO_MODES[stereo.packing][stereo.is_right_first]


def _create_header(codec_id: bytes, sphere: Sphere | None, stereo: Stereo | None) -> bytes:
    """Return a Matroska file with one video track that has these marks, and no frame."""
    video = [_element(_WIDTH, 16), _element(_HEIGHT, 16)]
    if stereo:
        video.append(_element(_STEREO_MODE, _find_mode(stereo)))
    if sphere:
        numbers = (0, sphere.padding) if sphere.projection == "cubemap" else sphere.bounds  # 0 is the usual layout
        kind = _element(_PROJECTION_TYPE, _PROJECTION_TYPES[sphere.projection])
        private = _element(_PROJECTION_PRIVATE, 0, *numbers)  # after a version
        pose = (_element(name, struct.pack(">d", angle)) for name, angle in zip(_POSE, sphere.pose, strict=True))
        video.append(_element(_PROJECTION, kind, private, *pose))
    facts = _element(_TRACK_NUMBER, 1), _element(_TRACK_TYPE, 1), _element(_CODEC_ID, codec_id)
    tracks = _element(_TRACKS, _element(_TRACK, *facts, _element(_VIDEO, *video)))
    segment = _element(_SEGMENT, tracks, _element(_CLUSTER, _element(_TIMESTAMP, 0)))
    return _element(_EBML, _element(_DOC_TYPE, b"matroska")) + segment


def _element(identifier: int, *parts: bytes | int) -> bytes:
    """Return an element of Matroska; its size and each number take four bytes."""
    content = b"".join(part if isinstance(part, bytes) else part.to_bytes(4) for part in parts)
    return identifier.to_bytes(4).lstrip(b"\0") + (1 << 28 | len(content)).to_bytes(4) + content
