"""Objects of a video: their IDs, times and sizes."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from isomer.media.frame import find_runs
from isomer.media.labels import object_ids
from isomer.objects.geometry import Box, box_around
from isomer.options.object_names import CATEGORY_IDS


@dataclass(frozen=True)
class FrameTime:
    """Index of a frame in its video, and its time in seconds."""

    index: int
    time: float


class MapSequence(Protocol):
    """Maps of all frames of a video, uint8 [h, w] each, in memory or on disk."""

    def __len__(self) -> int: ...

    def __getitem__(self, position: int, /) -> NDArray[np.uint8]: ...

    def __iter__(self) -> Iterator[NDArray[np.uint8]]:
        return (self[position] for position in range(len(self)))


class LazyMaps(MapSequence):
    """Maps of the frames of a video, each read when it is accessed."""

    def __init__(self, count: int, read: Callable[[int], NDArray[np.uint8]]) -> None:
        self._count, self._read = count, read

    def __len__(self) -> int:
        return self._count

    def __getitem__(self, position: int, /) -> NDArray[np.uint8]:
        return self._read(position)


# Keys in files that are not the names of the fields.
_KEYS = {"id": "number", "best_frame": "clearest", "name": "category"}


@dataclass(frozen=True)
class TrackedObject:
    """An object of a video."""

    id: int  # object ID, from 1 in order of appearance; of objects that appear together the largest is first
    frames: int  # number of frames in which the object is visible
    start: float  # time at which the object appears, in seconds
    end: float  # time of the last frame in which the object is visible, in seconds
    spans: tuple[tuple[int, int], ...]  # indices of the first and the last frame of each period without a gap
    area: float  # mean area while the object is visible, as a fraction of the frame
    best_frame: int  # index of the frame in which the object is the largest, if possible apart from others
    # bounding box in the best frame as (x, y, width, height), fractions of the frame
    box: tuple[float, float, float, float]
    name: str | None = None  # such as "person", if the detector has found the object; see `isomer.options.object_names`
    holder: int | None = None  # ID of the object that holds, wears or rides it, if it is kept only for that
    probably: int | None = None  # ID of an earlier object that it is likely, but not surely, the same as

    @property
    def title(self) -> str:
        """Name and ID, such as "person 2"; the ID alone if it has no name."""
        return f"{self.name} {self.id}" if self.name else str(self.id)

    def to_dict(self) -> dict[str, Any]:
        """Return the object as in project files, server jobs and JSON summaries; the keys never change."""
        return {_KEYS.get(name, name): value for name, value in vars(self).items() if value is not None}

    @classmethod
    def from_dict(cls, content: Mapping[str, Any]) -> TrackedObject:
        """Create an object from the result of `to_dict`, also after a conversion to JSON and back."""
        if content["number"] not in range(1, 256):
            raise ValueError('"number" of an object must be 1 to 255')
        if (name := content.get("category")) is not None and name not in CATEGORY_IDS:
            raise ValueError('"category" of an object must be one that isomer models detr lists')
        others = {key: content.get(key) for key in ("holder", "probably")}
        if invalid := [key for key, other in others.items() if other is not None and other not in range(1, 256)]:
            raise ValueError(f'"{invalid[0]}" of an object must be 1 to 255')
        content = {**content, "category": name, **others}
        values = {field.name: content[_KEYS.get(field.name, field.name)] for field in fields(cls)}
        x, y, width, height = map(float, content["box"])
        spans = tuple((int(first), int(last)) for first, last in content["spans"])
        values.update(box=(x, y, width, height), spans=spans)
        return cls(**values)


def describe_object(
    object_id: int,
    positions: Collection[int],
    total_area: float,
    frame_times: Sequence[FrameTime],
    best_position: int,
    box: Box,
) -> TrackedObject:
    """Return an object that is visible at some positions; the box is that at the best one."""
    return TrackedObject(
        id=object_id,
        frames=len(positions),
        start=frame_times[min(positions)].time,
        end=frame_times[max(positions)].time,
        spans=tuple((frame_times[first].index, frame_times[last].index) for first, last in find_runs(positions)),
        area=total_area / len(positions),
        best_frame=frame_times[best_position].index,
        box=box,
    )


def objects_in(labels: MapSequence, frame_times: Sequence[FrameTime]) -> list[TrackedObject]:
    """Return the objects of label maps, uint8 [h, w] each, by ID."""
    areas: dict[int, dict[int, float]] = {}
    for position, frame_labels in enumerate(labels):
        for object_id in object_ids(frame_labels):
            areas.setdefault(object_id, {})[position] = float(np.mean(frame_labels == object_id))
    objects = []
    for object_id, by_position in sorted(areas.items()):
        best = max(by_position, key=lambda position: (by_position[position], -position))
        total = sum(by_position.values())
        box = box_around(labels[best] == object_id)
        objects.append(describe_object(object_id, by_position, total, frame_times, best, box))
    return objects


def add_object(object_id: int, frame: FrameTime) -> TrackedObject:
    """Return an object that a correction adds on a frame, before its masks are known."""
    span = frame.index, frame.index
    return TrackedObject(object_id, 1, frame.time, frame.time, (span,), 0.0, frame.index, (0.0, 0.0, 1.0, 1.0))
