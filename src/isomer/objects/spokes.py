"""Wheels with sharp spokes: thin straight lines that run from one hub to an ellipse around it, in many directions.

SAM 2 fills such a wheel. What is between its spokes and has the colors of the surroundings is the road. The spokes
of a fast wheel are a blur; `tracking/wheels.py` opens those.
"""

from __future__ import annotations

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.warp import pixel_grid
from isomer.masks import Mask, Window, find_window, touched_regions
from isomer.objects.color_histogram import count_colors, normalize_counts, quantize_colors
from isomer.objects.geometry import distance_to, remove_thin

Vectors = NDArray[np.float32]
"""x and y in pixels, on the last axis."""

# In pixels:
_MIN_LENGTH = 10  # of a piece of a line; spokes cross each other
_MIN_RADIUS = 20  # of a wheel, in its narrow direction
_AROUND, _OWN = 64, 12  # widths of the bands beside an outline that have the colors of the road and of the object
_MIN_DEPTH = 4  # of a spoke in a mask whose holes are filled
_CELL = 6  # side of a square in which crossings count for the same hub
_BEHIND = 7  # side of a square in which most pixels show what is behind the spokes
_ALONG = np.arange(-4, 5, 2, dtype=np.float32)  # from a pixel of a spoke to others that have to show it too
_SEAMS = np.ones((5, 5), np.uint8)  # around a pixel of a spoke

# In a wheel's radii:
_AT_RIM = 0.12  # from the outer end of a spoke to the ellipse
_TIRE = 0.1  # width that stays, because a tire may have the color of the road
_HUB, _MAX_REACH, _SURROUNDINGS = 0.1, 1.3, 1.8  # from the axle to the hub's edge, the rim at most, and beyond

_MAX_LINES, _MAX_HUBS = 384, 24  # that are compared, the longest lines and the most frequent crossings
_MAX_TURN = 0.25  # sine of the angle between a spoke and its radius; laced spokes pass beside the axle
_MIN_SPAN = 0.2  # fraction of its radius that a piece of a spoke has
_DIRECTIONS, _MIN_DIRECTIONS = 24, 10  # around a hub, and those in which a spoke reaches the rim
_MAX_SQUEEZE = 3  # height by width of a wheel that is seen at a slant
_MIN_RADIAL = 0.5  # fraction of the length of all lines in a wheel that its spokes have; leaves point anywhere
_MIN_CONTRAST = 10  # of a spoke, in levels
_MIN_SHARE = 0.001  # fraction of the surroundings that has a color of the road
_ROAD_ODDS = 3  # times by which a pixel in a wheel is more likely the road than the object


class Wheel(NamedTuple):
    """The ellipse at which spokes end: the points p for which (p - hub) @ form @ (p - hub) is 1."""

    hub: Vectors
    form: NDArray[np.float32]

    @property
    def radius(self) -> float:
        """Longer radius in pixels."""
        return float(np.linalg.eigvalsh(self.form)[0] ** -0.5)

    def measure(self, points: Vectors) -> NDArray[np.float32]:
        """Return the distance of some points from the hub, which is 1 at the rim."""
        rays = points - self.hub
        return np.asarray(np.sqrt((rays @ self.form * rays).sum(-1)), np.float32)


def find_wheels(image: NDArray[np.uint8], mask: Mask) -> list[Wheel]:
    """Return the wheels in the mask of an RGB image, whether it fills them or not."""
    if not mask.any():
        return []
    window, wheels = find_window(mask, _AROUND), list[Wheel]()
    image, mask = image[window], mask[window]
    depth = distance_to(~_fill_holes(mask))
    is_own = mask & (depth < _OWN)  # deeper in the mask, the road may be more frequent than around it
    before_road = (depth > _MIN_DEPTH) & _has_colors_around(image, is_own, ~mask)
    lines = _find_lines(cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), before_road) + _corner(window)
    while len(lines) >= _MIN_DIRECTIONS and (wheel := _select_wheel(lines[:_MAX_LINES])):
        wheels.append(wheel)
        lines = lines[wheel.measure(lines.mean(1)) > 1 + _AT_RIM]
    return wheels


