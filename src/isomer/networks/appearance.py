"""The input of the head in `weights/appearance.onnx` beside DINOv2's features, the same in training and in use."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.resize import resize_image

DETAIL = 4
"""Pixels per patch and side of the small images that the head takes."""


def create_details(
    image: NDArray[np.uint8], flow_image: NDArray[np.uint8], rows: int, columns: int
) -> NDArray[np.uint8]:
    """Return an RGB image and its flow as colors, both uint8 [H, W, 3], for so many patches: [4 rows, 4 columns, 6]."""
    return np.concatenate([resize_image(part, (columns * DETAIL, rows * DETAIL)) for part in (image, flow_image)], 2)
