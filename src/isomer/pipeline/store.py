"""The store: the results of a video, as far as they are known. The command, Python, a batch and the server use it."""

import logging
import warnings
from collections import deque
from collections.abc import Callable, Collection, Generator, Iterable, Iterator, Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from functools import cached_property
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.corrections.history import turn_into_patches
from isomer.corrections.session import Session
from isomer.errors import InputError, collect_warnings
from isomer.flow import ANCHOR_INTERVAL, Flow
from isomer.flow.backward import BackwardFlow, add_backward_flow
from isomer.flow.shot import Shot
from isomer.masks import probability_from_uint8
from isomer.media import Frame
from isomer.media.frame import seek_frames
from isomer.objects.detection.choice import Choice, read_choices, write_choices
from isomer.objects.frame_maps import Beginnings, FrameMaps
from isomer.objects.regions.video_tracker import VideoTracker
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import QualityPreset, VideoOptions
from isomer.pipeline.choosing import choose_objects, read_wish
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.resuming import WARM_UP
from isomer.pipeline.stream import Stream
from isomer.runtime import Runtime
from isomer.runtime.networks.detector import load_detector
from isomer.storage.notes import IDENTITIES, SEARCH
from isomer.storage.results import Origin, Results
from isomer.storage.reuse import compute_key, open_cached_work
from isomer.storage.shots import read_images
from isomer.storage.stored_parts import StoredWork
from isomer.system.progress import show_progress
from isomer.system.steps import CORRECTING, SEARCHING, SEGMENTING, advance, count_items, plan, plan_frames
from isomer.tracking.prompts import ChosenPoint, Search

_log = logging.getLogger(__name__)


