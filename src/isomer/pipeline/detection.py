"""Segment a video with the detector and the tracker, without the main network: for names, and for commercial use."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, ArgumentWarning
from isomer.flow.shot import KEY_INTERVAL
from isomer.masks import Window
from isomer.media import Frame
from isomer.media.frame import seek_frames
from isomer.media.labels import resize_labels
from isomer.networks.detector import load_detector
from isomer.object_names import find_name
from isomer.object_selector import list_names
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects, tracking_size
from isomer.options import SegmenterOptions, VideoOptions, parse_crop
from isomer.results import Results
from isomer.runtime import Runtime
from isomer.segment.cropping import crop_frames
from isomer.segment.frames import validate_frames
from isomer.spool import Spool
from isomer.tracking.session import Session
from isomer.tracking.thing_proposer import is_tracked, propose_thing
from isomer.tracking.things import (
    Detect,
    Thing,
    detect_in_frame,
    is_part,
    link_sightings,
    sample_positions,
    select_bystanders,
    select_main,
)

_MAIN_NETWORK_OPTIONS = ("model", "size", "flow", "max_step", "views", "smoothing", "passes", "batch")
_MAX_NAMED = 12  # things of a shot that are tracked for a name in `keep`
_MAX_ID = 255
_DETECTING = 0.15  # fraction of the time, roughly


def detect_to_results(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    on_frame: Callable[[Frame], object] = lambda frame: None,
    on_progress: Callable[[float], object] = lambda fraction: None,
    *,
    only_selected: bool = False,
) -> None:
    """Find the things of each shot, track them, and store them as objects with names.

    The main things get the first IDs, then bystanders, then what only `keep` or `drop` names.

    Args:
        frames: Frames of the video; they are read many times, so they should be able to seek.
        results: Empty results, which receive the maps, the objects and the cuts.
        options: Options of the segmentation.
        on_frame: Called at the end with each frame, as soon as its maps are the last ones of `results`.
        on_progress: Called with the fraction of the work that is done.
        only_selected: Whether to save the time for objects that outputs with these options do not show.

    Raises:
        InputError: The detector cannot be downloaded, or finds nothing of a name in `keep`.
    """
    _warn_unused(options)
    runtime, preset = Runtime.from_options(options), options.preset_values
    detect = load_detector(runtime)
    window = None if options.crop is None else parse_crop(str(options.crop))
    parts = _Parts(frames, window)
    key_interval = preset.key_interval if options.key_interval or options.quality == "best" else KEY_INTERVAL
    with (
        Session(parts, detail=preset.detail, key_interval=key_interval, runtime=runtime) as session,
        Spool(np.uint8) as main_maps,
        Spool(np.uint8) as labels,
    ):
        tracked = session.results
        shots = list(_detect_things(session, detect, lambda fraction: on_progress(_DETECTING * fraction)))
        main, bystanders, named = _choose_things(shots, options, only_selected)
        things = [*main, *bystanders, *named]
        objects = _Objects(session, things, lambda fraction: on_progress(_DETECTING + (1 - _DETECTING) * fraction))
        objects.track(main)
        for values in tracked.maps if things != main else ():
            main_maps.append(values)
        objects.track_behind(bystanders)
        objects.track(named)

        for position, frame in enumerate(frames):
            values, main_values = tracked.maps[position], main_maps[position] if things != main else None
            main_values = None if main_values is None else _restore(main_values, window, frame)
            results.append(FrameTime(frame.index, frame.time), _restore(values, window, frame), main_values)
            labels.append(resize_labels(_restore(tracked.labels[position], window, frame), tracking_size(frame)))
            on_frame(frame)
        found = [replace(obj, name=objects.names[obj.id] or None) for obj in objects_in(labels, results.frame_times)]
        results.set_objects(VideoObjects(found, results.frame_times, labels), tracked.cuts)


def _detect_things(session: Session, detect: Detect, on_progress: Callable[[float], object]) -> Iterator[list[Thing]]:
    """Yield the things of each shot."""
    for positions in session.results.shots:
        sightings = []
        for position in sample_positions(positions):
            sightings.append(detect_in_frame(session.tracker_at(position).shot, position, detect))
            on_progress(position / len(session.results))
        yield link_sightings(sightings)


def _choose_things(
    shots: Sequence[Sequence[Thing]], options: VideoOptions, only_selected: bool
) -> tuple[list[Thing], list[Thing], list[Thing]]:
    """Return the things to track: the main ones of all shots, bystanders, and those that only a name asks for."""
    known = list(dict.fromkeys(thing.name for things in shots for thing in things if thing.name))
    for text in options.keep:
        if (name := find_name(str(text))) and name not in known:
            remedy = f"use {', '.join(known[:5])} or a point" if known else "use a point"
            raise ArgumentError("keep", text, f"no {name} found; {remedy}")
    keeps_only_names = bool(options.keep) and all(find_name(str(text)) for text in options.keep)
    shows_ids = options.objects or options.names or not all(find_name(str(text)) for text in options.drop)
    main: list[Thing] = []
    bystanders: list[Thing] = []
    named: list[Thing] = []
    for things in shots:
        if not (only_selected and keeps_only_names and not shows_ids):
            main += (selected := select_main(things))
            bystanders += select_bystanders(things, selected) if options.needs_tracking or not only_selected else []
        named += _select_named(things, list_names(options.keep))
        dropped = (thing for thing in things if thing.is_certain and thing.name in list_names(options.drop))
        named += [thing for thing in dropped if any(is_part(thing, whole) for whole in (*main, *named))]
    return main, bystanders, [thing for thing in named if thing not in main and thing not in bystanders]


def _select_named(things: Sequence[Thing], names: set[str]) -> list[Thing]:
    """Return the things with some names: the certain ones of each name or, if there is none, the most important."""
    selected = []
    for name in sorted(names):
        candidates = [thing for thing in things if thing.name == name]
        certain = [thing for thing in candidates if thing.is_certain] or candidates[:1]
        if len(certain) > _MAX_NAMED:
            problem = f"a shot has more than {_MAX_NAMED} of {name}; only the most prominent are kept"
            warnings.warn(ArgumentWarning("keep", problem), stacklevel=2)
        selected += certain[:_MAX_NAMED]
    return selected


class _Objects:
    """Tracks things, and gives them IDs."""

    def __init__(self, session: Session, things: Sequence[Thing], on_progress: Callable[[float], object]) -> None:
        self.names: dict[int, str] = {}  # by ID; empty for a thing without one
        self._session, self._on_progress = session, on_progress
        self._total, self._done = sum(len(self._shot_of(thing)) for thing in things), 0  # in frames
        self._last_shots: dict[int, range] = {}  # by ID

    def track(self, things: Sequence[Thing]) -> None:
        for thing in things:
            if not is_tracked(thing, self._session.results, self.names) and (object_id := self._choose_id(thing)):
                self._track(thing, object_id)
            self._done += len(self._shot_of(thing))

    def track_behind(self, things: Sequence[Thing]) -> None:
        """Track things that take no pixels from the objects so far: the box of a lap has the cat on it too."""
        if not things:
            return
        results = self._session.results
        with results.copy() as before:
            self.track(things)
            for position, (values, labels) in enumerate(zip(results.maps, results.labels, strict=True)):
                values = np.maximum(values, resize_labels(before.maps[position], values.shape))
                results.write(position, values, np.where(front := before.labels[position], front, labels))

    def _track(self, thing: Thing, object_id: int) -> None:
        shot, count = self._shot_of(thing), 0
        for prompts in propose_thing(self._session.tracker_at(shot[0]), thing, object_id):
            for count, _ in enumerate(self._session.track_proposal(prompts), 1):
                self._on_progress((self._done + count) / self._total)
            if count:
                self.names[object_id], self._last_shots[object_id] = thing.name, shot
                return

    def _choose_id(self, thing: Thing) -> int:
        """Return the next ID or, after the last, one of that name which only earlier shots have; 0 if there is none."""
        if len(self.names) < _MAX_ID:
            return len(self.names) + 1
        earlier = (n for n, shot in self._last_shots.items() if shot.stop <= self._shot_of(thing).start)
        if not (object_id := next((n for n in earlier if self.names[n] == thing.name), 0)):
            warnings.warn(
                f"more than {_MAX_ID} objects, so some are left out; choose a part (start, end)", stacklevel=2
            )
        return object_id

    def _shot_of(self, thing: Thing) -> range:
        return self._session.results.shot_at(thing.sightings[0].position)


class _Parts:
    """The checked frames of a video, or a part of each; they seek if the source can."""

    def __init__(self, frames: Iterable[Frame], window: Window | None) -> None:
        self._frames, self._window = frames, window

    def __iter__(self) -> Iterator[Frame]:
        return self._crop(validate_frames(self._frames))

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        return self._crop(seek_frames(self._frames, index, time))

    def _crop(self, frames: Iterator[Frame]) -> Iterator[Frame]:
        return frames if self._window is None else crop_frames(frames, self._window)


def _restore(values: NDArray[np.uint8], window: Window | None, frame: Frame) -> NDArray[np.uint8]:
    """Return the map or the labels of a whole frame from those of its part."""
    if window is None:
        return values
    whole = np.zeros(frame.image.shape[:2], np.uint8)
    whole[window] = resize_labels(values, whole[window].shape)
    return whole


def _warn_unused(options: VideoOptions) -> None:
    defaults = VideoOptions(quality=options.quality, commercial=options.commercial).as_dict(SegmenterOptions)
    for name, value in options.as_dict(SegmenterOptions).items():
        if name in _MAIN_NETWORK_OPTIONS and value != defaults[name]:
            warnings.warn(ArgumentWarning(name, "has no effect, because the detector finds the objects"), stacklevel=3)
