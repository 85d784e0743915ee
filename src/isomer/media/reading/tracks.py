"""What a video file has besides its frames: audio, subtitles and chapters in step with them, and attachments."""

import math
import re
import warnings
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple

import av
from av import AudioFrame, AudioLayout, AudioStream, Packet
from av.container import InputContainer
from av.stream import Disposition, Stream

from isomer.media.reading.demux import fraction, open_container, read_tag, select_stream
from isomer.media.reading.timestamps import PacketTimestamps

_MAX_TRIES = 64  # number of packets at the start that may fail to decode before an audio track is given up
_MAX_BROWSER_CHANNELS = 8  # with more, Chromium does not even play the frames
_LANGUAGE = re.compile(r"[a-z]{2,3}(-[A-Za-z]{2,4})?")  # a code, so that no other text passes as a language


@dataclass(frozen=True)
class Track:
    """A track of audio or subtitles."""

    index: int  # of its stream in the file
    codec: str  # FFmpeg's name of the codec; empty if it has no decoder
    language: str | None  # such as "eng"
    title: str | None
    disposition: Disposition  # whether it is the default, a commentary, and so on


@dataclass(frozen=True)
class AudioTrack(Track):
    """A track of audio that can be decoded."""

    rate: int  # samples per second
    layout: str  # FFmpeg's name of its channels, such as "stereo" or "4 channels"
    max_channels: int | None = None  # number of its first channels that are encoded; None for all


class Chapter(NamedTuple):
    """A part of a video, with its times in seconds since the first frame."""

    start: float
    end: float
    title: str | None


@dataclass(frozen=True)
class Tracks:
    """The audio, subtitles, chapters and attachments of a video file, or of an excerpt of it."""

    path: Path
    max_pixels: int
    audio: tuple[AudioTrack, ...]
    subtitles: tuple[Track, ...]
    chapters: tuple[Chapter, ...]
    attachments: tuple[int, ...]  # indices of the streams of attached files, such as the fonts of subtitles
    start: float  # time of the first frame on the clock of the file, in seconds
    length: float = math.inf  # of an excerpt that ends before the video, in seconds
    _warnings: set[str] = field(default_factory=set)  # those that were given; all outputs share them

    def trim(self, start: float, end: float) -> Tracks:
        """Return the part between two times of the video in seconds; its times begin at 0."""
        chapters = tuple(Chapter(first - start, last - start, title) for first, last, title in self.chapters)
        return replace(self, chapters=chapters, start=self.start + start, length=min(end, self.length) - start)

    def without_text(self) -> Tracks:
        """Return the audio alone, without the titles of its tracks."""
        audio = tuple(replace(track, title=None) for track in self.audio)
        return replace(self, audio=audio, subtitles=(), chapters=(), attachments=())

    def for_browsers(self) -> Tracks:
        """Return only the audio track that players choose, with two channels if a browser would refuse all of them."""
        audio = [track for track in self.audio if track.disposition & Disposition.default] or self.audio
        if audio and AudioLayout(audio[0].layout).nb_channels > _MAX_BROWSER_CHANNELS:
            audio = [replace(audio[0], max_channels=2)]
        return replace(self, audio=tuple(audio[:1])).without_text()

    def warn_once(self, problem: str) -> None:
        """Warn of a problem with the tracks, unless another output has."""
        if problem not in self._warnings:
            self._warnings.add(problem)
            warnings.warn(f"{self.path.name}: {problem}", stacklevel=2)

    @contextmanager
    def open(self) -> Iterator[tuple[InputContainer, Iterator[Packet[Stream]]]]:
        """Open the file to read it once; yield it with its packets, whose time stamps are 0 at the first frame."""
        with open_container(self.path, self.max_pixels) as container:
            yield container, self._shift(_read_packets(container))

    def _shift(self, packets: Iterator[Packet[Stream]]) -> Iterator[Packet[Stream]]:
        """Move the time stamps; one that is missing becomes the end of the packet before."""
        ends: dict[int, int] = {}  # by stream, in ticks
        for packet in packets:
            stamp = packet.dts if packet.pts is None else packet.pts
            shift = round(self.start / fraction(packet.time_base, 1))
            stamp = ends.get(packet.stream_index, 0) if stamp is None else stamp - shift
            packet.pts = packet.dts = stamp  # audio and subtitles are decoded in the order in which they are played
            ends[packet.stream_index] = stamp + (packet.duration or 0)
            yield packet


