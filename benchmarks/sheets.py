"""Sheets of consecutive frames over a photograph or white, to look at every frame of a video without true masks.

    python benchmarks/sheets.py VIDEO ... -o FOLDER [--frames FIRST LAST] [--photo PHOTO] [--mattes FOLDER]
        [--stages] [OPTIONS OF isomer segment]

Each sheet has up to 16 numbered frames, and is named `VIDEO-FIRST-LAST.png`. The whole video is segmented even for a
few frames, so that they are what a user gets. `whole.py` and this script can use the same folder of mattes.

`--stages` shows where a video goes wrong first. Each row has the vote, the agreed mask, the map and the alpha of one
frame, over magenta. The rows are the anchors, or all of `--frames`.
"""

import argparse
import sys
import tempfile
from collections.abc import Sequence
from itertools import islice
from pathlib import Path

import numpy as np
import stages
import whole

from isomer.errors import InputError

_SHEET_FRAMES, _SHEET_ROWS = 16, 4  # frames on a sheet of composites, and on one of stages
_TILE = (500, 500)  # largest size of a frame on a sheet, as (width, height)
_WHITE = np.full((1, 1, 3), 255, np.uint8)


def select_frames(video: Path, ends: Sequence[int] | None) -> range:
    """Return the indices of a video's frames from the first to the last of `ends`, or of all."""
    count = sum(1 for _ in whole.read_images(video)) if video.is_file() else 0
    if count < 2:
        raise InputError(f"{video}: not a video; check the path")
    first, last = ends or (0, count - 1)
    if not 0 <= first <= last < count:
        raise InputError(f"--frames {first} {last}: must be 0 to {count - 1} for {video}, the lower one first")
    return range(first, last + 1)


def write_sheets(arguments: argparse.Namespace, options: Sequence[str], folder: Path) -> None:
    """Write the sheets and print their paths; `folder` takes the mattes."""
    if arguments.out.is_file():
        raise InputError(f"{arguments.out}: not a folder; give one for the sheets")
    if arguments.stages and (arguments.photo or arguments.mattes):
        raise InputError("--stages: runs the networks itself and draws over magenta; leave out --photo and --mattes")
    photo = whole.read_photo(arguments.photo) if arguments.photo else _WHITE
    selections = {video: select_frames(video, arguments.frames) for video in arguments.videos}
    for video, indices in selections.items():
        if arguments.stages:
            name, count = f"{video.stem}-stages", _SHEET_ROWS
            tiles = stages.draw_stages(video, options, indices if arguments.frames else None, _TILE)
        else:
            name, count = video.stem, _SHEET_FRAMES
            whole.segment(video, folder / video.stem, options)
            tiles = zip(indices, whole.draw_composites(video, folder / video.stem, photo, indices, _TILE), strict=True)
        while sheet := dict(islice(tiles, count)):
            path = arguments.out / f"{name}-{min(sheet):05}-{max(sheet):05}.png"
            images = list(sheet.values())
            whole.write_image(path, np.vstack(images) if arguments.stages else whole.arrange_tiles(images))
            print(path, flush=True)


def main(argv: Sequence[str] | None = None) -> int:
    """Draw the videos and return the exit code."""
    formatter = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=formatter, allow_abbrev=False)
    parser.add_argument("videos", type=Path, nargs="+", metavar="VIDEO", help="videos to draw")
    parser.add_argument("-o", "--out", type=Path, required=True, metavar="FOLDER", help="write the sheets here")
    parser.add_argument("--frames", type=int, nargs=2, metavar=("FIRST", "LAST"), help="draw only these, from 0")
    parser.add_argument("--photo", type=Path, help="background (default: white)")
    parser.add_argument("--mattes", type=Path, metavar="FOLDER", help="keep the mattes here, and reuse those in it")
    parser.add_argument("--stages", action="store_true", help="draw vote, agreed mask, map and alpha side by side")
    arguments, options = parser.parse_known_args(argv)
    try:
        with tempfile.TemporaryDirectory() as temporary:
            write_sheets(arguments, options, arguments.mattes or Path(temporary))
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
