"""Segment a video into its results: the command, Python, a batch and the server all do it here."""

from __future__ import annotations

import warnings
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from dataclasses import replace

import numpy as np

from isomer.editing.session import Session
from isomer.errors import ArgumentWarning
from isomer.flow import Flow
from isomer.flow.backward import add_backward_flow
from isomer.masks import probability_from_uint8
from isomer.media import Frame
from isomer.networks.detector import load_detector, try_detector
from isomer.objects.geometry import Point
from isomer.objects.regions.video_tracker import VideoTracker
from isomer.objects.tracked_object import FrameTime, MapSequence, objects_in
from isomer.objects.tracking.named import Search
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.choosing import choose_things, read_wish
from isomer.pipeline.late_objects import trace_back
from isomer.pipeline.shot_identities import recognize_after_cuts
from isomer.results import Results
from isomer.runtime import Runtime
from isomer.stream.checked_frames import CheckedFrames
from isomer.stream.frame_maps import Beginnings, FrameMaps
from isomer.stream.loop import MapTask
from isomer.stream.stream import Stream
from isomer.system.progress import Progress
from isomer.system.spool import Spool

_SEEKING = 0.2  # fraction of the time that the detector takes, roughly


def load_stream(options: VideoOptions) -> Stream:
    """Load the networks that options need first, and return the stream."""
    if options.uses_detector:
        load_detector(Runtime.from_options(options))  # its download has a bar of its own
    return Stream(options)


def create_results(
    frames: Iterable[Frame],
    options: VideoOptions,
    progress: bool = False,
    *,
    stream: Stream | None = None,
    only_selected: bool = False,
) -> Results:
    """Segment a video into temporary results; `progress` shows a bar on standard error. See `fill_results`."""
    results, stream = Results(threshold=options.threshold), stream or load_stream(options)
    with Progress(getattr(frames, "count", None) if progress else None, "frame", shown=progress) as bar:
        fill_results(frames, results, options, stream, on_progress=bar.advance_to, only_selected=only_selected)
    return results


def fill_results(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    stream: Stream,
    on_frame: Callable[[Frame], object] = lambda frame: None,
    on_progress: Callable[[float], object] = lambda frames: None,
    *,
    only_selected: bool = False,
    point: Point | None = None,
) -> None:
    """Segment a video, store its maps, and give its objects their IDs.

    Args:
        frames: Frames of the video; a choice reads them many times, so they should be able to seek.
        results: Empty results, which receive the maps, the objects and the cuts.
        options: Options of the segmentation.
        stream: Result of `load_stream` for these options.
        on_frame: Called with each frame as soon as its maps are in `results`.
        on_progress: Called with the work that is done, in frames: it rises to their number.
        only_selected: Whether the results may lack the objects that outputs with these options do not show.
        point: Point in the first frame on the one object of the first shot; the stream has to track.

    Raises:
        InputError: The frames are invalid, or nothing of a name in `keep` is found.
    """
    search, searched = Search(is_generous=bool(options.hidden_names), point=point), 0

    def report(position: int = 0) -> None:
        nonlocal searched
        searched = max(searched, position)
        on_progress(len(results) + _SEEKING * max(searched - len(results), 0))

    if (
        options.drop
        and not options.hidden_names
        and replace(options, keep=options.keep or ["all"], drop=()).hidden_names
    ):
        problem = "with an ID, people who are small or brief may stay visible; use a point such as 0.5,0.4@0"
        warnings.warn(ArgumentWarning("drop", problem), stacklevel=2)
    purpose = "the search for people to hide" if options.hidden_names else "naming"
    if options.uses_detector or (options.may_name and try_detector(Runtime.from_options(options), purpose)):
        wish = read_wish(options, only_selected)
        choices = choose_things(CheckedFrames(frames, options.window), options, wish, report)
        search = search._replace(choices=choices, has_votes=wish.needs_main)

    def store(maps: FrameMaps) -> FrameMaps:
        results.append(FrameTime(maps.frame.index, maps.frame.time), maps.values, maps.main_values)
        on_frame(maps.frame)
        report()
        return maps

    def complete(beginnings: Beginnings) -> None:
        for _ in trace_back(frames, results, beginnings, options):
            report()  # which lets the caller cancel

    results.is_tracked = stream.tracks
    with closing(
        stream.draw_maps(frames, MapTask(has_objects=True, has_flow=not stream.tracks, search=search))
    ) as predicted:
        if stream.tracks:
            _store_tracked_objects(map(store, predicted), results, None if isinstance(frames, Iterator) else complete)
        else:
            _identify(((maps.frame, maps.flow) for maps in map(store, predicted)), results)
            if results.cuts and not isinstance(frames, Iterator):
                recognize_after_cuts(frames, results, Runtime.from_options(options))


