"""Label short clips and pictures with DETR's boxes and SAM 2, to teach the main network.

    python -m isomer.recipes.label_clips SOURCE OUT [--kind KIND] [--limit N] [--drop FILE]

SOURCE is a folder of clips (`.mp4`, one shot each) or pictures. Their kind names the main object: `near` or `person`,
`animal`, `vehicle`, `none`, `thing` for anything but a person, or any other word for whatever stands out. Without
`--kind`, the files are named `KIND_NAME`. For a clip, `OUT/NAME` gets up to three masks and the frames that follow
them. A picture goes to `OUT/images` and its mask to `OUT/masks`.

`OUT/labels.tsv` says what became of each file, and a second run continues after the files in it. The masks are
model-labelled and about one in six is wrong, so look at `OUT/sheet_*.jpg`. The number on a tile is that in
`labels.tsv`. List the names of wrong masks in a file, one a line, and run the command again with `--drop FILE`.
"""

from __future__ import annotations

import argparse
import hashlib
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

from isomer.datasets.label_table import LabelRow, read_label_table, write_label_table
from isomer.datasets.masks import read_image_mask
from isomer.errors import InputError
from isomer.masks import Mask, Probability, iou, to_probability
from isomer.media import open_frames
from isomer.media.images.files import read_image, write_image
from isomer.media.images.resize import resize_image
from isomer.networks.detector import Detector
from isomer.networks.dinov2 import Dinov2
from isomer.networks.sam2 import Sam2
from isomer.objects.detection.things import ANIMALS, VEHICLES
from isomer.objects.geometry import box_around, coverage, draw_box
from isomer.objects.tracking.close_up import Candidate, CloseUp, place_window
from isomer.recipes.arguments import run_recipe
from isomer.synthetic.scene import Image
from isomer.weights import NETWORKS

_CLASSES = {"near": {"person"}, "person": {"person"}, "animal": ANIMALS, "vehicle": VEHICLES}
_FURNITURE = {"dining table", "bed", "couch", "chair", "bench", "sink", "tv"}
_RIDDEN = {"bicycle", "motorcycle", "skateboard", "surfboard", "horse", "cow"}
_CARRIED = {"backpack", "handbag", "tennis racket", "cell phone", "umbrella"}
_MAX_STEP = 4  # frames that are stored after one with a mask, for its flow
_PICTURES = {".jpg", ".jpeg", ".png", ".webp"}
# A network is compiled for each size of its input, which takes longer than to label a picture.
_SIZES = (640, 352), (544, 384), (448, 448), (384, 544)
_MIN_QUALITY, _MIN_STABILITY = 0.7, 0.65
_UNKNOWN = "unknown"  # name of a salient thing that DETR does not know
_KEPT = "kept"
_COLUMNS, _TILES = 10, 80  # of a sheet


class DetectedThing(NamedTuple):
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


def select_main_things(kind: str, detections: Sequence[DetectedThing]) -> list[DetectedThing]:
    """Return the important things of a kind, with what people ride and carry, and with the riders of vehicles."""
    candidates = [thing for thing in detections if thing.name in _CLASSES.get(kind, ())]
    excluded = _FURNITURE | ({"person"} if kind == "thing" else set())
    candidates = candidates or [thing for thing in detections if thing.name not in excluded]
    selected: list[DetectedThing] = []
    for thing in sorted(candidates, key=lambda thing: -thing.weight):
        is_important = not selected or thing.weight >= 0.3 * selected[0].weight
        if is_important and all(coverage(other.area, thing.area) < 0.8 for other in selected):
            selected.append(thing)
    selected = selected[:5]
    is_vehicle = bool(selected) and selected[0].name in ("bicycle", "motorcycle", "boat")
    names = _RIDDEN | _CARRIED if kind in ("near", "person") else {"person"} if is_vehicle else set()
    attached = (thing for thing in detections if thing.name in names and thing.score > 0.9 and thing.area.mean() > 4e-3)
    return selected + [thing for thing in attached if any(coverage(to.area, thing.area) > 0.3 for to in selected)][:2]


def _outline(close_up: CloseUp, thing: DetectedThing) -> Candidate:
    """Return the one of SAM 2's masks for the box of a thing that fills the box best."""
    x, y, width, height = box = box_around(thing.area)
    candidates = close_up.decode(box=box)
    if width * height > 0.45:  # for a large box alone, SAM 2 often returns the background
        candidates += close_up.decode([(x + width / 2, y + 0.6 * height)], box=box)
    middle = draw_box((x + 0.3 * width, y + 0.3 * height, 0.4 * width, 0.5 * height), thing.area.shape)

    def rate(candidate: Candidate) -> float:
        fit = iou(draw_box(box_around(candidate.mask), thing.area.shape), thing.area)
        return candidate.quality * fit * (0.6 + 0.4 * coverage(candidate.mask, middle))

    return max(candidates, key=rate)


