"""Videos, encoded by FFmpeg (PyAV)."""

import math
import warnings
from collections.abc import Callable
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Any

import av
import cv2
import numpy as np
from av import Packet, VideoFrame, VideoStream
from av.codec.context import Flags
from av.filter import Graph
from av.video.reformatter import ColorRange, VideoReformatter

from isomer.errors import InputError
from isomer.media.frame import (
    HD_FRAME,
    LARGE_FRAME,
    Frame,
    Pixels,
    Presentation,
    Source,
    display_size,
    get_presentation,
    get_source_color_space,
    get_timecode,
    get_timecode_rate,
    get_tracks,
    has_captions,
    pixel_aspect,
)
from isomer.media.images.color import ColorSpace
from isomer.media.images.yuv import Planes, to_planes, to_video_frame
from isomer.media.writing.frame_writer import FrameWriter
from isomer.media.writing.pipe import OutputPipe, is_output_pipe
from isomer.media.writing.projection import mark_projection
from isomer.media.writing.tracks import TrackWriter
from isomer.system.files import FileTransaction

# The index comes first, so that browsers play before all is loaded; no random IDs and no version of FFmpeg.
_MUXER_OPTIONS = {"movflags": "+faststart", "fflags": "+bitexact"}
_VIDEO_SUFFIXES = ".mkv", ".mov", ".mp4", ".webm"  # of the files that hold more than images
_SUBTITLE_WAIT = 1_000_000  # microseconds of frames that wait in memory for the next subtitle; FFmpeg's are 10 s
_MAX_TIMECODE_RATE = 255  # frames per second that a timecode of MP4 and QuickTime can count
_MUXERS = {".mkv": "matroska"}  # FFmpeg's names of file formats that differ from their suffix
_STREAMING_OPTIONS = {
    **dict.fromkeys((".mkv", ".webm"), {"cluster_time_limit": "100"}),  # noqa: RUF024
    **dict.fromkeys((".mp4", ".mov"), {"movflags": "+frag_keyframe+delay_moov+default_base_moof"}),  # noqa: RUF024
}
"""Options of the file formats that can be written without seeking, by suffix."""
_THREADS = 4  # threads of an encoder; the number changes the bytes, so it does not depend on the machine
_FINE_TICKS = 90_000  # time stamps per second that are fine enough for any variable frame rate

_FORMATS = {(): "gray", (3,): "rgb24", (4,): "rgba"}
_FORMATS16 = {(3,): "rgb48le", (4,): "rgba64le"}
"""FFmpeg's names of image formats, by the axes after height and width."""


@dataclass(frozen=True)
class Encoding:
    """Settings of FFmpeg for one video format."""

    codec: str  # FFmpeg's name of the encoder
    pixel_format: str  # FFmpeg's name of the pixel format that is encoded
    options: dict[str, str]  # options of the encoder
    suffixes: tuple[str, ...]  # suffixes of the files that may hold the format
    time_base: Fraction | None = None  # unit of the time stamps in seconds, if the file format prescribes it
    stores_pixel_aspect: bool = True  # whether FFmpeg can store a pixel aspect in these files
    keeps_color_space: bool = False  # whether the video has the color space of the source, not BT.709
    tag: str = ""  # name of the codec in the file, if FFmpeg's default does not play everywhere
    # more options of the encoder for frames above `HD_FRAME`, and above `LARGE_FRAME`
    hd_options: dict[str, str] = field(default_factory=dict)
    large_options: dict[str, str] = field(default_factory=dict)
    muxer_options: dict[str, str] = field(default_factory=dict)  # options of the file format, besides those of all


_H264 = Encoding(
    "libx264",
    "yuv420p",
    # x264's macroblock tree gives other bytes from run to run on a busy machine with AVX-512.
    {"preset": "superfast", "crf": "21", "x264-params": "mbtree=0"},
    (".mp4", ".mov", ".mkv"),
    # Trying out B-frames, key frames and weights takes a quarter of the time, and such frames gain little by it.
    hd_options={"b_strategy": "0", "sc_threshold": "0", "weightp": "0"},
    large_options={"bf": "0"},  # frames that wait for later ones take 220 MB at 4K
)
_VP9 = Encoding(
    "libvpx-vp9",
    "yuva420p",
    {"deadline": "realtime", "cpu-used": "8", "row-mt": "1", "crf": "24", "b": "0"}
    # libvpx cannot encode alpha together with alternate reference frames; without them, no frame needs to wait.
    | {"auto-alt-ref": "0", "lag-in-frames": "0"},
    (".webm",),
    time_base=Fraction(1, 1000),
    stores_pixel_aspect=False,
)
_PRORES = Encoding(
    "prores_ks",  # prores_aw cannot store a fully opaque alpha
    "yuva444p10le",
    # 4444, with 16 bits of alpha. With the finest quantizer (118 is 1), it searches for none, in a fifth of the time.
    {"profile": "4", "vendor": "apl0", "global_quality": "118"},
    (".mov",),
    keeps_color_space=True,
)
_HEVC = Encoding(
    "libx265",
    "yuv420p10le",
    # The numbers of threads change x265's bytes; with B-frames one or two frames get no time stamps.
    {"preset": "superfast", "crf": "20", "x265-params": "log-level=error:frame-threads=2:pools=4:bframes=0"},
    (".mp4", ".mov", ".mkv"),
    keeps_color_space=True,
    tag="hvc1",  # Apple's players need it
)


