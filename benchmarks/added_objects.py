"""J&F of an object that the network has missed in all frames, after one correction that adds it.

    python benchmarks/added_objects.py DATASET... [--every 5]

The correction is a third into each sequence: a point deep inside the object, or its true mask.
"""

from __future__ import annotations

import argparse
import time
from dataclasses import replace
from itertools import product
from pathlib import Path

import numpy as np
from corrections import User, click_on_error, paint_true_mask, score_masks

from isomer._legacy.corrections.apply import apply_corrections
from isomer.datasets.layouts import find_sequences
from isomer.datasets.sequences import VideoSequence
from isomer.media import open_frames
from isomer.objects.tracked_object import FrameTime
from isomer.objects.video_objects import VideoObjects


def measure(video: VideoSequence, user: User, follows: bool, every: int) -> tuple[float, float]:
    """Return J&F, and the milliseconds per frame."""
    frames, truth = list(open_frames(video.frames[0].parent)), [video.mask(path) > 0 for path in video.frames]
    position, empty = len(frames) // 3, [np.zeros(truth[0].shape, np.uint8)] * len(frames)
    correction = user([position], [empty[0] > 0], [truth[position]])
    assert correction is not None
    objects = VideoObjects([], [FrameTime(frame.index, frame.time) for frame in frames], empty)
    start = time.perf_counter()
    maps, _ = apply_corrections(lambda _: frames, empty, objects, [replace(correction, follows=follows)], 0.5)
    milliseconds = 1000 * (time.perf_counter() - start) / len(frames)
    return score_masks([maps[n] > 127 for n in range(1, len(frames) - 1, every)], truth[1:-1:every]), milliseconds


def main() -> None:
    """Print the means of each dataset."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("datasets", type=Path, nargs="+", help="datasets in the DAVIS layout")
    parser.add_argument("--every", type=int, default=5, help="score every N-th frame")
    arguments = parser.parse_args()
    users = {"point": click_on_error, "true mask": paint_true_mask}
    print("| dataset | correction | follows | J&F | ms per frame |\n| --- | --- | --- | --- | --- |")
    for dataset, name, follows in product(arguments.datasets, users, (False, True)):
        scores = [measure(video, users[name], follows, arguments.every) for video in find_sequences(dataset)]
        accuracy, milliseconds = np.mean(scores, 0)
        print(f"| {dataset.name} | {name} | {follows} | {accuracy:.1f} | {milliseconds:.0f} |", flush=True)


if __name__ == "__main__":
    main()
