"""Frame rates, ratios and parts of a frame as users type them."""

import re
import unicodedata
from fractions import Fraction
from typing import TYPE_CHECKING

from isomer.errors import ArgumentError

if TYPE_CHECKING:
    from isomer.masks import Window

MIN_CROP = 16
"""Smallest width and height of a part of the frame that is segmented, in pixels."""


def parse_fps(text: str) -> Fraction:
    """Parse frames per second, such as 25, 23.976 or 24000/1001.

    Raises:
        ValueError: The text is no positive number; the message says what it must be.
    """
    try:
        # A float, such as 29.97002997002997, stands for a small fraction; formats store no others.
        fps = Fraction(text if "/" in text else float(text.replace(",", "."))).limit_denominator(10_000)
    except ValueError, OverflowError, ZeroDivisionError:
        fps = Fraction(0)
    if fps <= 0:
        raise ValueError("must be a number above 0, such as 25 or 30000/1001")
    if not Fraction(1, 1000) <= fps <= 100_000:
        raise ValueError("must be 0.001 to 100000")
    return fps


def parse_crop(text: str, min_side: int = MIN_CROP) -> Window:
    """Parse a part of the frame, "X,Y,W,H" in pixels: its left and top edge, its width and its height.

    Raises:
        ValueError: The text is no such part; the message says what it must be.
    """
    try:
        x, y, width, height = (int(part) for part in text.strip("()[]").split(","))
    except ValueError:
        x = y = width = height = -1
    if min(x, y) < 0 or min(width, height) < min_side:
        raise ValueError(f"must be X,Y,W,H: left, top, width and height in pixels, at least {min_side} wide and high")
    return slice(y, y + height), slice(x, x + width)


def parse_box(text: str) -> Window:
    """Parse a part of the frame of any size; see `parse_crop`."""
    return parse_crop(text, min_side=1)


def check_window(option: str, window: Window, size: tuple[int, int]) -> None:
    """Raise an ArgumentError for an option if its part is not inside a frame of the size (width, height)."""
    (rows, columns), (width, height) = window, size
    if rows.stop > height or columns.stop > width:
        requested = f"{columns.start},{rows.start},{columns.stop - columns.start},{rows.stop - rows.start}"
        raise ArgumentError(option, requested, f"must be inside the frame, which has {width}x{height} pixels")


def parse_aspect(text: str) -> float:
    """Parse the ratio of width to height, such as 9:16, 2.39:1 or 1.85; ValueError says what it must be."""
    sides = re.split("[:/x\N{MULTIPLICATION SIGN}]", unicodedata.normalize("NFKC", text).lower())
    is_ambiguous = re.fullmatch(r"\s*([3-9]|\d\d),\s*\d+\s*", text)  # 9,16 is no 9.16
    try:
        width, height = (float(side.replace(",", ".")) for side in (sides if len(sides) > 1 else [*sides, "1"]))
    except ValueError:
        width = height = 0
    if is_ambiguous or not (width > 0 and height > 0):
        raise ValueError("must be WIDTH:HEIGHT, such as 9:16 or 1:1")
    if not 0.1 <= width / height <= 10:
        raise ValueError("must be 1:10 to 10:1")
    return width / height