class VideoWriter(FrameWriter):
    """Writes a video whose frames have the times and durations of the source.

    Codecs that store color at half the resolution need an even width and height: the last column or row is repeated.
    Colors have limited range and are tagged. A pixel aspect is stored or, if FFmpeg cannot, the frames are stretched to
    square pixels. Audio, subtitles, chapters, the timecode and the marks of 360-degree and stereo video are kept, as
    far as the file format allows.
    """

    _encoding: Encoding
    _has_even_sides = True

    def __init__(self, path: Path, source: Source, transaction: FileTransaction, encoding: Encoding) -> None:
        self._encoding = encoding
        self.suffixes = encoding.suffixes
        super().__init__(path, source, transaction)

    def _open(self, resources: ExitStack) -> None:
        suffix = self._suffix = self._choose_suffix()
        tracks = get_tracks(self._source) if suffix in _VIDEO_SUFFIXES else None
        options = _MUXER_OPTIONS | self._encoding.muxer_options
        if suffix not in (".mp4", ".mov"):
            del options["movflags"]  # PyAV warns of options that a file format does not have
        if suffix == ".mp4" and get_presentation(self._source) != Presentation():
            options["strict"] = "unofficial"  # Google's marks of 360-degree and stereo video are in no standard
        if tracks and tracks.subtitles:
            options["max_interleave_delta"] = str(_SUBTITLE_WAIT)
        self._pipe = None
        if is_output_pipe(self.path) and suffix in _STREAMING_OPTIONS:
            self._pipe = OutputPipe(self.path, resources)
            options |= _STREAMING_OPTIONS[suffix] | {"flush_packets": "1"}
        self._file: Any = self._pipe or str(self._transaction.file(self.path).absolute())  # a colon is no protocol
        self._container = av.open(self._file, "w", _MUXERS.get(suffix, suffix[1:]), container_options=options)
        resources.callback(self._close_after_error)
        self._rate = self._pass_on_timecode()
        self._size = self._frame_size()
        self._time_base = self._encoding.time_base or _exact_time_base(self._rate)
        self._color_space = get_source_color_space(self._source) if self._encoding.keeps_color_space else ColorSpace()
        self._stream = self._add_stream()
        self._field_marker = self._pass_on_fields()
        self._tracks = tracks and TrackWriter(self._container, suffix, tracks, resources, is_piped=bool(self._pipe))
        try:
            self._container.start_encoding()
        except (av.error.ExternalError, av.error.ArgumentError) as error:
            size = f"{self._stream.cctx.width}x{self._stream.cctx.height}"
            raise InputError(
                f"{self.path}: {self._encoding.codec} cannot encode frames of {size}; choose another output"
            ) from error
        self._reformatter = VideoReformatter()
        self._interval = float(1 / self._source.fps)
        self._waiting: VideoFrame | None = None  # until the next frame tells its end
        self._next_stamp = 0  # the lowest time stamp of the next frame
        self._delay: int | None = None  # ticks by which decoding is ahead of showing, because frames are reordered
        self._end = 0.0  # of the frames so far, in seconds

    def _choose_suffix(self) -> str:
        """Return the suffix of the file format; a pipe whose name has none gets Matroska, if that holds the codec."""
        if self.path.suffix.lower() in self.suffixes:
            return self.path.suffix.lower()
        return ".mkv" if ".mov" in self.suffixes else self.suffixes[0]

    def _pass_on_timecode(self) -> Fraction:
        """Give the video the timecode of the source; return the frame rate to state, at which FFmpeg counts it."""
        timecode, rate = get_timecode(self._source), get_timecode_rate(self._source)
        if timecode is None or self._suffix not in _VIDEO_SUFFIXES:
            return self._source.fps
        if self._suffix in (".mp4", ".mov") and round(rate) > _MAX_TIMECODE_RATE:
            problem = f"cannot have a timecode at more than {_MAX_TIMECODE_RATE} frames/s"
            warnings.warn(f"{self.path.name}: {problem}; set {timecode} in your editor", stacklevel=2)
            return self._source.fps
        self._container.metadata["timecode"] = timecode
        return rate

    def _pass_on_fields(self) -> Graph | None:
        """Mark an interlaced video as such, and return the filter that marks its frames; warn if it cannot be."""
        field_order, stream = get_presentation(self._source).field_order, self._stream
        if field_order is None:
            return None
        codec = self._encoding.codec
        has_fields = codec == "prores_ks" or (codec == "libx264" and not stream.cctx.height % 4)
        if not has_fields:
            remedy = "deinterlace the video first, or use the format prores"
            warnings.warn(f"{self.path.name}: not marked as interlaced like the video; {remedy}", stacklevel=2)
            return None
        context = stream.cctx
        context.flags |= Flags.interlaced_dct
        context.options = {**context.options, "field_order": "tb" if field_order == "tff" else "bt"}
        if "x264-params" in context.options:  # it does not take the order from the first frame
            context.options["x264-params"] = f"{context.options['x264-params']}:{field_order}=1"
        graph = Graph()  # PyAV has no other way to set these flags of a frame
        source = graph.add_buffer(
            width=stream.cctx.width, height=stream.cctx.height, format=stream.cctx.format, time_base=self._time_base
        )
        graph.link_nodes(source, graph.add("setfield", field_order), graph.add("buffersink")).configure()
        return graph

    def write(self, frame: Frame, render: Callable[[], Any]) -> None:
        """Add a frame; see `FrameWriter.write`."""
        super().write(frame, render)
        self._extend(frame)

    @property
    def takes_planes(self) -> bool:
        """Whether it encodes 8-bit YUV at the size of the source, so that `write` also takes `Planes`."""
        return self._encoding.pixel_format in ("yuv420p", "yuva420p") and self._size == self._source.size

    def _extend(self, frame: Frame) -> None:
        """Extend the video to the end of a frame."""
        self._end = frame.time + (frame.duration or self._interval)
        with self._report_errors():
            if self._tracks:
                self._tracks.write(self._end)
            if self._pipe:
                self._pipe.flush_frames()

    def _write_image(self, frame: Frame, image: Planes | Pixels) -> None:
        video_frame = to_video_frame(image) if isinstance(image, list) else self._convert(image)
        if self._field_marker:
            self._field_marker.vpush(video_frame)
            video_frame = self._field_marker.vpull()
        video_frame.time_base = self._time_base
        video_frame.pts = max(self._next_stamp, self._ticks(frame.time))
        self._encode_waiting(video_frame.pts)
        self._waiting, self._next_stamp = video_frame, video_frame.pts + 1

    def _ticks(self, seconds: float) -> int:
        return round(seconds / self._time_base)

    def _encode_waiting(self, end: int) -> None:
        """Encode the last frame, which ends at this time stamp."""
        if self._waiting is not None:
            self._waiting.duration = max(1, end - (self._waiting.pts or 0))
            self._encode(self._waiting)

    def _convert(self, image: Pixels) -> VideoFrame:
        """Convert an image, gray [H, W], RGB [H, W, 3] or RGBA [H, W, 4], to the encoder's size and pixel format."""
        image = _resize(image, self._size)
        bottom, right = self._stream.cctx.height - image.shape[0], self._stream.cctx.width - image.shape[1]
        if bottom or right:
            border = ((0, bottom), (0, right), (0, 0))[: image.ndim]
            image = np.pad(image, border, mode="edge")
        has_alpha = image.shape[2:] == (4,)
        if image.dtype == np.uint8 and self._encoding.pixel_format == ("yuva420p" if has_alpha else "yuv420p"):
            return to_video_frame(to_planes(np.asarray(image, np.uint8)))
        formats = _FORMATS16 if image.dtype == np.uint16 else _FORMATS
        rgb = VideoFrame.from_ndarray(image, formats[image.shape[2:]])
        rgb.colorspace = self._color_space.matrix  # of the result
        video_frame = self._reformatter.reformat(
            rgb,
            format=self._encoding.pixel_format,
            dst_color_range=ColorRange.MPEG,
            threads=1,  # with several threads of swscale, the bytes differ from run to run
        )
        # ProRes states the color space in every frame.
        video_frame.color_primaries, video_frame.color_trc, video_frame.colorspace = self._color_space
        return video_frame

    def _encode(self, video_frame: VideoFrame | None) -> None:
        """Encode a frame or, with None, those that the encoder still has."""
        packets = self._stream.encode(video_frame)
        if packets and self._delay is None:
            self._delay = (packets[0].pts or 0) - (packets[0].dts or 0)
        if packets and self._delay and video_frame is None and self._suffix in (".mp4", ".mov"):
            # These files end with the packet that is decoded last, which need not be the frame that is shown last.
            last = packets[-1]
            last.duration = max(last.duration or 0, self._ticks(self._end) - (last.dts or 0) - self._delay)
        self._mux(packets)

    def _mux(self, packets: list[Packet[VideoStream]]) -> None:
        self._container.mux(packets)

    def _frame_size(self) -> tuple[int, int]:
        """Return the size of the frames to write as (width, height)."""
        return self._source.size if self._encoding.stores_pixel_aspect else display_size(self._source)

    def _add_stream(self) -> VideoStream:
        encoding = self._encoding
        width, height = (side + side % 2 * self._has_even_sides for side in self._size)
        options = encoding.options | (encoding.hd_options if width * height > HD_FRAME else {})
        options |= encoding.large_options if width * height > LARGE_FRAME else {}
        try:
            stream = self._container.add_stream(encoding.codec, rate=self._rate, options=options)
        except av.codec.codec.UnknownCodecError as error:
            raise InputError(
                f"{self.path}: PyAV's FFmpeg has no encoder {encoding.codec} here; install PyAV's own wheel, or choose "
                "another output"
            ) from error
        assert isinstance(stream, VideoStream)
        if self._suffix in _VIDEO_SUFFIXES:
            mark_projection(stream, get_presentation(self._source), self.path, self._suffix)
        stream.cctx.width, stream.cctx.height = width, height
        stream.cctx.pix_fmt = encoding.pixel_format
        context = stream.cctx
        context.time_base, context.framerate = self._time_base, self._rate
        context.sample_aspect_ratio = pixel_aspect(self._source) if encoding.stores_pixel_aspect else Fraction(1)
        # Several threads share one HD frame: each frame that is being encoded takes 20 MB at 1080p.
        context.thread_type = "SLICE" if width * height > HD_FRAME else "AUTO"
        context.thread_count = _THREADS
        context.color_primaries, context.color_trc, context.colorspace = self._color_space
        if encoding.tag and self._suffix != ".mkv":
            context.codec_tag = encoding.tag
        context.color_range = ColorRange.MPEG
        context.flags |= Flags.frame_duration
        return stream

    def _finish(self) -> None:
        self._encode_waiting(self._ticks(self._end))
        self._encode(None)
        if self._tracks:
            self._tracks.finish(self._end)
        if self._suffix in _VIDEO_SUFFIXES and has_captions(self._source):  # PyAV cannot put them into a frame
            problem = "lacks the closed captions inside the frames of the video"
            warnings.warn(f"{self.path.name}: {problem}; take them from the video in your editor", stacklevel=2)
        self._container.close()
        if self._pipe:
            self._pipe.flush_frames()

    def _close_after_error(self) -> None:
        with suppress(OSError, av.error.FFmpegError):
            self._container.close()  # does nothing if `_finish` has closed it


