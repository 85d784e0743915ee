"""Correct the masks of a video or of its project file.

The corrections of clip.mp4 are kept in clip.isomer.json, and `isomer segment` uses them, whichever of the two files it
gets. A correction changes only what is at its place, in the frames around it for as long as the flaw lasts. X, Y, W and
H are pixels if they are integers, otherwise fractions of the frame from 0 to 1. T is a time, such as 3.2s, or a frame
index, such as 80. Corrections are made in the order in which you type them.
"""

import argparse
from contextlib import ExitStack, nullcontext
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any

from isomer.cli._arguments import add_json_argument, add_number, add_options, print_next_step, print_result
from isomer.cli._correction_list import describe_entry, list_corrections
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.cli._parser import StoreValues
from isomer.errors import ArgumentError, InputError
from isomer.options import VideoOptions
from isomer.system.files import local_path, undo_on_error
from isomer.system.progress import show_progress

if TYPE_CHECKING:
    from isomer.objects.corrections import Correction
    from isomer.storage.project import Project

_MARKS = {
    "add": ("X,Y@T", "add the parts at these points to the object"),
    "remove": ("X,Y@T", "remove the parts at these points from the object"),
    "paint": ("X,Y,...@T", "add what a brush covers along these points"),
    "erase": ("X,Y,...@T", "remove what a brush covers along these points"),
    "box": ("X,Y,W,H@T", "boxes around the whole object"),
    "mask": ("PNG@T", "images of the correct mask, with a black or transparent background"),
    "redraw": ("T", "outline and track the objects again in the shot at T"),
}
"""The options that make new corrections, each with the form of its values and its help."""


class _StoreMarks(StoreValues):
    """Also lists the values of several options in `marks`, as (option, value), so that their order is known."""

    def __call__(self, parser: object, namespace: argparse.Namespace, values: Any, flag: str | None = None) -> None:
        super().__call__(parser, namespace, values, flag)
        namespace.marks = [*getattr(namespace, "marks", ()), *((self.dest, value) for value in values)]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("project", type=Path, metavar="INPUT", help="video file, image folder or project file")
    parser.set_defaults(marks=[])
    for name, (form, text) in _MARKS.items():
        parser.add_argument(f"--{name}", action=_StoreMarks, nargs="+", default=[], metavar=form, help=text)
    parser.add_argument("--radius", metavar="R", help="radius of the brush in pixels (default: 3 %% of the height)")
    parser.add_argument("--meanings", type=Path, metavar="PNG", help="only save an image of what the point may mean")
    add_number(parser, "--meaning", (1, None), "take this meaning of the point; alone, of the last one (default: 1)")
    add_number(
        parser, "--object", (1, 255), "object to correct (default: the one that the correction touches)", metavar="ID"
    )
    parser.add_argument("--start", metavar="T", help="first frame that the new corrections may change, or the last one")
    parser.add_argument("--end", metavar="T", help="last frame that they may change (default: where the flaw ends)")
    parser.add_argument("--list", action="store_true", help="show all corrections with their numbers and frames")
    parser.add_argument("--undo", action="store_true", help="undo the last correction")
    add_number(parser, "--delete", (1, 1000), "delete the corrections with these numbers", nargs="+", default=[])
    parser.add_argument("--sheet", type=Path, metavar="PNG", help="save an image of changed frames, before and after")
    add_overwrite_argument(parser, is_advanced=True)
    add_options(parser, VideoOptions, title="options", only=("names", "commercial", "max_pixels", "reuse"))
    add_json_argument(parser)


def run(arguments: argparse.Namespace) -> int:
    """Change the corrections of the project file and print which frames they reach, or draw the meanings of a point."""
    from isomer.storage.project import locate_project
    from isomer.system.replacing import allow_overwriting

    _check_combination(arguments)
    path = locate_project(local_path(arguments.project))
    options = VideoOptions.from_dict(vars(arguments) | {"start": None, "end": None})  # these two limit corrections
    may_replace_sheet = confirm_overwrite(arguments, arguments.sheet, arguments.meanings)
    with allow_overwriting(may_replace_sheet):
        if arguments.meanings:
            _show_meanings(arguments, path, options)
        else:
            _correct(arguments, path, options)
    return 0


