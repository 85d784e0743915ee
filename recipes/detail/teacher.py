"""Gives every frame of labelled clips a mask by SAM 2, from which the detail network learns real motion.

    python -m recipes.detail.teacher CLIPS LABELS OUT [--names NAME ...]

LABELS is what `isomer.recipes.label_clips` has made of the folder CLIPS: a few checked masks of each clip. `OUT/NAME`
gets `frames` and `masks`. A second run leaves out the clips that are finished.
"""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import numpy as np

from isomer.datasets.masks import read_image_mask
from isomer.errors import InputError
from isomer.flow.frame_window import HeldFrames
from isomer.masks import Mask
from isomer.media import Frame, open_frames
from isomer.media.images.files import write_image
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.networks.sam2 import load_sam2
from isomer.tracking.close_up import place_window
from isomer.tracking.references import Finder, Reference

_REFERENCES = 2  # the nearest checked mask, and the frame beside this one on the way there


def label_frames(frames: Sequence[Frame], checked: Mapping[int, Mask]) -> Iterator[tuple[int, Mask]]:
    """Yield the position and the mask of each frame, from the checked masks outward. Frames have their maps' size."""
    held = HeldFrames(cached_frames=0)
    for position, frame in enumerate(frames):
        held.add(position, frame)
    finder = Finder(held, load_sam2())
    known = {position: Reference.from_mask(position, place_window(mask), mask) for position, mask in checked.items()}
    nearest = {position: min(checked, key=lambda other: abs(other - position)) for position in range(len(frames))}
    for position in sorted(nearest, key=lambda position: abs(nearest[position] - position)):
        if position not in checked:
            neighbor = known[position + int(np.sign(nearest[position] - position))]
            guess = Reference(position, place_window(neighbor.mask), neighbor.logits)
            known[position] = finder.find(guess, [known[nearest[position]], neighbor], _REFERENCES)
        yield position, known[position].mask


def _label_clip(clip: Path, labels: Path, out: Path) -> None:
    frames = list(open_frames(clip))
    if len(list(out.glob("masks/*.png"))) == len(frames):
        return
    checked = {int(file.stem): read_image_mask(file) > 127 for file in labels.glob("masks/*.png")}
    if not checked:
        raise InputError(f"{labels}: no masks; label the clip first, or leave it out")
    for position, mask in label_frames(frames, checked):
        write_image(out / "frames" / f"{position:05}.jpg", frames[position].image)
        write_image(out / "masks" / f"{position:05}.png", mask * np.uint8(255))


def main() -> None:
    """Label the clips."""
    parser = create_path_parser(__doc__, clips="folder of clips", labels="their labels", out="output folder")
    parser.add_argument("--names", nargs="*", help="names of the clips (default: all that have labels)")
    arguments = parser.parse_args()
    for name in arguments.names or sorted(masks.parent.name for masks in arguments.labels.glob("*/masks")):
        _label_clip(arguments.clips / f"{name}.mp4", arguments.labels / name, arguments.out / name)
        print(name, flush=True)


if __name__ == "__main__":
    run_recipe(main)
