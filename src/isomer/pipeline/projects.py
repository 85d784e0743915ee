"""Open a project with its video, correct it, or create one from the masks of another tool."""

import logging
import warnings
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path

import numpy as np

from isomer.corrections.history import check_number, drop_undone, has_listed, keep_listed
from isomer.corrections.session import Session
from isomer.errors import ArgumentError, InputError
from isomer.masks import probability_to_uint8
from isomer.media import Frame, FrameSource, OutputFormat, open_frames
from isomer.media.annotations.pairing import pair_with_video
from isomer.media.annotations.source import open_masks
from isomer.media.bars import mark_bars
from isomer.media.frame import get_exact_count, seek_frames
from isomer.media.labels import resize_labels
from isomer.media.reading.folder import list_frame_files
from isomer.media.reading.sampling import SampledFrames, select_frames
from isomer.media.writing.frames import FrameCount
from isomer.objects.corrections import Correction
from isomer.objects.geometry import cell_at
from isomer.objects.tracked_object import FrameTime, TrackedObject, objects_in
from isomer.objects.video_objects import VideoObjects, label_shape
from isomer.options import VideoOptions
from isomer.options.object_selector import list_names, parse_time
from isomer.options.option_group import get_options
from isomer.pipeline.first_results import add_ids, lacks_ids, read_or_create_project
from isomer.pipeline.migration import back_up_project, migrate_project
from isomer.pipeline.points import has_points, select_at_points
from isomer.pipeline.selection import Selection, resolve_selection
from isomer.pipeline.store import finish_tracking, identify_objects, open_session
from isomer.pipeline.writing import write_results
from isomer.storage.project import (
    FIXED_OPTIONS,
    Project,
    default_project_path,
    find_video,
    locate_project,
    lock_project,
    read_project,
    save_project,
)
from isomer.storage.project_video import is_same_video
from isomer.storage.replacing import keeps_project
from isomer.storage.results import Origin, Results
from isomer.storage.reuse import open_cached_work
from isomer.system.files import FileTransaction, report_write_errors, undo_on_error
from isomer.system.fingerprint import fingerprint
from isomer.system.progress import show_progress
from isomer.system.spool import Spool
from isomer.system.steps import CORRECTING, plan
from isomer.system.stored_formats import PROJECT

_log = logging.getLogger(__name__)


@dataclass(frozen=True)
class OpenProject:
    """A project with the segmented frames of its video, and their results after all corrections."""

    project: Project
    frames: FrameSource
    results: Results

    def select_excerpt(self, start: str | int | None, end: str | int | None) -> tuple[FrameSource, range | None]:
        """Return the frames between two limits, and their positions in the results; None if these are all.

        The limits count from the beginning of the video, as they do without a project.

        Raises:
            InputError: A limit lies outside the frames of the project, or fewer than two frames are left.
        """
        stored, times = self.project.options, self.project.frame_times
        start, end = (None if str(new) == str(old) else new for new, old in ((start, stored.start), (end, stored.end)))
        if start is None and end is None:
            return self.frames, None
        assert isinstance(self.frames, _ProjectFrames)
        video, first, last, stride = self.frames.video, times[0], times[-1], stored.stride
        requested = select_frames(video, 1, start, end)
        positions = [position for position, time in enumerate(times) if requested.includes(time.index, time.time)]
        span = f"frames {first.index} to {last.index} ({first.time:.2f}s to {last.time:.2f}s)"
        following = None if end is None else next(seek_frames(video, last.index + stride), None)
        if following and requested.includes(following.index, following.time):
            raise ArgumentError("end", end, f"the project has only {span}; choose one of them")
        if start is not None and not first.index <= next(iter(requested)).index <= last.index:
            raise ArgumentError("start", start, f"the project has only {span}; choose one of them")
        if len(positions) < 2:
            name, value = ("start", start) if end is None else ("end", end)
            raise ArgumentError(name, value, f"leaves fewer than two of the project's {span}; choose a longer part")
        excerpt = SampledFrames(video, stride, times[positions[0]].index, times[positions[-1]].index + stride - 1)
        return excerpt, range(positions[0], positions[-1] + 1)


