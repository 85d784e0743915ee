"""Segment the main object of a video and write an overlay, masks or a cutout.

Without options it writes an overlay next to the video: clip.mp4 gives clip_overlay.mp4. The suffix of -o chooses the
format: -o out.webm writes a cutout. `isomer batch` segments several videos.
"""

import argparse
import time
from dataclasses import replace
from pathlib import Path

from isomer.cli._arguments import (
    add_json_argument,
    add_options,
    help_group,
    parse_options,
    print_next_step,
    print_result,
)
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite, print_replaced
from isomer.options import VideoOptions
from isomer.system.process_settings import limit_opencv_threads
from isomer.system.progress import show_progress

PIPES = ("input", "out")

_FEW_FRAMES = 100  # in an excerpt, or before it, whose limits may have been meant in seconds
_IF_TRUE = "replaced", "is_damaged"  # of the summary, which the JSON has only if they apply


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    output = help_group(parser, "Output")
    output.add_argument(
        "input", type=Path, metavar="INPUT", help="video file, image folder, project file, or - for a pipe"
    )
    output.add_argument(
        "-o", dest="out", type=Path, metavar="PATH", help="output file, folder, or - (default: next to the input)"
    )
    add_options(parser, VideoOptions)
    help_group(parser, "Object").add_argument(
        "--at", metavar="X,Y@T", help="segment the object at this point, such as 0.42,0.55@3.2s"
    )
    add_overwrite_argument(output, is_advanced=True)
    add_json_argument(output)


def run(arguments: argparse.Namespace) -> int:
    """Segment the video and print the names of the outputs."""
    started = time.perf_counter()  # before the imports, which the user waits for too
    from isomer.media.writing.format_choice import choose_formats
    from isomer.pipeline.video import write_video

    limit_opencv_threads()
    options = choose_formats(parse_options(VideoOptions, arguments), arguments.out)
    overwrite = confirm_overwrite(arguments, arguments.out, formats=options.formats)
    with show_progress(not arguments.quiet):
        summary = write_video(arguments.input, arguments.out, options, arguments.at, overwrite=overwrite)
    summary = replace(summary, seconds=time.perf_counter() - started)
    rate = summary.frames / summary.seconds
    work = f"{summary.frames} frames in {summary.seconds:.1f} s ({rate:.1f} frames/s)"
    if options.frame is not None:
        work = f"1 frame in {summary.seconds:.1f} s"
    written = ", ".join(map(str, summary.outputs))
    print_result(
        arguments,
        f"{work}: wrote {written}",
        **{key: value for key, value in vars(summary).items() if value is not None and (value or key not in _IF_TRUE)},
    )
    limits = {name: str(getattr(arguments, name)) for name in ("start", "end")}
    indices = {name: int(text) for name, text in limits.items() if text.isdecimal() and int(text)}
    if indices and min(summary.frames, *indices.values()) <= _FEW_FRAMES:
        times = " ".join(f"--{name} {index}s" for name, index in indices.items())
        print_next_step(arguments, f"numbers alone are frame indices; for seconds, write {times}")
    if not options.hiding:
        _print_remedies(arguments, options)
    print_replaced(arguments, summary.replaced)
    return 0


def _print_remedies(arguments: argparse.Namespace, options: VideoOptions) -> None:
    """Print what helps most against wrong masks, of the options that this run allows and has not used."""
    from isomer.media.reading.pipe import is_input_pipe
    from isomer.storage.project import is_project

    if is_project(arguments.input) or not (arguments.at or options.uses_detector or is_input_pipe(arguments.input)):
        print_next_step(arguments, "parts missing? click them", "isomer", "correct", arguments.input, "--add", "X,Y@T")
        if not (is_project(arguments.input) or options.needs_ids):
            print_next_step(arguments, "wrong object? list them", "isomer", "objects", arguments.input)