def open_wheel(image: NDArray[np.uint8], mask: Mask, wheel: Wheel) -> tuple[Mask, Mask]:
    """Return the spokes of a wheel and the road between them. A fork or a leg has the object's colors, and stays."""
    (x, y), reach = wheel.hub, _SURROUNDINGS * wheel.radius
    window = slice(max(int(y - reach), 0), int(y + reach)), slice(max(int(x - reach), 0), int(x + reach))
    spokes, between = np.zeros((2, *mask.shape), bool)
    image, mask, distance = image[window], mask[window], wheel.measure(pixel_grid(*mask.shape)[window])
    is_inside = (distance > _HUB) & (distance < _MAX_REACH) & (distance_to(~_fill_holes(mask)) > _TIRE * wheel.radius)
    road = remove_thin(is_inside & _has_colors_around(image, mask & ~is_inside, ~mask), 3)
    road = touched_regions(road, distance < 1 - _AT_RIM)  # the ellipse is rough, but the rim ends the road
    gray = cv2.cvtColor(image, cv2.COLOR_RGB2GRAY)
    ridges = _find_radial_ridges(gray, wheel._replace(hub=wheel.hub - _corner(window)))
    spokes[window], between[window] = ridges & is_inside & ((distance < 1) | road), road & ~ridges
    return spokes, between


def _has_colors_around(image: NDArray[np.uint8], own: Mask, around: Mask) -> Mask:
    """Return the pixels that, without thin lines, have a color of the surroundings rather than one of the object."""
    colors = quantize_colors(np.asarray(cv2.medianBlur(image, 5), np.uint8), own.shape)
    of_own, of_around = (normalize_counts(count_colors(colors[part])) for part in (own, around))
    return np.asarray((of_around > np.maximum(of_own / _ROAD_ODDS, _MIN_SHARE))[colors])


