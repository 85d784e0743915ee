"""The enlarged pictures of a sheet, and their places on it."""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.painting import draw_stroke
from isomer.masks import Mask, window_size
from isomer.objects.contact_sheet import write_text
from isomer.objects.corrections import Correction

type Picture = NDArray[np.uint8]

# Sizes in pixels of the sheet
_MAX_WIDTH, _MAX_HEIGHT = 1900, 1000  # what a window shows on a screen of 1920 x 1080
_MAX_SIDE = 480  # of a picture
_CAPTION, _GAP, _SEAM = 26, 14, 3  # above the pictures; between their groups; between those of a group
_RING, _TICK = 9, 7  # radius of the ring around a point, and length of the ticks that lead to it

_MIN_VIEW = 0.1  # side of what a picture shows at least, as a fraction of the frame's longer side
_CONTEXT = 1.5  # side of what it shows, in sides of its subject
_TINT = 0.4  # opacity of a region's color
_BACKGROUND = 255, 0, 255  # of a cutout; few things have this color
_ADDING, _REMOVING, _BOXING, _BLACK = (0, 230, 60), (255, 40, 40), (255, 220, 0), (0, 0, 0)


class Grid(NamedTuple):
    """The layout of a sheet: groups of square pictures, in rows."""

    columns: int  # groups side by side
    side: int  # of a picture, in pixels

    @classmethod
    def fit(cls, group_count: int, group_size: int) -> Grid:
        """Return the grid with the largest pictures that fits on a screen; of equal ones, that with the fewest rows."""

        def with_columns(columns: int) -> Grid:
            width = ((_MAX_WIDTH - _GAP) // columns - _GAP) // group_size - _SEAM
            height = (_MAX_HEIGHT - _GAP) // math.ceil(group_count / columns) - _CAPTION
            return cls(columns, min(width, height, _MAX_SIDE))

        return max(map(with_columns, range(group_count, 0, -1)), key=lambda grid: grid.side)

    def draw(self, groups: Sequence[dict[str, Picture]]) -> Picture:
        """Return the sheet, uint8 RGB [H, W, 3], of groups that each have their pictures by caption."""
        picture_width, row_height = self.side + _SEAM, _CAPTION + self.side
        group_width = len(groups[0]) * picture_width + _GAP
        rows = math.ceil(len(groups) / self.columns)
        sheet = np.full((rows * row_height + _GAP, self.columns * group_width + _GAP, 3), 255, np.uint8)
        for number, group in enumerate(groups):
            row, column = divmod(number, self.columns)
            for place, (caption, picture) in enumerate(group.items()):
                left, top = _GAP + column * group_width + place * picture_width, row * row_height + _CAPTION
                sheet[top : top + picture.shape[0], left : left + picture.shape[1]] = picture
                write_text(sheet, caption, (left, top - 6), 0.55)
        return sheet


class View:
    """A part of a frame around some pixels, scaled to a picture with a longer side of `side` pixels."""

    def __init__(self, subject: Mask, side: int) -> None:
        self._shape = height, width = subject.shape
        x, y, subject_width, subject_height = cv2.boundingRect((subject if subject.any() else ~subject).view(np.uint8))
        extent = round(max(_CONTEXT * max(subject_width, subject_height), _MIN_VIEW * max(height, width)))
        self._window = _center(y + subject_height / 2, extent, height), _center(x + subject_width / 2, extent, width)
        self._scale = side / max(window_size(self._window))

    def show(self, image: NDArray[np.uint8]) -> Picture:
        """Return the picture of an image of the frame's size, uint8 [H, W] or [H, W, 3]."""
        size = [max(round(length * self._scale), 1) for length in window_size(self._window)]
        interpolation = cv2.INTER_AREA if self._scale < 1 else cv2.INTER_LINEAR
        return np.asarray(cv2.resize(image[self._window], size, interpolation=interpolation), np.uint8)

    def show_cutout(self, image: NDArray[np.uint8], alpha: NDArray[np.uint8]) -> Picture:
        """Return the picture of a cutout, given its alpha times 255."""
        weight = self.show(alpha)[..., None] / 255
        return np.asarray(np.rint(weight * self.show(image) + (1 - weight) * _BACKGROUND), np.uint8)

    def draw_region(self, picture: Picture, region: Mask, adds: bool) -> None:
        """Tint and outline a region of the frame in a picture: green if it is added, otherwise red."""
        inside, color = self.show(region * np.uint8(255)) > 127, _ADDING if adds else _REMOVING
        picture[inside] = np.rint((1 - _TINT) * picture[inside] + np.multiply(_TINT, color))
        outlines, _ = cv2.findContours(inside.view(np.uint8), cv2.RETR_LIST, cv2.CHAIN_APPROX_NONE)
        cv2.drawContours(picture, outlines, -1, color, 1, cv2.LINE_AA)

    def draw_marks(self, picture: Picture, correction: Correction) -> None:
        """Draw the points, the box and the stroke of a correction into a picture."""
        if stroke := correction.brush:
            self.draw_region(picture, draw_stroke(stroke, self._shape) > 127, adds=not stroke.erase)
        if correction.box:
            x, y, width, height = correction.box
            cv2.rectangle(picture, self._locate(x, y), self._locate(x + width, y + height), _BOXING, 2)
        for points, color in (correction.add, _ADDING), (correction.remove, _REMOVING):
            for point in points:
                _draw_ring(picture, self._locate(*point), color)

    def _locate(self, x: float, y: float) -> tuple[int, int]:
        """Return the pixel of the picture at a point of the frame, which is given as fractions."""
        (height, width), (rows, columns) = self._shape, self._window
        return int((x * width - columns.start) * self._scale), int((y * height - rows.start) * self._scale)


def find_marked(corrections: Iterable[Correction], shape: tuple[int, ...]) -> Mask:
    """Return the pixels that a view needs to show the points, boxes and strokes of some corrections."""
    marked, (height, width) = np.zeros(shape, bool), shape
    for correction in corrections:
        points = [*correction.add, *correction.remove]
        if correction.box:
            x, y, box_width, box_height = correction.box
            points += [(x, y), (x + box_width, y + box_height)]
        if correction.brush:
            marked |= draw_stroke(correction.brush, shape) > 127
        for x, y in points:
            marked[min(int(y * height), height - 1), min(int(x * width), width - 1)] = True
    return marked


def _center(middle: float, extent: int, limit: int) -> slice:
    """Return so many pixels around a position. At the border of the frame, they move inward."""
    start = max(min(round(middle - extent / 2), limit - extent), 0)
    return slice(start, min(start + extent, limit))


def _draw_ring(picture: Picture, center: tuple[int, int], color: tuple[int, int, int]) -> None:
    """Mark a point without covering it. A black rim lets the mark show on its own color."""
    for ink, thickness in (_BLACK, 4), (color, 2):
        cv2.circle(picture, center, _RING, ink, thickness, cv2.LINE_AA)
        for direction in np.array([(1, 0), (0, 1), (-1, 0), (0, -1)]):
            start, end = ((center + direction * distance).tolist() for distance in (_RING, _RING + _TICK))
            cv2.line(picture, start, end, ink, thickness, cv2.LINE_AA)
