"""Encoding of OpenEXR images as half floats in scan lines with ZIP compression; see "OpenEXR File Layout".

FFmpeg's encoder states neither the primaries nor the software, by which a later run knows its own files.
"""

import struct
import zlib

import numpy as np
from numpy.typing import NDArray

_MAGIC = struct.pack("<II", 20_000_630, 2)
_HALF, _ZIP = 1, 3
_LINES = 16  # scan lines that are compressed together
_LEVEL = 4  # compression level of at most 9; higher ones hardly make files smaller
_BT709 = (0.64, 0.33, 0.3, 0.6, 0.15, 0.06, 0.3127, 0.329)  # chromaticities x and y of red, green, blue and white


def encode(light: NDArray[np.float32], pixel_aspect: float = 1) -> bytes:
    """Encode linear RGBA [H, W, 4] of BT.709 with premultiplied alpha."""
    height, width = light.shape[:2]
    channels = b"".join(name + struct.pack("<xIIii", _HALF, 0, 1, 1) for name in (b"A", b"B", b"G", b"R"))
    window = struct.pack("<4i", 0, 0, width - 1, height - 1)
    attributes = (
        _attribute("software", "string", b"Isomer"),
        _attribute("channels", "chlist", channels + b"\0"),
        _attribute("chromaticities", "chromaticities", struct.pack("<8f", *_BT709)),
        _attribute("compression", "compression", bytes([_ZIP])),
        _attribute("dataWindow", "box2i", window),
        _attribute("displayWindow", "box2i", window),
        _attribute("lineOrder", "lineOrder", b"\0"),
        _attribute("pixelAspectRatio", "float", struct.pack("<f", pixel_aspect)),
        _attribute("screenWindowCenter", "v2f", struct.pack("<2f", 0, 0)),
        _attribute("screenWindowWidth", "float", struct.pack("<f", 1)),
    )
    header = b"".join((_MAGIC, *attributes, b"\0"))
    lines = np.ascontiguousarray(light[..., ::-1].transpose(0, 2, 1), "<f2")  # by line, then by channel
    blocks = []
    for top in range(0, height, _LINES):
        block = _compressed(lines[top : top + _LINES].tobytes())
        blocks.append(struct.pack("<ii", top, len(block)) + block)
    start = len(header) + 8 * len(blocks)
    offsets = start + np.cumsum([0, *map(len, blocks[:-1])])
    return b"".join((header, offsets.astype("<u8").tobytes(), *blocks))


def _attribute(name: str, kind: str, value: bytes) -> bytes:
    return f"{name}\0{kind}\0".encode() + struct.pack("<I", len(value)) + value


def _compressed(content: bytes) -> bytes:
    """Compress as OpenEXR does: the lower bytes, then the higher ones, each as the difference from the one before."""
    pairs = np.frombuffer(content, np.uint8)
    apart = np.concatenate((pairs[::2], pairs[1::2]))
    differences = np.diff(apart, prepend=np.uint8(0)) + np.uint8(128)
    differences[0] = apart[0]
    compressed = zlib.compress(differences.tobytes(), _LEVEL)
    return compressed if len(compressed) < len(content) else content
