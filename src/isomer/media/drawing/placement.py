"""Move and scale a layer: a title, a picture, or the frame of the object."""

import warnings
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentWarning
from isomer.masks import find_window
from isomer.media.frame import Frame
from isomer.media.images.color import Image16
from isomer.media.images.decoded import Size
from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.options.layer_options import Place, parse_place

_OBJECT_MARGIN = 0.05  # between an aligned object and the edge, as a fraction of the frame's side


class PixelBox(NamedTuple):
    """A rectangle in pixels, which may reach beyond the frame."""

    left: int
    top: int
    width: int
    height: int


class Placement(NamedTuple):
    """Where a layer is, and the factor on its size."""

    place: Place
    scale: float = 1.0

    @classmethod
    def from_options(cls, place: str | None, percent: float | None, default_place: str) -> Placement | None:
        """Return the placement that two options give; None if neither is given."""
        if place is None and percent is None:
            return None
        return cls(parse_place(str(place or default_place)), 1.0 if percent is None else percent / 100)

    def find_box(self, layer: tuple[float, float], frame: Size, margin: float = 0) -> PixelBox:
        """Return the box of a layer of a size in a frame; an aligned one keeps a margin of so many pixels."""
        sides = np.maximum(np.rint(np.multiply(layer, self.scale)), 1)
        fractions = np.array(self.place[:2])
        if self.place.is_aligned:
            corner = margin + fractions * (np.subtract(frame, sides) - 2 * margin)
        else:
            corner = fractions * frame - sides / 2
        return PixelBox(*np.r_[np.rint(corner), sides].astype(int).tolist())


class ObjectAligner:
    """Moves an object of unchanged size to a named place, such as `left`, by the box of the object itself.

    A `Placement` aligns the whole frame, which moves nothing at its full size. The first frame with the object sets the
    shift for its shot. After that, the shift changes only to keep the object inside the frame.
    """

    def __init__(self, place: Place) -> None:
        self._place = place
        self._shift: tuple[int, int] | None = None
        self._shot_start = -1  # index of the frame; several outputs pass the same one
        self._is_first = True

    def find_box(self, frame: SegmentedFrame, alpha: NDArray[np.uint8]) -> PixelBox:
        """Return the box of the next frame, given the alpha of its object."""
        if frame.starts_shot and frame.index != self._shot_start:
            self._shift, self._shot_start = None, frame.index
        if (mask := alpha > 127).any():
            rows, columns = find_window(mask)
            rooms = [(columns.start, frame.size[0] - columns.stop), (rows.start, frame.size[1] - rows.stop)]
            shift = self._shift or self._align(rooms, frame.size)
            x, y = (min(max(step, -before), after) for step, (before, after) in zip(shift, rooms, strict=True))
            self._shift = x, y
            if self._is_first and not (x or y):
                problem = "the object is there already, or fills the frame; to make room, use object_size=60"
                warnings.warn(ArgumentWarning("object_place", problem), stacklevel=2)
            self._is_first = False
        return PixelBox(*(self._shift or (0, 0)), *frame.size)

    def _align(self, rooms: list[tuple[int, int]], size: Size) -> list[int]:
        """Return the shift along each axis, given the pixels before and after the object on it."""
        shift, is_center = [], self._place.x == self._place.y == 0.5
        margins = round(_OBJECT_MARGIN * size[0]), round(_OBJECT_MARGIN * size[1]) * (self._place.y == 0)
        for fraction, (before, after), margin in zip(self._place[:2], rooms, margins, strict=True):
            if fraction == 0.5:  # an object that the frame cuts off stays at that edge
                shift.append((after - before) // 2 if is_center and before and after else 0)
            else:
                room = after if fraction else before
                shift.append((room - min(margin, room // 2)) * (1 if fraction else -1))
        return shift


def paste(image: NDArray[Any], box: PixelBox, size: Size, *, is_photo: bool = False) -> NDArray[Any]:
    """Scale an image into a box on a canvas of a size. The rest is 0 or, with `is_photo`, repeats its edges."""
    height, width = image.shape[:2]
    if box.width < width or box.height < height:  # warping would skip pixels
        width, height = min(box.width, width), min(box.height, height)
        image = cv2.resize(image, (width, height), interpolation=cv2.INTER_AREA)
    scale = np.array([box.width / width, box.height / height])
    matrix = np.column_stack([np.diag(scale), np.add(box[:2], (scale - 1) / 2)])
    interpolation = cv2.INTER_CUBIC if is_photo else cv2.INTER_LINEAR
    if (width, height) == box[2:]:  # whole pixels only move, which takes far less time
        interpolation = cv2.INTER_NEAREST
    result = cv2.warpAffine(image, matrix, size, None, interpolation, cv2.BORDER_REPLICATE)
    if not is_photo:
        result[: max(box.top, 0)] = result[max(box.top + box.height, 0) :] = 0
        result[:, : max(box.left, 0)] = result[:, max(box.left + box.width, 0) :] = 0
    return np.asarray(result)


def move_frame(frame: Frame, alpha: NDArray[np.uint8], box: PixelBox, size: Size) -> SegmentedFrame:
    """Return a frame and the alpha of its object, scaled into a box on a canvas of a size."""

    def load_image16() -> Image16:
        assert frame.load_image16
        loaded = frame.load_image16()
        return Image16(paste(loaded[0], box, size, is_photo=True), loaded[1])

    image, moved_alpha = paste(frame.image, box, size, is_photo=True), paste(alpha, box, size)
    load = load_image16 if frame.load_image16 else None
    moved = Frame(frame.index, image, frame.time, frame.name, frame.duration, load)
    return SegmentedFrame.from_frame(moved, SoftAlpha(moved_alpha), alpha=SoftAlpha(moved_alpha))  # type: ignore[arg-type]
