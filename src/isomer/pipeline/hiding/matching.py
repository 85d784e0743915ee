"""Which objects of a search are which objects of the results. Both have IDs of their own, so their pixels decide."""

from bisect import bisect_left
from collections.abc import Collection

import numpy as np

from isomer.masks import Mask
from isomer.media import LabelMap
from isomer.media.labels import extend_labels, object_ids, resize_labels
from isomer.objects.geometry import coverage, distance_to
from isomer.objects.tracked_object import TrackedObject
from isomer.storage import Results

MIN_OVERLAP = 0.5
"""Fraction of an object that has to lie on another one to be that one, or a part of it."""

_MIN_PEER = 0.5  # area of a further person within one object, as a fraction of the largest; a child has less
_RIM = 0.04  # width by which the search may draw an object wider, as a fraction of the frame's shorter side


def read_label_pair(results: Results, position: int) -> tuple[LabelMap, LabelMap]:
    """Return a frame's labels in some results and in their search, at one size."""
    assert results.search is not None
    labels = results.labels[position]
    return labels, resize_labels(results.search.labels[position], labels.shape)


def find_nearest_view(results: Results, obj: TrackedObject, position: int) -> int | None:
    """Return the position nearest to another one, in the same shot, whose frame shows an object; None for none."""
    times, shot = results.frame_times, results.shot_at(position)
    index = times[position].index
    nearest_indices = (min(max(index, first), last) for first, last in obj.spans)
    views = (bisect_left(times, nearest, key=lambda time: time.index) for nearest in nearest_indices)
    return min((view for view in views if view in shot), key=lambda view: abs(view - position), default=None)


def find_counterparts(results: Results, object_id: int, position: int) -> set[int]:
    """Return the IDs of the search's objects that are a part of an object in a frame, or of which it is a part."""
    labels, found = read_label_pair(results, position)
    mask = labels == object_id
    return {
        found_id
        for found_id in object_ids(found[mask])
        if max(coverage(mask, found == found_id), coverage(found == found_id, mask)) >= MIN_OVERLAP
    }


def find_neighbors(results: Results, hidden: Collection[int], found_ids: Collection[int], position: int) -> Mask:
    """Return the pixels of the objects that are not hidden, but that the search has joined with hidden ones."""
    labels, found = read_label_pair(results, position)
    joined = np.isin(found, list(found_ids))
    others = (object_id for object_id in object_ids(labels) if object_id not in hidden)
    neighbors = [object_id for object_id in others if coverage(joined, labels == object_id) >= MIN_OVERLAP]
    if not neighbors:
        return np.zeros(labels.shape, bool)
    is_near = distance_to(np.isin(labels, neighbors)) <= _RIM * min(labels.shape)
    return np.asarray(is_near & np.isin(extend_labels(labels), neighbors))


def match_people(results: Results, object_id: int, candidates: Collection[int], position: int) -> set[int]:
    """Return those of some IDs of the search that are an object of the results, and not somebody whom it carries."""
    labels, found = read_label_pair(results, position)
    with_things = np.isin(labels, [obj.id for obj in results.objects.objects if object_id in (obj.id, obj.holder)])
    inside = [found_id for found_id in candidates if coverage(with_things, found == found_id) >= MIN_OVERLAP]
    areas = {found_id: np.count_nonzero((found == found_id) & (labels == object_id)) for found_id in inside}
    return {found_id for found_id in inside if areas[found_id] > _MIN_PEER * max(areas.values())}
