"""The uploaded video or images of a job. Only worker processes open them, never the server itself."""

import json
import math
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from isomer.errors import InputError
from isomer.media import Frame, FrameSource, open_frames
from isomer.media.frame import seek_frames
from isomer.media.reading.demux import open_container
from isomer.media.reading.sampling import SampledFrames
from isomer.serve.jobs import RANGE
from isomer.serve.options import Limits


def open_upload(
    folder: Path, limits: Limits, *, audio: bool = False, image16: bool = False, renumber: bool = True
) -> FrameSource:
    """Return the frames of a job with its frame rate, only those in its time range if it has one."""
    images, stated = folder / "frames", read_stated(folder)
    path = images if images.is_dir() else folder / "video"
    source = open_frames(path, limits.pixels, fps=stated.get("fps"), audio=audio, deep=image16)
    if "frames" in stated:  # those of a project
        first, last, stride = stated["frames"]
        return SampledFrames(source, stride, first, last, renumber=renumber)
    if "start" not in stated:
        return source
    start: str | int = f"{stated['start']}s"
    if not stated.get("keeps_held_frame"):  # a stored job whose results begin with the next frame
        earliest = max(0, stated["start"] - 0.001)
        start = next((frame.index for frame in seek_frames(source, time=earliest) if frame.time >= earliest), start)
    return SampledFrames(source, start=start, end=stated["end"] and f"{stated['end']}s", renumber=renumber)


def read_crop(folder: Path) -> str | None:
    """Return the part of the frame that a job is about, or None for the whole; see `VideoOptions.crop`."""
    return read_stated(folder).get("crop")


def read_stated(folder: Path) -> dict[str, Any]:
    """Return what the client has stated about an upload; see `isomer.serve.workers.tasks`."""
    path = folder / RANGE
    return json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}


def check_upload(folder: Path, limits: Limits) -> FrameSource:
    """Check the size and the length of an upload, and return its frames."""
    if (folder / "video").exists():
        check_video(folder / "video", limits)
    source = open_upload(folder, limits)
    if math.prod(source.size) > limits.pixels:  # an image may state its size only after long metadata
        raise _too_many_pixels(source.path, limits)
    # The stated number can be too high, as when the audio is longer.
    if (source.count or 0) > limits.frames and next(seek_frames(source, limits.frames), None):
        raise _too_many_frames(f"{source.path}: {source.count}", limits)
    return source


def check_video(path: Path, limits: Limits) -> None:
    """Check format and frame size of a video by its header."""
    try:
        container = open_container(path, limits.pixels)
    except InputError as error:
        raise InputError(f"{path}: not a video that can be read; use MP4, WebM, MOV, MKV or AVI") from error
    with container:
        for stream in container.streams.video:
            context = stream.cctx  # None if the codec is unknown, which `open_frames` reports
            if context is not None and not 0 < context.width * context.height <= limits.pixels:
                raise _too_many_pixels(path, limits)


class LimitedFrames:
    """Frames of a source that end with an error after the maximum number, because headers can state a wrong one."""

    def __init__(self, source: FrameSource, limits: Limits) -> None:
        self.count = source.count
        self._frames = SampledFrames(source)
        self._path = source.path
        self._limits = limits

    def __iter__(self) -> Iterator[Frame]:
        return self.seek()

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        """See `seek_frames`."""
        for frame in seek_frames(self._frames, index, time):
            if frame.index >= self._limits.frames:
                raise _too_many_frames(f"{self._path}: more than {self._limits.frames}", self._limits)
            yield frame


def _too_many_pixels(path: Path, limits: Limits) -> InputError:
    problem = f"its frames have no size, or more than {limits.pixels} pixels (--pixels of the server)"
    return InputError(f"{path}: {problem}; use a smaller video")


def _too_many_frames(subject: str, limits: Limits) -> InputError:
    return InputError(f"{subject} frames, the maximum is {limits.frames} (--frames of the server); use a shorter video")
