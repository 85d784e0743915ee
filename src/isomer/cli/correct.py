"""Correct the masks of a video or of its project file.

The corrections of clip.mp4 are kept in clip.isomer.json, and `isomer segment` uses them, whichever of the two files it
gets. A correction changes only what is at its place, in the frames around it for as long as the flaw lasts. X, Y, W and
H are pixels if they are integers, otherwise fractions of the frame from 0 to 1. T is a time, such as 3.2s, or a frame
index, such as 80.
"""

import argparse
from collections.abc import Callable
from contextlib import ExitStack, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from isomer.cli._arguments import (
    add_json_argument,
    add_number,
    add_options,
    print_next_step,
    print_result,
)
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.errors import ArgumentError, InputError
from isomer.options import VideoOptions
from isomer.system.files import local_path, undo_on_error
from isomer.system.progress import show_progress

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

    from isomer.objects.corrections import Correction
    from isomer.storage.project import Project

_MARKS = "add", "remove", "box", "mask", "redraw"  # the options that make new corrections


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("project", type=Path, metavar="INPUT", help="video file, image folder or project file")
    parser.add_argument(
        "--add", nargs="+", default=[], metavar="X,Y@T", help="add the parts at these points to the object"
    )
    parser.add_argument(
        "--remove", nargs="+", default=[], metavar="X,Y@T", help="remove the parts at these points from the object"
    )
    parser.add_argument("--box", nargs="+", default=[], metavar="X,Y,W,H@T", help="boxes around the whole object")
    parser.add_argument(
        "--mask",
        nargs="+",
        default=[],
        metavar="PNG@T",
        help="images of the correct mask, with a black or transparent background",
    )
    parser.add_argument(
        "--redraw", nargs="+", default=[], metavar="T", help="outline and track the objects again in the shot at T"
    )
    add_number(
        parser, "--object", (1, 255), "object to correct (default: the one that the correction touches)", metavar="ID"
    )
    parser.add_argument("--start", metavar="T", help="first frame that the new corrections may change, or the last one")
    parser.add_argument("--end", metavar="T", help="last frame that they may change (default: where the flaw ends)")
    parser.add_argument("--list", action="store_true", help="show all corrections with their numbers and frames")
    parser.add_argument("--undo", action="store_true", help="undo the last correction")
    add_number(parser, "--delete", (1, 1000), "delete the corrections with these numbers", nargs="+", default=[])
    parser.add_argument(
        "--sheet", type=Path, metavar="PNG", help="save an image of the changed frames, before and after"
    )
    add_overwrite_argument(parser, is_advanced=True)
    add_options(parser, VideoOptions, title="options", only=("names", "commercial", "max_pixels"))
    add_json_argument(parser)


def run(arguments: argparse.Namespace) -> int:
    """Change the corrections of the project file, and say which frames they reach."""
    from isomer.media.writing.sheets import open_sheet
    from isomer.storage.project import lock_project
    from isomer.system.replacing import allow_overwriting

    path = _find_project(arguments)
    may_replace_sheet = confirm_overwrite(arguments, arguments.sheet)
    with ExitStack() as stack:
        if _changes_corrections(arguments) or not (path.exists() or arguments.list or arguments.sheet):
            stack.enter_context(lock_project(path))
        stack.enter_context(undo_on_error(path, arguments.sheet))  # until the result is printed
        sheet = open_sheet(arguments.sheet) if arguments.sheet else nullcontext()
        with show_progress(not arguments.quiet), allow_overwriting(may_replace_sheet), sheet as write_sheet:
            outcome = _correct(arguments, path, write_sheet)
        _print_outcome(arguments, path, outcome)
        print(end="", flush=True)
    return 0


class _Outcome(NamedTuple):
    """What a command has done to a project; the entries are those of `_list_corrections`."""

    before: Project
    numbers: set[int]  # of the corrections that it has given or limited
    earlier: list[dict[str, Any]]  # entries before it, if it removes some
    listed: list[dict[str, Any]]  # entries after it


def _correct(
    arguments: argparse.Namespace, path: Path, write_sheet: Callable[[NDArray[np.uint8]], None] | None
) -> _Outcome:
    """Change the project as the arguments say, and draw the sheet if there is one."""
    from isomer.pipeline import open_project
    from isomer.pipeline.correction_sheet import draw_correction_sheet

    options = VideoOptions.from_dict(vars(arguments) | {"start": None, "end": None})  # these two limit corrections
    before = _read_or_create(arguments, path, options)
    earlier = _list_corrections(path, options) if arguments.undo or arguments.delete else []
    numbers = _change(arguments, path, before, options)
    if write_sheet:
        with open_project(path, options) as opened:
            everything = replace(opened.project.completed(options), keep=(), drop=())
            write_sheet(draw_correction_sheet(opened.frames, opened.results, everything, min(numbers, default=1)))
    return _Outcome(before, numbers, earlier, _list_corrections(path, options))


