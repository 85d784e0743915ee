"""The packets of a video stream, and an index of them that tells where decoding can start."""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from contextlib import suppress
from operator import itemgetter
from pathlib import Path
from typing import NamedTuple

import av
from av import Packet, VideoFrame, VideoStream
from av.container import InputContainer
from av.format import Flags
from av.stream import Stream

from isomer.media.reading.demux import fraction, has_flag, open_container, select_video_stream
from isomer.media.reading.pipe import find_pipe
from isomer.media.reading.timestamps import PacketTimestamps
from isomer.media.reading.truncation import TruncationCheck

_SEEKABLE_CODECS = frozenset({"av1", "ffv1", "h264", "hevc", "mpeg1video", "mpeg2video", "mpeg4", "vp8", "vp9"})
"""Codecs with one frame per packet, in which decoding can start at any key frame; intra-only codecs can too."""
_SEEKABLE_FORMATS = frozenset({"matroska,webm", "mov,mp4,m4a,3gp,3g2,mj2"})
"""Formats in which FFmpeg finds a packet with the same time stamps as by reading; in others, packets are skipped."""
_MAX_REORDERING = 32  # packets by which a frame may be stored later than it is shown
_HISTORY = 8  # frames whose time stamps can change the time of the next one
_EMPTY_MPEG4 = 8  # bytes of a packet of MPEG-4 that repeats a frame, for which the decoder returns none


class EntryPoint(NamedTuple):
    """A frame from which on a video can be decoded."""

    frame_index: int
    stamp: int  # presentation time stamp
    packet_count: int  # number of packets before it
    earlier_stamps: list[int]  # time stamps of the first frame and of the last few before this one

    def follows(self, stamp: int | None) -> bool:
        """Whether the entry point is shown after the frame with this time stamp."""
        return stamp is not None and stamp < self.stamp


class PacketIndex:
    """The time stamps of the frames of a video, read from its packets without decoding, as far as they are needed.

    Seeking by time alone would not tell the index of a frame. The index ends at the first irregular packet.
    """

    def __init__(self, path: Path, max_pixels: int, first_stamp: int, tick: float) -> None:
        self._path, self._max_pixels = path, max_pixels
        self._first_stamp, self._tick = first_stamp, tick
        # Sorted time stamps of all frames, and (time stamp, packets before) of key frames; replaced as one for threads.
        self._table: tuple[list[int], list[tuple[int, int]]] = ([], [])
        self._is_complete = False
        self._has_all_frames = False

    def count_frames(self) -> int | None:
        """Return the number of frames of the video; None if it has an irregular packet."""
        if not self._is_complete:
            self._scan(0, math.inf)
        return len(self._table[0]) if self._has_all_frames else None

    def find_entry(self, index: int, time: float) -> EntryPoint | None:
        """Return the last entry point at or before the later of an index and a time; None if it is the first frame."""
        stamp = self._first_stamp + time / self._tick - 2  # times are rounded by up to a tick
        stamps, keys = self._table
        if not self._is_complete and (len(stamps) <= index or stamps[-1] < stamp):
            self._scan(max(index, 2 * len(stamps)), stamp)
            stamps, keys = self._table
        target = min(max(index, bisect_left(stamps, stamp) - 1), len(stamps) - 1)
        key_count = bisect_right(keys, stamps[target], key=itemgetter(0)) if stamps else 0
        if not key_count:
            return None
        key_stamp, packet_count = keys[key_count - 1]
        index = bisect_left(stamps, key_stamp)
        earlier = [stamps[0], *stamps[max(1, index - _HISTORY) : index]]
        return EntryPoint(index, key_stamp, packet_count, earlier) if index else None

    def agrees(self, index: int, stamp: int | None) -> bool:
        """Whether a decoded frame has the time stamp that the packets promised, or lies beyond those that were read."""
        stamps = self._table[0]
        return index >= len(stamps) or stamps[index] == stamp

    def _scan(self, min_index: int, min_stamp: float) -> None:
        stamps: set[int] = set()
        keys: list[tuple[int, int]] = []
        beyond, is_whole = 0, False
        with open_container(self._path, self._max_pixels) as container:
            stream = select_video_stream(container, self._path)
            for count, packet in enumerate(read_packets(container, stream, TruncationCheck(container, stream))):
                if packet is None or packet.pts is None or packet.pts in stamps or _may_be_empty(stream, packet):
                    break
                if packet.is_discard or packet.pts < self._first_stamp:
                    continue
                if packet.is_keyframe:
                    if keys and packet.pts < keys[-1][0]:
                        break
                    keys.append((packet.pts, count))
                stamps.add(packet.pts)
                beyond += len(stamps) > min_index and packet.pts > min_stamp
                if beyond > 2 * _MAX_REORDERING:
                    break
            else:
                is_whole = True
        ordered = sorted(stamps) if is_whole else sorted(stamps)[:-_MAX_REORDERING]
        self._table = (ordered if ordered[:1] == [self._first_stamp] else []), keys
        self._has_all_frames = is_whole and bool(self._table[0])
        self._is_complete = beyond <= 2 * _MAX_REORDERING


