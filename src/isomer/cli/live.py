"""Segment a camera or a network stream in real time.

It drops frames rather than fall behind, and prints frames per second and latency at the end. --show displays the
result on a local web page, which OBS can use as a browser source. -o writes it to files.
"""

import argparse
import math
import re
import warnings
from contextlib import ExitStack, closing, suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from isomer.cli._arguments import (
    add_number,
    add_options,
    help_group,
    parse_options,
    print_result,
)
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite, print_replaced
from isomer.errors import InputError
from isomer.options import SegmenterOptions, VideoOptions
from isomer.serve.options import ServerOptions
from isomer.serve.ports import LIVE_PORT, choose_port
from isomer.system.progress import show_progress

if TYPE_CHECKING:
    from isomer.media.streams.live import LiveSource
    from isomer.serve.live_page import LivePage

PIPES = ("source", "out")

# Options that would let a result wait for later frames.
_WAITING_OPTIONS = "max_step", "key_interval", "smoothing", "tracking", "batch", "ahead"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    output = help_group(parser, "Output")
    output.add_argument(
        "source", metavar="SOURCE", help="camera number such as 0, URL, video file, or - for standard input"
    )
    output.add_argument("-o", dest="out", type=Path, metavar="PATH", help="output file or folder (default: none)")
    output.add_argument("--show", action="store_true", help="show the result on a local web page, with transparency")
    add_options(parser, ServerOptions, title="Output", only=("port",), defaults={"port": LIVE_PORT})
    output.add_argument(
        "--no-browser", action="store_true", help="with --show, print the address without opening a browser"
    )
    add_number(output, "--seconds", (0, math.inf), "stop after S seconds", type=float, default=math.inf, metavar="S")
    output.add_argument(
        "--camera-size",
        type=_parse_size,
        default="1280x720",
        metavar="WxH",
        help="frame size to request from a camera, which uses the nearest size that it supports (default: %(default)s)",
    )
    add_overwrite_argument(output)
    # Selecting an object and cropping to it need the whole video, and frames are dropped as necessary.
    crops = "sticker", "sticker_side", "sticker_for", "aspect"
    without = (*_WAITING_OPTIONS, "stride", "audio", "names", "keep", "drop", "reuse", *crops, "frame", "frame_type")
    texts = {"objects": "give each object an ID of its own"}
    add_options(parser, VideoOptions, without=without, defaults={"quality": "fast"}, texts=texts)


def run(arguments: argparse.Namespace) -> int:
    """Segment until the source ends, the time is over or the user quits; print the latency."""
    import numpy as np

    from isomer.media import RenderOptions, find_format, open_outputs, output_paths
    from isomer.media.bars import report_bars
    from isomer.media.reading.pipe import open_pipe
    from isomer.media.streams.live import open_live
    from isomer.media.writing.format_choice import choose_formats
    from isomer.media.writing.formats import find_existing
    from isomer.media.writing.frames import report_frames_to_check
    from isomer.pipeline import Segmenter
    from isomer.system.replacing import allow_overwriting

    options = parse_options(VideoOptions, arguments)
    port = parse_options(ServerOptions, arguments).port
    names = choose_formats(options, arguments.out).formats
    overwrite = confirm_overwrite(arguments, arguments.out, formats=names)
    formats = [find_format(name) for name in dict.fromkeys(names)]
    latencies, has_object = [], False
    with allow_overwriting(overwrite), ExitStack() as stack:
        stack.enter_context(open_pipe(arguments.source, may_be_endless=True))
        of_files = options.max_pixels, options.start, options.end, options.fps
        source = open_live(arguments.source, arguments.seconds, *of_files, arguments.camera_size)
        paths = output_paths(source, arguments.out, formats, overwrite=overwrite) if arguments.out else ()
        replaced = find_existing(paths)
        outputs = open_outputs(zip(formats, paths, strict=False), source, RenderOptions.from_options(options, source))
        writers = stack.enter_context(outputs) if paths else []
        page = stack.enter_context(closing(_open_page(arguments, port, options, source))) if arguments.show else None
        if options.hiding:
            warnings.warn(_describe_hiding(options), stacklevel=1)
        with show_progress(not arguments.quiet):
            segmenter = Segmenter(
                **dict[str, Any](options.as_dict(SegmenterOptions), tracking=0), commercial=options.commercial
            )
            segmenter.warm_up(*source.size)
        results = segmenter.live(
            source, options.threshold if options.objects else None, for_hiding=options.hiding is not None
        )
        results = stack.enter_context(closing(report_bars(results, source.path.name)))
        with suppress(KeyboardInterrupt):  # the normal end of a camera
            for result in results:
                for writer in writers:
                    writer.write(result)
                if page:
                    page.show(result)
                has_object = has_object or not options.hiding or bool(result.mask(options.threshold).any())
                latencies.append(source.age(result))
        if not latencies:
            raise InputError(f"{source.path}: no frames; check the source")
        if writers and not has_object:
            raise InputError(f"{source.path}: nothing was found to hide; record it, and use isomer segment --keep all")
        seconds = result.time
    median, p95 = np.percentile(latencies, (50, 95)) * 1000
    print_result(
        arguments,
        f"{len(latencies)} of {source.arrived} frames, {len(latencies) / max(seconds, 1e-9):.1f} a second; "
        f"latency {median:.0f} ms (median), {p95:.0f} ms (95th percentile)"
        + (f"; wrote {', '.join(map(str, paths))}" if paths else ""),
    )
    report_frames_to_check(writers, source.path.name)
    print_replaced(arguments, replaced)
    return 0


def _parse_size(text: str) -> tuple[int, int]:
    if not (match := re.fullmatch(r"([1-9]\d{1,3})[xX]([1-9]\d{1,3})", text)):
        raise argparse.ArgumentTypeError(f"{text} is no size; write width and height, such as 1280x720")
    return int(match[1]), int(match[2])


def _describe_hiding(options: VideoOptions) -> str:
    """Return what is hidden. The detector's search for people is too slow for a camera."""
    part = "inside the crop" if options.crop else "in the picture"
    limit = "somebody small or still can stay visible, because only isomer segment --keep all searches for people"
    return f"hiding what stands out or moves {part}; {limit}"


def _open_page(arguments: argparse.Namespace, port: int, options: VideoOptions, source: LiveSource) -> LivePage:
    """Open the page, which shows the first format that was asked for, or else the cutout or composite."""
    from isomer.media import RenderOptions, find_format
    from isomer.media.writing.format_choice import choose_formats
    from isomer.media.writing.formats import check_layers
    from isomer.serve.live_page import LivePage

    names = choose_formats(options, None).formats
    if names is VideoOptions.formats or options.background == "transparent":
        names, options = ["cutout"], replace(options, background=VideoOptions.background)
    output_format = find_format(names[0])
    render_options = RenderOptions.from_options(options, source)  # its own, because videos in it only move forward
    if not arguments.out:
        check_layers(render_options, [output_format])
    page = LivePage(choose_port(port, LIVE_PORT), output_format, render_options)
    print(f"showing on {page.url} (Ctrl-C stops)", flush=True)
    if not arguments.no_browser:
        page.open_browser()
    return page
