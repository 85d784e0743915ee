"""The things of a shot: the detector's boxes in some of its frames, linked over time, and which are the main ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow.own_motion import find_own_motion
from isomer.flow.shot import Shot
from isomer.masks import Mask
from isomer.networks.detector import Detection
from isomer.tracking.geometry import box_around, coverage, draw_box
from isomer.tracking.prompt import Box

Detect = Callable[[NDArray[np.uint8]], list[Detection]]

_UNKNOWN = ""  # name of what moves on its own and is no known thing
ANIMALS = {"bird", "cat", "dog", "horse", "sheep", "cow", "elephant", "bear", "zebra", "giraffe", "teddy bear"}
VEHICLES = {"bicycle", "car", "motorcycle", "airplane", "bus", "train", "truck", "boat"}
_FURNITURE = {"bench", "chair", "couch", "bed", "dining table", "toilet", "sink", "oven", "refrigerator", "tv"}
_RIDDEN = {"bicycle", "motorcycle", "horse", "skateboard", "surfboard", "snowboard", "skis"}
_CARRIED = {
    *("backpack", "handbag", "suitcase", "umbrella", "tennis racket", "baseball bat", "baseball glove", "frisbee"),
    *("cell phone", "cup", "wine glass", "bottle"),
}
_PRIORS = {
    **dict.fromkeys(["person", *ANIMALS], 1.0),
    **dict.fromkeys(VEHICLES, 0.4),
    **dict.fromkeys([*_FURNITURE, "potted plant"], 0.04),
    _UNKNOWN: 0.1,
}
"""How likely a video is about a thing at rest, by its name."""
_OTHER_PRIOR = 0.15
_MOTION = 1.5  # what motion of its own adds to the prior
_UNKNOWN_SCORE = 0.5  # at most: beside a known thing, what else seems to move is nearly always water or parallax
_SAMPLE_INTERVAL = 36  # frames between two in which things are detected
_MIN_SAMPLES = 3
_MIN_LINK = 0.2  # similarity of two sightings of one thing
_PEER = 0.3  # weight of a main thing, as a fraction of the largest
_CROWD = 4  # things at rest from which on they are no partners who pause
_BYSTANDER = 0.1  # the same for a thing that gets an ID
_MIN_ITEM = 0.02  # area of a box that is worth tracking with a person, as a fraction of the person's
_MAX_BYSTANDERS = 6  # of a shot; tracking each takes as long as the main thing
_MIN_CERTAINTY = 0.85  # score from which on a thing counts that is not the most important one


class Sighting(NamedTuple):
    """A thing in one frame."""

    position: int
    detection: Detection
    motion: float  # 0 if it moves with the background, up to 1

    @property
    def weight(self) -> float:
        """Importance: certain, large, central, living and moving things have most."""
        x, y, width, height = self.detection.box
        distance = np.hypot(x + width / 2 - 0.5, y + height / 2 - 0.5)
        prior = _PRIORS.get(self.detection.name, _OTHER_PRIOR) + _MOTION * self.motion
        return float(self.detection.score**2 * (width * height) ** 0.5 * np.exp(-4 * distance**2) * prior)


@dataclass(eq=False)
class Thing:
    """A thing in the sampled frames of a shot."""

    sightings: list[Sighting]

    @property
    def name(self) -> str:
        """The name that is most probable over all sightings; empty if only its motion shows the thing."""
        votes: Counter[str] = Counter()
        for sighting in self.sightings:
            votes.update(sighting.detection.names)
        return max(votes, key=lambda name: (name != _UNKNOWN, votes[name]))

    @property
    def weight(self) -> float:
        """Importance for the shot."""
        return sum(sighting.weight for sighting in self.sightings)

    @property
    def motion(self) -> float:
        """Mean motion of its own, 0 to 1."""
        return float(np.mean([sighting.motion for sighting in self.sightings]))

    @property
    def is_certain(self) -> bool:
        """Whether the detector is sure of it in some frame."""
        return max(sighting.detection.score for sighting in self.sightings) >= _MIN_CERTAINTY

    def pair_boxes(self, other: Thing) -> list[tuple[Box, Box]]:
        """Return the boxes of both things in the frames that show both."""
        boxes = {sighting.position: sighting.detection.box for sighting in other.sightings}
        return [(own.detection.box, boxes[own.position]) for own in self.sightings if own.position in boxes]


def sample_positions(positions: range) -> list[int]:
    """Return the positions of the frames in which things are detected: the middles of equal parts of a shot."""
    count = min(max(len(positions) // _SAMPLE_INTERVAL, _MIN_SAMPLES), len(positions))
    return [positions[(2 * part + 1) * len(positions) // (2 * count)] for part in range(count)]


def detect_in_frame(shot: Shot, position: int, detect: Detect) -> list[Sighting]:
    """Return the things in a frame: those of the detector, and what else moves on its own."""
    image = shot.image(position)
    other = next(n for n in (position + 2, position - 2, position + 1, position - 1, position) if n in shot.positions)
    moving = find_own_motion(image, shot.image(other))
    detections: list[Detection] = []
    for detection in detect(image):
        if not any(_is_repetition(detection, earlier) for earlier in detections):
            detections.append(detection)
    detections += _find_unknown(moving, detections)
    return [Sighting(position, thing, _measure_motion(moving, thing.box)) for thing in detections]


def link_sightings(frames: Sequence[Sequence[Sighting]]) -> list[Thing]:
    """Return the things that the sightings in successive sampled frames show, the most important first."""
    things: list[Thing] = []
    for number, sightings in enumerate(frames):
        recent = {sighting.position for frame in frames[max(number - 2, 0) : number] for sighting in frame}
        open_things = [thing for thing in things if thing.sightings[-1].position in recent]
        new = list(sightings)
        while new and open_things:
            pairs = ((thing, sighting) for thing in open_things for sighting in new)
            thing, sighting = max(pairs, key=lambda pair: _compare(pair[0].sightings[-1], pair[1]))
            if _compare(thing.sightings[-1], sighting) < _MIN_LINK:
                break
            thing.sightings.append(sighting)
            open_things.remove(thing)
            new.remove(sighting)
        things += [Thing([sighting]) for sighting in new]
    return sorted(things, key=lambda thing: -thing.weight)


def select_main(things: Sequence[Thing]) -> list[Thing]:
    """Return the most important thing, its peers, those that take its place, and what belongs to these."""
    if not things:
        return []
    first, others = things[0], [thing for thing in things[1:] if thing.is_certain]
    audience = _find_audience(others, first)
    others = [thing for thing in others if thing not in audience]
    main = [first, *(thing for thing in others if _is_peer(thing, first))]
    for thing in others:
        is_alone = not any(thing.pair_boxes(other) for other in main)
        if is_alone and thing.weight / len(thing.sightings) >= _PEER * first.weight / len(first.sightings):
            main.append(thing)
    return main + [thing for thing in others if thing not in main and any(_belong_together(thing, to) for to in main)]


def select_bystanders(things: Sequence[Thing], main: Collection[Thing]) -> list[Thing]:
    """Return the people, animals and vehicles beside the main things that users may want to select."""
    others = (thing for thing in things if thing not in main and thing.is_certain)
    notable = (thing for thing in others if thing.weight >= _BYSTANDER * things[0].weight)
    return [thing for thing in notable if kind_of(thing.name) in ("person", "animal", "vehicle")][:_MAX_BYSTANDERS]


def is_part(thing: Thing, whole: Thing) -> bool:
    """Whether a thing lies on a larger one, whose mask may include it."""
    return any(overlap(box, other) > max(overlap(other, box), 0.5) for box, other in thing.pair_boxes(whole))


def overlap(box: Box, other: Box) -> float:
    """Return the fraction of a box that is inside another."""
    sides = (min(box[n] + box[n + 2], other[n] + other[n + 2]) - max(box[n], other[n]) for n in (0, 1))
    return float(np.prod([max(side, 0) for side in sides])) / max(box[2] * box[3], 1e-9)


def _find_audience(things: Sequence[Thing], first: Thing) -> list[Thing]:
    """Return those of its kind that rest while the first thing moves, if they are many: a crowd, parked cars."""
    resting = [
        thing for thing in things if kind_of(thing.name) == kind_of(first.name) and thing.motion < first.motion / 2
    ]
    return resting if first.motion > 0.5 and len(resting) >= _CROWD else []


def _is_peer(thing: Thing, first: Thing) -> bool:
    """Whether a thing shares the scene with the most important one: a second dancer, or a person's dog."""
    if thing.weight < _PEER * first.weight or 2 * len(thing.sightings) < len(first.sightings):
        return False
    if kind_of(thing.name) == kind_of(first.name):
        return True
    # The hands and the lap of somebody who holds an animal are cut off by the frame.
    boxes = [sighting.detection.box for sighting in thing.sightings]
    is_cut_off = np.mean([min(x, y, 1 - x - width) < 0.01 for x, y, width, _ in boxes]) > 0.5
    return kind_of(thing.name) in ("person", "animal") and not is_cut_off


