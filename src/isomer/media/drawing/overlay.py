"""Drawing of overlays: the object tinted and outlined, the rest dimmed."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Window
from isomer.media.images.decoded import halve_window
from isomer.media.images.files import DAVIS_PALETTE
from isomer.media.images.yuv import LUMA, Planes, color_to_yuv
from isomer.media.labels import LabelMap, object_ids

_TINT = (0, 150, 255)  # RGB, a blue that few natural objects have
_TINT_WEIGHT, _OUTLINE_WEIGHT = 0.42, 0.3  # weight of the object's color in its area, and in its outline beside white
_BRIGHTNESS, _SATURATION = 0.75, 0.45  # factors of the background's luma and chroma
_DIM = _SATURATION * np.eye(3) + (_BRIGHTNESS - _SATURATION) * np.array(LUMA)
_OUTLINE_REACH = 1 / 480  # of the outline to each side of the edge, as a fraction of the frame's shorter side


class Tint(NamedTuple):
    """An object of an overlay."""

    box: Window  # rows and columns around it, with even bounds
    mask: NDArray[np.uint8]  # of the object, in the box
    outline: NDArray[np.uint8]  # mask of its outline, in the box
    color: NDArray[np.float64]  # RGB

    @property
    def outline_color(self) -> NDArray[np.float64]:
        """RGB of the outline."""
        return 255 + _OUTLINE_WEIGHT * (self.color - 255)


def tint_mask(mask: NDArray[np.uint8], color: Iterable[int] = _TINT) -> Iterator[Tint]:
    """Yield the tint of a mask, uint8 [H, W], unless it is empty."""
    left, top, width, height = cv2.boundingRect(mask)
    if width:
        reach = max(1, round(min(mask.shape) * _OUTLINE_REACH))
        rows, columns = (
            slice(max(start - reach, 0) // 2 * 2, (start + length + reach + 1) // 2 * 2)
            for start, length in ((top, height), (left, width))
        )
        disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * reach + 1,) * 2)
        outline = opencv.morphology(mask[rows, columns], cv2.MORPH_GRADIENT, disc)
        yield Tint((rows, columns), mask[rows, columns], outline, np.array(color, np.float64))


def tint_objects(labels: LabelMap) -> Iterator[Tint]:
    """Yield the tint of each object, in its color of the DAVIS palette."""
    for object_id in object_ids(labels):
        yield from tint_mask((labels == object_id).view(np.uint8), DAVIS_PALETTE[object_id])


def draw_planes(image: Planes, tints: Iterable[Tint]) -> Planes:
    """Return the overlay of an image in planes."""
    factors, black = (_BRIGHTNESS, _SATURATION, _SATURATION), color_to_yuv((0, 0, 0))
    overlay = [_mix(*arguments) for arguments in zip(image, factors, black, strict=True)]
    for tint in tints:
        colors, outline_colors = color_to_yuv(tint.color), color_to_yuv(tint.outline_color)
        for index, step in enumerate((1, 2, 2)):
            box = halve_window(tint.box) if index else tint.box
            part, target = image[index][box], overlay[index][box]
            cv2.copyTo(_mix(part, 1 - _TINT_WEIGHT, colors[index]), tint.mask[::step, ::step], target)
            cv2.copyTo(np.full_like(part, round(outline_colors[index])), tint.outline[::step, ::step], target)
    return overlay


def _mix(plane: NDArray[np.uint8], weight: float, value: float) -> NDArray[np.uint8]:
    """Return the weighted mean of a plane and one value."""
    return opencv.scale_to_uint8(plane, alpha=weight, beta=(1 - weight) * value)


def draw_rgb(image: NDArray[np.uint8], tints: Iterable[Tint]) -> NDArray[np.uint8]:
    """Return the overlay of an RGB image."""
    overlay = opencv.transform(image, _DIM)
    for tint in tints:
        part, target = image[tint.box], overlay[tint.box]
        tinted = np.column_stack([(1 - _TINT_WEIGHT) * np.eye(3), _TINT_WEIGHT * tint.color])
        cv2.copyTo(cv2.transform(part, tinted), tint.mask, target)
        # A transform to one color, because OpenCV copies through a mask only from an image.
        cv2.copyTo(cv2.transform(part, np.column_stack([np.zeros((3, 3)), tint.outline_color])), tint.outline, target)
    return overlay
