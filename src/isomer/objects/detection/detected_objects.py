"""The objects that the detector has found in the sampled frames of a shot, with the evidence for each."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from isomer.objects.geometry import Box, compare_boxes, overlap
from isomer.objects.rules import RULES
from isomer.runtime.networks.detector import Detection

ANIMALS = {"bird", "cat", "dog", "horse", "sheep", "cow", "elephant", "bear", "zebra", "giraffe", "teddy bear"}
VEHICLES = {"bicycle", "car", "motorcycle", "airplane", "bus", "train", "truck", "boat"}
LIVING = "person", "animal"
"""Kinds that a video is likely about even if they rest."""


class Sighting(NamedTuple):
    """An object in one frame."""

    position: int
    detection: Detection
    motion: float = 0.0  # 0 if it moves with the background, up to 1

    @property
    def weight(self) -> float:
        """Importance: certain, large, central, living and moving objects have most."""
        x, y, width, height = self.detection.box
        distance = np.hypot(x + width / 2 - 0.5, y + height / 2 - 0.5)
        prior = (
            1 if kind_of(self.detection.name) in LIVING else RULES.lifeless_weight
        ) + RULES.motion_weight * self.motion
        size = (width * height) ** 0.5 * np.exp(-4 * distance**2)
        return float(self.detection.score**2 * size * prior)


@dataclass(eq=False)
class DetectedObject:
    """An object in the sampled frames of a shot.

    Attributes:
        sightings: Its sightings in the order of their frames.
        is_doubted: Whether the detector has given it another name in another view.
    """

    sightings: list[Sighting]
    is_doubted: bool = False

    @property
    def name(self) -> str:
        """The name that is most probable over all sightings."""
        votes: Counter[str] = Counter()
        for sighting in self.sightings:
            votes.update(sighting.detection.names)
        return max(votes, key=votes.__getitem__)

    @property
    def weight(self) -> float:
        """Importance for the shot."""
        return sum(sighting.weight for sighting in self.sightings)

    @property
    def confidence(self) -> float:
        """Highest probability of its name's kind in any frame."""
        kind, votes = kind_of(self.name), (sighting.detection.names.items() for sighting in self.sightings)
        return max(sum(p for name, p in vote if kind_of(name) == kind) for vote in votes)

    @property
    def is_certain(self) -> bool:
        """Whether the detector is sure of its kind."""
        return self.confidence >= RULES.certainty and not self.is_doubted

    def pair_boxes(self, other: DetectedObject) -> list[tuple[Box, Box]]:
        """Return the boxes of both objects in the frames that show both."""
        boxes = {sighting.position: sighting.detection.box for sighting in other.sightings}
        return [(own.detection.box, boxes[own.position]) for own in self.sightings if own.position in boxes]


def link_sightings(frames: Sequence[Sequence[Sighting]]) -> list[DetectedObject]:
    """Return the objects that the sightings in successive sampled frames show, the most important first."""
    objects: list[DetectedObject] = []
    for number, sightings in enumerate(frames):
        recent = {sighting.position for frame in frames[max(number - 2, 0) : number] for sighting in frame}
        recent_objects = [obj for obj in objects if obj.sightings[-1].position in recent]
        new = list(sightings)
        while new and recent_objects:
            pairs = ((obj, sighting) for obj in recent_objects for sighting in new)
            obj, sighting = max(pairs, key=lambda pair: _compare(pair[0].sightings[-1], pair[1]))
            if _compare(obj.sightings[-1], sighting) < RULES.min_link:
                break
            obj.sightings.append(sighting)
            recent_objects.remove(obj)
            new.remove(sighting)
        objects += [DetectedObject([sighting]) for sighting in new]
    return sorted(objects, key=lambda obj: -obj.weight)


def remove_repetitions(detections: Sequence[Detection]) -> list[Detection]:
    """Return the detections of a frame, the most certain first, without those that repeat an earlier one."""
    kept: list[Detection] = []
    for detection in detections:
        if not any(_is_repetition(detection, earlier) for earlier in kept):
            kept.append(detection)
    return kept


def kind_of(name: str) -> str:
    """Return the group of names that the detector confuses with this one."""
    return "animal" if name in ANIMALS else "vehicle" if name in VEHICLES else name


def is_same_box(box: Box, other: Box) -> bool:
    """Whether two boxes show one object."""
    return compare_boxes(box, other) >= RULES.same_mask


def _is_repetition(detection: Detection, other: Detection) -> bool:
    is_inside = max(overlap(detection.box, other.box), overlap(other.box, detection.box)) > RULES.same_mask
    is_same = is_same_box(detection.box, other.box) or (is_inside and detection.score < RULES.proof)
    return is_same and kind_of(detection.name) == kind_of(other.name)


def _compare(sighting: Sighting, other: Sighting) -> float:
    """Return how much two sightings resemble one object, 0 to 1."""
    first, second = sighting.detection, other.detection
    # The detector confuses names, but another name in another place means another object.
    if first.name != second.name and overlap(first.box, second.box) < RULES.min_share:
        return 0
    one, two = np.array(first.box), np.array(second.box)
    sizes = np.sqrt(one[2:].prod()) + 1e-6, np.sqrt(two[2:].prod()) + 1e-6
    distance = np.linalg.norm(one[:2] + one[2:] / 2 - two[:2] - two[2:] / 2) / (max(sizes) + 0.2)
    likeness = np.sqrt(np.prod((np.minimum(one[2:], two[2:]) + 1e-6) / (np.maximum(one[2:], two[2:]) + 1e-6)))
    kind = 1 if kind_of(first.name) == kind_of(second.name) else 0.3
    return float(kind * likeness / (1 + distance))
