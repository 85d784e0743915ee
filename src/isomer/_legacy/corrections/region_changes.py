"""Predicted changes of a mask, region by region: another object goes as a whole, the main one stays as a whole."""

from __future__ import annotations

from collections.abc import Callable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.click_regions import find_regions
from isomer.masks import Probability
from isomer.media import LabelMap

# Mean change of the logits below which a region is removed: of another object, and of one that resembles the main one.
_OTHER_REMOVAL, _MAIN_REMOVAL = -1.5, -1.7
_REMOVAL = -9.0  # change of the logits that removes the most certain pixels too
_MAX_REMAINDER = 0.25  # remaining fraction of a region below which the rest goes too
_MAX_SPECK = 0.02  # and in a corrected frame, where the rest can be what the user keeps, also of the largest region
_BORDER = np.ones((7, 7), np.uint8)  # the soft border of a region goes with it


def remove_whole_regions(
    change: NDArray[np.float32],
    probability: Probability,
    labels: LabelMap,
    threshold: float,
    is_other: Callable[[NDArray[np.bool_]], bool],
) -> NDArray[np.float32]:
    """Return a change of logits that removes each region of a mask as a whole or not at all.

    Corrections tell from the features of single cells what to remove. Some cells of the main object resemble what was
    removed, but not all of them.

    Args:
        change: Predicted change, float32 [h, w].
        probability: Probability before it, float32 [h, w].
        labels: Object IDs before it, uint8 [h, w], which tell objects that touch apart.
        threshold: Minimum probability of an object.
        is_other: Whether a region is another object than the main one.
    """
    regions, areas = find_regions(probability >= threshold, labels)
    means = np.bincount(regions.ravel(), change.ravel(), len(areas)) / np.maximum(areas, 1)
    is_removed = means < _MAIN_REMOVAL
    for label in np.flatnonzero((means < _OTHER_REMOVAL) & ~is_removed & (areas > 0)):
        is_removed[label] = is_other(regions == label)
    increase = np.where(regions > 0, np.maximum(change, 0), change)
    return np.where(_select(regions, is_removed), _REMOVAL, increase).astype(np.float32)


def remove_remainders(
    after: Probability,
    before: Probability,
    labels: LabelMap,
    threshold: float,
    *,
    is_corrected: bool,
) -> Probability:
    """Return the probability after a change, reduced in the regions of which the change has left little.

    `labels` are the object IDs before it, uint8 [h, w], which tell objects that touch apart. `is_corrected` says
    whether a user has corrected this frame.
    """
    regions, areas = find_regions(before >= threshold, labels)
    remaining = np.bincount(regions[after >= threshold], minlength=len(areas))
    is_removed = remaining < _MAX_REMAINDER * areas
    if is_corrected:
        is_removed &= remaining < _MAX_SPECK * areas.max()
    if not is_removed.any():
        return after
    return np.where(_select(regions, is_removed), _MAX_REMAINDER * after, after).astype(np.float32)


def _select(regions: NDArray[np.int32], is_selected: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """Return the mask of some regions and their borders, without pixels of others."""
    selected = is_selected[regions] & (regions > 0)
    near_selected = cv2.dilate(selected.view(np.uint8), _BORDER) > 0
    return np.asarray(near_selected & (selected | (regions == 0)))