def find_tracks(path: Path, start: float, max_pixels: int, *, with_audio: bool) -> Tracks | None:
    """Return the tracks of a video whose first frame is at `start` seconds, if any; warn of undecodable audio."""
    with open_container(path, max_pixels) as container:
        subtitles = tuple(_describe(stream) for stream in container.streams.subtitles)
        chapters = tuple(_read_chapters(container, start))
        attachments = tuple(stream.index for stream in container.streams.attachments)
        audio = _find_audio(container, path) if with_audio and container.streams.audio else ()
    contents = audio, subtitles, chapters, attachments
    return Tracks(path, max_pixels, *contents, start) if any(contents) else None


def _find_audio(container: InputContainer, path: Path) -> tuple[AudioTrack, ...]:
    """Return the audio tracks that can be decoded, of which at least the one that players choose is a default."""
    streams = list(container.streams.audio)
    default = select_stream(streams, container.streams.best("audio"))
    first_frames = _decode_first_frames(container)
    tracks = []
    for number, stream in enumerate(streams, start=1):
        if frame := first_frames.get(stream.index):
            track = _describe(stream)
            if stream is default:
                track = replace(track, disposition=track.disposition | Disposition.default)
            tracks.append(AudioTrack(**vars(track), rate=frame.sample_rate, layout=frame.layout.name))
        elif stream.index in first_frames:
            only = "its audio cannot be decoded; the outputs have none"
            problem = f"audio track {number} cannot be decoded; the outputs lack it" if len(streams) > 1 else only
            warnings.warn(f"{path.name}: {problem}", stacklevel=2)
    return tuple(tracks)


def _decode_first_frames(container: InputContainer) -> dict[int, AudioFrame | None]:
    """Return the first frame of each audio stream that has packets, by its index; None if they cannot be decoded."""
    tries_left = {stream.index: _MAX_TRIES for stream in container.streams.audio}
    first_frames: dict[int, AudioFrame | None] = {}
    for packet in _read_packets(container):
        stream = packet.stream
        if isinstance(stream, AudioStream) and stream.index in tries_left:
            frames = decode_audio(stream, packet)
            first_frames[stream.index] = frames[0] if frames else None
            tries_left[stream.index] -= 1
            if frames or not tries_left[stream.index]:
                del tries_left[stream.index]
        if not tries_left:
            break
    return first_frames


def decode_audio(stream: AudioStream, packet: Packet[Stream] | None) -> list[AudioFrame] | None:
    """Return the frames that the decoder has after a packet, or None after an error; None ends the stream."""
    if stream.cctx is None or (packet is not None and packet.has_sidedata("encryption_info")):
        return None
    try:
        return stream.cctx.decode(packet)
    except av.error.FFmpegError:
        return None


def _describe(stream: Stream) -> Track:
    language = read_tag(stream.metadata, "language") or ""
    return Track(
        stream.index,
        stream.cctx.codec.canonical_name if stream.cctx else "",
        language if _LANGUAGE.fullmatch(language) else None,
        read_tag(stream.metadata, "title") or read_tag(stream.metadata, "name"),  # the second in MP4 and QuickTime
        stream.disposition,
    )


def _read_chapters(container: InputContainer, start: float) -> Iterator[Chapter]:
    for chapter in container.chapters():
        tick = float(fraction(chapter["time_base"]))
        title = read_tag(chapter.get("metadata", {}), "title")
        yield Chapter(chapter["start"] * tick - start, chapter["end"] * tick - start, title)


def _read_packets(container: InputContainer) -> Iterator[Packet[Stream]]:
    """Yield the intact packets of all streams with repaired time stamps, as far as the file can be read."""
    timestamps = PacketTimestamps(container)
    with suppress(IndexError, av.error.FFmpegError):  # `isomer.media.reading.video` handles both, and warns of damage
        for packet in container.demux():
            if packet.size:
                timestamps.repair(packet)
                if not packet.is_corrupt:
                    yield packet
