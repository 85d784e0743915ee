"""How often Isomer takes a stranger for an object that it has seen, and how often it misses the same one.

    python benchmarks/identities.py DATA [--people N]

DATA has `static/ccp`, photographs of people with their masks, and `video/davis-train`. Each person gets two views that
differ in framing, light, size, side and compression. Each sequence gives its first and its last frame, in which the
pose really differs. Two views of different people, or of different sequences, are a pair of strangers.
"""

import argparse
from collections.abc import Iterator, Sequence
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.masks import Mask, find_window
from isomer.media.images.files import read_gray, read_image
from isomer.objects.color_histogram import count_colors, normalize_counts, quantize_colors
from isomer.objects.likeness import CERTAIN, LIKELY, ObjectView, load_describer
from isomer.runtime import Runtime
from isomer.training.augmentation import compress_jpeg

type Picture = tuple[NDArray[np.uint8], Mask]
"""An RGB image with the mask of its object."""

_FRAMINGS = 1, 0.6, 0.4, 0.25  # fraction of a person, from the top, that a view shows
_SAME_COLORS = 0.66  # fraction of two histograms that has to agree if colors alone decide


def draw_view(rng: np.random.Generator, image: NDArray[np.uint8], mask: Mask) -> Picture:
    """Return a person as another camera might show them."""
    layer = np.dstack([image, mask * np.uint8(255)])[find_window(mask, 10)]
    layer = np.ascontiguousarray(layer[: round(rng.choice(_FRAMINGS) * len(layer)), :: rng.choice((-1, 1))])
    zoom = rng.uniform(100, 260) / len(layer)
    layer = cv2.resize(layer, None, fx=zoom * rng.uniform(0.88, 1.12), fy=zoom, interpolation=cv2.INTER_AREA)
    turn = cv2.getRotationMatrix2D((layer.shape[1] / 2, len(layer) / 2), rng.normal(0, 5), 1)
    layer = cv2.warpAffine(layer, turn, layer.shape[1::-1])
    light = (layer[..., :3] / 255) ** np.exp(rng.normal(0, 0.12)) * np.exp(rng.normal(0, 0.15) + rng.normal(0, 0.03, 3))
    return compress_jpeg(np.uint8(255 * light.clip(0, 1)), int(rng.integers(50, 95))), layer[..., 3] > 127


def list_people(folder: Path, count: int) -> Iterator[list[Picture]]:
    """Yield two views of each of the first photographed people."""
    rng = np.random.default_rng(0)
    for path in sorted((folder / "images").iterdir())[:count]:
        image, mask = read_image(path), read_gray(folder / "masks" / f"{path.stem}.png") > 0
        yield [draw_view(rng, image, mask) for _ in range(2)]


def list_sequences(folder: Path) -> Iterator[list[Picture]]:
    """Yield the first and the last frame of each sequence in which most of its object is visible."""
    for sequence in sorted(path for path in folder.iterdir() if path.is_dir()):
        frames, masks = (sorted((sequence / name).iterdir()) for name in ("frames", "masks"))
        areas = np.array([np.count_nonzero(read_gray(path)) for path in masks])
        yield [
            (read_image(frames[n]), read_gray(masks[n]) > 0)
            for n in np.flatnonzero(areas > np.median(areas) / 2)[[0, -1]]
        ]


def compare_colors(pairs: Sequence[Sequence[Picture]]) -> NDArray[np.float32]:
    """Return the agreement of the color histograms of all first views, in rows, and all second ones."""
    histograms = np.array(
        [
            [normalize_counts(count_colors(quantize_colors(image, mask.shape)[mask])) for image, mask in pair]
            for pair in pairs
        ]
    )
    return np.minimum(histograms[:, None, 0], histograms[None, :, 1]).sum(2)


def format_row(name: str, is_match: NDArray[np.bool_]) -> str:
    """Return a row of the table for the matches of all first views with all second ones."""
    is_false = is_match & ~np.eye(len(is_match), dtype=bool)
    false_matches = 100 * is_false.sum() / (is_false.size - len(is_false))
    return f"| {name} | {false_matches:.2f} | {100 * (1 - is_match.diagonal().mean()):.0f} |"


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", type=Path, help="folder of the sets")
    parser.add_argument("--people", type=int, default=120, help="number of photographed people")
    arguments = parser.parse_args()
    describe = load_describer(Runtime())
    sets = {
        "people": list(list_people(arguments.data / "static/ccp", arguments.people)),
        "sequences": list(list_sequences(arguments.data / "video/davis-train")),
    }
    print("| | false matches, % of the strangers | missed, % |\n| --- | --- | --- |")
    for name, pairs in sets.items():
        views = [[ObjectView(*picture, describe) for picture in pair] for pair in pairs]
        likeness = np.array([[first.compare(second) for _, second in views] for first, _ in views])
        print(format_row(f"{name}, colors alone", compare_colors(pairs) >= _SAME_COLORS))
        print(format_row(f"{name}, likely", likeness >= LIKELY))
        print(format_row(f"{name}, certain", likeness >= CERTAIN))


if __name__ == "__main__":
    main()
