"""The frames of a dataset in which Isomer's masks are worst: a table, and an image of them.

    python benchmarks/failures.py davis-dev
    python benchmarks/failures.py video/sbi2015 --unknown 170

Sequences are divided at missing frames: SBI2015 and CDnet2014 consist of pairs of frames. The image shows the masks in
red and the outlines of the annotations in green.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import Segmenter
from isomer.datasets.layouts import find_sequences
from isomer.datasets.masks import MaskValues
from isomer.datasets.sequences import VideoSequence
from isomer.media.frame_names import parse_frame_names
from isomer.media.images.files import read_image, write_image
from isomer.options import QUALITY_PRESETS


class Result(NamedTuple):
    """Result of one frame.

    Attributes:
        sequence, frame: Names.
        similarity: Region similarity J, without unknown pixels.
        image: The frame with its mask, uint8 [240, 400, 3].
    """

    sequence: str
    frame: str
    similarity: float
    image: NDArray[np.uint8]


def results(sequence: VideoSequence, segmenter: Segmenter) -> Iterator[Result]:
    """Segment a sequence and yield the result of each frame with an annotated object."""
    for video in videos(sequence):
        for path, result in zip(video, segmenter([read_image(path) for path in video]), strict=True):
            if path.stem not in sequence.masks:
                continue
            truth, mask = sequence.mask(path), result.mask()
            is_known, is_object = truth != 128, truth == 255
            union = ((mask | is_object) & is_known).sum()
            if is_object.any():
                similarity = float((mask & is_object).sum() / union)
                yield Result(sequence.name, path.stem, similarity, draw_masks(result.image, mask, is_object))


def videos(sequence: VideoSequence) -> list[list[Path]]:
    """Divide a sequence at missing frames; single frames are left out."""
    names = parse_frame_names(path.stem for path in sequence.frames)
    numbers = [names[path.stem].number for path in sequence.frames]
    step = min((after - before for before, after in pairwise(numbers)), default=1)
    runs = [[sequence.frames[0]]]
    for (before, after), path in zip(pairwise(numbers), sequence.frames[1:], strict=True):
        if after - before == step:
            runs[-1].append(path)
        else:
            runs.append([path])
    return [run for run in runs if len(run) > 1]


def draw_masks(frame: NDArray[np.uint8], mask: NDArray[np.bool_], truth: NDArray[np.bool_]) -> NDArray[np.uint8]:
    """Draw a mask and the outline of the annotation."""
    image = frame.copy()
    image[mask] = image[mask] // 2 + np.array([127, 0, 0], np.uint8)
    outline, _ = cv2.findContours(truth.astype(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_NONE)
    cv2.drawContours(image, outline, -1, (0, 255, 0), 2)
    return np.asarray(cv2.resize(image, (400, 240), interpolation=cv2.INTER_AREA), np.uint8)


def main() -> None:
    """Print the worst frames and draw them side by side."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dataset", type=Path, help="dataset with masks")
    parser.add_argument("--background", type=int, nargs="+", help="mask values of the background")
    parser.add_argument("--unknown", type=int, nargs="+", help="mask values of unknown pixels")
    parser.add_argument("--quality", choices=tuple(QUALITY_PRESETS), default="default", help="quality preset")
    parser.add_argument("--model", help="model name or file (default: that of the preset)")
    parser.add_argument("--count", type=int, default=10, help="number of frames in the image")
    parser.add_argument("--each", type=int, default=3, help="maximum number of frames per sequence")
    parser.add_argument("-o", dest="out", type=Path, default=Path("failures.png"), help="output image")
    arguments = parser.parse_args()
    values = MaskValues.parse(arguments.background, arguments.unknown)
    segmenter = Segmenter(arguments.model, quality=arguments.quality)

    worst: list[Result] = []
    print("| sequence | frames | mean J | worst frame | J |\n| --- | --- | --- | --- | --- |")
    for sequence in find_sequences(arguments.dataset, values=values):
        frames = sorted(results(sequence, segmenter), key=lambda result: result.similarity)
        if not frames:
            continue
        mean = float(np.mean([result.similarity for result in frames]))
        first = frames[0]
        print(f"| {sequence.name} | {len(frames)} | {mean:.3f} | {first.frame} | {first.similarity:.3f} |", flush=True)
        worst += frames[: arguments.each]
    worst = sorted(worst, key=lambda result: result.similarity)[: arguments.count]
    for result in worst:
        print(f"{result.sequence} {result.frame}: J {result.similarity:.3f}")
    if not worst:
        parser.error(f"{arguments.dataset}: no video with an annotated object; give another dataset")
    images = [result.image for result in worst]
    images += [np.zeros_like(images[0])] * (len(images) % 2)
    write_image(arguments.out, np.hstack([np.vstack(images[column::2]) for column in range(2)]))


if __name__ == "__main__":
    main()
