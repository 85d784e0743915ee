"""A video file as a source of frames, decoded by FFmpeg (PyAV)."""

import os
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from fractions import Fraction
from functools import cached_property, partial
from pathlib import Path
from typing import Any

import av
import numpy as np
from av import CodecContext, Packet, VideoCodecContext, VideoFrame, VideoStream
from av.codec.context import ThreadType
from av.container import InputContainer
from av.stream import Stream

from isomer.errors import InputError
from isomer.media.frame import LARGE_FRAME, Frame, Presentation
from isomer.media.images.color import ColorSpace, Image16, RGBConverter, get_color_space, has_16_bits
from isomer.media.images.decoded import YUVImage, find_coding
from isomer.media.images.files import MAX_PIXELS
from isomer.media.images.yuv import view_planes
from isomer.media.reading.captions import carries_captions
from isomer.media.reading.demux import (
    ENCRYPTED,
    decoder_options,
    fraction,
    lacks_times,
    open_container,
    read_tag,
    select_video_stream,
    warn_unused_fps,
)
from isomer.media.reading.geometry import FrameGeometry, read_cropping, read_field_order, read_sphere, read_stereo
from isomer.media.reading.packets import EntryPoint, create_index, read_packets, seek_packets
from isomer.media.reading.timecode import find_timecode_rate, read_timecode
from isomer.media.reading.timestamps import FrameTimestamps
from isomer.media.reading.tracks import Tracks, find_tracks
from isomer.media.reading.truncation import TruncationCheck, mean_rate, stated_count
from isomer.system.damage import report_damage

_MAX_PIXEL_ASPECT = 4
"""Largest plausible pixel aspect. A larger one is a mistake, or an attack that makes outputs huge: it is ignored."""
# FFmpeg's own decoders of these codecs ignore the alpha channel.
_ALPHA_DECODERS = {"vp8": "libvpx", "vp9": "libvpx-vp9"}
_MAX_THREADS = 16  # frames that FFmpeg decodes at once


class DamagedVideoWarning(UserWarning):
    """A part of a video could not be decoded; the message states where."""


class _MisleadingIndexError(Exception):
    """The frames after an entry point are not those that the packets promised."""


