"""What the command lines of the recipes share."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.images import pair_with_masks
from isomer.datasets.layouts import find_sequences
from isomer.datasets.sequences import VideoSequence
from isomer.errors import InputError, brief
from isomer.synthetic.cutout_images import CutoutFolder

_CALIBRATION = 32  # images that determine the ranges of 8-bit integers


def run_recipe(main: Callable[[], None]) -> None:
    """Run the command of a recipe; bad input ends it with one line and exit code 2."""
    try:
        main()
    except InputError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    except OSError as error:
        print(f"{brief(error)}; check the path", file=sys.stderr)
        sys.exit(2)


def create_parser(docstring: str | None, steps: int, *, has_videos: bool = True) -> argparse.ArgumentParser:
    """Return a parser with the options for the data and for the length of the training."""
    parser = argparse.ArgumentParser(description=(docstring or "").partition("\n")[0])
    parser.add_argument("--images", type=Path, nargs="*", default=[], help="folders with images and masks")
    if has_videos:
        parser.add_argument("--videos", type=Path, nargs="*", default=[], help="datasets of videos with masks")
        parser.add_argument("--exclude", nargs="*", default=[], help="names of sequences to leave out")
    parser.add_argument("--steps", type=int, default=steps, help="number of steps")
    return parser


def list_images(parser: argparse.ArgumentParser, arguments: argparse.Namespace) -> list[tuple[Path, Path]]:
    """Return the files of `--images` with those of their masks, for a training that needs some."""
    if not arguments.images:
        parser.error("the following arguments are required: --images")
    return [pair for folder in arguments.images for pair in pair_with_masks(folder / "images", folder / "masks")]


def list_videos(arguments: argparse.Namespace) -> list[VideoSequence]:
    """Return the sequences of `--videos` without those of `--exclude`."""
    videos = (video for dataset in arguments.videos for video in find_sequences(dataset))
    return [video for video in videos if video.name not in arguments.exclude]


def add_calibration_option(parser: argparse.ArgumentParser) -> None:
    """Add the option of a converter whose network can compute in 8-bit integers."""
    parser.add_argument("--images", type=Path, help="folder with images and masks, to compute in 8-bit integers")


def read_calibration_images(arguments: argparse.Namespace) -> list[NDArray[np.uint8]]:
    """Return some of the RGB images of that option, evenly spaced; none without it."""
    if not arguments.images:
        return []
    folder = CutoutFolder(arguments.images)
    return [folder[index].image for index in range(0, len(folder), -(-len(folder) // _CALIBRATION))]