@contextmanager
def open_project(
    path: str | Path,
    options: VideoOptions | None = None,
    *,
    video: Path | None = None,
    image16: bool = False,
    progress: bool = False,
) -> Iterator[OpenProject]:
    """Open a project. Corrections that were edited in its file are tracked, and their masks stored.

    Args:
        path: Path of the project file.
        options: Options of the run, which cannot change those of the stored results.
        video: Path of the video, in place of that in the file.
        image16: Whether outputs need frames with more than 8 bits per channel.
        progress: Whether to show the progress of tracking on standard error.

    Raises:
        InputError: A file is missing or invalid, the video is not that of the project, or an option would change the
            stored results.
    """
    path, options = Path(path), options or VideoOptions()
    project = read_project(path)
    check_options(options, project)
    frames = _open_video(video or _locate_video(path, project), project, options, image16)
    with show_progress(progress):
        stored = _open_results(path, project, frames, options)
    with stored:
        gets_ids = lacks_ids(stored, project, options)
        if has_listed(stored, project.corrections) and not gets_ids:
            yield OpenProject(project, frames, stored)
            return
        with ExitStack() as stack:
            with show_progress(progress):
                results = stack.enter_context(add_ids(frames, stored, options) if gets_ids else stored.copy())
                apply_corrections(project, results, frames, options)
            stored.close()  # Windows replaces no open file
            # In a read-only folder, or if the project has changed meanwhile, they are tracked again the next time.
            with suppress(InputError), lock_project(path), FileTransaction() as transaction, report_write_errors(path):
                if read_project(path) == project:
                    results.save(transaction.file(default_project_path(path)))
                    if gets_ids or 1 < project.format < PROJECT.number:  # an earlier Isomer would overlook the patches
                        renewed = replace(project, format=PROJECT.number, objects=results.listed_objects)
                        transaction.file(path).write_text(renewed.to_json(), "utf-8")
            yield OpenProject(project, frames, results)


def write_project(
    opened: OpenProject, outputs: Sequence[tuple[OutputFormat, Path]], options: VideoOptions
) -> FrameCount:
    """Write outputs of a project, or of its part from `start` to `end`."""
    excerpt, positions = opened.select_excerpt(options.start, options.end)
    cached = open_cached_work(opened.frames, VideoOptions(reuse=options.reuse), "project")
    with select_in_project(opened, options) as selection, cached as work:
        selection.results.edges_folder = work.folder
        return write_results(*selection, outputs, excerpt, positions)


@contextmanager
def select_in_project(opened: OpenProject, options: VideoOptions) -> Iterator[Selection]:
    """Yield what an output of a project shows, given the options of the output."""
    frames = opened.frames
    options, _ = resolve_selection(frames, opened.project.completed(options))
    if not has_points(options):
        yield Selection(frames, opened.results, options)
        return
    with opened.results.copy() as results:  # points change IDs, and the project shall stay as it is
        yield Selection(frames, results, select_at_points(frames, results, options))


