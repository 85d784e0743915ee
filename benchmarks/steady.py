"""Does a result depend on accidents? This needs no true masks.

    python benchmarks/steady.py VIDEO_OR_SEQUENCE ... [--frames N] [--masks FOLDER] [--quality Q]

The first frames of each video run four times: as they are, mirrored, backward, and from a later first frame. The table
has the overlap of each other run with the plain one: the mean intersection over union of their masks, in percent. A
video is *unsteady* if one of these is below 95. A sequence is a folder with its images in `frames`.

The script uses only the public interface, so it measures any installed version.
"""

import argparse
import math
import sys
from collections.abc import Iterator, Sequence
from itertools import islice
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

import isomer
from isomer.errors import InputError

FRAMES = 36
MIN_OVERLAP = 95
_LATER = 5  # frames that the fourth run leaves out

type Masks = NDArray[np.bool_]
"""The masks of a video, [T, H, W]."""


class Overlaps(NamedTuple):
    """How well three other runs of a video agree with the plain one, in percent."""

    mirrored: float
    backward: float
    later: float


def measure_overlap(masks: Masks, others: Masks) -> float:
    """Return the mean intersection over union of two runs in percent; two empty masks agree."""
    common, united = (masks & others).sum((1, 2)), (masks | others).sum((1, 2))
    return 100 * fmean(np.where(united > 0, common / united.clip(1), 1))


def measure(
    video: Path, segmenter: isomer.Segmenter, count: int = FRAMES, folder: Path | None = None, with_later: bool = True
) -> Overlaps:
    """Run the first frames of a video three or four times; a folder keeps the masks, and those in it serve again."""
    frames = isomer.open_frames(video / "frames" if video.is_dir() else video)
    images = [frame.image for frame in islice(frames, count)]
    if len(images) <= _LATER:
        raise InputError(f"{video}: has only {len(images)} frames; give a video of more than {_LATER}")

    def run(name: str, inputs: Sequence[NDArray[np.uint8]]) -> Masks:
        file = folder and folder / f"{video.stem}.{name}.npz"
        if file and file.exists():
            return np.load(file)["masks"]
        masks = np.array([frame.mask() for frame in segmenter(map(np.ascontiguousarray, inputs))])
        if file:
            file.parent.mkdir(parents=True, exist_ok=True)
            unfinished = file.with_suffix(".part.npz")  # a stopped run must not leave half a file for the next
            np.savez_compressed(unfinished, masks=masks)
            unfinished.replace(file)
        return masks

    plain = run("plain", images)
    mirrored = run("mirrored", [image[:, ::-1] for image in images])[:, :, ::-1]
    backward = run("backward", images[::-1])[::-1]
    later = measure_overlap(plain[_LATER:], run("later", images[_LATER:])) if with_later else math.nan
    return Overlaps(measure_overlap(plain, mirrored), measure_overlap(plain, backward), later)


def count_unsteady(overlaps: Sequence[Overlaps], *, with_later: bool) -> int:
    """Return the number of unsteady videos, by all runs or by the mirrored and the backward one."""
    return sum(min(row if with_later else row[:2]) < MIN_OVERLAP for row in overlaps)


def _list_rows(arguments: argparse.Namespace) -> Iterator[str]:
    segmenter, rows = isomer.Segmenter(quality=arguments.quality), []
    yield "| video | mirrored | backward | later |\n| --- | --- | --- | --- |"
    for video in arguments.videos:
        rows.append(measure(video, segmenter, arguments.frames, arguments.masks))
        yield f"| {video.stem} | {' | '.join(f'{overlap:.1f}' for overlap in rows[-1])} |"
    three, four = (count_unsteady(rows, with_later=with_later) for with_later in (False, True))
    yield f"\nUnsteady: {three} of {len(rows)} videos without the later run, and {four} with it."


def main(argv: Sequence[str] | None = None) -> int:
    """Print the table and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("videos", type=Path, nargs="+", help="videos, or folders of sequences")
    parser.add_argument("--frames", type=int, default=FRAMES, metavar="N", help="frames of each video")
    parser.add_argument("--masks", type=Path, metavar="FOLDER", help="keep the masks here, and reuse those in it")
    parser.add_argument("--quality", default="default", help="fast, default or best")
    try:
        for row in _list_rows(parser.parse_args(argv)):
            print(row, flush=True)
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
