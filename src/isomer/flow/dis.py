"""DIS optical flow (Kroeger et al., ECCV 2016) from OpenCV: the default, because it is fast and needs no weights."""

from typing import Literal

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.estimator import Flow
from isomer.flow.warp import MAX_REMAP_SIDE
from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage, as_decoded

type Preset = Literal["ultrafast", "fast", "medium"]

_PRESETS = {
    "ultrafast": cv2.DISOPTICAL_FLOW_PRESET_ULTRAFAST,
    "fast": cv2.DISOPTICAL_FLOW_PRESET_FAST,
    "medium": cv2.DISOPTICAL_FLOW_PRESET_MEDIUM,
}

_MIN_SIDE = 16  # pixels; OpenCV needs as many


class DISFlow:
    """Estimates flow by dense inverse search.

    Args:
        preset: OpenCV's preset of speed and accuracy.
        short_side: Short side of the flow in pixels; larger frames are downscaled first.
        refinements: Iterations of variational refinement. OpenCV's presets have 5, which take longer and blur the edges
            of moving objects.
        stride: Distance between matched patches in pixels; None for that of the preset.
    """

    def __init__(
        self, preset: Preset = "medium", short_side: int = 256, refinements: int = 1, stride: int | None = None
    ):
        self._dis = cv2.DISOpticalFlow.create(_PRESETS[preset])
        self._dis.setVariationalRefinementIterations(refinements)
        if stride is not None:
            self._dis.setPatchStride(stride)
        self._short_side = short_side

    def __call__(self, source: Frame, target: Frame) -> Flow:
        """Return the flow from `source` to `target`, float32 [h, w, 2], at the size of `to_gray`."""
        return self.estimate_gray(self.to_gray(source.decoded), self.to_gray(target.decoded))

    def estimate(self, source: NDArray[np.uint8], target: NDArray[np.uint8]) -> Flow:
        """Return the flow between two RGB images, uint8 [H, W, 3]."""
        return self.estimate_gray(self.to_gray(source), self.to_gray(target))

    def estimate_gray(self, source: NDArray[np.uint8], target: NDArray[np.uint8]) -> Flow:
        """Return the flow between two results of `to_gray`, which can be used for several pairs."""
        # The initial flow may be None, which OpenCV's stubs do not know.
        flow: Flow = self._dis.calc(source, target, None)  # type: ignore[call-overload]
        return flow

    def to_gray(self, image: DecodedImage | NDArray[np.uint8]) -> NDArray[np.uint8]:
        """Return the downscaled gray image of an RGB image [H, W, 3], uint8 [h, w]."""
        image = as_decoded(image)
        width, height = image.size
        scale = min(self._short_side / min(height, width), MAX_REMAP_SIDE / max(height, width), 1)
        return image.gray((max(_MIN_SIDE, round(width * scale)), max(_MIN_SIDE, round(height * scale))))