def add_corrections(
    path: str | Path,
    corrections: Sequence[Correction] = (),
    *,
    undo: bool = False,
    delete: Collection[int] = (),
    limit: Mapping[int, tuple[int | None, int | None]] | None = None,
    options: VideoOptions | None = None,
    progress: bool = False,
) -> Project:
    """Add corrections to a project, or undo, delete or limit some that it has; follow them, and store the masks.

    Args:
        path: Path of the project file, or of a video, which gets a project with the masks of the run before.
        corrections: Corrections to add. One that the project has already, as when a script is run again, stays in its
            place and only takes a new `start` and `end`, if it has any.
        undo: Whether to remove the last correction first.
        delete: Numbers of corrections to remove first; they count from 1.
        limit: New `Correction.start` and `end` of some corrections, by their numbers.
        options: Options of reading the video and of the hardware.
        progress: Whether to show the progress of tracking on standard error.

    Returns:
        The changed project.

    Raises:
        InputError: There is no such correction to change, a frame is not in the project, a file cannot be read or
            written, or another command or an editor changes the corrections meanwhile.
        ArgumentError: A correction has the ID of no object and not the next free one.
    """
    given, path, options = Path(path), locate_project(Path(path)), options or VideoOptions()
    with lock_project(path), undo_on_error(path):
        before = read_or_create_project(path, given, options)
        _check_weights(options, before)
        if undo and not before.corrections:
            raise InputError(f"{path}: has no correction to undo")
        deleted, limits, new = {*delete, *[len(before.corrections)] * undo}, dict(limit or {}), []
        for correction in corrections:
            number = _find_repeated(path, before, correction, options)
            if number is None or number in deleted:
                new.append(correction)
            elif (correction.start, correction.end) != (None, None):
                limits[number] = correction.start, correction.end
        kept = _revise(before.corrections, deleted, limits)
        try:
            project = before.with_corrections((*kept, *new))
        except ValueError as error:
            raise InputError(f"{path}: {error}") from None
        frames = _open_video(_locate_video(path, project), project, options)
        with (
            show_progress(progress),
            _open_results(path, before, frames, options) as stored,
            add_ids(frames, stored, options) if lacks_ids(stored, project, options) else stored.draft() as results,
            FileTransaction() as transaction,
        ):
            apply_corrections(project, results, frames, options, new=len(kept))
            backup = back_up_project(path, transaction) if before.format == 1 else None
            with report_write_errors(path):
                results.save(transaction.file(default_project_path(path)))
                stored.close()  # Windows replaces no open file
                project = _read_edits(path, before).with_corrections(project.corrections)  # as late as possible
                project = replace(project, objects=project.objects or results.listed_objects)
                transaction.file(path).write_text(project.to_json(), encoding="utf-8")
    if backup:
        warnings.warn(
            f"{path}: now has format {PROJECT.number}; with an earlier Isomer, use {backup.name}", stacklevel=2
        )
    return project


def _find_repeated(path: Path, project: Project, correction: Correction, options: VideoOptions) -> int | None:
    """Return the number of a correction with the same marks, unless a later one has taken back one of its points."""
    if not (number := project.find_correction(correction)):
        return None
    with open_project(path, options) as opened:
        results, position = opened.results, opened.results.position_of(correction.frame)
        then, now = (each.maps[position] >= 255 * results.threshold for each in (results.at_step(number), results))
    points = [*correction.add, *correction.remove, *(correction.brush.points if correction.brush else ())]
    holds = all(then[cell_at(point, then.shape)] == now[cell_at(point, now.shape)] for point in points)
    return number if holds else None


def _revise(
    corrections: Sequence[Correction], delete: Collection[int], limit: Mapping[int, tuple[int | None, int | None]]
) -> list[Correction]:
    """Return corrections without some, and with new ranges."""
    for number in *delete, *limit:
        check_number(number, len(corrections))
    numbered = dict(enumerate(corrections, start=1))
    for number, (start, end) in limit.items():
        numbered[number] = replace(numbered[number], start=start, end=end)
    return [correction for number, correction in numbered.items() if number not in delete]


