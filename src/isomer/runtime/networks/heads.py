"""Finds the heads of people and animals. One linear layer reads them from the features of DINOv2."""

from functools import cache

import numpy as np

from isomer.masks import Probability, to_probability
from isomer.media.images.decoded import Image
from isomer.media.images.resize import resize_image
from isomer.runtime import Runtime
from isomer.runtime.networks.dinov2 import PATCH, Dinov2
from isomer.weights import NETWORKS

CELLS = 10
"""Cells along each side of an image, whatever its shape, so that one compiled network serves all."""
SIDE = CELLS * PATCH

_load_dinov2 = cache(Dinov2)


def find_heads(image: Image, runtime: Runtime) -> Probability:
    """Return the probability of a head in each cell of an RGB image, float32 [CELLS, CELLS]."""
    layer = np.load(str(NETWORKS["dinov2"].locate("heads.npy")))
    features = _load_dinov2(runtime)(resize_image(image, (SIDE, SIDE)), SIDE)
    return to_probability(features @ layer[:-1] + layer[-1])