class Label(NamedTuple):
    """The result for a clip or a picture."""

    masks: dict[int, Mask]  # by frame index, the middle frame first; none if the file is rejected
    things: Sequence[str] = ()  # names of what the masks show, the most important first
    verdict: str = _KEPT  # or why it is rejected


def find_things(kind: str, detections: Sequence[DetectedThing], salient: Mask) -> list[DetectedThing]:
    """Return the main things. For a kind that DETR has no names for, they must be where the salient pixels are."""
    things = select_main_things(kind, detections)
    if kind in _CLASSES:
        return things
    if things and coverage(np.any([thing.area for thing in things], 0), salient) > 0.6:
        return things
    count, regions, statistics, _ = cv2.connectedComponentsWithStats(salient.astype(np.uint8))
    if count < 2:
        return []
    largest = regions == 1 + np.argmax(statistics[1:, cv2.CC_STAT_AREA])
    is_alone = largest.sum() > 0.8 * salient.sum()
    return [DetectedThing(_UNKNOWN, 1.0, draw_box(box_around(largest), salient.shape))] if is_alone else []


def judge(things: Sequence[DetectedThing], outlines: Sequence[Candidate], salient: Mask) -> str:
    """Return why the outlines of some things are clearly poor, or `kept`."""
    areas = [np.count_nonzero(outline.mask) + 1 for outline in outlines]
    mask = np.any([outline.mask for outline in outlines], 0)
    if not 0.004 < mask.mean() < 0.9:
        return "too small or too large"
    if np.average([outline.quality for outline in outlines], weights=areas) < _MIN_QUALITY:
        return "low quality"
    if np.average([outline.stability for outline in outlines], weights=areas) < _MIN_STABILITY:
        return "unstable"
    return "not salient" if things[0].name == _UNKNOWN and iou(mask, salient) < 0.55 else _KEPT


def measure_salience(dinov2: Dinov2, image: Image) -> Probability:
    """Return the probability that each patch shows an object in the foreground, of whatever kind, [h, w]."""
    path = NETWORKS["dinov2"].locate(".npy")
    assert path
    weights = np.load(path)
    return to_probability(dinov2(image) @ weights[:-1] + weights[-1])


class Labeller:
    """The networks that label."""

    def __init__(self) -> None:
        self._detect, self._sam, self._dinov2 = Detector(), Sam2(), Dinov2()

    def __call__(self, kind: str, images: Sequence[Image]) -> Label:
        """Label a picture, or the middle frame of a clip and those of its ends that are stable."""
        middle, shape = max(len(images) - 2, 0) // 2, (images[0].shape[0], images[0].shape[1])
        image, ends = images[middle], sorted({0, max(len(images) - _MAX_STEP, 0)} - {middle})
        if kind == "none":
            return Label(dict.fromkeys([middle, *ends], np.zeros(shape, bool)))
        size = min(_SIZES, key=lambda size: abs(np.log(size[0] * shape[0] / (size[1] * shape[1]))))
        overview, salient = resize_image(image, size), np.zeros(shape, bool)
        if kind not in _CLASSES:
            salient = cv2.resize(measure_salience(self._dinov2, overview), shape[::-1]) > 0.5
        detections = [
            DetectedThing(each.name, each.score, draw_box(each.box, shape)) for each in self._detect(overview)
        ]
        if not (things := find_things(kind, detections, salient)):
            return Label({}, verdict="nothing found")
        window, names = place_window(np.any([thing.area for thing in things], 0)), [thing.name for thing in things]
        close_up = CloseUp(self._sam, image, window, shape)
        outlines = [_outline(close_up, thing) for thing in things]
        if (verdict := judge(things, outlines, salient)) != _KEPT:
            return Label({}, names, verdict)
        logits = np.max([outline.logits for outline in outlines], 0)
        masks, memories = {middle: logits > 0}, [close_up.memorize(logits)] if ends else []
        for index in ends:
            close_up = CloseUp(self._sam, images[index], window, shape)
            proposal = close_up.find(memories)
            if proposal and proposal.quality > 0.75 and not close_up.cuts_off(mask := proposal.logits > 0):
                masks |= {index: mask} if 0.75 < mask.sum() / max(masks[middle].sum(), 1) < 1.33 else {}
        return Label(masks, names)


