"""Draw the spokes of wheels into the tracker's maps, and take the road between them out.

Whiskers and petals run from a hub too, so a wheel has to be in the detector's box of a bicycle or a motorcycle. Most
videos have none, so only a few frames are searched until one of them has a wheel, and only then is the detector asked.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, compress, repeat

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask
from isomer.networks.detector import Detect
from isomer.objects.spokes import Wheel, find_wheels, open_wheel
from isomer.stream.frame_maps import FrameMaps, split_into_parts
from isomer.system.timing import timed

_VEHICLES = "bicycle", "motorcycle"
_PROBE_INTERVAL = 16  # frames between two that are always searched; a find counts for as many on each side
_PROBE_TRIES = 4  # frames that may show the wheel again, after a probe that has found one
_WITNESSES, _MIN_WITNESSES = 5, 4  # frames on each side that are asked about a wheel, and those that have to show it
_DELAY = _PROBE_INTERVAL + _WITNESSES  # later frames on which a frame's wheels depend


def add_spokes(frames: Iterable[FrameMaps], detect: Detect, first: int = 0) -> Iterator[FrameMaps]:
    """Yield the maps of a video with open wheels; see `split_into_parts` for the frames on which they depend."""
    for part, start in split_into_parts(frames, first):
        search = _WheelSearch(detect)
        for position, maps in enumerate(chain(part, repeat(None, _DELAY)), start):
            with timed("ropes"):
                if maps:
                    search.add(position, maps)
                finished = search.finish(position - _DELAY)
            if finished:
                yield finished


class _WheelSearch:
    """The frames that wait, and the wheels in those that have been searched."""

    def __init__(self, detect: Detect) -> None:
        self._detect = detect
        self._waiting: dict[int, FrameMaps] = {}
        self._wheels: dict[int, list[Wheel]] = {}
        self._boxes: dict[int, NDArray[np.float64]] = {}  # by probe: x, y, width and height in the map, [n, 4]

    def add(self, position: int, maps: FrameMaps) -> None:
        self._waiting[position] = maps
        if position % _PROBE_INTERVAL:
            return
        tries = _PROBE_TRIES if position - _PROBE_INTERVAL in self._boxes else 1
        if wheels := next(filter(None, map(self._search, range(position, position - tries, -1))), None):
            boxes = [thing.box for thing in self._detect(maps.frame.image) if thing.name in _VEHICLES]
            in_map = np.reshape(boxes, (-1, 4)) * np.tile(maps.main_values.shape[::-1], 2)
            if any(_is_in_box(wheel, in_map) for wheel in wheels):
                self._boxes[position] = in_map

    def finish(self, position: int) -> FrameMaps | None:
        """Return a frame with its open wheels, and forget it; None if it does not wait."""
        if position not in self._waiting:
            return None
        found = {step: self._list_wheels(position + step) for step in range(-_WITNESSES, _WITNESSES + 1)}
        self._wheels.pop(position - _WITNESSES, None)
        self._boxes.pop(position - _DELAY, None)
        maps = self._waiting.pop(position)
        for wheel in _confirm(found):
            maps = _draw(maps, wheel)
        return maps

    def _list_wheels(self, position: int) -> list[Wheel]:
        near = [boxes for probe, boxes in self._boxes.items() if abs(probe - position) < _PROBE_INTERVAL]
        return [wheel for wheel in self._search(position) if _is_in_box(wheel, np.vstack(near))] if near else []

    def _search(self, position: int) -> list[Wheel]:
        if position not in self._wheels and position in self._waiting:
            self._wheels[position] = find_wheels(*_read(self._waiting[position]))
        return self._wheels.get(position, [])


def _is_in_box(wheel: Wheel, boxes: NDArray[np.float64]) -> bool:
    """Whether a wheel belongs to one of some vehicles, which may have moved by its radius."""
    sides = boxes[:, 2:]
    is_inside = (np.abs(boxes[:, :2] + sides / 2 - wheel.hub) < sides / 2 + wheel.radius).all(1)
    return bool((is_inside & (2 * wheel.radius < sides.max(1))).any())


def _confirm(found: Mapping[int, Sequence[Wheel]]) -> Iterator[Wheel]:
    """Yield the wheels of a frame, given those found in it and around it by their distance in frames.

    Each is a mean of several finds, so that it does not jitter, and no frame in between leaves it filled.
    """
    rest = [(step, wheel) for step in sorted(found, key=abs) for wheel in found[step]]
    while rest:
        nearest = rest[0][1]
        is_same = [np.hypot(*(wheel.hub - nearest.hub)) < nearest.radius for _, wheel in rest]
        steps, wheels = zip(*compress(rest, is_same), strict=True)
        rest = [item for item, same in zip(rest, is_same, strict=True) if not same]
        if len(set(steps)) >= _MIN_WITNESSES:
            hub = np.polyfit(steps, [wheel.hub for wheel in wheels], 1)[1]
            yield Wheel(hub.astype(np.float32), np.mean([wheel.form for wheel in wheels], 0))


def _read(maps: FrameMaps) -> tuple[NDArray[np.uint8], Mask]:
    return maps.frame.decoded.resize(maps.main_values.shape[::-1]), maps.main_values > 127


def _draw(maps: FrameMaps, wheel: Wheel) -> FrameMaps:
    spokes, road = open_wheel(*_read(maps), wheel)
    return maps._replace(values=maps.values * ~road, main_values=maps.main_values * ~road).add(spokes * np.uint8(255))
