"""Writing of audio into videos."""

from collections.abc import Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

import av
from av import AudioFrame, AudioResampler, AudioStream, Packet
from av.container import OutputContainer
from av.filter import Graph

from isomer.media.reading.audio import AudioSource, DecodedPacket

_LAYOUTS = {1: "mono", 2: "stereo", 3: "3.0", 4: "4.0", 5: "5.0", 6: "5.1", 7: "6.1", 8: "7.1"}
_OPUS_LAYOUTS = _LAYOUTS | {4: "quad"}
_BITS_PER_CHANNEL = 96_000  # per second
_MIN_MP3_RATE = 16_000  # samples per second; lower rates are of "MPEG 2.5", which is no standard and not allowed in MP4


@dataclass(frozen=True)
class AudioFormat:
    """Audio that a file format may hold."""

    copied: frozenset[str]  # FFmpeg's names of codecs whose packets are copied
    encoder: str  # encoder of all other audio
    sample_format: str  # sample format of the encoder
    # codecs that stay but are encoded again, because the file format cannot store gaps in them
    filled: frozenset[str] = frozenset()
    # whether the file may hold packets from before the first frame, which decoders need to start and players skip
    may_precede: bool = False


class AudioWriter:
    """Writes audio into a video, whose header is not written yet."""

    def __init__(
        self,
        container: OutputContainer,
        audio_format: AudioFormat,
        audio: AudioSource,
        resources: ExitStack,
        is_piped: bool = False,
    ) -> None:
        self._container = container
        source, packets = resources.enter_context(audio.open())
        codec = source.cctx.codec.canonical_name
        is_rare = codec == "mp3" and audio.rate < _MIN_MP3_RATE
        # AAC of broadcasts has its settings in its packets, and the header in a pipe cannot be completed later.
        lacks_header = is_piped and codec == "aac" and not source.cctx.extradata
        if codec in audio_format.copied and not (is_rare or lacks_header):
            self._stream = container.add_stream_from_template(source)
            self._packets = self._copy(packets, audio_format.may_precede)
        else:
            self._stream = _add_encoder(container, audio_format, codec, audio)
            self._packets = self._encode(packets)
        self._next: Packet[Any] | None = None

    def write(self, until: float) -> None:
        """Write the audio up to a time of the video, in seconds."""
        packet = self._next or next(self._packets, None)
        while packet is not None and (packet.pts or 0) * packet.time_base <= until:
            self._container.mux(packet)
            packet = next(self._packets, None)
        self._next = packet

    def _copy(self, packets: Iterator[DecodedPacket], may_precede: bool) -> Iterator[Packet[Any]]:
        last = None
        for packet, _ in packets:
            if packet is None or packet.pts is None:
                continue
            earliest = 1 - (packet.duration or 0) if may_precede else 0
            if packet.pts >= earliest and (last is None or packet.pts > last):
                last = packet.pts
                packet.stream = self._stream
                yield packet

    def _encode(self, packets: Iterator[DecodedPacket]) -> Iterator[Packet[Any]]:
        context = self._stream.cctx
        assert context.format is not None
        decoded = (frame for _, frames in packets for frame in frames)
        for frame in _resample(decoded, context.sample_rate, context.layout.name, context.format.name):
            yield from self._stream.encode(frame)
        yield from self._stream.encode(None)


def _add_encoder(container: OutputContainer, audio_format: AudioFormat, codec: str, audio: AudioSource) -> AudioStream:
    keeps_codec = codec in audio_format.filled
    encoder = codec if keeps_codec else audio_format.encoder
    rates = av.Codec(encoder, "w").audio_rates
    rate = audio.rate if rates is None or audio.rate in rates else 48_000
    layouts = _OPUS_LAYOUTS if encoder == "libopus" else _LAYOUTS
    stream = container.add_stream(encoder, rate=rate, layout=layouts.get(audio.channels, "stereo"))
    assert isinstance(stream, AudioStream)
    if encoder == "aac":  # in FFmpeg 9.1, the other coders can loop forever where sound follows silence
        stream.cctx.options = {"aac_coder": "fast"}
    if not keeps_codec:
        stream.cctx.format = audio_format.sample_format
        stream.cctx.bit_rate = _BITS_PER_CHANNEL * len(stream.cctx.layout.channels)
    return stream


def _resample(frames: Iterator[AudioFrame], rate: int, layout: str, sample_format: str) -> Iterator[AudioFrame]:
    """Resample audio, and fill its gaps with silence from time 0 on."""
    graph = Graph()
    source = graph.add_abuffer(sample_rate=rate, format=sample_format, layout=layout, time_base=Fraction(1, rate))
    fill, sink = graph.add("aresample", "async=1:first_pts=0"), graph.add("abuffersink")
    graph.link_nodes(source, fill, sink).configure()
    resampler, input_format = AudioResampler(sample_format, layout, rate), None
    for frame in frames:
        previous = input_format
        input_format = (frame.format.name, frame.layout.name, frame.sample_rate, frame.time_base)
        if input_format != previous:  # it can change midway
            resampler = AudioResampler(sample_format, layout, rate)
        for converted in resampler.resample(frame):
            if converted.pts is not None and converted.time_base is not None:
                converted.pts = round(converted.pts * converted.time_base * rate)
            graph.push(converted)
            yield from _pull_frames(graph)
    graph.push(None)
    yield from _pull_frames(graph)


def _pull_frames(graph: Graph) -> Iterator[AudioFrame]:
    with suppress(av.error.BlockingIOError, av.error.EOFError):
        while True:
            frame = graph.pull()
            assert isinstance(frame, AudioFrame)
            yield frame
