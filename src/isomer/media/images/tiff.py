"""The directory entries of TIFF 6.0 that OpenCV neither writes nor reads; it encodes and decodes the pixels.

Pillow writes no colors of 16 bits, and its reader of directories warns of damage if it gets only the start of a file.
"""

import struct
from contextlib import suppress
from fractions import Fraction
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

_MAGIC = b"II*\0"  # OpenCV writes little-endian files
_DEFLATE = 8
_SIGNATURE = b"Isomer\0\0"  # name of the software, at the end of the file
_ASCII, _SHORT, _LONG, _RATIONAL = 2, 3, 4, 5
_WIDTH, _HEIGHT = 256, 257
_X_RESOLUTION, _Y_RESOLUTION, _RESOLUTION_UNIT, _SOFTWARE, _EXTRA_SAMPLES = 282, 283, 296, 305, 338
_PREMULTIPLIED, _STRAIGHT = 1, 2


def encode(
    image: NDArray[np.unsignedinteger[Any]], *, premultiplied: bool = False, pixel_aspect: Fraction = Fraction(1)
) -> bytes:
    """Encode RGBA, uint8 or uint16 [H, W, 4], with 16 bits per channel; the file states whether it is premultiplied."""
    image16 = image if image.dtype == np.uint16 else image * np.uint16(257)
    _, encoded = cv2.imencode(".tiff", image16[..., (2, 1, 0, 3)], (cv2.IMWRITE_TIFF_COMPRESSION, _DEFLATE))
    data = encoded.tobytes()
    data += bytes(len(data) % 2)  # directories start at even positions
    (start,) = struct.unpack_from("<I", data, 4)
    (count,) = struct.unpack_from("<H", data, start)
    entries = {entry[0]: entry for entry in struct.iter_unpack("<HHI4s", data[start + 2 : start + 2 + 12 * count])}
    across, down = len(data), len(data) + 8
    directory = down + 8
    added = (_X_RESOLUTION, _Y_RESOLUTION, _RESOLUTION_UNIT, _SOFTWARE, _EXTRA_SAMPLES)
    end = directory + 2 + 12 * len({*entries, *added}) + 4
    for tag, kind, length, value in (
        (_X_RESOLUTION, _RATIONAL, 1, across),
        (_Y_RESOLUTION, _RATIONAL, 1, down),
        (_RESOLUTION_UNIT, _SHORT, 1, 1),  # no unit, because only their ratio matters
        (_SOFTWARE, _ASCII, len(_SIGNATURE) - 1, end),
        (_EXTRA_SAMPLES, _SHORT, 1, _PREMULTIPLIED if premultiplied else _STRAIGHT),
    ):
        entries[tag] = (tag, kind, length, struct.pack("<I", value))
    resolutions = struct.pack("<4I", pixel_aspect.denominator, 1, pixel_aspect.numerator, 1)
    packed = b"".join(struct.pack("<HHI4s", *entries[tag]) for tag in sorted(entries))
    head = _MAGIC + struct.pack("<I", directory)
    return b"".join((head, data[8:], resolutions, struct.pack("<H", len(entries)), packed, bytes(4), _SIGNATURE))


def has_premultiplied_alpha(data: bytes) -> bool | None:
    """Whether the colors of a TIFF are multiplied by its alpha; None if it states no alpha or is no TIFF."""
    return {_PREMULTIPLIED: True, _STRAIGHT: False}.get(_read_numbers(data).get(_EXTRA_SAMPLES, 0))


def read_size(head: bytes) -> tuple[int, int] | None:
    """Return the size (width, height) of a TIFF; None if the given start of the file does not state it."""
    numbers = _read_numbers(head)
    return (numbers[_WIDTH], numbers[_HEIGHT]) if numbers.keys() >= {_WIDTH, _HEIGHT} else None


def _read_numbers(data: bytes) -> dict[int, int]:
    """Return the entries of the first directory that are one whole number, by their tags; see section 2."""
    order, numbers = {_MAGIC: "<", b"MM\0*": ">"}.get(data[:4]), dict[int, int]()
    if order is None:
        return numbers
    with suppress(struct.error):  # the decoder reports damage
        (start,) = struct.unpack_from(f"{order}I", data, 4)
        (count,) = struct.unpack_from(f"{order}H", data, start)
        for position in range(start + 2, start + 2 + 12 * count, 12):
            tag, kind, length, value = struct.unpack_from(f"{order}HHI4s", data, position)
            if kind in (_SHORT, _LONG) and length == 1:
                numbers.setdefault(tag, *struct.unpack_from(f"{order}{'H' if kind == _SHORT else 'I'}", value))
    return numbers
