"""Writing of an audio track into a video: copied if the file format takes it, else encoded with all its channels."""

import math
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from fractions import Fraction
from typing import NamedTuple

import av
from av import AudioFifo, AudioFrame, AudioLayout, AudioResampler, AudioStream, Packet
from av.container import OutputContainer
from av.filter import Graph
from av.stream import Stream

from isomer.media.reading.demux import fraction
from isomer.media.reading.tracks import AudioTrack, Tracks, decode_audio

_BITS_PER_CHANNEL = 96_000  # per second
_MIN_MP3_RATE = 16_000  # samples per second; lower rates are of "MPEG 2.5", which is no standard and not allowed in MP4
_PREROLL = 1.0  # seconds of audio before the first frame from which on it is decoded, which decoders need to start

_PCM = frozenset({"pcm_f32le", "pcm_s16be", "pcm_s16le", "pcm_s24be", "pcm_s24le", "pcm_s32be", "pcm_s32le"})
_OPUS_LAYOUTS = "3.0", "quad", "5.0", "5.1", "6.1", "7.1"
_SURROUND_LAYOUTS = {"libopus": _OPUS_LAYOUTS, "aac": (*_OPUS_LAYOUTS, "2.1", "3.1", "4.0", "4.1")}
"""Layouts of more than two channels that each encoder can state."""
_FULL_RANGE_LAYOUTS = {3: "3.0", 4: "4.0", 5: "5.0", 6: "hexagonal", 7: "7.0", 8: "octagonal"}
"""Layouts of AAC for other channels, by their number. None has a subwoofer, whose channel would lose all but bass."""
_REAR_CHANNELS = {"SL": "BL", "SR": "BR"}  # two names for the same speakers, unless a layout has both


@dataclass(frozen=True)
class _AudioFormat:
    """Audio that a file format may hold."""

    copied: frozenset[str]  # FFmpeg's names of codecs whose packets are copied
    encoder: str  # encoder of other audio
    # whether it holds PCM, which is encoded again, without loss, to fill its gaps and to cut it at any sample
    holds_pcm: bool = False
    # whether the file may hold packets from before the first frame, which decoders need to start and players skip
    may_precede: bool = False


_IN_MP4 = frozenset({"aac", "alac", "flac", "mp3", "opus"})
_AUDIO_FORMATS = {
    ".mp4": _AudioFormat(_IN_MP4, "aac", may_precede=True),
    ".mov": _AudioFormat(frozenset({"aac", "alac", "mp3"}), "aac", holds_pcm=True, may_precede=True),
    ".mkv": _AudioFormat(_IN_MP4 | {"ac3", "dts", "eac3", "mp2", "truehd", "vorbis"}, "aac", holds_pcm=True),
    ".webm": _AudioFormat(frozenset({"opus", "vorbis"}), "libopus"),
}
"""Audio by the suffix of the file."""


class AudioWriter(ABC):
    """Writes the packets of one audio track, as far as they can be decoded, into its `stream` of a video."""

    stream: AudioStream

    def __init__(self, container: OutputContainer, source: AudioStream, tracks: Tracks) -> None:
        self._container, self._source, self._tracks = container, source, tracks

    def write(self, packet: Packet[Stream], end: float = math.inf) -> None:
        """Write a packet of the source, but nothing of it after the end of the video in seconds."""
        tick = fraction(packet.time_base)
        if ((packet.pts or 0) + (packet.duration or 0)) * tick < -_PREROLL:
            return
        frames = decode_audio(self._source, packet)
        if frames is None:
            self._tracks.warn_once("some of its audio cannot be decoded and is left out")
            return
        if not packet.duration:  # in a pipe, FFmpeg knows it only after some packets, which a short video may lack
            packet.duration = round(sum(frame.samples / frame.sample_rate for frame in frames) / tick)
        self._write_decoded(packet, frames, end)

    @abstractmethod
    def _write_decoded(self, packet: Packet[Stream], frames: list[AudioFrame], end: float) -> None:
        """Write a packet, or the frames that the decoder has after it."""

    @abstractmethod
    def finish(self, end: float) -> None:
        """Write what is still waiting, up to the end of the video in seconds."""


def add_audio(
    container: OutputContainer, suffix: str, source: AudioStream, track: AudioTrack, tracks: Tracks, *, is_piped: bool
) -> AudioWriter:
    """Add a stream for an audio track to a video whose header is not written yet, and return its writer."""
    audio_format = _AUDIO_FORMATS[suffix]
    is_rare = track.codec == "mp3" and track.rate < _MIN_MP3_RATE
    # AAC of broadcasts has its settings in its packets, and the header in a pipe cannot be completed later.
    lacks_header = is_piped and track.codec == "aac" and not source.cctx.extradata
    if track.codec in audio_format.copied and not (is_rare or lacks_header or track.max_channels):
        return _AudioCopier(container, source, tracks, audio_format.may_precede)
    return _AudioEncoder(container, source, tracks, track, _choose_encoding(audio_format, track))


class _AudioCopier(AudioWriter):
    def __init__(self, container: OutputContainer, source: AudioStream, tracks: Tracks, may_precede: bool) -> None:
        super().__init__(container, source, tracks)
        self.stream = container.add_stream_from_template(source)
        self._may_precede = may_precede
        self._last_stamp = -math.inf

    def _write_decoded(self, packet: Packet[Stream], frames: list[AudioFrame], end: float) -> None:
        stamp, duration = packet.pts or 0, packet.duration or 0
        earliest = 1 - duration if self._may_precede else 0
        if stamp < earliest or stamp <= self._last_stamp:
            return
        self._last_stamp = stamp
        packet.duration = max(1, round(min(duration, end / fraction(packet.time_base) - stamp)))
        packet.stream = self.stream
        self._container.mux(packet)

    def finish(self, end: float) -> None:
        """Do nothing, because no packet waits."""


