"""Network inputs of sample videos, from which the ranges of a quantized network are measured."""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.flow.network_input import NetworkInput
from isomer.media import open_frames
from isomer.options import SegmenterOptions, VideoOptions
from isomer.pipeline.stream import Stream

if TYPE_CHECKING:
    from isomer.model.network import Isomer

_TOTAL_SAMPLES = 100
_MIN_SAMPLES_PER_VIDEO = 4


def calibration_samples(
    network: Isomer, videos: Sequence[str | Path], max_pixels: int = VideoOptions.max_pixels
) -> Iterator[NetworkInput]:
    """Yield about a hundred inputs of a network, uint8 [1, H, W, 3] each, evenly spaced over one or more videos.

    Raises:
        InputError: A video is invalid; raised before the first sample.
    """
    sources = [open_frames(video, max_pixels) for video in videos]
    stream = Stream(
        SegmenterOptions(model=network, backend="torch", device="cpu", key_interval=1, tracking=0, detail=0)
    )
    for source in sources:
        count = max(_TOTAL_SAMPLES // len(sources), _MIN_SAMPLES_PER_VIDEO)
        yield from _select_evenly(stream.network_inputs(source), count)


def _select_evenly[T](items: Iterable[T], max_count: int) -> list[T]:
    """Return up to `max_count` items of a stream, evenly spaced; no more are in memory at any time."""
    selected: list[T] = []
    step = 1
    for index, item in enumerate(items):
        if len(selected) == max_count and index % step == 0:
            del selected[1::2]
            step *= 2
        if index % step == 0:
            selected.append(item)
    return selected
