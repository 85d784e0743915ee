"""Uploaded layers as results read them, for a page whose browser reads them otherwise or not at all."""

from fractions import Fraction
from functools import lru_cache, partial
from pathlib import Path

from isomer.media.drawing.background import Canvas, VideoBackground, open_behind
from isomer.media.images.files import encode_image
from isomer.serve.options import Limits
from isomer.storage import Results
from isomer.storage.job import job_results

_MAX_STILL_SIDE = 2048  # pixels
_MAX_MOVING_SIDE = 960  # pixels; each of its images is sent while the page plays


class _LayerReader:
    """Reads a layer at any time, and quickly if that is soon after the last one."""

    def __init__(self, path: Path, fps: Fraction) -> None:
        self._open = partial(open_behind, path, Canvas(fps=fps))
        self._layer, self._time = self._open(), 0.0

    def read(self, time: float) -> tuple[bytes, bool]:
        is_moving = isinstance(self._layer, VideoBackground)
        if is_moving and time < self._time:  # it only plays forward
            self._layer = self._open()
        self._time = time
        image = self._layer.render_whole(time, _MAX_MOVING_SIDE if is_moving else _MAX_STILL_SIDE)
        return encode_image(image), is_moving


_open_reader = lru_cache(maxsize=2)(_LayerReader)  # a background, and a picture behind the object


def render_layer(folder: Path, limits: Limits, path: Path, position: int, fps: Fraction) -> tuple[bytes, bool]:
    """Return a layer for a frame of a job with this frame rate, PNG, and whether it moves."""
    return _open_reader(path, fps).read(Results.open(job_results(folder)).frame_times[position].time)
