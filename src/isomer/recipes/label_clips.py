"""Label short clips and pictures with DETR's boxes and SAM 2, to teach the main network.

    python -m isomer.recipes.label_clips SOURCE OUT [--kind KIND] [--limit N] [--teacher MODEL] [--review FILE]

SOURCE is a folder of clips (`.mp4`, one shot each) or pictures. Their kind names the main object: `near` or `person`,
`animal`, `vehicle`, `none`, `thing` for anything but a person, or any other word for whatever stands out. Without
`--kind`, the files are named `KIND_NAME`. For a clip, `OUT/NAME` gets up to three masks and the frames that follow
them. A picture goes to `OUT/images` and its mask to `OUT/masks`.

`OUT/labels.tsv` says what became of each file, and a second run continues after the files in it. It also copies
their images again if these are missing, so you need to keep only the masks and the two text files.

The masks are model-labelled and many are wrong, so look at `OUT/sheet_*.jpg`. The number on a tile is that in
`labels.tsv`. Reject or correct the wrong masks in a file, and run the command again with `--review FILE`. It has a line
for each wrong mask. A name alone rejects the mask. Corrections follow it after a tab, in percent of the image's width
and height:

    40,55          adds the small thing at this point
    10,20,60,90    adds the thing in this box: left, top, right, bottom; points on it may follow
    -40,55         a leading minus removes the thing instead
    o              closes holes and narrow gaps
    =              discards what the detector has found

`OUT/.features` makes corrections quick. It takes up to 4 MB per image, and you can delete it.
"""

import hashlib
import shutil
from functools import cache
from pathlib import Path

import cv2
import numpy as np

from isomer.datasets.label_table import LabelRow, read_label_table, write_label_table
from isomer.datasets.masks import read_image_mask
from isomer.datasets.synthetic.scene import Image
from isomer.errors import InputError
from isomer.masks import find_outline
from isomer.media import open_frames
from isomer.media.images.files import read_image, write_image
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.recipes.labels.labeller import KEPT, MAX_STEP, Label, Labeller
from isomer.recipes.labels.review import read_review
from isomer.recipes.labels.teacher import Teacher
from isomer.system.files import atomic_path

_PICTURES = {".jpg", ".jpeg", ".png", ".webp"}
_COLUMNS, _TILES = 6, 30  # of a sheet
_SIDE = 200  # of a tile in pixels, so that two pixels are one percent