class _Encoding(NamedTuple):
    """How an audio track is encoded. Channels may get other names and another order, but are never mixed."""

    encoder: str
    layout: str
    order: list[int]  # for each channel of the layout, the position of that of the source
    options: dict[str, str]


def _choose_encoding(audio_format: _AudioFormat, track: AudioTrack) -> _Encoding:
    encoder, names = audio_format.encoder, _list_channels(track.layout)[: track.max_channels]
    count, same_order = len(names), list(range(len(names)))
    # In FFmpeg 9.1, the other coders of AAC can loop forever where sound follows silence.
    options = {"aac_coder": "fast"} if encoder == "aac" else {}
    pcm = _Encoding(track.codec if track.codec in _PCM else "pcm_s24le", track.layout, same_order, {})
    if audio_format.holds_pcm and track.codec.startswith("pcm_"):
        return pcm
    if count <= 2:
        return _Encoding(encoder, "mono" if count == 1 else "stereo", same_order, options)
    for layout in _SURROUND_LAYOUTS[encoder]:
        if sorted(_list_channels(layout)) == sorted(names):
            if encoder == "libopus" and count in (5, 7):  # FFmpeg swaps their channels unless it is told the family
                options = {"mapping_family": "1"}
            return _Encoding(encoder, layout, [names.index(name) for name in _list_channels(layout)], options)
    if audio_format.holds_pcm:
        return pcm
    if encoder == "aac" and count in _FULL_RANGE_LAYOUTS:
        return _Encoding(encoder, _FULL_RANGE_LAYOUTS[count], same_order, options)
    return _Encoding("libopus", f"{count} channels", same_order, {"mapping_family": "255"})  # channels without names


def _list_channels(layout: str) -> list[str]:
    """Return FFmpeg's names of the channels of a layout, with one name for the rear speakers of 5.1."""
    names = [channel.name for channel in AudioLayout(layout).channels]
    return names if "BL" in names else [_REAR_CHANNELS.get(name, name) for name in names]


class _AudioEncoder(AudioWriter):
    """Encodes audio, and fills its gaps with silence from time 0 on."""

    def __init__(
        self, container: OutputContainer, source: AudioStream, tracks: Tracks, track: AudioTrack, encoding: _Encoding
    ) -> None:
        super().__init__(container, source, tracks)
        rates = av.Codec(encoding.encoder, "w").audio_rates
        self._rate = track.rate if rates is None or track.rate in rates else 48_000
        stream = container.add_stream(encoding.encoder, self._rate, encoding.options, layout=encoding.layout)
        assert isinstance(stream, AudioStream)
        self.stream = stream
        if encoding.encoder not in _PCM:
            stream.cctx.format = "fltp" if encoding.encoder == "aac" else "flt"
            stream.cctx.bit_rate = _BITS_PER_CHANNEL * len(encoding.order)
        assert stream.cctx.format is not None
        self._sample_format, self._layout = stream.cctx.format.name, track.layout
        self._resampler = AudioResampler()
        self._input_format: object = None  # of the frames that the resampler takes
        self._graph = graph = Graph()
        graph.link_nodes(
            graph.add_abuffer(
                sample_rate=self._rate,
                format=self._sample_format,
                layout=self._layout,
                time_base=Fraction(1, self._rate),
            ),
            graph.add("aresample", "async=1:first_pts=0"),
            graph.add("channelmap", map="|".join(map(str, encoding.order)), channel_layout=encoding.layout),
            graph.add("aformat", sample_fmts=self._sample_format),
            graph.add("abuffersink"),
        ).configure()

    def _write_decoded(self, packet: Packet[Stream], frames: list[AudioFrame], end: float) -> None:
        self._encode(self._resample(frames), end)

    def finish(self, end: float) -> None:
        """Write what the decoder, the filters and the encoder still have."""
        self._encode([*self._resample(decode_audio(self._source, None) or ()), None], end)
        self._container.mux(self.stream.encode(None))

    def _resample(self, frames: Iterable[AudioFrame]) -> Iterator[AudioFrame]:
        for frame in frames:
            input_format = (frame.format.name, frame.layout.name, frame.sample_rate, frame.time_base)
            if input_format != self._input_format:  # it can change midway
                self._input_format = input_format
                self._resampler = AudioResampler(self._sample_format, self._layout, self._rate)
            for converted in self._resampler.resample(frame):
                if converted.pts is not None and converted.time_base is not None:
                    converted.pts = round(converted.pts * converted.time_base * self._rate)
                yield converted

    def _encode(self, frames: Iterable[AudioFrame | None], end: float) -> None:
        """Filter frames and encode them up to a time in seconds; None ends the filters."""
        for frame in frames:
            self._graph.push(frame)
            for filtered in _pull_frames(self._graph):
                samples = round(min(filtered.samples, end * self._rate - (filtered.pts or 0)))
                if samples > 0:
                    self._container.mux(self.stream.encode(_shorten(filtered, samples)))


def _pull_frames(graph: Graph) -> Iterator[AudioFrame]:
    with suppress(av.error.BlockingIOError, av.error.EOFError):
        while True:
            frame = graph.pull()
            assert isinstance(frame, AudioFrame)
            yield frame


def _shorten(frame: AudioFrame, samples: int) -> AudioFrame:
    """Return the first samples of a frame."""
    if samples == frame.samples:
        return frame
    stamp, frame.pts = frame.pts, None  # the queue takes only time stamps that begin at 0
    queue = AudioFifo()
    queue.write(frame)
    shortened = queue.read(samples)
    assert shortened is not None
    shortened.pts = stamp
    return shortened
