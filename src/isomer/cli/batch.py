"""Segment many videos; run it again to resume.

The output folder has the same subfolders as the input. Its manifest.json has the state of each video. If a video fails,
the others continue, and the exit code is 1. If none fails but one is damaged, so that its outputs lack frames, it is 3.
"""

import argparse
from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.cli._arguments import (
    add_json_argument,
    add_options,
    help_group,
    parse_options,
    print_next_step,
    print_result,
    spell_options,
)
from isomer.cli._overwrite import add_overwrite_argument
from isomer.system.damage import DAMAGE_EXIT_CODE

if TYPE_CHECKING:
    from isomer.batch import VideoRecord
    from isomer.batch.inputs import Video


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    from isomer.batch import BatchOptions, Resources

    output = help_group(parser, "Output")
    output.add_argument(
        "inputs",
        nargs="+",
        metavar="INPUT",
        help="videos, folders, quoted patterns, or .txt files with a path per line",
    )
    output.add_argument("-o", dest="out", type=Path, required=True, metavar="FOLDER", help="output folder")
    add_options(parser, BatchOptions, without=("shard",))
    add_options(parser, BatchOptions, title="Workers", only=("shard",))
    add_options(parser, Resources, title="Workers")
    help_group(parser, "Workers").add_argument("--retry-failed", action="store_true", help="try failed videos again")
    add_overwrite_argument(output, is_advanced=True)
    add_json_argument(output)


def run(arguments: argparse.Namespace) -> int:
    """Segment the videos, and print each failure and the totals."""
    from isomer.batch import BatchOptions, Resources, VideoState, segment_batch
    from isomer.system.progress import Progress

    options, bar = parse_options(BatchOptions, arguments), None
    with ExitStack() as stack:

        def start(videos: int) -> None:
            nonlocal bar
            bar = stack.enter_context(Progress(videos, "video", shown=not arguments.quiet))

        def progress(video: Video, record: VideoRecord, left: int) -> None:
            assert bar is not None
            if record.state is VideoState.failed:
                error = str(record.error).removeprefix(f"{video.path}: ")
                bar.write(f"failed: {spell_options(f'{video.path}: {error}')}")
            bar.step()

        summary = segment_batch(
            arguments.inputs,
            arguments.out,
            options,
            parse_options(Resources, arguments),
            retry_failed=arguments.retry_failed,
            overwrite=arguments.overwrite,
            started=start,
            progress=progress,
        )
    damaged = f", {summary.damaged} damaged" if summary.damaged else ""
    print_result(
        arguments,
        f"{summary.done} videos ({summary.frames} frames) done, {summary.skipped} done before, "
        f"{summary.failed} failed{damaged}; see {arguments.out / summary.manifest.name}",
        **vars(summary),
    )
    if summary.failed:
        print_next_step(arguments, "to try the failed videos again, add --retry-failed")
        return 1
    return DAMAGE_EXIT_CODE if summary.damaged else 0
