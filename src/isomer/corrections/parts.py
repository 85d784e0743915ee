"""What flaws and their corrections have in common: a region that is found, and followed, in a close-up of its own."""

import math

import cv2
import numpy as np

from isomer.masks import Mask, create_disc, find_window, label_mask, touched_regions
from isomer.objects.geometry import Box, distance_to

RIM = 2
"""Width in pixels by which two outlines of the same thing differ. What is thinner than two of these joins nothing."""
SCRAP = 0.1
"""Area below which what is left beside a thing belongs to it, as a fraction of the thing's."""
MAX_GAP = 0.5
"""Distance between an object and a part of it, as a fraction of the root of the object's area."""

_SLENDER = 2.5  # length of a thin region, as a multiple of its width
_SAME_FLAW = 0.02  # half the distance up to which two regions are one flaw, as a fraction of the frame's diagonal


def surround(region: Mask, margin: float) -> Box:
    """Return the box around a region with a margin in pixels. At the border of the frame, it moves inward."""
    frame = np.array(region.shape[::-1])
    corner, sides = np.reshape(cv2.boundingRect(region.view(np.uint8)), (2, 2))
    size = np.minimum(sides + 2 * margin, frame)
    start = np.clip(corner - margin, 0, frame - size)
    x, y, width, height = np.r_[start / frame, size / frame].tolist()
    return x, y, width, height


def grow(mask: Mask, radius: float) -> Mask:
    """Return a mask with all pixels that are within so many of it."""
    grown = np.zeros_like(mask)
    if mask.any():
        near = find_window(mask, math.ceil(radius))
        grown[near] = distance_to(mask[near]) <= radius
    return grown


def prolong(region: Mask) -> Mask:
    """Return the straight strip in which a thin region would go on at both ends; nothing for any other region."""
    pixels = np.argwhere(region)
    if len(pixels) < 2:
        return np.zeros_like(region)
    variances, axes = np.linalg.eigh(np.cov(pixels.T))
    width, length = np.sqrt(12 * variances.clip(0))  # of the rectangle that has these variances
    offsets = np.moveaxis(np.indices(region.shape), 0, -1) - pixels.mean(0)
    return np.asarray((np.abs(offsets @ axes[:, 0]) <= width / 2) & (length >= _SLENDER * width))


def select_touching(difference: Mask, place: Mask, common: Mask, rim: int = RIM) -> Mask:
    """Return the regions of the difference of two masks that touch a place, without the rims that would join them.

    A rim is thin and runs along the pixels that both masks have in `common`. A stick is thin too, but leaves them.
    """
    disc = create_disc(rim)
    thick = cv2.morphologyEx(difference.view(np.uint8), cv2.MORPH_OPEN, disc) > 0
    thick |= difference & ~grow(common, 2 * rim)
    return np.asarray(difference & (cv2.dilate(touched_regions(thick, place).view(np.uint8), disc) > 0))


def split_flaws(difference: Mask, common: Mask) -> list[Mask]:
    """Return the separate flaws in the difference of two masks, without mere rims."""
    thick = select_touching(difference, difference, common)
    count, groups = label_mask(grow(thick, _SAME_FLAW * math.hypot(*thick.shape)))
    return [thick & (groups == group) for group in range(1, count)]


def find_scraps(rest: Mask, beside: Mask, max_area: float) -> Mask:
    """Return the regions of a mask that border on another, and have less than so many pixels."""
    attached = touched_regions(rest, grow(beside, RIM))
    regions = label_mask(attached)[1]
    return np.asarray(attached & (np.bincount(regions.ravel()) < max_area)[regions])


def find_pinholes(part: Mask, mask: Mask) -> Mask:
    """Return the small, narrow holes that an added part leaves, alone or with its mask. They would come and go."""
    holes = find_scraps(~(part | mask), part, SCRAP * np.count_nonzero(part))
    return holes & ~touched_regions(holes, ~grow(part | mask, 2 * RIM))


def find_holes(part: Mask, mask: Mask) -> Mask:
    """Return the small holes and the narrow notches that a part has, alone or with the mask to which it is added."""
    united = part | mask
    closed = cv2.morphologyEx(part.view(np.uint8), cv2.MORPH_CLOSE, create_disc(2 * RIM)) > 0
    return (closed & ~united) | find_scraps(~(closed | united), part, SCRAP * np.count_nonzero(part))
