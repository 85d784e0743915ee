"""A simulated person mends sequences. Do the flaws go, and does a correction harm other frames?

    python benchmarks/corrections.py DATASET [--sequences NAME ... | --all] [--rounds 5] [--paint] [--first-runs FOLDER]

DATASET is in the DAVIS layout; the first 40 frames of each sequence count. The person clicks the middle of the thickest
wrong region of all frames, never twice at one place, takes the first meaning and undoes nothing. With `--paint`, the
person gives that frame's mask with this region put right. The person stops once no frame is flawed.

    flawed    percent of the frames with a wrong region that holds a disc of 1.5 % of the diagonal
    harmed    frames that a correction has made worse by more than a point of J, for each correction
    worse     percent of the corrections after which the sequence's mean J is lower by more than 0.1
    gaps      frames that keep a flaw between two that a correction has rid of it, in all corrections
    seconds   processor time of a correction, without outputs; the networks are loaded in the first sequence
"""

import argparse
import math
import tempfile
import time
import warnings
from collections.abc import Iterator, Sequence
from itertools import pairwise
from pathlib import Path
from statistics import fmean, median
from typing import NamedTuple

import cv2
import numpy as np

from isomer import Session
from isomer.corrections.applying import CorrectionWarning
from isomer.corrections.parts import grow
from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.masks import Mask, create_disc, touched_regions
from isomer.media import FrameSource, open_frames
from isomer.media.annotations.rle import encode_rle
from isomer.media.images.files import read_gray
from isomer.media.reading.sampling import select_frames
from isomer.objects.corrections import Correction
from isomer.objects.geometry import remove_thin
from isomer.options import VideoOptions
from isomer.pipeline import create_results, read_results
from isomer.storage import Results

SEQUENCES = [
    "bmx-bumps",
    "breakdance-flare",
    "dance-jump",
    "horsejump-low",
    "scooter-gray",
    "tennis",
    "hockey",
    "swing",
]
"""Those of `davis-train` for which there are floors."""

_FRAMES = 40
_FLAW_RADIUS = 0.0075  # as a fraction of the frame's diagonal
_SAME_PLACE = 8  # pixels around a click in which the person does not click again
_MIN_MENDED = 30  # pixels from which on a frame has lost a flaw, or kept it


class Flaw(NamedTuple):
    """The middle of a wrong region."""

    frame: int
    x: int
    y: int
    is_missing: bool


class Outcome(NamedTuple):
    """A sequence before and after its corrections."""

    j: tuple[float, float]
    flawed: tuple[float, float]
    gains: list[np.ndarray]  # of J in each frame, by each correction
    seconds: list[float]  # of each correction
    gaps: int


def measure_depth(region: Mask) -> np.ndarray:
    """Return the distance of each pixel from the outline of a region or the border of the frame."""
    return cv2.distanceTransform(np.pad(region, 1).view(np.uint8), cv2.DIST_L2, 3)[1:-1, 1:-1]


def measure_j(masks: Sequence[Mask], truth: Sequence[Mask]) -> np.ndarray:
    """Return J of each frame in percent; 100 if both masks are empty."""
    common, union = (np.count_nonzero(join(masks, truth), axis=(1, 2)) for join in (np.logical_and, np.logical_or))
    return np.where(union > 0, 100 * common / np.maximum(union, 1), 100.0)


def list_flaws(
    masks: Sequence[Mask], truth: Sequence[Mask], tried: Sequence[Flaw] = ()
) -> Iterator[tuple[float, Flaw]]:
    """Yield the thickest flaw of each kind in each frame, after its radius."""
    for frame, (mask, true) in enumerate(zip(masks, truth, strict=True)):
        for is_missing, wrong in (True, true & ~mask), (False, mask & ~true):
            depth = measure_depth(wrong)
            for _, x, y, _ in (flaw for flaw in tried if flaw.frame == frame):
                depth[max(y - _SAME_PLACE, 0) : y + _SAME_PLACE + 1, max(x - _SAME_PLACE, 0) : x + _SAME_PLACE + 1] = 0
            if depth.max() > _FLAW_RADIUS * math.hypot(*mask.shape):
                y, x = np.unravel_index(depth.argmax(), depth.shape)
                yield float(depth.max()), Flaw(frame, int(x), int(y), is_missing)


def measure_flawed(masks: Sequence[Mask], truth: Sequence[Mask]) -> float:
    """Return the percentage of the frames that have a flaw."""
    return 100 * len({flaw.frame for _, flaw in list_flaws(masks, truth)}) / len(masks)


def count_gaps(before: Sequence[Mask], after: Sequence[Mask], truth: Sequence[Mask]) -> int:
    """Return the number of frames that keep a flaw, although the nearest changed frames on both sides lose it there."""
    mended = [
        remove_thin((old != true) & (new == true), 3) for old, new, true in zip(before, after, truth, strict=True)
    ]
    areas = [np.count_nonzero(pixels) for pixels in mended]
    gaps = 0
    for first, last in pairwise(frame for frame, area in enumerate(areas) if area >= _MIN_MENDED):
        place = grow(mended[first], _SAME_PLACE / 2) & grow(mended[last], _SAME_PLACE / 2)
        for frame in range(first + 1, last):
            is_kept = (after[frame] != truth[frame]) & (truth[frame] == truth[first][mended[first]][0])
            kept = np.count_nonzero(remove_thin(is_kept, 3) & place)
            gaps += kept >= max(_MIN_MENDED, min(areas[first], areas[last]) / 2)
    return gaps


