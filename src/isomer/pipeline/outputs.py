"""From the results of a video, or straight from the network, to segmented frames and output files."""

import logging
import warnings
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import closing
from dataclasses import replace
from functools import partial
from itertools import islice
from pathlib import Path

from isomer.corrections.patched_edges import PatchedEdges
from isomer.edges.edge_refiner import EdgeRefiner
from isomer.errors import ArgumentWarning
from isomer.flow import ANCHOR_INTERVAL
from isomer.media import Frame, FrameSource, OutputFormat, RenderOptions, SegmentedFrame
from isomer.media.drawing.cover import mark_shown
from isomer.media.frame import read_frames
from isomer.media.labels import object_ids
from isomer.media.writing.frames import FrameCount, warn_if_empty, write_all
from isomer.objects.tracked_object import LazyMaps, MapSequence
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.pipeline.hiding.checks import check_hidden
from isomer.pipeline.hiding.objects import HiddenObjects, view_results
from isomer.pipeline.hiding.search import add_search
from isomer.pipeline.points import Location
from isomer.pipeline.selection import open_selection
from isomer.pipeline.shot_identities import describe_unsure_shots, find_unsure_shots
from isomer.pipeline.store import Store, load_stream, plan_segmenting
from isomer.pipeline.stream import Stream
from isomer.runtime import Runtime
from isomer.storage import Results
from isomer.storage.stored_edges import StoredEdges
from isomer.system.prefetch import prefetch
from isomer.system.progress import show_progress
from isomer.system.steps import REFINING, SEGMENTING, count_items, plan_frames

type SegmentedFrames = Generator[SegmentedFrame]

_LOWEST_THRESHOLD = 0.1  # lowest probability at which the network may have found an object

_log = logging.getLogger(__name__)


def segment_frames(
    frames: Iterable[Frame],
    options: VideoOptions,
    stream: Stream | None = None,
    at: Location | None = None,
    progress: bool = False,
) -> SegmentedFrames:
    """Yield the segmented frames of a video: each at once, unless the options need the results of all.

    Args:
        frames: Frames of the video; they may be read several times.
        options: Options of the segmentation.
        stream: Result of `load_stream` for these options; None to load it.
        at: Point on the one object to segment.
        progress: Whether to show a progress bar on standard error.

    Raises:
        ArgumentError: `keep`, `drop` or `at` names an object that does not exist.
    """
    with show_progress(progress):
        if at or options.needs_all_frames:
            with open_selection(frames, options, stream, at) as selection:
                yield from _count_if_shown(read_results(*selection), frames, progress)
        else:
            plan_segmenting(frames, options)
            with closing((stream or load_stream(options)).segment(frames)) as segmented:
                yield from count_items(SEGMENTING, _warn_if_empty(segmented, options.threshold, frames))


def feed_frames[Result](
    frames: Iterable[Frame],
    write: Callable[[SegmentedFrames], Result],
    options: VideoOptions,
    stream: Stream | None = None,
) -> Result:
    """Call a function with the segmented frames of a video, and return what it returns; see `segment_frames`."""
    if options.needs_all_frames:
        with closing(segment_frames(frames, options, stream)) as segmented:
            return write(segmented)
    with (
        Results(threshold=options.threshold) as results,
        Store(frames, results, options, stream, has_objects=False, only_selected=True) as store,
        closing(_read_store(store)) as segmented,
    ):
        return write(segmented)


def _read_store(store: Store) -> SegmentedFrames:
    """Yield the segmented frames of a store: from its results if it is finished, else as the tracker draws them."""
    frames, options = store.frames, store.options
    if store.is_finished:
        store.fill()  # which only says that the maps are those of an earlier run
        yield from read_results(frames, store.results, options)
    else:
        maps = prefetch(store.follow(), min(options.ahead, 1))  # else the edges, the slowest step, would store them too
        with (
            StoredEdges(store.results, options) as stored,
            closing(store.stream.add_edges(maps, stored_edges=stored)) as segmented,
        ):
            yield from _warn_if_empty(segmented, options.threshold, frames)


def select_maps(results: Results, options: VideoOptions, step: int | None = None) -> MapSequence:
    """Return the maps that outputs show: those of the selected objects, or all but bystanders if none are selected.

    With `step`, they have only that many corrections. The objects are selected after all corrections even then.

    Raises:
        ArgumentError: `keep` or `drop` names an object that does not exist.
    """
    step = len(results.corrections) if step is None else step
    if options.hiding:
        return LazyMaps(len(results), partial(HiddenObjects(results, options).read_map, step=step))
    earlier = results.at_step(step)
    if not options.needs_ids:
        return earlier.main_maps
    selected = results.objects.select(options.keep, options.drop)
    if selected is None:
        return earlier.maps
    return LazyMaps(len(results), partial(earlier.read_selected, selected=selected))


def read_results(
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    progress: bool = False,
    *,
    keeps_network: bool = False,
    positions: range | None = None,
) -> SegmentedFrames:
    """Yield the segmented frames of a video from its results; for arguments see `segment_frames` and `EdgeRefiner`.

    With `positions`, it yields only the frames at these positions of the results. If the options hide objects and the
    results were not drawn for that, the search runs first.

    Raises:
        InputError: An object that is to be hidden is in none of these frames.
    """
    with show_progress(progress), add_search(frames, results, options) as results:
        if options.hiding:
            selected, maps = HiddenObjects(results, options).hidden, select_maps(results, options)
            check_hidden((maps[n] for n in positions or range(len(maps))), options, _name_video(frames))
        else:
            selected = results.objects.select(options.keep, options.drop) if options.needs_ids else None
        refined = refine_results(frames, results, options, keeps_network, positions)
        segmented = _add_labels(refined, results, options, selected, positions.start if positions else 0)
        with closing(refined), closing(prefetch(segmented, options.ahead)) as stream:
            checked = _check_selection(stream, frames, results, options, selected)
            yield from _count_if_shown(checked, positions or results, progress)