class VideoSource:
    """The frames of the main video stream of a file; see `FrameSource`.

    Cropping, rotation and mirroring of the file are applied, as stated by its first frame. HDR is toned down to SDR.
    Cover art is ignored, and interlaced frames are not deinterlaced. If the frame size changes midway,
    later frames are scaled to the first. Damage is not fatal: what can be decoded is yielded, with a
    `DamagedVideoWarning`.

    `open_frames` explains the arguments.

    Attributes:
        has_alpha: Whether the video has an alpha channel, which is `Frame.input_alpha`.
        has_captions: Whether the frames that were read so far had closed captions inside them.
        pixel_aspect: Width of the pixels divided by their height, after rotation.
        tags: Color space of `load_image16`, or of `Frame.image` if frames have 8 bits.
        timecode: Timecode of the first frame, such as 01:02:03:04; None if the file has none.
        timecode_rate: Frames per second that timecodes count.

    Raises:
        InputError: The file is not a video, has no video stream, is encrypted, or no frame can be decoded; or, also
            during iteration, a frame has more than `max_pixels`.
    """

    def __init__(
        self, path: Path, max_pixels: int, *, fps: Fraction | None, audio: bool = False, deep: bool = False
    ) -> None:
        self.path = path
        self._max_pixels = max_pixels
        self._audio = audio
        self.has_captions = False
        # Threads that decode several frames at once take longer for the first one.
        with _open(self.path, self._max_pixels, ThreadType.SLICE) as (container, stream):
            cropping = read_cropping(container, stream)  # before decoding, see `describe`
            field_order = read_field_order(container, stream)
            pictures = self._decode(container, stream)
            picture = next((picture for picture in pictures if picture is not None), None)
            if picture is None:
                raise InputError(f"{self.path}: no frame can be decoded; the file is damaged")
            self._decoded_size = (picture.width, picture.height)
            self.has_alpha = any(component.is_alpha for component in picture.format.components)
            self._has_16_bits = deep and has_16_bits(picture)
            self.tags = get_color_space(picture) if self._has_16_bits else ColorSpace()
            self._geometry = FrameGeometry(picture, cropping)
            self.size = self._geometry.size
            field_order = field_order if self._geometry.keeps_rows else None
            self.presentation = Presentation(field_order, read_sphere(stream), read_stereo(stream, picture))
            aspect = fraction(stream.sample_aspect_ratio, 1)
            if not Fraction(1, _MAX_PIXEL_ASPECT) <= aspect <= _MAX_PIXEL_ASPECT:
                aspect = Fraction(1)
            self.pixel_aspect = 1 / aspect if self._geometry.is_transposed else aspect
            stated_fps = mean_rate(container, stream)
            self.fps = fps if fps and lacks_times(container) else stated_fps
            warn_unused_fps(self.path, self.fps, fps)
            self.timecode_rate = find_timecode_rate(stream, self.fps)
            self.timecode = read_timecode(container, stream, self.timecode_rate)
            self._time_base = fraction(stream.time_base, 1) * stated_fps / self.fps
            timestamps = FrameTimestamps(self._time_base, self.fps)
            timestamps.read(picture)
            self._start = timestamps.start
            self.count = stated_count(container, stream)
            self._index = create_index(self.path, max_pixels, container, stream, picture)

    @cached_property
    def tracks(self) -> Tracks | None:
        """Subtitles and chapters for the outputs, and the audio if it was requested; None if there are none."""
        return find_tracks(self.path, self._start, self._max_pixels, with_audio=self._audio)

    @cached_property
    def exact_count(self) -> int:
        """Number of frames: that of the packets or, if those do not tell it, of the decoded frames."""
        if self._index and (count := self._index.count_frames()):
            return count
        with _open(self.path, self._max_pixels) as (container, stream):
            return sum(picture is not None for picture in self._decode(container, stream))

    def align_time(self, time: float) -> float:
        """Return the time from which to look for a frame with this time in the file; see `FrameTimestamps.align`."""
        return FrameTimestamps(self._time_base, self.fps).align(time)

    def __iter__(self) -> Iterator[Frame]:
        """Yield the frames that can be decoded; warn (DamagedVideoWarning) where some cannot."""
        return self.seek()

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        """Yield the frames from an index and a time on, decoding as few before them as possible; see `seek_frames`."""
        entry = self._index.find_entry(index, time) if self._index and (index or time) else None
        if entry is not None:
            try:
                yield from self._read(entry, index, time)
                return
            except _MisleadingIndexError:
                self._index = None
        yield from self._read(None, index, time)

    def _read(self, entry: EntryPoint | None, first_index: int, first_time: float) -> Iterator[Frame]:
        """Decode from an entry point or from the start; yield the frames from an index and a time on."""
        to_rgb = RGBConverter(*self._decoded_size, alpha=self.has_alpha)
        timestamps = FrameTimestamps(self._time_base, self.fps)
        timestamps.skip(entry.earlier_stamps if entry else ())
        count = entry.frame_index if entry else 0
        gaps: set[int] = set()  # indices of the frames before which some are missing
        last: tuple[VideoFrame, float, float] | None = None  # waits for the time of the next frame, which is its end
        has_started, is_intact = False, True
        with _open(self.path, self._max_pixels) as (container, stream):
            for picture in self._decode(container, stream, entry):
                if picture is None:
                    gaps.add(count)
                    self._index = None  # it counts the frames that are lost
                    continue
                if self._index and not self._index.agrees(count, picture.pts):
                    self._index = None
                if entry and not has_started and self._index is None:
                    raise _MisleadingIndexError
                time, duration = timestamps.read(picture)
                if last and count > first_index and time >= first_time:
                    has_started = True
                    yield self._to_frame(to_rgb, count - 1, last[0], last[1], time - last[1])
                # Only now, when the caller has asked for the frame behind it, does a gap concern the caller.
                if count in gaps and is_intact and (has_started or not (first_index or first_time)):
                    is_intact = False
                    self._report_damage(f"damaged after {count} frames; frames that cannot be decoded are left out")
                last = picture, time, duration
                count += 1
            if entry and last is None:
                raise _MisleadingIndexError
            if last and count > first_index and last[1] + last[2] >= first_time:
                yield self._to_frame(to_rgb, count - 1, *last)
        if count in gaps:
            self._report_damage(f"damaged after {count} frames; those {count} were processed")

    def _report_damage(self, problem: str) -> None:
        report_damage(self.path)
        warnings.warn(f"{self.path.name}: {problem}", DamagedVideoWarning, stacklevel=3)

    def _to_frame(self, to_rgb: RGBConverter, index: int, picture: VideoFrame, time: float, duration: float) -> Frame:
        self.has_captions = self.has_captions or carries_captions(picture)
        coding = None if self._has_16_bits or not self._geometry.keeps_planes else find_coding(picture)
        if coding and not self.has_alpha and (picture.width, picture.height) == self._decoded_size:
            decoded: Any = YUVImage(self._geometry.apply_to_planes(view_planes(picture)), coding)
            return Frame(index, decoded, time, f"{index:05d}", duration)
        load_image16 = partial(self._load_image16, picture) if self._has_16_bits else None
        image, alpha = self._geometry.apply(to_rgb(picture)), None
        if self.has_alpha:
            image, alpha = np.ascontiguousarray(image[..., :3]), np.ascontiguousarray(image[..., 3])
            alpha = alpha if alpha.min() < 255 else None
        return Frame(index, image, time, f"{index:05d}", duration, load_image16, input_alpha=alpha)

    def _load_image16(self, picture: VideoFrame) -> Image16:
        converter = RGBConverter(*self._decoded_size)
        return Image16(self._geometry.apply(converter.to_image16(picture)), self.tags)

    def _decode(
        self, container: InputContainer, stream: VideoStream, entry: EntryPoint | None = None
    ) -> Iterator[VideoFrame | None]:
        """Yield every frame that can be decoded, and None for a gap, also at the end of a truncated file."""
        decoder = _create_decoder(stream)
        truncation = TruncationCheck(container, stream)
        packets = read_packets(container, stream, truncation)
        if entry is not None:
            self._decode_packet(decoder, next(packets, None))  # only the first packet may have some of the settings
            decoder.flush_buffers()
            packets = seek_packets(container, stream, truncation, packets, entry)
        is_gap = has_failed = False
        packet_count = frame_count = 0
        for packet in packets:
            if packet is not None and packet.has_sidedata("encryption_info"):
                raise InputError(f"{self.path}: {ENCRYPTED}")
            pictures = None if packet is None else self._decode_packet(decoder, packet)
            is_leading = entry is not None and packet is not None and entry.follows(packet.pts)
            if pictures is None:
                is_gap, has_failed = is_gap or not is_leading, has_failed or not is_leading
                continue
            pictures = _from_entry(pictures, entry)
            packet_count += packet is not None and not packet.is_discard and not is_leading
            if is_gap and pictures:
                is_gap = False
                yield None
            frame_count += len(pictures)
            yield from pictures
        delayed = self._decode_packet(decoder, None)  # frames that the decoder still has, from before any gap
        has_failed |= delayed is None
        pictures = _from_entry(delayed or [], entry)
        frame_count += len(pictures)
        yield from pictures
        # Many packets without a frame hold fields or hidden frames. A few can also be lost behind damage near the end.
        may_be_lost = has_failed or packet_count - frame_count <= _MAX_THREADS
        if may_be_lost and frame_count < packet_count and stream.cctx.thread_type is ThreadType.AUTO:
            yield from self._decode_rest(entry, frame_count)
        elif is_gap or delayed is None or truncation.is_truncated():
            yield None

    def _decode_rest(self, entry: EntryPoint | None, skipped: int) -> Iterator[VideoFrame | None]:
        """Yield the frames after the first `skipped` ones, decoded one by one.

        If several frames are decoded at once, an error near the end of the file loses all that follow.
        """
        with _open(self.path, self._max_pixels, ThreadType.SLICE) as (container, stream):
            for picture in self._decode(container, stream, entry):
                if skipped > 0:
                    skipped -= picture is not None
                else:
                    yield picture

    def _decode_packet(self, decoder: VideoCodecContext, packet: Packet[Stream] | None) -> list[VideoFrame] | None:
        """Return the frames that the decoder has after a packet, or None after an error; None ends the stream."""
        try:
            pictures = decoder.decode(packet)
        except av.error.FFmpegError:
            # The decoder may have refused a frame for its size. It does not report the size of one that is too large,
            # nor a plausible one for damaged data, which is the likely cause if the maximum is high.
            if decoder.width * decoder.height or self._max_pixels < MAX_PIXELS:
                self._check_pixels(decoder.width, decoder.height)
            return None
        for picture in pictures:
            self._check_pixels(picture.width, picture.height)
        return pictures

    def _check_pixels(self, width: int, height: int) -> None:
        if not 0 < width * height <= self._max_pixels:
            raise InputError(f"{self.path}: has frames of more than {self._max_pixels} pixels; make the video smaller")


