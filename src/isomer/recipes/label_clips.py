"""Label short clips with DETR's boxes and SAM 2, to teach the main network.

    python -m isomer.recipes.label_clips CLIPS OUT

A clip is one shot in a file `KIND_NAME.mp4`. The kind names its main object: `near` or `person`, `animal`, `vehicle`,
`none`, or any other word for a thing. `OUT/KIND_NAME` gets up to three masks and the frames that follow them, and
`OUT/sheet.jpg` shows each clip. The masks are model-labelled and about one in six is wrong, so look at the sheet.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.masks import Logits, Mask, iou
from isomer.media import open_frames
from isomer.media.images.files import write_image
from isomer.networks.detector import Detector
from isomer.networks.sam2 import Sam2
from isomer.recipes.arguments import run_recipe
from isomer.synthetic.scene import Image
from isomer.tracking.close_up import Candidate, CloseUp, place_window
from isomer.tracking.geometry import box_around, coverage, draw_box
from isomer.tracking.things import ANIMALS, VEHICLES

_CLASSES = {"near": {"person"}, "person": {"person"}, "animal": ANIMALS, "vehicle": VEHICLES}
_FURNITURE = {"dining table", "bed", "couch", "chair", "bench", "sink", "tv"}
_RIDDEN = {"bicycle", "motorcycle", "skateboard", "surfboard", "horse", "cow"}
_CARRIED = {"backpack", "handbag", "tennis racket", "cell phone", "umbrella"}
_MAX_STEP = 4  # frames that are stored after one with a mask, for its flow


class Detection(NamedTuple):
    """A thing in a frame."""

    name: str
    score: float
    area: Mask  # the pixels of its box

    @property
    def weight(self) -> float:
        """Importance of the thing: certain, large and central ones have most."""
        x, y, width, height = box_around(self.area)
        distance = np.hypot(x + width / 2 - 0.5, y + height / 2 - 0.5)
        return float(self.score**2 * width * height * np.exp(-4 * distance**2))


def select_main_things(kind: str, detections: Sequence[Detection]) -> list[Detection]:
    """Return the important things of a kind, with what people ride and carry, and with the riders of vehicles."""
    candidates = [thing for thing in detections if thing.name in _CLASSES.get(kind, ())]
    excluded = _FURNITURE | ({"person"} if kind == "thing" else set())
    candidates = candidates or [thing for thing in detections if thing.name not in excluded]
    selected: list[Detection] = []
    for thing in sorted(candidates, key=lambda thing: -thing.weight):
        is_important = not selected or thing.weight >= 0.3 * selected[0].weight
        if is_important and all(coverage(other.area, thing.area) < 0.8 for other in selected):
            selected.append(thing)
    selected = selected[:5]
    is_vehicle = bool(selected) and selected[0].name in ("bicycle", "motorcycle", "boat")
    names = _RIDDEN | _CARRIED if kind in ("near", "person") else {"person"} if is_vehicle else set()
    attached = (thing for thing in detections if thing.name in names and thing.score > 0.9 and thing.area.mean() > 4e-3)
    return selected + [thing for thing in attached if any(coverage(to.area, thing.area) > 0.3 for to in selected)][:2]


def _outline(close_up: CloseUp, thing: Detection) -> Logits:
    """Return the logits of a thing: of SAM 2's masks for its box, the one that fills the box best."""
    x, y, width, height = box = box_around(thing.area)
    candidates = close_up.decode(box=box)
    if width * height > 0.45:  # for a large box alone, SAM 2 often returns the background
        candidates += close_up.decode([(x + width / 2, y + 0.6 * height)], box=box)
    middle = draw_box((x + 0.3 * width, y + 0.3 * height, 0.4 * width, 0.5 * height), thing.area.shape)

    def rate(candidate: Candidate) -> float:
        fit = iou(draw_box(box_around(candidate.mask), thing.area.shape), thing.area)
        return candidate.quality * fit * (0.6 + 0.4 * coverage(candidate.mask, middle))

    return max(candidates, key=rate).logits


def label_clip(kind: str, images: Sequence[Image], detect: Detector, sam: Sam2) -> dict[int, Mask]:
    """Return masks by frame index: of the middle frame first, then of the clip's ends if they are stable."""
    middle, shape = max(len(images) - 2, 0) // 2, (images[0].shape[0], images[0].shape[1])
    ends = sorted({0, max(len(images) - _MAX_STEP, 0)} - {middle})
    if kind == "none":
        return dict.fromkeys([middle, *ends], np.zeros(shape, bool))
    detections = [Detection(thing.name, thing.score, draw_box(thing.box, shape)) for thing in detect(images[middle])]
    things = select_main_things(kind, detections)
    if not things:
        return {}
    window = place_window(np.any([thing.area for thing in things], 0))
    close_up = CloseUp(sam, images[middle], window, shape)
    logits = np.max([_outline(close_up, thing) for thing in things], 0)
    masks, memory = {middle: logits > 0}, close_up.memorize(logits)
    for index in ends:
        close_up = CloseUp(sam, images[index], window, shape)
        proposal = close_up.find([memory])
        if proposal and proposal.quality > 0.75 and not close_up.cuts_off(mask := proposal.logits > 0):
            masks |= {index: mask} if 0.75 < mask.sum() / max(masks[middle].sum(), 1) < 1.33 else {}
    return masks


def _draw_tile(name: str, image: Image, mask: Mask) -> Image:
    tile = cv2.resize(np.where(mask[..., None], image, image // 4 + np.array((0, 130, 0), np.uint8)), (200, 140))
    return np.asarray(cv2.putText(tile, name, (2, 12), cv2.FONT_HERSHEY_PLAIN, 0.9, (255, 255, 0)), np.uint8)


def main() -> None:
    """Label the clips of a folder."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", type=Path, help="folder of KIND_NAME.mp4")
    parser.add_argument("out", type=Path, help="folder for the sequences")
    arguments = parser.parse_args()
    if not (clips := sorted(arguments.clips.glob("*.mp4"))):
        parser.error(f"{arguments.clips}: no clips; give a folder of KIND_NAME.mp4")
    detect, sam, tiles = Detector(), Sam2(), []
    for clip in clips:
        images = [frame.image for frame in open_frames(clip)]
        masks = label_clip(clip.stem.partition("_")[0], images, detect, sam)
        print(f"{clip.stem}: {len(masks)} masks", flush=True)
        for index, mask in masks.items():
            write_image(arguments.out / clip.stem / "masks" / f"{index:05}.png", mask * np.uint8(255))
            for later, image in enumerate(images[index : index + _MAX_STEP + 1], index):
                write_image(arguments.out / clip.stem / "frames" / f"{later:05}.jpg", image)
        tiles += [_draw_tile(clip.stem, images[index], masks[index]) for index in list(masks)[:1]]
    if tiles:
        tiles += [np.zeros_like(tiles[0])] * (-len(tiles) % 10)
        rows = [np.hstack(tiles[start : start + 10]) for start in range(0, len(tiles), 10)]
        write_image(arguments.out / "sheet.jpg", np.vstack(rows))


if __name__ == "__main__":
    run_recipe(main)
