"""Spokes: thin straight lines in the openings of a mask that run from one hub to the rim, in many directions.

That pattern tells them from a fence behind the wheel, so they need not move. The spokes of a fast wheel are a blur,
and stay transparent.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import pixel_grid
from isomer.masks import Mask, find_window
from isomer.media.images.decoded import DecodedImage

Vectors = NDArray[np.float32]
"""x and y in pixels, on the last axis."""

# In pixels:
_MIN_OPENING = 400  # area
_MIN_LENGTH = 10  # of a piece of a line; spokes cross each other
_AT_RIM = 6  # from the outer end of a spoke to the mask
_BEHIND = 7  # side of a square in which most pixels show what is behind the spokes
_ALONG = np.arange(-4, 5, 2, dtype=np.float32)  # from a pixel of a spoke to others that have to show it too
_SEAMS = np.ones((5, 5), np.uint8)  # around a pixel of a spoke

_MAX_LINES = 128  # that are compared with each other, the longest first
_MAX_TURN = 0.25  # sine of the angle between a spoke and its radius; laced spokes pass beside the axle
_MIN_SPAN = 0.25  # fraction of its radius that a piece of a spoke has
_DIRECTIONS, _MIN_DIRECTIONS = 24, 10  # around a hub, and those in which a spoke reaches the rim
_MIN_RADIAL = 0.5  # fraction of the length of all lines in a wheel that its spokes have; leaves point anywhere
_MIN_CONTRAST = 10  # of a spoke, in levels


class _Wheel(NamedTuple):
    hub: Vectors
    radius: float


def find_spokes(image: DecodedImage, mask: Mask) -> Mask:
    """Return the pixels of the spokes in the openings of an image's mask, which may have another size."""
    spokes = np.zeros_like(mask)
    if (openings := _find_openings(mask)).any():
        window = find_window(openings, _AT_RIM)
        gray = cv2.cvtColor(image.resize(mask.shape[::-1])[window], cv2.COLOR_RGB2GRAY)
        for wheel in _find_wheels(gray, openings[window]):
            spokes[window] |= _remove_specks(_find_radial_ridges(gray, wheel)) & openings[window]
    return spokes


def _find_openings(mask: Mask) -> Mask:
    """Return the regions that a mask encloses, except the small ones."""
    contours, hierarchy = cv2.findContours(mask.view(np.uint8), cv2.RETR_CCOMP, cv2.CHAIN_APPROX_SIMPLE)
    openings = np.zeros(mask.shape, np.uint8)
    for index, contour in enumerate(contours):
        if hierarchy[0, index, 3] >= 0 and cv2.contourArea(contour) >= _MIN_OPENING:
            cv2.fillPoly(openings, [contour], 1)
    return np.asarray((openings > 0) & ~mask)


def _find_wheels(gray: cv2.typing.MatLike, openings: Mask) -> Iterator[_Wheel]:
    depth = cv2.distanceTransform(openings.view(np.uint8), cv2.DIST_L2, 3)
    lines = _find_lines(gray, depth)
    while len(lines) >= _MIN_DIRECTIONS and (wheel := _select_wheel(lines, _look_up(depth, lines) < _AT_RIM)):
        yield wheel
        lines = lines[_measure(lines.mean(1) - wheel.hub) > wheel.radius]


def _find_lines(gray: cv2.typing.MatLike, depth: cv2.typing.MatLike) -> Vectors:
    """Return both ends of the straight edges in the openings, [n, 2, 2], without those of their outlines."""
    found = cv2.createLineSegmentDetector(cv2.LSD_REFINE_NONE, 1.0).detect(gray)[0]
    lines = np.reshape(() if found is None else found, (-1, 2, 2)).astype(np.float32)
    lines = lines[(_measure(lines[:, 1] - lines[:, 0]) >= _MIN_LENGTH) & (_look_up(depth, lines.mean(1)) > _AT_RIM / 2)]
    return np.asarray(lines[np.argsort(-_measure(lines[:, 1] - lines[:, 0]), kind="stable")[:_MAX_LINES]])


