"""Candidates for held, worn and ridden things: what touches an object and moves unlike the backdrop."""

from __future__ import annotations

from collections.abc import Sequence

import cv2
import numpy as np

from isomer.flow.backdrop import MOVING, Movement
from isomer.masks import Logits, Mask, find_window
from isomer.objects.geometry import box_around, contact, coverage, distance_to, largest_region, spread_points
from isomer.objects.tracking.close_up import Candidate, CloseUp
from isomer.objects.tracking.track import Track

MAX_THING_AREA = 1.0
"""Area of a thing, at most, as a multiple of that of the objects."""
_REACH = 0.4  # from an object to a point on its thing, as a fraction of the square root of its area
_FRINGE = 0.004  # around an object, as a fraction of the diagonal; there its own outline moves
_MIN_AREA = 0.015  # of a thing, as a fraction of the area of its holder
_TOUCH = 0.03  # distance up to which a thing touches its holder, in the unit of `_REACH`
_TRIES = 2  # regions that are outlined in one frame
_MIN_QUALITY = 0.4  # SAM 2's estimate of a thing's IoU
_MAX_SHADOW = 0.6  # fraction of its moving pixels that may look like a shadow, as those of a dark racket do
_UPRIGHT, _FLAT = 6, 3  # height by width of a post that leaves the picture, and width by height of a shadow
_LOW = 0.25  # fraction of an object's height, from below, that its shadow reaches
_MIN_SEAM = 0.18  # fraction of an object's outline that borders on its shadow; a board touches only the feet
_GAPS = np.ones((9, 9), np.uint8)  # between the moving pixels of one thing


def find_loose(movement: Movement, holders: Mask) -> Mask:
    """Return the moving pixels beside some objects that are neither their own outline nor a shadow."""
    loose, reach = np.zeros_like(holders), _REACH * np.count_nonzero(holders) ** 0.5
    near = find_window(holders, int(reach))  # for speed
    if holders.any():
        distance = distance_to(holders[near])
        is_beside = (distance > _FRINGE * np.hypot(*holders.shape)) & (distance < reach)
        loose[near] = is_beside & movement.is_moving[near] & ~movement.is_shadow[near]
    return loose


def touches(thing: Mask, holders: Mask) -> bool:
    """Whether a thing touches some objects, or nearly: a hand or a handle may be missing between them."""
    reach = max(_TOUCH * np.count_nonzero(holders) ** 0.5, 4)
    near = find_window(thing, int(reach) + 1)
    return bool(thing.any() and (distance_to(thing[near]) <= reach)[holders[near]].any())


def is_scenery(thing: Mask, holders: Mask) -> bool:
    """Whether a thing is a post that the camera passes, or the deep shadow under a car. Both move as held things do."""
    (_, top, width, height), rows = cv2.boundingRect(thing.view(np.uint8)), np.flatnonzero(holders.any(1))
    if not (width and len(rows)):
        return False
    is_under = top + height / 2 > rows[-1] - _LOW * np.ptp(rows) and width > _FLAT * height
    return bool((top == 0 and height > _UPRIGHT * width) or (is_under and contact(holders, thing) > _MIN_SEAM))


def find_nearest(holders: Sequence[Track], thing: Mask, position: int) -> Track | None:
    """Return the object that is nearest to a thing in a key frame; None if none touches it."""
    masks = {holder: holder.logits[position] > 0 for holder in holders if position in holder.logits}
    distance = distance_to(thing)
    touching = (holder for holder, mask in masks.items() if touches(thing, mask))
    return min(touching, key=lambda holder: float(distance[masks[holder]].min()), default=None)


def outline_things(close_up: CloseUp, movement: Movement, holders: Mask, loose: Mask) -> list[Logits]:
    """Return the logits of the things at the loose pixels of a frame, the largest first."""
    things: list[Logits] = []
    for _ in range(_TRIES):
        region = largest_region(cv2.morphologyEx(loose.view(np.uint8), cv2.MORPH_CLOSE, _GAPS) > 0)
        if np.count_nonzero(region & loose) < _MIN_AREA * np.count_nonzero(holders):
            break
        point = spread_points(region & loose, 1) or spread_points(region, 1)
        candidates = close_up.decode(point)[1:] + close_up.decode(point, box=box_around(region))[:1]
        if fitting := [candidate for candidate in candidates if _may_be_thing(candidate, movement, holders)]:
            things.append(max(fitting, key=lambda thing: np.count_nonzero(thing.mask & loose)).logits)
            region |= things[-1] > 0
        loose = loose & ~region
    return things


def is_thing_sized(mask: Mask, holders: Mask) -> bool:
    """Whether a mask lies mostly beside some objects, and is neither a speck nor larger than they are."""
    area = np.count_nonzero(mask & ~holders) / max(int(np.count_nonzero(holders)), 1)
    return bool(coverage(holders, mask) < 0.5 and _MIN_AREA < area < MAX_THING_AREA)


def _may_be_thing(candidate: Candidate, movement: Movement, holders: Mask) -> bool:
    is_plausible = candidate.quality > _MIN_QUALITY and is_thing_sized(candidate.mask, holders)
    return is_plausible and is_carried(candidate.mask & ~holders, movement, holders)


def is_carried(thing: Mask, movement: Movement, holders: Mask) -> bool:
    """Whether a thing touches some objects, moves unlike the backdrop, and is more than a shadow."""
    moving, shadow = (coverage(pixels, thing) for pixels in movement)
    return moving > MOVING and shadow < _MAX_SHADOW * moving and touches(thing, holders)
