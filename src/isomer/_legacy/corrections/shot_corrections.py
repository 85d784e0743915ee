"""Corrections that hold through the shot.

A correction changes the masks of its frame. A regression learns the change from the features of the frame's cells, and
predicts it for a key frame every few frames; the frames between follow by optical flow. The network that segments
videos does not run again, and what resembles no corrected cell stays.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import closing
from functools import partial
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.added_objects import AddedObject, find_added_objects
from isomer._legacy.corrections.change_model import ChangeModel, change_probability
from isomer._legacy.corrections.click_regions import find_cells, find_regions, limit_change, remove_clicked_regions
from isomer._legacy.corrections.edited_maps import EditedMaps
from isomer._legacy.corrections.label_memory import LabelMemory
from isomer._legacy.corrections.mask_corrector import Clicks, FrameFeatures, load_corrector
from isomer._legacy.corrections.matching import FrameMatcher, interpolate
from isomer._legacy.corrections.region_changes import remove_remainders, remove_whole_regions
from isomer._legacy.corrections.shot_frames import FLOW_SIDE, Shot, ShotFrame
from isomer.flow.warp import resize_map
from isomer.masks import Probability, probability_from_uint8, probability_to_uint8, to_logits
from isomer.media import LabelMap
from isomer.media.annotations.rle import decode_rle
from isomer.media.labels import extend_labels, object_ids, resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import MapSequence
from isomer.system.prefetch import prefetch
from isomer.system.steps import CORRECTING, advance

_REMOVAL = 3.0  # decrease of the logits of an object that was removed from all corrected frames
_MIN_CHANGE = 0.1  # change of the probability from which on a pixel of a corrected frame follows the network
_MIN_SIMILARITY = 0.6  # cosine below which a region is another object than the main one of most key frames


class FrameMasks(NamedTuple):
    """Masks of a frame on the grid of the network."""

    probability: Probability  # probability of any object, float32 [h, w] in [0, 1]
    labels: LabelMap  # object IDs, uint8 [h, w]


class _KeyFrame(NamedTuple):
    """A key frame with its changes, on the grid of the network."""

    frame: ShotFrame
    change: NDArray[np.float32]  # change of the logits, float32 [h, w]
    labels: LabelMap  # object IDs, uint8 [h, w]
    is_relabeled: NDArray[np.bool_]  # pixels whose object has another ID than before, bool [h, w]


class ShotCorrector:
    """Corrects some frames of a shot, then the others accordingly; `maps` (times 255) and `labels` are the video's."""

    def __init__(self, shot: Shot, maps: MapSequence, labels: MapSequence, threshold: float) -> None:
        self._shot, self._keys, self._features = shot
        self._shape = next(iter(shot.features.values())).shape
        self._threshold, self._network = threshold, load_corrector()
        self._clicks: defaultdict[tuple[int, int | None], Clicks] = defaultdict(Clicks)
        self._start_from(maps, labels)

    def _start_from(self, maps: MapSequence, labels: MapSequence) -> None:
        """Take maps as the original ones, which the next corrections change."""
        self._maps, self._labels = EditedMaps(maps), EditedMaps(labels)
        self._changes, self._memory = ChangeModel(), LabelMemory()
        self._corrected: dict[int, FrameMasks] = {}
        self._is_removed: dict[int, dict[int, bool]] = {}  # by position of a corrected frame and by ID
        self._main_objects: list[NDArray[np.float32]] = []  # mean features of the largest region of each key frame
        for position, keys in self._keys.items():
            original = self._read_masks(position)
            self._changes.add(position, keys, original.probability)
            regions, areas = find_regions(original.probability >= self._threshold, original.labels)
            if areas.any():
                self._main_objects.append(_mean_features(keys, regions == areas.argmax()))

    def correct(self, position: int, correction: Correction, new_id: int) -> list[int]:
        """Apply a correction to its frame, and return the IDs of the objects there; a new one gets `new_id`."""
        features = self._features[position]
        original = self._read_masks(position)
        masks = self._corrected.get(position) or self._predict_masks(position, original)
        if correction.box is not None or correction.mask is not None:
            masks = self._apply_area(features, masks, correction, new_id)
        if correction.add or correction.remove:
            masks = self._apply_points(features, masks, original.labels, correction, new_id)
        self._corrected[position] = masks
        self._is_removed[position] = _judge_objects(original.labels, masks.labels)
        self._changes.add(position, features.keys, original.probability, masks.probability)
        self._memory.add(position, features.keys, masks.labels, original.labels)
        return object_ids(masks.labels)

    def follow_added_objects(self, position: int) -> None:
        """Put the objects that corrections have added to a frame into all frames, as if they had been found there."""
        added = find_added_objects(self._read_masks(position).labels, self._corrected[position].labels)
        if not added:
            return
        maps, labels = EditedMaps(self._maps), EditedMaps(self._labels)
        self.write(maps, labels)
        for object_id, mask in added.items():
            AddedObject(self._shot, self._keys, position, mask).write(object_id, maps, labels, self._threshold)
        self._start_from(maps, labels)

    def write(self, maps: EditedMaps, labels: EditedMaps) -> None:
        """Write the corrected masks of all frames of the shot."""
        if not self._corrected:  # since the last added object
            for position, _, _ in self._shot:
                maps[position], labels[position] = self._maps[position], self._labels[position]
            return
        with closing(prefetch(self._predict_intervals())) as intervals:
            for count, changes in enumerate(intervals, start=1):
                for position, (change, nearest) in changes.items():
                    maps[position], labels[position] = self._correct_maps(position, change, nearest)
                advance(CORRECTING, count, len(self._keys))

    def _predict_intervals(self) -> Iterator[dict[int, tuple[NDArray[np.float32], _KeyFrame]]]:
        """Yield the changes of each key frame and of the frames before it, as `_interpolate` returns them."""
        before: _KeyFrame | None = None
        between: list[ShotFrame] = []
        for frame in self._shot:
            if not frame.read_input:
                between.append(frame)
                continue
            after = self._correct_key_frame(frame)
            yield {frame.position: (after.change, after)} | (_interpolate(before, after, between) if before else {})
            before, between = after, []

    def _read_masks(self, position: int) -> FrameMasks:
        """Return the masks of a frame before all corrections."""
        values = cv2.resize(self._maps[position], self._shape[::-1], interpolation=cv2.INTER_AREA).astype(np.uint8)
        return FrameMasks(probability_from_uint8(values), resize_labels(self._labels[position], self._shape))

    def _correct_key_frame(self, frame: ShotFrame) -> _KeyFrame:
        position = frame.position
        original = self._read_masks(position)
        if position in self._corrected:
            masks = self._corrected[position]
            change = to_logits(masks.probability) - to_logits(original.probability)
        else:
            masks, change = self._predict_masks(position, original), self._predict_change(position, original)
        is_relabeled = (original.labels != masks.labels) & (original.labels > 0) & (masks.labels > 0)
        return _KeyFrame(frame, change, masks.labels, is_relabeled)

    def _predict_masks(self, position: int, original: FrameMasks) -> FrameMasks:
        """Return the masks of a frame as the corrections of other frames change them."""
        if not self._corrected:
            return original
        probability = change_probability(original.probability, self._predict_change(position, original))
        labels, is_relabeled = self._memory.read(position, self._keys[position])
        mask = probability >= self._threshold
        return FrameMasks(probability, _merge_labels(original.labels, labels, is_relabeled, mask))

    def _predict_change(self, position: int, original: FrameMasks) -> NDArray[np.float32]:
        """Return the change of the logits of a frame without corrections, float32 [h, w]."""
        change = resize_map(self._changes.predict(self._keys[position]), *original.labels.shape)
        change = (change - _REMOVAL * np.isin(original.labels, self._find_removed())).astype(np.float32)
        is_other = partial(self._is_other_object, self._keys[position])
        return remove_whole_regions(change, original.probability, original.labels, self._threshold, is_other)

    def _find_removed(self) -> list[int]:
        """Return the IDs of the objects that corrections have removed from all corrected frames."""
        frames = self._is_removed.values()
        return [n for n in set[int]().union(*frames) if all(is_removed.get(n, True) for is_removed in frames)]

    def _apply_area(
        self, features: FrameFeatures, masks: FrameMasks, correction: Correction, new_id: int
    ) -> FrameMasks:
        """Apply a painted mask, or a box beyond which the object does not reach."""
        if correction.mask is not None:
            painted = decode_rle(**correction.mask).astype(np.float32)
            area = cv2.resize(painted, features.shape[::-1], interpolation=cv2.INTER_AREA).astype(np.float32)
        else:
            assert correction.box is not None
            area = draw_box(correction.box, features.shape).astype(np.float32)
        object_id = correction.object_id or most_frequent_id(masks.labels[area > 0]) or new_id
        is_object = masks.labels == object_id
        if correction.mask is not None and correction.object_id is None and not area.any():
            is_object[:] = True  # none of the objects is visible
        if correction.mask is None and correction.box is not None:
            inside = np.where(is_object, masks.probability, 0).astype(np.float32) * area
            if not inside.any():
                empty = np.zeros(features.shape, np.float32)
                inside = self._network.apply_clicks(features, empty, _click_box(correction.box)) * area
            area = inside
        return self._replace_object(masks, is_object, area, object_id)

    def _apply_points(
        self, features: FrameFeatures, masks: FrameMasks, original: LabelMap, correction: Correction, new_id: int
    ) -> FrameMasks:
        """Apply points: to one object if the correction has its ID, else to all of the mask."""
        key = correction.frame, correction.object_id
        new_clicks = Clicks(correction.add, correction.remove)
        clicks = self._clicks[key] = self._clicks[key] + new_clicks
        is_editable = np.ones(features.shape, bool)
        if correction.object_id is not None:
            removed = {int(masks.labels[cell]) for cell in find_cells(correction.remove, features.shape)}
            is_editable = np.isin(masks.labels, list({correction.object_id, *removed} - {0}))
        before = np.where(is_editable, masks.probability, 0).astype(np.float32)
        after = self._network.apply_clicks(features, before, clicks)
        before = remove_clicked_regions(
            before,
            masks.labels,
            after,
            self._threshold,
            correction.remove,
            partial(self._is_other_object, features.keys),
            clicks.add,
        )
        probability = limit_change(after, before, self._threshold, new_clicks)
        if correction.object_id is not None:
            return self._replace_object(masks, is_editable, probability, correction.object_id)
        mask = probability >= self._threshold
        labels = np.where(mask, masks.labels, 0).astype(np.uint8)
        _, regions = cv2.connectedComponents(mask.view(np.uint8), connectivity=8)
        for cell in find_cells(correction.add, features.shape):
            region = regions == regions[cell]
            if regions[cell] and not labels[region].any():
                earlier = original[region]  # a correction of another frame may have removed it
                labels[region] = most_frequent_id(earlier) if np.mean(earlier > 0) > 0.5 else new_id
        return FrameMasks(probability, _fill_labels(labels, mask))

    def _is_other_object(self, keys: NDArray[np.float32], region: NDArray[np.bool_]) -> bool:
        """Whether a region of a frame does not resemble the largest regions of most key frames."""
        features = _mean_features(keys, region)
        return float(np.median([float(main @ features) for main in self._main_objects] or [1])) < _MIN_SIMILARITY

    def _replace_object(
        self, masks: FrameMasks, is_editable: NDArray[np.bool_], probability: Probability, object_id: int
    ) -> FrameMasks:
        """Replace the editable pixels by an object, which also takes pixels of others."""
        is_object = probability >= self._threshold
        labels = np.where(is_object, object_id, np.where(is_editable, 0, masks.labels)).astype(np.uint8)
        merged = np.where(is_editable | is_object, probability, masks.probability).astype(np.float32)
        return FrameMasks(merged, labels)

    def _correct_maps(
        self, position: int, change: NDArray[np.float32], nearest: _KeyFrame
    ) -> tuple[NDArray[np.uint8], LabelMap]:
        """Return the maps of a frame at their own sizes; IDs that the nearest key frame does not change stay."""
        values, labels = self._maps[position], self._labels[position]
        original = probability_from_uint8(values)
        probability = change_probability(original, resize_map(change, *values.shape))
        if position in self._corrected:
            # The clicked pixels themselves follow the network, whose grid is coarser than the map.
            corrected = self._corrected[position].probability
            difference = np.abs(corrected - self._read_masks(position).probability)
            is_changed = cv2.dilate((difference > _MIN_CHANGE).astype(np.float32), np.ones((3, 3)))
            weight = resize_map(is_changed.astype(np.float32), *values.shape)
            probability = original + weight * (resize_map(corrected, *values.shape) - original)
        ids = resize_labels(labels, values.shape)
        is_corrected = position in self._corrected
        probability = remove_remainders(probability, original, ids, self._threshold, is_corrected=is_corrected)
        mask = resize_map(probability, *labels.shape) >= self._threshold
        return probability_to_uint8(probability), _merge_labels(labels, nearest.labels, nearest.is_relabeled, mask)


