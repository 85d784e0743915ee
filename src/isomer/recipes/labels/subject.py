"""Which of the things in a picture are its subject: the main object with all that it holds, wears, plays or rides."""

from collections.abc import Sequence
from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.synthetic.scene import Image
from isomer.masks import Mask, Probability, to_probability
from isomer.objects.detection.detected_objects import ANIMALS, VEHICLES
from isomer.objects.geometry import box_around, contact, coverage, draw_box
from isomer.runtime.networks.dinov2 import Dinov2
from isomer.weights import NETWORKS

UNKNOWN = "unknown"
"""Name of a salient thing that the detector has no name for."""
CLASSES = {"near": {"person"}, "person": {"person"}, "animal": ANIMALS, "vehicle": VEHICLES}
"""The detector's names for the main object, by the kind of a file."""
_FURNITURE = {"dining table", "bed", "couch", "chair", "bench", "sink", "tv", "oven", "refrigerator", "potted plant"}
_PORTABLE = {
    *("backpack", "umbrella", "handbag", "suitcase", "frisbee", "sports ball", "kite", "baseball bat"),
    *("baseball glove", "tennis racket", "bottle", "wine glass", "cup", "fork", "knife", "spoon", "banana", "apple"),
    *("sandwich", "orange", "hot dog", "donut", "remote", "cell phone", "book", "scissors", "hair drier", "toothbrush"),
}
_MOUNTS = {"bicycle", "motorcycle", "horse", "cow", "elephant", "skateboard", "surfboard", "snowboard", "skis"}
_MAX_MAIN, _MAX_COMPANIONS = 5, 8  # things in a picture


class DetectedThing(NamedTuple):
    """A thing in a frame."""

    name: str
    score: float
    area: Mask  # the pixels of its box

    @property
    def weight(self) -> float:
        """Importance of the thing: certain, large and central ones have most."""
        x, y, width, height = box_around(self.area)
        distance = np.hypot(x + width / 2 - 0.5, y + height / 2 - 0.5)
        return float(self.score**2 * width * height * np.exp(-4 * distance**2))


def select_main_things(kind: str, detections: Sequence[DetectedThing]) -> list[DetectedThing]:
    """Return the important things of a kind, the most important first."""
    candidates = [thing for thing in detections if thing.name in CLASSES.get(kind, ())]
    excluded = _FURNITURE | ({"person"} if kind == "thing" else set())
    candidates = candidates or [thing for thing in detections if thing.name not in excluded]
    selected: list[DetectedThing] = []
    for thing in sorted(candidates, key=lambda thing: -thing.weight):
        is_important = not selected or thing.weight >= 0.3 * selected[0].weight
        if is_important and all(coverage(other.area, thing.area) < 0.8 for other in selected):
            selected.append(thing)
    return selected[:_MAX_MAIN]


def find_things(kind: str, detections: Sequence[DetectedThing], salient: Mask) -> list[DetectedThing]:
    """Return the main things. For a kind that DETR has no names for, they must be where the salient pixels are."""
    things = select_main_things(kind, detections)
    if kind in CLASSES:
        return things
    if things and coverage(np.any([thing.area for thing in things], 0), salient) > 0.6:
        return things
    count, regions, statistics, _ = cv2.connectedComponentsWithStats(salient.astype(np.uint8))
    if count < 2:
        return []
    largest = regions == 1 + np.argmax(statistics[1:, cv2.CC_STAT_AREA])
    return [DetectedThing(UNKNOWN, 1.0, draw_box(box_around(largest), salient.shape))]


def find_companions(main: Sequence[DetectedThing], detections: Sequence[DetectedThing]) -> list[DetectedThing]:
    """Return the things that may belong to the main ones, judging by their boxes; `belongs` decides by their masks."""
    people = [thing for thing in main if thing.name == "person"]
    mounts = [thing for thing in main if thing.name in _MOUNTS]

    def is_near(thing: DetectedThing) -> bool:
        if thing.name == "person":
            return any(coverage(mount.area, thing.area) > 0.3 for mount in mounts)
        is_large = thing.name in _FURNITURE | (VEHICLES - _MOUNTS)
        return not is_large and any((person.area & thing.area).any() for person in people)

    others = [thing for thing in detections if thing.score > 0.7 and all(thing is not each for each in main)]
    return sorted(filter(is_near, others), key=lambda thing: -thing.weight)[:_MAX_COMPANIONS]


def belongs(name: str, mask: Mask, subject: Mask) -> bool:
    """Whether a thing is held or ridden by the subject, or lies in front of it: enough of its outline borders on it."""
    needed = 0.04 if name in _PORTABLE | _MOUNTS else 0.15 if name == "person" else 0.3
    return contact(mask & ~subject, subject) > needed if (mask & ~subject).any() else False


def measure_salience(dinov2: Dinov2, image: Image) -> Probability:
    """Return the probability that each patch shows an object in the foreground, of whatever kind, [h, w]."""
    path = NETWORKS["dinov2"].locate(".npy")
    assert path
    weights = np.load(path)
    return to_probability(dinov2(image) @ weights[:-1] + weights[-1])