def create_index(
    path: Path, max_pixels: int, container: InputContainer, stream: VideoStream, first: VideoFrame
) -> PacketIndex | None:
    """Return the index of a video, given its first frame; None if only decoding tells which frames it has."""
    if (pipe := find_pipe(path)) and pipe.is_streaming:
        return None
    codec = stream.cctx.codec
    has_fields = first.interlaced_frame and codec.canonical_name in ("h264", "hevc")  # a packet may be half a frame
    # These formats store no presentation times, and FFmpeg's guesses can be in the order of decoding.
    is_guessed = container.format.name in ("asf", "avi") and stream.cctx.has_b_frames
    if first.pts is None or has_fields or is_guessed or has_flag(container, Flags.no_timestamps):
        return None
    if not codec.intra_only and codec.canonical_name not in _SEEKABLE_CODECS:
        return None
    return PacketIndex(path, max_pixels, first.pts, float(fraction(stream.time_base, 1)))


def seek_packets(
    container: InputContainer,
    stream: VideoStream,
    truncation: TruncationCheck,
    packets: Iterator[Packet[Stream] | None],
    entry: EntryPoint,
) -> Iterator[Packet[Stream] | None]:
    """Yield the packets from an entry point on, given those that `read_packets` yields from anywhere before it."""
    if container.format.name in _SEEKABLE_FORMATS:
        with suppress(av.error.FFmpegError):
            container.seek(entry.earlier_stamps[-1], stream=stream)
            packets = read_packets(container, stream, truncation)
    for packet in packets:
        if packet is not None and packet.pts == entry.stamp and not packet.is_discard:
            truncation.count = entry.packet_count + 1
            yield packet
            yield from packets


def _may_be_empty(stream: VideoStream, packet: Packet[Stream]) -> bool:
    """Whether a packet is of a kind that decodes to no frame."""
    codec = stream.cctx.codec.canonical_name
    if codec == "vp8":
        return not memoryview(packet)[0] & 0x10  # show_frame, RFC 6386
    return codec == "mpeg4" and packet.size <= _EMPTY_MPEG4


def read_packets(
    container: InputContainer, stream: VideoStream, truncation: TruncationCheck
) -> Iterator[Packet[Stream] | None]:
    """Yield the packets of a stream with repaired time stamps, and None for one that is unreadable or truncated."""
    timestamps = PacketTimestamps(container)
    suspect: Packet[Stream] | None = None
    try:
        for packet in container.demux():
            if not packet.size:  # repeats the last frame, or is PyAV's mark of the end
                continue
            truncation.add(packet)
            timestamps.repair(packet)
            if suspect is not None:
                yield suspect
                suspect = None
            if packet.stream is not stream:
                continue
            if packet.is_corrupt:  # only suspected by the demuxer, unless it is the last packet of a truncated file
                suspect = packet
            else:
                yield packet
    except IndexError:  # PyAV before 19, behind the last packet, if streams were added midway
        pass
    except av.error.FFmpegError:
        yield None
    if suspect is not None:
        yield None