def _read_edits(path: Path, before: Project) -> Project:
    """Read a project file again, since editors heed no lock; raise an error if it no longer fits what was tracked."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # the first reading has given them
        project = read_project(path)
    if any(getattr(project, name) != getattr(before, name) for name in ("corrections", "frame_times", "sample")):
        raise InputError(f"{path}: was changed meanwhile, and stays as it is; run the command again")
    return project


def create_project_from_masks(
    masks: str | Path,
    video: str | Path,
    out: str | Path,
    options: VideoOptions,
    fps: Fraction | float | str | None = None,
    *,
    overwrite: bool = False,
) -> int:
    """Create a project from masks in any format, such as those of another tool, and return the number of frames.

    The masks are those of all frames or of an excerpt. Objects keep their IDs; masks without IDs get some.
    For `overwrite`, see `keeps_project`.
    """
    source = open_frames(video, options.max_pixels, fps=fps)
    with lock_project(Path(out)), Results(threshold=options.threshold) as results, Spool(np.uint8) as labels:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", ".*the others are left out")  # gaps are refused below
            paired = pair_with_video(open_masks(masks, source.fps, options.max_pixels), source)
            for frame in mark_bars(paired) if options.bars else paired:
                values = probability_to_uint8(frame.probability)
                results.append(FrameTime(frame.index, frame.time), values, picture=frame.picture)
                if frame.labels is not None:
                    labels.append(resize_labels(frame.labels, label_shape(frame)))
        indices = [frame.index for frame in results.frame_times]
        stride = indices[1] - indices[0] if len(indices) > 1 else 0
        if not stride or indices != list(range(indices[0], indices[-1] + 1, stride)):
            raise InputError(f"{masks}: a project needs masks of two or more frames without gaps; add the missing ones")
        if len(indices) != get_exact_count(source):
            options = replace(options, stride=stride, start=indices[0], end=indices[-1])
        made_from = fingerprint(files=list_frame_files(Path(masks)))
        if not overwrite and keeps_project(Path(out), source.path, options, made_from):
            return len(results)
        results.origin = Origin.IMPORT
        identify_objects(SampledFrames(source, options.stride, options.start, options.end), results)
        if len(labels) == len(results):
            times = results.frame_times
            results.set_objects(VideoObjects(objects_in(labels, times), times, labels), results.cuts)
        save_project(Path(out), results, source, options, made_from=made_from)
        return len(results)


def check_options(options: VideoOptions, project: Project) -> None:
    """Raise ArgumentError if options ask for other results than a project has."""
    _check_weights(options, project)
    refuse_other_results(options, project, FIXED_OPTIONS)


def refuse_other_results(options: VideoOptions, project: Project, names: Sequence[str]) -> None:
    """Raise an error if an option of these names has neither its default nor the value of the project."""
    groups = [group.as_dict(VideoOptions) for group in (VideoOptions(), project.options)]
    for name in names:
        value, option = getattr(options, name), get_options(VideoOptions)[name]
        allowed = [option.normalize(values[name]) for values in groups if values[name] is not None]
        if value != option.default and option.normalize(value) not in (*allowed, project.other_options.get(name)):
            raise ArgumentError(name, value, "cannot change in a project file; leave it out")


def _check_weights(options: VideoOptions, project: Project) -> None:
    """Raise an error if the options ask for names or terms that the stored results lack."""
    if options.commercial and not project.options.commercial:
        problem = "the project was made with weights that may rule out paid work; create it again with isomer objects"
        raise ArgumentError("commercial", "", problem)
    has_names = project.options.uses_detector or any(obj.name for obj in project.objects)
    # People who are to be hidden get a search of their own.
    names = set(list_names(options.keep)) - ({"person"} if options.hiding else set())
    if (names or options.names or list_names(options.drop)) and not has_names:
        argument = next((name for name in ("keep", "drop") if list_names(getattr(options, name))), "names")
        raise ArgumentError(argument, "", "the project has no names; create it again with isomer objects --names")


class _ProjectFrames(SampledFrames):
    """The frames of a project; reading all of them raises InputError unless the project has as many."""

    def __init__(self, source: FrameSource, project: Project) -> None:
        stored, self._expected, self.video = project.options, len(project.frame_times), source
        # Version 0.8.0 took a timecode for another frame if the video lacks some.
        start = project.frame_times[0].index if _is_timecode(stored.start) else stored.start
        end = project.frame_times[-1].index + stored.stride - 1 if _is_timecode(stored.end) else stored.end
        super().__init__(source, stored.stride, start, end)
        self.keep_last_frame(project.frame_times[-1].index)

    def __iter__(self) -> Iterator[Frame]:
        number = 0
        for number, frame in enumerate(super().__iter__(), start=1):
            if number <= self._expected:
                yield frame
        if number != self._expected:
            raise InputError(
                f"{self.path}: has {number} frames, but its project has {self._expected}; restore the original file or "
                "create the project again"
            )


def _is_timecode(time: str | int | None) -> bool:
    return time is not None and parse_time(str(time)).timecode is not None


def _locate_video(path: Path, project: Project) -> Path:
    video = find_video(path, project)
    if video.name != Path(project.video).name:
        _log.info("%s: its video is now %s", path, video)
    return video


def _open_video(video: Path, project: Project, options: VideoOptions, image16: bool = False) -> FrameSource:
    fps = options.fps or project.options.fps
    source = open_frames(video, options.max_pixels, fps=fps, audio=options.audio, deep=image16)
    if source.size != project.size or not is_same_video(video, project.sample):
        raise InputError(f"{video}: not the video of this project; restore the original file")
    frames = _ProjectFrames(source, project)
    start, first = project.options.start, project.frame_times[0].index
    if start is None or not (offset := next(SampledFrames.__iter__(frames)).index - first):
        return frames
    # Earlier versions left out the frame that is shown at the time of the start.
    if project.format > 1 and (abs(offset) > 1 or parse_time(str(start)).is_index):
        raise InputError(f'{video}: its project begins with frame {first}, not at {start}; restore "start" there')
    return _ProjectFrames(source, replace(project, options=replace(project.options, start=first)))


def _open_results(path: Path, project: Project, frames: FrameSource, options: VideoOptions) -> Results:
    if project.format == 1:
        return migrate_project(path, project, frames, project.with_quality(options))
    results = Results.open(default_project_path(path))
    try:
        if not results.has_objects or tuple(results.frame_times) != project.frame_times:
            zip_path = default_project_path(path)
            raise InputError(f"{zip_path}: has other frames than {path.name}; restore the original files")
        results.rename_objects(_find_new_names(path, project.objects, results.listed_objects))
    except InputError:
        results.close()
        raise
    return results


def _find_new_names(
    path: Path, listed: Sequence[TrackedObject], stored: Sequence[TrackedObject]
) -> dict[int, str | None]:
    """Return the names that were edited in a project file, by object ID; all else describes the masks, and is fixed."""
    listed, stored = (sorted(objects, key=lambda obj: obj.id) for objects in (listed, stored))
    if [replace(obj, name=None) for obj in listed] != [replace(obj, name=None) for obj in stored]:
        remedy = 'undo the edit or delete the key, and use "drop" or a correction'
        raise InputError(f'{path}: in "objects" only "category" can change; {remedy}')
    return {new.id: new.name for new, old in zip(listed, stored, strict=True) if new.name != old.name}


def apply_corrections(
    project: Project, results: Results, frames: FrameSource, options: VideoOptions, new: int | None = None
) -> None:
    """Give results the corrections of a project; the IDs and meanings of those from `new` on are checked."""
    known = project.corrections[:new]  # a new one is read, even if a deleted one had the same marks
    missing = [*keep_listed(results, known), *range(len(known) + 1, len(project.corrections) + 1)]
    drop_undone(results)
    with open_session(frames, results, project.with_quality(options)) as session:
        for number in missing:
            correction = project.corrections[number - 1]
            if number > len(known):
                _check_object_id(correction.object_id, results)
            finish_tracking(session)  # each step is whole, so undoing a later one needs no network
            if number > len(known) and correction.meaning:
                _check_meaning(correction, session)
            plan(CORRECTING, None)  # its frames are known only once it is read
            session.insert(number, correction)
        finish_tracking(session)


def _check_meaning(correction: Correction, session: Session) -> None:
    """Raise an error if a click lacks its meaning. A stored one counts round, as other masks may give it fewer."""
    if len(points := [*correction.add, *correction.remove]) != 1 or correction.box or correction.mask:
        return
    kinds = {"remove": not correction.add, "select": correction.select, "for_cover": correction.for_cover}
    count = len(session.list_meanings(correction.frame, *points[0], **kinds))
    if 0 < count <= correction.meaning:
        remedy = "one meaning; leave out the choice" if count == 1 else f"{count} meanings; choose one of them"
        raise InputError(f"frame {correction.frame}: the click has only {remedy}")


def _check_object_id(object_id: int | None, results: Results) -> None:
    """Raise an error unless an object has had the ID or it is the next free one, that of a new object."""
    ids = {obj.id for step in results.steps for obj in step.objects}
    ids |= {correction.object_id for correction in results.corrections if correction.object_id}
    last = max(ids, default=0)
    if object_id not in {None, *ids, last + 1}:
        known = f"use 1 to {last}, or {last + 1} to add one" if last else "use 1 to add one"
        raise ArgumentError("object", object_id, f"no such object; {known}")
