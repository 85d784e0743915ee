"""Writes the wider set for `everyday.py` and `choosing.py`: SAM 2 draws a mask for each thing of `wider.tsv`.

    python benchmarks/wider_masks.py CLIPS OUTPUT

The output has each clip as `NAME.mp4` and one label map as `NAME/<frame index>.png`. Its things have the values 255,
254 and so on; 64 marks those that may be in a result or not. The masks are model-labelled.
"""

from __future__ import annotations

import argparse
import shutil
from itertools import islice
from pathlib import Path

import numpy as np
from everyday import OPTIONAL
from numpy.typing import NDArray

from isomer.masks import Logits, iou
from isomer.media import open_frames
from isomer.media.images.files import write_image
from isomer.networks.sam2 import load_sam2
from isomer.objects.geometry import box_around, cell_at, distance_to, draw_box
from isomer.objects.tracking.close_up import CERTAIN, CloseUp, place_window


def draw_thing(image: NDArray[np.uint8], percents: list[int]) -> Logits:
    """Return the logits of the mask that fills a box best and has the points."""
    start, end, *points = np.reshape(percents, (-1, 2)) / 100
    box, shape = (*start, *end - start), image.shape[:2]
    inside = draw_box(box, shape)
    close_up = CloseUp(load_sam2(), image, place_window(inside), shape)

    def rate(logits: Logits) -> float:
        fit, stability = iou(draw_box(box_around(logits > 0), shape), inside), iou(logits > 1, logits > -1)
        return fit + stability + sum(logits[cell_at(point, shape)] > 0 for point in points)

    best = max(close_up.decode(points, box=box), key=lambda candidate: candidate.quality + 2 * rate(candidate.logits))
    return np.where(distance_to(inside) < 6, best.logits, -CERTAIN)


def draw_labels(image: NDArray[np.uint8], things: list[str]) -> NDArray[np.uint8]:
    """Return the label map of a frame; earlier things are in front."""
    labels = np.zeros(image.shape[:2], np.uint8)
    for number, thing in enumerate(things):
        mask = draw_thing(image, [int(word) for word in thing.lstrip("?").split()]) > 0
        labels[mask & (labels == 0)] = OPTIONAL if thing.startswith("?") else 255 - number
    return labels


def main() -> None:
    """Write the clips and their label maps."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", type=Path, help="folder of the clips")
    parser.add_argument("output", type=Path, help="folder to write")
    arguments = parser.parse_args()
    lines = Path(__file__).with_name("wider.tsv").read_text().splitlines()
    for name, index, *things in (line.split("\t") for line in lines if not line.startswith("#")):
        (arguments.output / name).mkdir(parents=True, exist_ok=True)
        clip = shutil.copyfile(arguments.clips / f"{name}.mp4", arguments.output / f"{name}.mp4")
        image = next(islice(open_frames(clip), int(index), None)).image
        write_image(arguments.output / name / f"{int(index):05d}.png", draw_labels(image, things))


if __name__ == "__main__":
    main()