def _judge_objects(before: LabelMap, after: LabelMap) -> dict[int, bool]:
    """Return for each ID whether the corrections of a frame have removed its object; a new ID is no removal.

    An empty frame gives no answer: the main object may be hidden there, and another object may have its ID.
    """
    is_removed = {n: bool(np.mean(after[before == n] > 0) < 0.5) for n in object_ids(before) if after.any()}
    return is_removed | dict.fromkeys(object_ids(after), False)


def _interpolate(
    before: _KeyFrame, after: _KeyFrame, between: Sequence[ShotFrame]
) -> dict[int, tuple[NDArray[np.float32], _KeyFrame]]:
    """Return the change of the logits and the nearest key frame of the frames between two key frames, by position."""
    matcher = FrameMatcher(size=2 * FLOW_SIDE)
    grays = [matcher.gray(key.frame.to_frame()) for key in (before, after)]
    changes = {}
    for n, frame in enumerate(between, start=1):
        gray = matcher.gray(frame.to_frame())
        links = (matcher.link(gray, other) for other in grays)
        change = interpolate(before.change, after.change, n / (len(between) + 1), *links)
        changes[frame.position] = change, before if 2 * n <= len(between) else after
    return changes


def _mean_features(keys: NDArray[np.float32], region: NDArray[np.bool_]) -> NDArray[np.float32]:
    """Return the mean features of a region as a unit vector."""
    rows, columns, channels = keys.shape
    weights = cv2.resize(region.astype(np.float32), (columns, rows), interpolation=cv2.INTER_AREA).ravel()
    mean = weights @ keys.reshape(-1, channels)
    return np.asarray(mean / np.linalg.norm(mean), np.float32)


