"""The objects of a video with their label maps: select some, remove the others, label the frames."""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.flow.warp import resize_map
from isomer.media import Frame, LabelMap, SegmentedFrame
from isomer.media.labels import extend_labels, object_ids, replace_ids, resize_labels
from isomer.objects.geometry import cell_at
from isomer.objects.tracked_object import FrameTime, MapSequence, TrackedObject
from isomer.options.object_selector import FramePoint, FrameReference, ObjectName, list_names, parse_selector

_SHORT_SIDE = 256  # short side of label maps in pixels: that of the flow along which regions get their IDs
_MAX_DISTANCE = 3  # pixels of a label map within which a pixel without a label belongs to the nearest object
_EDGE_REACH = 24  # the same for the pixels of an output, whose outline the edge network may have moved that far
_MIN_PRESENCE = 0.25  # fraction of the frames of the longest object for which a central object must be visible
_MAX_DELAY = 0.5  # seconds, or fraction of a frame, that a time may be after the last frame
_TOLERANCE = 0.001  # seconds by which a time may be before its frame: many formats round to milliseconds
_FADE = (5, 5)  # width and height in pixels of the soft border of removed objects


class VideoObjects:
    """The objects of a video, with the label map of each frame, uint8 [h, w] of `label_shape`."""

    def __init__(self, objects: Sequence[TrackedObject], frame_times: Sequence[FrameTime], labels: MapSequence) -> None:
        self.objects, self.frame_times, self.labels = objects, frame_times, labels

    def select(self, keep: Sequence[str | int], drop: Sequence[str | int]) -> set[int] | None:
        """Return the IDs of the selected objects, or None if there is no selection; see `VideoOptions.keep`.

        An object goes with one that it probably is, and a thing with its holder, unless they are selected themselves.
        """
        if not keep and not drop:
            return None
        kept, dropped = self._find_all("keep", keep or ["all"]), self._find_all("drop", drop)
        named = self._find_all("keep", [value for value in keep if value != "all"]) - dropped
        dropped = self._add_things(self.add_alike(dropped) - named) - named
        return self._add_things(self.add_alike(kept)) - dropped

    def select_hidden(self, keep: Sequence[str | int], drop: Sequence[str | int]) -> tuple[set[int], set[int]]:
        """Return the IDs of the objects to hide, and those of the objects that `drop` exempts.

        Unlike `select`, it hides in doubt. A name takes the objects without one too, because the detector misses some.
        An object that only probably is an exempt one may be a stranger, and a person whom that holds is a child.
        """
        keep = keep or ["all"]
        names = list_names(keep)
        chosen = self._find_all("keep", [value for value in keep if value != "all" and not list_names([value])])
        chosen |= {obj.id for obj in self.objects if obj.name in names}
        others = {obj.id for obj in self.objects if "all" in keep or (names and not obj.name)}
        exempt = self._find_all("drop", drop)
        exempt |= {obj.id for obj in self.objects if obj.holder in exempt and obj.name != "person"} - chosen
        return self._add_things(self.add_alike(chosen | others)) - exempt, exempt

    def add_alike(self, ids: Collection[int]) -> set[int]:
        """Return some IDs with those of the objects that are probably the same."""
        first = {obj.id: obj.probably or obj.id for obj in self.objects}
        wanted = {first.get(object_id) for object_id in ids}
        return {*ids, *(object_id for object_id in first if first[object_id] in wanted)}

    def add_labels(
        self, frames: Iterable[SegmentedFrame], threshold: float, selected: Collection[int] | None = None
    ) -> Iterator[SegmentedFrame]:
        """Yield all frames of the video with their `labels`: those of the selected objects, by default of all.

        An object that probably is an earlier one gets that ID there.
        """
        names = {obj.id: obj.name for obj in self.objects if obj.name}
        guesses = {o.id: o.probably for o in self.objects if o.probably and (not selected or o.probably in selected)}
        for position, frame in enumerate(frames):
            labels = self.labels[position]
            if selected is not None:
                labels = np.where(np.isin(labels, list(selected)), labels, 0).astype(np.uint8)
            yield add_labels(frame, replace_ids(labels, guesses), threshold).replace(names=names)

    def common_name(self, selected: Collection[int]) -> str | None:
        """Return the name of some objects if all have the same, apart from the things that they hold."""
        names = {obj.name for obj in self.objects if obj.id in selected and obj.holder not in selected}
        return names.pop() if len(names) == 1 else None

    def remove_unselected(
        self, position: int, probability: NDArray[np.float32], selected: Collection[int] | None
    ) -> NDArray[np.float32]:
        """Return the probability map of a frame, float32 [h, w] of any size, without the objects that are not selected.

        Every pixel belongs to the nearest object.
        """
        if selected is None:
            return probability
        labels = self.labels[position]
        if not labels.any():
            return np.zeros_like(probability)
        is_selected = np.isin(extend_labels(labels), list(selected)).astype(np.float32)
        weight = cv2.blur(resize_map(is_selected, *probability.shape), _FADE)
        return np.asarray(probability * weight, np.float32)

    def find_object_at(self, position: int, x: float, y: float) -> int:
        """Return the ID of the object at or near a point, given as fractions of the frame; 0 if there is none."""
        labels = self.labels[position]
        if not labels.any():
            return 0
        cell = cell_at((x, y), labels.shape)
        return int(extend_labels(labels)[cell]) if _distance_to_objects(labels)[cell] <= 2 * _MAX_DISTANCE else 0

    def _add_things(self, ids: set[int]) -> set[int]:
        return ids | {obj.id for obj in self.objects if obj.holder in ids}

    def _find_all(self, argument: str, values: Sequence[str | int]) -> set[int]:
        return set().union(*(self._find(argument, str(value)) for value in values))

    def _find(self, argument: str, text: str) -> set[int]:
        """Return the IDs of the objects that one value of `keep` or `drop` selects."""
        selector = parse_selector(text)
        if isinstance(selector, FramePoint):
            return {self.find_at_point(argument, text, selector)}
        if isinstance(selector, ObjectName):
            return self._find_by_name(argument, text, selector.name)
        if isinstance(selector, int):
            if selector not in (obj.id for obj in self.objects):
                raise ArgumentError(argument, text, f"no such object; {_describe_ids(len(self.objects))}")
            return {selector}
        if selector == "all" or not self.objects:
            return {obj.id for obj in self.objects}
        if selector == "largest":
            return {max(self.objects, key=lambda obj: obj.area * obj.frames).id}
        if selector == "longest":
            return {max(self.objects, key=lambda obj: obj.frames).id}
        return {self._find_central()}

    def _find_by_name(self, argument: str, text: str, name: str) -> set[int]:
        """Return the IDs of the objects of a name; a video may well lack one that is to be dropped."""
        names = sorted({obj.name for obj in self.objects if obj.name})
        if name not in names and argument == "keep":
            remedy = (
                f"use {', '.join(names)} or a point" if names else "use a point, or list them: isomer objects --names"
            )
            raise ArgumentError(argument, text, f"no {name} among the objects; {remedy}")
        return {obj.id for obj in self.objects if obj.name == name}

    def find_at_point(self, argument: str, text: str, point: FramePoint) -> int:
        """Return the ID of the object at the point of an argument; ArgumentError if there is none."""
        try:
            position, point = position_of(self.frame_times, point.time), point.in_fractions(None)
        except ValueError as error:
            raise ArgumentError(argument, text, str(error)) from None
        object_id = self.find_object_at(position, point.x, point.y)
        if not object_id:
            frame = self.frame_times[position]
            problem = f"no object at this point of frame {frame.index} ({frame.time:.2f} s)"
            raise ArgumentError(argument, text, f"{problem}; isomer objects lists them")
        return object_id

    def _is_held(self, thing: TrackedObject) -> bool:
        return any(obj.id == thing.holder != thing.id for obj in self.objects)

    def _find_central(self) -> int:
        """Return the ID of the object that is nearest to the center of the frame, of those visible for long enough."""
        distances: dict[int, list[float]] = {obj.id: [] for obj in self.objects if not self._is_held(obj)}
        for labels in self.labels:
            height, width = labels.shape
            for object_id in distances.keys() & object_ids(labels):
                y, x = (np.mean(coordinates) for coordinates in np.nonzero(labels == object_id))
                distances[object_id].append(float(np.hypot(x / width - 0.5, y / height - 0.5)))
        longest = max(map(len, distances.values()))
        means = {
            object_id: float(np.mean(values))
            for object_id, values in distances.items()
            if len(values) >= _MIN_PRESENCE * longest
        }
        return min(means, key=means.__getitem__)


