"""A painted shape that moves with what it covers. SAM 2 would draw it anew in each frame, and each time otherwise."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Probability, find_window

_MIN_MATCH = 0.8  # correlation of the covered pixels with those in the painted frame
_SOFTNESS = 1.0  # deviation in pixels of the blur that keeps a turned outline free of steps
_STEPS = cv2.TERM_CRITERIA_COUNT | cv2.TERM_CRITERIA_EPS, 30, 1e-3  # of the alignment
_BACKWARD = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP


class RigidShape:
    """Shifts and turns a mask of an RGB image, by up to `reach` pixels from one frame to the next."""

    def __init__(self, image: NDArray[np.uint8], mask: Mask, reach: int) -> None:
        self._shape, self._reach, window = mask.shape, reach, find_window(mask, 3)
        self._pixels, self._mask = self._to_gray(image)[window], mask[window].astype(np.uint8)
        self._soft = cv2.GaussianBlur(self._mask.astype(np.float32), (0, 0), _SOFTNESS)
        self._pose = _shift(window[1].start, window[0].start)  # from these pixels to those of the last frame

    def find(self, image: NDArray[np.uint8]) -> Probability | None:
        """Return the mask in the next frame as a map; None if nothing near looks like what it has covered."""
        gray, size, reach = self._to_gray(image), self._mask.shape[::-1], self._reach
        corner = self._pose @ _shift(-reach, -reach)
        around = _cut_out(gray, corner, (size[0] + 2 * reach, size[1] + 2 * reach))
        matches = cv2.matchTemplate(around, self._pixels, cv2.TM_CCOEFF_NORMED, mask=self._mask)
        pose = corner @ _shift(*cv2.minMaxLoc(np.nan_to_num(matches, posinf=0))[3])
        try:
            there, start = _cut_out(gray, pose, size), np.eye(2, 3, dtype=np.float32)
            match, turn = cv2.findTransformECC(there, self._pixels, start, cv2.MOTION_EUCLIDEAN, _STEPS, self._mask, 1)
        except cv2.error:  # the alignment does not converge
            return None
        if not match > _MIN_MATCH:
            return None
        self._pose = pose @ np.linalg.inv(np.vstack([turn, (0, 0, 1)]))
        return np.asarray(cv2.warpAffine(self._soft / self._soft.max(), self._pose[:2], self._shape[::-1]), np.float32)

    def _to_gray(self, image: NDArray[np.uint8]) -> NDArray[np.float32]:
        """Return the root of the brightness, in which dark things have contrast too."""
        gray = cv2.resize(cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), self._shape[::-1], interpolation=cv2.INTER_AREA)
        return np.sqrt(gray, dtype=np.float32)


def _shift(x: float, y: float) -> NDArray[np.float64]:
    return np.array([[1, 0, x], [0, 1, y], [0, 0, 1]], float)


def _cut_out(gray: NDArray[np.float32], pose: NDArray[np.float64], size: tuple[int, ...]) -> NDArray[np.float32]:
    return np.asarray(cv2.warpAffine(gray, pose[:2], size, None, _BACKWARD, cv2.BORDER_REPLICATE), np.float32)
