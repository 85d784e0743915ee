"""Render videos with exact masks and optical flow.

OUT is a video if it ends in .mp4, otherwise a folder with the sequences 00000, 00001, ..., each with `frames`, `masks`
and `flow` (16-bit KITTI PNGs). The scene is a car in a landscape; --cutouts and --backgrounds replace it.
"""

import argparse
from pathlib import Path

from isomer.cli._arguments import add_number, print_result
from isomer.cli._overwrite import add_overwrite_argument, confirm_overwrite
from isomer.errors import InputError


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("output", type=Path, metavar="OUT", help="output video (.mp4) or folder")
    for flag, content in ("--cutouts", "images and masks of the objects"), ("--backgrounds", "the background images"):
        text = f"folders with {content} to use"
        parser.add_argument(flag, nargs="+", type=Path, default=[], metavar="FOLDER", help=text)
    parser.add_argument("--size", default="854x480", metavar="WxH", help="frame size (default: %(default)s)")
    add_number(parser, "--frames", (1, 10**6), "frames per video (default: %(default)s)", default=72)
    add_number(parser, "--count", (1, None), "number of sequences (default: %(default)s)", default=1)
    parser.add_argument("--masks", type=Path, metavar="MP4", help="also save a mask video")
    add_number(parser, "--seed", (0, None), "random seed (default: %(default)s)", default=0)
    add_overwrite_argument(parser)


def run(arguments: argparse.Namespace) -> int:
    """Render the videos."""
    import numpy as np

    from isomer.datasets.synthetic.car_scene import draw_scene
    from isomer.datasets.synthetic.clip import SceneSource, find_other_frame, write_clip, write_sequence
    from isomer.datasets.synthetic.scene_sampler import SceneSampler
    from isomer.media.writing.own_files import check_outputs
    from isomer.system.progress import Progress
    from isomer.system.replacing import allow_overwriting, refuse_foreign

    size = _size(arguments.size)
    if bool(arguments.cutouts) != bool(arguments.backgrounds):
        raise InputError("--cutouts, --backgrounds: need each other; use both or neither")
    sampler = SceneSampler(arguments.cutouts, arguments.backgrounds) if arguments.cutouts else None
    is_video = arguments.output.suffix == ".mp4"
    if is_video and arguments.count > 1:
        raise InputError(f"{arguments.output}: is one video; use a folder for --count {arguments.count}")
    if arguments.masks and not is_video:
        raise InputError("--masks: needs an output that ends in .mp4; a folder contains masks anyway")
    with (
        allow_overwriting(confirm_overwrite(arguments, arguments.output, arguments.masks)),
        Progress(arguments.count, "sequence", shown=arguments.count > 1 and not arguments.quiet) as progress,
    ):
        if is_video:
            check_outputs(*filter(None, (arguments.output, arguments.masks)))
        else:
            for number in range(arguments.count):
                refuse_foreign(find_other_frame(arguments.output / f"{number:05d}"))
        for number in range(arguments.count):
            rng = np.random.default_rng((arguments.seed, number))
            scene = sampler(rng, size) if sampler else draw_scene(rng, size)
            frames = SceneSource(scene, arguments.frames)
            if is_video:
                write_clip(frames, arguments.output, arguments.masks)
            else:
                write_sequence(frames, arguments.output / f"{number:05d}")
            progress.step()
    print_result(arguments, f"wrote {arguments.output}")
    return 0


def _size(text: str) -> tuple[int, int]:
    width, _, height = text.partition("x")
    if not (width.isdecimal() and height.isdecimal() and all(16 <= float(side) <= 8192 for side in (width, height))):
        raise InputError(f"--size {text}: must be WIDTHxHEIGHT, each 16 to 8192; use for instance 854x480")
    return int(width), int(height)
