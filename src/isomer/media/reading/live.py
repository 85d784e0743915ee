"""Cameras, network streams and files in real time: frames that are not processed in time are dropped."""

from __future__ import annotations

import math
import time
from collections.abc import Iterator
from contextlib import suppress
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
from isomer.media.segmented_frame import SegmentedFrame
from isomer.media.writing.rendering import DEFAULT_RENDER_OPTIONS, RenderOptions, render_overlay
from isomer.options import VideoOptions

_MAX_WAIT = 0.1  # longest wait in seconds, because Ctrl-C cannot interrupt it on Windows
_MAX_JOIN = 1.0  # longest wait in seconds for the last frame of a camera


class LiveSource:
    """The newest frames of a source in real time; a `FrameSource` that can be iterated over once.

    Each frame waits for its time in the source. Those of a camera have the time 0, so they never wait.
    """

    def __init__(self, source: FrameSource, seconds: float = math.inf) -> None:
        self.path, self.size, self.fps = source.path, source.size, source.fps
        self.pixel_aspect = pixel_aspect(source)
        self.count: int | None = None
        self.arrived = 0
        self._source = source
        self._seconds = seconds
        self._start = 0.0
        self._newest: Frame | None = None
        self._failure: BaseException | None = None
        self._stopped = Event()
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

    The source ends after a number of seconds. `SampledFrames` and `open_frames` explain the options of files.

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
    return LiveSource(_Camera(int(name), f"camera {name}") if name.isdecimal() else _Camera(name, name), seconds)


class OverlayWindow:
    """A window that shows overlays."""

    _TITLE = "Isomer"
    _ESCAPE = 27

    def __init__(self, options: RenderOptions = DEFAULT_RENDER_OPTIONS) -> None:
        self._options = options

    def show(self, frame: SegmentedFrame) -> bool:
        """Show the overlay of a frame; return False after the user has pressed Esc."""
        overlay = render_overlay(frame, self._options)
        try:
            cv2.imshow(self._TITLE, overlay[..., ::-1])
            return cv2.waitKey(1) != self._ESCAPE
        except cv2.error as error:
            raise InputError("this OpenCV has no windows to show anything in; write a file instead") from error

    def close(self) -> None:
        """Close the window, if there is one."""
        with suppress(cv2.error):
            cv2.destroyAllWindows()


class _Camera:
    """A camera or a stream, read by OpenCV; a `FrameSource`."""

    count: int | None = None

    def __init__(self, address: int | str, name: str) -> None:
        self._capture = cv2.VideoCapture(address)
        if not self._capture.isOpened():
            raise InputError(f"{name}: cannot be opened; check that it is there and not in use")
        self.path = Path(name.replace("/", "_").replace(" ", ""))
        width, height = (self._capture.get(p) for p in (cv2.CAP_PROP_FRAME_WIDTH, cv2.CAP_PROP_FRAME_HEIGHT))
        self.size = (int(width), int(height))
        rate = self._capture.get(cv2.CAP_PROP_FPS)  # some cameras state nan, 0 or -1
        self.fps = Fraction(rate if 0 < rate < 1000 else 25).limit_denominator(1001)

    def __iter__(self) -> Iterator[Frame]:
        try:
            for index in count():
                is_read, image = self._capture.read()
                if not is_read:
                    return
                yield Frame(index, np.ascontiguousarray(image[..., ::-1], np.uint8), 0.0, f"{index:05d}")
        finally:
            self._capture.release()
