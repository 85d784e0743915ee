"""Functions of OpenCV with the types that they return.

OpenCV's own stubs promise only an array of numbers, so each call would need a cast. The arguments are OpenCV's.
"""

from collections.abc import Callable, Sequence
from typing import Any, Protocol

import cv2
import numpy as np
from numpy.typing import NDArray


class _KeepsType(Protocol):
    def __call__[T: np.generic](self, image: NDArray[T], /, *arguments: Any, **options: Any) -> NDArray[T]: ...


class _JoinsPlanes(Protocol):
    def __call__[T: np.generic](self, planes: Sequence[NDArray[T]], /) -> NDArray[T]: ...


class _SplitsPlanes(Protocol):
    def __call__[T: np.generic](self, image: NDArray[T], /) -> Sequence[NDArray[T]]: ...


class _ReadsTable(Protocol):
    def __call__[T: np.generic](self, image: NDArray[np.uint8], table: NDArray[T], /) -> NDArray[T]: ...


_cv2: Any = cv2

absdiff: _KeepsType = _cv2.absdiff
add: _KeepsType = _cv2.add
add_weighted: _KeepsType = _cv2.addWeighted
blur: _KeepsType = _cv2.blur
convert_color: _KeepsType = _cv2.cvtColor
copy_to: _KeepsType = _cv2.copyTo
dilate: _KeepsType = _cv2.dilate
divide: _KeepsType = _cv2.divide
erode: _KeepsType = _cv2.erode
extract_channel: _KeepsType = _cv2.extractChannel
gaussian_blur: _KeepsType = _cv2.GaussianBlur
halve_smoothly: _KeepsType = _cv2.pyrDown
make_border: _KeepsType = _cv2.copyMakeBorder
maximum: _KeepsType = _cv2.max
minimum: _KeepsType = _cv2.min
morphology: _KeepsType = _cv2.morphologyEx
multiply: _KeepsType = _cv2.multiply
remap: _KeepsType = _cv2.remap
resize: _KeepsType = _cv2.resize
scale_add: _KeepsType = _cv2.scaleAdd
subtract: _KeepsType = _cv2.subtract
transform: _KeepsType = _cv2.transform
transpose: _KeepsType = _cv2.transpose
warp_affine: _KeepsType = _cv2.warpAffine
warp_perspective: _KeepsType = _cv2.warpPerspective

merge: _JoinsPlanes = _cv2.merge
split: _SplitsPlanes = _cv2.split
apply_table: _ReadsTable = _cv2.LUT

in_range: Callable[..., NDArray[np.uint8]] = _cv2.inRange
scale_to_uint8: Callable[..., NDArray[np.uint8]] = _cv2.convertScaleAbs
distance_transform: Callable[..., NDArray[np.float32]] = _cv2.distanceTransform


def add_to_uint8(
    first: NDArray[Any], first_weight: float, second: NDArray[Any], second_weight: float, offset: float
) -> NDArray[np.uint8]:
    """Return the weighted sum of two arrays and an offset, rounded and limited to 8 bits in one pass."""
    total: NDArray[np.uint8] = _cv2.addWeighted(first, first_weight, second, second_weight, offset, dtype=cv2.CV_8U)
    return total
