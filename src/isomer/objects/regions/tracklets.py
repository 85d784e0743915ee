"""Decide which tracklets are one object, from where it comes to where it goes; together they are an appearance.

A tracklet is an unbroken piece of an object's track, see `ObjectState.tracklet`. For any two of a shot there is a
score, above 0 if they are rather the same object:

- Two in the same frames are the same if they stay near each other, as the parts of a cyclist behind a fence do, and if
  they touch now and then or have similar colors.
- Two of which one goes on where the other ends are the same if they have similar colors: objects that part after
  touching may have swapped their tracks.

An object that has gone and returns is a new appearance. Only `Identities` recognizes it, as it does for the tracker.

The two groups with the highest score are merged, again and again, until no score is above 0. After each merge the new
group gets new scores: pieces of two objects that cross may each stay near the other for their short time, but the whole
objects do not. (Greedy edge contraction, as in Keuper et al., "Efficient decomposition of image and mesh graphs by
lifted multicuts", ICCV 2015, with new scores in place of sums.)
"""

from array import array
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import reduce
from itertools import chain, groupby
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.media import LabelMap
from isomer.media.labels import object_ids
from isomer.objects.color_histogram import COLOR_COUNT, ColorHistogram, ColorIndices, count_colors, normalize_counts
from isomer.objects.regions.touching import ObjectState

# A score says how far a measure stays below its limit. Distances are fractions of the larger group's size, the
# diagonal of its box.
_MAX_GAP = 0.3  # between two parts of an object
_TOUCHING = 5  # pixels of a gap that still counts as touching
_MAX_SWING = 0.6  # change of the offset between the centers; a larger one counts for the frames without touching
_MAX_MISSING = 0.34  # fraction of the smaller group's colors that the larger may lack
_MAX_FREQUENCY_RATIO = 3  # a color may be so many times as frequent in a part as in the whole
_SAME_TRACK_SCORE = 0.25  # added for groups in different frames if the tracker took both for the same object
_PERCENTILE = 90  # of sizes and gaps over the frames: some frames are wrong
_MIN_AREA = 0.01  # area of an object over all frames, as a fraction of a frame; smaller groups join another or none
_MAX_COMPARED = 600  # the largest tracklets are compared with each other, the rest only with their groups

# Columns of `Tracklet.places`: area and sums of x and y of all pixels; then left, top, -right and -bottom, so that the
# box of a group has the minimum of each.
_SUM_COLUMNS, _COLUMNS = 3, 7

type _Gaps = tuple[array[int], array[float]]  # frames in which two tracklets are visible, and pixels between them


@dataclass
class Tracklet:
    """An unbroken piece of an object's track."""

    track: int  # see `ObjectState.track`
    shot: int  # position of the first frame of its shot
    # positions of the frames in which the tracklet is visible
    frames: array[int] = field(default_factory=lambda: array("l"))
    # area and position in each of these frames, `_COLUMNS` numbers
    places: array[float] = field(default_factory=lambda: array("f"))
    # whether it touches no other object, in each of these frames
    alone: array[int] = field(default_factory=lambda: array("B"))
    # pixels of each color in frames in which it touches no other object
    alone_colors: NDArray[np.float32] = field(default_factory=lambda: np.zeros(COLOR_COUNT, np.float32))
    # pixels of each color in the other frames
    touching_colors: NDArray[np.float32] = field(default_factory=lambda: np.zeros(COLOR_COUNT, np.float32))

    @property
    def areas(self) -> list[int]:
        """Number of pixels in each frame."""
        return [int(area) for area in self.places[::_COLUMNS]]


