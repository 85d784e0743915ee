"""Things that people carry although the tracker gave them no holder, such as two bowls that it took for one object."""

from collections.abc import Collection

import cv2
import numpy as np

from isomer.masks import Mask
from isomer.media import LabelMap
from isomer.media.labels import extend_labels, resize_labels
from isomer.objects.geometry import contact, coverage, distance_to
from isomer.objects.tracked_object import TrackedObject
from isomer.objects.video_objects import VideoObjects

_SAMPLES = 12  # frames in which an object is examined
_MIN_CONTACT = 0.55  # fraction of a thing's outline that borders on people; a head behind a shoulder has up to half
_MIN_CARRIED = 0.8  # fraction of the examined frames with that contact; somebody who passes in front has fewer
_MAX_AREA = 0.5  # of a thing, as a fraction of that of the largest person
_MARGIN = 5  # pixels of a label map around a thing, and by which it may stand out beyond the hands


class CarriedThings:
    """The objects without a name that lie in front of people all the time.

    Args:
        objects: Objects of a video that the detector has searched for people, so that it has named a carried child.

    Attributes:
        ids: IDs of the things.
    """

    def __init__(self, objects: VideoObjects) -> None:
        self._objects = objects
        people = [obj for obj in objects.objects if obj.name == "person"]
        self._people = [person.id for person in people]
        max_area = _MAX_AREA * max((person.area for person in people), default=0)
        candidates = [obj for obj in objects.objects if not (obj.name or obj.holder) and obj.area < max_area]
        self.ids = [obj.id for obj in candidates if self._is_carried(obj)]

    def find_held(self, position: int, holders: Mask) -> Mask:
        """Return the part of the things that the people in a mask of any size hold, at the size of a frame's labels."""
        labels = self._objects.labels[position]
        holders = resize_labels(holders.view(np.uint8), labels.shape) > 0
        people = [person for person in self._people if coverage(holders, labels == person) > 0.5]
        is_near = distance_to(np.isin(labels, self.ids)) <= _MARGIN  # maps have soft edges
        is_nobody_else = np.isin(extend_labels(labels), [*self.ids, *people])
        return np.asarray(is_near & is_nobody_else & _draw_reach(labels, people))

    def _is_carried(self, obj: TrackedObject) -> bool:
        times = enumerate(self._objects.frame_times)
        visible = [position for position, time in times if any(a <= time.index <= b for a, b in obj.spans)]
        samples = (self._objects.labels[position] for position in visible[:: max(len(visible) // _SAMPLES, 1)])
        contacts = [contact(labels == obj.id, np.isin(labels, self._people)) for labels in samples]
        return bool(np.mean(np.array(contacts) >= _MIN_CONTACT) >= _MIN_CARRIED)


def _draw_reach(labels: LabelMap, people: Collection[int]) -> Mask:
    """Return the area between the head, the arms and the legs of each of some people."""
    hulls = np.zeros(labels.shape, np.uint8)
    for person in people:
        cv2.fillConvexPoly(hulls, cv2.convexHull(cv2.findNonZero((labels == person).view(np.uint8))), 1)
    return distance_to(hulls > 0) <= _MARGIN
