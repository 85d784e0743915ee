"""Accuracy, flicker and time of `Segmenter` with different options, on a dataset in the DAVIS layout.

    python benchmarks/options.py DATASET [--every 4] [--only smoothing]

J, F and T follow the official protocol and are means over sequences. Flicker is the share of resting pixels whose mask
changes from one frame to the next, in per mille; their flow is below a thousandth of the diagonal. The time is relative
to the first row, without parallel stages.
"""

from __future__ import annotations

import argparse
import sys
import time
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import Segmenter
from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.flow import DISFlow
from isomer.media import Frame, open_frames
from isomer.media.images.files import read_gray
from isomer.metrics import BoundaryAccuracy, RegionSimilarity, TemporalStability
from isomer.stream import map_memory

ROWS: dict[str, dict[str, Any]] = {
    "default": {"tracking": None},
    "quality fast": {"quality": "fast"},
    "quality best": {"quality": "best", "tracking": None},
    "tracking 0": {},  # as in all rows below, which change the stages of the networks' own maps
    "appearance 0": {"appearance": 0},
    "detail 0": {"detail": 0},
    "detail 320": {"detail": 320},
    "key interval 1": {"key_interval": 1},
    "key interval 2": {"key_interval": 2},
    "key interval 4": {"key_interval": 4},
    "key interval 12": {"key_interval": 12},
    "views 2": {"views": 2},
    "views 4": {"views": 4},
    "smoothing 0": {"smoothing": 0},
    "smoothing 0.5": {"smoothing": 0.5},
    "smoothing 2": {"smoothing": 2},
    "key interval 1, smoothing 0": {"key_interval": 1, "smoothing": 0},
    "views 2, smoothing 0": {"views": 2, "smoothing": 0},
    "size 256": {"size": 256},
    "size 320": {"size": 320},
    "size 512": {"size": 512},
    "flow at 192": {"flow": DISFlow(short_side=192)},
    "flow at 320": {"flow": DISFlow(short_side=320)},
    "flow, no refinement": {"flow": DISFlow(refinements=0)},
    "flow, 5 refinements": {"flow": DISFlow(refinements=5)},
    "step 1": {"max_step": 1},
    "memory: main network on every key frame": {"rules": {"max_picture_change": -1.0}},
    "memory: DINOv2 on every key frame": {"rules": {"max_object_change": -1.0}},
    "memory: no earlier maps but the last": {"rules": {"persistence": 0.0}},
    "memory: detail in every frame": {"rules": {"max_outline_doubt": -1.0}},
    "memory: edges anew in every frame": {"rules": {"max_tile_change": -1.0}},
}


class Flicker:
    """Counts changes of the mask at pixels that do not move."""

    def __init__(self) -> None:
        self._flow = DISFlow()
        self._previous: tuple[Frame, NDArray[np.bool_]] | None = None
        self.changed = self.resting = 0  # pixels

    def begin(self) -> None:
        """Start a new sequence."""
        self._previous = None

    def step(self, frame: Frame, mask: NDArray[np.bool_]) -> None:
        """Add the mask of the next frame."""
        if self._previous is not None:
            flow = self._flow(self._previous[0], frame)
            speed = cv2.resize(np.hypot(flow[..., 0], flow[..., 1]), mask.shape[::-1]) / np.hypot(*flow.shape[:2])
            is_resting = speed < 1e-3
            self.changed += int((mask != self._previous[1])[is_resting].sum())
            self.resting += int(is_resting.sum())
        self._previous = frame, mask


class Row:
    """Scores and time of one set of options.

    Attributes:
        seconds: Time of the segmentation so far.
    """

    def __init__(self, model: str | None, options: dict[str, Any], every: int = 1, temporal: bool = False) -> None:
        self._model, self._options, self._every, self._temporal = model, options, every, temporal
        self._scores: dict[str, list[float]] = {"J": [], "F": [], "T": []}
        self._flicker = Flicker()
        self.seconds = 0.0

    def add(self, folder: Path, truth: dict[str, Path]) -> None:
        """Segment a sequence and add its scores."""
        j, f, t = RegionSimilarity(), BoundaryAccuracy(), TemporalStability()
        self._flicker.begin()
        options = {"tracking": 0} | self._options
        map_memory.RULES = map_memory.MemoryRules(**options.pop("rules", {}))
        segmenter = Segmenter(self._model, ahead=0, **options)  # no stage runs while a frame is scored
        source = open_frames(folder)
        segmenter.warm_up(*source.size)
        scored_frames = sorted(truth)[1:-1]
        start = time.perf_counter()
        for result in segmenter(source):
            self.seconds += time.perf_counter() - start
            levels = np.rint(255 * result.probability).astype(np.uint8)
            if result.name in scored_frames and scored_frames.index(result.name) % self._every == 0:
                mask = read_gray(truth[result.name])
                j.step(levels, mask)
                f.step(levels, mask)
            if self._temporal and result.name in scored_frames:
                t.step(levels, read_gray(truth[result.name]))
            self._flicker.step(result, levels > 128)
            start = time.perf_counter()
        self._scores["J"].append(j.result().mean)
        self._scores["F"].append(f.result().mean)
        if self._temporal:
            self._scores["T"].append(t.result().mean)

    def region_and_boundary(self) -> tuple[float, float]:
        """Return J and F in percent."""
        j, f = (100 * float(np.mean(self._scores[measure])) for measure in ("J", "F"))
        return j, f

    def cells(self, first: Row) -> list[str]:
        """Return J, F, J&F and T in percent, flicker in per mille, and the time relative to that of `first`."""
        j, f = self.region_and_boundary()
        t = f"{100 * np.mean(self._scores['T']):.1f}" if self._temporal else ""
        flicker = 1000 * self._flicker.changed / max(self._flicker.resting, 1)
        return [
            f"{j:.1f}",
            f"{f:.1f}",
            f"{(j + f) / 2:.1f}",
            t,
            f"{flicker:.1f}",
            f"{self.seconds / first.seconds:.2f}",
        ]


def main() -> None:
    """Measure all rows on one sequence after the other, so that other load on the machine affects all of them alike."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dataset", type=Path, help="dataset in the DAVIS layout")
    parser.add_argument("--model", help="model name or file")
    parser.add_argument("--every", type=int, default=1, help="compute J and F for every N-th frame")
    parser.add_argument("--only", nargs="+", default=[""], help="measure only rows whose names contain one of these")
    parser.add_argument("--temporal", action="store_true", help="compute T too, which is slow")
    arguments = parser.parse_args()
    rows = {
        name: Row(arguments.model, options, arguments.every, arguments.temporal)
        for name, options in ROWS.items()
        if name == "default" or any(part in name for part in arguments.only)
    }
    folders = find_frame_folders(arguments.dataset)
    for name, truth in find_mask_files(arguments.dataset).items():
        print(name, file=sys.stderr)
        for row in rows.values():
            row.add(folders[name], truth)
    print("| | J | F | J&F | T | flicker | time |\n| --- | --- | --- | --- | --- | --- | --- |")
    for name, row in rows.items():
        print(f"| {name} | {' | '.join(row.cells(rows['default']))} |")


if __name__ == "__main__":
    main()
