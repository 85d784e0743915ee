"""J&F of sequences after each click of a simulated user.

    python benchmarks/corrections.py DATASET... [--clicks 5] [--every 3] [--true-masks | --fading] [--redraw]

The user selects the frame with the most wrong pixels, and clicks into the middle of its largest wrong region, to add or
to remove it. Project files are created once, in --projects; each run removes their earlier corrections. J and F follow
the official protocol.
"""

from __future__ import annotations

import argparse
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.masks import Mask
from isomer.media.annotations.rle import encode_rle
from isomer.media.images.files import read_gray
from isomer.metrics import BoundaryAccuracy, RegionSimilarity
from isomer.objects.corrections import Correction
from isomer.options import VideoOptions
from isomer.pipeline import add_corrections, find_objects, open_project
from isomer.results.project import read_project
from isomer.segment.edges.stream import refine_edges
from isomer.segment.key_frames import Prediction
from isomer.segment.segmenter import upsample_predictions
from isomer.spool import probability_from_uint8

User = Callable[[Sequence[int], Sequence[Mask], Sequence[Mask]], Correction | None]
"""Corrects one of the frames, given with their masks and their true masks; None if all pixels are right."""


class Score(NamedTuple):
    """Score of a sequence after some clicks.

    Attributes:
        accuracy: Mean J&F of the frames in percent.
        seconds: Time to correct the maps of the sequence.
    """

    accuracy: float
    seconds: float


def click_on_error(frames: Sequence[int], masks: Sequence[Mask], truth: Sequence[Mask]) -> Correction | None:
    """Click into the middle of the largest wrong region of the frame with the most wrong pixels."""
    worst = _find_worst(masks, truth)
    errors = [truth[worst] & ~masks[worst], masks[worst] & ~truth[worst]]
    regions = [(area, region, is_missing) for is_missing, error in zip((True, False), errors, strict=True)
               for area, region in _regions(error)]  # fmt: skip
    if not regions:
        return None
    _, region, is_missing = max(regions, key=lambda entry: entry[0])
    depth = cv2.distanceTransform(np.pad(region.view(np.uint8), 1), cv2.DIST_L2, 5)[1:-1, 1:-1]
    row, column = np.unravel_index(int(depth.argmax()), depth.shape)
    height, width = depth.shape
    point = ((float(column) + 0.5) / width, (float(row) + 0.5) / height)
    return Correction(frames[worst], **{"add" if is_missing else "remove": (point,)})


def click_without_holding(frames: Sequence[int], masks: Sequence[Mask], truth: Sequence[Mask]) -> Correction | None:
    """Click as `click_on_error` does, with the fading corrections of version 0.2."""
    correction = click_on_error(frames, masks, truth)
    return correction and replace(correction, holds=False)


def paint_true_mask(frames: Sequence[int], masks: Sequence[Mask], truth: Sequence[Mask]) -> Correction | None:
    """Replace the mask of the frame with the most wrong pixels by the true one: what better clicks could reach."""
    worst = _find_worst(masks, truth)
    return Correction(frames[worst], mask=dict(encode_rle(truth[worst].view(np.uint8))))


def _find_worst(masks: Sequence[Mask], truth: Sequence[Mask]) -> int:
    return max(range(len(masks)), key=lambda position: int((masks[position] ^ truth[position]).sum()))


def _regions(error: Mask) -> Iterator[tuple[int, Mask]]:
    """Yield the area and the mask of each connected region."""
    count, labels, statistics, _ = cv2.connectedComponentsWithStats(error.view(np.uint8), connectivity=4)
    for label in range(1, count):
        yield int(statistics[label, cv2.CC_STAT_AREA]), labels == label


def read_masks(project: Path, positions: Sequence[int]) -> list[Mask]:
    """Return the masks of some frames, as `isomer segment` writes them."""
    with open_project(project) as opened:
        maps = opened.results.main_maps
        predictions = (
            Prediction(frame, probability_from_uint8(maps[position]), None)
            for position, frame in enumerate(opened.frames)
            if position in positions
        )
        return [result.mask(0.5) for result, _ in refine_edges(upsample_predictions(predictions), "refined")]


def score_masks(masks: Sequence[Mask], truth: Sequence[Mask]) -> float:
    """Return the mean J&F in percent."""
    j, f = RegionSimilarity(), BoundaryAccuracy()
    for mask, true in zip(masks, truth, strict=True):
        for measure in (j, f):
            measure.step(mask * np.uint8(255), true * np.uint8(255))
    return 50 * (j.result().mean + f.result().mean)


def correct_sequence(
    project: Path,
    annotations: Sequence[Path],
    clicks: int,
    every: int,
    user: User = click_on_error,
    redraw: bool = False,
) -> list[Score]:
    """Return the scores of a sequence after 0 to `clicks` corrections, and with `redraw` after redrawing it."""
    project.write_text(read_project(project).with_corrections(()).to_json())
    positions = range(1, len(annotations) - 1, every)  # the official protocol leaves out the first and the last frame
    truth = [read_gray(annotations[position]) > 0 for position in positions]
    scores, seconds = [], 0.0
    for count in range(clicks + 1 + redraw):
        masks = read_masks(project, positions)
        scores.append(Score(score_masks(masks, truth), seconds))
        correction = user(positions, masks, truth)
        start = time.perf_counter()
        if correction is not None and count < clicks:
            add_corrections(project, [correction])
        elif redraw and count == clicks:
            add_corrections(project, [Correction(0, redraw=True)])
        seconds = time.perf_counter() - start
    return scores


def main() -> None:
    """Print the scores of each sequence, and the mean of each dataset."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("datasets", type=Path, nargs="+", help="datasets in the DAVIS layout")
    parser.add_argument("--clicks", type=int, default=5, help="clicks per sequence")
    parser.add_argument("--true-masks", action="store_true", help="paint the true mask of the frame instead")
    parser.add_argument("--fading", action="store_true", help="use the corrections of version 0.2")
    parser.add_argument("--redraw", action="store_true", help="redraw the sequence after the last click")
    parser.add_argument("--every", type=int, default=1, help="score every N-th frame")
    parser.add_argument("--projects", type=Path, default=Path("projects"), help="folder for project files")
    arguments = parser.parse_args()
    cv2.setNumThreads(1)
    user = paint_true_mask if arguments.true_masks else click_without_holding if arguments.fading else click_on_error
    counts = [*range(arguments.clicks + 1), *["redrawn"] * arguments.redraw]
    print(f"| J&F by number of clicks | {' | '.join(map(str, counts))} | seconds |")
    print(f"| --- |{' --- |' * (len(counts) + 1)}")
    for dataset in arguments.datasets:
        folders, rows = find_frame_folders(dataset), []
        for name, truth in find_mask_files(dataset).items():
            project = arguments.projects / dataset.name / f"{name}.isomer.json"
            if not project.exists():
                project.parent.mkdir(parents=True, exist_ok=True)
                find_objects(folders[name], VideoOptions(), project)
            paths = [truth[frame] for frame in sorted(truth)]
            rows.append(correct_sequence(project, paths, arguments.clicks, arguments.every, user, arguments.redraw))
            _print_row(name, rows[-1:])
        _print_row(f"**{dataset.name}**", rows)


def _print_row(name: str, rows: Sequence[Sequence[Score]]) -> None:
    accuracies = (f"{np.mean([score.accuracy for score in scores]):.1f}" for scores in zip(*rows, strict=True))
    seconds = max(score.seconds for scores in rows for score in scores)
    print(f"| {name} | {' | '.join(accuracies)} | {seconds:.1f} |", flush=True)


if __name__ == "__main__":
    main()
