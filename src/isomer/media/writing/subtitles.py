"""Writing of a track of subtitles into a video: copied if the file format takes it, else converted if it is text."""

import math
from fractions import Fraction
from typing import NamedTuple

import av
from av import Packet
from av.container import OutputContainer
from av.format import Flags
from av.stream import Stream
from av.subtitles.stream import SubtitleStream
from av.subtitles.subtitle import AssSubtitle, SubtitleSet

from isomer.media.reading.demux import fraction
from isomer.media.reading.tracks import Track, Tracks

_TEXT_CODECS = frozenset({"ass", "mov_text", "subrip", "text", "webvtt"})
_IMAGE_CODECS = frozenset({"dvb_subtitle", "dvd_subtitle", "hdmv_pgs_subtitle"})
_COPIED = {
    ".mp4": frozenset({"mov_text"}),
    ".mov": frozenset({"mov_text", "eia_608"}),
    ".mkv": (_TEXT_CODECS - {"mov_text"}) | _IMAGE_CODECS,
    ".webm": frozenset({"webvtt"}),
}
"""FFmpeg's names of the codecs whose packets are copied, by the suffix of the file."""
_ENCODERS = {".mp4": "mov_text", ".mov": "mov_text", ".mkv": "srt", ".webm": "webvtt"}
_MILLISECOND = Fraction(1, 1000)
_EVENT_FIELDS = 8  # number of the fields that come before the text of an event of ASS, FFmpeg's form of all subtitles


class SubtitleWriter:
    """Copies the packets of one track of subtitles into its `stream` of a video, cut to the excerpt."""

    def __init__(self, container: OutputContainer, stream: SubtitleStream, tracks: Tracks) -> None:
        self.stream, self._container, self._tracks = stream, container, tracks
        self._next_stamp = 0  # the lowest that the file format takes

    def write(self, packet: Packet[Stream], end: float = math.inf) -> None:
        """Write a packet of the source, shortened to the end of the video in seconds if that is known."""
        tick, stamp = fraction(packet.time_base), packet.pts or 0
        end = min(end, self._tracks.length) / tick
        first, last = max(stamp, 0), round(min(stamp + (packet.duration or 0), end))
        is_shown = first < last if packet.duration else 0 <= stamp < end
        if is_shown:
            packet.pts, packet.duration = first, last - first
            self._write_shown(packet)

    def _write_shown(self, packet: Packet[Stream]) -> None:
        self._mux(packet)

    def _mux(self, packet: Packet[Stream]) -> None:
        packet.pts = packet.dts = max(packet.pts or 0, self._next_stamp)
        self._next_stamp = packet.pts + (not self._container.format.flags & Flags.ts_nonstrict.value)
        packet.stream = self.stream
        self._container.mux(packet)

    def finish(self, end: float) -> None:
        """Write what is still waiting, up to the end of the video in seconds."""


def add_subtitles(
    container: OutputContainer, suffix: str, source: SubtitleStream, track: Track, tracks: Tracks
) -> SubtitleWriter | None:
    """Add a stream for subtitles to a video whose header is not written yet, and return its writer.

    Returns None, with a warning, if the file format cannot hold them.
    """
    if track.codec in _COPIED[suffix]:
        return SubtitleWriter(container, container.add_stream_from_template(source), tracks)
    if track.codec in _TEXT_CODECS:
        converter = _MergingConverter if _ENCODERS[suffix] == "mov_text" else _TextConverter
        return converter(container, source, tracks, _ENCODERS[suffix])
    others = [other for other, codecs in _COPIED.items() if track.codec in codecs]
    remedy = f"write a {others[0]} to keep them" if others else "take them from the video in your editor"
    tracks.warn_once(f"a {suffix} cannot hold its subtitles ({track.codec or 'an unknown codec'}); {remedy}")
    return None


class _Cue(NamedTuple):
    """A subtitle, with its times in milliseconds."""

    start: int
    end: int
    event: bytes  # its style and its text


class _TextConverter(SubtitleWriter):
    """Converts subtitles to another codec for text."""

    def __init__(self, container: OutputContainer, source: SubtitleStream, tracks: Tracks, encoder: str) -> None:
        stream = container.add_stream(encoder)
        assert isinstance(stream, SubtitleStream)
        super().__init__(container, stream, tracks)
        self._decoder = source.cctx
        self._decoder.open(strict=False)
        stream.cctx.subtitle_header = self._decoder.subtitle_header
        stream.cctx.time_base = _MILLISECOND

    def _write_shown(self, packet: Packet[Stream]) -> None:
        ticks = fraction(packet.time_base) / _MILLISECOND
        start, duration = round((packet.pts or 0) * ticks), round((packet.duration or 0) * ticks)
        try:
            subtitles = self._decoder.decode(packet)
        except av.error.FFmpegError:
            self._tracks.warn_once("some of its subtitles cannot be decoded and are left out")
            return
        for subtitle in subtitles:
            if isinstance(subtitle, AssSubtitle) and subtitle.dialogue:
                self._add(_Cue(start, start + duration, subtitle.ass))

    def _add(self, cue: _Cue) -> None:
        self._encode(cue)

    def _encode(self, cue: _Cue) -> None:
        try:
            packet = self.stream.cctx.encode_subtitle(SubtitleSet.create(cue.event, 0, cue.end - cue.start, cue.start))
        except av.error.FFmpegError:
            self._tracks.warn_once("some of its subtitles cannot be converted and are left out")
            return
        packet.time_base = _MILLISECOND
        packet.pts, packet.duration = cue.start, cue.end - cue.start
        self._mux(packet)


class _MergingConverter(_TextConverter):
    """Converts subtitles for MP4 and QuickTime, which show one at a time: those that overlap become lines of one."""

    def __init__(self, container: OutputContainer, source: SubtitleStream, tracks: Tracks, encoder: str) -> None:
        super().__init__(container, source, tracks, encoder)
        self._cues: list[_Cue] = []  # those that are shown at `_time`
        self._time = 0  # up to which all is written, in milliseconds

    def _add(self, cue: _Cue) -> None:
        self._advance(cue.start)
        if cue.end > self._time:
            self._cues.append(cue)

    def finish(self, end: float) -> None:
        """Write the subtitles that wait for later ones."""
        self._advance(round(end / _MILLISECOND))

    def _advance(self, time: int) -> None:
        """Write what is shown up to a time in milliseconds."""
        while self._cues and self._time < time:
            change = min(time, *(cue.end for cue in self._cues))
            first, *others = (cue.event for cue in self._cues)
            texts = (event.split(b",", _EVENT_FIELDS)[-1] for event in others)
            self._encode(_Cue(self._time, change, rb"{\r}\N".join([first, *texts])))
            self._cues = [cue for cue in self._cues if cue.end > change]
            self._time = change
        self._time = max(self._time, time)