def _belong_together(thing: Thing, other: Thing) -> bool:
    """Whether one is a person, and the other what this person rides, carries or pushes."""
    person, item = (thing, other) if thing.name == "person" else (other, thing)
    pairs = item.pair_boxes(person)
    if person.name != "person" or item.name == "person" or 2 * len(pairs) < len(other.sightings):
        return False
    if item.name in _RIDDEN:
        return bool(np.mean([_is_ridden(box, body) for box, body in pairs]) >= 0.5)
    if np.median([box[2] * box[3] / max(body[2] * body[3], 1e-9) for box, body in pairs]) < _MIN_ITEM:
        return False
    inside = np.median([overlap(box, body) for box, body in pairs])
    moves_along = min(item.motion, person.motion) > 0.7 and inside > 0.1
    return item is thing and bool(moves_along or (item.name in _CARRIED and inside > 0.3 and item.motion > 0.3))


def _is_ridden(box: Box, body: Box) -> bool:
    is_above = body[1] < box[1] and box[0] < body[0] + body[2] / 2 < box[0] + box[2]
    return is_above and max(overlap(box, body), overlap(body, box)) > 0.25 and body[2] > 0.15 * box[2]


def kind_of(name: str) -> str:
    """Return the group of names that the detector confuses with this one."""
    return "animal" if name in ANIMALS else "vehicle" if name in VEHICLES else name


