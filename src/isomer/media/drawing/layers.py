"""What lies between the object and its background, such as a title or a rim, and how such layers are stacked."""

import math
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import find_window
from isomer.media.drawing.foreground import Layer, fit_to_planes
from isomer.media.images.yuv import color_to_yuv
from isomer.options.colors import RGB, Outline

_OUTLINE_FRACTION = 80  # the default width of an outline is the frame's shorter side divided by this
_RIM_BLUR, _MIN_RIM_BLUR = 0.3, 0.7  # with which an outline is smoothed: as a fraction of its width, and in pixels


class AlphaLayer(NamedTuple):
    """An image with straight alpha."""

    colors: Layer
    alpha: NDArray[np.uint8]  # [H, W]


def blend(back: Layer, front: Layer, alpha: NDArray[np.uint8]) -> list[NDArray[Any]]:
    """Return the mean of two images with planes of the same kind, in which the front has the weight alpha."""
    result = []
    for back_plane, front_plane, mask in zip(back, front, fit_to_planes(alpha, back), strict=True):
        weight = mask if back_plane.ndim == 2 else cv2.cvtColor(mask, cv2.COLOR_GRAY2RGB)
        depth = cv2.CV_8U if back_plane.dtype == np.uint8 else cv2.CV_16U
        # As differences, so that equal pixels stay exactly as they are.
        rise, fall = (
            cv2.multiply(cv2.subtract(*pair), weight, scale=1 / 255, dtype=depth)
            for pair in ((front_plane, back_plane), (back_plane, front_plane))
        )
        result.append(opencv.subtract(opencv.add(back_plane, rise), fall))
    return result


def stack(back: AlphaLayer, front: AlphaLayer) -> AlphaLayer:
    """Return one cutout over another."""
    visible = opencv.multiply(back.alpha, ~front.alpha, scale=1 / 255)
    alpha = opencv.add(front.alpha, visible)
    weight = opencv.divide(visible, alpha, scale=255)  # 0 where both are transparent
    return AlphaLayer(blend(front.colors, back.colors, weight), alpha)


def fill(rgb: RGB, shape: tuple[int, ...], in_planes: bool) -> Layer:
    """Return an 8-bit image of one color and of the shape (H, W), as RGB or in planes."""
    height, width = shape[:2]
    if not in_planes:
        return [np.tile(np.array(rgb * width, np.uint8), height).reshape(height, width, 3)]
    pairs = zip(color_to_yuv(rgb), (1, 2, 2), strict=True)
    return [np.full((height // step, width // step), round(value), np.uint8) for value, step in pairs]


def draw_outline(alpha: NDArray[np.uint8], outline: Outline, in_planes: bool, aspect: float = 1.0) -> AlphaLayer:
    """Return the shape of an object, widened and in one color; behind the object, it is its rim.

    It is equally wide all around on the screen, where a pixel is `aspect` times as wide as it is high.
    """
    width = outline.width or max(1, round(min(alpha.shape[0], alpha.shape[1] * aspect) / _OUTLINE_FRACTION))
    rim, blur = np.zeros_like(alpha), max(_MIN_RIM_BLUR, _RIM_BLUR * width)
    if (mask := alpha > 127).any():
        window = find_window(mask, math.ceil((width + 4 * blur + 1) / min(aspect, 1)))
        height, columns = alpha[window].shape
        square = cv2.resize(alpha[window], (max(round(columns * aspect), 1), height))
        # The distance goes on beyond the frame. Mirrored there by the blur, it would pull the rim to the edge.
        pad = math.ceil(4 * blur)
        square = cv2.copyMakeBorder(square, pad, pad, pad, pad, cv2.BORDER_REPLICATE)
        distance = cv2.distanceTransform((square <= 127).view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_PRECISE)
        # Blurring the distance keeps the width, but takes away the steps of pixels and the notches between hairs.
        distance = cv2.resize(cv2.GaussianBlur(distance, (0, 0), blur)[pad:-pad, pad:-pad], (columns, height))
        rim[window] = cv2.addWeighted(distance, -255, distance, 0, 255 * (width + 1), dtype=cv2.CV_8U)
    return AlphaLayer(fill(outline.rgb, alpha.shape, in_planes), rim)


def widen(mask: NDArray[np.bool_], width: int, fade: int) -> NDArray[np.uint8]:
    """Return an alpha that is opaque up to `width` pixels around a mask, and fades over `fade` more."""
    alpha = np.zeros(mask.shape, np.uint8)
    if mask.any():
        window = find_window(mask, width + fade)
        distance = cv2.distanceTransform((~mask[window]).view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_5)
        alpha[window] = cv2.addWeighted(distance, -255 / fade, distance, 0, 255 * (width / fade + 1), dtype=cv2.CV_8U)
    return alpha
