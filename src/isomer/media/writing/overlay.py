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
_LEVELS = np.arange(256)[:, None]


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
    box = (slice(top, top + height), slice(left, left + width))
    tinted = np.rint(_LEVELS + (np.array(color) - _LEVELS) * _TINT_WEIGHT).astype(np.uint8)[None]
    cv2.copyTo(cv2.LUT(image[box], tinted), mask[box], overlay[box])
    contours, _ = cv2.findContours(mask, cv2.RETR_LIST, cv2.CHAIN_APPROX_SIMPLE)
    outline = [round(255 + (level - 255) * _OUTLINE_WEIGHT) for level in color]
    thickness = max(1, round(min(mask.shape) / 240))
    cv2.drawContours(overlay, contours, -1, outline, thickness, cv2.LINE_AA)
