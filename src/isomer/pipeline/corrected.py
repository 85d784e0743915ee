"""A run on a video uses the corrections that `isomer correct` has stored beside it."""

import logging
import warnings
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from isomer.errors import ArgumentError
from isomer.media import Frame, FrameSource, OutputFormat
from isomer.media.reading.pipe import is_input_pipe
from isomer.media.writing.frames import FrameCount
from isomer.options import VideoOptions
from isomer.pipeline.projects import check_options, open_project, write_project
from isomer.pipeline.store import take_over_corrections
from isomer.pipeline.writing import segment_to_outputs
from isomer.storage import Results
from isomer.storage.project import find_video, has_corrections, project_beside, read_project
from isomer.storage.project_video import is_same_video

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
    at: str | None = None,
) -> FrameCount:
    """Write the outputs of a video with the corrections of its project at `path`; see `segment_to_outputs`."""
    _log.info("%s: using the corrections of %s", frames.path.name, path.name)
    if not at and has_requested_masks(path, options):
        image16 = any(output_format.needs_image16 for output_format, _ in outputs)
        with open_project(path, replace(options, start=None, end=None), video=frames.path, image16=image16) as opened:
            return write_project(opened, outputs, options)
    return segment_to_outputs(frames, outputs, options, None, at, partial(correct_other_results, path, frames.path))


def correct_other_results(
    path: Path,
    video: Path,
    frames: Iterable[Frame],
    results: Results,
    options: VideoOptions,
    chosen: Collection[int] = (),
) -> None:
    """Give results that were made with other options than the project of their video its corrections.

    `chosen` has the IDs of the object at `at`, which stays even if a correction has removed it.
    """
    reading = VideoOptions(max_pixels=options.max_pixels, backend=options.backend, device=options.device)
    with open_project(path, reading, video=video) as opened:
        take_over_corrections(frames, results, opened.results, options, chosen)
