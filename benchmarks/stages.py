"""The votes, the agreed masks, the map and the alpha of frames side by side, for `sheets.py --stages`."""

from collections.abc import Container, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import cv2
import numpy as np
import whole
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.flow.warp import resize_map
from isomer.masks import to_probability
from isomer.media import open_frames
from isomer.objects.frame_maps import FrameMaps
from isomer.pipeline.stream import Stream
from isomer.tracking import passes
from isomer.tracking.agreement import agree
from isomer.tracking.references import Finder, Reference

STAGES = "votes", "agreed", "map", "alpha"
_BACKDROP = np.array([255, 0, 255], np.float32)  # few objects are magenta
_TRACE = 0.25  # weight of the image where a map is 0, so that what is missing still shows

type _Layer = tuple[NDArray[np.uint8], NDArray[np.float32]]
"""An RGB image with a map in [0, 1] of any size."""


@contextmanager
def _record_stages() -> Iterator[dict[int, dict[str, _Layer]]]:
    """Yield the votes, agreed masks and maps by the index of their frame, as a stream makes them."""
    layers: dict[int, dict[str, _Layer]] = {}
    draw_maps = Stream.draw_maps

    def record_anchors(finder: Finder, votes: Sequence[Reference], *args: Any) -> list[Reference]:
        agreed = agree(finder, votes, *args)
        for vote, mask in zip(votes, agreed, strict=True):
            image = finder.frames.image(vote.position)
            known = layers.setdefault(finder.frames.frame(vote.position).index, {})
            known |= {"votes": (image, to_probability(vote.logits)), "agreed": (image, to_probability(mask.logits))}
        return agreed

    def record_maps(*args: Any) -> Iterator[FrameMaps]:
        for maps in draw_maps(*args):
            layers.setdefault(maps.frame.index, {})["map"] = maps.frame.image, maps.values / np.float32(255)
            yield maps

    with patch.object(passes, "agree", record_anchors), patch.object(Stream, "draw_maps", record_maps):
        yield layers


def draw_stages(
    video: Path, options: Sequence[str], indices: Container[int] | None, size: tuple[int, int]
) -> Iterator[tuple[int, whole.Image]]:
    """Yield frames with their index, each as a row of `STAGES` in tiles that fit a size of (width, height).

    Without `indices`, these are the anchors. A tile is black if its frame lacks
    that stage.
    """
    stream = Stream(whole.read_options(options))
    if not stream.tracks:
        raise InputError("--stages: votes need the tracker; use another quality")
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
