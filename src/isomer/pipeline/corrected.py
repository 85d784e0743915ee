"""A run on a video uses the corrections that `isomer correct` has stored beside it."""

import logging
import warnings
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from isomer.errors import ArgumentError
from isomer.media import FrameSource, OutputFormat
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.writing.frames import FrameCount
from isomer.options import VideoOptions
from isomer.pipeline.outputs import read_results, write_outputs
from isomer.pipeline.points import Location
from isomer.pipeline.projects import apply_corrections, check_options, open_project, write_project
from isomer.pipeline.results import Results
from isomer.pipeline.results.project import find_video, has_corrections, project_beside, read_project
from isomer.pipeline.results.project_video import is_same_video
from isomer.pipeline.selection import open_selection

_log = logging.getLogger(__name__)


def find_corrected(video: Path) -> Path | None:
    """Return the project file beside a video, if it has corrections of exactly these frames.

    Raises:
        InputError: The project file has corrections, but is invalid.
    """
    if is_input_pipe(video) or not has_corrections(path := project_beside(video)):
        return None
    project = read_project(path)
    if is_same_video(video, project.sample):
        return path
    if find_video(path, project).resolve() == video.resolve():  # and not, say, clip.mov beside clip.mp4
        problem = f"{video.name} has changed since it was corrected, so the corrections are not used"
        warnings.warn(f"{path}: {problem}; restore the video, or remove the project", stacklevel=2)
    return None


def has_requested_masks(path: Path, options: VideoOptions) -> bool:
    """Return whether a project has the masks of all frames that options ask for, and made as they ask."""
    project = read_project(path)
    try:
        check_options(replace(options, start=None, end=None), project)
    except ArgumentError:
        return False
    is_whole = project.options.start is None and project.options.end is None
    return project.has_options(options, ["stride", "crop", "fps", *([] if is_whole else ["start", "end"])])


def write_corrected(
    path: Path,
    frames: FrameSource,
    outputs: Sequence[tuple[OutputFormat, Path]],
    options: VideoOptions,
    at: Location | None = None,
) -> FrameCount:
    """Write the outputs of a video with the corrections of its project at `path`; see `segment_to_outputs`."""
    _log.info("%s: using the corrections of %s", frames.path.name, path.name)
    if not at and has_requested_masks(path, options):
        image16 = any(output_format.needs_image16 for output_format, _ in outputs)
        with open_project(path, replace(options, start=None, end=None), video=frames.path, image16=image16) as opened:
            return write_project(opened, outputs, options)
    with (
        open_selection(frames, options, None, at) as selection,
        correct_other_results(path, frames, selection.results, selection.options) as results,
    ):
        # Somebody whom a correction has removed from a cutout still has to be hidden.
        searched = results.with_search(selection.results) if results.searched_names else results
        return write_outputs(frames, read_results(selection.frames, searched, selection.options), outputs, options)


def correct_other_results(path: Path, frames: FrameSource, results: Results, options: VideoOptions) -> Results:
    """Return a copy of results that were made with other options than a project, with the project's corrections."""
    project, indices = read_project(path), {frame.index for frame in results.frame_times}
    if missing := sorted({correction.frame for correction in project.corrections} - indices):
        problem = f"this run leaves out frame {', '.join(map(str, missing))}, so the corrections there are not used"
        warnings.warn(f"{path}: {problem}; give the project file as the input", stacklevel=2)
    # These results have IDs of their own, so each correction goes to the object that it touches.
    corrections = [
        replace(correction, object_id=None) for correction in project.corrections if correction.frame in indices
    ]
    return apply_corrections(
        replace(project, options=options, corrections=tuple(corrections)), results, frames, options
    )
