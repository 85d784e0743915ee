"""Cameras, network streams and files in real time: frames that are not processed in time are dropped."""

from __future__ import annotations

import logging
import math
import os
import sys
import time
from collections.abc import Iterator
from fractions import Fraction
from itertools import count
from pathlib import Path
from threading import Condition, Event, Thread

import cv2
import numpy as np

from isomer.errors import ArgumentError, InputError
from isomer.media.frame import Frame, FrameSource, pixel_aspect
from isomer.media.reading.sampling import SampledFrames
from isomer.media.reading.source import open_frames
from isomer.options import VideoOptions
from isomer.system.addresses import describe_address

_MAX_WAIT = 0.1  # longest wait in seconds, because Ctrl-C cannot interrupt it on Windows
_MAX_JOIN = 1.0  # longest wait in seconds for the last frame of a camera
_TIMEOUT_MS = 10_000  # after which a silent stream counts as dropped
_RETRY_SECONDS = 0.5  # between two attempts to reconnect
_RECONNECT_SECONDS = 30.0  # after which a stream that has dropped counts as ended

_log = logging.getLogger(__name__)


class LiveSource:
    """The newest frames of a source in real time; a `FrameSource` that can be iterated over once.

    Each frame waits for its time in the source. Those of a camera have the time 0, so they never wait. `stopped` is
    set when the iteration ends.
    """

    def __init__(self, source: FrameSource, seconds: float = math.inf, stopped: Event | None = None) -> None:
        self.path, self.size, self.fps = source.path, source.size, source.fps
        self.pixel_aspect = pixel_aspect(source)
        self.count: int | None = None
        self.arrived = 0
        self._source = source
        self._seconds = seconds
        self._start = 0.0
        self._newest: Frame | None = None
        self._failure: BaseException | None = None
        self._stopped = stopped or Event()
        self._changed = Condition()

    def __iter__(self) -> Iterator[Frame]:
        """Wait for the next frame and yield the newest one; `Frame.time` is its arrival in seconds."""
        self._start = time.perf_counter()
        thread = Thread(target=self._receive, name="isomer-live", daemon=True)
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
        return time.perf_counter() - self._start - frame.time

    def _receive(self) -> None:
        start: float | None = None
        try:
            for frame in self._source:
                start = time.perf_counter() - frame.time if start is None else start
                if self._stopped.wait(start + frame.time - time.perf_counter()):
                    break
                with self._changed:
                    self._newest = frame.replace(time=time.perf_counter() - self._start, duration=0.0)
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
) -> LiveSource:
    """Open a camera by its number, a stream by its URL, or a file, which plays in real time.

    The source ends after a number of seconds. `SampledFrames` and `open_frames` explain the options of files. A stream
    that drops is opened again for 30 seconds; no name or message has its credentials.

    Raises:
        InputError: The source cannot be opened, or is a camera or a stream but has a start or an end.
    """
    name = str(source)
    if not name.isdecimal() and "://" not in name:
        frames = open_frames(source, max_pixels, fps=fps)
        is_whole = start is None and end is None
        return LiveSource(frames if is_whole else SampledFrames(frames, start=start, end=end), seconds)
    for option, value in (("start", start), ("end", end)):
        if value is not None:
            raise ArgumentError(option, value, "needs a video file; use seconds=S for a camera or a stream")
    stopped = Event()
    return LiveSource(_Camera(int(name)) if name.isdecimal() else _Stream(name, stopped), seconds, stopped)


class _Camera:
    """A camera, read by OpenCV; a `FrameSource`."""

    count: int | None = None

    def __init__(self, number: int) -> None:
        capture = cv2.VideoCapture(number)
        if not capture.isOpened():
            remedy = "check that it is there and not in use"
            if sys.platform == "darwin":  # where the first use fails while the system still asks for permission
                where = "System Settings > Privacy & Security > Camera"
                remedy = f"if macOS asks, allow your terminal to use it ({where}) and run this again; else {remedy}"
            raise InputError(f"camera {number}: cannot be opened; {remedy}")
        self._describe(capture, f"camera{number}")

    def _describe(self, capture: cv2.VideoCapture, name: str) -> None:
        self._capture, self.path = capture, Path(name)
        width, height = (capture.get(p) for p in (cv2.CAP_PROP_FRAME_WIDTH, cv2.CAP_PROP_FRAME_HEIGHT))
        self.size = (int(width), int(height))
        rate = capture.get(cv2.CAP_PROP_FPS)  # some cameras state nan, 0 or -1
        self.fps = Fraction(rate if 0 < rate < 1000 else 25).limit_denominator(1001)

    def __iter__(self) -> Iterator[Frame]:
        try:
            for index in count():
                if (image := self._read()) is None:
                    return
                yield Frame(index, np.ascontiguousarray(image[..., ::-1], np.uint8), 0.0, f"{index:05d}")
        finally:
            self._capture.release()

    def _read(self) -> cv2.typing.MatLike | None:
        """Return the next image as BGR, or None at the end."""
        is_read, image = self._capture.read()
        return image if is_read else None


class _Stream(_Camera):
    """A stream, which is opened again if it drops."""

    def __init__(self, url: str, stopped: Event) -> None:
        self._url, self._name, self._stopped = url, describe_address(url), stopped
        os.environ.setdefault("OPENCV_FFMPEG_LOGLEVEL", "-8")  # silent: FFmpeg's messages may have the URL
        capture = self._connect()
        if not capture.isOpened():
            raise InputError(f"{self._name}: cannot be opened; check the address, the password and the network")
        name = self._name.replace("/...", "").replace("/", "_")
        self._describe(capture, name.replace(":", "_") if os.name == "nt" else name)
        self._is_file = capture.get(cv2.CAP_PROP_FRAME_COUNT) > 0  # on a web server; its end is no drop

    def _connect(self) -> cv2.VideoCapture:
        timeouts = [cv2.CAP_PROP_OPEN_TIMEOUT_MSEC, _TIMEOUT_MS, cv2.CAP_PROP_READ_TIMEOUT_MSEC, _TIMEOUT_MS]
        return cv2.VideoCapture(self._url, cv2.CAP_FFMPEG, timeouts)  # other backends print the URL when they fail

    def _read(self) -> cv2.typing.MatLike | None:
        image = super()._read()
        if image is None and not self._is_file:
            image = self._reconnect()
        if image is None or image.shape[1::-1] == self.size:
            return image
        return cv2.resize(image, self.size, interpolation=cv2.INTER_AREA)  # outputs keep their size

    def _reconnect(self) -> cv2.typing.MatLike | None:
        """Return the first image of a new connection, or None if there is none in time."""
        _log.info("%s: has dropped; reconnecting", self._name)
        end = time.monotonic() + _RECONNECT_SECONDS
        while not self._stopped.wait(_RETRY_SECONDS):
            self._capture.release()
            self._capture = self._connect()
            if (image := super()._read()) is not None:
                return image
            if time.monotonic() > end:
                _log.warning("%s: no frames for %.0f s; it has ended", self._name, _RECONNECT_SECONDS)
                break
        return None