def _check_combination(arguments: argparse.Namespace) -> None:
    """Refuse options that do not go together, before a video is segmented for them."""
    names = [name for name, _ in arguments.marks]
    if arguments.radius is not None and not {"paint", "erase"} & set(names):
        raise ArgumentError("radius", arguments.radius, "is the size of a brush; give --paint or --erase too")
    for option in "meanings", "meaning":
        if getattr(arguments, option) and names not in ([], ["add"], ["remove"]):
            problem = "needs one point of --add or --remove; make the other corrections with another command"
            raise ArgumentError(option, getattr(arguments, option), problem)
    for option in "meaning", "sheet", "list", "undo", "delete":
        if arguments.meanings and getattr(arguments, option):
            raise ArgumentError("meanings", arguments.meanings, f"only draws the meanings; leave out --{option}")


def _correct(arguments: argparse.Namespace, path: Path, options: VideoOptions) -> None:
    """Change the project as the arguments ask, and draw the sheet if there is one. After an error, nothing changes."""
    from isomer.media.writing.sheets import open_sheet
    from isomer.pipeline import add_corrections, draw_correction_sheet, open_project
    from isomer.storage.project import lock_project

    with ExitStack() as stack:
        if _changes_corrections(arguments) or not (path.exists() or arguments.list or arguments.sheet):
            stack.enter_context(lock_project(path))
        stack.enter_context(undo_on_error(path, arguments.sheet))  # until the result is printed
        sheet = open_sheet(arguments.sheet) if arguments.sheet else nullcontext()
        with show_progress(not arguments.quiet), sheet as write_sheet:
            before = after = _read_or_create(arguments, path, options)
            corrections = _read_corrections(arguments, path, before, options)
            deleted = _list_deleted(arguments, before) | _find_replaced(before, corrections)
            earlier_entries = list_corrections(path, options) if deleted else []
            if corrections or deleted or arguments.undo:
                after = add_corrections(path, corrections, undo=arguments.undo, delete=deleted, options=options)
            numbers = set(map(after.find_correction, corrections))
            if write_sheet:
                with open_project(path, options) as opened:
                    everything = replace(opened.project.completed(options), keep=(), drop=())
                    first = min(numbers, default=1)
                    write_sheet(draw_correction_sheet(opened.frames, opened.results, everything, first))
            entries = list_corrections(path, options)
        deleted_entries = [entry for entry in earlier_entries if entry["number"] in deleted]
        _print_changes(arguments, path, replace(before, objects=after.objects), entries, numbers, deleted_entries)
        print(end="", flush=True)


def _print_changes(
    arguments: argparse.Namespace,
    path: Path,
    before: Project,
    entries: list[dict[str, Any]],
    numbers: set[int],
    deleted: list[dict[str, Any]],
) -> None:
    """Print the entries of `list_corrections` that were deleted, and those with some numbers or, for --list, all."""
    shown = [entry for entry in entries if arguments.list or entry["number"] in numbers]
    lines = [f"deleted {describe_entry(entry)}" for entry in deleted] + [describe_entry(entry) for entry in shown]
    lines.append(f"{path}: {len(entries)} correction{'s' * (len(entries) != 1)}")
    object_ids = {*(obj.id for obj in before.objects), *(correction.object_id for correction in before.corrections)}
    if arguments.object not in {None, *object_ids}:
        lines[-1] += f"; object {arguments.object} is new"
    print_result(arguments, "\n".join(lines), project=path, corrections=len(entries), list=shown, deleted=deleted)
    if numbers or deleted or not entries:
        print_next_step(arguments, "to write the video", "isomer", "segment", path)


def _show_meanings(arguments: argparse.Namespace, path: Path, options: VideoOptions) -> None:
    """Save the sheet of what a point may mean. The project stays as it is, and a video gets none."""
    from isomer.media.writing.sheets import open_sheet
    from isomer.pipeline import open_project
    from isomer.pipeline.sheets.meanings import draw_meaning_sheet

    with (
        show_progress(not arguments.quiet),
        open_sheet(arguments.meanings) as write_sheet,
        TemporaryDirectory(prefix="isomer-") as folder,
    ):
        if not path.exists() and path != local_path(arguments.project):
            path = Path(folder, path.name)
        project = _read_or_create(arguments, path, options)
        [click] = _read_corrections(arguments, path, project, options)
        with open_project(path, options) as opened:
            sheet, areas = draw_meaning_sheet(opened, click, options, without=_find_click(project, click))
        write_sheet(sheet)
    meanings = [{"number": number, "pixels": area} for number, area in enumerate(areas, start=1)]
    lines = [f"meaning {meaning['number']}: {meaning['pixels']} pixels" for meaning in meanings]
    lines.append(f"{arguments.meanings}: {len(meanings)} meaning{'s' * (len(meanings) != 1)}")
    print_result(arguments, "\n".join(lines), sheet=arguments.meanings, meanings=meanings)
    if meanings:
        given = [*arguments.marks, *((name, getattr(arguments, name)) for name in ("object", "start", "end"))]
        words = [word for name, value in given if value is not None for word in (f"--{name}", value)]
        command = "isomer", "correct", arguments.project, *words, "--meaning", 1
        print_next_step(arguments, "to take one, give its number", *command)