def _store_tracked_objects(
    stream: Iterable[FrameMaps], results: Results, complete: Callable[[Beginnings], None] | None
) -> None:
    """Store the objects and cuts of maps with the tracker's IDs; `complete` traces the late ones back."""
    beginnings = Beginnings()
    names, holders, guesses = dict[int, str](), dict[int, int](), dict[int, int]()

    def store(labels: MapSequence) -> None:
        objects = objects_in(labels, results.frame_times)
        objects = [
            replace(obj, name=names.get(obj.id), holder=holders.get(obj.id), probably=guesses.get(obj.id))
            for obj in objects
        ]
        results.set_objects(VideoObjects(objects, results.frame_times, labels), beginnings.cuts)

    with Spool(np.uint8) as labels:
        for position, maps in enumerate(stream):
            labels.append(maps.to_labels(results.threshold))
            beginnings.add(position, maps)
            names |= maps.names
            holders |= maps.holders
            guesses |= maps.guesses
        store(labels)
    if beginnings.late and complete:
        complete(beginnings)
        store(results.labels)


def append_maps(stream: Iterable[FrameMaps], results: Results, first_position: int = 0) -> Beginnings:
    """Store maps whose objects need no IDs, and return what begins in them; `finish_maps` needs that."""
    beginnings = Beginnings()
    for position, maps in enumerate(stream, first_position):
        results.append(FrameTime(maps.frame.index, maps.frame.time), maps.values, maps.main_values)
        beginnings.add(position, maps)
    return beginnings


def finish_maps(frames: Iterable[Frame], results: Results, beginnings: Beginnings, options: VideoOptions) -> None:
    """Give the stored maps of a whole video their cuts, and trace their late objects back."""
    results.cuts = beginnings.cuts
    deque(trace_back(frames, results, beginnings, options), maxlen=0)


def open_session(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Session:
    """Return a session that corrects results."""
    return Session(frames, results, runtime=Runtime.from_options(options))


def finish_tracking(session: Session, progress: bool = False) -> None:
    """Carry the corrections of a session to all frames; `progress` shows a bar on standard error."""
    with Progress(session.pending, "frame", shown=progress and session.pending > 0) as bar:
        for _ in session.track():
            bar.step()


def identify_objects(frames: Iterable[Frame], results: Results, runtime: Runtime = Runtime()) -> None:
    """Find the cuts of a video, and give IDs to the objects in maps that `results` has from elsewhere."""
    _identify(add_backward_flow(frames), results)
    if results.cuts and not isinstance(frames, Iterator):
        recognize_after_cuts(frames, results, runtime)


def _identify(frames: Iterable[tuple[Frame, Flow | None]], results: Results) -> None:
    """Store objects and cuts; each frame comes with the flow to the one before, or None at the start of a shot."""
    cuts = []
    with VideoTracker(results.threshold) as tracker:
        for position, (frame, flow) in enumerate(frames):
            tracker.add(frame, probability_from_uint8(results.maps[position]), flow)
            if position and flow is None:
                cuts.append(position)
        results.set_objects(tracker.objects(), cuts)
