"""Accuracy and time of `--edges`, on rendered scenes with known alpha and on datasets in the DAVIS layout.

    python benchmarks/edges.py [--dataset DATASET ...] [--scenes 6] [--mattes FOLDER]

The scenes come from `edge_scene.py`. *SAD* is the sum of the absolute errors of alpha in a frame, in thousands, within
10 pixels of a partly transparent pixel. *Color* is the mean color error of the partly transparent pixels in the cutout,
from 0 to 255 and weighted by their true alpha. *Crowd* has other creatures behind the object, but the probability maps
of the scene without them, because the network would segment some of the crowd. J and F follow the official protocol.
Times are for one thread. `--mattes` takes photographs in `images` with their true `alpha`; there the probability map is
the blurred mask, so that only the edges are measured.
"""

from __future__ import annotations

import argparse
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np
from edge_scene import KINDS, Exposure, draw_edge_scene
from numpy.typing import NDArray

from isomer import Segmenter
from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.flow import Flow
from isomer.flow.backward import BackwardFlow
from isomer.media import RenderOptions, SegmentedFrame, open_frames
from isomer.media.images.files import read_gray, read_image
from isomer.media.writing import rendering
from isomer.metrics import BoundaryAccuracy, RegionSimilarity
from isomer.options import EDGES
from isomer.segment.edges.stream import refine_edges

_CROWD = 50
"""Number of creatures behind the object."""
_NEAR = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (21, 21))


def add_flow(results: Sequence[SegmentedFrame]) -> list[tuple[SegmentedFrame, Flow | None]]:
    """Return the frames of one shot, each with its flow to the previous frame."""
    backward_flow = BackwardFlow()
    return [(result, backward_flow(result, starts_shot=index == 0)) for index, result in enumerate(results)]


def score_scene(exposures: Sequence[Exposure], results: Sequence[SegmentedFrame]) -> list[float]:
    """Return the SAD and the color error of the mattes of a scene, as means over its frames."""
    sums, colors = [], []
    for (_, truth, true_colors), result in zip(exposures, results, strict=True):
        is_mixed = (truth > 0.02) & (truth < 0.98)
        region = cv2.dilate(is_mixed.view(np.uint8), _NEAR) > 0
        cutout = rendering.render_cutout(result, RenderOptions())
        alpha = (cutout[..., 3] / np.float32(255)).astype(np.float32)
        sums.append(np.abs(alpha - truth)[region].sum(dtype=np.float64) / 1000)
        colors.append(color_error(cutout[..., :3], true_colors, truth, is_mixed))
    return [float(np.mean(sums)), float(np.mean(colors))]


def color_error(
    image: NDArray[np.uint8], truth: NDArray[np.float32], alpha: NDArray[np.float32], region: NDArray[np.bool_]
) -> float:
    """Return the mean absolute error of the colors [H, W, 3] in a region, weighted by alpha."""
    errors = np.abs(image[region] - truth[region]).mean(1)
    return float((errors * alpha[region]).sum() / alpha[region].sum())


