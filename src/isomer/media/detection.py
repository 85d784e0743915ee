"""Images and videos, recognized by their first bytes."""

import re
from pathlib import Path

from isomer.errors import InputError
from isomer.media.reading.demux import open_container, select_video_stream
from isomer.options import VideoOptions

HEAD_BYTES = 65_536
"""Bytes from which the format and usually the size of an image are known; long profiles may come before the size."""

_ANIMATION_FLAGS = re.escape(bytes(flags for flags in range(256) if flags & 2))  # in the header of a WebP
_SIGNATURES = {
    "apng": rb"\x89PNG\r\n\x1a\n(?s:.){25}(?:(?!IDAT)(?s:.))*acTL",
    "png": rb"\x89PNG\r\n\x1a\n",
    "jpeg": rb"\xff\xd8\xff",
    "animated webp": rb"RIFF(?s:.){4}WEBPVP8X(?s:.){4}[%s]" % _ANIMATION_FLAGS,
    "webp": rb"RIFF(?s:.){4}WEBP",
    "bmp": rb"BM(?s:.){4}\0\0\0\0",
    "tiff": rb"II[*+]\0|MM\0[*+]",
    "netpbm": rb"P[1-6]\s(?:\s|#[^\n]*\n)*\d+\s+\d+\s",
    "exr": rb"\x76\x2f\x31\x01",
    "dpx": rb"SDPX|XPDS",
    "jpeg2000": rb"\0\0\0\x0cjP  |\xff\x4f\xff\x51",
    "animated avif": rb"(?s:.){4}ftypavis",
    "heif": rb"(?s:.){4}ftyp(?:hei[cxms]|mif1|avif)",
}
ANIMATIONS = frozenset({"apng", "animated webp", "animated avif"})
"""Formats of animated images, which are videos."""
_TARGA = re.compile(rb"(?s:.)[\0\1][\1-\3\x09-\x0b](?s:.){13}[\x08\x0f\x10\x18\x20]")
"""Start of a TGA file, which has no signature, so that others may begin alike."""

VIDEO_SUFFIXES = frozenset(
    f".{name}"
    for name in (
        *("264", "265", "3g2", "3gp", "asf", "avi", "dav", "dv", "f4v", "flv", "gif", "h264", "h265", "hevc", "ivf"),
        *("m2t", "m2ts", "m2v", "m4v", "mjpeg", "mjpg", "mkv", "mod", "mov", "mp4", "mpe", "mpeg", "mpg", "mts", "mxf"),
        *("nut", "ogm", "ogv", "qt", "rm", "rmvb", "tod", "ts", "vob", "webm", "wmv", "wtv", "y4m"),
    )
)
"""Usual suffixes of videos."""

_CONTAINER = re.compile(
    rb"""(?sx)
    .{4}(?:ftyp|moov|mdat|wide) | \x1a\x45\xdf\xa3 | RIFF.{4}AVI | FLV\x01 | \0\0\x01[\xb3\xba] | \x47.{187}\x47 |
    .{4}\x47.{191}\x47 | \x30\x26\xb2\x75 | OggS | \x06\x0e\x2b\x34 | \x1f\x07\0 | DHAV | DKIF | YUV4MPEG2 | GIF8 |
    \.RMF | \0?\0\0\x01[\x09\x67\x27\x40\x46]
    """
)
"""First bytes of the formats that videos have; some of them may hold audio alone."""


def detect_image(head: bytes) -> str | None:
    """Return the format of the image that starts with `head`, or None if it is no image of a known format."""
    return next((name for name, signature in _SIGNATURES.items() if re.match(signature, head)), None)


def may_be_targa(head: bytes) -> bool:
    """Tell whether data that no other format claims may be a TGA image."""
    return bool(_TARGA.match(head)) and head[12:14] != b"\0\0" != head[14:16]


def is_video(path: Path) -> bool:
    """Tell whether a file is a video; one with the name of a video is, even if it is damaged."""
    if path.suffix.lower() in VIDEO_SUFFIXES:
        return True
    try:
        with path.open("rb") as file:
            head = file.read(HEAD_BYTES)
        kind = detect_image(head)
        if kind in ANIMATIONS:
            return True
        if not _CONTAINER.match(head) or kind:
            return False
        with open_container(path, VideoOptions.max_pixels) as container:
            select_video_stream(container, path)
    except InputError, OSError:
        return False
    return True
