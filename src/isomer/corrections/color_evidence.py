"""Colors as a second witness beside SAM 2, whose small masks are unsure at the outline of a flaw."""

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.corrections.parts import grow
from isomer.masks import Logits, Mask
from isomer.media.images.histograms import Bins, compare_shares, find_bins
from isomer.objects.geometry import coverage

_EDGE = 40  # distance of two RGB colors from which on they are clearly different
_SAME_COLOR = 7  # distance in CIELAB up to which two colors are one
_AROUND, _MIN_AROUND = 8, 0.3  # pixels around a thing, and the fraction of them that a gap's color has
_CONTRAST, _MAX_GAIN = 200, 4  # levels that the colors of a close-up are stretched to, and by what factor at most
_WEIGHT_FOR, _WEIGHT_AGAINST = 0.5, 2.0  # of a log ratio, as a logit; a missed pixel does less harm than a wrong one


class ColorModel:
    """Tells the pixels of a flaw from those around it that must not change.

    Args:
        image: An RGB image.
        samples: Pixels of it that look like the flaw. Each mask counts the same, however large it is.
        others: Pixels that must not change.
    """

    def __init__(self, image: NDArray[np.uint8], samples: Sequence[Mask], others: Mask) -> None:
        self._log_ratios = compare_shares(_find_bins(image, others.shape), samples, others)

    def weigh(self, image: NDArray[np.uint8], shape: tuple[int, ...]) -> Logits:
        """Return the evidence that each pixel of an image belongs to the flaw, to be added to logits of some shape."""
        ratios = cv2.GaussianBlur(self._log_ratios[_find_bins(image, shape)], (0, 0), 1)
        return np.asarray(ratios * np.where(ratios > 0, _WEIGHT_FOR, _WEIGHT_AGAINST), np.float32)


def compare_colors(image: NDArray[np.uint8], sample: Mask) -> NDArray[np.float32]:
    """Return the distance in CIELAB of each pixel's color from that of some pixels."""
    lab = cv2.cvtColor(image / np.float32(255), cv2.COLOR_RGB2Lab)
    differences = cv2.GaussianBlur(lab, (0, 0), 0.7) - np.median(lab[sample], 0)
    return np.asarray(np.linalg.norm(differences, axis=2), np.float32)


def is_gap(distances: NDArray[np.float32], thing: Mask, background: Mask) -> bool:
    """Return whether the color of `compare_colors` is that of the background around a thing, and not its own."""
    is_alike = distances < _SAME_COLOR
    return coverage(is_alike, background & grow(thing, _AROUND)) > _MIN_AROUND and coverage(is_alike, thing) < 0.5


def raise_contrast(image: NDArray[np.uint8], colors: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return an image in which some of its colors span most levels. SAM 2 overlooks the edges between dark things."""
    darkest, brightest = np.percentile(colors, (1, 99))
    gain = min(_CONTRAST / max(brightest - darkest, 1), _MAX_GAIN)
    if gain <= 1:
        return image
    return np.asarray(cv2.addWeighted(image, gain, image, 0, 120 - gain * (darkest + brightest) / 2), np.uint8)


def measure_edge(image: NDArray[np.uint8], part: Mask, changeable: Mask) -> float:
    """Return the share of a part's outline that does not run through one color, where it could have gone further."""
    around = grow(part, 3) & ~grow(part, 1)
    outer = around & changeable
    inner = part & grow(outer, 5)
    distances = np.linalg.norm(_average_near(image, inner)[outer] - _average_near(image, outer)[outer], axis=1)
    return 1 - float(np.clip(1 - distances / _EDGE, 0, 1).sum()) / max(int(np.count_nonzero(around)), 1)


def _average_near(image: NDArray[np.uint8], pixels: Mask) -> NDArray[np.float32]:
    """Return for each place the mean color of those of some pixels that are near it."""
    weights = pixels.astype(np.float32)
    sums, total = cv2.GaussianBlur(image * weights[..., None], (0, 0), 3), cv2.GaussianBlur(weights, (0, 0), 3)
    return np.asarray(sums / np.maximum(total, 1e-4)[..., None], np.float32)


def _find_bins(image: NDArray[np.uint8], shape: tuple[int, ...]) -> Bins:
    return find_bins(np.asarray(cv2.resize(image, shape[::-1], interpolation=cv2.INTER_AREA), np.uint8))