class Store(ExitStack):
    """Fills the results of a video, and does nothing that an earlier run has stored; a context manager.

    Args:
        frames: Frames of the video; they may be read many times, so they should be able to seek.
        results: Empty results, which receive the maps, the cuts and the objects.
        options: Options of the segmentation.
        stream: Result of `load_stream` for these options; None to load it if it is needed.
        has_objects: Whether objects get IDs, and bystanders are drawn too.
        only_selected: Whether the results may lack the objects that outputs with these options do not show.
        point: Point on the one object of its shot; the stream has to track.
        folder: Where the unfinished work on this one video is stored; None for the cache, if the options have `reuse`.

    Attributes:
        is_finished: Whether the results are complete.
    """

    def __init__(
        self,
        frames: Iterable[Frame],
        results: Results,
        options: VideoOptions,
        stream: Stream | None = None,
        *,
        has_objects: bool = True,
        only_selected: bool = False,
        point: ChosenPoint | None = None,
        folder: Path | None = None,
    ) -> None:
        super().__init__()
        self.frames, self.results, self.options = frames, results, options
        self._stream, self._has_objects, self._point, self._folder = stream, has_objects, point, folder
        detects = options.uses_detector or options.searched_names
        self._wish = read_wish(options, only_selected) if detects else None
        self._beginnings, self._work = Beginnings(), StoredWork()
        self._name = getattr(getattr(frames, "path", None), "name", "video")
        self.is_finished = self._is_reused = False

    def __enter__(self) -> Store:
        options, results = self.options, self.results
        results.is_tracked = self._stream.tracks if self._stream else options.preset_values.tracking > 0
        results.origin = find_origin(options)
        results.searched_names = frozenset() if options.window else options.searched_names
        with ExitStack() as stack:
            if self._folder is None:
                self._work = stack.enter_context(open_cached_work(self.frames, options, self._task))
                results.edges_folder = self._work.folder
            elif key := compute_key(options, self._task):
                self._work = StoredWork(self._folder / key)
            self.is_finished = self._is_reused = self._work.restore_finished(results, self._beginnings)
            if self.is_finished:
                results.cuts = self._beginnings.cuts
                self._repeat_warnings()
            else:
                _load_needed_detector(options)
                plan_segmenting(self.frames, options)
            stack.enter_context(collect_warnings(self._beginnings.warnings))
            self.push(stack.pop_all())
        return self

    @property
    def is_cached(self) -> bool:
        """Whether an earlier run has left all of these results in the cache; ask before entering the context."""
        with open_cached_work(self.frames, self.options, self._task) as work:
            return work.is_finished

    @property
    def _task(self) -> object:
        """What the maps depend on beside the frames and the options."""
        wish = self._wish and [sorted(item) if isinstance(item, frozenset) else item for item in self._wish]
        return self._has_objects and float(self.results.threshold), wish, self._point, self.options.segments_for_hiding

    @cached_property
    def stream(self) -> Stream:
        """The networks."""
        return self._stream or load_stream(self.options)

    def fill(self, on_frame: Callable[[Frame], object] = lambda frame: None) -> None:
        """Finish the results; `on_frame` is called with each frame, in order, once they have its maps.

        Raises:
            InputError: The frames are invalid, or nothing of a name in `keep` is found.
        """
        if self._is_reused:  # not said earlier, or it would stand before the error about a bad output
            _log.info("%s: using the masks of an earlier run; ISOMER_REUSE=0 turns that off", self._name)
        if self.is_finished:
            return

        def report(maps: FrameMaps) -> FrameMaps:
            on_frame(maps.frame)
            return maps

        with closing(self._draw()) as drawn:
            if self._has_objects and not self.results.is_tracked:
                backward = BackwardFlow()
                flows = ((maps.frame, backward(maps.frame, maps.starts_shot)) for maps in map(report, drawn))
                _identify(self.frames, flows, self.results, Runtime.from_options(self.options))
            else:
                deque(map(report, drawn), maxlen=0)
        self._finish()

    def follow(self) -> Generator[FrameMaps]:
        """Finish results without IDs, and yield each frame's maps as soon as they are stored."""
        with closing(self._draw()) as drawn:
            yield from drawn
        self._finish()

    def _draw(self) -> Generator[FrameMaps]:
        """Yield the maps of all frames: those that a stopped run has stored, then new ones, which are stored."""
        frames, results, beginnings, work = self.frames, self.results, self._beginnings, self._work
        if not (self._has_objects and results.is_tracked) or work.read(IDENTITIES):  # or the IDs would begin anew
            work.restore_parts(results, beginnings)
        if start := len(results):
            _log.info("%s: goes on after the %d frames of a stopped run", self._name, start)
            self._repeat_warnings()
            advance(SEGMENTING, start)
            shots = set(beginnings.shots)
            for position, frame in zip(range(start), frames, strict=False):
                marked = frame.replace(picture=results.pictures[position])
                stored = results.maps[position], results.main_maps[position]
                yield FrameMaps(marked, *stored, position in shots, hair=results.read_hair(position))

        is_for_hiding = self.options.segments_for_hiding
        task = MapTask(self._has_objects, is_for_hiding=is_for_hiding, start=start, notes=work)
        task = self._add_search(task)
        if start and not results.is_tracked:
            first = _find_warm_up(results)
            task = task._replace(first_position=first, pictures=results.pictures[first:])
            frames = seek_frames(frames, results.frame_times[first].index)
        with closing(self.stream.draw_maps(frames, task)) as drawn:
            for maps in count_items(SEGMENTING, drawn, start):
                append_maps(maps, results, beginnings)
                work.save_part(results, beginnings)
                yield maps
                del maps  # large frames fill the memory

    def _add_search(self, task: MapTask) -> MapTask:
        """Return a task with the sources of the tracker's objects; the detector searches the whole video for them."""
        if not (wish := self._wish):
            return task._replace(search=Search(point=self._point))
        if (note := self._work.read(SEARCH)) and len(self.results):  # whose parts have the warnings of the search
            return task._replace(search=Search(read_choices(note), wish.needs_main, self._point))

        def choose(shots: Sequence[Shot]) -> list[Choice]:
            choices = choose_objects(shots, self.options, wish)
            self._work.write(SEARCH, write_choices(choices))
            return choices

        plan_frames(SEARCHING, self.frames, 4 if self.options.searched_names else 1)  # that search is closer
        return task._replace(search=Search((), wish.needs_main, self._point), choose_objects=choose)

    def _finish(self) -> None:
        """Give the maps of all frames their cuts and the tracker's objects."""
        self.results.cuts = self._beginnings.cuts
        self._describe_objects()
        if self._folder is None:
            self._work.save_finished(self.results, self._beginnings)
        self.is_finished = True

    def _describe_objects(self) -> None:
        results, known = self.results, self._beginnings
        if self._has_objects and results.is_tracked:
            objects = [
                replace(obj, name=known.names.get(n), holder=known.holders.get(n), probably=known.guesses.get(n))
                for obj in objects_in(results.labels, results.frame_times)
                for n in [obj.id]
            ]
            results.set_objects(VideoObjects(objects, results.frame_times, results.labels), known.cuts)

    def _repeat_warnings(self) -> None:
        for warning in self._beginnings.warnings:
            warnings.warn(warning, stacklevel=2)


def find_origin(options: VideoOptions) -> Origin:
    """Return the origin of the results that segmenting with some options gives."""
    return Origin.HIDING if options.segments_for_hiding else Origin.CUTOUT


