"""What flaws and their corrections have in common: a region that is found, and followed, in a close-up of its own."""

from __future__ import annotations

import math
from collections.abc import Sequence

import cv2
import numpy as np

from isomer.masks import Mask, create_disc, find_window, touched_regions
from isomer.objects.geometry import Box, distance_to

RIM = 2
"""Width in pixels by which two outlines of the same thing differ. What is thinner than two of these joins nothing."""

_SAME_FLAW = 0.02  # half the distance up to which two regions are one flaw, as a fraction of the frame's diagonal
_MIN_FLAW = 0.25  # area of a flaw that is followed, as a fraction of the largest one of its mask
_MAX_FLAWS = 4  # of a mask, that are followed


def place_square(region: Mask, min_side: float) -> Box:
    """Return a square with a region and as much again around it; `min_side` is a fraction of the frame's diagonal."""
    height, width = region.shape
    x, y, columns, rows = cv2.boundingRect(region.view(np.uint8))
    side = max(2 * max(columns, rows), min_side * math.hypot(width, height))
    size = np.minimum(side, (width, height))
    corner = np.clip((x + columns / 2, y + rows / 2) - size / 2, 0, (width, height) - size)
    left, top, window_width, window_height = np.r_[corner / (width, height), size / (width, height)].tolist()
    return left, top, window_width, window_height


def grow(mask: Mask, radius: float) -> Mask:
    """Return a mask with all pixels that are within so many of it."""
    grown = np.zeros_like(mask)
    if mask.any():
        near = find_window(mask, math.ceil(radius))
        grown[near] = distance_to(mask[near]) <= radius
    return grown


def select_touching(difference: Mask, place: Mask, common: Mask, rim: int = RIM) -> Mask:
    """Return the regions of the difference of two masks that touch a place, without the rims that would join them.

    A rim is thin and runs along the pixels that both masks have in `common`. A stick is thin too, but leaves them.
    """
    disc = create_disc(rim)
    thick = cv2.morphologyEx(difference.view(np.uint8), cv2.MORPH_OPEN, disc) > 0
    thick |= difference & ~grow(common, 2 * rim)
    return np.asarray(difference & (cv2.dilate(touched_regions(thick, place).view(np.uint8), disc) > 0))


def split_flaws(differences: Sequence[Mask], common: Mask, rim: int) -> list[list[Mask]]:
    """Return the separate flaws in each of some differences of two masks, without mere rims and specks."""
    flaws = []
    for number, difference in enumerate(differences):
        thick = select_touching(difference, difference, common, rim)
        count, groups = cv2.connectedComponents(grow(thick, _SAME_FLAW * math.hypot(*thick.shape)).view(np.uint8))
        flaws += [(number, thick & (groups == group)) for group in range(1, count)]
    largest = sorted(flaws, key=lambda item: -np.count_nonzero(item[1]))[:_MAX_FLAWS]
    followed = [(number, flaw) for number, flaw in largest if flaw.sum() >= _MIN_FLAW * largest[0][1].sum()]
    return [[flaw for owner, flaw in followed if owner == number] for number in range(len(differences))]


def find_scraps(rest: Mask, beside: Mask, max_area: float) -> Mask:
    """Return the regions of a mask that border on another, and have less than so many pixels."""
    attached = touched_regions(rest, grow(beside, RIM))
    regions = cv2.connectedComponents(attached.view(np.uint8))[1]
    return np.asarray(attached & (np.bincount(regions.ravel()) < max_area)[regions])