class LabelFolder:
    """The folder of the results."""

    def __init__(self, path: Path) -> None:
        self._path, self.rows = path, read_label_table(path)

    def add(self, source: Path, images: Sequence[Image], label: Label) -> None:
        """Store the result for a file. Its line comes last, so that an interrupted run labels it again."""
        name = source.stem
        for index, mask in label.masks.items():
            if source.suffix.lower() in _PICTURES:
                write_image(self._path / "masks" / f"{name}.png", mask * np.uint8(255))
                (self._path / "images").mkdir(exist_ok=True)
                shutil.copyfile(source, self._path / "images" / source.name)
                continue
            write_image(self._path / name / "masks" / f"{index:05}.png", mask * np.uint8(255))
            for later, image in enumerate(images[index : index + _MAX_STEP + 1], index):
                write_image(self._path / name / "frames" / f"{later:05}.jpg", image)
        self.rows.append(LabelRow(name, label.verdict, label.things))
        write_label_table(self._path, self.rows)

    def drop(self, names: set[str]) -> None:
        """Remove the results of these names."""
        for number, row in enumerate(self.rows):
            if row.name in names and row.verdict == _KEPT:
                image, mask = self._locate(row.name)
                if mask.parent.parent == self._path:
                    image.unlink(missing_ok=True)
                    mask.unlink(missing_ok=True)
                else:
                    shutil.rmtree(mask.parent.parent)
                self.rows[number] = row._replace(verdict="dropped")
                write_label_table(self._path, self.rows)

    def draw_sheets(self) -> None:
        """Write the contact sheets of all that is kept."""
        for sheet in self._path.glob("sheet_*.jpg"):
            sheet.unlink()
        kept = [(number, row.name) for number, row in enumerate(self.rows) if row.verdict == _KEPT]
        for start in range(0, len(kept), _TILES):
            tiles = [_draw_tile(str(number), *self._locate(name)) for number, name in kept[start : start + _TILES]]
            tiles += [np.zeros_like(tiles[0])] * (-len(tiles) % _COLUMNS)
            rows = [np.hstack(tiles[first : first + _COLUMNS]) for first in range(0, len(tiles), _COLUMNS)]
            write_image(self._path / f"sheet_{start // _TILES:02}.jpg", np.vstack(rows))

    def _locate(self, name: str) -> tuple[Path, Path]:
        """Return the files of an image and of its mask; for a clip those of its middle."""
        if masks := sorted((self._path / name / "masks").glob("*.png")):
            mask = masks[len(masks) // 2]
            return self._path / name / "frames" / f"{mask.stem}.jpg", mask
        images = (path for path in (self._path / "images").glob("*") if path.stem == name)
        return next(images, self._path / "images" / name), self._path / "masks" / f"{name}.png"


def _draw_tile(title: str, image_file: Path, mask_file: Path) -> Image:
    image, mask = read_image(image_file), read_image_mask(mask_file)
    shown = np.where(mask[..., None], image, image // 3 + np.array((0, 130, 0), np.uint8))
    tile = cv2.copyMakeBorder(cv2.resize(shown, (178, 148), interpolation=cv2.INTER_AREA), 0, 2, 0, 2, 0)
    tile[:17, : 4 + 11 * len(title)] = 0
    return np.asarray(cv2.putText(tile, title, (2, 14), cv2.FONT_HERSHEY_SIMPLEX, 0.5, (255, 255, 0)), np.uint8)


def list_sources(folder: Path) -> list[Path]:
    """Return the clips and pictures of a folder in a fixed random order, so that the first ones are a fair sample."""
    files = [path for path in folder.glob("*") if path.suffix.lower() in {".mp4", *_PICTURES}]
    if not files:
        raise InputError(f"{folder}: no clips or pictures; give a folder of KIND_NAME.mp4 or KIND_NAME.jpg")
    return sorted(files, key=lambda path: hashlib.sha256(path.stem.encode()).digest())


def main() -> None:
    """Label the clips and pictures of a folder."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("source", type=Path, help="folder of clips or pictures")
    parser.add_argument("out", type=Path, help="folder for the results")
    parser.add_argument("--kind", help="kind of all files (default: what stands before the first _ of each name)")
    parser.add_argument("--limit", type=int, help="label only so many files, counting those of earlier runs")
    parser.add_argument("--drop", type=Path, help="file with the names of wrong masks, which are removed")
    arguments = parser.parse_args()
    sources, out = list_sources(arguments.source)[: arguments.limit], LabelFolder(arguments.out)
    dropped = set(arguments.drop.read_text("utf-8", "replace").splitlines()) if arguments.drop else set()
    done = {row.name for row in out.rows}
    if remaining := [source for source in sources if source.stem not in done]:
        labeller = Labeller()
        for source in remaining:
            is_picture = source.suffix.lower() in _PICTURES
            images = [read_image(source)] if is_picture else [frame.image for frame in open_frames(source)]
            label = labeller(arguments.kind or source.stem.partition("_")[0], images)
            out.add(source, images, label)
            print(f"{len(out.rows)}/{len(sources)} {source.stem}: {label.verdict}", flush=True)
    out.drop(dropped)
    out.draw_sheets()


if __name__ == "__main__":
    run_recipe(main)
