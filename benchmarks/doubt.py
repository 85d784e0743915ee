"""How often the worst frame of a clip is among the first three that the server marks as doubtful.

    python benchmarks/doubt.py CLIPS

The folder has videos NAME.mp4 and their true masks NAME/INDEX.png. Only clips with a mask for every frame count.
"""

from __future__ import annotations

import argparse
from pathlib import Path

import numpy as np

from isomer.flow.warp import resize_map
from isomer.masks import iou, probability_from_uint8
from isomer.media import open_frames
from isomer.media.images.files import read_gray
from isomer.options import VideoOptions
from isomer.pipeline.store import fill_results, load_stream
from isomer.results import Results
from isomer.serve.doubt import choose_marks, estimate_doubt

_WHOLE = 0.9  # J of a frame that needs no correction


def score_frames(results: Results, masks: list[Path]) -> list[float]:
    """Return J of each frame."""
    truths = (read_gray(path) > 0 for path in masks)
    return [
        iou(resize_map(probability_from_uint8(values), *truth.shape) >= results.threshold, truth)
        for values, truth in zip(results.main_maps, truths, strict=True)
    ]


def main() -> None:
    """Print the number of hits, and that which marks at random would have."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", type=Path, help="folder of videos and masks")
    stream, rows = load_stream(VideoOptions()), []
    for video in sorted(parser.parse_args().clips.glob("*.mp4")):
        frames, masks = open_frames(video), sorted(video.with_suffix("").glob("*.png"), key=lambda path: int(path.stem))
        if len(masks) != frames.count:
            continue
        with Results() as results:
            fill_results(frames, results, VideoOptions(), stream)
            scores = score_frames(results, masks)
            marks = choose_marks(estimate_doubt(results.main_maps, results.shots))[:3]
        rows.append((np.argmin(scores) in marks, 3 / len(scores), min(scores) < _WHOLE))
    print("| clips | number | worst frame marked | by chance |\n| --- | --- | --- | --- |")
    for name, group in (("all", rows), (f"with a frame below {_WHOLE}", [row for row in rows if row[2]])):
        hits, chance, _ = np.sum(group, axis=0)
        print(f"| {name} | {len(group)} | {hits:.0f} | {chance:.1f} |")


if __name__ == "__main__":
    main()
