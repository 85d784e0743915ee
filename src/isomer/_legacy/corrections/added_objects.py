"""Track an object that a correction has added through its shot, whose other maps lack it.

The optical flow carries its map from frame to frame, and the detail network restores the outline. On key frames a
regression on the features of the corrected frame keeps it from drifting, and finds it again after it was hidden.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache

import cv2
import numpy as np

from isomer._legacy.corrections.change_model import ChangeModel, Keys
from isomer._legacy.corrections.click_regions import find_regions
from isomer._legacy.corrections.detail import FormerDetailRefiner
from isomer._legacy.corrections.edited_maps import EditedMaps
from isomer._legacy.corrections.matching import FrameMatcher
from isomer._legacy.corrections.shot_frames import FLOW_SIDE, ShotFrame
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask, Probability, probability_to_uint8, to_probability, touched_regions
from isomer.media import LabelMap
from isomer.media.labels import object_ids, resize_labels
from isomer.system.steps import CORRECTING, advance

_MAX_KNOWN = 0.3  # fraction of an added object that the masks had before
_MIN_AREA = 0.002  # of an added object, as a fraction of the frame
_PART = 0.25  # fraction of an object's area below which a region beside it is a part of it
_DETAIL_SIZE = 160  # on every frame; better than larger close-ups on every second one
_WEIGHT = 0.8  # of the regression against the map from the frame before
_LOST, _FOUND = 0.05, 0.8  # mean probability by the regression below which a mask is dropped, above which one begins
_DISTINCT = 0.4  # the same in the corrected frame, below which the detail network would prefer things beside it
_PENALTY = 0.2  # see `ChangeModel`
_NEAR = np.ones((31, 31), np.uint8)  # surroundings in which the regression may add pixels


def find_added_objects(before: LabelMap, after: LabelMap) -> dict[int, Mask]:
    """Return the masks of the objects that corrections of a frame have added, by ID; parts of others do not count."""
    added = {}
    for object_id in object_ids(after):
        mask = after == object_id
        near = cv2.distanceTransform((~mask).view(np.uint8), cv2.DIST_L2, 3) < np.sqrt(mask.sum())
        is_part = mask.sum() < _PART * touched_regions((after > 0) & ~mask, near).sum()
        if np.mean(before[mask] > 0) < _MAX_KNOWN and mask.mean() >= _MIN_AREA and not is_part:
            added[object_id] = mask
    return added


class AddedObject:
    """An object whose mask, of any size, is known in the frame at one position of a shot.

    `keys` are the features of the shot's key frames, by position.
    """

    def __init__(self, shot: Sequence[ShotFrame], keys: Mapping[int, Keys], position: int, mask: Mask) -> None:
        self._shot, self._keys, self._start = shot, keys, position - shot[0].position
        self._matcher = FrameMatcher(2 * FLOW_SIDE)
        self._gray = self._matcher.gray(shot[self._start].to_frame())
        self._map = resize_map(mask.astype(np.float32), *self._gray.shape)
        self._appearance = ChangeModel(_PENALTY)
        self._appearance.add(position, keys[position], np.full_like(self._map, 0.5), self._map)
        # Signs and other small things hardly stand out in the regression; the flow alone carries them.
        self._certainty = float(np.average(self._find_similar(position), weights=self._map))

    def write(self, object_id: int, maps: EditedMaps, labels: EditedMaps, threshold: float) -> None:
        """Add the object to the maps and the labels of the other frames; objects that are there keep their pixels."""
        others = sorted({*object_ids(labels[self._shot[self._start].position])} - {object_id})
        for frames in self._shot[self._start + 1 :], self._shot[: self._start][::-1]:
            for position, probability in self._follow(frames, labels, others):
                advance(CORRECTING, abs(position - frames[0].position) + 1, len(frames))
                ids, values = labels[position], maps[position]
                mask = resize_map(probability, *ids.shape) >= threshold
                is_free = (ids == 0) | (ids == object_id)
                if 2 * np.count_nonzero(mask & is_free) > np.count_nonzero(mask):  # else the network has found it here
                    labels[position] = np.where(mask & is_free, object_id, ids).astype(np.uint8)
                    maps[position] = np.maximum(values, probability_to_uint8(resize_map(probability, *values.shape)))

    def _follow(
        self, frames: Sequence[ShotFrame], labels: EditedMaps, others: list[int]
    ) -> Iterator[tuple[int, Probability]]:
        """Yield the maps of the frames in which the object is visible; it is none of the objects `others`."""
        probability, gray = self._map, self._gray
        for stored in frames:
            position, frame = stored.position, stored.to_frame()
            image = stored.read_input() if stored.read_input else None
            previous, gray = gray, self._matcher.gray(frame)
            if image is None and probability.max() < 0.5:
                continue
            link = self._matcher.link(gray, previous)
            is_allowed = ~np.isin(resize_labels(labels[position], gray.shape), others)
            probability = warp_backward(probability, link.flow) * is_allowed
            if image is not None and self._certainty >= _DISTINCT:
                probability = self._compare(probability, self._find_similar(position) * is_allowed)
            if self._certainty >= _DISTINCT:
                refined = _load_refiner()(frame.image if image is None else image, probability, [link])
                probability = resize_map(refined, *gray.shape) * is_allowed
            else:  # each warp blurs the map, and continues its border
                probability = np.pad(np.clip(1.1 * probability[1:-1, 1:-1] - 0.05, 0, 1), 1)
            yield position, probability

    def _find_similar(self, position: int) -> Probability:
        return to_probability(resize_map(self._appearance.predict(self._keys[position]), *self._map.shape))

    def _compare(self, followed: Probability, similar: Probability) -> Probability:
        """Combine the map from the frame before with that of all that resembles the object."""
        mask = followed >= 0.5
        if mask.any() and similar[mask].mean() >= _LOST * self._certainty:
            near, weight = cv2.dilate(followed, _NEAR), _WEIGHT * self._certainty
            return np.asarray((1 - weight) * followed + weight * near * similar, np.float32)
        regions, areas = find_regions(similar >= 0.5)
        largest = regions == areas.argmax()
        is_found = areas.max() > _PART * self._map.sum() and similar[largest].mean() > _FOUND
        return np.asarray(similar * largest * is_found, np.float32)


@cache
def _load_refiner() -> FormerDetailRefiner:
    return FormerDetailRefiner(_DETAIL_SIZE)
