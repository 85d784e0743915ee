"""The votes, the first outlines, the map and the alpha of frames side by side, for `sheets.py --stages`."""

from collections.abc import Container, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch
from weakref import WeakSet

import cv2
import numpy as np
import whole
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.flow.warp import resize_map
from isomer.media import open_frames
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.track import Track
from isomer.objects.tracking.votes import Votes
from isomer.pipeline.stream import Stream

STAGES = "votes", "first outline", "map", "alpha"
_BACKDROP = np.array([255, 0, 255], np.float32)  # few objects are magenta
_TRACE = 0.25  # weight of the image where a map is 0, so that what is missing still shows

type _Layer = tuple[NDArray[np.uint8], NDArray[np.float32]]
"""An RGB image with a map in [0, 1] of any size."""


@contextmanager
def _record_stages() -> Iterator[dict[int, dict[str, _Layer]]]:
    """Yield the votes, first outlines and maps by the index of their frame, as a stream makes them."""
    layers: dict[int, dict[str, _Layer]] = {}
    vote, advance, draw_maps = Votes._vote, KeyFrameTracker.advance, Stream.draw_maps
    begun = WeakSet[Track]()

    def record_vote(votes: Votes, position: int) -> None:
        is_new = position not in votes.positions
        vote(votes, position)
        if is_new:
            frames = votes._frames
            layers.setdefault(frames.frame(position).index, {})["votes"] = frames.image(position), votes[position]

    def record_outlines(
        tracker: KeyFrameTracker, tracks: Sequence[Track], source: int, *args: Any, **kwargs: Any
    ) -> None:
        for track in tracks:  # every candidate is tracked from its first outline, also one that is then refused
            if track not in begun and source in track.logits:
                known = layers.setdefault(tracker.frames.frame(source).index, {})
                image, others = known.get("first outline") or (tracker.frames.image(source), np.zeros((), np.float32))
                known["first outline"] = image, np.maximum(others, track.logits[source] > 0)
        begun.update(tracks)
        advance(tracker, tracks, source, *args, **kwargs)

    def record_maps(*args: Any) -> Iterator[FrameMaps]:
        for maps in draw_maps(*args):
            layers.setdefault(maps.frame.index, {})["map"] = maps.frame.image, maps.values / np.float32(255)
            yield maps

    with (
        patch.object(Votes, "_vote", record_vote),
        patch.object(KeyFrameTracker, "advance", record_outlines),
        patch.object(Stream, "draw_maps", record_maps),
    ):
        yield layers


def draw_stages(
    video: Path, options: Sequence[str], indices: Container[int] | None, size: tuple[int, int]
) -> Iterator[tuple[int, whole.Image]]:
    """Yield frames with their index, each as a row of `STAGES` in tiles that fit a size of (width, height).

    Without `indices`, these are the frames that have a vote or a first outline. A tile is black if its frame lacks
    that stage.
    """
    stream = Stream(whole.read_options(options))
    if not stream.tracks:
        raise InputError("--stages: votes and outlines need the tracker; use another quality")
    with _record_stages() as recorded:
        for frame in stream.segment(open_frames(video)):
            layers = recorded.pop(frame.index)
            is_selected = layers.keys() != {"map"} if indices is None else frame.index in indices
            if is_selected:
                layers["alpha"] = frame.image, frame.alpha_values() / np.float32(255)
                blank = np.zeros_like(whole.fit(frame.image, size))
                tiles = {stage: _draw_layer(*layers[stage], blank) if stage in layers else blank for stage in STAGES}
                labeled = [whole.label(tile.copy(), f"{frame.index} {stage}") for stage, tile in tiles.items()]
                yield frame.index, np.hstack(labeled)


def _draw_layer(image: NDArray[np.uint8], values: NDArray[np.float32], blank: whole.Image) -> whole.Image:
    colors = cv2.resize(image, blank.shape[1::-1], interpolation=cv2.INTER_AREA)[..., ::-1]
    weight = _TRACE + (1 - _TRACE) * resize_map(values, *blank.shape[:2])[..., None]
    return np.rint(weight * colors + (1 - weight) * _BACKDROP).astype(np.uint8)