def _select_wheel(lines: Vectors, is_at_rim: Mask) -> _Wheel | None:
    """Return the wheel that has spokes in most directions, given which ends of some lines are at the mask."""
    if not len(hubs := _list_crossings(lines)):
        return None
    rays, along = lines - hubs[:, None, None], lines[:, 1] - lines[:, 0]  # [hub, line, end, 2] and [line, 2]
    is_second_outer = _measure(rays[:, :, 1]) > _measure(rays[:, :, 0])
    outward = np.where(is_second_outer[..., None], rays[:, :, 1], rays[:, :, 0])
    lengths, radii = _measure(along), _measure(outward)
    is_radial = np.abs(_cross(along, outward)) < _MAX_TURN * lengths * radii
    is_spoke = is_radial & (lengths > _MIN_SPAN * radii) & np.where(is_second_outer, is_at_rim[:, 1], is_at_rim[:, 0])
    directions = np.rint(np.arctan2(outward[..., 1], outward[..., 0]) * _DIRECTIONS / (2 * np.pi)) % _DIRECTIONS
    counts = np.sum([(is_spoke & (directions == direction)).any(1) for direction in range(_DIRECTIONS)], 0)
    best = np.lexsort((is_radial @ lengths, counts))[-1]
    if counts[best] < _MIN_DIRECTIONS:
        return None
    radius = float(radii[best, is_spoke[best]].max())
    is_inside = radii[best] <= radius
    is_plain = lengths[is_inside & is_radial[best]].sum() > _MIN_RADIAL * lengths[is_inside].sum()
    return _Wheel(hubs[best], radius) if is_plain else None


def _list_crossings(lines: Vectors) -> Vectors:
    """Return the points at which two of some lines would cross at a wide angle; one for each few pixels."""
    one, other = np.triu_indices(len(lines), 1)
    starts, along = lines[:, 0], lines[:, 1] - lines[:, 0]
    turn = _cross(along[one], along[other])
    is_wide = np.abs(turn) > _measure(along[one]) * _measure(along[other]) / 2
    one, other = one[is_wide], other[is_wide]
    steps = _cross(starts[other] - starts[one], along[other]) / turn[is_wide]
    return np.asarray(_AT_RIM * np.unique(np.rint((starts[one] + steps[:, None] * along[one]) / _AT_RIM), axis=0))


def _find_radial_ridges(gray: cv2.typing.MatLike, wheel: _Wheel) -> Mask:
    """Return the pixels in a wheel that differ from what is behind them, as their neighbors on the same radius do."""
    contrast, grid = gray.astype(np.float32) - cv2.medianBlur(gray, _BEHIND), pixel_grid(*gray.shape)
    distance = _measure(grid - wheel.hub)
    outward = (grid - wheel.hub) / np.maximum(distance, 1)[..., None]
    along = np.median([_look_up(contrast, grid + step * outward) for step in _ALONG], 0)
    # Sharpening gives a dark spoke bright seams, which are weaker than it is.
    needed = np.maximum(cv2.dilate(np.abs(along), _SEAMS) / 2, _MIN_CONTRAST)
    return np.asarray((along * np.sign(contrast) > needed) & (distance < wheel.radius + _AT_RIM))


def _remove_specks(ridges: Mask) -> Mask:
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(ridges.view(np.uint8))
    return np.asarray(ridges & (statistics[:, cv2.CC_STAT_AREA] >= _MIN_LENGTH)[labels])


def _look_up(plane: cv2.typing.MatLike, points: Vectors) -> NDArray[np.float32]:
    x, y = np.moveaxis(np.rint(points).astype(int), -1, 0)
    return np.asarray(plane[y.clip(0, len(plane) - 1), x.clip(0, plane.shape[1] - 1)], np.float32)


def _cross(one: Vectors, other: Vectors) -> NDArray[np.float32]:
    return one[..., 0] * other[..., 1] - one[..., 1] * other[..., 0]


def _measure(vectors: Vectors) -> NDArray[np.float32]:
    return np.asarray(np.hypot(vectors[..., 0], vectors[..., 1]))