def open_h264(path: Path, source: Source, transaction: FileTransaction, **options: str) -> VideoWriter:
    """Open an H.264 video in MP4, QuickTime or Matroska, which browsers play; `options` of libx264 replace ours."""
    return VideoWriter(path, source, transaction, replace(_H264, options=_H264.options | options))


def open_quick_h264(path: Path, source: Source, transaction: FileTransaction) -> VideoWriter:
    """Open an H.264 video for checking results: without x264's analysis of each frame it takes a quarter less time."""
    skipped = ":aq-mode=0:b-adapt=0:scenecut=0:weightp=0"
    return open_h264(path, source, transaction, **{"x264-params": _H264.options["x264-params"] + skipped})


open_vp9 = partial(VideoWriter, encoding=_VP9)
"""Open a VP9 video with alpha in WebM, which browsers play."""

open_hevc = partial(VideoWriter, encoding=_HEVC)
"""Open a 10-bit HEVC video in MP4, QuickTime or Matroska, in the color space of the source."""

open_prores = partial(VideoWriter, encoding=_PRORES)
"""Open a ProRes 4444 video with straight alpha in QuickTime, for editing, in the color space of the source."""


def _exact_time_base(fps: Fraction) -> Fraction:
    """Return a unit of time in seconds of which every frame of a constant rate takes a whole number."""
    ticks = fps.numerator
    return Fraction(1, ticks * math.ceil(_FINE_TICKS / ticks) if ticks < 2 * _FINE_TICKS else _FINE_TICKS)


def _resize(image: Pixels, size: tuple[int, int]) -> Pixels:
    height, width = image.shape[:2]
    if (width, height) == size:
        return image
    is_enlarged = size[0] >= width and size[1] >= height
    resized = cv2.resize(image, size, interpolation=cv2.INTER_LINEAR if is_enlarged else cv2.INTER_AREA)
    return np.asarray(resized, image.dtype)
