"""Accuracy of `isomer segment` on everyday clips: J, worst frame, whole clips, flicker, and a contact sheet.

    python benchmarks/everyday.py FOLDER [--clips NAME ...] [--sheet sheet.jpg] [OPTIONS OF isomer segment]

The folder has each clip as `NAME.mp4` and its true masks as `NAME/<frame index>.png`; frames without one are not
scored. J is the mean over a clip's frames, then over the clips. A clip is whole if every scored frame has a J of 90 or
more. Flicker is the fraction of resting pixels whose mask changes from one frame to the next, in per mille. The sheet
shows five cut-outs of each clip, then its worst frame with the missing pixels in blue and the wrong ones in red.
"""

import argparse
import sys
import tempfile
import time
from itertools import pairwise
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.cli.main import main as run_command
from isomer.flow import DISFlow
from isomer.media import Frame, open_frames
from isomer.media.images.files import read_gray
from isomer.objects.rules import RULES

type Image = NDArray[np.uint8]
type Mask = NDArray[np.bool_]

WHOLE = 0.9
"""J that every scored frame of a whole clip reaches."""
OPTIONAL = 64
"""Value of the pixels in a true mask that are not scored."""
_AT_REST = 1e-3  # flow of a resting pixel, at most, as a fraction of the diagonal
_TILE = (160, 120)  # size of a frame on the sheet, as (width, height)
_GREEN, _BLUE, _RED = (0, 177, 64), (40, 90, 255), (255, 40, 40)


class ClipScore(NamedTuple):
    """Scores of one clip, and its row of the contact sheet."""

    j: float
    worst: float
    flicker: float
    row: Image


def segment(clip: Path, options: list[str]) -> list[Mask]:
    """Run the command on a clip and return its masks."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder) / "masks"
        if code := run_command(
            ["segment", str(clip), "-q", "--no-reuse", "--format", "masks", "-o", str(out), *options]
        ):
            sys.exit(code)
        return [read_gray(path) > 127 for path in sorted(out.glob("*.png"))]


def score(clip: Path, masks: list[Mask]) -> ClipScore:
    """Compare the masks of a clip with the true ones in the folder of its name."""
    labels = {int(path.stem): read_gray(path) for path in clip.with_suffix("").glob("*.png")}
    truth = {index: np.where(values == OPTIONAL, masks[index], values > 127) for index, values in labels.items()}
    scores = {
        index: _jaccard(masks[index] & (values != OPTIONAL), values > 127) for index, values in sorted(labels.items())
    }
    worst = min(scores, key=scores.__getitem__)
    frames = list(open_frames(clip))
    shown = np.linspace(0, len(frames) - 1, 5).round().astype(int)
    tiles = [_paint(frames[index].image, ~masks[index], _GREEN) for index in shown]
    missing = _paint(frames[worst].image, truth[worst] & ~masks[worst], _BLUE)
    tiles.append(_paint(missing, masks[worst] & ~truth[worst], _RED))
    row = np.hstack([_fit(tile) for tile in tiles])
    cv2.putText(row, f"{clip.stem} {100 * scores[worst]:.0f}", (3, 13), cv2.FONT_HERSHEY_PLAIN, 1, (255, 255, 255))
    return ClipScore(fmean(scores.values()), scores[worst], measure_flicker(frames, masks), row)


def measure_flicker(frames: list[Frame], masks: list[Mask]) -> float:
    """Return the fraction of the resting pixels whose mask changes from one frame to the next."""
    estimate, changed, resting = DISFlow(), 0, 0
    for (before, last), (frame, mask) in pairwise(zip(frames, masks, strict=True)):
        flow = estimate(before, frame)
        speed = cv2.resize(np.hypot(flow[..., 0], flow[..., 1]), mask.shape[::-1]) / np.hypot(*flow.shape[:2])
        changed += int((mask != last)[speed < _AT_REST].sum())
        resting += int((speed < _AT_REST).sum())
    return changed / max(resting, 1)


def _jaccard(mask: Mask, truth: Mask) -> float:
    union = np.count_nonzero(mask | truth)
    return np.count_nonzero(mask & truth) / union if union else 1.0


def _paint(image: Image, where: Mask, color: tuple[int, int, int]) -> Image:
    return np.where(where[..., None], np.array(color, np.uint8), image)


def _fit(image: Image) -> Image:
    scale = min(_TILE[0] / image.shape[1], _TILE[1] / image.shape[0])
    small = cv2.resize(image, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
    return np.pad(small, ((0, _TILE[1] - small.shape[0]), (0, _TILE[0] - small.shape[1]), (0, 0)))


def write_sheet(path: Path, rows: list[Image]) -> None:
    """Write the rows of all clips as one image with two columns."""
    rows = rows + [np.zeros_like(rows[0])] * (len(rows) % 2)
    sheet = np.hstack([np.vstack(rows[column::2]) for column in range(2)])
    cv2.imwrite(str(path), cv2.cvtColor(sheet, cv2.COLOR_RGB2BGR))


def main() -> None:
    formatter = argparse.RawDescriptionHelpFormatter
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=formatter, allow_abbrev=False)
    parser.add_argument("folder", type=Path, help="clips with their true masks")
    parser.add_argument("--clips", nargs="+", metavar="NAME", help="measure only these clips")
    parser.add_argument("--sheet", type=Path, help="image file for the contact sheet")
    parser.add_argument(
        "--rule", action="append", default=[], metavar="NAME=VALUE", help="change a value of the choice"
    )
    arguments, options = parser.parse_known_args()
    for name, value in (rule.split("=") for rule in arguments.rule):
        vars(RULES)[name] = type(getattr(RULES, name))(value)
    clips = [clip for clip in sorted(arguments.folder.glob("*.mp4")) if clip.stem in (arguments.clips or [clip.stem])]
    if not clips:
        parser.error(f"{arguments.folder}: no such clips; give a folder with NAME.mp4 and NAME/00000.png")

    print("| clip | J | worst frame | whole | flicker |\n| --- | --- | --- | --- | --- |")
    scores, seconds = [], 0.0
    for clip in clips:
        start = time.process_time()
        masks = segment(clip, options)
        seconds += time.process_time() - start
        scores.append(score(clip, masks))
        j, worst, flicker, _ = scores[-1]
        is_whole = "yes" if worst >= WHOLE else ""
        print(f"| {clip.stem} | {100 * j:.1f} | {100 * worst:.1f} | {is_whole} | {1000 * flicker:.1f} |", flush=True)
    j, worst, flicker = np.mean([clip_score[:3] for clip_score in scores], 0)
    whole = f"{sum(clip_score.worst >= WHOLE for clip_score in scores)} of {len(scores)}"
    print(f"| **mean** | {100 * j:.1f} | {100 * worst:.1f} | {whole} | {1000 * flicker:.1f} |")
    print(f"\nThe command took {seconds:.0f} s of processor time.")
    if arguments.sheet:
        write_sheet(arguments.sheet, [clip_score.row for clip_score in scores])


if __name__ == "__main__":
    main()
