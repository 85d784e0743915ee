"""The alpha of a frame in 8 bits, from which its float maps are computed at their first use."""

from dataclasses import dataclass
from functools import cached_property

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.masks import Probability, probability_from_uint8
from isomer.media.lazy import LazyArray

_MAX_EDGE = 0.25  # largest difference to the threshold, in probability, at which a pixel is partly transparent


@dataclass(eq=False)
class Matte(LazyArray[np.float32]):
    """Alpha of a frame; `compute` returns the probability map whose edges are those of this alpha.

    Attributes:
        alpha: Alpha times 255, uint8 [H, W].
        values: Probability map times 255 from which alpha was estimated, uint8 [h, w] of any size.
        is_far: Nonzero far from the outline, where the probability stays as it is, uint8 [h, w] of any size.
    """

    alpha: NDArray[np.uint8]
    values: NDArray[np.uint8]
    is_far: NDArray[np.uint8]

    @cached_property
    def soft_alpha(self) -> NDArray[np.float32]:
        """Alpha in [0, 1]."""
        return probability_from_uint8(self.alpha)

    def compute(self) -> Probability:
        """Return the probability map, float32 [H, W]; near the outline, `to_alpha` turns it into `alpha` again."""
        size = self.alpha.shape[::-1]
        rough = opencv.resize(probability_from_uint8(self.values), size)
        lowest, highest = np.linspace([0.5 - _MAX_EDGE] * 2, 0.5 + _MAX_EDGE, 256, dtype=np.float32).T
        lowest[0], highest[-1] = 0, 1
        probability = cv2.min(cv2.max(rough, cv2.LUT(self.alpha, lowest)), cv2.LUT(self.alpha, highest))
        is_far = opencv.resize(self.is_far, size, interpolation=cv2.INTER_NEAREST)
        is_far &= (rough >= 0.5) == (self.alpha > 127)
        return opencv.copy_to(rough, is_far, probability)


@dataclass(eq=False)
class SoftAlpha(LazyArray[np.float32]):
    """Alpha times 255, uint8 [H, W], in place of its float map."""

    alpha: NDArray[np.uint8]

    def compute(self) -> NDArray[np.float32]:
        """Return alpha in [0, 1]."""
        return probability_from_uint8(self.alpha)


def to_alpha(probability: Probability, threshold: float) -> NDArray[np.uint8]:
    """Return alpha times 255 for a probability map: its part around the threshold, made steeper."""
    slope = 127.5 / min(_MAX_EDGE, threshold, 1 - threshold)
    return opencv.add_to_uint8(probability, slope, probability, 0, 127.499 - slope * threshold)
