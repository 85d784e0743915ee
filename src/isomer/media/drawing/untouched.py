"""The parts of a frame that outputs leave as they are: its bars, and the boxes that a user has named."""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Window, intersect_windows, locate_window
from isomer.media.drawing.foreground import Layer
from isomer.media.frame import Frame, Pixels
from isomer.media.images.color import Image16
from isomer.media.images.decoded import YUVImage, halve_window
from isomer.media.images.yuv import BLACK
from isomer.media.matte import SoftAlpha
from isomer.media.segmented_frame import SegmentedFrame


def draw_in_picture(
    draw: Callable[[SegmentedFrame, Sequence[Window]], Layer],
    frame: SegmentedFrame,
    threshold: float,
    boxes: Sequence[Window],
    new_bars: Layer | None = None,
) -> Layer:
    """Draw inside the bars of a frame, then put its bars and boxes back; see `restore_parts`.

    `draw` gets the frame without its bars, and the boxes counted from the corner of that frame. `new_bars` is an image
    of the whole frame, in the form that `draw` returns, which shows in place of the bars.
    """
    if frame.load_image16 and (boxes or frame.picture):
        frame = frame.replace(load_image16=cache(frame.load_image16))
    if (picture := frame.picture) is None:
        return restore_parts(draw(frame, boxes), frame, boxes)
    alpha = SoftAlpha(np.ascontiguousarray(frame.alpha_values(threshold)[picture]))
    maps: dict[str, Any] = {"probability": alpha, "alpha": alpha, "starts_shot": frame.starts_shot}
    inside = [locate_window(part, picture) for box in boxes if (part := intersect_windows(box, picture))]
    drawn = draw(SegmentedFrame(**vars(frame.crop(picture)), **maps), inside)
    if new_bars:
        whole = [plane.copy() for plane in new_bars]
        for target, plane in zip(crop_layer(whole, picture), drawn, strict=True):
            target[:] = plane
        return restore_parts(whole, frame.replace(picture=None), boxes)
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
    original = _read_like(image, frame)
    for window in windows:
        for target, plane in zip(crop_layer(restored, window), crop_layer(original, window), strict=False):
            target[:] = plane
    return restored


def crop_layer(image: Layer, window: Window) -> Layer:
    """Return views of a part of an image, whose chroma planes have half the size."""
    return [plane[window if len(plane) == len(image[0]) else halve_window(window)] for plane in image]


def erase_boxes(frame: Frame, alpha: NDArray[np.uint8], boxes: Sequence[Window]) -> tuple[Frame, NDArray[np.uint8]]:
    """Return a frame and the alpha of its object without what some boxes show, so that the object can move alone.

    Whatever a box hides of the object is unknown. A hole would be worse than a guess, so the object goes on through the
    box with the colors that it has above and below.
    """
    if not boxes:
        return frame, alpha

    def load_image16() -> Image16:
        assert frame.load_image16
        pixels, color_space = frame.load_image16()
        return Image16(_bridge_boxes(pixels, alpha, boxes)[0], color_space)

    image, bridged_alpha = _bridge_boxes(frame.image, alpha, boxes)
    load = load_image16 if frame.load_image16 else None
    return Frame(frame.index, image, frame.time, frame.name, frame.duration, load), bridged_alpha


def _bridge_boxes(image: Pixels, alpha: NDArray[np.uint8], boxes: Sequence[Window]) -> tuple[Pixels, NDArray[np.uint8]]:
    """Return an image and its alpha with each box filled from the object's pixels just above and below it."""
    image, bridged = image.copy(), alpha.copy()
    for box in boxes:
        bridged[box] = 0  # a box takes nothing from one that is yet to be filled
    for rows, columns in sorted(boxes, key=lambda box: box[0].start):
        ends = [max(rows.start - 1, 0), min(rows.stop, len(alpha) - 1)]
        (above, below), end_alphas = image[ends, columns], bridged[ends, columns]
        depth = np.linspace(0, 1, rows.stop - rows.start + 2, dtype=np.float32)[1:-1, None]
        upper, lower = (1 - depth) * (end_alphas[0] + 0.01), depth * (end_alphas[1] + 0.01)
        weight = (lower / (upper + lower))[..., None]
        image[rows, columns] = np.rint((1 - weight) * above + weight * below)
        # Letters beside the object are no part of it, whatever the networks say.
        bridged[rows, columns] = np.minimum(alpha[rows, columns], end_alphas.max(0))
    return image, bridged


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