def with_tracker(options: VideoOptions) -> VideoOptions:
    """Return options with which the stream tracks, as it has to for a point."""
    return replace(options, tracking=options.preset_values.tracking or QualityPreset.tracking)


def load_stream(options: VideoOptions) -> Stream:
    """Load the networks that options need first, and return the stream."""
    _load_needed_detector(options)
    return Stream(options)


def _load_needed_detector(options: VideoOptions) -> None:
    """Load the detector if the options cannot do without it, so that its absence is reported before any work."""
    if options.hiding and options.hiding.names:
        try:
            load_detector(Runtime.from_options(options))
        except InputError as error:
            raise InputError(f"the search for what to hide needs the detector: {error}") from error
    elif options.uses_detector:
        load_detector(Runtime.from_options(options))


def create_results(
    frames: Iterable[Frame],
    options: VideoOptions,
    progress: bool = False,
    *,
    stream: Stream | None = None,
    only_selected: bool = False,
) -> Results:
    """Segment a video into temporary results; `progress` shows a bar on standard error. See `Store`."""
    results = Results(threshold=options.threshold)
    with show_progress(progress), Store(frames, results, options, stream, only_selected=only_selected) as store:
        store.fill()
    return results


def plan_segmenting(frames: Iterable[Frame], options: VideoOptions) -> None:
    """Announce the step that makes the maps. Its time grows with the pixels of the tracker's close-ups."""
    plan_frames(SEGMENTING, frames, (options.preset_values.tracking / QualityPreset.tracking) ** 2 or 0.4)


def _find_warm_up(results: Results) -> int:
    """Return the position from which a run without the tracker reads, to go on after the frames of a stopped one."""
    first = max(len(results) - WARM_UP, 0)
    while first > 0 and not results.maps[first].any():  # a cut is found only if no blank frame comes first
        first -= ANCHOR_INTERVAL
    return first


def append_maps(maps: FrameMaps, results: Results, beginnings: Beginnings) -> None:
    """Store the maps of the next frame, its labels if the tracker has given IDs, and what begins in it."""
    position = len(results)
    results.append(
        FrameTime(maps.frame.index, maps.frame.time), maps.values, maps.main_values, maps.frame.picture, maps.hair
    )
    if maps.owners is not None:
        results.store_labels(position, maps.to_labels(results.threshold))
    beginnings.add(position, maps)


def open_session(frames: Iterable[Frame], results: Results, options: VideoOptions) -> Session:
    """Return a session that corrects results."""
    return Session(frames, results, quality=options.preset_values, runtime=Runtime.from_options(options))


def finish_tracking(session: Session) -> None:
    """Carry the corrections of a session to all frames."""
    plan(CORRECTING, session.pending)
    deque(count_items(CORRECTING, session.track()), maxlen=0)


def take_over_corrections(
    frames: Iterable[Frame], results: Results, corrected: Results, options: VideoOptions, chosen: Collection[int] = ()
) -> None:
    """Give results the corrections of others of their video; no correction removes the `chosen` objects."""
    with corrected.copy() as stored, open_session(frames, results, options) as session:
        turn_into_patches(stored, 1)
        for number in range(1, len(stored.steps)):
            session.take_over(stored, number, chosen)
            finish_tracking(session)


def identify_objects(
    frames: Iterable[Frame], results: Results, runtime: Runtime = Runtime(), cuts: Collection[int] | None = None
) -> None:
    """Give IDs to the objects in maps that `results` has from elsewhere, and find the `cuts` unless they are given."""
    estimate_flow = BackwardFlow()
    if cuts is None:
        flows = add_backward_flow(frames)
    else:
        flows = ((frame, estimate_flow(frame, position in cuts)) for position, frame in enumerate(frames))
    _identify(frames, flows, results, runtime)


def _identify(
    frames: Iterable[Frame], flows: Iterable[tuple[Frame, Flow | None]], results: Results, runtime: Runtime
) -> None:
    """Store objects and cuts. `flows` has each frame with its backward flow, which is None at the start of a shot."""

    def read_image(position: int) -> NDArray[np.uint8]:
        return next(read_images(frames, results.frame_times, range(position, position + 1)))

    cuts = []
    with VideoTracker(results.threshold) as tracker:
        for position, (frame, flow) in enumerate(flows):
            tracker.add(frame, probability_from_uint8(results.maps[position]), flow)
            if position and flow is None:
                cuts.append(position)
        results.set_objects(tracker.objects(None if isinstance(frames, Iterator) else read_image, runtime), cuts)