def _print_outcome(arguments: argparse.Namespace, path: Path, outcome: _Outcome) -> None:
    before, numbers, earlier, listed = outcome
    removed_numbers = {*arguments.delete, *[len(earlier)] * arguments.undo}
    removed = [entry for entry in earlier if entry["number"] in removed_numbers]
    shown = [entry for entry in listed if arguments.list or entry["number"] in numbers]
    lines = [f"deleted {_describe(entry)}" for entry in removed] + [_describe(entry) for entry in shown]
    lines.append(f"{path}: {len(listed)} correction{'s' * (len(listed) != 1)}")
    object_ids = {*(obj.id for obj in before.objects), *(correction.object_id for correction in before.corrections)}
    if arguments.object not in {None, *object_ids}:
        lines[-1] += f"; object {arguments.object} is new"
    print_result(arguments, "\n".join(lines), project=path, corrections=len(listed), list=shown, deleted=removed)
    if numbers or removed or not listed:
        print_next_step(arguments, "to write the video", "isomer", "segment", path)


def _find_project(arguments: argparse.Namespace) -> Path:
    from isomer.storage.project import is_project, project_beside

    path = local_path(arguments.project)
    return path if is_project(path) or path.suffix == ".json" else project_beside(path)


def _read_or_create(arguments: argparse.Namespace, path: Path, options: VideoOptions) -> Project:
    """Return the project at a path. If the input is a video that has none yet, it is segmented first."""
    from isomer.pipeline import find_objects
    from isomer.storage.project import find_video, read_project
    from isomer.storage.project_video import is_same_video

    video = local_path(arguments.project)
    if video == path:
        return read_project(path)
    if not path.exists():
        needs_corrections = arguments.list or arguments.sheet or arguments.start or arguments.end
        if arguments.undo or arguments.delete or (needs_corrections and not _has_marks(arguments)):
            raise InputError(f"{video}: has no corrections yet; make one with --add or --remove")
        find_objects(video, options, path)
    project = read_project(path)
    is_copy = video.exists() and is_same_video(video, project.sample)
    if not is_copy and find_video(path, project).resolve() != video.resolve():
        raise InputError(f"{path}: is the project of another video; rename it, or give a project file")
    return project


def _changes_corrections(arguments: argparse.Namespace) -> bool:
    has_limits = arguments.start is not None or arguments.end is not None
    return _has_marks(arguments) or has_limits or arguments.undo or bool(arguments.delete)


def _has_marks(arguments: argparse.Namespace) -> bool:
    return any(getattr(arguments, name) for name in _MARKS)


def _change(arguments: argparse.Namespace, path: Path, project: Project, options: VideoOptions) -> set[int]:
    """Change the corrections of a project; return the numbers of those that the arguments give or limit."""
    from isomer.corrections.parser import apply_limits, parse_corrections, parse_limits
    from isomer.media import open_frames
    from isomer.pipeline import add_corrections
    from isomer.storage.project import find_video

    source = open_frames(find_video(path, project), options.max_pixels, fps=project.options.fps)
    limits = parse_limits(project.frame_times, source, start=arguments.start, end=arguments.end)
    if limits and not _has_marks(arguments):
        if arguments.undo or arguments.delete or not project.corrections:
            name = next(iter(limits))
            problem = "limits new corrections, or alone the last one; give --add or --remove too"
            raise ArgumentError(name, getattr(arguments, name), problem)
        last = apply_limits(project.corrections[-1], limits)
        add_corrections(path, limit={len(project.corrections): (last.start, last.end)}, options=options)
        return {len(project.corrections)}
    corrections = parse_corrections(
        project.frame_times,
        **{name: getattr(arguments, name) for name in _MARKS},
        object_id=arguments.object,
        limits=limits,
        size=project.size,
        max_pixels=options.max_pixels,
        source=source,
    )
    if corrections or arguments.undo or arguments.delete:
        project = add_corrections(path, corrections, undo=arguments.undo, delete=arguments.delete, options=options)
    return set(map(project.find_correction, corrections))


def _list_corrections(path: Path, options: VideoOptions) -> list[dict[str, Any]]:
    """Return the corrections of a project as `--json` prints them."""
    from isomer.corrections.history import list_changed_frames
    from isomer.pipeline import open_project

    with open_project(path, options) as opened:
        results, size = opened.results, opened.project.size
        return [
            {
                "number": number,
                "marks": _describe_marks(correction, size),
                "changed": list_changed_frames(results, number),
            }
            for number, correction in enumerate(results.corrections, start=1)
        ]


def _describe_marks(correction: Correction, size: tuple[int, int]) -> str:
    """Return what a user has marked, much as they would type it."""
    width, height = size
    points = [("add", point) for point in correction.add] + [("remove", point) for point in correction.remove]
    marks = [f"{name} {min(int(x * width), width - 1)},{min(int(y * height), height - 1)}" for name, (x, y) in points]
    marks += [name for name in ("box", "mask", "brush", "redraw") if getattr(correction, name)]
    limits = {"object": correction.object_id, "start": correction.start, "end": correction.end}
    details = [f"{name} {value}" for name, value in limits.items() if value is not None]
    details += ["for a cover"] if correction.for_cover else []
    return ", ".join([f"{mark}@{correction.frame}" for mark in marks] + details)


def _describe(entry: dict[str, Any]) -> str:
    runs = [str(first) if first == last else f"{first} to {last}" for first, last in entry["changed"]]
    is_single = len(runs) == 1 and runs[0].isdecimal()
    frames = f"frame{'s' * (not is_single)} {', '.join(runs)}" if runs else "no frame"
    return f"correction {entry['number']} ({entry['marks']}): {frames}"
