"""The parts of a frame that outputs leave as they are: its bars, and the boxes that a user has named."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window, intersect_windows, locate_window
from isomer.media.images.decoded import YUVImage, halve_window
from isomer.media.images.yuv import BLACK
from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.foreground import Layer


def draw_in_picture(
    draw: Callable[[SegmentedFrame, Sequence[Window]], Layer],
    frame: SegmentedFrame,
    threshold: float,
    boxes: Sequence[Window],
) -> Layer:
    """Draw inside the bars of a frame, then put its bars and boxes back; see `restore_parts`.

    `draw` gets the frame without its bars, and the boxes counted from the corner of that frame.
    """
    if frame.load_image16 and (boxes or frame.picture):
        frame = frame.replace(load_image16=cache(frame.load_image16))
    if (picture := frame.picture) is None:
        return restore_parts(draw(frame, boxes), frame, boxes)
    alpha = SoftAlpha(np.ascontiguousarray(frame.alpha_values(threshold)[picture]))
    maps: dict[str, Any] = {"probability": alpha, "alpha": alpha, "starts_shot": frame.starts_shot}
    inside = [locate_window(part, picture) for box in boxes if (part := intersect_windows(box, picture))]
    drawn = draw(SegmentedFrame(**vars(frame.crop(picture)), **maps), inside)
    (rows, columns), (width, height) = picture, frame.size
    margins, padded = (rows.start, height - rows.stop, columns.start, width - columns.stop), []
    for plane, value in zip(drawn, (*BLACK, 0) if len(drawn) > 1 else [0], strict=False):
        top, bottom, left, right = (margin * len(plane) // len(drawn[0]) for margin in margins)
        padded.append(cv2.copyMakeBorder(plane, top, bottom, left, right, cv2.BORDER_CONSTANT, value=(value,)))
    return restore_parts(padded, frame, boxes)


def restore_parts(image: Layer, frame: SegmentedFrame, boxes: Sequence[Window]) -> Layer:
    """Return an image of a frame with the frame's own pixels in some boxes, and in its bars unless it has alpha.

    The image is a matte, RGB or RGBA of 8 or 16 bits, or planes with or without alpha.
    """
    is_opaque = len(image) == 3 or image[0].shape[2:] == (3,)
    windows = [*boxes, *(_list_bars(frame.picture, frame.size) if frame.picture and is_opaque else ())]
    if not windows:
        return image
    restored = [plane.copy() for plane in image]  # a plane may be that of the frame or of a background
    for target, original in zip(restored, _read_like(image, frame), strict=False):
        for window in windows if len(target) == len(restored[0]) else map(halve_window, windows):
            target[window] = original[window]
    return restored


def _list_bars(picture: Window, size: tuple[int, int]) -> list[Window]:
    (rows, columns), (width, height) = picture, size
    above_and_below = [(side, slice(0, width)) for side in (slice(0, rows.start), slice(rows.stop, height))]
    return above_and_below + [(rows, side) for side in (slice(0, columns.start), slice(columns.stop, width))]


def _read_like(image: Layer, frame: SegmentedFrame) -> list[NDArray[Any]]:
    """Return the planes of a frame in the form of an image."""
    alpha = np.broadcast_to(np.uint8(255), frame.size[::-1]) if frame.input_alpha is None else frame.input_alpha
    if len(image) > 1:
        assert isinstance(frame.decoded, YUVImage)
        return [*frame.decoded.to_planes(), alpha]
    if image[0].ndim == 2:
        return [alpha]
    colors = frame.load_image16()[0] if frame.load_image16 and image[0].dtype == np.uint16 else frame.image
    white = colors.dtype.type(np.iinfo(colors.dtype).max // 255)
    return [colors if image[0].shape[2] == 3 else np.dstack([colors, alpha * white])]
