"""Does a click on a real small flaw mean that flaw?

    python benchmarks/meanings.py DATA FIRST_RUNS [--fit]

FIRST_RUNS keeps the automatic maps of the sets `davis-train`, `whole`, `hard` and `large`; missing ones are computed.
The flaws of the first two sets are where their cutouts differ from the true masks. The others are in `flaws.tsv`, as
model-labelled polygons for the cutouts of 0.8.0, and count if they are still there.

A meaning is right if it mends half of the flaw, and if at most a quarter of what it changes was right before. Every
other video belongs to the half `fitting`. With `--fit`, the weights of the ranking are fitted on that half, with a
click near the middle of each flaw and one anywhere on it.
"""

import argparse
import csv
import math
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from itertools import chain
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.corrections.flaws import WEIGHTS, FlawSearch, Proposal, Traits
from isomer.corrections.layers import Layers
from isomer.corrections.parts import grow, select_touching
from isomer.corrections.workspace import Workspace
from isomer.masks import Mask, label_mask
from isomer.media import open_frames
from isomer.media.images.files import read_gray
from isomer.objects.geometry import Point, cell_at, coverage, depth_in, distance_to
from isomer.options import VideoOptions
from isomer.pipeline import create_results
from isomer.runtime import Runtime
from isomer.runtime.networks.sam2 import Sam2, load_sam2
from isomer.storage import Results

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
    image: np.ndarray
    layers: Layers
    adds: bool
    point: Point
    region: Mask
    may_change: Mask

    def is_meant_by(self, meaning: Mask) -> bool:
        """Return whether changing some pixels mends the flaw."""
        changed = meaning & self.layers.find_changeable(self.adds)
        return coverage(changed, self.region) >= _MIN_MENDED and coverage(~self.may_change, changed) <= _MAX_HARM


@contextmanager
def open_video(video: Path, first_run: Path) -> Iterator[Workspace]:
    """Yield a video with its automatic maps, which are kept in a file."""
    frames, options = open_frames(video), VideoOptions()
    if not first_run.exists():
        first_run.parent.mkdir(parents=True, exist_ok=True)
        with create_results(frames, options) as results:
            results.save(first_run)
    with Results.open(first_run) as results:
        workspace = Workspace(frames, results, options.preset_values, Runtime())
        with closing(workspace):
            yield workspace


def to_map(values: np.ndarray, shown: Mask) -> np.ndarray:
    """Return a plane at the size of a frame's mask."""
    return cv2.resize(values, shown.shape[::-1], interpolation=cv2.INTER_AREA)


def read_frame(workspace: Workspace, position: int, adds: bool) -> tuple[np.ndarray, Layers]:
    """Return the image and the layers on which a click is read."""
    image = workspace.open_tracker(position).shot.image(position)
    return image, workspace.read_seen(position, adds, has_bystanders=False)


def choose_point(pixels: Mask, random: np.random.Generator) -> Point:
    """Return one of some pixels."""
    row, column = random.choice(np.argwhere(pixels))
    return (column + 0.5) / pixels.shape[1], (row + 0.5) / pixels.shape[0]


def list_small_flaws(shown: Mask, true: np.ndarray) -> Iterator[tuple[bool, Mask, Mask]]:
    """Yield whether each small flaw of a frame is missing, its pixels, and those that a correction may change."""
    for adds, wrong, may_change in (True, ~shown & (true > 191), true > 63), (False, shown & (true < 64), true < 192):
        reach = distance_to(shown if adds else ~may_change)
        count, regions = label_mask(select_touching(wrong, wrong, shown & ~wrong, rim=1))
        for region in (regions == number for number in range(1, count)):
            is_small = _MIN_AREA <= np.count_nonzero(region) <= _MAX_AREA * np.count_nonzero(true)
            if is_small and reach[region].max() >= _MIN_REACH and depth_in(region).max() >= _MIN_DEPTH:
                yield adds, region, grow(may_change, _TOLERANCE)


