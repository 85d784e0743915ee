"""The detector's sightings in some frames of a shot."""

from collections.abc import Collection, Iterator

import cv2
import numpy as np

from isomer.flow.correspondence import KeyFrameMatcher, extend, find_changes
from isomer.flow.frame_window import MAP_SIZE
from isomer.flow.own_motion import find_own_motion
from isomer.flow.shot import Shot
from isomer.masks import Mask
from isomer.objects.detection.detected_objects import DetectedObject, Sighting, kind_of, remove_repetitions
from isomer.objects.geometry import Box, coverage, draw_box, overlap
from isomer.runtime.networks.detector import Detect

_CENTER: Box = (0.25, 0.2, 0.5, 0.6)  # where an object is in the second view
_CLOSE_INTERVAL = 12  # largest distance of two frames of a close search
_CHANGE_INTERVAL, _MAX_BURST = 3, 4  # frames for each further search on average, and such searches in a row
_MAX_CHANGE = 0.4  # fraction of a known box that may change before somebody may have left it


def search_closely(shot: Shot, detect: Detect, names: Collection[str]) -> Iterator[tuple[int, list[Sighting]]]:
    """Yield positions with their objects: often, and wherever the picture changes beside the objects of some names."""
    matcher, savings = KeyFrameMatcher(MAP_SIZE // 2), float(_MAX_BURST)
    last, link, gray, boxes = shot.positions[0], None, None, list[Mask]()
    for position in shot.positions:
        previous, gray = gray, matcher.gray(shot.frame(position))
        savings = min(savings + 1 / _CHANGE_INTERVAL, _MAX_BURST)
        if previous is not None and position - last < _CLOSE_INTERVAL and position != shot.positions[-1]:
            link = extend(link, matcher.link(gray, previous))
            changes = find_changes(link)
            is_new = (changes & ~np.any([np.zeros_like(changes), *boxes], 0)).any()
            if savings < 1 or not (is_new or any(coverage(changes, box) > _MAX_CHANGE for box in boxes)):
                continue
            savings -= 1
        sightings = detect_in_frame(shot, position, detect)
        boxes = [draw_box(seen.detection.box, gray.shape) for seen in sightings if seen.detection.name in names]
        last, link = position, None
        yield position, sightings


def detect_in_frame(shot: Shot, position: int, detect: Detect) -> list[Sighting]:
    """Return the detector's objects in a frame."""
    matcher, pair = KeyFrameMatcher(MAP_SIZE // 2), (position, _find_neighbor(shot, position))
    moving = find_own_motion(matcher.link(*(matcher.gray(shot.frame(n)) for n in pair)))
    detections = remove_repetitions(detect(shot.image(position)))
    return [Sighting(position, found, _measure_motion(moving, found.box)) for found in detections]


def is_named_again(obj: DetectedObject, shot: Shot, detect: Detect) -> bool:
    """Whether the detector finds an object's kind also where the object has half of the view, a familiar size."""
    position, detection, *_ = max(obj.sightings, key=lambda sighting: sighting.detection.score)
    image = shot.image(position)
    corner, sides = np.reshape(detection.box, (2, 2)) * image.shape[1::-1]
    zoom = 0.5 / max(detection.box[2:])
    matrix = np.column_stack([zoom * np.eye(2), np.divide(image.shape[1::-1], 2) - zoom * (corner + sides / 2)])
    view = np.asarray(cv2.warpAffine(image, matrix, image.shape[1::-1], borderValue=cv2.mean(image)), np.uint8)
    same = (found.box for found in detect(view) if kind_of(found.name) == kind_of(obj.name))
    return any(overlap(box, _CENTER) > 0.5 for box in same)


def _find_neighbor(shot: Shot, position: int) -> int:
    return next(n for n in (position + 2, position - 2, position + 1, position - 1, position) if n in shot.positions)


def _measure_motion(moving: Mask, box: Box) -> float:
    """Return how much more of a box moves than of the rest of the frame; a third of it counts as all."""
    inside = draw_box(box, moving.shape)
    return float(np.clip(3 * (coverage(moving, inside) - coverage(moving, ~inside)), 0, 1))
