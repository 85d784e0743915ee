"""Leave out bystanders and parked cars: uncertain regions, much smaller than the main object."""

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Probability, label_regions, remove_regions

_SMALL = 0.4  # fraction of the largest region's area below which a region is left out
_CERTAIN = 0.8  # mean probability from which on a region stays, such as the pilot below a paraglider


def keep_main_object(probability: Probability) -> Probability:
    """Return the map without the regions of other objects; the same array if it has none.

    The stream passes the averages of its key frames, so the certainty of a region is that along its shot.
    """
    return remove_regions(probability, _find_others(probability))


def _find_others(probability: Probability) -> NDArray[np.bool_]:
    """Return whether each label of `label_regions` is of another object."""
    count, labels = label_regions(probability)
    if count <= 2:
        return np.zeros(count, bool)
    pixels = np.flatnonzero(labels > 0)  # most others are background
    regions = labels.take(pixels)
    areas = np.bincount(regions, minlength=count)
    certainty = np.bincount(regions, probability.take(pixels), count) / areas.clip(1)
    is_other = np.asarray((areas < _SMALL * areas.max()) & (certainty < _CERTAIN), bool)
    is_other[0] = False
    return is_other