class LabelFolder:
    """The folder of the results."""

    def __init__(self, path: Path) -> None:
        self._path, self.rows = path, read_label_table(path)

    def add(self, source: Path, label: Label) -> None:
        """Store or replace the result for a file. Its line comes last, so that an interrupted run labels it again."""
        name = source.stem
        self._remove(name)
        for index, mask in label.masks.items():
            file = f"masks/{name}.png" if _is_picture(source) else f"{name}/masks/{index:05}.png"
            write_image(self._path / file, mask * np.uint8(255))
        self.copy_images(source)
        position = next((number for number, row in enumerate(self.rows) if row.name == name), len(self.rows))
        self.rows[position : position + 1] = [LabelRow(name, label.verdict, label.things)]
        write_label_table(self._path, self.rows)

    def copy_images(self, source: Path) -> None:
        """Store the images that belong to the masks of a file, unless they are there."""
        if _is_picture(source):
            copy = self._path / "images" / source.name
            if (self._path / "masks" / f"{source.stem}.png").exists() and not copy.exists():
                with atomic_path(copy) as temporary:
                    shutil.copyfile(source, temporary)
            return
        clip = self._path / source.stem
        indices = {int(mask.stem) + step for mask in clip.glob("masks/*.png") for step in range(MAX_STEP + 1)}
        for frame in open_frames(source) if indices else ():
            if frame.index in indices and not (file := clip / "frames" / f"{frame.index:05}.jpg").exists():
                write_image(file, frame.image)

    def draw_sheets(self) -> None:
        """Write the contact sheets of all that is kept."""
        for sheet in self._path.glob("sheet_*.jpg"):
            sheet.unlink()
        kept = [(number, row.name) for number, row in enumerate(self.rows) if row.verdict == KEPT]
        for start in range(0, len(kept), _TILES):
            tiles = [_draw_tile(str(number), *self._locate(name)) for number, name in kept[start : start + _TILES]]
            tiles += [np.zeros_like(tiles[0])] * (-len(tiles) % _COLUMNS)
            rows = [np.hstack(tiles[first : first + _COLUMNS]) for first in range(0, len(tiles), _COLUMNS)]
            write_image(self._path / f"sheet_{start // _TILES:02}.jpg", np.vstack(rows))

    def _remove(self, name: str) -> None:
        if any(row.name == name for row in self.rows):
            image, mask = self._locate(name)
            image.unlink(missing_ok=True)
            mask.unlink(missing_ok=True)
            if mask.parent.parent != self._path:
                shutil.rmtree(mask.parent.parent)

    def _locate(self, name: str) -> tuple[Path, Path]:
        """Return the files of an image and of its mask; for a clip those of its middle."""
        if masks := sorted((self._path / name / "masks").glob("*.png")):
            mask = masks[len(masks) // 2]
            return self._path / name / "frames" / f"{mask.stem}.jpg", mask
        images = (path for path in (self._path / "images").glob("*") if path.stem == name)
        return next(images, self._path / "images" / name), self._path / "masks" / f"{name}.png"


def _is_picture(source: Path) -> bool:
    return source.suffix.lower() in _PICTURES


def _draw_tile(title: str, image_file: Path, mask_file: Path) -> Image:
    """Return an image whose background is tinted, so that a missing thing still shows, with a tick at each quarter."""
    image = cv2.resize(read_image(image_file), (_SIDE, _SIDE), interpolation=cv2.INTER_AREA)
    mask = cv2.resize(read_image_mask(mask_file), (_SIDE, _SIDE), interpolation=cv2.INTER_AREA) > 127
    tile = np.where(mask[..., None], image, image * (0.5, 0.6, 0.6) + (0, 85, 0)).astype(np.uint8)
    tile[(find_outline(mask) > 0) & ~mask] = 255, 0, 255
    tile[:4, :: _SIDE // 4] = tile[:: _SIDE // 4, :4] = 255
    tile[:17, : 4 + 11 * len(title)] = 0
    cv2.putText(tile, title, (2, 14), cv2.FONT_HERSHEY_SIMPLEX, 0.5, (255, 255, 0))
    return np.pad(tile, ((0, 2), (0, 2), (0, 0)))


def list_sources(folder: Path) -> list[Path]:
    """Return the clips and pictures of a folder in a fixed random order, so that the first ones are a fair sample."""
    files = [path for path in folder.glob("*") if path.suffix.lower() in {".mp4", *_PICTURES}]
    if not files:
        raise InputError(f"{folder}: no clips or pictures; give a folder of KIND_NAME.mp4 or KIND_NAME.jpg")
    return sorted(files, key=lambda path: hashlib.sha256(path.stem.encode()).digest())


def main() -> None:
    """Label the clips and pictures of a folder."""
    parser = create_path_parser(__doc__, source="folder of clips or pictures", out="folder for the results")
    parser.add_argument("--kind", help="kind of all files (default: what stands before the first _ of each name)")
    parser.add_argument("--limit", type=int, help="label only so many files, counting those of earlier runs")
    parser.add_argument("--teacher", help="a larger SAM 2, such as facebook/sam2.1-hiera-large; needs transformers")
    parser.add_argument("--review", "--drop", type=Path, help="file with the names of wrong masks, and corrections")
    arguments = parser.parse_args()
    sources, out = list_sources(arguments.source)[: arguments.limit], LabelFolder(arguments.out)
    applied_file = arguments.out / "review.txt"  # what the stored masks already follow
    applied = read_review(applied_file) if applied_file.exists() else {}
    review = applied | (read_review(arguments.review) if arguments.review else {})
    load_labeller = cache(lambda: Labeller(Teacher(arguments.out / ".features", arguments.teacher)))
    done = {row.name for row in out.rows}
    for number, source in enumerate(sources, 1):
        name, corrections = source.stem, review.get(source.stem)
        if name in done and corrections == applied.get(name):
            out.copy_images(source)
            continue
        label = Label({}, verdict="dropped")
        if corrections != []:
            images = [read_image(source)] if _is_picture(source) else [frame.image for frame in open_frames(source)]
            label = load_labeller()(arguments.kind or name.partition("_")[0], images, corrections or ())
        out.add(source, label)
        if corrections is not None:
            applied[name] = corrections
            with atomic_path(applied_file) as temporary:
                temporary.write_text("".join(f"{key}\t{' '.join(texts)}\n" for key, texts in applied.items()), "utf-8")
        print(f"{number}/{len(sources)} {name}: {label.verdict}", flush=True)
    out.draw_sheets()


if __name__ == "__main__":
    run_recipe(main)
