"""Give the tracker the shots of a video, and turn its intervals into the maps of all frames."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import chain, dropwhile, islice
from typing import Any, NamedTuple

import numpy as np

from isomer.flow.frame_window import FrameWindow, HeldFrames, choose_map_shape
from isomer.flow.shot import Shot
from isomer.media import Frame
from isomer.objects.filling.frame_detail import NetworkDetail
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.identities import Identities
from isomer.objects.video_objects import label_shape
from isomer.pipeline.frames.seeking import SeekingVideo
from isomer.pipeline.frames.shot_list import ShotList, Span, split_into_spans
from isomer.pipeline.frames.video_threads import VideoThreads
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.main_maps import prepare_vote
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.runtime.machine import count_workers
from isomer.storage.notes import IDENTITIES
from isomer.system.prefetch import Stages
from isomer.system.steps import FINDING, advance
from isomer.system.timing import timed, timed_items
from isomer.tracking.anchors import spread_anchors
from isomer.tracking.drawing import IntervalDrawer
from isomer.tracking.passes import ShotTracker
from isomer.tracking.references import Finder
from isomer.tracking.rules import choose_rules
from isomer.tracking.tracks import Interval

MAX_WAITING = 96
"""Frames of a video that cannot be read ahead, after which the tracker decides about those that have arrived."""
_FRAMES_WITH_FLOW = 96  # an interval and its halves
_USUAL_STEPS = 40  # of the passes over the first anchors

type _Drawing = Callable[[], list[FrameMaps]]
"""Returns the maps of some frames, in any thread."""


class _TrackedShot(NamedTuple):
    span: Span
    tracker: ShotTracker
    drawer: IntervalDrawer


class TrackedVideo:
    """The maps of one video with the tracker."""

    def __init__(self, networks: StreamNetworks, task: MapTask, threads: VideoThreads) -> None:
        self._networks, self._task, self._threads = networks, task, threads
        self._search = task.search
        self._rules = choose_rules(networks.preset, task.is_for_hiding)
        self._identities = Identities(networks.describe) if task.has_objects else None
        self._saved_ids = -1  # version of the identities in the notes
        if self._identities and (note := task.notes.read(IDENTITIES)):
            self._identities.restore(note)
        self._steps: int | None = 0  # that are done; None once the first frames are being drawn

    def expect_anchors(self, count: int) -> set[int]:
        """Return the positions of the frames that the tracker reads first, if so many frames are one shot."""
        anchors = spread_anchors(range(count), self._rules) if count else []
        return {n for anchor in anchors for n in self._networks.inputs.list_needed(range(count), anchor)}

    def draw_file(self, video: SeekingVideo, shots: ShotList, start: int) -> Iterator[FrameMaps]:
        """Return the maps from a position on, of a video that can be read ahead. Each shot is judged as a whole."""
        if choose := self._task.choose_objects:
            filmed = [Shot(video.peek, positions) for span, positions in shots.list_positions() if not span.is_blank]
            self._search = self._search._replace(choices=choose(filmed))
        planned = self._threads.prefetch(self._plan_file(video, shots, start))
        return self._draw(prepare() for prepare in planned)

    def draw_arriving(self, frames: Iterator[Frame]) -> Iterator[FrameMaps]:
        """Return the maps of frames that come only once. A long shot is judged in sections, each knowing the last."""
        return self._draw(self._plan_arriving(frames))

    def _draw(self, drawings: Iterable[_Drawing]) -> Iterator[FrameMaps]:
        return chain.from_iterable(self._threads.map(lambda draw: draw(), drawings, count_workers()))

    def _plan_file(self, video: SeekingVideo, shots: ShotList, start: int) -> Iterator[Callable[[], _Drawing]]:
        """Yield functions that read the frames of an interval. The tracker works ahead of them, without these."""
        for span, positions in dropwhile(lambda item: item[1].stop <= start, shots.list_positions()):
            if span.is_blank:
                for position in range(max(start, span.start), positions.stop):
                    yield partial(self._draw_blank, span, position, video.take)
                continue
            frames = Shot(video.peek, positions)
            shot = self._open_shot(span, frames, positions)
            for interval in self._track(shot, positions, start):
                yield partial(self._hold, shot, interval, Shot(video.take, positions), self._read_ids(), start)

    def _plan_arriving(self, frames: Iterator[Frame]) -> Iterator[_Drawing]:
        for span, arriving in split_into_spans(frames):
            if span.is_blank:
                for position, frame in enumerate(arriving, span.start):
                    yield self._draw_blank(span, position, {position: frame}.__getitem__)
            else:
                yield from self._plan_sections(span, enumerate(arriving, span.start))

    def _plan_sections(self, span: Span, arriving: Iterator[tuple[int, Frame]]) -> Iterator[_Drawing]:
        held, shot, last = dict(islice(arriving, 1)), None, None
        while section := dict(islice(arriving, MAX_WAITING)) or (held if shot is None else {}):
            held |= section
            positions, frames = range(last.last.position if last else span.start, max(held) + 1), _hold_all(held)
            shot = self._move_shot(shot, frames) if shot else self._open_shot(span, frames, positions)
            for interval in self._track(shot, positions, before=last):
                if interval.last is not interval.first:
                    yield self._hold(shot, interval, frames, self._read_ids())
            last = interval
            held = {position: held[position] for position in _list_needed(last) if position in held}
        assert shot
        assert last
        yield self._hold(shot, last, _hold_all(held), self._read_ids())

    def _open_shot(self, span: Span, frames: FrameWindow, positions: range) -> _TrackedShot:
        networks, rules = self._networks, self._rules
        assert networks.sam
        finder = drawing_finder = Finder(frames, networks.sam, rules.side, span.start)
        if rules.drawing_side != rules.side:
            drawing_finder = Finder(frames, networks.sam, rules.drawing_side, span.start)
        return self._create_shot(span, finder, drawing_finder, positions)

    def _move_shot(self, shot: _TrackedShot, frames: FrameWindow) -> _TrackedShot:
        finder = drawing_finder = shot.tracker.finder.move_to(frames)
        if shot.tracker.drawing_finder is not shot.tracker.finder:
            drawing_finder = shot.tracker.drawing_finder.move_to(frames)
        return self._create_shot(shot.span, finder, drawing_finder, range(0))

    def _create_shot(self, span: Span, finder: Finder, drawing_finder: Finder, positions: range) -> _TrackedShot:
        networks, rules, search = self._networks, self._rules, self._search.limit_to(positions)
        vote = partial(prepare_vote, networks, self._task.is_for_hiding, finder.frames)
        tracker = ShotTracker(finder, drawing_finder, vote, rules, search, self._identities, self._run_pass)
        detail = NetworkDetail(networks.detail, networks.preset.key_detail)
        return _TrackedShot(
            span, tracker, IntervalDrawer(drawing_finder, detail, rules, has_ids=bool(self._identities))
        )

    def _track(
        self, shot: _TrackedShot, positions: range, start: int = 0, before: Interval | None = None
    ) -> Iterator[Interval]:
        if self._steps is not None:
            advance(FINDING, 0, _USUAL_STEPS)
        for interval in timed_items("tracking", shot.tracker.track(positions, start, before)):
            if self._steps is not None:
                advance(FINDING, _USUAL_STEPS, _USUAL_STEPS)
                self._steps = None
            yield interval

    def _run_pass[Item, Result](self, function: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
        """Run a pass over some anchors side by side. Until the first frame can be drawn, its steps are the progress."""
        results = []
        with Stages(self._threads.ahead) as stages:
            for result in stages.map(function, items, count_workers()):
                results.append(result)
                if self._steps is not None:
                    self._steps += 1
                    advance(FINDING, self._steps, max(_USUAL_STEPS, self._steps + 1))
        return results

    def _read_ids(self) -> dict[str, Any]:
        """Return the fields of `FrameMaps` that describe the IDs so far, which are stored before any map has them."""
        known = self._identities
        if known is None:
            return {}
        if self._task.notes.may_write and self._saved_ids != known.version:
            self._task.notes.write(IDENTITIES, known.to_bytes())
            self._saved_ids = known.version
        return {"names": known.names, "holders": known.holders, "guesses": known.guesses}

    def _hold(
        self, shot: _TrackedShot, interval: Interval, frames: FrameWindow, ids: dict[str, Any], start: int = 0
    ) -> _Drawing:
        """Read the frames of an interval, and return what draws those from a position on."""
        needed = range(interval.first.position - 1, interval.last.position + 2)
        held = _hold_all({position: frames.frame(position) for position in needed if position in frames})

        @timed("drawing")
        def draw() -> list[FrameMaps]:
            drawn = zip(interval.positions, shot.drawer.draw(interval, held), strict=True)
            return [_mark(maps._replace(**ids), shot.span, position) for position, maps in drawn if position >= start]

        return draw

    def _draw_blank(self, span: Span, position: int, read_frame: Callable[[int], Frame]) -> _Drawing:
        frame = read_frame(position)
        nothing = np.zeros(choose_map_shape(frame), np.uint8)
        owners = np.zeros(label_shape(frame), np.uint8) if self._identities else None
        return lambda: [_mark(FrameMaps(frame, nothing, nothing, owners=owners), span, position)]


def _mark(maps: FrameMaps, span: Span, position: int) -> FrameMaps:
    return maps._replace(starts_shot=span.starts_shot and position == span.start)


def _hold_all(frames: dict[int, Frame]) -> HeldFrames:
    held = HeldFrames(_FRAMES_WITH_FLOW)
    for position, frame in frames.items():
        held.add(position, frame)
    return held


def _list_needed(last: Interval) -> set[int]:
    """Return the positions of the frames that the next section needs of those before it."""
    examples = chain(last.trusted, *(track.examples for track in last.last.objects))
    return {last.last.position - 1, last.last.position, *(example.position for example in examples)}
