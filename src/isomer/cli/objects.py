"""List the objects of a video with their IDs, times and sizes.

Give an ID to `isomer segment --keep` to keep only that object. -o saves a project file, whose masks you can change with
`isomer correct`.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import (
    add_json_argument,
    add_options,
    help_group,
    option_flag,
    parse_options,
    print_next_step,
    print_result,
)
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.options import SegmenterOptions, VideoOptions
from isomer.options.option_group import get_options


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    output = help_group(parser, "Output")
    output.add_argument("input", type=Path, metavar="INPUT", help="video file, image folder or project file")
    output.add_argument(
        "-o", dest="out", type=Path, metavar="PROJECT", help="save a project file, such as clip.isomer.json"
    )
    output.add_argument("--sheet", type=Path, metavar="PNG", help="save an image that shows each object with its ID")
    options = get_options(SegmenterOptions).keys() - {"edges"} | {"names", "commercial", "reuse"}
    add_options(parser, VideoOptions, only=(*options, "threshold", "start", "end", "stride", "fps", "max_pixels"))
    add_overwrite_argument(output)
    add_json_argument(output)


def run(arguments: argparse.Namespace) -> int:
    """Find the objects and print a table of them."""
    from isomer.pipeline import find_objects
    from isomer.storage.project import is_project
    from isomer.system.replacing import allow_overwriting

    options = parse_options(VideoOptions, arguments)
    with allow_overwriting(confirm_overwrite(arguments, arguments.out, arguments.sheet)):
        objects = find_objects(
            arguments.input,
            options,
            arguments.out,
            arguments.sheet,
            progress=not arguments.quiet,
            overwrite=arguments.overwrite,
        )
    width = max([6, *(len(obj.title) for obj in objects)])
    head = f"{'object':>{width}}  {'from':>8}  {'to':>8}  {'frames':>6}  {'area':>6}  {'best frame':>10}"
    lines = [
        f"{obj.title:>{width}}  {obj.start:>6.1f} s  {obj.end:>6.1f} s  {obj.frames:>6}  {100 * obj.area:>4.1f} %  "
        f"{obj.best_frame:>10}{f'  held by {obj.holder}' if obj.holder else ''}"
        f"{f'  probably the same as {obj.probably}' if obj.probably else ''}"
        for obj in objects
    ]
    text = "\n".join([head, *lines]) if lines else "no object was found"
    print_result(arguments, text, objects=[obj.to_dict() for obj in objects])
    segment: tuple[object, ...] = ("isomer", "segment", arguments.input)
    segment += tuple(option_flag(name) for name in ("names", "commercial") if getattr(options, name))
    project = arguments.input if is_project(arguments.input) else arguments.out
    if objects and project:
        print_next_step(arguments, "to correct the masks", "isomer", "correct", project, "--add", "X,Y@T")
    elif len(objects) == 1:
        print_next_step(arguments, "another object? name a point on it", *segment, "--at", "X,Y@T")
    elif objects:
        print_next_step(arguments, "to keep one", *segment, "--keep", objects[0].id)
    return 0