def _is_repetition(detection: Detection, other: Detection) -> bool:
    is_same_kind = kind_of(detection.name) == kind_of(other.name)
    inside, around = overlap(detection.box, other.box), overlap(other.box, detection.box)
    return is_same_kind and (min(inside, around) > 0.8 or (max(inside, around) > 0.85 and detection.score < 0.9))


def _compare(sighting: Sighting, other: Sighting) -> float:
    """Return how much two sightings resemble one thing, 0 to 1."""
    one, two = np.array(sighting.detection.box), np.array(other.detection.box)
    sizes = np.sqrt(one[2:].prod()) + 1e-6, np.sqrt(two[2:].prod()) + 1e-6
    distance = np.linalg.norm(one[:2] + one[2:] / 2 - two[:2] - two[2:] / 2) / (max(sizes) + 0.2)
    is_same_kind = kind_of(sighting.detection.name) == kind_of(other.detection.name)
    motion = 1 - abs(sighting.motion - other.motion) / 6  # little: dancers side by side move in turn
    # Limbs change the width of a box more than its height.
    width, height = (np.minimum(one[2:], two[2:]) + 1e-6) / (np.maximum(one[2:], two[2:]) + 1e-6)
    return float((1 if is_same_kind else 0.3) * width**0.25 * height**0.75 * motion / (1 + distance))


def _measure_motion(moving: Mask, box: Box) -> float:
    """Return how much more of a box moves than of the rest of the frame; a third of it counts as all."""
    inside = draw_box(box, moving.shape)
    return float(np.clip(3 * (coverage(moving, inside) - coverage(moving, ~inside)), 0, 1))


def _find_unknown(moving: Mask, detections: Sequence[Detection]) -> list[Detection]:
    """Return the largest region that moves on its own, unless it is a detected thing."""
    closed = cv2.morphologyEx(moving.view(np.uint8), cv2.MORPH_CLOSE, np.ones((5, 5), np.uint8))
    count, labels = cv2.connectedComponents(closed)
    if count < 2:
        return []
    region = labels == 1 + np.bincount(labels.ravel())[1:].argmax()
    known = (thing.box for thing in detections if thing.name not in _FURNITURE)
    if region.mean() < 0.002 or any(coverage(draw_box(box, region.shape), region) > 0.4 for box in known):
        return []
    # Leaves, water and parallax move in many places, and in ragged shapes.
    box = box_around(region)
    score = coverage(region, moving) * min(2 * coverage(region, draw_box(box, region.shape)), 1)
    return [Detection(box, {_UNKNOWN: _UNKNOWN_SCORE * score})] if score > 0.3 else []
