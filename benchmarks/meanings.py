"""Does a click on a real small flaw mean that flaw?

    python benchmarks/meanings.py DATA MATTES [--fit]

MATTES/SET/NAME has the output of `isomer segment --format mattes` for each video of the sets `davis-train`, `whole`,
`hard` and `large`. The flaws of the first two are where those differ from the true masks. The others are in
`flaws.tsv`, as model-labelled polygons for the mattes of 0.8.0.

A meaning is right if it mends half of the flaw, and if at most a quarter of what it changes was right before. Every
other video belongs to the half `fitting`. With `--fit`, the weights of the ranking are fitted on that half, with a
click near the middle of each flaw and one anywhere on it.
"""

import argparse
import csv
import math
from collections.abc import Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.corrections.flaws import WEIGHTS, FlawSearch, Proposal, Traits
from isomer.corrections.parts import grow, select_touching
from isomer.flow.frame_window import MAP_SIZE, choose_map_shape
from isomer.flow.shot import limit_size
from isomer.masks import Mask, label_mask
from isomer.media import Frame, open_frames
from isomer.media.frame import seek_frames
from isomer.media.images.files import read_gray
from isomer.objects.geometry import Point, coverage, depth_in, distance_to
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2, load_sam2

_FLAWS_PER_VIDEO, _FRAMES_PER_VIDEO = 10, 14
_MIN_DEPTH, _MIN_REACH = 2, 7  # half the thickness of a flaw, and how far it leaves the true outline, in pixels
_MIN_AREA = 80  # pixels of a flaw; most smaller ones are slips of the true masks
_MAX_AREA = 0.25  # of a small flaw, as a fraction of the object's
_TOLERANCE = 2  # pixels of a map by which a true outline may be off
_MIN_MENDED, _MAX_HARM = 0.5, 0.25
_DECAY = 0.15  # of the weights in fitting


class Flaw(NamedTuple):
    """A click with what it should change. The masks have the size of the tracker's maps."""

    video: str
    frame: Frame
    shown: Mask
    adds: bool
    point: Point
    region: Mask
    may_change: Mask

    def is_meant_by(self, meaning: Mask) -> bool:
        """Return whether changing some pixels mends the flaw."""
        changed = meaning & (self.shown != self.adds)
        return coverage(changed, self.region) >= _MIN_MENDED and coverage(~self.may_change, changed) <= _MAX_HARM


def to_map(values: np.ndarray, frame: Frame) -> np.ndarray:
    """Return a plane at the size of the tracker's maps of a frame."""
    return cv2.resize(values, choose_map_shape(frame)[::-1], interpolation=cv2.INTER_AREA)


def choose_point(pixels: Mask, random: np.random.Generator) -> Point:
    """Return one of some pixels."""
    row, column = random.choice(np.argwhere(pixels))
    return (column + 0.5) / pixels.shape[1], (row + 0.5) / pixels.shape[0]


def find_flaws(video: Path, true_masks: Path, mattes: Path) -> list[Flaw]:
    """Return some flaws of a video with true masks, each clicked somewhere near its middle."""
    random, flaws = np.random.default_rng(0), []
    files = sorted(true_masks.glob("*.png"))
    files = {int(file.stem): file for file in files[:: math.ceil(len(files) / _FRAMES_PER_VIDEO)]}
    for frame in (frame for frame in open_frames(video) if frame.index in files):
        true = to_map(read_gray(files[frame.index]), frame)
        shown = to_map(read_gray(mattes / files[frame.index].name), frame) > 127
        for adds, wrong, may_change in (
            (True, ~shown & (true > 191), true > 63),
            (False, shown & (true < 64), true < 192),
        ):
            reach = distance_to(shown if adds else ~may_change)
            count, regions = label_mask(select_touching(wrong, wrong, shown & ~wrong, rim=1))
            for region in (regions == number for number in range(1, count)):
                if reach[region].max() < _MIN_REACH or not _MIN_AREA <= region.sum() <= _MAX_AREA * (true > 0).sum():
                    continue
                if (depth := depth_in(region)).max() >= _MIN_DEPTH:
                    point = choose_point(depth >= 0.75 * depth.max(), random)
                    flaws.append(Flaw(mattes.name, frame, shown, adds, point, region, grow(may_change, _TOLERANCE)))
    # A person is likelier to click a larger flaw.
    return sorted(flaws, key=lambda flaw: random.exponential() / flaw.region.sum())[:_FLAWS_PER_VIDEO]


