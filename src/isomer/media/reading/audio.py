"""Audio of video files, synchronized with the frames."""

import math
import re
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from copy import copy
from itertools import islice
from pathlib import Path

import av
from av import AudioFrame, AudioStream, Packet
from av.container import InputContainer
from av.stream import Stream

from isomer.media.reading.demux import describe_stream, fraction, open_container, select_stream
from isomer.media.reading.timestamps import PacketTimestamps

type DecodedPacket = tuple[Packet[Stream] | None, list[AudioFrame]]
"""A packet with the frames that the decoder has after it, or None with the last frames."""

_MAX_TRIES = 64  # number of packets at the start that may fail to decode before the audio is given up


class AudioSource:
    """The audio stream of a video file that players choose: the default one, or the best of several."""

    def __init__(self, path: Path, stream: AudioStream, start: float, max_pixels: int, first: AudioFrame) -> None:
        self.rate, self.channels = first.sample_rate, len(first.layout.channels)
        self._path = path
        self._index = stream.index
        self._start = start
        self._max_pixels = max_pixels
        self._end = math.inf
        self._has_warned = False

    def trim(self, start: float, end: float) -> AudioSource:
        """Return the audio between two times of the video in seconds; its time stamps begin at 0."""
        trimmed = copy(self)
        trimmed._start, trimmed._end = self._start + start, end - start
        return trimmed

    @contextmanager
    def open(self) -> Iterator[tuple[AudioStream, Iterator[DecodedPacket]]]:
        """Open the file, to read the audio once; yield the stream and its packets that can be decoded.

        Time stamps are 0 at the first frame of the video.
        """
        with open_container(self._path, self._max_pixels) as container:
            stream = container.streams[self._index]
            assert isinstance(stream, AudioStream)
            _drop_custom_layout(container, stream)
            yield stream, self._read_packets(container, stream)

    def _read_packets(self, container: InputContainer, stream: AudioStream) -> Iterator[DecodedPacket]:
        tick = fraction(stream.time_base)
        shift = round(self._start / tick)
        expected = 0
        for packet in _packets(container, stream):
            stamp = packet.dts if packet.pts is None else packet.pts
            # Audio is decoded in the order in which it is played.
            packet.pts = packet.dts = expected if stamp is None else stamp - shift
            if packet.pts * tick >= self._end:
                break
            frames = _decode(stream, packet)
            if not packet.duration:  # in a pipe, FFmpeg knows it only after some packets, which a short video may lack
                packet.duration = round(sum(frame.samples / frame.sample_rate for frame in frames or ()) / tick)
            expected = packet.pts + (packet.duration or 0)
            if frames is not None:
                yield packet, frames
            elif not self._has_warned:
                self._has_warned = True
                warnings.warn(f"{self._path.name}: some of its audio cannot be decoded and is left out", stacklevel=2)
        yield None, _decode(stream, None) or []


def find_audio(path: Path, start: float, max_pixels: int) -> AudioSource | None:
    """Return the audio of a video whose first frame is at `start` seconds; None if it has none or cannot decode it."""
    with open_container(path, max_pixels) as container:
        if not container.streams.audio:
            return None
        stream = select_stream(container.streams.audio, container.streams.best("audio"))
        _drop_custom_layout(container, stream)
        can_decode = stream.cctx is not None
        packet: Packet[Stream] | None = None
        for packet in islice(_packets(container, stream), _MAX_TRIES) if can_decode else ():
            if frames := _decode(stream, packet):
                if len(tracks := list(container.streams.audio)) > 1:
                    used = f"only audio track {tracks.index(stream) + 1} of {len(tracks)}"
                    remedy = "take the others from the video in your editor"
                    warnings.warn(f"{path.name}: the outputs have {used}; {remedy}", stacklevel=2)
                return AudioSource(path, stream, start, max_pixels, frames[0])
    if packet is not None or not can_decode:
        warnings.warn(f"{path.name}: its audio cannot be decoded; the outputs have none", stacklevel=2)
    return None


def _drop_custom_layout(container: InputContainer, stream: AudioStream) -> None:
    """Remove an unusual channel order, such as that of 7.1 in QuickTime: PyAV frees it twice, which crashes."""
    custom = re.search(r"\d+ channels(?= \()", describe_stream(container, stream))
    if custom and stream.cctx is not None:
        stream.cctx.layout = custom[0]


def _packets(container: InputContainer, stream: AudioStream) -> Iterator[Packet[Stream]]:
    """Yield the intact packets of a stream with repaired time stamps, as far as the file can be read."""
    timestamps = PacketTimestamps(container)
    try:
        for packet in container.demux():
            if packet.size:
                timestamps.repair(packet)
                if packet.stream is stream and not packet.is_corrupt:
                    yield packet
    except IndexError, av.error.FFmpegError:  # `isomer.media.reading.video` handles both, and warns of damage
        pass


def _decode(stream: AudioStream, packet: Packet[Stream] | None) -> list[AudioFrame] | None:
    """Return the frames that the decoder has after a packet, or None after an error; None ends the stream."""
    if packet is not None and packet.has_sidedata("encryption_info"):
        return None
    try:
        return stream.cctx.decode(packet)
    except av.error.FFmpegError:
        return None
