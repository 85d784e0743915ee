"""Chunks of PNG files, and a decoder of gray levels and palette indices.

It decodes a mask 1.3 to 1.5 times as fast as OpenCV and Pillow, and 4 to 5 times with zlib-ng (the extra `fast`), with
the same results. OpenCV has no palettes and no chunks of text or color space, and Pillow no colors of 16 bits.
"""

import struct
import zlib
from contextlib import suppress
from importlib import import_module
from types import ModuleType
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

GRAY, PALETTE = 0, 3
"""PNG color types."""

_SIGNATURE = b"\x89PNG\r\n\x1a\n"
_HEAD = 33  # bytes of the signature and the header chunk
_SUB = 1  # filter of rows that store the difference of each byte from the one to its left
_MAX_SAMPLES = 1 << 23  # number of bytes whose sum fits into 32 bits
_NOT_AS_STORED = frozenset({b"acTL", b"eXIf", b"tRNS"})  # animation, orientation, transparency

_zlib: ModuleType = zlib
with suppress(ImportError):
    _zlib = import_module("zlib_ng.zlib_ng")


class Header(NamedTuple):
    """Header of a PNG."""

    width: int  # in pixels
    height: int  # in pixels
    depth: int  # bits per sample
    color_type: int


class Png(NamedTuple):
    """Header and chunks of a PNG."""

    header: Header
    chunks: dict[bytes, bytes]  # content by type; chunks of one type are joined


def read_header(data: bytes) -> Header | None:
    """Return the header of the PNG that starts with `data`; None if it is no PNG."""
    if not data.startswith(_SIGNATURE) or len(data) < _HEAD:
        return None
    return Header(*struct.unpack_from(">IIBB", data, 16))


def parse(data: bytes) -> Png:
    """Split a PNG into its chunks; raises ValueError if a chunk is truncated or damaged."""
    if not data.startswith(_SIGNATURE):
        raise ValueError("no PNG signature")
    chunks: dict[bytes, list[bytes]] = {}
    position, kind = len(_SIGNATURE), b""
    try:
        while kind != b"IEND":
            length, kind = struct.unpack_from(">I4s", data, position)
            content = data[position + 8 : position + 8 + length]
            (checksum,) = struct.unpack_from(">I", data, position + 8 + length)
            if _zlib.crc32(content, _zlib.crc32(kind)) != checksum:
                raise ValueError(f"damaged chunk {kind!r}")
            chunks.setdefault(kind, []).append(content)
            position += 12 + length
        joined = {kind: b"".join(contents) for kind, contents in chunks.items()}
        return Png(Header(*struct.unpack_from(">IIBB", joined[b"IHDR"])), joined)
    except KeyError, struct.error:
        raise ValueError("not a whole PNG") from None


def decode_samples(png: Png) -> NDArray[np.uint8] | None:
    """Return the stored gray levels or palette indices, uint8 [H, W], of 1, 2, 4 or 8 bits.

    The result is None if the file needs a full decoder: if it has another pixel format, is damaged or interlaced, or
    has other filters than those that OpenCV writes and that palettes have.
    """
    width, height, depth, color_type = png.header
    if color_type not in (GRAY, PALETTE) or depth not in (1, 2, 4, 8) or any(png.chunks[b"IHDR"][10:]):
        return None
    if not 0 < width * height <= _MAX_SAMPLES:
        return None
    stride = 1 + -(-width * depth // 8)
    rows = _inflate(png.chunks.get(b"IDAT", b""), height * stride)
    image = None if rows is None else _unfilter(rows.reshape(height, stride))
    if image is None or depth == 8:
        return image
    shifts = np.arange(8 - depth, -1, -depth, dtype=np.uint8)
    samples = image[..., None] >> shifts & np.uint8(2**depth - 1)
    return np.ascontiguousarray(samples.reshape(height, -1)[:, :width])


def decode_gray(data: bytes) -> NDArray[np.uint8] | None:
    """Return the levels of a gray PNG, stretched to 0..255, uint8 [H, W]; None if it needs a full decoder."""
    header = read_header(data)
    if header is None or header.color_type != GRAY:
        return None
    try:
        png = parse(data)
    except ValueError:
        return None
    levels = None if _NOT_AS_STORED & png.chunks.keys() else decode_samples(png)
    return levels if levels is None or header.depth == 8 else levels * np.uint8(255 // (2**header.depth - 1))


def replace_palette(png: Png, color_type: int, palette: bytes | None = None) -> bytes:
    """Return a PNG with another color type and palette, without its other chunks."""
    header = bytearray(png.chunks[b"IHDR"])
    header[9] = color_type
    chunks = [(b"IHDR", bytes(header)), (b"IDAT", png.chunks.get(b"IDAT", b"")), (b"IEND", b"")]
    if palette is not None:
        chunks.insert(1, (b"PLTE", palette))
    return b"".join((_SIGNATURE, *(_chunk(kind, content) for kind, content in chunks)))


def add_signature(data: bytes) -> bytes:
    """Return a PNG with the text `Software: Isomer`, for `isomer.media.writing.own_files.find_origin`."""
    return data[:_HEAD] + _chunk(b"tEXt", b"Software\0Isomer") + data[_HEAD:]


def add_color_space(data: bytes, primaries: int, transfer: int) -> bytes:
    """Return a PNG that states its primaries and transfer function, numbers of ITU-T H.273, in a chunk cICP."""
    return data[:_HEAD] + _chunk(b"cICP", bytes((primaries, transfer, 0, 1))) + data[_HEAD:]


def _chunk(kind: bytes, content: bytes) -> bytes:
    checksum = _zlib.crc32(content, _zlib.crc32(kind))
    return struct.pack(">I4s", len(content), kind) + content + struct.pack(">I", checksum)


def _inflate(data: bytes, size: int) -> NDArray[np.uint8] | None:
    """Decompress `data` to `size` bytes; None if the size or the checksum is wrong."""
    stream = _zlib.decompressobj()
    try:
        content = stream.decompress(data, size + 1)
    except _zlib.error:
        return None
    return np.frombuffer(content, np.uint8) if len(content) == size and stream.eof else None


def _unfilter(rows: NDArray[np.uint8]) -> NDArray[np.uint8] | None:
    """Undo the filters of rows, uint8 [H, 1 + W], which begin with the number of their filter; return uint8 [H, W].

    See the PNG specification, section 9. The result is None if a row has a filter that depends on the row above: a
    loop over all pixels would be slower than a full decoder.
    """
    filters, image = rows[:, 0], rows[:, 1:]
    if filters.max() > _SUB:
        return None
    if not filters.any():
        return np.ascontiguousarray(image)
    sums = cv2.integral(image)[:, 1:].astype(np.uint8)  # modulo 256
    return np.where(filters[:, None] == _SUB, sums[1:] - sums[:-1], image)
