"""Run-length encoding of masks, as in COCO (along the columns, compressed to a string) and as in Label Studio."""

from collections.abc import Sequence
from typing import TypedDict

import numpy as np
from numpy.typing import NDArray


class RLE(TypedDict):
    """A mask as COCO's JSON holds it."""

    size: list[int]  # [height, width]
    counts: str  # lengths of runs of 0 and 1 in turn, first of 0, in column-major order, compressed


def encode_rle(mask: NDArray[np.uint8]) -> RLE:
    """Encode a mask, uint8 [H, W], in which 0 is background."""
    pixels = np.ravel(mask != 0, order="F")
    changes = np.flatnonzero(np.diff(pixels, prepend=False))
    counts = np.diff(changes, prepend=0, append=pixels.size)
    return {"size": list(mask.shape), "counts": compress_counts(counts.tolist())}


def decode_rle(size: Sequence[int], counts: str | Sequence[int]) -> NDArray[np.uint8]:
    """Decode a mask to uint8 0/1 [H, W]; `counts` may be compressed or plain."""
    height, width = size
    runs = np.array(decompress_counts(counts) if isinstance(counts, str) else counts, np.int64)
    if runs.ndim != 1 or (runs < 0).any() or sum(runs.tolist()) != height * width:
        raise ValueError(f"runs do not make up {width}x{height} pixels")
    values = np.arange(len(runs)) % 2
    return np.ascontiguousarray(np.repeat(values.astype(np.uint8), runs).reshape(width, height).T)


def compress_counts(counts: Sequence[int]) -> str:
    """Compress run lengths as COCO does: as differences from the run two before, in digits of five bits, lowest first.

    A digit becomes the character 48 + its value, + 32 if more follow. Bit 4 of the last digit is the sign.
    """
    characters = []
    for index, count in enumerate(counts):
        rest = count - counts[index - 2] if index > 2 else count
        more = True
        while more:
            digit = rest & 0x1F
            rest >>= 5
            more = rest != (-1 if digit & 0x10 else 0)
            characters.append(48 + digit + 32 * more)
    return bytes(characters).decode("ascii")


def decompress_counts(text: str) -> list[int]:
    """Undo `compress_counts`."""
    counts: list[int] = []
    value = shift = 0
    for character in text:
        digit = ord(character) - 48
        if not 0 <= digit < 64 or shift > 60:
            raise ValueError("not a compressed run-length encoding")
        value |= (digit & 0x1F) << shift
        shift += 5
        if digit & 0x20:
            continue
        if digit & 0x10:
            value -= 1 << shift
        counts.append(value + counts[-2] if len(counts) > 2 else value)
        value = shift = 0
    if shift:
        raise ValueError("a truncated run-length encoding")
    return counts


_BRUSH_WIDTHS = (4, 8, 12, 16)  # bits that the length of a run may take in the brushes that we write


def encode_brush(mask: NDArray[np.uint8]) -> bytes:
    """Encode a mask, uint8 [H, W] with 0 as background, as a brush of Label Studio: runs along the rows.

    The format is that of the JavaScript package @thi.ng/rle-pack for the bytes of an RGBA image. It starts with the
    number of bytes (32 bits), the width of a byte less one (5), and four widths of run lengths, each less one (4).
    Chunks follow: 1 for a run or 0 for single bytes, the index of a width (2), a length less one, and the content.
    """
    pixels = np.ravel(mask != 0)
    starts = np.flatnonzero(np.diff(pixels, prepend=~pixels[:1]))
    lengths = 4 * np.diff(starts, append=pixels.size)
    bits = [f"{4 * pixels.size:032b}{7:05b}", *(f"{width - 1:04b}" for width in _BRUSH_WIDTHS)]
    for is_object, length in zip(pixels[starts].tolist(), lengths.tolist(), strict=True):
        for remaining in range(length, 0, -(1 << _BRUSH_WIDTHS[-1])):
            chunk = min(remaining, 1 << _BRUSH_WIDTHS[-1]) - 1
            choice = next(choice for choice, width in enumerate(_BRUSH_WIDTHS) if chunk < 1 << width)
            bits.append(f"1{choice:02b}{chunk:0{_BRUSH_WIDTHS[choice]}b}{255 * is_object:08b}")
    text = "".join(bits)
    return int(text.ljust(-(-len(text) // 8) * 8, "0"), 2).to_bytes(-(-len(text) // 8), "big")


def decode_brush(data: bytes, size: tuple[int, int]) -> NDArray[np.uint8]:
    """Decode a brush of Label Studio to a mask of `size` (height, width), uint8 0/1 [H, W]; see `encode_brush`."""
    bits = f"{int.from_bytes(data, 'big'):0{8 * len(data)}b}"
    position = 0

    def read(width: int) -> int:
        nonlocal position
        position += width
        if position > len(bits):
            raise ValueError("a brush that is cut off")
        return int(bits[position - width : position], 2)

    count, byte_width = read(32), read(5) + 1
    widths = [read(4) + 1 for _ in range(4)]
    if count != 4 * size[0] * size[1] or byte_width != 8:
        raise ValueError(f"a brush of {count} bytes, not of {size[1]}x{size[0]} pixels")
    image = np.zeros(count, np.uint8)
    filled = 0
    while filled < count:
        is_run, width = read(1), widths[read(2)]
        end = filled + read(width) + 1
        if end > count:
            raise ValueError("a brush that is longer than its image")
        if is_run:
            image[filled:end] = read(8)
        else:
            content = read(8 * (end - filled)).to_bytes(end - filled, "big")
            image[filled:end] = np.frombuffer(content, np.uint8)
        filled = end
    return np.asarray(image[3::4].reshape(size) != 0, np.uint8)  # the alpha channel
