"""Points among the options: each means the object under it in every frame, whatever IDs the results gave it."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from isomer.corrections.session import Session
from isomer.errors import ArgumentError
from isomer.media import Frame, FrameSource
from isomer.media.labels import object_ids
from isomer.media.reading.sampling import resolve_timecode
from isomer.objects.corrections import Correction
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import position_of
from isomer.options import VideoOptions
from isomer.options.object_selector import FramePoint, format_point, parse_point, parse_selector, to_fractions
from isomer.pipeline.hiding.objects import lacks_search, view_results
from isomer.pipeline.store import finish_tracking, open_session
from isomer.storage import Results
from isomer.tracking.prompts import ChosenPoint

type Location = str | tuple[float, float, int | float | str]
"""A point with its time, such as `"0.42,0.55@3.2s"` or `(538, 396, 80)`."""


def check_location(at: Location, options: VideoOptions) -> None:
    """Raise an error if `at` is no point, or if other options choose the object."""
    if options.keep or options.drop or options.crop:
        raise ArgumentError("at", at, "cannot be combined with keep, drop or crop; leave them out")
    try:
        parse_point(str(format_point(at)))
    except ValueError as error:
        raise ArgumentError("at", format_point(at), str(error)) from None


def has_points(options: VideoOptions) -> bool:
    """Return whether `keep` or `drop` has a point."""
    return any(isinstance(parse_selector(str(selector)), FramePoint) for selector in (*options.keep, *options.drop))


def resolve_points(name: str, selectors: Sequence[str | int], frames: FrameSource) -> Sequence[str | int]:
    """Return the values of an argument with fractions and frame indices in place of pixels and timecodes."""
    try:
        resolved = (resolve_timecode(str(text), frames) if "@" in str(text) else text for text in selectors)
        return tuple(to_fractions(selector, frames.size) for selector in resolved)
    except ValueError as error:
        raise ArgumentError(name, " ".join(map(str, selectors)), str(error)) from None


def locate_point(frames: Iterable[Frame], at: Location) -> ChosenPoint:
    """Return the point of `at` in fractions, with the position of its frame; the frames up to there are read.

    Raises:
        ArgumentError: The point is not in the video.
    """
    text, times = str(format_point(at)), list[FrameTime]()
    point = parse_point(text)
    for frame in frames:
        times.append(FrameTime(frame.index, frame.time))
        if not point.time.timecode and (frame.index if point.time.is_index else frame.time) >= point.time.value:
            break
    position, point = _locate("at", text, point, times, frame.size)
    return ChosenPoint((point.x, point.y), position)


def select_chosen[Options: VideoOptions](
    results: Results, options: Options, at: Location, point: ChosenPoint
) -> Options:
    """Return options that keep the object which the tracker has begun at a point; ArgumentError if there is none."""
    if not (ids := object_ids(results.labels[point.position])):
        raise _explain_no_object("at", str(format_point(at)), results.frame_times[point.position].index)
    return replace(options, keep=tuple(ids))


def select_at_points[Options: VideoOptions](frames: Iterable[Frame], results: Results, options: Options) -> Options:
    """Give the objects at the points of `keep` and `drop` IDs of their own, and return options that name these.

    A point on no object stays as it is if a search for what to hide is yet to come, which may find one there.

    Raises:
        ArgumentError: A point is not in the video, or on no object.
    """
    if not has_points(options):
        return options
    seen = view_results(results, options)
    with open_session(frames, results, options) as session:

        def resolve(argument: str, selector: str | int) -> str | int:
            if not isinstance(point := parse_selector(str(selector)), FramePoint):
                return selector
            if lacks_search(results, options) and not _is_on_object(seen, argument, str(selector), point):
                return selector
            object_id = _select(session, options, next(iter(frames)).size, argument, str(selector), point)
            finish_tracking(session)
            return object_id

        keep, drop = (tuple(resolve(name, value) for value in getattr(options, name)) for name in ("keep", "drop"))
        return replace(options, keep=keep, drop=drop)


def _is_on_object(results: Results, argument: str, text: str, point: FramePoint) -> bool:
    position, point = _locate(argument, text, point, results.frame_times, None)
    return bool(results.objects.find_object_at(position, point.x, point.y))


def _select(
    session: Session, options: VideoOptions, size: tuple[int, int], argument: str, text: str, point: FramePoint
) -> int:
    results = view_results(session.results, options)
    position, point = _locate(argument, text, point, results.frame_times, size)
    object_id = results.objects.find_at_point(argument, text, point)
    if results.objects.common_name({object_id}):  # the detector has told it from its neighbors
        return object_id
    index = results.frame_times[position].index
    selection = Correction(index, add=((point.x, point.y),), select=True, for_cover=bool(options.hiding))
    if not (object_id := session.add(selection)):
        raise _explain_no_object(argument, text, index)
    return object_id


def _locate(
    argument: str, text: str, point: FramePoint, times: Sequence[FrameTime], size: tuple[int, int] | None
) -> tuple[int, FramePoint]:
    try:
        return position_of(times, point.time), point.in_fractions(size)
    except ValueError as error:
        raise ArgumentError(argument, text, str(error)) from None


def _explain_no_object(argument: str, text: str, index: int) -> ArgumentError:
    return ArgumentError(argument, text, f"no object at this point of frame {index}; choose another")
