"""Rate the places of a title: it has to be readable in every frame, and should lie partly behind the object."""

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

_MAX_PERIODS = 64  # neighboring frames are merged so that at most this many remain
_BATCH = 48  # places that are rated at once, which limits the memory for a long title
_LEGIBLE, _LOST = 0.25, 0.55  # hidden fractions of a letter's box: up to which it is legible, from which it is lost
_BEHIND = 0.04  # hidden fraction of all letters from which the title is clearly behind the object
_MIN_LETTER = 0.2  # area of a glyph, as a fraction of the median, below which it is a dot that may be hidden
# Fractions of the frame at its top and its bottom that a title avoids; apps draw their controls over a vertical video.
_MARGINS, _VERTICAL_MARGINS = (0.04, 0.06), (0.11, 0.2)
# Costs of a place: for lost letters, for being low, for being off center, for reaching into a margin, for not being
# behind the object, and for leaving the frame.
_LOST_COST, _LOW_COST, _SIDE_COST, _MARGIN_COST, _APART_COST, _OUTSIDE_COST = 3.0, 0.3, 0.3, 0.8, 0.3, 100.0


class PlaceRater:
    """Rates places in a video.

    Args:
        alphas: Alpha of the object in frames from all over the video, small, uint8 [h, w].
        is_vertical: Whether the video is higher than wide on the screen.
    """

    def __init__(self, alphas: Sequence[NDArray[np.uint8]], is_vertical: bool) -> None:
        shown = [alpha for alpha in alphas if alpha.max() > 127] or alphas[:1]
        periods = np.array_split(np.array(shown), min(len(shown), _MAX_PERIODS))
        self._sums = np.dstack([cv2.integral((period.max(0) > 127).view(np.uint8)) for period in periods])
        self._margins = _VERTICAL_MARGINS if is_vertical else _MARGINS

    def rate(self, boxes: NDArray[np.float64], centers: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return the cost of each of some centers [P, 2] of a title whose glyphs have boxes [N, 4] around (0, 0).

        All values are fractions of the frame.
        """
        areas = np.prod(boxes[:, 2:] - boxes[:, :2], axis=1)
        letters = boxes[areas >= _MIN_LETTER * np.median(areas)]
        batches = (centers[start : start + _BATCH, None] for start in range(0, len(centers), _BATCH))
        cost = np.concatenate([self._rate_hiding(letters + np.tile(batch, 2)) for batch in batches])
        first, last = centers + boxes[:, :2].min(0), centers + boxes[:, 2:].max(0)
        gaps = np.column_stack([first[:, 1], 1 - last[:, 1]])
        cost += _MARGIN_COST * np.clip(1 - gaps / self._margins, 0, 1).sum(1)
        cost += _OUTSIDE_COST * (np.maximum(-first, 0) + np.maximum(last - 1, 0)).sum(1)
        return np.asarray(cost + _LOW_COST * centers[:, 1] + _SIDE_COST * abs(2 * centers[:, 0] - 1), np.float64)

    def _rate_hiding(self, letters: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return the cost of how the object hides the letters at each place, given their boxes [P, N, 4]."""
        sums, size = self._sums, np.subtract(self._sums.shape[1::-1], 1)
        first = np.clip(np.rint(letters[..., :2] * size), 0, size - 1).astype(int)
        last = np.clip(np.rint(letters[..., 2:] * size), first + 1, size).astype(int)
        (left, top), (right, bottom) = np.moveaxis(first, 2, 0), np.moveaxis(last, 2, 0)
        covered = sums[bottom, right] - sums[bottom, left] - sums[top, right] + sums[top, left]
        hidden = covered / np.prod(last - first, axis=2, keepdims=True)  # [places, letters, periods]
        lost = np.clip((hidden - _LEGIBLE) / (_LOST - _LEGIBLE), 0, 1)
        # One lost letter spoils a word. If the object crosses every place, the shortest loss is the best.
        spoiled = (lost.max(1) + lost.mean(1)) / 2
        is_apart = 1 - np.minimum(hidden.mean(1) / _BEHIND, 1)
        return np.asarray(_LOST_COST * (spoiled.max(1) + spoiled.mean(1)) / 2 + _APART_COST * is_apart.mean(1))
