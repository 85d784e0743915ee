"""Whether a project that is about to be created may take the place of the files at its path."""

import logging
from contextlib import suppress
from pathlib import Path

from isomer.errors import InputError
from isomer.options import VideoOptions
from isomer.options.option_group import is_given
from isomer.storage.project import FIXED_OPTIONS, Project, default_project_path, has_corrections, read_project
from isomer.storage.project_video import is_same_video
from isomer.storage.results import Results
from isomer.system.replacing import has_content, may_overwrite, refuse_foreign

_log = logging.getLogger(__name__)


def keeps_project(path: Path, video: Path, options: VideoOptions, made_from: str | None) -> bool:
    """Return whether the project at a path stays as it is, in place of a new one.

    It stays if it has corrections or edits and was made from the same inputs, as when a script is run again. The
    permission to overwrite files is not enough to erase corrections.

    Raises:
        InputError: It has corrections or edits and was made from other inputs, or its files are somebody else's.
    """
    is_corrected = has_corrections(path)
    if may_overwrite() and not is_corrected:
        return False
    if not has_content(path):
        _check_lone_results(default_project_path(path))
        return False
    try:
        project = read_project(path)
    except InputError as error:
        reason = "it has corrections" if is_corrected else "it may be your file"
        raise InputError(f"{error} ({reason}, so only overwrite=True replaces it)") from error
    if not (is_corrected or _is_edited(path, project, options)):
        return False
    work = "corrections" if is_corrected else "edits"
    if difference := _describe_difference(project, video, options, made_from):
        raise InputError(f"{path}: has {work} for {difference}; choose another name, or erase them with overwrite=True")
    _log.info("%s: stays as it is, with its %s; to start again without them, add overwrite=True", path, work)
    return True


def _check_lone_results(archive: Path) -> None:
    """Refuse a zip without a project file, unless it is the rest of a project that the user has deleted."""
    if has_content(archive):
        try:
            Results.open(archive).close()
        except InputError:
            refuse_foreign(archive)


def _is_edited(path: Path, project: Project, options: VideoOptions) -> bool:
    """Return whether a project file selects or names objects as a new one would not."""
    if (project.options.keep or project.options.drop) and not (options.keep or options.drop):
        return True
    with suppress(InputError), Results.open(default_project_path(path)) as results:  # a damaged zip is made again
        names = {obj.id: obj.name for step in results.steps[:1] for obj in step.objects}
        return any(obj.name != names.get(obj.id) for obj in project.objects)
    return False


def _describe_difference(project: Project, video: Path, options: VideoOptions, made_from: str | None) -> str | None:
    """Return what a project was made from, if these are not its inputs."""
    if not is_same_video(video, project.sample):
        return "another video"
    if project.made_from != made_from:
        return "other masks"
    names = [*FIXED_OPTIONS, "fps", "names", *(["threshold"] if is_given(options.threshold) else [])]
    return None if project.has_options(options, names) else "masks of other options"
