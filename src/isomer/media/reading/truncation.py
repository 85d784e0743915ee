"""Frame rate and number of frames that a video file states, and detection of truncated files."""

import os
from fractions import Fraction
from pathlib import Path

import av
from av import Packet, VideoStream
from av.container import InputContainer
from av.format import Flags
from av.stream import Stream

from isomer.media.reading.demux import fraction, has_flag, read_tag

_MATROSKA = "matroska,webm"
_WITH_LENGTH = frozenset({"avi", "ivf", "mov,mp4,m4a,3gp,3g2,mj2", "mxf", "rm", "wtv"})
"""Formats that state their duration. FFmpeg estimates that of the others, except Matroska, from the data."""
_UNKNOWN_COUNTS = 2**30, 2**32 - 1  # numbers of frames that FFmpeg states in AVI and IVF if it writes them to a pipe
_MIN_FRAME_BYTES = 188  # minimum size of a frame in formats whose clock may jump: one packet of MPEG-TS
_SEGMENT = b"\x18\x53\x80\x67"  # identifier of the segment of a Matroska file
_HEAD = 4096  # bytes in which the segment starts
_RATE_TOLERANCE = Fraction(1, 5000)
"""Relative error of a mean rate that is computed from rounded time stamps; 24 and 24000/1001 differ by 1/1001."""
_TOLERANCE = Fraction(1, 2)  # seconds by which a complete file may be shorter than stated


def mean_rate(container: InputContainer, stream: VideoStream) -> Fraction:
    """Return the frames per second: the constant rate if there is one, else the mean of a variable rate."""
    mean, constant = fraction(stream.average_rate), fraction(stream.guessed_rate)
    # Some formats state no rate, so FFmpeg takes that of the clock, which may be much higher.
    is_implied = mean * fraction(stream.time_base) >= 1 or has_flag(container, Flags.no_timestamps)
    is_constant = abs(mean - constant) <= _RATE_TOLERANCE * constant
    rate = (constant if is_implied or is_constant or not mean else mean) or mean or Fraction(25)
    broadcast = Fraction(1000 * round(rate * Fraction(1001, 1000)), 1001)  # Matroska rounds 60000/1001 to 19001/317
    return broadcast if abs(rate - broadcast) < rate / 10**6 else rate


def stated_count(container: InputContainer, stream: VideoStream) -> int | None:
    """Return the number of frames that a file states or implies; None if it does neither."""
    if stream.frames in _UNKNOWN_COUNTS:
        return None
    counts = [stream.frames] if stream.frames > 0 else []  # includes frames that an edit list removes
    end = _stated_end(container, stream)
    if end is not None:
        start = _start(container) if stream.start_time is None else _seconds(stream, stream.start_time)
        counts.append(max(1, round((end - start) * mean_rate(container, stream))))
    count = min(counts, default=None)
    # If the clock may jump, the end is only the last time stamp.
    if has_flag(container, Flags.ts_discont) and (count or 0) * _MIN_FRAME_BYTES > (container.size or 0):
        return None
    return count


class TruncationCheck:
    """Compares the packets that were read with the duration that a file states."""

    def __init__(self, container: InputContainer, stream: VideoStream) -> None:
        self._container, self._stream = container, stream
        self.count = 0  # packets of the stream that were read or skipped
        self._ends: dict[int, int] = {}  # end of the last packet by stream, in ticks

    def add(self, packet: Packet[Stream] | Packet[VideoStream]) -> None:
        """Record a packet that was read."""
        index, stamp = packet.stream_index, packet.dts if packet.pts is None else packet.pts
        self.count += index == self._stream.index
        if stamp is not None:
            end = stamp + (packet.duration or 0)
            self._ends[index] = max(end, self._ends.get(index, end))

    def is_truncated(self) -> bool:
        """Whether the file, read to its end, is shorter than it states."""
        if self._container.format.name == _MATROSKA:
            return _is_segment_truncated(Path(self._container.name))
        return self.ends_early()

    def ends_early(self) -> bool:
        """Whether the packets end before the duration, in a format that states it. It reads no file."""
        container, stream = self._container, self._stream
        end = _stated_end(container, stream)
        has_all_frames = 0 < stream.frames <= self.count or stream.frames in _UNKNOWN_COUNTS
        if end is None or container.format.name not in _WITH_LENGTH or has_all_frames:
            return False
        indices = self._ends if stream.duration is None else [stream.index]
        reached = [_seconds(container.streams[index], self._ends.get(index, 0)) for index in indices]
        return end > max(reached, default=0) + max(_TOLERANCE, 2 / mean_rate(container, stream))


def _stated_end(container: InputContainer, stream: VideoStream) -> Fraction | None:
    """Return the stated end of a stream in seconds or, if only that is stated, the end of the file."""
    is_end = _states_end_as_duration(container)
    if stream.duration is not None:
        return _seconds(stream, stream.duration + (0 if is_end else stream.start_time or 0))
    if container.duration is None:
        return None
    return Fraction(container.duration, av.time_base) + (0 if is_end else _start(container))


def _states_end_as_duration(container: InputContainer) -> bool:
    """Whether the duration that FFmpeg reads is the end, as in Matroska files written by FFmpeg itself."""
    if container.format.name != _MATROSKA:
        return container.format.name in ("asf", "nut")
    return (read_tag(container.metadata, "encoder") or "").startswith("Lavf")


def _start(container: InputContainer) -> Fraction:
    return Fraction(container.start_time or 0, av.time_base)


def _seconds(stream: Stream, ticks: int) -> Fraction:
    return ticks * fraction(stream.time_base)


def _is_segment_truncated(path: Path) -> bool:
    """Whether a Matroska file is shorter than its segment, which starts with an identifier and its size (RFC 8794)."""
    with path.open("rb") as file:
        head = file.read(_HEAD)
        length = file.seek(0, os.SEEK_END)
    start = head.find(_SEGMENT) + len(_SEGMENT)
    width = 9 - head[start].bit_length()  # number of bytes of the size
    unknown = (1 << 7 * width) - 1
    size = int.from_bytes(head[start : start + width], "big") & unknown
    return size != unknown and start + width + size > length
