"""Segment a camera or a stream in real time.

It drops frames rather than fall behind, and prints frames per second and latency at the end. With --show it opens a
window, with -o it writes files.
"""

from __future__ import annotations

import argparse
from pathlib import Path

from isomer.cli._arguments import Bounded, add_options, help_group, parse_options, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.options import SegmenterOptions, VideoOptions

# Options that would let a result wait for later frames.
_WAITING_OPTIONS = "max_step", "key_interval", "smoothing", "passes", "batch", "ahead"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    output = help_group(parser, "Output")
    output.add_argument("source", metavar="SOURCE", help="camera number such as 0, URL, or video file")
    output.add_argument("-o", dest="out", type=Path, metavar="PATH", help="output file or folder (default: none)")
    output.add_argument("--show", action="store_true", help="show the overlay in a window, Esc quits")
    output.add_argument(
        "--seconds",
        type=float,
        action=Bounded,
        bounds=(0, float("inf")),
        default=float("inf"),
        metavar="S",
        help="stop after S seconds",
    )
    add_overwrite_argument(output)
    # Selecting an object needs the whole video, and frames are dropped as necessary.
    without = (*_WAITING_OPTIONS, "stride", "audio", "names", "keep", "drop", "commercial")
    add_options(
        parser, VideoOptions, without=without, texts={"objects": "track objects separately, each with its own ID"}
    )


def run(arguments: argparse.Namespace) -> int:
    """Segment until the source ends, the time is over or the user quits; print the latency."""
    from contextlib import ExitStack, closing, suppress

    import numpy as np

    from isomer.errors import InputError
    from isomer.media import RenderOptions, find_format, open_outputs, output_paths
    from isomer.media.reading.live import OverlayWindow, open_live
    from isomer.pipeline import Segmenter

    options = parse_options(VideoOptions, arguments)
    confirm_overwrite(arguments, arguments.out, formats=options.formats)
    source = open_live(arguments.source, arguments.seconds, options.max_pixels, options.start, options.end, options.fps)
    kinds = [find_format(kind) for kind in dict.fromkeys(options.formats)] if arguments.out else []
    paths = output_paths(source, arguments.out, kinds) if arguments.out else ()
    look = RenderOptions.from_options(options, source)
    latencies = []
    with ExitStack() as stack:
        writers = stack.enter_context(open_outputs(zip(kinds, paths, strict=True), source, look))
        window = stack.enter_context(closing(OverlayWindow(look))) if arguments.show else None
        segmenter = Segmenter(**options.as_dict(SegmenterOptions))
        segmenter.warm_up(*source.size)
        results = segmenter.live(source, options.threshold if options.objects else None)
        stack.enter_context(closing(results))
        with suppress(KeyboardInterrupt):  # the normal end of a camera
            for result in results:
                for writer in writers:
                    writer.write(result)
                is_open = window is None or window.show(result)
                latencies.append(source.age(result))
                if not is_open:
                    break
        if not latencies:
            raise InputError(f"{arguments.source}: no frames; check the source")
        seconds = result.time
    median, p95 = np.percentile(latencies, (50, 95)) * 1000
    print_result(
        arguments,
        f"{len(latencies)} of {source.arrived} frames, {len(latencies) / max(seconds, 1e-9):.1f} a second; "
        f"latency {median:.0f} ms (median), {p95:.0f} ms (95th percentile)"
        + (f"; wrote {', '.join(map(str, paths))}" if paths else ""),
    )
    return 0
