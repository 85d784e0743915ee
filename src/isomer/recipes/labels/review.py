"""The file in which a review of the sheets rejects or corrects masks.

Each line has the name of a file without its suffix. A name alone rejects its mask. A tab and corrections may follow,
with spaces between them. `isomer.recipes.label_clips` lists them.
"""

import re
from pathlib import Path
from typing import NamedTuple

from isomer.errors import InputError
from isomer.objects.geometry import Box, Point

ANEW, CLOSE = "=", "o"
_CORRECTION = re.compile(r"=|o|-?(\d{1,2}|100),(\d{1,2}|100)(,(\d{1,2}|100),(\d{1,2}|100))*")


class Amendment(NamedTuple):
    """A thing that is added to a mask or removed from it."""

    is_added: bool
    box: Box | None
    points: list[Point]


def parse_correction(text: str) -> Amendment:
    """Return a correction of a line that `read_review` has accepted, other than `ANEW` and `CLOSE`."""
    numbers = [int(number) / 100 for number in text.lstrip("-").split(",")]
    points = list(zip(numbers[::2], numbers[1::2], strict=True))
    if len(points) == 1:
        return Amendment(text[0] != "-", None, points)
    (left, right), (top, bottom) = sorted(numbers[0:4:2]), sorted(numbers[1:4:2])
    return Amendment(text[0] != "-", (left, top, right - left, bottom - top), points[2:])


def read_review(path: Path) -> dict[str, list[str]]:
    """Return the corrections by the name of their file; a rejected mask has none."""
    review = {}
    for number, line in enumerate(path.read_text("utf-8-sig", "replace").splitlines(), 1):
        name, _, corrections = line.partition("\t")
        review[name] = corrections.split()
        if wrong := [text for text in review[name] if not _CORRECTION.fullmatch(text)]:
            raise InputError(
                f"{path}, line {number}: {wrong[0]} is no point or box; write X,Y or X0,Y0,X1,Y1 in percent"
            )
    return review
