"""Candidates for things at rest in front of an object, such as a mug or a cello, whose absence would leave a hole.

They lie in a notch of its outline, and so does the gap under an arm. But a gap has the colors of the background, and
the proposer's map has no trace of it.
"""

from __future__ import annotations

import numpy as np

from isomer.masks import Logits, Mask, Probability, touched_regions
from isomer.objects.color_histogram import ColorIndices, count_colors, normalize_counts
from isomer.objects.geometry import Point, contact, distance_to
from isomer.objects.tracking.attached import is_thing_sized
from isomer.objects.tracking.close_up import CloseUp

_STEP = 3  # pixels between those that are read, for speed
_MAX_RADIUS, _MIN_RADIUS = 0.35, 0.04  # of a disk in a notch, as fractions of the square root of the objects' area
_TRIES = 2  # notches that are outlined in one frame
_MIN_TRACE = 0.02  # mean probability of a thing in the proposer's map
_MIN_QUALITY = 0.5  # SAM 2's estimate of its IoU
_MIN_CONTACT = 0.28  # fraction of its outline that borders on the objects
_MIN_RARITY = 0.7  # fraction of the pixels with its colors, outside the objects, that are its own
_RIM = 2  # cells around a mask that have some of its colors


def find_notches(objects: Mask, vote: Probability) -> list[Point]:
    """Return the middles of the widest notches and holes in a mask, if a proposer's map has a trace there."""
    small, points = objects[::_STEP, ::_STEP], []
    if not small.any():
        return []
    unit = np.count_nonzero(small) ** 0.5
    margin = int(radius := _MAX_RADIUS * unit) + 2
    closed = (distance_to(distance_to(np.pad(small, margin)) > radius) > radius)[margin:-margin, margin:-margin]
    depth = distance_to(small | ~closed)
    for _ in range(_TRIES):
        if depth.max() < max(_MIN_RADIUS * unit, 1.5):
            break
        notch = touched_regions(depth > 0, depth == depth.max())
        row, column = np.divmod(int(depth.argmax()), depth.shape[1])
        if vote[::_STEP, ::_STEP][notch & (depth > depth.max() / 2)].mean() > _MIN_TRACE:
            points.append((float(_STEP * column + 0.5) / objects.shape[1], float(_STEP * row + 0.5) / len(objects)))
        depth[notch] = 0
    return points


def outline_in_front(
    close_up: CloseUp, points: list[Point], objects: Mask, colors: ColorIndices, vote: Probability
) -> list[Logits]:
    """Return the logits of the things at the points of `find_notches`."""
    things = []
    for point in points:
        fitting = [
            candidate
            for candidate in close_up.decode([point])[1:]
            if candidate.quality > _MIN_QUALITY and is_thing_sized(candidate.mask, objects)
            if vote[own := candidate.mask & ~objects].mean() > _MIN_TRACE
            and cuts_into(own, objects)
            and has_own_colors(own, objects, colors)
        ]
        if fitting:  # from one point, a mask is ragged
            best = max(fitting, key=lambda candidate: np.count_nonzero(candidate.mask))
            things.append(close_up.outline(np.clip(best.logits, -4, 4)))
            objects = objects | (things[-1] > 0)
    return things


def cuts_into(thing: Mask, objects: Mask) -> bool:
    """Whether much of a thing's outline is also that of some objects."""
    return contact(thing, objects) > _MIN_CONTACT


def has_own_colors(thing: Mask, objects: Mask, colors: ColorIndices) -> bool:
    """Whether a thing's colors are rare in the background, given those of the frame."""
    thing, objects, colors = thing[::_STEP, ::_STEP], objects[::_STEP, ::_STEP], colors[::_STEP, ::_STEP]
    own, others = count_colors(colors[thing]), count_colors(colors[distance_to(thing | objects) > _RIM])
    return float(normalize_counts(own) @ (own / np.maximum(own + others, 1))) > _MIN_RARITY