@contextmanager
def _open(
    path: Path, max_pixels: int, threads: ThreadType = ThreadType.AUTO
) -> Iterator[tuple[InputContainer, VideoStream]]:
    with open_container(path, max_pixels) as container:
        stream = select_video_stream(container, path)
        stream.cctx.thread_type = threads
        if stream.cctx.width * stream.cctx.height > LARGE_FRAME:  # a thread takes 25 MB at 4K
            stream.cctx.thread_count = min(os.cpu_count() or 1, 4)
        stream.cctx.options = {**decoder_options(max_pixels)}
        yield container, stream


def _from_entry(pictures: list[VideoFrame], entry: EntryPoint | None) -> list[VideoFrame]:
    """Leave out frames that are shown before an entry point but stored behind it: they need earlier frames."""
    return [picture for picture in pictures if entry is None or not entry.follows(picture.pts)]


def _create_decoder(stream: VideoStream) -> VideoCodecContext:
    """Return the decoder of the stream, or another one if that ignores the alpha channel."""
    has_alpha = read_tag(stream.metadata, "alpha_mode") == "1"
    name = _ALPHA_DECODERS.get(stream.cctx.name) if has_alpha else None
    if name is None:
        return stream.cctx
    decoder = CodecContext.create(name, "r")
    assert isinstance(decoder, VideoCodecContext)
    decoder.options = stream.cctx.options
    return decoder
