"""Warp images and maps along the optical flow."""

from functools import lru_cache

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.flow.estimator import Flow
from isomer.masks import WHOLE, Window

MAX_REMAP_SIDE = 32_766
"""Longest side of an image, in pixels, that OpenCV's `remap` takes."""


def warp_backward[Image: (NDArray[np.uint8], NDArray[np.float32])](other: Image, flow: Flow) -> Image:
    """Return an image or map [h, w] of another frame as it appears in this frame.

    Args:
        other: Image or map of the other frame; its border pixels continue outside.
        flow: Flow from this frame to the other one, float32 [h, w, 2], in pixels.
    """
    return look_up(other, flow)


def locate_sources(flow: Flow, shape: tuple[int, ...], window: Window = WHOLE) -> Flow:
    """Return the flow from a window of a map of this shape, as an image of its own, to the map of the other frame.

    The given flow may have any size.
    """
    part, size = _cut_out(flow, shape, window)
    scale = np.diag(np.divide(shape[::-1], flow.shape[1::-1]))
    matrix = np.column_stack([scale, [side.start or 0 for side in window[::-1]]])
    if size[0] < len(part):  # it is scaled where it is smaller
        return opencv.transform(resize_map(part, *size), matrix)
    return resize_map(opencv.transform(part, matrix), *size)


def look_up[Image: (NDArray[np.uint8], NDArray[np.float32])](other: Image, sources: Flow) -> Image:
    """Return the values of an image or map at the result of `locate_sources`; its border pixels continue outside."""
    if max(*other.shape, *sources.shape) > MAX_REMAP_SIDE:
        column, row = (np.rint(axis).astype(np.int32) for axis in cv2.split(sources + pixel_grid(*sources.shape[:2])))
        nearest: Image = other[row.clip(0, other.shape[0] - 1), column.clip(0, other.shape[1] - 1)]
        return nearest
    return opencv.remap(other, sources, None, cv2.INTER_LINEAR | cv2.WARP_RELATIVE_MAP, borderMode=cv2.BORDER_REPLICATE)


def carry_map(other: NDArray[np.float32], flow: Flow) -> NDArray[np.float32]:
    """Return `warp_backward` of a map at its own size, for a flow of any size."""
    return look_up(other, locate_sources(flow, other.shape))


def warp_flow(other: Flow, values: NDArray[np.float32], flow: Flow) -> tuple[Flow, NDArray[np.float32]]:
    """Return `warp_backward` of another flow and of a map of its size, in half the time of two calls."""
    # OpenCV is fast for one channel and for four, but not for two or three. A complex number copies x and y at once.
    planes: NDArray[np.float32] = np.zeros((*values.shape, 4), np.float32)
    planes.view(np.complex64)[..., :1], planes[..., 2] = other.view(np.complex64), values
    warped = warp_backward(planes, flow)
    return warped.view(np.complex64)[..., :1].copy().view(np.float32), warped[..., 2]


def resize_map(values: NDArray[np.float32], height: int, width: int) -> NDArray[np.float32]:
    """Resize a map [h, w] to [height, width] with bilinear interpolation."""
    return cv2.resize(values, (width, height)).astype(np.float32, copy=False)


def resize_part(values: NDArray[np.float32], shape: tuple[int, ...], window: Window) -> NDArray[np.float32]:
    """Return a window of smooth values as it would be if they were resized; it may be off by half of their pixels."""
    part, size = _cut_out(values, shape, window)
    return resize_map(part, *size)


def _cut_out(
    values: NDArray[np.float32], shape: tuple[int, ...], window: Window
) -> tuple[NDArray[np.float32], list[int]]:
    """Return the values that lie in the window of a map of another shape, and the window's height and width."""
    parts, sizes = [], []
    for axis, length, own_length in zip(window, shape, values.shape, strict=False):
        start, stop, _ = axis.indices(length)
        first = min(round(start * own_length / length), own_length - 1)
        parts.append(slice(first, max(round(stop * own_length / length), first + 1)))
        sizes.append(stop - start)
    return values[tuple(parts)], sizes


@lru_cache(maxsize=8)
def pixel_grid(height: int, width: int) -> NDArray[np.float32]:
    """Return the (x, y) coordinates of all pixels, float32 [height, width, 2]."""
    axes = (np.arange(length, dtype=np.float32) for length in (width, height))
    return opencv.merge(np.meshgrid(*axes))