def mark_flaw(flaw: Flaw, mask: Mask, true: Mask, paints: bool) -> Correction:
    """Return the person's correction of a flaw, given the masks of its frame."""
    if not paints:
        points = (((flaw.x + 0.5) / mask.shape[1], (flaw.y + 0.5) / mask.shape[0]),)
        return Correction(flaw.frame, add=points) if flaw.is_missing else Correction(flaw.frame, remove=points)
    wrong, spot, disc = (mask != true) & (true == flaw.is_missing), np.zeros_like(mask), create_disc(2)
    spot[flaw.y, flaw.x] = True
    core = touched_regions(cv2.morphologyEx(wrong.view(np.uint8), cv2.MORPH_OPEN, disc) > 0, spot)
    region = wrong & (cv2.dilate(core.view(np.uint8), disc) > 0)  # a brush does not follow a rim of one pixel
    return Correction(flaw.frame, mask=dict(encode_rle((mask ^ region).view(np.uint8))))


def mend(frames: FrameSource, results: Results, truth: Sequence[Mask], rounds: int, paints: bool) -> Outcome:
    """Let the person correct some results."""

    def read_masks() -> list[Mask]:
        return [frame.mask() for frame in read_results(frames, results, VideoOptions(), keeps_network=True)]

    first = masks = read_masks()
    tried, gains, seconds, gaps = list[Flaw](), [], [], 0
    with Session(frames, results) as session, warnings.catch_warnings():
        warnings.simplefilter("ignore", CorrectionWarning)
        while len(tried) < rounds and (flaws := list(list_flaws(masks, truth, tried))):
            _, flaw = max(flaws, key=lambda item: item[0])
            tried.append(flaw)
            start = time.process_time()
            session.add(mark_flaw(flaw, masks[flaw.frame], truth[flaw.frame], paints))
            session.finish()
            seconds.append(time.process_time() - start)
            before, masks = masks, read_masks()
            gains.append(measure_j(masks, truth) - measure_j(before, truth))
            gaps += count_gaps(before, masks, truth)
    j = measure_j(first, truth).mean(), measure_j(masks, truth).mean()
    return Outcome(j, (measure_flawed(first, truth), measure_flawed(masks, truth)), gains, seconds, gaps)


def mend_dataset(
    dataset: Path, names: Sequence[str], first_runs: Path, rounds: int = 5, paints: bool = False
) -> Iterator[Outcome]:
    """Yield the outcome of each sequence. The automatic masks are kept in `first_runs`, and reused."""
    frame_folders, mask_files = find_frame_folders(dataset), find_mask_files(dataset)
    first_runs.mkdir(parents=True, exist_ok=True)
    for name in names:
        truth = [read_gray(file) > 0 for _, file in sorted(mask_files[name].items())[:_FRAMES]]
        frames = select_frames(open_frames(frame_folders[name]), 1, None, len(truth) - 1)
        if not (path := first_runs / f"{name}.zip").exists():
            with create_results(frames, VideoOptions(objects=True)) as results:
                results.save(path)
        with Results.open(path) as stored, stored.copy() as results:
            yield mend(frames, results, truth, rounds, paints)


def summarize(outcomes: Sequence[Outcome]) -> dict[str, float]:
    """Return the scores after the corrections."""
    gains = [gain for outcome in outcomes for gain in outcome.gains] or [np.zeros(1)]
    return {
        "J": fmean(outcome.j[1] for outcome in outcomes),
        "flawed": fmean(outcome.flawed[1] for outcome in outcomes),
        "harmed": fmean(np.count_nonzero(gain < -1) for gain in gains),
        "worse": 100 * fmean(gain.mean() < -0.1 for gain in gains),
        "gaps": sum(outcome.gaps for outcome in outcomes),
    }


def format_row(name: str, outcomes: Sequence[Outcome]) -> str:
    """Return a row of the table."""
    scores, seconds = summarize(outcomes), [value for outcome in outcomes for value in outcome.seconds]
    j, flawed = fmean(outcome.j[0] for outcome in outcomes), fmean(outcome.flawed[0] for outcome in outcomes)
    return (
        f"| {name} | {len(seconds)} | {j:.1f} to {scores['J']:.1f} | {flawed:.0f} to {scores['flawed']:.0f} "
        f"| {scores['harmed']:.2f} | {scores['worse']:.1f} | {scores['gaps']} | {median(seconds or [0]):.1f} |"
    )


def main() -> None:
    """Print the scores of each sequence and of all."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dataset", type=Path, help="dataset in the DAVIS layout")
    parser.add_argument("--sequences", nargs="+", default=SEQUENCES, metavar="NAME", help="measure these")
    parser.add_argument("--all", action="store_true", help="measure all sequences")
    parser.add_argument("--rounds", type=int, default=5, help="largest number of corrections of a sequence")
    parser.add_argument("--paint", action="store_true", help="give masks, not clicks")
    parser.add_argument("--first-runs", type=Path, metavar="FOLDER", help="keep the automatic masks here")
    arguments = parser.parse_args()
    names = sorted(find_mask_files(arguments.dataset)) if arguments.all else arguments.sequences
    print("| | corrections | J | flawed | harmed | worse | gaps | seconds |\n|" + " --- |" * 8)
    with tempfile.TemporaryDirectory() as temporary:
        first_runs, outcomes = arguments.first_runs or Path(temporary), []
        mended = mend_dataset(arguments.dataset, names, first_runs, arguments.rounds, arguments.paint)
        for name, outcome in zip(names, mended, strict=True):
            outcomes.append(outcome)
            print(format_row(name, [outcome]), flush=True)
    print(format_row("**all**", outcomes))


if __name__ == "__main__":
    main()
