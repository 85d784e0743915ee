"""The sources of things: the stream's objects, the detector's boxes, what moves on its own, and what SAM 2 proposes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.own_motion import find_own_motion
from isomer.flow.shot import Shot
from isomer.masks import Mask, iou
from isomer.media.labels import resize_labels
from isomer.networks.detector import Detection
from isomer.results import Results
from isomer.tracking.geometry import box_around, coverage, draw_box, overlap
from isomer.tracking.prompt import Box
from isomer.tracking.rules import RULES
from isomer.tracking.things import CENTER, FURNITURE, UNKNOWN, Sighting, Thing, is_same_box, kind_of
from isomer.tracking.tracker import Tracker
from isomer.tracking.wholes import Proposals

Detect = Callable[[NDArray[np.uint8]], list[Detection]]

_CENSUS = 48  # frames of a shot in which the areas of the objects are counted


def sample_positions(positions: range, interval: int, fewest: int) -> list[int]:
    """Return the positions of the frames in which things are sought: the middles of equal parts of a shot."""
    count = min(max(len(positions) // interval, fewest), len(positions))
    return [positions[(2 * part + 1) * len(positions) // (2 * count)] for part in range(count)]


def find_main_ids(results: Results, shot: range) -> list[int]:
    """Return the IDs of the stream's main objects in a shot, the largest first; not small ones that come and go."""
    positions = sample_positions(shot, len(shot), _CENSUS)
    areas = np.array([np.bincount(results.labels[n][_read_main_mask(results, n)], minlength=256) for n in positions])
    areas[:, 0] = 0
    total, is_steady = areas.sum(0), (areas > 0).mean(0) >= RULES.certainty
    is_main = total > np.where(is_steady, RULES.bystander, RULES.peer) * total.max()
    return [int(n) for n in np.argsort(-total, kind="stable") if is_main[n]]


def list_stream_things(results: Results, positions: Sequence[int]) -> list[Thing]:
    """Return the stream's main objects in some frames of a shot, the largest first."""
    things = []
    for object_id in find_main_ids(results, results.shot_at(positions[0])):
        boxes = {n: box_around(mask) for n in positions if (mask := results.labels[n] == object_id).any()}
        sightings = [Sighting(n, Detection(box, {UNKNOWN: 1}), support=1) for n, box in boxes.items()]
        things += [Thing(sightings, object_id, is_detected=False)] if sightings else []
    return things


def detect_in_frame(tracker: Tracker, position: int, detect: Detect, streamed: Results | None) -> list[Sighting]:
    """Return the detector's things in a frame; without the results of the stream, unknown ones too."""
    shot = tracker.shot
    image, other = shot.image(position), shot.image(_find_neighbor(shot, position))
    moving, difference = find_own_motion(image, other), cv2.cvtColor(cv2.absdiff(image, other), cv2.COLOR_RGB2GRAY)
    detections: list[Detection] = []
    for detection in detect(image):
        if not any(_is_repetition(detection, earlier) for earlier in detections):
            detections.append(detection)
    if streamed is None:
        detections += list(_find_moving(moving, detections)) or _find_central(tracker, position, detections)
    main = None if streamed is None else _read_main_mask(streamed, position)

    def describe(detection: Detection) -> Sighting:
        change = float(difference[draw_box(detection.box, difference.shape)].mean())
        support = None if main is None else _measure_support(main, detection.box)
        return Sighting(position, detection, _measure_motion(moving, detection.box), change, support)

    return list(map(describe, detections))


def is_named_again(thing: Thing, shot: Shot, detect: Detect) -> bool:
    """Whether the detector finds a thing's kind also where the thing has half of the view, a familiar size."""
    position, detection, *_ = max(thing.sightings, key=lambda sighting: sighting.detection.score)
    image = shot.image(position)
    corner, sides = np.reshape(detection.box, (2, 2)) * image.shape[1::-1]
    zoom = 0.5 / max(detection.box[2:])
    matrix = np.column_stack([zoom * np.eye(2), np.divide(image.shape[1::-1], 2) - zoom * (corner + sides / 2)])
    view = np.asarray(cv2.warpAffine(image, matrix, image.shape[1::-1], borderValue=cv2.mean(image)), np.uint8)
    same = (found.box for found in detect(view) if kind_of(found.name) == kind_of(thing.name))
    return any(overlap(box, CENTER) > 0.5 for box in same)


