"""Times of the frames of a video, computed from time stamps as the ffmpeg program does it."""

from collections.abc import Iterable
from fractions import Fraction

from av import Packet, VideoFrame
from av.container import InputContainer
from av.format import Flags
from av.stream import Stream

from isomer.media.reading.demux import has_flag
from isomer.media.reading.truncation import mean_rate

_MAX_DEVIATION = 10.0
"""Largest difference of a time stamp from the expected one, in seconds; ffmpeg's -dts_delta_threshold."""
_MAX_STEP_BACK = 0.1  # seconds by which time stamps may decrease without a jump of the clock
_MAX_PAUSE = 30 * 3600.0  # longest pause between two packets, in seconds; ffmpeg's -dts_error_threshold
_SHOWN_PRECISION = 0.0005  # seconds by which players and people round a time
_TIMED_STREAMS = "audio", "subtitle", "video"


class PacketTimestamps:
    """Repairs the time stamps of packets where the clock of a file jumps.

    Joined recordings and broadcasts restart their clock. In formats that allow jumps, the time stamps behind a jump are
    shifted, for all streams alike, so that time continues. In other formats a jump is a pause, and only impossible time
    stamps are removed. These are ffmpeg's rules, `ts_discontinuity_process` in fftools/ffmpeg_demux.c.
    """

    def __init__(self, container: InputContainer) -> None:
        self._may_jump = has_flag(container, Flags.ts_discont)
        self._ticks = {s.index: float(s.time_base or 0) for s in container.streams if s.type in _TIMED_STREAMS}
        self._subtitles = {s.index for s in container.streams.subtitles}
        self._steps = {s.index: float(1 / mean_rate(container, s)) for s in container.streams.video}
        self._shift = 0.0  # in seconds, like the next three
        self._latest: float | None = None  # of any stream
        self._decoded: dict[int, float] = {}  # by stream: decoding time of the last packet
        self._expected: dict[int, float] = {}  # by stream: decoding time of the next packet

    def repair(self, packet: Packet[Stream]) -> None:
        """Repair the time stamps of the next packet of the file in place."""
        index, tick = packet.stream_index, self._ticks.get(packet.stream_index)
        if not tick:
            return
        _shift(packet, self._shift / tick)
        if index in self._subtitles:  # their long pauses are no jumps
            return
        expected = self._expected.get(index, self._latest if self._may_jump else None)
        if packet.dts is not None and expected is not None:
            decoded = packet.dts * tick
            goes_back = decoded + _MAX_STEP_BACK < self._decoded.get(index, decoded)
            if not self._may_jump:
                if abs(decoded - expected) > _MAX_PAUSE:
                    packet.dts = None
                if packet.pts is not None and abs(packet.pts * tick - expected) > _MAX_PAUSE:
                    packet.pts = None
            elif goes_back or abs(decoded - expected) > _MAX_DEVIATION:
                self._shift += expected - decoded
                _shift(packet, (expected - decoded) / tick)
        if packet.dts is not None:
            self._latest = self._decoded[index] = self._expected[index] = packet.dts * tick
        if index in self._expected:
            self._expected[index] += packet.duration * tick if packet.duration else self._steps.get(index, 0.0)


def _shift(packet: Packet[Stream], ticks: float) -> None:
    shift = round(ticks)
    if shift and packet.dts is not None:
        packet.dts += shift
    if shift and packet.pts is not None:
        packet.pts += shift


class FrameTimestamps:
    """Computes the times of decoded frames, also if time stamps are missing, repeated or in decoding order.

    Matroska and FLV round time stamps to milliseconds. Times that differ from a constant frame rate by no more than
    this rounding are those of the constant rate, if that holds for the frame before too: a single one may be chance.
    """

    def __init__(self, time_base: Fraction, fps: Fraction) -> None:
        self._tick = float(time_base)
        self._fps = fps
        self._interval = float(1 / fps) / self._tick  # in ticks, as the next three
        self._first: float | None = None
        self._stamp = 0.0
        self._step = 0.0  # to the next time stamp, if that is missing
        self._time = float("-inf")
        self._presentation, self._decoding = _OrderCheck(), _OrderCheck()

    @property
    def start(self) -> float:
        """Time of the first frame on the clock of the file, in seconds; 0 before it is read."""
        return (self._first or 0.0) * self._tick

    def align(self, time: float) -> float:
        """Return a time that a player shows, in seconds, moved back to the exact time of the frame with that stamp."""
        stamped = round(time / self._tick) * self._tick
        return min(time, self._round(stamped)) if abs(stamped - time) <= _SHOWN_PRECISION else time

    def skip(self, stamps: Iterable[int]) -> None:
        """Continue after frames that were not decoded, given the time stamps of the first and of the last few."""
        for stamp in stamps:
            self._advance(stamp)

    def read(self, picture: VideoFrame) -> tuple[float, float]:
        """Return the time of the next frame since the first, strictly increasing, and its duration, both in seconds."""
        stamp = self._select_stamp(picture)
        if stamp is None:
            stamp = self._stamp + self._step  # 0 for the first frame
        interval = self._advance(stamp)
        self._step = self._duration(picture, interval) or interval or self._interval
        return self._time, self._round(self._step * self._tick) or self._step * self._tick

    def _advance(self, stamp: float) -> float:
        """Compute the time of the next frame; return the ticks since the frame before."""
        if self._first is None:
            self._first = self._stamp = stamp
        previous = (self._stamp - self._first) * self._tick
        interval, self._stamp = max(stamp - self._stamp, 0), stamp
        time = (stamp - self._first) * self._tick
        if self._find_nearest(previous) is not None and self._round(time) > self._time:
            time = self._round(time)
        if time <= self._time:
            is_near = interval > 0 and self._time - time <= 1.001 * self._tick  # the previous time was rounded up to it
            time = self._time + (self._tick / 2 if is_near else self._step * self._tick)
        self._time = time
        return interval

    def _duration(self, picture: VideoFrame, interval: float) -> float:
        """Return the duration that a frame states, in ticks; 0 if it states none."""
        if picture.duration == 1:  # FFmpeg's value if the duration is missing
            return max(interval, 1)
        is_field = picture.interlaced_frame and abs(2 * picture.duration - self._interval) <= 1
        return picture.duration * (2 if is_field else 1)

    def _round(self, seconds: float) -> float:
        """Return the nearest time of the constant frame rate if rounding of time stamps explains the difference."""
        nearest = self._find_nearest(seconds)
        return seconds if nearest is None else nearest

    def _find_nearest(self, seconds: float) -> float | None:
        nearest = float(round(seconds * self._fps) / self._fps)
        tolerance = min(1.001 * self._tick, self._interval * self._tick / 3)
        return nearest if abs(nearest - seconds) <= tolerance else None

    def _select_stamp(self, picture: VideoFrame) -> float | None:
        """Return the presentation or the decoding time stamp; FFmpeg's `guess_correct_pts`."""
        pts, dts = picture.pts, picture.dts
        self._decoding.add(pts if dts is None else dts, counts=dts is not None)
        self._presentation.add(dts if pts is None else pts, counts=pts is not None)
        prefers_pts = dts is None or self._presentation.faults <= self._decoding.faults
        return pts if prefers_pts and pts is not None else dts


class _OrderCheck:
    """Counts time stamps that do not increase."""

    def __init__(self) -> None:
        self.faults = 0
        self._last = float("-inf")

    def add(self, stamp: int | None, counts: bool) -> None:
        if stamp is not None:
            self.faults += counts and stamp <= self._last
            self._last = stamp