class Tracklets:
    """The tracklets of a video."""

    def __init__(self) -> None:
        self._tracklets: dict[int, Tracklet] = {}
        self._gaps: defaultdict[int, dict[int, _Gaps]] = defaultdict(dict)
        self._frame = self._shot = 0
        self._frame_area = 1

    def __getitem__(self, tracklet: int) -> Tracklet:
        return self._tracklets[tracklet]

    def add(self, labels: LabelMap, states: Mapping[int, ObjectState], colors: ColorIndices, starts_shot: bool) -> None:
        """Add the next frame with the state of each object."""
        self._frame_area = labels.size
        if starts_shot:
            self._shot = self._frame
        coarse_labels = labels[::2, ::2]
        visible = []
        for object_id in object_ids(labels):
            mask = labels == object_id
            tracklet_id, is_alone = states[object_id].tracklet, states[object_id].is_alone
            tracklet = self._tracklets.setdefault(tracklet_id, Tracklet(states[object_id].track, self._shot))
            tracklet.frames.append(self._frame)
            tracklet.places.extend(_measure_place(mask.view(np.uint8)))
            tracklet.alone.append(is_alone)
            counts = tracklet.alone_colors if is_alone else tracklet.touching_colors
            counts += count_colors(colors[mask])
            if (coarse_labels == object_id).any():
                visible.append((tracklet_id, coarse_labels == object_id))
        for index, (first, mask) in enumerate(visible[:-1], start=1):
            distances = cv2.distanceTransform((~mask).view(np.uint8), cv2.DIST_L2, 3)
            for second, other_mask in visible[index:]:
                if second not in self._gaps[first]:
                    self._gaps[first][second] = self._gaps[second][first] = array("l"), array("f")
                frames, gaps = self._gaps[first][second]
                frames.append(self._frame)
                gaps.append(2 * float(distances[other_mask].min()))
        self._frame += 1

    def list_appearances(self) -> list[list[int]]:
        """Return the tracklet IDs of each appearance, in the order of their first frames, and then by size.

        Small groups that are part of no object are left out.
        """
        shots = groupby(self._tracklets, key=lambda tracklet: self._tracklets[tracklet].shot)
        return [appearance for _, tracklets in shots for appearance in self._group_shot(tracklets)]

    def _group_shot(self, tracklet_ids: Iterable[int]) -> list[list[int]]:
        by_size = sorted(tracklet_ids, key=lambda tracklet: -sum(self._tracklets[tracklet].areas))
        compared = [self._create_group(tracklet) for tracklet in sorted(by_size[:_MAX_COMPARED])]
        groups = merge_greedily(compared, _score, _merge)
        large = [group for group in groups if group.area >= _MIN_AREA]
        small = [group for group in groups if group.area < _MIN_AREA]
        objects = self._join(large, chain(map(self._create_group, by_size[_MAX_COMPARED:]), small))

        def order(tracklets: list[int]) -> tuple[int, int]:
            return min(
                (self._tracklets[tracklet].frames[0], -self._tracklets[tracklet].areas[0]) for tracklet in tracklets
            )

        return sorted(objects, key=order)

    def _join(self, large: list[_Group], others: Iterable[_Group]) -> list[list[int]]:
        """Return the tracklet IDs of the objects, after each other group has joined the large one that fits best."""
        objects = [list(group.tracklets) for group in large]
        joined: dict[int, int] = {}  # index of the object, by ID of a large tracklet that its group lacks
        for group in others:
            is_large = group.area >= _MIN_AREA
            scores = [_score(other, group) for other in large[:_MAX_COMPARED]]
            for neighbor in group.gaps.keys() & joined.keys():  # two that look alike may be visible together
                scores[joined[neighbor]] = min(scores[joined[neighbor]], _score(self._create_group(neighbor), group))
            if scores and max(scores) >= 0:
                best = int(np.argmax(scores))
                objects[best].extend(group.tracklets)
                joined |= dict.fromkeys(group.tracklets if is_large else (), best)
            elif is_large:
                large.append(group)
                objects.append(list(group.tracklets))
        return objects

    def _create_group(self, tracklet_id: int) -> _Group:
        """Return a group of one tracklet."""
        tracklet = self._tracklets[tracklet_id]
        places = _Series(np.array(tracklet.frames), np.array(tracklet.places, np.float32).reshape(-1, _COLUMNS))
        gaps = {
            other: _Series(np.array(frames), np.array(values, np.float32)[:, None])
            for other, (frames, values) in self._gaps[tracklet_id].items()
        }
        area = float(places.values[:, 0].sum()) / self._frame_area
        colors = tracklet.alone_colors, tracklet.touching_colors
        return _Group((tracklet_id,), frozenset({tracklet.track}), area, places, gaps, *colors)


class _Series(NamedTuple):
    """Values of some frames: positions of the frames, int64 [N], in order, and float32 [N, C]."""

    frames: NDArray[np.int64]
    values: NDArray[np.float32]

    def merge(self, other: _Series, sum_columns: int) -> _Series:
        """Return both in one series: in common frames the sum of the first columns and the minimum of the others."""
        frames = np.union1d(self.frames, other.frames)
        values = np.full((len(frames), self.values.shape[1]), np.inf, np.float32)
        values[:, :sum_columns] = 0
        for series in (self, other):
            rows = np.searchsorted(frames, series.frames)
            values[rows, :sum_columns] += series.values[:, :sum_columns]
            values[rows, sum_columns:] = np.minimum(values[rows, sum_columns:], series.values[:, sum_columns:])
        return _Series(frames, values)

    def at(self, frames: NDArray[np.int64]) -> NDArray[np.float32]:
        """Return the values of some of the frames."""
        return self.values[np.searchsorted(self.frames, frames)]


