"""Corrections of versions up to 0.2, for the projects and jobs that contain some.

On its own frame, a correction is combined with the mask and the colors by GrabCut (Rother et al., SIGGRAPH 2004). The
change then follows the optical flow to the frames before and after. Its weight decreases with the distance in time, and
where the flow is unreliable.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer._legacy.corrections.click_regions import find_cells
from isomer._legacy.corrections.edited_maps import EditedMaps, LocatedCorrections, next_id
from isomer._legacy.corrections.matching import FrameMatcher
from isomer._legacy.corrections.shot_corrections import draw_box, most_frequent_id
from isomer._legacy.corrections.shot_frames import ShotReader, find_affected_frames
from isomer._legacy.cuts import split_into_shots
from isomer.flow.warp import resize_map, warp_backward
from isomer.masks import Mask
from isomer.media import Frame, LabelMap
from isomer.media.annotations.rle import decode_rle
from isomer.media.images.resize import resize_image
from isomer.media.labels import resize_labels
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import TrackedObject, add_object
from isomer.objects.video_objects import VideoObjects, label_shape

_FADING_FRAMES = 12.0  # distance in frames at which the weight of a change is 1/e
_MIN_WEIGHT = 0.1  # a change ends where its weight is lower
_REACH = math.ceil(_FADING_FRAMES * math.log(1 / _MIN_WEIGHT))  # distance in frames at which that happens

_POINT_RADIUS = 0.02  # radius of the disc that a point marks, as a fraction of the short side
_MAX_COLOR_STEP = 10  # maximum difference of neighboring pixels in the even area that a point marks
_MARGIN = np.ones((5, 5), np.uint8)  # pixels around a change that change too
_ITERATIONS = 3  # of GrabCut
_MIN_PIXELS = 8  # minimum number of pixels of object and background from which GrabCut learns their colors
_OBJECT_CLASSES = (cv2.GC_FGD, cv2.GC_PR_FGD)
_MATCHER = FrameMatcher(size=320)  # a finer flow would take too long for someone who waits for it


@dataclass(frozen=True)
class _Scene:
    """A frame at the size on which objects are tracked."""

    image: NDArray[np.uint8]  # RGB image, uint8 [h, w, 3]
    gray: NDArray[np.uint8]  # image for the optical flow
    shot: int  # number of its shot


def apply_fading_corrections(
    reader: ShotReader, maps: EditedMaps, objects: VideoObjects, corrections: LocatedCorrections, threshold: float
) -> tuple[Iterable[TrackedObject], EditedMaps]:
    """Change maps by corrections, and return all objects and their new labels."""
    times, labels = objects.frame_times, EditedMaps(objects.labels)
    affected = find_affected_frames((position for position, _ in corrections), len(times), _REACH)
    scenes = _read_scenes(reader.read_frames(affected), {times[position].index: position for position in affected})
    by_id = {obj.id: obj for obj in objects.objects}
    for position, correction in corrections:
        object_id = _choose_object(correction, VideoObjects(list(by_id.values()), times, labels), position)
        by_id.setdefault(object_id, add_object(object_id, times[position], correction.box))
        image = scenes[position].image
        probability = resize_map(maps[position] / np.float32(255), *image.shape[:2])
        mask = _correct_mask(correction, probability, image, labels[position], object_id)
        weight = cv2.dilate((mask != (probability >= threshold)).view(np.uint8), _MARGIN).astype(np.float32)
        for other, *change in _follow_flow(scenes, position, mask.astype(np.float32), weight):
            values = maps[other].astype(np.float32)
            new_mask, new_weight = (resize_map(plane, *values.shape) for plane in change)
            maps[other] = np.rint(values + new_weight * (255 * new_mask - values)).astype(np.uint8)
            new_mask, new_weight = (resize_map(plane, *labels[other].shape) for plane in change)
            new_labels = np.where(new_mask > 0.5, object_id, 0)
            labels[other] = np.where(new_weight > 0.5, new_labels, labels[other]).astype(np.uint8)
    return by_id.values(), labels


def _read_scenes(frames: Iterable[Frame], positions: Mapping[int, int]) -> dict[int, _Scene]:
    """Return scenes by position; `positions` has those of the needed frames by index."""
    scenes = {}
    for shot, frame in split_into_shots(frames):
        if frame.index in positions:
            height, width = label_shape(frame)
            image = resize_image(frame.image, (width, height))
            scenes[positions[frame.index]] = _Scene(image, _MATCHER.gray(frame), shot)
    return scenes


def _choose_object(correction: Correction, objects: VideoObjects, position: int) -> int:
    """Return the ID of the object to correct: the given one, the one at the points or in the area, or a new one."""
    if correction.object_id is not None:
        return correction.object_id
    for x, y in (*correction.add, *correction.remove):
        if object_id := objects.find_object_at(position, x, y):
            return object_id
    labels = objects.labels[position]
    area = np.zeros(labels.shape, bool)
    if correction.box is not None:
        area |= draw_box(correction.box, labels.shape)
    if correction.mask is not None:
        area |= cv2.resize(decode_rle(**correction.mask), labels.shape[::-1], interpolation=cv2.INTER_AREA) > 0
    return most_frequent_id(labels[area]) or next_id(obj.id for obj in objects.objects)


def _correct_mask(
    correction: Correction,
    probability: NDArray[np.float32],
    image: NDArray[np.uint8],
    labels: LabelMap,
    object_id: int,
) -> Mask:
    """Return the mask of all objects on the corrected frame, bool [h, w] of the image's size."""
    mask, labels = probability >= 0.5, resize_labels(labels, probability.shape)
    is_corrected = labels == object_id
    if correction.mask is not None:
        painted = cv2.resize(decode_rle(**correction.mask) * 255, mask.shape[::-1], interpolation=cv2.INTER_AREA) >= 128
        return np.asarray(painted | (mask & ~is_corrected), bool)
    classes = np.where(mask, cv2.GC_PR_FGD, cv2.GC_PR_BGD).astype(np.uint8)
    if correction.box is not None:
        inside = draw_box(correction.box, mask.shape)
        classes[~inside & is_corrected] = cv2.GC_BGD
        if not (is_corrected & inside).any():
            classes[inside] = cv2.GC_PR_FGD
    for points, value, wrong in ((correction.add, cv2.GC_FGD, ~mask), (correction.remove, cv2.GC_BGD, mask)):
        for row, column in find_cells(points, mask.shape):
            classes[_fill_even_area(image, (column, row), wrong)] = value
            cv2.circle(classes, (column, row), _point_radius(mask), value, -1)
    is_object = np.isin(classes, _OBJECT_CLASSES)
    if min(is_object.sum(), (~is_object).sum()) >= _MIN_PIXELS:
        models = np.zeros((1, 65)), np.zeros((1, 65))
        cv2.setRNGSeed(0)  # GrabCut starts with random clusters
        classes = cv2.grabCut(image, classes, None, *models, _ITERATIONS, cv2.GC_INIT_WITH_MASK)[0]  # type: ignore[call-overload]
        is_object = np.isin(classes, _OBJECT_CLASSES)
    is_other = (labels > 0) & ~is_corrected
    return np.where(is_other, mask, _limit_to_marks(is_object, mask, is_corrected, correction))


