"""Track the objects of a whole video.

Which tracklets are the same object is decided after the last frame. So the labels of all frames are stored on the way,
at a small size. `Identities` recognizes the objects that return, also after a cut, as it does for the tracker.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby, islice
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.flow import Flow
from isomer.flow.backward import add_backward_flow
from isomer.masks import Mask
from isomer.media import Frame, LabelMap, SegmentedFrame
from isomer.objects.color_histogram import quantize_colors
from isomer.objects.geometry import box_around
from isomer.objects.identities import Arrival, Identities
from isomer.objects.likeness import load_describer
from isomer.objects.regions.frame_tracker import ObjectTracker
from isomer.objects.regions.tracklets import Tracklets
from isomer.objects.tracked_object import FrameTime, LazyMaps, TrackedObject, describe_object
from isomer.objects.video_objects import VideoObjects, label_shape
from isomer.options import VideoOptions
from isomer.runtime import Runtime
from isomer.system.spool import Spool

type ReadImage = Callable[[int], NDArray[np.uint8]]
"""Returns the RGB image of the frame at a position."""

_UNSEEN = Arrival(np.zeros((1, 1, 3), np.uint8), np.zeros((1, 1), bool))  # an object that is like no other


class _Extent(NamedTuple):
    """Where and when some tracklets are visible."""

    areas: dict[int, int]  # pixels by the position of each frame
    best: int  # position of the frame that shows them best


class VideoTracker:
    """Tracks the objects of a video, frame by frame; a context manager that deletes its temporary files."""

    def __init__(self, threshold: float = VideoOptions.threshold) -> None:
        self._threshold = threshold
        self._tracker = ObjectTracker()
        self._tracklets = Tracklets()
        self._labels = Spool(np.uint8)  # with the IDs of the tracker
        self._tracklet_ids = Spool(np.uint32)  # of every frame, by those IDs
        self._frame_times: list[FrameTime] = []

    def __enter__(self) -> VideoTracker:
        return self

    def __exit__(self, *error: Any) -> None:
        self._labels.__exit__(*error)
        self._tracklet_ids.__exit__(*error)

    def add(self, frame: Frame, probability: NDArray[np.float32], flow: Flow | None) -> None:
        """Track the objects into the next frame, by the flow to the one before; None at the start of a shot."""
        height, width = label_shape(frame)
        small = cv2.resize(probability, (width, height), interpolation=cv2.INTER_AREA)
        labels = self._tracker.step((small >= self._threshold).view(np.uint8), flow, frame.image)
        self._tracklets.add(labels, self._tracker.objects, quantize_colors(frame.image, (height, width)), flow is None)
        tracklets = np.zeros(256, np.uint32)  # by object ID
        for object_id, state in self._tracker.objects.items():
            tracklets[object_id] = state.tracklet
        self._labels.append(labels)
        self._tracklet_ids.append(tracklets)
        self._frame_times.append(FrameTime(frame.index, frame.time))

    def objects(self, read_image: ReadImage | None = None, runtime: Runtime = Runtime()) -> VideoObjects:
        """Return the objects of all frames so far. One that returns is recognized only if images can be read."""
        identities, appearances = Identities(load_describer(runtime)), self._tracklets.list_appearances()
        groups: dict[int, list[int]] = {}  # tracklets by the ID of their object
        for object_id, appearance in zip(self._identify(appearances, identities, read_image), appearances, strict=True):
            groups.setdefault(object_id, []).extend(appearance)
        object_ids = {tracklet: object_id for object_id, group in groups.items() for tracklet in group}

        def read_labels(position: int) -> LabelMap:
            table = [object_ids.get(tracklet, 0) for tracklet in self._tracklet_ids[position].tolist()]
            return np.array(table, np.uint8).take(self._labels[position])

        objects = [self._describe(object_id, groups[object_id]) for object_id in sorted(groups)]
        objects = [replace(obj, probably=identities.guesses.get(obj.id)) for obj in objects]
        return VideoObjects(objects, self._frame_times, LazyMaps(len(self._labels), read_labels))

    def _identify(
        self, appearances: Sequence[Sequence[int]], identities: Identities, read_image: ReadImage | None
    ) -> list[int]:
        """Return the ID of each appearance."""
        extents = list(map(self._measure, appearances))
        firsts, lasts = [min(extent.areas) for extent in extents], [max(extent.areas) for extent in extents]
        may_return = min(lasts, default=0) < max(firsts, default=0)

        def arrive(number: int) -> Arrival:
            if not may_return or read_image is None:
                return _UNSEEN
            best = extents[number].best
            return Arrival(read_image(best), self._draw(appearances[number], best))

        ids: list[int] = []
        for first, numbers in groupby(range(len(appearances)), key=firsts.__getitem__):
            present = [object_id for object_id, last in zip(ids, lasts, strict=False) if last >= first]
            ids += identities.recognize(list(map(arrive, numbers)), present)
        return ids

    def _measure(self, tracklets: Sequence[int]) -> _Extent:
        areas: dict[int, int] = {}
        touching: set[int] = set()
        for tracklet in map(self._tracklets.__getitem__, tracklets):
            for position, area, is_alone in zip(tracklet.frames, tracklet.areas, tracklet.alone, strict=True):
                areas[position] = areas.get(position, 0) + area
                if not is_alone:
                    touching.add(position)
        return _Extent(areas, max(areas, key=lambda position: (position not in touching, areas[position], -position)))

    def _draw(self, tracklets: Sequence[int], position: int) -> Mask:
        return np.isin(self._tracklet_ids[position][self._labels[position]], tracklets)

    def _describe(self, object_id: int, tracklets: Sequence[int]) -> TrackedObject:
        """Return the object that consists of these tracklets."""
        areas, best = self._measure(tracklets)
        mask = self._draw(tracklets, best)
        total = sum(areas.values()) / mask.size
        return describe_object(object_id, areas, total, self._frame_times, best, box_around(mask))


def track_objects(
    frames: Iterable[SegmentedFrame],
    threshold: float = VideoOptions.threshold,
    keep: Sequence[str | int] = (),
    drop: Sequence[str | int] = (),
) -> Iterator[SegmentedFrame]:
    """Yield the segmented frames of a video with `labels` and with the selected objects only.

    Args:
        frames: All frames of a video; they are read more than once, so those of a generator are held in memory.
        threshold: Minimum probability of an object, in (0, 1).
        keep: Objects to keep, all by default; see `VideoOptions.keep`. The frames of a `Segmenter` have
            bystanders only if it was called with an `object_threshold`.
        drop: Objects to remove.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """
    frames = list(frames) if isinstance(frames, Iterator) else frames
    with VideoTracker(threshold) as tracker:
        for frame, flow in add_backward_flow(frames):
            tracker.add(frame, frame.probability, flow)
        objects = tracker.objects(lambda position: next(islice(frames, position, None)).image)
        selected = objects.select(keep, drop)
        remaining = (
            frame.replace(probability=objects.remove_unselected(position, frame.probability, selected))
            for position, frame in enumerate(frames)
        )
        yield from objects.add_labels(remaining, threshold, selected)
