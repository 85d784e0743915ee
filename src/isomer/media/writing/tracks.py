"""Writing of the audio, subtitles, chapters and attachments of a source into a video, in step with its frames."""

from collections.abc import Iterator
from contextlib import ExitStack
from fractions import Fraction
from itertools import chain

from av import AudioStream, Packet
from av.container import InputContainer, OutputContainer
from av.stream import Stream
from av.subtitles.stream import SubtitleStream

from isomer.media.reading.demux import fraction
from isomer.media.reading.tracks import Chapter, Track, Tracks
from isomer.media.writing.audio import AudioWriter, add_audio
from isomer.media.writing.subtitles import SubtitleWriter, add_subtitles

_MILLISECOND = Fraction(1, 1000)
_MAX_OVERHANG = 1.0  # seconds of audio after the last frame that are cut without a warning
_QUICKTIME_LANGUAGES = {
    **{"bod": "tib", "cym": "wel", "cze": "ces", "deu": "ger", "ell": "gre", "eus": "baq", "fao": "fo ", "fas": "per"},
    **{"fre": "fra", "gle": "iri", "hrv": "hr ", "hye": "arm", "isl": "ice", "kat": "geo", "mkd": "mac", "msa": "may"},
    **{"mya": "bur", "nld": "dut", "nob": "nor", "rum": "ron", "slo": "slk", "sqi": "alb", "srp": "sr ", "swe": "sve"},
    "zho": "chi",
}
"""Codes of ISO 639-2 that FFmpeg takes for QuickTime only in another spelling."""


class TrackWriter:
    """Writes the tracks of a source into a video whose header is not written yet. They all end with its frames."""

    def __init__(
        self, container: OutputContainer, suffix: str, tracks: Tracks, resources: ExitStack, *, is_piped: bool
    ) -> None:
        self._container, self._suffix, self._tracks, self._is_piped = container, suffix, tracks, is_piped
        self._writers: dict[int, AudioWriter | SubtitleWriter] = {}  # by the index of the stream in the source
        self._packets: Iterator[Packet[Stream]] = iter(())
        self._next: Packet[Stream] | None = None
        if tracks.audio or tracks.subtitles or tracks.attachments:
            source, packets = resources.enter_context(tracks.open())
            self._add_streams(source)
            self._add_attachments(source)
            # Subtitles alone would be read far ahead, for which a pipe has to wait.
            paced = set(self._writers) | {stream.index for stream in source.streams.video if not tracks.audio}
            self._packets = (packet for packet in packets if packet.stream_index in paced)
        if is_piped:  # it cannot have them at its end
            self._set_chapters(tracks.length)

    def write(self, until: float) -> None:
        """Write the tracks up to a time of the video in seconds; a packet of audio that ends later waits."""
        packet = self._next or next(self._packets, None)
        while packet is not None and _find_due_time(packet) <= until:
            if writer := self._writers.get(packet.stream_index):
                writer.write(packet)
            packet = next(self._packets, None)
        self._next = packet

    def finish(self, end: float) -> None:
        """Write the rest, up to the end of the last frame in seconds."""
        unfinished = {track.index for track in self._tracks.audio}
        for packet in chain([self._next] if self._next else [], self._packets):
            start = _find_start(packet)
            if start < end and (writer := self._writers.get(packet.stream_index)):
                writer.write(packet, end)
            elif start >= end + _MAX_OVERHANG:
                if packet.stream_index in unfinished and self._tracks.length > start:
                    self._tracks.warn_once(f"its audio goes on after the last frame; the outputs end at {end:.1f} s")
                unfinished.discard(packet.stream_index)
                if not unfinished:
                    break
        for writer in self._writers.values():
            writer.finish(end)
        if not self._is_piped:
            self._set_chapters(end)

    def _add_streams(self, source: InputContainer) -> None:
        container, suffix, tracks = self._container, self._suffix, self._tracks
        for audio in tracks.audio:
            stream = source.streams[audio.index]
            assert isinstance(stream, AudioStream)
            self._add_writer(audio, add_audio(container, suffix, stream, audio, tracks, is_piped=self._is_piped))
        if tracks.subtitles and self._is_piped and suffix in (".mp4", ".mov"):  # FFmpeg can crash on such fragments
            tracks.warn_once(f"a {suffix} in a pipe cannot hold its subtitles; write a file or a .mkv to keep them")
            return
        for track in tracks.subtitles:
            stream = source.streams[track.index]
            assert isinstance(stream, SubtitleStream)
            if writer := add_subtitles(container, suffix, stream, track, tracks):
                self._add_writer(track, writer)

    def _add_attachments(self, source: InputContainer) -> None:
        if self._suffix == ".mkv":
            for index in self._tracks.attachments:
                self._container.add_stream_from_template(source.streams[index])
        elif self._tracks.attachments:
            problem = f"a {self._suffix} cannot hold its attached files, such as fonts"
            self._tracks.warn_once(f"{problem}; write a .mkv to keep them")

    def _add_writer(self, track: Track, writer: AudioWriter | SubtitleWriter) -> None:
        """Keep the writer of a track, and give its stream the language, the title and the role of the track."""
        self._writers[track.index] = writer
        language = _spell_language(track.language or "", self._suffix)
        writer.stream.metadata.clear()
        writer.stream.metadata.update({"language": language} if language else {})
        writer.stream.metadata.update({"title": track.title} if track.title else {})
        writer.stream.disposition = track.disposition

    def _set_chapters(self, end: float) -> None:
        """Give the video those chapters that reach into it, given its end in seconds."""
        chapters = [
            Chapter(round(max(first, 0), 3), round(min(last, end), 3), title)
            for first, last, title in sorted(self._tracks.chapters, key=lambda chapter: chapter.start)
            if round(first, 3) < round(end, 3) and round(last, 3) > 0 and first <= last
        ]
        if chapters and chapters[0].start > 0 and self._suffix in (".mp4", ".mov"):  # which move the first one to 0
            chapters.insert(0, Chapter(0, chapters[0].start, None))
        self._container.set_chapters(
            [
                {
                    "id": number,
                    "start": round(chapter.start / _MILLISECOND),
                    "end": round(chapter.end / _MILLISECOND),
                    "time_base": _MILLISECOND,
                    "metadata": {"title": chapter.title or ""},
                }
                for number, chapter in enumerate(chapters, start=1)
            ]
        )


def _spell_language(language: str, suffix: str) -> str:
    """Return the code of a language as FFmpeg takes it for a file format."""
    if suffix == ".mov":
        return _QUICKTIME_LANGUAGES.get(language, language)
    return {"iri": "gle", "sve": "swe"}.get(language, language)  # FFmpeg reads these from QuickTime


def _find_start(packet: Packet[Stream]) -> float:
    return float((packet.pts or 0) * fraction(packet.time_base))


def _find_due_time(packet: Packet[Stream]) -> float:
    """Return the time that the video has to reach before a packet is written, in seconds."""
    duration = (packet.duration or 0) if isinstance(packet.stream, AudioStream) else 0
    return _find_start(packet) + float(duration * fraction(packet.time_base))