def _fill_even_area(image: NDArray[np.uint8], point: tuple[int, int], allowed: Mask) -> Mask:
    """Return the allowed pixels around a point (x, y) up to the next step in color, bool [h, w]."""
    filled = np.pad(~allowed, 1, constant_values=True).view(np.uint8)
    if allowed[point[1], point[0]]:
        flags = 4 | cv2.FLOODFILL_MASK_ONLY | 2 << 8
        cv2.floodFill(image.copy(), filled, point, (0, 0, 0), (_MAX_COLOR_STEP,) * 3, (_MAX_COLOR_STEP,) * 3, flags)
    return np.asarray(filled[1:-1, 1:-1] == 2, bool)


def _limit_to_marks(after: Mask, before: Mask, is_corrected: Mask, correction: Correction) -> Mask:
    """Return a mask with only those changed regions that are at a point, or at the object or the box of a box."""
    height, width = before.shape
    marked = np.zeros(before.shape, np.uint8)
    for x, y in (*correction.add, *correction.remove):
        cv2.circle(marked, (round(x * width), round(y * height)), 2 * _point_radius(before), 1, -1)
    if correction.box is not None:
        marked[is_corrected | draw_box(correction.box, before.shape)] = 1
    _, regions = cv2.connectedComponents((after != before).view(np.uint8), connectivity=8)
    return np.where(np.isin(regions, np.unique(regions[marked > 0])), after, before)


def _point_radius(mask: Mask) -> int:
    return max(1, round(_POINT_RADIUS * float(min(mask.shape))))


def _follow_flow(
    scenes: Mapping[int, _Scene], position: int, mask: NDArray[np.float32], weight: NDArray[np.float32]
) -> Iterator[tuple[int, NDArray[np.float32], NDArray[np.float32]]]:
    """Yield the position of each frame that a correction changes, with its mask there and the weight of that."""
    yield position, mask, weight
    fading = np.float32(np.exp(-1 / _FADING_FRAMES))
    for step in (1, -1):
        here, there = position, position + step
        moved_mask, moved_weight = (resize_map(plane, *scenes[here].gray.shape) for plane in (mask, weight))
        while there in scenes and scenes[there].shot == scenes[here].shot and moved_weight.max() >= _MIN_WEIGHT:
            link = _MATCHER.link(scenes[there].gray, scenes[here].gray)
            moved_mask = warp_backward(moved_mask, link.flow)
            moved_weight = fading * link.confidence * warp_backward(moved_weight, link.flow)
            yield there, moved_mask, moved_weight
            here, there = there, there + step
