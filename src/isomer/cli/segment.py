"""Segment the main object of a video and write an overlay, masks or a cutout.

Without options it writes an overlay next to the video: clip.mp4 gives clip_overlay.mp4. The suffix of -o chooses the
format: -o out.webm writes a cutout. `isomer batch` segments several videos.
"""

from __future__ import annotations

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
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.options import VideoOptions

_FEW_FRAMES = 100  # in an excerpt, or before it, whose limits may have been meant in seconds


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    output = help_group(parser, "Output")
    output.add_argument("input", type=Path, metavar="INPUT", help="video file, image folder or project file")
    output.add_argument(
        "-o", dest="out", type=Path, metavar="PATH", help="output file or folder (default: next to the input)"
    )
    add_options(parser, VideoOptions)
    help_group(parser, "Object").add_argument(
        "--at", metavar="X,Y@T", help="segment the object at this point, such as 0.42,0.55@3.2s"
    )
    add_overwrite_argument(output)
    add_json_argument(output)


def run(arguments: argparse.Namespace) -> int:
    """Segment the video and print the names of the outputs."""
    started = time.perf_counter()  # before the imports, which the user waits for too
    from isomer.pipeline import segment_video
    from isomer.pipeline.outputs import choose_formats

    arguments.formats = choose_formats(arguments.formats, arguments.out, arguments.background)
    options = parse_options(VideoOptions, arguments)
    confirm_overwrite(arguments, arguments.out, formats=options.formats)
    summary = segment_video(
        arguments.input, arguments.out, **options.as_dict(VideoOptions), at=arguments.at, progress=not arguments.quiet
    )
    summary = replace(summary, seconds=time.perf_counter() - started)
    rate = summary.frames / summary.seconds
    written = ", ".join(map(str, summary.outputs))
    print_result(
        arguments,
        f"{summary.frames} frames in {summary.seconds:.1f} s ({rate:.1f} frames/s): wrote {written}",
        **vars(summary),
    )
    limits = {name: str(getattr(arguments, name)) for name in ("start", "end")}
    indices = {name: int(text) for name, text in limits.items() if text.isdecimal() and int(text)}
    if indices and min(summary.frames, *indices.values()) <= _FEW_FRAMES:
        times = " ".join(f"--{name} {index}s" for name, index in indices.items())
        print_next_step(arguments, f"numbers alone are frame indices; for seconds, write {times}")
    _print_remedies(arguments, options)
    return 0


def _print_remedies(arguments: argparse.Namespace, options: VideoOptions) -> None:
    """Print what helps most against wrong masks, of the options that this run allows and has not used."""
    from isomer.results.project import is_project

    if is_project(arguments.input):
        print_next_step(arguments, "parts missing? click them", "isomer", "correct", arguments.input, "--add", "X,Y@T")
    elif not (arguments.at or options.uses_detector):
        if options.quality != "best" and options.passes is None:
            print_next_step(arguments, "parts missing? add --quality best, which takes several times as long")
        if not options.needs_tracking:
            print_next_step(arguments, "wrong object? list them", "isomer", "objects", arguments.input)
