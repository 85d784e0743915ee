"""List the objects of a video, and save its project."""

from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

from isomer.errors import InputError
from isomer.media import FrameSource, open_frames
from isomer.media.bars import log_bars
from isomer.media.reading.sampling import select_frames
from isomer.media.writing.sheets import open_sheet
from isomer.objects.contact_sheet import contact_sheet
from isomer.objects.tracked_object import TrackedObject
from isomer.options import VideoOptions
from isomer.pipeline.corrected import correct_other_results, find_corrected, has_requested_masks
from isomer.pipeline.projects import open_project, refuse_other_results
from isomer.pipeline.store import create_results
from isomer.storage import Results
from isomer.storage.inputs import fingerprint_model, list_own_model_files
from isomer.storage.project import SUFFIX, is_project, lock_project, read_project, save_project
from isomer.storage.replacing import keeps_project
from isomer.system.files import undo_on_error
from isomer.system.progress import show_progress
from isomer.system.replacing import allow_overwriting


def find_objects(
    video: str | Path,
    options: VideoOptions,
    out: str | Path | None = None,
    sheet: str | Path | None = None,
    *,
    progress: bool = False,
    overwrite: bool = False,
) -> Sequence[TrackedObject]:
    """Return the objects of a video or of a project file.

    Args:
        video: Video file, folder of images or project file.
        options: Options of the segmentation; those of a project file cannot change.
        out: Project file to write, `<name>.isomer.json`; None for no file.
        sheet: Contact sheet to write, a PNG; None for no file.
        progress: Whether to show a progress bar on standard error.
        overwrite: Whether to replace any files, even a project with corrections. Otherwise a project with corrections
            or edits stays as it is, if it was made from the same video with the same options.

    Raises:
        InputError: The video or an option is invalid, a file cannot be written, or another one would be lost.
    """
    if out is not None and not is_project(out):
        raise InputError(f"{out}: a project's name ends in {SUFFIX}; choose another")
    if is_project(video):
        if out is not None:
            raise InputError(f"{video}: is a project already; to duplicate it, copy its .json and .zip files")
        refuse_other_results(options, read_project(video), ("threshold",))
    options = replace(options, objects=True)
    with show_progress(progress), allow_overwriting(overwrite), ExitStack() as stack:
        if out is not None:
            stack.enter_context(lock_project(Path(out)))
            stack.enter_context(undo_on_error(Path(out)))  # the sheet may still fail
        write_sheet = None if sheet is None else stack.enter_context(open_sheet(Path(sheet)))
        if is_project(video):
            opened = stack.enter_context(open_project(video, options))
            frames, results = opened.frames, opened.results
        else:
            source = open_frames(video, options.max_pixels, fps=options.fps)
            frames = select_frames(source, options.stride, options.start, options.end)
            if out is None:
                results = _open_listed(frames, options, stack)
            else:
                results = _open_saved(Path(out), frames, options, overwrite, stack)
        if first_picture := next(filter(None, results.pictures), None):
            log_bars(frames.path.name, results.frame_times[results.pictures.index(first_picture)].index, first_picture)
        if write_sheet:
            write_sheet(contact_sheet(results.objects, frames))
        return results.objects.objects


def _open_listed(frames: FrameSource, options: VideoOptions, stack: ExitStack) -> Results:
    """Return the results that outputs of a video show, so with its corrections."""
    project = find_corrected(frames.path)
    if project and has_requested_masks(project, options):
        whole = replace(options, start=None, end=None)
        return stack.enter_context(open_project(project, whole, video=frames.path)).results
    results = stack.enter_context(create_results(frames, options))
    if project:
        correct_other_results(project, frames.path, frames, results, options)
    return results


def _open_saved(path: Path, frames: FrameSource, options: VideoOptions, overwrite: bool, stack: ExitStack) -> Results:
    """Create the project of a video, unless it is there with corrections, and return its results."""
    made_from = fingerprint_model(options) if list_own_model_files(options) else None
    if not overwrite and keeps_project(path, frames.path, options, made_from):
        return stack.enter_context(open_project(path, options, video=frames.path)).results
    results = stack.enter_context(create_results(frames, options))
    with_terms = replace(options, commercial=options.has_free_weights)
    save_project(path, results, frames, with_terms, made_from=made_from)
    return results