def _find_neighbor(shot: Shot, position: int) -> int:
    return next(n for n in (position + 2, position - 2, position + 1, position - 1, position) if n in shot.positions)


def _read_main_mask(results: Results, position: int) -> Mask:
    return resize_labels(results.main_maps[position], results.labels[position].shape) >= 255 * results.threshold


def _is_repetition(detection: Detection, other: Detection) -> bool:
    is_inside = max(overlap(detection.box, other.box), overlap(other.box, detection.box)) > RULES.same_mask
    is_same = is_same_box(detection.box, other.box) or (is_inside and detection.score < RULES.proof)
    return is_same and kind_of(detection.name) == kind_of(other.name)


def _measure_motion(moving: Mask, box: Box) -> float:
    """Return how much more of a box moves than of the rest of the frame; a third of it counts as all."""
    inside = draw_box(box, moving.shape)
    return float(np.clip(3 * (coverage(moving, inside) - coverage(moving, ~inside)), 0, 1))


def _measure_support(mask: Mask, box: Box) -> float:
    """Return the IoU of a box with that of a mask's part in it; less if this fills under a quarter of it."""
    inside = draw_box(box, mask.shape)
    return iou(draw_box(box_around(mask & inside), mask.shape), inside) * min(4 * coverage(mask, inside), 1)


def _find_moving(moving: Mask, detections: Sequence[Detection]) -> Iterator[Detection]:
    """Yield the largest region that moves on its own, unless it is a detected thing."""
    closed = cv2.morphologyEx(moving.view(np.uint8), cv2.MORPH_CLOSE, np.ones((5, 5), np.uint8))
    count, labels = cv2.connectedComponents(closed)
    if count < 2:
        return
    region = labels == 1 + np.bincount(labels.ravel())[1:].argmax()
    known = (thing.box for thing in detections if thing.name not in FURNITURE)
    if region.mean() < 0.002 or any(coverage(draw_box(box, region.shape), region) > 0.4 for box in known):
        return
    # Leaves, water and parallax move in many places, and in ragged shapes.
    box = box_around(region)
    score = coverage(region, moving) * min(2 * coverage(region, draw_box(box, region.shape)), 1)
    if score > 0.3:
        yield Detection(box, {UNKNOWN: RULES.unknown_score * score})


def _find_central(tracker: Tracker, position: int, detections: Sequence[Detection]) -> list[Detection]:
    """Return the best whole that stands free in the middle of the frame, unless a detected thing has that place."""
    shape = tracker.shot.map_shape(position)
    center, rim = draw_box(CENTER, shape), ~draw_box((0.005, 0.005, 0.99, 0.99), shape)
    known = [thing for thing in detections if thing.score >= RULES.certainty and thing.name not in FURNITURE]
    close_up = tracker.close_up(position, np.zeros(shape, bool))
    taken = np.zeros(shape, bool)
    for thing in known:
        if coverage(draw_box(thing.box, shape), center):
            taken |= max(close_up.decode(box=thing.box), key=lambda c: c.quality + c.stability).mask
    if coverage(taken, center) > RULES.max_taken:
        return []
    proposals = Proposals(close_up, center & ~taken)
    # The detector often has the box of a thing that it cannot name, where SAM 2's points give only its parts.
    doubted = (thing.box for thing in detections if thing.score < RULES.certainty and overlap(CENTER, thing.box) > 0.5)
    candidates = [*proposals.candidates, *(c for box in doubted for c in close_up.decode(box=box))]
    free = (c for c in candidates if coverage(taken, c.mask) < 0.5 and coverage(c.mask, rim) < RULES.min_share)
    best = (whole.candidate for whole in proposals.rank(c for c in free if c.stability >= RULES.min_stability))
    return [Detection(box_around(c.mask), {UNKNOWN: c.quality}) for c in list(best)[:1] if c.mask.mean() > 0.01]