def position_of(frame_times: Sequence[FrameTime], time: FrameReference) -> int:
    """Return the position of the frame that is shown at a time, or that is nearest to an index."""
    first, last = frame_times[0], frame_times[-1]
    if last.time > first.time:
        time = time.resolve((last.index - first.index) / (last.time - first.time))
    # 0 is the first frame also on the clock of an excerpt's outputs; a start time may lie just before that frame.
    if 0 < time.value < (first.index if time.is_index else first.time - 0.05):
        raise ValueError(
            f"before the first frame, {first.index}, at {first.time:.2f} s; times count from the video's start"
        )
    values = [frame.index if time.is_index else frame.time for frame in frame_times]
    if time.value > values[-1] + _MAX_DELAY:
        hint = "; frames count from 0" * time.is_index
        raise ValueError(f"after the last frame, {last.index}, at {last.time:.2f} s{hint}")
    if time.value < values[0] - (values[-1] - values[0]) / max(len(values) - 1, 1) / 2:
        raise ValueError(f"before the first frame, {first.index}, at {first.time:.2f} s; count from the video's start")
    if time.is_index:
        return min(range(len(values)), key=lambda position: abs(values[position] - time.value))
    return max(bisect_right(values, time.value + _TOLERANCE) - 1, 0)


def label_shape(frame: Frame) -> tuple[int, int]:
    """Return the (height, width) of the label maps on which the objects of a frame get their IDs."""
    width, height = frame.size
    scale = min(_SHORT_SIDE / min(height, width), 1)
    return max(1, round(height * scale)), max(1, round(width * scale))


def add_labels(frame: SegmentedFrame, labels: LabelMap, threshold: float) -> SegmentedFrame:
    """Return a frame whose mask at a threshold has the IDs of a smaller label map."""
    return frame.replace(labels=upsample_labels(labels, frame.mask(threshold), _EDGE_REACH))


def upsample_labels(labels: LabelMap, mask: NDArray[np.bool_], reach: int = _MAX_DISTANCE) -> LabelMap:
    """Return the labels of a mask [H, W] from a smaller label map [h, w]: at each pixel the object there or nearby."""
    if not labels.any():
        return np.zeros(mask.shape, np.uint8)
    extended = np.where(_distance_to_objects(labels) <= reach, extend_labels(labels), 0).astype(np.uint8)
    return np.where(mask, resize_labels(extended, mask.shape), 0).astype(np.uint8)


def _distance_to_objects(labels: LabelMap) -> NDArray[np.float32]:
    """Return the distance of each pixel to the nearest object, in pixels, float32 [h, w]."""
    return np.asarray(cv2.distanceTransform((labels == 0).view(np.uint8), cv2.DIST_L2, 5), np.float32)


def _describe_ids(count: int) -> str:
    if not count:
        return "the video has none"
    return "use 1" if count == 1 else f"use 1 to {count}"