def read_labelled_flaws(data: Path, mattes: Path) -> Iterator[Flaw]:
    """Yield the flaws of `flaws.tsv`."""

    def draw_polygon(corners: str, frame: Frame) -> Mask:
        image = np.zeros(frame.size[::-1], np.uint8)
        if corners != "-":
            cv2.fillPoly(image, [np.array([corner.split(",") for corner in corners.split()], np.int32)], 255)
        return to_map(image, frame) > 127

    lines = Path(__file__).with_name("flaws.tsv").read_text(encoding="utf-8").splitlines()
    for row in csv.DictReader(lines, delimiter="\t"):
        frame = next(seek_frames(open_frames(data / row["set"] / f"{row['video']}.mp4"), int(row["frame"])))
        shown = to_map(read_gray(mattes / row["set"] / row["video"] / f"{frame.index:05d}.png"), frame) > 127
        x, y = (np.array(row["point"].split(","), int) + 0.5) / frame.size
        adds, polygon = row["click"] == "add", draw_polygon(row["flaw"], frame)
        may_change = grow(polygon | draw_polygon(row["may_change"], frame), _TOLERANCE)
        yield Flaw(row["video"], frame, shown, adds, (x, y), polygon & (shown != adds), may_change)


def collect_flaws(data: Path, mattes: Path) -> dict[str, list[Flaw]]:
    """Return the flaws of each set."""
    davis = (
        find_flaws(folder / "frames", folder / "masks", mattes / "davis-train" / folder.name)
        for folder in sorted((data / "video" / "davis-train").glob("*/"))
    )
    whole = (
        find_flaws(video, video.with_suffix(""), mattes / "whole" / video.stem)
        for video in sorted((data / "whole").glob("*.mp4"))
    )
    labelled = read_labelled_flaws(data, mattes)
    return {"davis-train": [*chain(*davis)], "whole": [*chain(*whole)], "hard, large": [*labelled]}


class Trial(NamedTuple):
    """A flaw with the proposals for its click."""

    flaw: Flaw
    search: FlawSearch
    proposals: list[Proposal]


def click(flaw: Flaw, sam: Sam2) -> Trial:
    """Return the proposals for a flaw."""
    image = limit_size(flaw.frame.image, 2 * MAP_SIZE)
    search = FlawSearch(image, flaw.shown, flaw.shown != flaw.adds, flaw.point, flaw.adds)
    return Trial(flaw, search, search.propose(sam))


def move_click(flaw: Flaw) -> Flaw:
    """Return a flaw that is clicked anywhere but on its very rim, as people also do."""
    depth = depth_in(flaw.region)
    return flaw._replace(point=choose_point(depth >= min(_MIN_DEPTH, depth.max()), np.random.default_rng(0)))


def fit_weights(trials: Sequence[Trial]) -> Traits:
    """Return the weights under which the right proposals of each click are likeliest, by Newton's method."""
    traits = [np.array([proposal.traits for proposal in trial.proposals]) for trial in trials]
    rights = [np.array([trial.flaw.is_meant_by(proposal.mask) for proposal in trial.proposals]) for trial in trials]
    weights = np.zeros(len(WEIGHTS))
    for _ in range(20):
        gradient, curvature = -_DECAY * weights, _DECAY * np.eye(len(weights))
        for values, is_right in zip(traits, rights, strict=True):
            if is_right.any():
                odds = np.exp(values @ weights)
                gradient += np.average(values, 0, odds * is_right) - np.average(values, 0, odds)
                curvature += np.cov(values.T, aweights=odds, bias=True)
        weights += np.linalg.solve(curvature, gradient)
    return Traits(*weights.round(1).tolist())


def format_row(name: str, trials: Sequence[Trial], weights: Traits) -> str:
    """Return a row of the table, with percentages."""
    scores = []
    for flaw, search, proposals in trials:
        meanings = search.rank(proposals, weights) or [np.zeros_like(flaw.shown)]
        rights = [flaw.is_meant_by(meaning) for meaning in meanings]
        scores.append((rights[0], any(rights[:3]), coverage(~flaw.may_change, meanings[0]) > _MAX_HARM))
    return f"| {name} | {len(trials)} | " + " | ".join(f"{100 * mean:.0f}" for mean in np.mean(scores, 0)) + " |"


def report(sets: dict[str, list[Trial]], sam: Sam2, fits: bool) -> None:
    """Print the scores of both halves, and of each set."""
    videos = sorted({(name, trial.flaw.video) for name, trials in sets.items() for trial in trials})
    fitting, other = (
        [trial for name, video in videos[first::2] for trial in sets[name] if trial.flaw.video == video]
        for first in (0, 1)
    )
    moved = [click(move_click(trial.flaw), sam) for trial in fitting]
    weights = fit_weights(fitting + moved) if fits else WEIGHTS
    print(f"{weights}\n\n| | clicks | first is right | one of three is | first takes too much |\n|" + " --- |" * 5)
    for name, trials in {"fitting": fitting, "fitting, anywhere": moved, "the other half": other, **sets}.items():
        print(format_row(name, trials, weights))


def main() -> None:
    """Click all flaws, and print the scores."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", type=Path, help="folder with the sets")
    parser.add_argument("mattes", type=Path, help="folder with the automatic mattes of each set")
    parser.add_argument("--fit", action="store_true", help="fit the weights")
    arguments = parser.parse_args()
    sam, sets = load_sam2(Runtime()), collect_flaws(arguments.data, arguments.mattes)
    report({name: [click(flaw, sam) for flaw in flaws] for name, flaws in sets.items()}, sam, arguments.fit)


if __name__ == "__main__":
    main()
