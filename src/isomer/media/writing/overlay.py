"""Drawing of overlays: the object tinted and outlined, the rest dimmed."""

from __future__ import annotations

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media.images.files import DAVIS_PALETTE
from isomer.media.labels import LabelMap, object_ids

_TINT = (0, 150, 255)  # RGB, a blue that few natural objects have
_TINT_WEIGHT, _OUTLINE_WEIGHT = 0.42, 0.3  # weight of the object's color in its area, and in its outline beside white
_DIM = 0.45 * np.eye(3) + 0.3 * np.array([0.299, 0.587, 0.114])  # mixes the colors of the background with their luma
_OUTLINE_REACH = 1 / 480  # of the outline to each side of the edge, as a fraction of the frame's shorter side


def draw_overlay(image: NDArray[np.uint8], mask: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Tint and outline the object of an RGB image and dim the rest; the mask is uint8 [H, W], 0 or 255."""
    overlay = _dim(image)
    _draw_object(overlay, image, mask, _TINT)
    return overlay


def draw_object_overlay(image: NDArray[np.uint8], labels: LabelMap) -> NDArray[np.uint8]:
    """Tint and outline each object of an RGB image in its color of the DAVIS palette and dim the rest."""
    overlay = _dim(image)
    for object_id in object_ids(labels):
        red, green, blue = DAVIS_PALETTE[object_id].tolist()
        _draw_object(overlay, image, np.where(labels == object_id, np.uint8(255), np.uint8(0)), (red, green, blue))
    return overlay


def _dim(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    return np.asarray(cv2.transform(image, _DIM), np.uint8)


def _draw_object(
    overlay: NDArray[np.uint8], image: NDArray[np.uint8], mask: NDArray[np.uint8], color: tuple[int, int, int]
) -> None:
    """Draw an object of an image into an overlay."""
    left, top, width, height = cv2.boundingRect(mask)
    if not width:
        return
    reach = max(1, round(min(mask.shape) * _OUTLINE_REACH))
    box = np.s_[max(top - reach, 0) : top + height + reach, max(left - reach, 0) : left + width + reach]
    tint = np.column_stack([(1 - _TINT_WEIGHT) * np.eye(3), _TINT_WEIGHT * np.array(color)])
    cv2.copyTo(cv2.transform(image[box], tint), mask[box], overlay[box])
    disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * reach + 1,) * 2)
    outline = cv2.morphologyEx(mask[box], cv2.MORPH_GRADIENT, disc)
    # A transform to one color, because OpenCV copies through a mask only from an image.
    pale = np.column_stack([np.zeros((3, 3)), 255 + _OUTLINE_WEIGHT * (np.array(color) - 255)])
    cv2.copyTo(cv2.transform(image[box], pale), outline, overlay[box])