def _merge_labels(
    original: LabelMap, labels: LabelMap, is_relabeled: NDArray[np.bool_], mask: NDArray[np.bool_]
) -> LabelMap:
    """Return the labels of a mask: the original ones, but others where they are relabeled or new."""
    is_relabeled = resize_labels(is_relabeled.view(np.uint8), original.shape) > 0
    labels = resize_labels(labels, original.shape)
    return _fill_labels(np.where((original > 0) & ~is_relabeled, original, labels).astype(np.uint8), mask)


def _fill_labels(labels: LabelMap, mask: NDArray[np.bool_]) -> LabelMap:
    """Give each pixel of a mask the ID of the nearest one that has one."""
    inside = np.where(mask, labels, 0).astype(np.uint8)
    return np.where(mask, extend_labels(inside), 0).astype(np.uint8) if inside.any() else inside


def draw_box(box: tuple[float, float, float, float], shape: tuple[int, ...]) -> NDArray[np.bool_]:
    """Return the mask of a box (x, y, width, height), fractions of the frame, as bool [h, w] of this shape."""
    (height, width), (left, top, box_width, box_height) = shape, box
    right, bottom = left + box_width, top + box_height
    inside = np.zeros(shape, bool)
    inside[round(top * height) : round(bottom * height), round(left * width) : round(right * width)] = True
    return inside


def most_frequent_id(labels: LabelMap) -> int:
    """Return the object ID of most pixels, or 0 if there are no objects."""
    counts = np.bincount(labels.ravel(), minlength=1)
    counts[0] = 0
    return int(counts.argmax())


def _click_box(box: tuple[float, float, float, float]) -> Clicks:
    """Return clicks that separate the content of a box from its surroundings."""
    x, y, width, height = box
    corners = tuple((column, row) for column in (x, x + width) for row in (y, y + height))
    return Clicks(((x + width / 2, y + height / 2),), corners)
