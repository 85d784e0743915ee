"""Wrong points on the things that a subject holds, on those that only touch it, and on the subject itself.

    python benchmarks/points.py DATA [--votes] [--half choosing|reporting] [--masks FOLDER] [OPTIONS OF isomer segment]

DATA has the folders `fresh`, `whole` and `clips`, and `points.tsv` has model-labelled points in their videos. A point
on a subject or on a *held* thing is right if the mask comes within two pixels of it. One on a *touching* thing is right
if it is outside the mask. The scores are in percent, and each thing weighs the same.

Choose by the half `choosing` alone. Only its wrong things are listed, so that nothing gets fitted to the other half.
`--votes` scores the main network's maps of the labelled frames, without tracking. That is quick enough to compare
checkpoints: `--votes --half choosing --model FILE`.
"""

import argparse
import csv
import json
import shlex
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from itertools import islice
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import numpy as np
import whole

from isomer.errors import InputError
from isomer.flow.shot import Shot
from isomer.flow.warp import resize_map
from isomer.masks import Probability
from isomer.media import Frame, open_frames
from isomer.media.images.files import read_gray
from isomer.pipeline.maps.map_memory import MapMemory
from isomer.pipeline.stream_networks import StreamNetworks

TABLE = Path(__file__).with_suffix(".tsv")
HALVES = "choosing", "reporting"
COLUMNS = {
    "held": ("held",),
    "touching": ("touching",),
    "held and touching": ("held", "touching"),
    "subjects": ("subject",),
}
"""Kinds of things, by the name of their score."""


class Thing(NamedTuple):
    """A subject, or a thing beside it, in one video."""

    video: str  # path in DATA, without the suffix
    half: str
    kind: str  # subject, held or touching
    name: str


class Point(NamedTuple):
    """A pixel of a thing."""

    thing: Thing
    frame: int
    x: int
    y: int


def read_points(data: Path, halves: Sequence[str]) -> list[Point]:
    """Return the points of some halves. Raise `InputError` if DATA lacks one of their videos."""
    points = [
        Point(
            Thing(row["video"], row["half"], row["kind"], row["thing"]), *(int(row[key]) for key in Point._fields[1:])
        )
        for row in csv.DictReader(TABLE.read_text().splitlines(), delimiter="\t")
        if row["half"] in halves
    ]
    for point in points:
        if not (video := data / f"{point.thing.video}.mp4").is_file():
            raise InputError(f"{video}: not found; give the folder that has fresh, whole and clips")
    return points


class Voter:
    """Writes the votes of single frames, and loads the network only if one is missing."""

    def __init__(self, options: Sequence[str]) -> None:
        # Each frame is eligible, so that a labelled one gets the flow of a key frame.
        self._options = replace(whole.read_options(options), key_interval=1)

    @cached_property
    def _networks(self) -> StreamNetworks:
        return StreamNetworks(self._options)

    def write(self, video: Path, paths: Mapping[int, Path]) -> None:
        """Write the votes as 8-bit images of the video's size, to paths by the index of the frame."""
        if missing := [index for index, path in paths.items() if not path.exists()]:
            reach = self._options.max_step
            frames = list(islice(open_frames(video), max(missing) + reach + 1))
            for index in missing:
                start = max(index - reach, 0)
                vote = self._vote(frames[start : index + reach + 1], index - start)
                values = np.rint(255 * resize_map(vote, *frames[0].size[::-1]))
                whole.write_image(paths[index], values.astype(np.uint8))

    def _vote(self, frames: Sequence[Frame], position: int) -> Probability:
        """Return the vote of one of some frames; the others give it its flow."""
        networks = self._networks
        inputs = networks.inputs.create_in_shot(Shot(frames.__getitem__, range(len(frames))), position)
        memory = MapMemory(key_interval=1)
        return memory.update(inputs, partial(networks.predict, inputs), backward=None, frames=0)


def write_votes(data: Path, points: Sequence[Point], options: Sequence[str], folder: Path) -> None:
    """Write the votes of the labelled frames that a folder lacks."""
    voter, record = Voter(options), folder / "options.json"
    if any(folder.rglob("*.png")) and (earlier := json.loads(record.read_text())) != list(options):
        raise InputError(
            f"{folder}: contains votes made with {shlex.join(earlier) or 'no options'}; use another folder"
        )
    folder.mkdir(parents=True, exist_ok=True)
    record.write_text(json.dumps(list(options)))
    for video in _list_videos(points):
        paths = {point.frame: _locate_mask(folder, point) for point in points if point.thing.video == video}
        voter.write(data / f"{video}.mp4", paths)


def write_mattes(data: Path, points: Sequence[Point], options: Sequence[str], folder: Path) -> None:
    """Run the command on the labelled videos that a folder lacks."""
    for video in _list_videos(points):
        whole.segment(data / f"{video}.mp4", folder / video, options)


def check_points(points: Iterable[Point], folder: Path) -> dict[Thing, list[bool]]:
    """Return whether each point of each thing is wrong in the masks of a folder."""
    errors: dict[Thing, list[bool]] = {}
    for point in points:
        mask = read_gray(_locate_mask(folder, point)) > 127
        is_right = whole.is_point_right(mask, point.x, point.y, is_kept=point.thing.kind != "touching")
        errors.setdefault(point.thing, []).append(not is_right)
    return errors


def score(errors: Mapping[Thing, Sequence[bool]], half: str) -> dict[str, float]:
    """Return the percentages of wrong points in one half, by the names of `COLUMNS`."""
    shares = {thing: fmean(are_wrong) for thing, are_wrong in errors.items() if thing.half == half}
    return {
        column: 100 * fmean(share for thing, share in shares.items() if thing.kind in kinds)
        for column, kinds in COLUMNS.items()
    }


def _list_videos(points: Iterable[Point]) -> list[str]:
    return sorted({point.thing.video for point in points})


def _locate_mask(folder: Path, point: Point) -> Path:
    return folder / point.thing.video / f"{point.frame:05}.png"


def _print_tables(errors: Mapping[Thing, Sequence[bool]], halves: Sequence[str]) -> None:
    if listed := [thing for thing, are_wrong in errors.items() if thing.half == "choosing" and any(are_wrong)]:
        print("| video | kind | thing | wrong points |\n|" + " --- |" * 4)
        for thing in listed:
            print(f"| {thing.video} | {thing.kind} | {thing.name} | {sum(errors[thing])} of {len(errors[thing])} |")
        print()
    print(f"| half | {' | '.join(COLUMNS)} |\n|" + " --- |" * (len(COLUMNS) + 1))
    for half in halves:
        print(f"| {half} | {' | '.join(f'{value:.1f}' for value in score(errors, half).values())} |")


def main(argv: Sequence[str] | None = None) -> int:
    """Measure the videos and return the exit code."""
    formatter = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=formatter, allow_abbrev=False)
    parser.add_argument("data", type=Path, help="folder of the sets")
    parser.add_argument("--votes", action="store_true", help="score the main network alone")
    parser.add_argument("--half", choices=HALVES, help="measure only this half")
    parser.add_argument("--masks", type=Path, metavar="FOLDER", help="keep the masks here, and reuse those in it")
    arguments, options = parser.parse_known_args(argv)
    halves = [arguments.half] if arguments.half else HALVES
    try:
        points = read_points(arguments.data, halves)
        with tempfile.TemporaryDirectory() as temporary:
            root = arguments.masks or Path(temporary)
            write, folder = (write_votes, root / "votes") if arguments.votes else (write_mattes, root)
            write(arguments.data, points, options, folder)
            _print_tables(check_points(points, folder), halves)
    except InputError as error:
        print(error, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
