"""Inputs of the network in `weights/appearance.onnx`, the same in training and in use."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.resize import network_size, resize_image

_PATCH, _DETAIL = 14, 4  # pixels per patch and side of the two inputs, see `isomer.recipes.appearance.network`


def create_inputs(image: NDArray[np.uint8], flow_image: NDArray[np.uint8], size: int) -> dict[str, NDArray[np.uint8]]:
    """Return the inputs of a frame of h x w patches by name.

    Args:
        image: RGB image, uint8 [H, W, 3].
        flow_image: Its flow as colors, uint8 [H, W, 3].
        size: The large image gets about this many pixels squared.

    Returns:
        `image`, uint8 [1, 14 h, 14 w, 3], and `details`, the small image and flow image, uint8 [1, 4 h, 4 w, 6].
    """
    height, width = image.shape[:2]
    columns, rows = (side // _PATCH for side in network_size(width, height, size, _PATCH, fewest=2))
    small = columns * _DETAIL, rows * _DETAIL
    details = np.concatenate([resize_image(image, small), resize_image(flow_image, small)], 2)
    return {"image": resize_image(image, (columns * _PATCH, rows * _PATCH))[None], "details": details[None]}
