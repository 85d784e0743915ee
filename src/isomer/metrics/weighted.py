"""Weighted F-measure."""

from itertools import product

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import find_window
from isomer.metrics.measure import FramePair, MeanMeasure
from isomer.metrics.saliency import EPS

_WINDOW = 3  # pixels, radius of the Gaussian
_SIGMA = 5.0
_HALF_DISTANCE = 5.0  # px; a false alarm's extra weight halves the way to 1 over this distance
_MARGIN = 4  # px; background pixels in the window of an object pixel are at most sqrt(18) px from the object

_GAUSSIAN = np.exp(-(np.arange(-_WINDOW, _WINDOW + 1) ** 2) / (2 * _SIGMA**2))
_GAUSSIAN /= _GAUSSIAN.sum()

# Offsets (row, column) to these pixels, nearest first; of equally near ones the smallest column, then row, is first.
_OFFSETS = np.array(
    sorted(
        (offset for offset in product(range(-_MARGIN, _MARGIN + 1), repeat=2) if np.square(offset).sum() <= 18),
        key=lambda offset: (np.square(offset).sum(), *offset[::-1]),
    )
)


class WeightedFMeasure(MeanMeasure):
    """Weighted F-measure with beta = 1 (Margolin et al., CVPR 2014); 0 if the annotation is empty.

    Errors inside the object count less if their neighborhood is correct. False positives count more with their distance
    from the object.
    """

    def measure(self, pair: FramePair) -> float:
        """Return the weighted F of a frame, in [0, 1]."""
        size = pair.levels.foreground_size
        if size == 0:
            return 0.0
        scale = pair.levels.scale
        # |prediction - annotation| in levels: an integer image, exact.
        bottom, top = np.uint8(scale.bottom), np.uint8(scale.top)
        ideal = pair.salient & (bottom ^ top) ^ bottom
        error = np.asarray(cv2.absdiff(pair.prediction, ideal), np.uint8)
        unit = scale.top - scale.bottom
        missed = _sum_missed(error, pair.salient) / unit
        false = _sum_false_alarms(error, pair.salient) / unit
        true = size - missed
        recall = 1 - missed / size
        precision = true / (true + false + EPS)
        return 2 * recall * precision / (recall + precision + EPS)


def _sum_false_alarms(error: NDArray[np.uint8], salient: NDArray[np.uint8]) -> float:
    """Return the sum over the background of error x (2 - 0.5^(distance to the object / 5))."""
    area = find_window(error | salient)
    background = cv2.bitwise_not(salient[area])
    false = cv2.bitwise_and(error[area], background).ravel()
    positions = np.flatnonzero(false != 0)
    if not positions.size:
        return 0.0
    distance = cv2.distanceTransform(background, cv2.DIST_L2, cv2.DIST_MASK_PRECISE).ravel()[positions]
    # The squared distance is an integer, which float32 resolves; its root in float64 is the exact distance.
    exact = np.sqrt(np.rint(np.square(distance.astype(np.float64))))
    return float(false[positions] @ (2 - np.exp2(exact / -_HALF_DISTANCE)))


def _sum_missed(error: NDArray[np.uint8], salient: NDArray[np.uint8]) -> float:
    """Return the sum over the object of the minimum of the error and its Gaussian mean."""
    missed = error & salient
    area = find_window(missed, _WINDOW + _MARGIN)  # the mean needs no other pixels
    missed = missed[area]
    errors = _extend_errors(missed, salient[area])
    mean = cv2.sepFilter2D(errors, cv2.CV_64F, _GAUSSIAN, _GAUSSIAN, borderType=cv2.BORDER_CONSTANT)
    box = find_window(missed)
    return float(np.minimum(mean[box], missed[box]).sum())


def _extend_errors(missed: NDArray[np.uint8], salient: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return the errors inside the object, extended to the background pixels next to it, uint8 [h, w].

    These have the error of the nearest object pixel; see `_OFFSETS` for equally near ones.
    """
    near_errors = cv2.dilate(missed, np.ones((2 * _WINDOW + 1, 2 * _WINDOW + 1), np.uint8))
    errors = np.pad(missed, _MARGIN)
    pixels = np.flatnonzero(np.pad(near_errors > salient, _MARGIN))
    neighbors = pixels[:, None] + _OFFSETS @ (errors.shape[1], 1)
    nearest = np.pad(salient > 0, _MARGIN).ravel()[neighbors].argmax(axis=1)
    errors.ravel()[pixels] = errors.ravel()[neighbors[np.arange(len(pixels)), nearest]]
    return errors[_MARGIN:-_MARGIN, _MARGIN:-_MARGIN]
