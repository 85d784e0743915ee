"""Accuracy of object tracking with the true masks of a dataset in the DAVIS layout.

    python benchmarks/objects.py DATASET [NAME or NAME+NAME ...]

NAME+NAME is the first sequence with the object of the second pasted in, at 0.6 times its size, moving from right to
left. By default all sequences and all such pairs are measured. The table has the share of each object's pixels with its
own ID, which is its most frequent one, and the number of IDs.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from dataclasses import replace
from itertools import permutations
from operator import itemgetter
from pathlib import Path

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.datasets.layouts import find_frame_folders, find_mask_files
from isomer.media import Frame, LabelMap, SegmentedFrame, open_frames
from isomer.media.images.files import read_gray, write_image
from isomer.media.writing.overlay import draw_object_overlay
from isomer.objects.regions.video_tracker import track_objects

_IMAGE_SIZE = (960, 270)  # (width, height) in pixels
_SIZE, _START, _END, _TOP = 0.6, 0.9, -0.5, 0.2
"""Size of the pasted sequence, first and last position of its left edge, and its top, as fractions of the frame."""


def sequence(dataset: Path, name: str) -> list[tuple[Frame, LabelMap]]:
    """Read the frames of a sequence with their annotations as label maps."""
    annotations = find_mask_files(dataset)[name]
    frames = open_frames(find_frame_folders(dataset)[name])
    return [(frame, (read_gray(annotations[frame.name]) > 0).view(np.uint8)) for frame in frames]


def paste(
    background: list[tuple[Frame, LabelMap]], foreground: list[tuple[Frame, LabelMap]]
) -> Iterator[tuple[Frame, LabelMap]]:
    """Paste the object of one sequence into another, with ID 2."""
    count = min(len(background), len(foreground))
    for t, ((frame, labels), (other, mask)) in enumerate(zip(background, foreground, strict=False)):
        height, width = labels.shape
        scale = _SIZE * np.array((width, height)) / mask.shape[::-1]
        left = (_START + (_END - _START) * t / (count - 1)) * width
        placement = np.array([[scale[0], 0, left], [0, scale[1], _TOP * height]])
        image = cv2.warpAffine(other.image, placement, (width, height))
        is_pasted = cv2.warpAffine(mask, placement, (width, height), flags=cv2.INTER_NEAREST) > 0
        yield replace(frame, image=np.where(is_pasted[..., None], image, frame.image)), np.where(is_pasted, 2, labels)


def track(truth: list[tuple[Frame, LabelMap]]) -> list[LabelMap]:
    """Return the label maps of the tracker for the true masks."""
    results = [SegmentedFrame.from_frame(frame, np.minimum(labels, 1).astype(np.float32)) for frame, labels in truth]
    return [result.labels for result in track_objects(results) if result.labels is not None]


def count_ids(truth: list[tuple[Frame, LabelMap]], tracked: list[LabelMap]) -> NDArray[np.int64]:
    """Return the number of pixels by frame, true object (0 to 2) and tracked ID, int64 [T, 3, 256]."""
    counts = np.zeros((len(truth), 3, 256), np.int64)
    for count, labels, (_, objects) in zip(counts, tracked, truth, strict=True):
        np.add.at(count, (objects, labels), 1)
    return counts


def draw_worst_frame(
    truth: list[tuple[Frame, LabelMap]], tracked: list[LabelMap], counts: NDArray[np.int64]
) -> NDArray[np.uint8]:
    """Draw the frame with the most wrong IDs: true objects on the left, tracked ones on the right."""
    main_ids = counts.sum(axis=0)[1:, 1:].argmax(axis=1) + 1
    correct_pixels = counts[:, [1, 2], main_ids].sum(axis=1)
    position = int((counts[:, 1:].sum(axis=(1, 2)) - correct_pixels).argmax())
    frame, objects = truth[position]
    image = np.hstack([draw_object_overlay(frame.image, labels) for labels in (objects, tracked[position])])
    return cv2.resize(image, _IMAGE_SIZE, interpolation=cv2.INTER_AREA).astype(np.uint8)


def shares(counts: NDArray[np.int64]) -> list[float]:
    """Return the share of each object's pixels with its own ID; the IDs are assigned for the largest sum of shares."""
    pixels = counts.sum(axis=0)[1:]
    pixels = pixels[pixels.any(axis=1)]
    share = pixels / pixels.sum(axis=1, keepdims=True)
    frequent_ids = np.argsort(-share[:, 1:].max(axis=0))[: len(share) + 8] + 1
    best = max(permutations(frequent_ids.tolist(), len(share)), key=lambda ids: share[range(len(share)), ids].sum())
    return share[range(len(share)), best].tolist()


