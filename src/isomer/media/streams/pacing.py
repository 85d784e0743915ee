"""The pace of live sources: a recording plays in real time, and a camera skips the frames that have piled up."""

import math
import time
from contextlib import suppress
from enum import Enum, auto
from pathlib import Path

import av

from isomer.media.reading.demux import fraction, lacks_times, open_container, select_video_stream
from isomer.media.reading.pipe import find_pipe

_WINDOW = 0.5  # seconds over which the speed of a source is measured
_MAX_SPEED = 1.3  # seconds of video in a second, up to which a source counts as sending in real time
_MAX_BACKLOG = 30.0  # seconds of video that a camera may have sent before anybody reads them
_MAX_RATE = 120  # frames per second of a camera whose frames have no times
_BURST = 0.25  # seconds without a frame from which on a source sends in bursts
_MAX_LATENESS = 0.25  # seconds by which a frame of a recording may be late before that counts as a stall


class Timing(Enum):
    """How the frames of a source relate to the clock."""

    RECORDED = auto()  # they are there in advance, and wait for their times; after a stall they go on where they were
    BROADCAST = auto()  # the same, but more keep coming, so after a stall the late ones are skipped
    REAL_TIME = auto()  # they are sent as they happen, perhaps in bursts, and some have piled up before the first read
    UNTIMED = auto()  # the same, but their times are made up


class Pace:
    """Computes how long each frame of a source has to wait.

    Attributes:
        stalled: Seconds for which a recording has stood still, because its frames came late.
    """

    def __init__(self, timing: Timing) -> None:
        self.stalled = 0.0
        self._timing, self._last = timing, (math.inf, 0.0)  # time in the source and of the arrival
        self._start: float | None = None  # clock time of the source's time 0; None while piled-up frames are read
        self._window = self._last  # the same two times of the frame from which the speed is measured
        self._pause = (0.0, 0.0)  # the longest pause since then, and the `_start` that fits the frame after it

    def find_delay(self, frame_time: float, now: float) -> float:
        """Return the seconds that the next frame waits, given its time in the source and that of the clock."""
        (last_time, last_arrival), self._last = self._last, (frame_time, now)
        if frame_time < last_time:  # the first frame, also of a new connection
            self._start = {Timing.REAL_TIME: None, Timing.UNTIMED: -math.inf}.get(self._timing, now - frame_time)
            self._window, self._pause = self._last, (0.0, 0.0)
        elif self._start is None:
            self._pause = max(self._pause, (now - last_arrival, now - frame_time))
            if (seconds := now - self._window[1]) >= _WINDOW:
                if frame_time - self._window[0] <= _MAX_SPEED * seconds:
                    # Frames that come one by one never wait, so that no drift of two clocks adds up.
                    self._start = self._pause[1] if self._pause[0] > _BURST else -math.inf
                self._window, self._pause = self._last, (0.0, 0.0)
        elif self._timing is Timing.RECORDED and (lateness := now - self._start - frame_time) > _MAX_LATENESS:
            self._start += lateness
            self.stalled += lateness
        return 0.0 if self._start is None else max(self._start + frame_time - now, 0.0)


def find_timing(path: Path, max_pixels: int) -> Timing:
    """Return the timing of a file or an open pipe. A pipe counts as a camera if it sends in real time."""
    pipe = find_pipe(path)
    if not (pipe and pipe.is_streaming):
        return Timing.RECORDED
    with open_container(path, max_pixels) as container, suppress(av.error.FFmpegError, IndexError):
        stream, is_untimed = select_video_stream(container, path), lacks_times(container)
        first: float | None = None
        window = (0.0, time.perf_counter())
        for count, packet in enumerate(container.demux(stream)):
            if not packet.size or (packet.dts is None and not is_untimed):
                continue
            stamp = count / _MAX_RATE if is_untimed else float((packet.dts or 0) * fraction(stream.time_base))
            first = stamp if first is None else first
            played, now = stamp - first, time.perf_counter()
            if played > _MAX_BACKLOG:
                break
            if (seconds := now - window[1]) >= _WINDOW:
                if played - window[0] <= _MAX_SPEED * seconds:
                    return Timing.UNTIMED if is_untimed else Timing.REAL_TIME
                window = played, now
    return Timing.RECORDED
