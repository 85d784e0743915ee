"""The options by which recipes get their data."""

import argparse
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from isomer.datasets.images import pair_with_masks
from isomer.datasets.layouts import find_sequences
from isomer.datasets.sequences import VideoSequence
from isomer.datasets.synthetic.cutout_images import CutoutFolder
from isomer.recipes.arguments import create_path_parser

_CALIBRATION = 32  # images that determine the ranges of 8-bit integers


def create_parser(docstring: str | None, steps: int = 0, *, has_videos: bool = True) -> argparse.ArgumentParser:
    """Return the parser of a training, with the options for its data, and for its `steps` if it counts any."""
    parser = create_path_parser(docstring)
    parser.add_argument("--images", type=Path, nargs="*", default=[], help="folders with images and masks")
    if has_videos:
        parser.add_argument("--videos", type=Path, nargs="*", default=[], help="datasets of videos with masks")
        parser.add_argument("--exclude", nargs="*", default=[], help="names of sequences to leave out")
    if steps:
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


def read_calibration_images(folder: Path | None) -> list[NDArray[np.uint8]]:
    """Return some RGB images of a folder with images and masks, evenly spaced; none without a folder."""
    if not folder:
        return []
    cutouts = CutoutFolder(folder)
    return [cutouts[index].image for index in range(0, len(cutouts), -(-len(cutouts) // _CALIBRATION))]