def _read_or_create(arguments: argparse.Namespace, path: Path, options: VideoOptions) -> Project:
    """Return the project at a path. If the input is a video that has none yet, it gets one first."""
    from isomer.pipeline import find_objects
    from isomer.pipeline.first_results import read_or_create_project

    given = local_path(arguments.project)
    if given != path and not path.exists():
        needs_corrections = arguments.list or arguments.sheet or _find_option_of_last(arguments)
        if arguments.undo or arguments.delete or (needs_corrections and not arguments.marks):
            raise InputError(f"{given}: has no corrections yet; make one with --add or --remove")
        if not arguments.marks:  # the user will edit the file, so it has to list the objects
            find_objects(given, options, path)
    return read_or_create_project(path, given, options)


def _changes_corrections(arguments: argparse.Namespace) -> bool:
    return bool(arguments.marks or _find_option_of_last(arguments) or arguments.undo or arguments.delete)


def _find_option_of_last(arguments: argparse.Namespace) -> str | None:
    """Return the name of a given option that is about the last correction if the command has no new ones."""
    names = "meanings", "meaning", "start", "end"
    return next((name for name in names if getattr(arguments, name) is not None), None)


def _list_deleted(arguments: argparse.Namespace, project: Project) -> set[int]:
    """Return the numbers of the corrections that --delete and --undo remove."""
    last = [len(project.corrections)] if arguments.undo and project.corrections else []
    return {*arguments.delete, *last}


def _read_corrections(
    arguments: argparse.Namespace, path: Path, project: Project, options: VideoOptions
) -> list[Correction]:
    """Return the corrections that the arguments give, or else the project's last one if they are about that."""
    from isomer.corrections.parser import apply_limits, parse_corrections, parse_limits
    from isomer.media import open_frames
    from isomer.storage.project import find_video

    source = open_frames(find_video(path, project), options.max_pixels, fps=project.options.fps)
    limits = parse_limits(project.frame_times, source, start=arguments.start, end=arguments.end)
    if not arguments.marks and (option := _find_option_of_last(arguments)):
        corrections = [_select_last(arguments, option, project)]
    else:
        corrections = parse_corrections(
            project.frame_times,
            arguments.marks,
            object_id=arguments.object,
            radius=arguments.radius,
            size=project.size,
            max_pixels=options.max_pixels,
            source=source,
        )
    return [apply_limits(_choose_meaning(arguments, project, correction), limits) for correction in corrections]


def _select_last(arguments: argparse.Namespace, option: str, project: Project) -> Correction:
    """Return the last correction of a project; raises ArgumentError if an option cannot be about that."""
    value, is_limit = getattr(arguments, option), option in ("start", "end")
    if arguments.undo or arguments.delete or not project.corrections:
        purpose = "limits new corrections" if is_limit else "takes a new point"
        raise ArgumentError(option, value, f"{purpose}, or alone the last one; give --add or --remove too")
    last = project.corrections[-1]
    if not is_limit and (len(last.add + last.remove) != 1 or last.box or last.mask):
        raise ArgumentError(option, value, "the last correction is not one point; give --add or --remove too")
    return last


def _choose_meaning(arguments: argparse.Namespace, project: Project, correction: Correction) -> Correction:
    """Return a correction with the meaning of --meaning. One that the project has keeps all that is not given anew."""
    number = _find_click(project, correction)
    if number and number not in _list_deleted(arguments, project):
        correction = project.corrections[number - 1]
    return replace(correction, meaning=arguments.meaning - 1) if arguments.meaning else correction


def _find_click(project: Project, correction: Correction) -> int:
    """Return the number of the last correction with the same marks, whatever its meaning; 0 if there is none."""
    meanings = {other.meaning for other in project.corrections}
    return max((project.find_correction(replace(correction, meaning=meaning)) for meaning in meanings), default=0)


def _find_replaced(project: Project, corrections: list[Correction]) -> set[int]:
    """Return the numbers of the project's clicks to which some corrections give another meaning."""
    numbers = [(_find_click(project, correction), project.find_correction(correction)) for correction in corrections]
    return {last for last, same in numbers if last != same}