def identity(counts: NDArray[np.int64]) -> dict[str, float]:
    """Return IDF1 (motmetrics) and HOTA (trackeval); masks match with an IoU of at least 0.5."""
    import motmetrics
    from trackeval.metrics import HOTA

    events = motmetrics.MOTAccumulator(auto_id=True)
    ids: list[list[NDArray[np.int64]]] = [[], []]
    overlaps = []
    for count in counts:
        union = count.sum(axis=1, keepdims=True) + count.sum(axis=0, keepdims=True) - count
        overlap = count / np.maximum(union, 1)
        objects, tracked = (np.flatnonzero(count.sum(axis=1 - axis)[1:]) + 1 for axis in (0, 1))
        overlaps.append(overlap[np.ix_(objects, tracked)])
        events.update(objects, tracked, np.where(overlaps[-1] >= 0.5, 1 - overlaps[-1], np.nan))
        for frame_ids, visible in zip(ids, (objects, tracked), strict=True):
            frame_ids.append(visible)
    data = {"similarity_scores": overlaps}
    for name, frame_ids in zip(("gt", "tracker"), ids, strict=True):
        _, renumbered = np.unique(np.concatenate(frame_ids), return_inverse=True)
        data[f"{name}_ids"] = np.split(renumbered, np.cumsum([len(visible) for visible in frame_ids])[:-1])
        data[f"num_{name}_ids"] = int(renumbered.max(initial=-1)) + 1
        data[f"num_{name}_dets"] = len(renumbered)
    score = motmetrics.metrics.create().compute(events, metrics=["idf1"], name="all")
    return {"IDF1": float(score["idf1"].iloc[0]), "HOTA": float(np.mean(HOTA().eval_sequence(data)["HOTA"]))}


def main() -> None:
    """Print a table by sequence, and the means over all objects and videos."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dataset", type=Path, help="dataset in the DAVIS layout")
    parser.add_argument("names", nargs="*", metavar="NAME", help="sequences, or pairs of them")
    parser.add_argument(
        "--identity", action="store_true", help="measure IDF1 and HOTA too; needs motmetrics and trackeval"
    )
    parser.add_argument("-o", dest="gallery", type=Path, help="save an image of the eight worst sequences")
    arguments = parser.parse_args()
    folders = find_frame_folders(arguments.dataset)
    all_shares, scores, images = [], [], []
    print("| sequence | share | IDs |" + " IDF1 | HOTA |" * arguments.identity)
    print("| --- | --- | --- |" + " --- | --- |" * arguments.identity)
    for name in arguments.names or [*folders, *map("+".join, permutations(folders, 2))]:
        frames = [sequence(arguments.dataset, part) for part in name.split("+")]
        truth = list(paste(*frames)) if len(frames) > 1 else frames[0]
        tracked = track(truth)
        counts = count_ids(truth, tracked)
        object_shares = shares(counts)
        all_shares += object_shares
        images.append((min(object_shares), draw_worst_frame(truth, tracked, counts)))
        id_count = counts[:, :, 1:].any(axis=(0, 1)).sum()
        row = f"| {name} | {', '.join(f'{share:.2f}' for share in object_shares)} | {id_count} |"
        if arguments.identity:
            scores.append(identity(counts))
            row += "".join(f" {score:.2f} |" for score in scores[-1].values())
        print(row, flush=True)
    if arguments.gallery:
        images.sort(key=itemgetter(0))
        write_image(arguments.gallery, np.vstack([image for _, image in images[:8]]))
    print(f"\nmean of {len(all_shares)} objects: {np.mean(all_shares):.3f}")
    for name in scores[0] if scores else ():
        print(f"{name}, mean of {len(scores)} videos: {np.mean([score[name] for score in scores]):.3f}")


if __name__ == "__main__":
    main()
