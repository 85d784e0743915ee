"""Runs DINOv2 (Oquab et al., 2024): features of the patches of an image.

The weights are in the package, see `weights/dinov2.md`.
"""

import numpy as np
from numpy.typing import NDArray

from isomer.media.images.resize import network_size, resize_image
from isomer.runtime import Runtime
from isomer.runtime.network import load_network
from isomer.weights import NETWORKS

PATCH = 14
"""Height and width in pixels of a patch, for which there is one token."""


def create_input(image: NDArray[np.uint8], size: int) -> NDArray[np.uint8]:
    """Return an RGB image in h x w whole patches and about `size`² pixels, uint8 [1, 14 h, 14 w, 3]."""
    return resize_image(image, network_size(image.shape[1], image.shape[0], size, PATCH, fewest=2))[None]


class Dinov2:
    """The network; it runs on one thread per core unless `threads` says otherwise."""

    def __init__(self, runtime: Runtime = Runtime(), threads: int | None = None) -> None:
        self._run = load_network("dinov2", runtime, threads=threads)

    def __call__(self, image: NDArray[np.uint8], size: int = NETWORKS["dinov2"].size) -> NDArray[np.float32]:
        """Return the features of an RGB image, uint8 [H, W, 3], as [h, w, 768]."""
        return np.asarray(self._run({"image": create_input(image, size)})[0][0], np.float32)
