"""The results of a video for outputs that show selected objects or their IDs, or that hide objects."""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import NamedTuple

from isomer.errors import ArgumentError
from isomer.media import Frame, FrameSource
from isomer.media.frame import seek_frames
from isomer.media.reading.sampling import SampledFrames
from isomer.options import VideoOptions
from isomer.options.object_selector import FramePoint, format_point, parse_selector
from isomer.pipeline.points import Location, locate_point, resolve_points, select_at_points, select_chosen
from isomer.pipeline.store import Store, with_tracker
from isomer.pipeline.stream import Stream
from isomer.storage import Results

_MARGIN = 0.5  # seconds by which the object of a sticker may come later than expected


type Correct = Callable[[Iterable[Frame], Results, VideoOptions, Collection[int]], None]
"""Corrects the finished results of some frames, given the options and the IDs of the object at `at`."""


class Selection(NamedTuple):
    """Frames, their finished results, and options that have IDs in place of points."""

    frames: Iterable[Frame]
    results: Results
    options: VideoOptions


def resolve_selection(
    frames: FrameSource, options: VideoOptions, at: Location | None = None
) -> tuple[VideoOptions, str | None]:
    """Return options and `at` with fractions and frame indices in place of the pixels and timecodes of points."""
    keep, drop = (resolve_points(name, getattr(options, name), frames) for name in ("keep", "drop"))
    point = str(resolve_points("at", [format_point(at)], frames)[0]) if at else None
    return replace(options, keep=keep, drop=drop), point


@contextmanager
def open_selection(
    frames: Iterable[Frame],
    options: VideoOptions,
    stream: Stream | None,
    at: Location | None,
    correct: Correct | None = None,
    shorten: Callable[[], Iterable[Frame]] | None = None,
) -> Iterator[Selection]:
    """Segment a video, or only its beginning if that fills a messenger's sticker; see `segment_frames`.

    The points of `keep` and `drop` are read in the results as `correct` leaves them. `shorten` returns the frames
    to segment if no earlier run has stored the results of all.
    """
    if at:
        options, stream = with_tracker(options), stream if stream and stream.tracks else None
    if options.messenger and isinstance(frames, SampledFrames):
        latest = _expect_object(frames, options, at)
        end = latest + options.messenger.max_seconds + float(2 * options.stride / frames.fps)
        if next(seek_frames(frames, time=end), None):
            with Results(threshold=options.threshold) as results:
                beginning = None
                with suppress(ArgumentError):  # the object may come later
                    found = _select(SampledFrames(frames, end=f"{end:.3f}s"), results, options, stream, at, correct)
                    beginning = found if _has_object_by(found, latest) else None
                if beginning:
                    yield beginning
                    return
    with Results(threshold=options.threshold) as results:
        yield _select(frames, results, options, stream, at, correct, shorten)


def _select(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    stream: Stream | None,
    at: Location | None,
    correct: Correct | None,
    shorten: Callable[[], Iterable[Frame]] | None = None,
) -> Selection:
    point = locate_point(frames, at) if at else None
    has_objects = bool(at or correct) or options.needs_ids
    with Store(frames, results, options, stream, has_objects=has_objects, only_selected=not at, point=point) as store:
        if store.is_finished or not shorten:
            store.fill()
    if shorten and not store.is_finished:
        return _select(shorten(), results, options, stream, at, correct)
    if at and point:
        options = select_chosen(results, options, at, point)
    if correct:
        correct(frames, results, options, [int(object_id) for object_id in options.keep] if at else [])
    return Selection(frames, results, select_at_points(frames, results, options))


def _expect_object(frames: SampledFrames, options: VideoOptions, at: Location | None) -> float:
    """Return the time by which the selected object is probably visible: at once, or at the last of the points."""
    first, texts = next(iter(frames)), [format_point(at)] if at else [*options.keep, *options.drop]
    times = [point.time for text in texts if isinstance(point := parse_selector(str(text)), FramePoint)]
    seconds = (first.time + (t.value - first.index) / frames.fps if t.is_index else t.value for t in times)
    return _MARGIN + max(first.time, *seconds, 0)


def _has_object_by(selection: Selection, time: float) -> bool:
    """Whether a selected object is visible by some time. A sticker begins with it."""
    _, results, options = selection
    ids = results.objects.select(options.keep or ["all"], options.drop) or set()
    index = max(frame.index for frame in results.frame_times if frame.time <= time)
    return any(obj.id in ids and obj.spans[0][0] <= index for obj in results.objects.objects)