def _fill_holes(mask: Mask) -> Mask:
    outlines = cv2.findContours(mask.astype(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]
    return np.asarray(cv2.drawContours(np.zeros(mask.shape, np.uint8), outlines, -1, 1, cv2.FILLED) > 0)


def _find_lines(gray: cv2.typing.MatLike, inside: Mask) -> Vectors:
    """Return both ends of the edges of thin straight lines inside a mask, [n, 2, 2], the longest first."""
    found = cv2.createLineSegmentDetector(cv2.LSD_REFINE_NONE, 1.0).detect(gray)[0]
    lines = np.reshape(() if found is None else found, (-1, 2, 2)).astype(np.float32)
    lines = lines[_measure(lines[:, 1] - lines[:, 0]) >= _MIN_LENGTH]
    points = np.linspace(lines[:, 0], lines[:, 1], 5, dtype=np.float32)
    ridges = cv2.dilate(cv2.absdiff(gray, cv2.medianBlur(gray, _BEHIND)) * inside, np.ones((3, 3), np.uint8))
    lines = lines[np.median(_look_up(ridges, points), 0) > _MIN_CONTRAST]
    return np.asarray(lines[np.argsort(-_measure(lines[:, 1] - lines[:, 0]), kind="stable")])


def _select_wheel(lines: Vectors) -> Wheel | None:
    """Return the wheel that has spokes in most directions."""
    along = lines[:, 1] - lines[:, 0]
    lengths, best, most = _measure(along), None, _MIN_DIRECTIONS - 1
    for hub in _list_crossings(lines):
        rays = lines - hub
        outward = rays[np.arange(len(rays)), _measure(rays).argmax(1)]
        is_radial = np.abs(_cross(along, outward)) < _MAX_TURN * lengths * _measure(outward)
        ends = outward[is_radial & (lengths > _MIN_SPAN * _measure(outward))]
        if _count_directions(ends) <= most or not (wheel := _fit_rim(hub, ends)):
            continue
        count = _count_directions(ends[np.abs(wheel.measure(hub + ends) - 1) < _AT_RIM])
        inner = lengths * (wheel.measure(lines.mean(1)) < 1 - _AT_RIM)
        if count > most and inner[is_radial].sum() > _MIN_RADIAL * inner.sum():
            best, most = wheel, count
    return best


def _list_crossings(lines: Vectors) -> Vectors:
    """Return the places at which most pairs of some lines would cross at a wide angle, not far from both."""
    one, other = np.triu_indices(len(lines), 1)
    starts, along = lines[:, 0], lines[:, 1] - lines[:, 0]
    turn = _cross(along[one], along[other])
    is_wide = np.abs(turn) > _measure(along[one]) * _measure(along[other]) / 2
    one, other = one[is_wide], other[is_wide]
    steps = _cross(starts[other] - starts[one], along[other]) / turn[is_wide]
    points = starts[one] + steps[:, None] * along[one]
    is_near = [_MIN_SPAN * _measure(points - lines[n].mean(1)) < _measure(along[n]) for n in (one, other)]
    cells = np.rint(points[np.all(is_near, 0)] / _CELL)
    places, counts = np.unique(cells[:, 0] + 1j * cells[:, 1], return_counts=True)
    places = places[np.argsort(-counts, kind="stable")[:_MAX_HUBS]]
    return np.asarray(_CELL * np.c_[places.real, places.imag], np.float32)


def _fit_rim(hub: Vectors, ends: Vectors) -> Wheel | None:
    """Return the ellipse around a hub that most rays end at. Others are pieces of spokes, or lines beyond the wheel."""
    x, y = ends.T
    terms = np.c_[x * x, 2 * x * y, y * y].astype(np.float64)
    # Any three ends give an ellipse, so each is tried with two others that lie far from it.
    order = np.argsort(np.arctan2(y, x))
    triples = np.concatenate(
        [np.c_[order, np.roll(order, len(x) // n), np.roll(order, 2 * len(x) // n)] for n in (3, 6)]
    )
    forms = np.linalg.pinv(terms[triples]).sum(-1)
    is_at_rim = np.abs(np.sqrt(np.abs(forms @ terms.T)) - 1) < _AT_RIM / 2
    a, b, c = np.linalg.pinv(terms[is_at_rim[is_at_rim.sum(1).argmax()]]).sum(-1)
    form = np.array([[a, b], [b, c]], np.float32)
    wide, narrow = np.linalg.eigvalsh(form)
    return Wheel(hub, form) if narrow < min(_MAX_SQUEEZE**2 * wide, _MIN_RADIUS**-2) else None


def _count_directions(rays: Vectors) -> int:
    return len(np.unique(np.rint(np.arctan2(rays[:, 1], rays[:, 0]) * _DIRECTIONS / (2 * np.pi)) % _DIRECTIONS))


def _find_radial_ridges(gray: cv2.typing.MatLike, wheel: Wheel) -> Mask:
    """Return the pixels that differ from what is behind them, as their neighbors on the way to the hub do."""
    contrast, grid = gray.astype(np.float32) - cv2.medianBlur(gray, _BEHIND), pixel_grid(*gray.shape)
    rays = (grid - wheel.hub) @ np.array([1, 1j], np.complex64)
    along = np.zeros_like(contrast)
    for side in -1, 0, 1:  # laced spokes leave the hub's edge at a tangent
        angles = np.angle(rays) + side * np.arctan2(_HUB * wheel.radius, np.abs(rays))
        outward = np.dstack([np.cos(angles), np.sin(angles)]).astype(np.float32)
        samples = [_look_up(contrast, grid + step * outward) for step in _ALONG]
        along = np.maximum(along, np.sort(np.sign(contrast) * samples, 0)[1])  # all but one have to show it
    # Sharpening gives a dark spoke bright seams, which are weaker than it is.
    ridges = np.minimum(along, np.abs(contrast)) > np.maximum(cv2.dilate(along, _SEAMS) / 2, _MIN_CONTRAST)
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(ridges.view(np.uint8))
    return np.asarray(ridges & (statistics[:, cv2.CC_STAT_AREA] >= _MIN_LENGTH)[labels])  # without specks


def _corner(window: Window) -> Vectors:
    return np.array([window[1].start, window[0].start], np.float32)


def _look_up(plane: cv2.typing.MatLike, points: Vectors) -> NDArray[np.float32]:
    x, y = np.moveaxis(np.rint(points).astype(int), -1, 0)
    return np.asarray(plane[y.clip(0, len(plane) - 1), x.clip(0, plane.shape[1] - 1)], np.float32)


def _cross(one: Vectors, other: Vectors) -> NDArray[np.float32]:
    return one[..., 0] * other[..., 1] - one[..., 1] * other[..., 0]


def _measure(vectors: Vectors) -> NDArray[np.float32]:
    return np.asarray(np.hypot(vectors[..., 0], vectors[..., 1]))
