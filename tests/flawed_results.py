"""Results that are stored from drawn labels, and a short clip whose results have two flaws for corrections to mend."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
from drawn_objects import BLUE, HEIGHT, RED, WIDTH, MovingBox, render_boxes
from numpy.typing import NDArray

from isomer import Session
from isomer.media import open_frames
from isomer.media.images.files import write_image
from isomer.objects.tracked_object import FrameTime, objects_in
from isomer.objects.video_objects import VideoObjects
from isomer.options import VideoOptions
from isomer.storage import Results
from isomer.storage.project import save_project

COUNT = 8
BODY, NEIGHBOR, PAW, SHADOW = 1, 2, 3, 4
"""The things in `TRUTH`. The results lack the body's paw in `WITHOUT_PAW`, and have its shadow in `WITH_SHADOW`."""
WITHOUT_PAW, WITH_SHADOW = range(1, 6), range(3, 8)

_BOXES = [
    MovingBox(RED, (100, 110), lambda n: (60 + n, 30)),
    MovingBox(BLUE, (80, 140), lambda n: (160 + n, 30)),
    MovingBox(RED, (34, 28), lambda n: (64 + n, 140)),
    MovingBox((40, 190, 60), (30, 34), lambda n: (30 + n, 50)),
]
FRAMES, _TRUTH = zip(*render_boxes(_BOXES, COUNT), strict=True)
IMAGES, TRUTH = [frame.image for frame in FRAMES], np.array(_TRUTH)
LABELS = np.array(
    [np.uint8([0, 1, 2, n not in WITHOUT_PAW, n in WITH_SHADOW])[truth] for n, truth in enumerate(TRUTH)], np.uint8
)
ON_PAW, ON_SHADOW = (84 / WIDTH, 155 / HEIGHT), (48 / WIDTH, 67 / HEIGHT)  # in every frame


def store_labels(
    labels: Sequence[NDArray[np.uint8]], cuts: Sequence[int] = (), certainty: int = 255, folder: Path | None = None
) -> Results:
    """Return the results of a network that has found these labels."""
    results = Results(folder)
    for position, frame_labels in enumerate(labels):
        results.append(FrameTime(position, position / 24), (frame_labels > 0) * np.uint8(certainty))
    results.set_objects(VideoObjects(objects_in(labels, results.frame_times), results.frame_times, labels), cuts)
    return results


def open_flawed_session(cuts: Sequence[int] = (), folder: Path | None = None) -> Session:
    return Session(IMAGES, store_labels(LABELS, cuts, folder=folder), detail=0)


def save_flawed_project(folder: Path) -> Path:
    for frame in FRAMES:
        write_image(folder / "clip" / f"{frame.name}.png", frame.image)
    with store_labels(LABELS) as results:
        save_project(folder / "clip.isomer.json", results, open_frames(folder / "clip", fps=24), VideoOptions(fps=24))
    return folder / "clip.isomer.json"


def list_frames_with(thing: int, results: Results) -> list[int]:
    """Return the frames whose maps have most of a thing."""
    return [n for n, values in enumerate(results.maps) if (values[TRUTH[n] == thing] > 127).mean() > 0.8]