def refine_results(
    frames: Iterable[Frame], results: Results, options: VideoOptions, keeps_network: bool, positions: range | None
) -> SegmentedFrames:
    """Yield the frames of `read_results` without labels; their edges are computed unless the last output had them."""
    results = view_results(results, options)
    hidden = HiddenObjects(results, options) if options.hiding else None
    if results.search is not None:  # its objects are outside the crop too
        options = replace(options, crop=None)
    refiner = EdgeRefiner(options.edges, Runtime.from_options(options), options.window, keeps_network)
    add_patches = PatchedEdges(results, partial(select_maps, results, options), refiner)
    maps = add_patches.unpatched_maps
    start, stop = (0, len(maps)) if positions is None else (positions.start, positions.stop)
    first = start - start % ANCHOR_INTERVAL  # the edges are those of a run on all frames
    stored = StoredEdges(results, options, maps)
    refine_edges = stored.wrap(refiner.start_video(is_generous=options.hiding is not None), first, stop)
    shot_starts = {start, *results.cuts}

    def refine(frame: Frame, position: int) -> SegmentedFrame:
        # Stored bars would cut off what a search or a correction hides in them.
        frame = frame.replace(picture=None if options.hiding else results.pictures[position])
        segmented = add_patches(refine_edges(frame, maps[position], results.read_hair(position)), position)
        shown = hidden.read_shown(position) if hidden else None
        if shown is not None:
            segmented = mark_shown(segmented, shown, options.threshold)
        return segmented.replace(starts_shot=True) if position in shot_starts else segmented

    with stored:
        if positions is None:
            yield from map(refine, frames, range(len(maps)), strict=True)
        else:
            times = results.frame_times
            excerpt = read_frames(frames, times[first].index, times[stop - 1].index + 1)
            yield from islice(map(refine, excerpt, range(first, stop), strict=False), start - first, None)


def _add_labels(
    frames: Iterator[SegmentedFrame], results: Results, options: VideoOptions, selected: set[int] | None, start: int
) -> Iterator[SegmentedFrame]:
    """Return the frames from a position on with their labels if the options ask for IDs, else with a common name."""
    if options.objects or options.names:
        labels = LazyMaps(len(results) - start, lambda position: results.labels[start + position])
        objects = VideoObjects(results.objects.objects, results.frame_times[start:], labels)
        return objects.add_labels(frames, options.threshold, selected)
    if selected and (name := results.objects.common_name(selected)):
        return (frame.replace(names={1: name}) for frame in frames)
    return frames


def _check_selection(
    stream: Iterable[SegmentedFrame],
    source: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    selected: set[int] | None,
) -> Iterable[SegmentedFrame]:
    """Warn of a selection that leaves frames without objects, or that is unsure after a cut; return the frames."""
    if options.needs_ids and (shots := find_unsure_shots(results, options, selected or set())):
        warnings.warn(describe_unsure_shots(results, options, shots), stacklevel=3)
    if options.hiding:  # `check_hidden` has run, and a frame that has only the one to show is no fault
        return stream
    if selected == set() and results.objects.objects:
        warnings.warn("keep and drop leave no object", stacklevel=3)
        return stream
    if options.drop and (count := _count_emptied(results, options)):
        warnings.warn(ArgumentWarning("drop", f"leaves no object in {count} of {len(results)} frames"), stacklevel=3)
    return _warn_if_empty(stream, options.threshold, source)


def write_outputs(
    frames: FrameSource,
    segmented_frames: SegmentedFrames,
    outputs: Iterable[tuple[OutputFormat, Path]],
    options: VideoOptions,
) -> FrameCount:
    """Write the segmented frames of a source to all outputs or, after an error, to none; return their number."""
    with closing(segmented_frames):
        return write_all(outputs, frames, segmented_frames, RenderOptions.from_options(options, frames), frames)


def _count_emptied(results: Results, options: VideoOptions) -> int:
    """Return the number of frames in which `drop` takes all that `keep` has left."""
    objects = results.objects
    kept, left = (objects.select(options.keep or ["all"], drop) or set() for drop in ((), options.drop))
    return sum(bool(ids & kept and not ids & left) for ids in (set(object_ids(labels)) for labels in results.labels))


def _count_if_shown(segmented: Iterable[SegmentedFrame], frames: object, progress: bool) -> SegmentedFrames:
    """Yield frames to a caller who has asked for a bar; `write_outputs` counts those that it writes itself."""
    with show_progress(progress):
        if progress:
            plan_frames(REFINING, frames)
        yield from count_items(REFINING, segmented) if progress else segmented


def _warn_if_empty(stream: Iterable[SegmentedFrame], threshold: float, source: Iterable[Frame]) -> SegmentedFrames:
    return warn_if_empty(stream, threshold, _name_video(source), _LOWEST_THRESHOLD)


def _name_video(frames: Iterable[Frame]) -> str:
    path = getattr(frames, "path", None)
    return path.name if path else "video"
