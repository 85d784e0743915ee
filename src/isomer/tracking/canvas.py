"""The chosen things of a video, drawn by the tracker over what the stream has found."""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from contextlib import ExitStack
from functools import cache, partial
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, Probability
from isomer.media import LabelMap
from isomer.media.labels import MAX_ID, object_ids, resize_labels
from isomer.objects.tracked_object import LazyMaps
from isomer.objects.video_objects import VideoObjects
from isomer.results import Results
from isomer.spool import probability_to_uint8
from isomer.tracking.choice import Choice, Role
from isomer.tracking.drawing import draw_tracked
from isomer.tracking.geometry import box_around, subtract
from isomer.tracking.layers import Layers, keep_part, select_certain, select_large
from isomer.tracking.proposers import propose_thing
from isomer.tracking.rules import RULES
from isomer.tracking.sources import find_main_ids
from isomer.tracking.things import Thing, is_same_box, kind_of
from isomer.tracking.tracker import Tracker


class DrawnFrame(NamedTuple):
    """The map of all objects times 255, that of the main ones, and their labels; uint8 [h, w] each."""

    values: NDArray[np.uint8]
    main_values: NDArray[np.uint8]
    labels: LabelMap


class Canvas(ExitStack):
    """Tracks choices, and merges them with the stream's results; a context manager.

    Args:
        streamed: Results of the stream, or empty ones with the cuts; they stay as they are.

    Attributes:
        streamed: The same results.
        objects: The choice of each ID, in the order in which they were drawn.
    """

    def __init__(self, streamed: Results) -> None:
        super().__init__()
        self.objects: dict[int, Choice] = {}
        self.streamed = streamed
        self._free_ids: list[int] = sorted({*range(1, MAX_ID + 1)} - {obj.id for obj in streamed.objects.objects})
        self._layers: dict[Role, Results] = {}  # apart, because the box of a lap has the cat on it too
        self._find_main_ids = cache(partial(find_main_ids, streamed))
        self._redrawn: dict[range, set[int]] = {}  # by shot: the stream's IDs that a tracked thing stands for

    def draw(self, tracker: Tracker, choice: Choice) -> Iterator[int]:
        """Draw a choice in the tracker's shot; yield the position of each frame."""
        thing, shot = choice.thing, tracker.shot
        if self._is_drawn(thing) or not (object_id := thing.object_id or self._take_id(choice, shot.positions)):
            return
        self.objects.setdefault(object_id, choice)
        if not choice.is_tracked:
            return
        results, stop = self._open_layer(choice.role), choice.before or shot.positions.stop
        absent = {position for position in shot.positions if not choice.after < position < stop}

        for prompts in propose_thing(tracker, thing, object_id):
            frames, position = tracker.track(prompts, lambda n: np.zeros(shot.map_shape(n), bool)), None
            for position in draw_tracked(shot, results, prompts[0], frames, fixed=absent):
                yield position
            if position is not None:
                self._redrawn.setdefault(shot.positions, set()).add(object_id)
                return

    def merge(self, position: int) -> DrawnFrame:
        """Return a frame with the tracked things in front of what remains of the stream's objects."""
        streamed = self.streamed
        redrawn = self._redrawn.get(streamed.shot_at(position))
        if not redrawn:
            return DrawnFrame(streamed.maps[position], streamed.main_maps[position], streamed.labels[position])
        shape = max((results.maps[position].shape for results in (streamed, *self._layers.values())), key=np.prod)
        layers = {role: Layers(results, position, shape) for role, results in self._layers.items()}
        drawn = np.any([layer.mask for layer in layers.values()], 0)
        stream = Layers(streamed, position, shape)
        kept = stream.mask_of(*self.objects.keys() - redrawn)
        is_main = resize_labels(streamed.main_maps[position], shape) >= 255 * streamed.threshold
        is_main &= stream.mask_of(*self._find_main_ids(streamed.shot_at(position)))
        stays = subtract(kept | (stream.mask & ~is_main), drawn)
        stays |= _select_rest(stream.probability, stream.mask & is_main & ~kept, drawn)
        total, main = (keep_part(stream.probability, stream.mask, part) for part in (stays, stays & is_main))
        ids = stream.owners * stays
        for role in Role.BYSTANDER, Role.MAIN, Role.NAMED:  # from back to front
            if layer := layers.get(role):
                total, ids = np.maximum(total, layer.probability), np.where(layer.mask, layer.owners, ids)
                main = np.maximum(main, layer.probability) if role is Role.MAIN else main
        labels = resize_labels(ids.astype(np.uint8), streamed.labels[position].shape)
        return DrawnFrame(probability_to_uint8(total), probability_to_uint8(main), labels)

    def _open_layer(self, role: Role) -> Results:
        if role not in self._layers:
            streamed = self.streamed
            results = self._layers[role] = self.enter_context(Results(threshold=streamed.threshold))
            empty = np.zeros_like(streamed.labels[0])
            for frame_time in streamed.frame_times:
                results.append(frame_time, empty)
            results.set_objects(VideoObjects([], results.frame_times, LazyMaps(len(results), lambda _: empty)), [])
        return self._layers[role]

    def _is_drawn(self, thing: Thing) -> bool:
        """Whether an object is this thing, whose sightings were not linked with the object's."""
        names = {n: choice.thing.name for n, choice in self.objects.items()}
        ids = {n for n, name in names.items() if kind_of(name) == kind_of(thing.name) or not name or not thing.name}
        shown = [
            any(
                is_same_box(box_around(labels == object_id), sighting.detection.box)
                for labels in (results.labels[sighting.position] for results in self._layers.values())
                for object_id in ids.intersection(object_ids(labels))
            )
            for sighting in thing.sightings
        ]
        return bool(np.mean(shown) > 0.5)

    def _take_id(self, choice: Choice, shot: range) -> int:
        """Return a free ID or, after the last, one of that name which only earlier shots have; 0 if there is none."""
        if self._free_ids:
            return self._free_ids.pop(0)
        taken = self._redrawn.get(shot, ())
        same = (n for n, other in self.objects.items() if other.thing.name == choice.thing.name and n not in taken)
        if not (object_id := next(same, 0)):
            warnings.warn(f"more than {MAX_ID} objects, so some are left out; choose a part (start, end)", stacklevel=2)
        return object_id


def _select_rest(probability: Probability, mask: Mask, drawn: Mask) -> Mask:
    """Return what stays of the stream's main mask beside the tracked things: of two who touch, one may be tracked."""
    return select_large(select_certain(subtract(mask, drawn), probability), drawn, RULES.bystander)
