"""Convert masks to other formats.

INPUT is a folder or zip of images (gray, palette or cutouts), a video of masks or cutouts, COCO or YouTube-VIS JSON, or
CVAT XML. The suffix of -o chooses the format: .mp4 or .mkv for a mask video, .zip for PNGs, .json for YouTube-VIS, .xml
for CVAT, .isomer.json for a project file, which `isomer segment` reads; without a suffix it is a folder of PNGs.
Overlays, cutouts and project files need --video. A background, a title, a rim or a sticker chooses the format as in
`isomer segment`.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_options, parse_options, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite, print_replaced
from isomer.options import MaskAdjustments, VideoOptions
from isomer.options.layer_options import LayerOptions
from isomer.options.option_group import get_options
from isomer.system.progress import show_progress

_VIDEO_OPTIONS = (
    "background",
    "fit",
    "premultiplied",
    "audio",
    "bars",
    "max_pixels",
    "fps",
    *get_options(LayerOptions),
)

PIPES = ("out",)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("input", type=Path, metavar="INPUT", help="masks to convert")
    parser.add_argument(
        "-o", dest="out", type=Path, metavar="PATH", help="output file or folder (default: next to the input)"
    )
    parser.add_argument("--video", type=Path, metavar="VIDEO", help="video that the masks belong to")
    add_overwrite_argument(parser)
    add_options(
        parser, VideoOptions, only=("formats", *get_options(MaskAdjustments), *_VIDEO_OPTIONS), defaults={"formats": ()}
    )


def run(arguments: argparse.Namespace) -> int:
    """Convert the masks and print the names of the outputs."""
    from isomer.errors import InputError
    from isomer.media.convert import convert_masks
    from isomer.pipeline.projects import create_project_from_masks
    from isomer.storage.project import is_project
    from isomer.system.replacing import allow_overwriting

    out = arguments.out
    if is_project(arguments.input):
        raise InputError(f"{arguments.input}: is a project file; use isomer segment")
    overwrite = confirm_overwrite(arguments, out, formats=arguments.formats)
    if out is not None and is_project(out):
        if arguments.formats or arguments.video is None:
            raise InputError(f"{out}: a project file needs --video and no --format")
        if arguments.sticker_for:
            raise InputError(f"{out}: a project is no sticker; use --sticker-for with isomer segment")
        if arguments.invert:
            raise InputError(f"{out}: a project cannot store inverted masks; use --invert with isomer segment")
        names = "threshold", "fps", "max_pixels", "bars"
        options = VideoOptions(**{name: getattr(arguments, name) for name in names})
        with show_progress(not arguments.quiet), allow_overwriting(overwrite):
            count = create_project_from_masks(
                arguments.input, arguments.video, out, options, arguments.fps, overwrite=arguments.overwrite
            )
        print_result(arguments, f"{count} frames: wrote {out}")
        return 0
    if out is None and not (arguments.formats or arguments.video or arguments.sticker_for):
        raise InputError("-o: no output format; add a suffix or --format")
    with show_progress(not arguments.quiet):
        converted = convert_masks(
            arguments.input,
            out,
            formats=arguments.formats,
            video=arguments.video,
            adjustments=parse_options(MaskAdjustments, arguments),
            overwrite=overwrite,
            **{name: getattr(arguments, name) for name in _VIDEO_OPTIONS},
        )
    print_result(arguments, f"{converted.frames} frames: wrote {', '.join(map(str, converted.outputs))}")
    print_replaced(arguments, converted.replaced)
    return 0