def main() -> None:
    """Measure and print the tables."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--dataset", type=Path, nargs="+", default=(), help="datasets in the DAVIS layout")
    parser.add_argument("--mattes", type=Path, help="folder of photographs with true alpha")
    parser.add_argument("--scenes", type=int, default=6, help="number of rendered scenes")
    parser.add_argument("--frames", type=int, default=16, help="frames per scene")
    parser.add_argument("--every", type=int, default=1, help="compute J and F for every N-th frame")
    arguments = parser.parse_args()
    cv2.setNumThreads(1)
    segmenter = Segmenter(ahead=0, edges="map")

    if arguments.scenes:
        score_mattes(segmenter, arguments.scenes, arguments.frames)
    if arguments.mattes:
        score_photographs(arguments.mattes)
    for dataset in arguments.dataset:
        score_masks(dataset, segmenter, arguments.every)


def score_mattes(segmenter: Segmenter, scenes: int, frames: int) -> None:
    """Print the matte errors of rendered scenes."""
    errors: dict[str, list[list[float]]] = {f"{edges}{suffix}": [] for suffix in ("", ", crowd") for edges in EDGES}
    seconds = dict.fromkeys(errors, 0.0)
    input_errors = []
    for seed in range(scenes):
        scene, crowded_scene = (
            draw_edge_scene(np.random.default_rng(seed), KINDS[seed % len(KINDS)], crowd=crowd) for crowd in (0, _CROWD)
        )
        exposures = [scene.expose(t) for t in range(frames)]
        crowd_exposures = [crowded_scene.expose(t) for t in range(frames)]
        frames_with_flow = add_flow(list(segmenter([exposure.image for exposure in exposures])))
        crowd_frames = [
            (replace(result, image=exposure.image), flow)
            for (result, flow), exposure in zip(frames_with_flow, crowd_exposures, strict=True)
        ]
        for image, alpha, true_colors in exposures:
            input_errors.append(color_error(image, true_colors, alpha, (alpha > 0.02) & (alpha < 0.98)))
        for row in errors:
            edges, _, crowd = row.partition(", ")
            start = time.perf_counter()
            results = [result for result, _ in refine_edges(crowd_frames if crowd else frames_with_flow, edges)]
            seconds[row] += time.perf_counter() - start
            errors[row].append(score_scene(crowd_exposures if crowd else exposures, results))
    print("| edges | SAD | color | ms per frame |")
    print("| --- |" + " --- |" * 3)
    for row, values in errors.items():
        sad, color = np.mean(values, axis=0)
        spent = 1000 * seconds[row] / (scenes * frames)
        print(f"| {row} | {sad:.3g} | {color:.1f} | {spent:.1f} |")
    print(f"\nColor error of the frame itself: {np.mean(input_errors):.1f}")


def score_photographs(folder: Path) -> None:
    """Print the SAD of photographs with true alpha."""
    sums: dict[str, list[float]] = {edges: [] for edges in EDGES}
    for path in sorted((folder / "images").iterdir()):
        truth = read_gray(folder / "alpha" / f"{path.stem}.png") / np.float32(255)
        probability = cv2.GaussianBlur((truth > 0.5).astype(np.float32), (0, 0), max(truth.shape) / 250)
        frame = SegmentedFrame(0, read_image(path), 0, path.stem, probability=probability)
        for edges, values in sums.items():
            ((refined, _),) = refine_edges([(frame, None)], edges)
            values.append(np.abs(rendering.render_matte(refined, RenderOptions()) / 255 - truth).sum() / 1000)
    print("\n| edges | SAD of photographs |\n| --- | --- |")
    for edges, values in sums.items():
        print(f"| {edges} | {np.mean(values):.3g} |")


def score_masks(dataset: Path, segmenter: Segmenter, every: int) -> None:
    """Print J and F of the masks of each sequence with and without refined edges."""
    folders = find_frame_folders(dataset)
    print(f"\n| {dataset.name} | map: J | F | refined: J | F |\n| --- |" + " --- |" * 4)
    rows = []
    for name, truth in find_mask_files(dataset).items():
        scored_frames = sorted(truth)[1:-1][::every]
        measures = [(edges, RegionSimilarity(), BoundaryAccuracy()) for edges in ("map", "refined")]
        for result in segmenter(open_frames(folders[name])):
            if result.name not in scored_frames:
                continue
            annotation = read_gray(truth[result.name])
            for edges, *pair in measures:
                ((refined, _),) = refine_edges([(result, None)], edges)
                for measure in pair:
                    measure.step(rendering.render_mask(refined, RenderOptions()), annotation)
        rows.append([100 * measure.result().mean for _, *pair in measures for measure in pair])
        print_row(name, rows[-1])
    print_row("mean", np.mean(rows, axis=0))


def print_row(name: str, values: Sequence[float] | NDArray[np.float64]) -> None:
    """Print a row of a table."""
    print(f"| {name} | {' | '.join(f'{value:.1f}' for value in values)} |", flush=True)


if __name__ == "__main__":
    main()
