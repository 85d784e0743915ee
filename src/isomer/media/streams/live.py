"""Cameras, network streams and files in real time: frames that are not processed in time are dropped."""

import math
import time
from collections.abc import Iterator
from contextvars import copy_context
from fractions import Fraction
from pathlib import Path
from threading import Condition, Event, Thread

from isomer.errors import ArgumentError
from isomer.media.frame import Frame, FrameSource, pixel_aspect
from isomer.media.reading.sampling import SampledFrames
from isomer.media.reading.source import open_frames
from isomer.media.streams.camera import CAMERA_SIZE, Camera
from isomer.media.streams.pacing import Pace, Timing, find_timing
from isomer.options import VideoOptions

_MAX_WAIT = 0.1  # longest wait in seconds, because Ctrl-C cannot interrupt it on Windows
_MAX_JOIN = 1.0  # longest wait in seconds for the last frame of a camera


class LiveSource:
    """The newest frames of a source in real time; a `FrameSource` that can be iterated over once.

    `timing` says whether frames wait for their times in the source. `stopped` is set when the iteration ends.
    """

    def __init__(
        self,
        source: FrameSource,
        seconds: float = math.inf,
        stopped: Event | None = None,
        timing: Timing = Timing.RECORDED,
    ) -> None:
        self.path, self.size, self.fps = source.path, source.size, source.fps
        self.pixel_aspect = pixel_aspect(source)
        self.count: int | None = None
        self.arrived = 0
        self._source, self._pace = source, Pace(timing)
        self._seconds = seconds
        self._start = 0.0
        self._newest: Frame | None = None
        self._failure: BaseException | None = None
        self._stopped = stopped or Event()
        self._changed = Condition()

    def __iter__(self) -> Iterator[Frame]:
        """Wait for the next frame and yield the newest one; `Frame.time` is its arrival in seconds, without stalls."""
        self._start = time.perf_counter()
        thread = Thread(target=copy_context().run, args=[self._receive], name="isomer-live", daemon=True)
        thread.start()
        try:
            while (frame := self._take()) is not None:
                yield frame
        finally:
            self._stopped.set()
            thread.join(_MAX_JOIN)
        if self._failure is not None:
            raise self._failure

    def age(self, frame: Frame) -> float:
        """Return the seconds since a frame arrived."""
        return max(self._read_clock() - frame.time, 0.0)

    def _read_clock(self) -> float:
        """Return the seconds since the start. They stand still with a recording, so that outputs keep its length."""
        return time.perf_counter() - self._start - self._pace.stalled

    def _receive(self) -> None:
        try:
            for frame in self._source:
                if self._stopped.wait(self._pace.find_delay(frame.time, time.perf_counter())):
                    break
                with self._changed:
                    self._newest = frame.replace(time=self._read_clock(), duration=0.0)
                    self.arrived += 1
                    self._changed.notify()
        except BaseException as error:
            self._failure = error
        finally:
            with self._changed:
                self._stopped.set()
                self._changed.notify()

    def _take(self) -> Frame | None:
        end = self._start + self._seconds
        with self._changed:
            while self._newest is None and not self._stopped.is_set() and (remaining := end - time.perf_counter()) > 0:
                self._changed.wait(min(remaining, _MAX_WAIT))
            frame, self._newest = self._newest, None
        return frame if time.perf_counter() < end else None


def open_live(
    source: str | Path,
    seconds: float = math.inf,
    max_pixels: int = VideoOptions.max_pixels,
    start: str | int | None = None,
    end: str | int | None = None,
    fps: Fraction | float | str | None = None,
    camera_size: tuple[int, int] = CAMERA_SIZE,
) -> LiveSource:
    """Open a camera by its number, a stream by its URL, or a file, which plays in real time.

    The source ends after a number of seconds. `SampledFrames` and `open_frames` explain the options of files. A stream
    that drops is opened again for 30 seconds; no name or message has its credentials. A camera is asked for a size,
    (width, height), and takes the nearest that it has.

    Raises:
        InputError: The source cannot be opened, or is a camera or a stream but has a start or an end.
    """
    name = str(source)
    if not name.isdecimal() and "://" not in name:
        frames = open_frames(source, max_pixels, fps=fps)
        is_whole = start is None and end is None
        frames = frames if is_whole else SampledFrames(frames, start=start, end=end)
        return LiveSource(frames, seconds, timing=find_timing(frames.path, max_pixels))
    for option, value in (("start", start), ("end", end)):
        if value is not None:
            raise ArgumentError(option, value, "needs a video file; use seconds=S for a camera or a stream")
    if name.isdecimal():
        return LiveSource(Camera(int(name), camera_size), seconds, timing=Timing.UNTIMED)
    from isomer.media.streams.network_stream import NetworkStream  # few runs need HTTP and TLS

    stopped = Event()
    stream = NetworkStream(name, max_pixels, stopped)
    return LiveSource(stream, seconds, stopped, stream.timing)
