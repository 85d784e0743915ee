"""The first correction of a video begins with the results of the run before, whose flaws the user has seen.

A plain run gives no IDs, and to find them takes as long as segmenting. But clicks and strokes only need to tell regions
apart. So their project begins with *rough IDs*, which it does not list, and gets the tracker's once they matter.
"""

from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

from isomer.errors import InputError
from isomer.media import Frame, open_frames
from isomer.media.reading.sampling import select_frames
from isomer.options import VideoOptions
from isomer.pipeline.store import Store, create_results, identify_objects, take_over_corrections
from isomer.storage import Results
from isomer.storage.project import Project, find_video, read_project, save_project
from isomer.storage.project_video import is_same_video
from isomer.storage.replacing import keeps_project
from isomer.system.replacing import allow_overwriting

_READING = "max_pixels", "fps", "backend", "device", "reuse", "commercial", "names"


def read_or_create_project(path: Path, given: Path, options: VideoOptions) -> Project:
    """Return the project at a path, given that or its video. A video without one gets it, with the default masks.

    Raises:
        InputError: A file is invalid or cannot be written, or the project is that of another video.
    """
    if given == path:
        return read_project(path)
    if not path.exists():
        _create_project(path, given, _select_default_masks(options))
    project = read_project(path)
    is_copy = given.exists() and is_same_video(given, project.sample)
    if not is_copy and find_video(path, project).resolve() != given.resolve():
        raise InputError(f"{path}: is the project of another video; rename it, or give a project file")
    return project


def _create_project(path: Path, video: Path, options: VideoOptions) -> None:
    frames = select_frames(open_frames(video, options.max_pixels, fps=options.fps), 1, None, None)
    with allow_overwriting(False):
        keeps_project(path, frames.path, options, made_from=None)  # which refuses somebody else's zip
    with Results(threshold=options.threshold) as results:
        with_ids, plain = (Store(frames, results, options, has_objects=has_ids) for has_ids in (True, False))
        is_plain = not (options.names or with_ids.is_cached) and plain.is_cached
        with plain if is_plain else with_ids as store:
            store.fill()
        if is_plain:
            results.has_rough_ids = True
            identify_objects(iter(frames), results, cuts=results.cuts)
        save_project(path, results, frames, replace(options, commercial=options.has_free_weights))


def lacks_ids(results: Results, project: Project, options: VideoOptions) -> bool:
    """Return whether results have only rough IDs, although an output or a correction tells objects apart."""
    options = project.completed(options)
    needs_ids = options.needs_ids or options.hiding or any(each.needs_ids for each in project.corrections)
    return results.has_rough_ids and bool(needs_ids)


def add_ids(frames: Iterable[Frame], rough: Results, options: VideoOptions) -> Results:
    """Return temporary results with the tracker's IDs, and with the corrections of those that have rough ones."""
    options = _select_default_masks(options)
    results = create_results(frames, options)
    take_over_corrections(frames, results, rough, options)
    for step, earlier in zip(results.steps, rough.steps, strict=True):
        step.visible = earlier.visible  # IDs do not change the mask
    return results


def _select_default_masks(options: VideoOptions) -> VideoOptions:
    return VideoOptions(**{name: getattr(options, name) for name in _READING})
