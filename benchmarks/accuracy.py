"""J and F of a model and of two baselines without a network, on a dataset in the DAVIS layout.

    python benchmarks/accuracy.py DATASET [--quality fast] [--model NAME_OR_FILE]

The baselines are a centered ellipse with the mean size of the objects, and the pixels that do not follow the dominant
affine motion, by Otsu's threshold.
"""

from __future__ import annotations

import argparse
import tempfile
from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import Segmenter, evaluate_zvos
from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.evaluate.tables import format_table
from isomer.flow import DISFlow, Flow, frames_with_flow
from isomer.media import open_frames
from isomer.media.images.files import read_gray, write_image
from isomer.options import QUALITY_PRESETS
from isomer.pipeline.dataset import predict_dataset


def affine_residual(flow: Flow) -> NDArray[np.uint8]:
    """Return the mask of pixels that do not follow the dominant affine motion (RANSAC), uint8 [h, w], 0 or 255."""
    height, width = flow.shape[:2]
    grid = np.stack(np.meshgrid(np.arange(width), np.arange(height)), -1).astype(np.float32)
    sample = (slice(4, None, 8), slice(4, None, 8))
    points, targets = grid[sample].reshape(-1, 2), (grid + flow)[sample].reshape(-1, 2)
    cv2.setRNGSeed(0)
    affine, _ = cv2.estimateAffine2D(points, targets, method=cv2.RANSAC, ransacReprojThreshold=1)
    residual = np.linalg.norm(grid + flow - (grid @ affine[:, :2].T + affine[:, 2]), axis=-1)
    levels = np.clip(residual / np.percentile(residual, 99.5) * 255, 0, 255).astype(np.uint8)
    return cv2.threshold(levels, 0, 255, cv2.THRESH_OTSU)[1]


def write_residuals(dataset: Path, out: Path) -> None:
    """Write the mask of `affine_residual` for every frame."""
    for name, folder in find_frame_folders(dataset).items():
        source = open_frames(folder)
        for frame, flow in frames_with_flow(source, DISFlow(), max_step=1):
            write_image(out / name / f"{frame.name}.png", cv2.resize(affine_residual(flow), source.size))


def write_ellipses(dataset: Path, out: Path) -> None:
    """Write the same mask for all frames: a centered ellipse with the mean width and height of the objects."""
    annotations = find_mask_files(dataset)
    sizes = [size for frames in annotations.values() for path in frames.values() for size in _object_size(path)]
    width, height = np.mean(sizes, axis=0)
    for name, frames in annotations.items():
        for frame, path in frames.items():
            mask = np.zeros_like(read_gray(path))
            rows, columns = mask.shape
            axes = (round(width * columns / 2), round(height * rows / 2))
            cv2.ellipse(mask, (columns // 2, rows // 2), axes, 0, 0, 360, 255, -1)
            write_image(out / name / f"{frame}.png", mask)


def _object_size(path: Path) -> Iterator[tuple[float, float]]:
    """Yield the width and height of the object, as fractions of the frame, if there is one."""
    mask = read_gray(path)
    _, _, width, height = cv2.boundingRect(mask)
    if width:
        yield width / mask.shape[1], height / mask.shape[0]


def main() -> None:
    """Predict with all three methods and print a table with the official protocol."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("dataset", type=Path, help="dataset in the DAVIS layout")
    parser.add_argument("--quality", choices=tuple(QUALITY_PRESETS), default="default", help="quality preset")
    parser.add_argument("--model", help="model name or file (default: that of the preset)")
    arguments = parser.parse_args()
    cv2.setNumThreads(1)
    with tempfile.TemporaryDirectory() as folder:
        names = ("centered ellipse", "affine residual", f"quality {arguments.quality}")
        ellipses, residuals, predictions = (Path(folder) / name for name in names)
        write_ellipses(arguments.dataset, ellipses)
        write_residuals(arguments.dataset, residuals)
        segmenter = Segmenter(arguments.model, quality=arguments.quality)
        for sequence in predict_dataset(arguments.dataset, predictions, segmenter, {}):
            print(f"{sequence.name}: {sequence.frames} frames", flush=True)
        print(format_table(evaluate_zvos([ellipses, residuals, predictions], arguments.dataset)))


if __name__ == "__main__":
    main()
