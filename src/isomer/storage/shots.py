"""The frames of stored results, shot by shot."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import starmap
from typing import cast

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.flow.cuts import split_into_shots
from isomer.flow.frame_window import choose_map_shape
from isomer.media import Frame
from isomer.media.frame import read_frames
from isomer.objects.tracked_object import FrameTime, LazyMaps
from isomer.objects.video_objects import VideoObjects, label_shape
from isomer.storage import Results

type AnyFrames = Iterable[Frame] | Iterable[NDArray[np.uint8]]


def read_images(frames: AnyFrames, times: Sequence[FrameTime], positions: range) -> Iterator[NDArray[np.uint8]]:
    """Return the RGB images of some positions, without reading those before if the frames can seek."""
    if hasattr(frames, "__getitem__"):
        return (_to_frame(position, frames[position]).image for position in positions)
    first, last = (times[positions[end]].index for end in (0, -1))
    return (frame.image for frame in read_frames(cast("Iterable[Frame]", frames), first, last + 1))


def _to_frame(position: int, item: Frame | NDArray[np.uint8]) -> Frame:
    if isinstance(item, Frame):
        return item
    image = np.asarray(item)
    if image.dtype != np.uint8 or image.shape[2:] != (3,) or not image.size:
        raise InputError(f"frames[{position}]: {image.dtype} {list(image.shape)}; pass RGB images, uint8 [H, W, 3]")
    return Frame(position, np.ascontiguousarray(image), float(position), f"{position:05d}")


def store_empty_frames(frames: AnyFrames, results: Results) -> None:
    """Fill empty results with frames that have no objects, and with their cuts; the tracker will draw all maps."""
    results.is_tracked = True
    shapes = set()
    cuts: list[int] = []
    for shot, position, frame in split_into_shots(starmap(_to_frame, enumerate(frames))):
        shapes.add(frame.size)
        if len(shapes) > 1:
            raise InputError(f"frames[{position}]: of another size than the frames before; pass one size")
        empty = np.zeros(label_shape(frame), np.uint8)
        results.append(FrameTime(frame.index, frame.time), np.zeros(choose_map_shape(frame), np.uint8))
        if shot > len(cuts):
            cuts.append(position)
    if not shapes:
        raise InputError("frames: none; pass at least one")
    results.set_objects(VideoObjects([], results.frame_times, LazyMaps(len(results), lambda _: empty)), cuts)