def find_flaws(video: Path, true_masks: Path, first_run: Path) -> list[Flaw]:
    """Return some flaws of a video with true masks, each clicked somewhere near its middle."""
    random, found, flaws = np.random.default_rng(0), [], []
    files = sorted(true_masks.glob("*.png"))
    with open_video(video, first_run) as workspace:
        for file in files[:: math.ceil(len(files) / _FRAMES_PER_VIDEO)]:
            shown = workspace.read_alpha(position := int(file.stem)) > 0.5
            found += [(position, *flaw) for flaw in list_small_flaws(shown, to_map(read_gray(file), shown))]
        found.sort(key=lambda flaw: random.exponential() / flaw[2].sum())  # a larger flaw is likelier to be clicked
        for position, adds, region, may_change in found[:_FLAWS_PER_VIDEO]:
            depth = depth_in(region)
            point = choose_point(depth >= 0.75 * depth.max(), random)
            flaws.append(Flaw(first_run.stem, *read_frame(workspace, position, adds), adds, point, region, may_change))
    return flaws


def draw_polygon(corners: str, shape: tuple[int, ...]) -> np.ndarray:
    """Return an image of a polygon of `flaws.tsv`."""
    image = np.zeros(shape, np.uint8)
    if corners != "-":
        cv2.fillPoly(image, [np.array([corner.split(",") for corner in corners.split()], np.int32)], 255)
    return image


def read_labelled_flaws(data: Path, first_runs: Path) -> Iterator[Flaw]:
    """Yield the flaws of `flaws.tsv` that are still there."""
    lines = Path(__file__).with_name("flaws.tsv").read_text(encoding="utf-8").splitlines()
    for row in csv.DictReader(lines, delimiter="\t"):
        name, adds = Path(row["set"], row["video"]), row["click"] == "add"
        with open_video(data / name.with_suffix(".mp4"), first_runs / name.with_suffix(".zip")) as workspace:
            (image, layers), shape = read_frame(workspace, int(row["frame"]), adds), workspace.frame_shape
            wrong = layers.main_mask != adds
        x, y = (np.array(row["point"].split(","), int) + 0.5) / shape[::-1]
        polygon, more = (to_map(draw_polygon(row[key], shape), wrong) > 127 for key in ("flaw", "may_change"))
        if wrong[cell_at((x, y), wrong.shape)] and coverage(wrong, polygon) >= _MIN_MENDED:
            yield Flaw(row["video"], image, layers, adds, (x, y), polygon & wrong, grow(polygon | more, _TOLERANCE))


def collect_flaws(data: Path, first_runs: Path) -> dict[str, list[Flaw]]:
    """Return the flaws of each set."""
    davis = (
        find_flaws(folder / "frames", folder / "masks", first_runs / "davis-train" / f"{folder.name}.zip")
        for folder in sorted((data / "video" / "davis-train").glob("*/"))
    )
    whole = (
        find_flaws(video, video.with_suffix(""), first_runs / "whole" / f"{video.stem}.zip")
        for video in sorted((data / "whole").glob("*.mp4"))
    )
    labelled = read_labelled_flaws(data, first_runs)
    return {"davis-train": [*chain(*davis)], "whole": [*chain(*whole)], "hard, large": [*labelled]}


class Trial(NamedTuple):
    """A flaw with the proposals for its click."""

    flaw: Flaw
    search: FlawSearch
    proposals: list[Proposal]


def click(flaw: Flaw, sam: Sam2) -> Trial:
    """Return the proposals for a flaw."""
    search = FlawSearch(flaw.image, flaw.layers, flaw.point, flaw.adds)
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
        meanings = search.rank(proposals, weights) or [np.zeros_like(flaw.region)]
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
    parser.add_argument("first_runs", type=Path, help="folder in which the automatic maps are kept")
    parser.add_argument("--fit", action="store_true", help="fit the weights")
    arguments = parser.parse_args()
    sam, sets = load_sam2(Runtime()), collect_flaws(arguments.data, arguments.first_runs)
    report({name: [click(flaw, sam) for flaw in flaws] for name, flaws in sets.items()}, sam, arguments.fit)


if __name__ == "__main__":
    main()