@dataclass
class _Group:
    """Tracklets that are the same object."""

    tracklets: tuple[int, ...]  # IDs of the tracklets
    tracks: frozenset[int]  # those of which they are pieces
    area: float  # area over all frames, as a fraction of a frame
    places: _Series  # area and position in each frame, see `Tracklet.places`
    gaps: dict[int, _Series]  # pixels to other tracklets in common frames, by tracklet ID
    alone_colors: NDArray[np.float32]  # pixels of each color while the group touched no other object
    touching_colors: NDArray[np.float32]  # pixels of each color in the other frames

    def __post_init__(self) -> None:
        counts = self.alone_colors if self.alone_colors.any() else self.touching_colors
        self.histogram: ColorHistogram = normalize_counts(counts)
        left, top, negative_right, negative_bottom = self.places.values[:, _SUM_COLUMNS:].T
        self.size = float(np.percentile(np.hypot(left + negative_right, top + negative_bottom), _PERCENTILE))

    def centers(self, frames: NDArray[np.int64]) -> NDArray[np.float32]:
        """Return the center (x, y) in some of the frames, float32 [N, 2]."""
        area, *sums = self.places.at(frames).T[:_SUM_COLUMNS]
        return np.asarray(np.stack(sums, axis=1) / area[:, None], np.float32)


def merge_greedily[T](items: Sequence[T], score: Callable[[T, T], float], merge: Callable[[T, T], T]) -> list[T]:
    """Merge the two items with the highest score until no score is above 0."""
    remaining = dict(enumerate(items))
    scores = np.full((len(items), len(items)), -np.inf)

    def compare(index: int, others: Sequence[int]) -> None:
        for other in others:
            scores[index, other] = scores[other, index] = score(remaining[index], remaining[other])

    for index in remaining:
        compare(index, range(index))
    while len(remaining) > 1:
        first, second = sorted(int(index) for index in np.unravel_index(scores.argmax(), scores.shape))
        if scores[first, second] <= 0:
            break
        remaining[first] = merge(remaining[first], remaining.pop(second))
        scores[second] = scores[:, second] = -np.inf
        compare(first, [other for other in remaining if other != first])
    return list(remaining.values())


def _merge(first: _Group, second: _Group) -> _Group:
    tracklets = (*first.tracklets, *second.tracklets)
    gaps = {tracklet: gap for tracklet, gap in first.gaps.items() if tracklet not in tracklets}
    for tracklet, gap in second.gaps.items():
        if tracklet not in tracklets:
            gaps[tracklet] = gaps[tracklet].merge(gap, 0) if tracklet in gaps else gap
    return _Group(
        tracklets=tracklets,
        tracks=first.tracks | second.tracks,
        area=first.area + second.area,
        places=first.places.merge(second.places, _SUM_COLUMNS),
        gaps=gaps,
        alone_colors=first.alone_colors + second.alone_colors,
        touching_colors=first.touching_colors + second.touching_colors,
    )


def _score(first: _Group, second: _Group) -> float:
    """Return how likely two groups are the same object: above 0 if they rather are."""
    color_score = _score_colors(first, second)
    many, few = (first, second) if len(first.tracklets) > len(second.tracklets) else (second, first)
    gap_series = [many.gaps[tracklet] for tracklet in few.tracklets if tracklet in many.gaps]
    if not gap_series:
        if first.tracks & second.tracks:
            return color_score + _SAME_TRACK_SCORE
        return -1 if _ends_before(first, second) or _ends_before(second, first) else color_score
    gaps = reduce(lambda merged, series: merged.merge(series, 0), gap_series)
    size = max(first.size, second.size)
    score = _MAX_GAP - float(np.percentile(gaps.values, _PERCENTILE)) / size
    offsets = first.centers(gaps.frames) - second.centers(gaps.frames)
    swing = float(np.linalg.norm(np.ptp(offsets, axis=0))) / size
    score -= max(0, swing - _MAX_SWING) * float(np.mean(gaps.values > _TOUCHING))
    # Other colors tell a companion from a part, but a tiny part such as a shoe may have its own.
    if gaps.values.min() > _TOUCHING and min(first.area, second.area) >= _MIN_AREA:
        score += min(0, color_score)
    return score


def _ends_before(first: _Group, second: _Group) -> bool:
    """Whether there is a frame without both groups between the end of the first and the start of the second."""
    return bool(first.places.frames[-1] + 1 < second.places.frames[0])


def _score_colors(first: _Group, second: _Group) -> float:
    """Return how similar the colors of two groups are: above 0 if the larger has most colors of the smaller."""
    part, whole = (first, second) if first.area < second.area else (second, first)
    missing = 1 - float(np.minimum(part.histogram, _MAX_FREQUENCY_RATIO * whole.histogram).sum())
    return _MAX_MISSING - missing


def _measure_place(mask: NDArray[np.uint8]) -> tuple[float, ...]:
    """Return the columns of `Tracklet.places` for a mask."""
    moments = cv2.moments(mask, binaryImage=True)
    left, top, width, height = cv2.boundingRect(mask)
    return moments["m00"], moments["m10"], moments["m01"], left, top, -(left + width), -(top + height)
