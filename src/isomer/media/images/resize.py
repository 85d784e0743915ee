"""Resizing of images, and the input sizes of networks."""

import math

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv


def network_size(width: int, height: int, size: int, stride: int, fewest: int = 1) -> tuple[int, int]:
    """Return the input size (width, height) of a network for a frame: about `size`^2 pixels with the frame's aspect.

    Each side is a multiple of `stride`, and at least `fewest` strides.
    """
    scale = size / math.sqrt(width * height)
    columns, rows = (max(fewest, round(side * scale / stride)) for side in (width, height))
    return columns * stride, rows * stride


def downscale[Level: (np.uint8, np.uint16, np.float32)](image: NDArray[Level], size: tuple[int, int]) -> NDArray[Level]:
    """Shrink an image or a map [H, W, ...] to (width, height), with about the result of area means but much faster.

    Bilinear interpolation skips pixels below half the size, and only means of 2 x 2 pixels are fast. So the image is
    halved to at most four times the size, resized to the size or twice that, and halved again.
    """
    width, height = size
    if image.shape[0] > 4 * height and image.shape[1] > 4 * width:
        halved = opencv.resize(image, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA)
        return downscale(halved, size)
    doublings = max(math.ceil(math.log2(image.shape[0] / height)) - 1, 0)
    result = opencv.resize(image, (width << doublings, height << doublings))
    for doubling in reversed(range(doublings)):
        result = opencv.resize(result, (width << doubling, height << doubling), interpolation=cv2.INTER_AREA)
    return result


def resize_image[Level: (np.uint8, np.uint16, np.float32)](
    image: NDArray[Level], size: tuple[int, int]
) -> NDArray[Level]:
    """Resize an image [H, W, 3] to (width, height), by area means if it gets smaller, else bilinearly."""
    shrinks = size[0] * size[1] < image.shape[0] * image.shape[1]
    return opencv.resize(image, size, interpolation=cv2.INTER_AREA if shrinks else cv2.INTER_LINEAR)
