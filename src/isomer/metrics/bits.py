"""Masks as packed bits, 64 pixels per word, for fast counting, shifting and dilation."""

import math
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

type Words = NDArray[np.uint64]
"""uint64 [..., H, ceil(W / 64)]: bit b of word k is the pixel of column 64 k + b; bits beyond W are 0."""

_WORD = 64


def pack_above(images: Sequence[NDArray[np.uint8]], thresholds: Sequence[int]) -> Words:
    """Pack `image > threshold` of images [H, W] of one size into words [len(images), H, ceil(W / 64)]."""
    height, width = images[0].shape
    words = -(-width // _WORD)
    masks = np.empty((len(images), height, words * _WORD), bool)
    masks[..., width:] = False
    for mask, image, threshold in zip(masks, images, thresholds, strict=True):
        np.greater(image, threshold, out=mask[:, :width])
    packed = np.packbits(masks, bitorder="little").view("<u8")
    return np.asarray(packed.reshape(len(images), height, words), np.uint64)


def count(words: Words) -> int:
    """Return the number of set bits."""
    return int(np.bitwise_count(words).sum(dtype=np.int64))


def boundaries(masks: Words, width: int) -> Words:
    """Return the boundaries of masks [..., H, words] with `width` columns.

    A pixel is on the boundary if it differs from its right, lower or lower right neighbor. The last column
    is compared with the row below only, the last row with the column to the right only.
    """
    right = masks >> np.uint64(1)
    right[..., :-1] |= masks[..., 1:] << np.uint64(_WORD - 1)
    differs: Words = masks ^ right
    differs[..., :-1, :] |= masks[..., :-1, :] ^ right[..., 1:, :]
    last_word, last_bit = divmod(width - 1, _WORD)
    differs[..., last_word] &= np.uint64((1 << last_bit) - 1)
    differs[..., :-1, :] |= masks[..., :-1, :] ^ masks[..., 1:, :]
    return differs


def crop(masks: Words) -> Words:
    """Return the smallest block of rows and words with all set bits of masks [N, H, words]; it can be empty."""
    union = np.bitwise_or.reduce(masks, axis=0)
    rows = np.flatnonzero(union.any(axis=1))
    columns = np.flatnonzero(union.any(axis=0))
    if not rows.size:
        return masks[:, :0, :0]
    return np.ascontiguousarray(masks[:, rows[0] : rows[-1] + 1, columns[0] : columns[-1] + 1])


def dilate_disk(masks: Words, radius: int) -> Words:
    """Dilate masks [N, H, words] by the disk x^2 + y^2 <= radius^2; bits after the last column can be set."""
    images, height, words = masks.shape
    # With this many empty bits after each row, a horizontal shift of all rows at once does not reach another row.
    margin = -(-radius // _WORD)
    rows = np.zeros((images, height, words + margin), np.uint64)
    rows[..., :words] = masks
    out = np.zeros_like(rows)
    reach = 0
    for offset in range(radius, -1, -1):  # the rows of the disk by their distance from its center, narrowest first
        half_width = math.isqrt(radius * radius - offset * offset)
        while reach < half_width:
            # A longer step would leave a gap beside a pixel whose run is cut off by an end of the array.
            step = min(half_width - reach, reach + 1, _WORD - 1)
            rows = _shift_and_merge(rows, step)
            reach += step
        if offset == 0:
            out |= rows
        elif offset < height:
            out[:, offset:] |= rows[:, :-offset]
            out[:, :-offset] |= rows[:, offset:]
    return out[..., :words]


def _shift_and_merge(rows: Words, step: int) -> Words:
    """Combine rows with themselves, shifted left and right by `step` < 64 bits, with a bitwise or."""
    flat = rows.reshape(-1)
    near, far = np.uint64(step), np.uint64(_WORD - step)
    out = flat << near
    out |= flat
    out |= flat >> near
    out[1:] |= flat[:-1] >> far
    out[:-1] |= flat[1:] << far
    return np.asarray(out.reshape(rows.shape), np.uint64)
