"""Write videos with the quirks of real files: any stream order, timestamp jumps, wrong frame rates, side data."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from itertools import pairwise
from pathlib import Path

import av
import numpy as np
from av import AudioFrame, VideoFrame
from av.audio.stream import AudioStream
from av.bitstream import BitStreamFilterContext
from av.codec.context import Flags
from av.container import OutputContainer
from av.stream import Disposition
from av.video.stream import VideoStream
from numpy.typing import NDArray

BITS = 8
WIDTH, HEIGHT = 12 * BITS, 64
BLANK = 2**BITS - 1
"""Number drawn on the frames of a stream that the reader must ignore."""


@dataclass(frozen=True)
class Format:
    """How a video is stored.

    Attributes:
        tick: Resolution of the timestamps in seconds.
        rate: Frames per second of a format with a fixed rate; 0 if each frame has its own timestamp.
        stores_last_duration: Whether the file stores the duration of the last frame.
        min_frames: Number of frames that FFmpeg needs to detect the format.
        audio_codec: Audio codec; empty if the format holds no other streams.
    """

    suffix: str
    codec: str
    pixel_format: str = "yuv420p"
    options: dict[str, str] = field(default_factory=dict)
    tick: float = 1e-3
    rate: int = 0
    stores_last_duration: bool = True
    min_frames: int = 1
    audio_codec: str = ""


H264 = {"preset": "ultrafast", "crf": "20", "bf": "2", "b-pyramid": "none"}
COVER = Format(".jpg", "mjpeg", "yuvj420p")
FORMATS = {
    "mp4": Format(".mp4", "libx264", options=H264, stores_last_duration=False, audio_codec="aac"),
    "mp4-intra": Format(".mp4", "mjpeg", "yuvj420p", audio_codec="aac"),
    "mov": Format(".mov", "mpeg4", options={"qmin": "2", "qmax": "2"}, audio_codec="aac"),
    "mkv": Format(".mkv", "libx264", options=H264, audio_codec="aac"),
    "webm": Format(".webm", "libvpx-vp9", options={"deadline": "realtime", "cpu-used": "8"}),
    "ts": Format(".ts", "libx264", options=H264, audio_codec="aac", rate=25, min_frames=4),
    "ts-any": Format(".ts", "libx264", options=H264, audio_codec="aac", stores_last_duration=False, min_frames=4),
    "flv": Format(".flv", "libx264", options=H264, audio_codec="aac", stores_last_duration=False),
    "gif": Format(".gif", "gif", "rgb8", tick=1e-2),
    "avi": Format(".avi", "libx264", options=H264, rate=25, audio_codec="mp2"),
    "avi-mpeg4": Format(".avi", "mpeg4", options={"bf": "2", "qmin": "2", "qmax": "2"}, rate=25, audio_codec="mp2"),
    "mpg": Format(".mpg", "mpeg2video", options={"bf": "2", "qmin": "2", "qmax": "2"}, rate=25, audio_codec="mp2"),
    "h264": Format(".h264", "libx264", options=H264, rate=24),
    "hevc": Format(".hevc", "libx265", options={"preset": "ultrafast", "x265-params": "log-level=none"}, rate=24),
    "mjpeg": Format(".mjpeg", "mjpeg", "yuvj420p", rate=25, min_frames=2),
    "y4m": Format(".y4m", "rawvideo", rate=24),
    "mxf": Format(".mxf", "mpeg2video", options={"bf": "2", "qmin": "2", "qmax": "2"}, rate=25),
    "nut": Format(".nut", "mpeg4", options={"qmin": "2", "qmax": "2"}, stores_last_duration=False, audio_codec="mp2"),
    "asf": Format(".asf", "wmv2", stores_last_duration=False, audio_codec="mp2"),
}


def draw_number(number: int) -> NDArray[np.uint8]:
    """Draw a number as black and white bars, lowest bit first, so that it survives any codec."""
    bits = number >> np.arange(BITS) & 1
    bars = np.repeat(bits * 255, WIDTH // BITS).astype(np.uint8)
    return np.broadcast_to(bars[None, :, None], (HEIGHT, WIDTH, 3)).copy()


def read_number(image: NDArray[np.uint8]) -> int:
    """Read the number that `draw_number` drew."""
    bars = image.mean(axis=(0, 2)).reshape(BITS, -1)[:, 3:-3].mean(axis=1)
    return int((bars > 127) @ (1 << np.arange(BITS)))


def write_video(
    path: Path,
    video_format: Format,
    steps: Sequence[int],
    *,
    offset: int = 0,
    rate: int = 25,
    before: Sequence[str] = (),
    after: Sequence[str] = (),
    first: int = 0,
) -> Path:
    """Write a video whose frames are numbered from `first`.

    Args:
        path: Path of the file; its suffix is replaced by that of the format.
        video_format: How to store the video.
        steps: Duration of each frame in milliseconds, unless the format has a fixed rate.
        offset: Time of the first frame in milliseconds.
        rate: Frame rate in the header, right or wrong.
        before: Streams before the main video stream: "sound", "video" or "cover".
        after: Streams after the main video stream.
        first: Number of the first frame.
    """
    path = path.with_suffix(video_format.suffix)
    numbers = range(first, first + len(steps))
    unit = 1000 // video_format.rate if video_format.rate else 1
    timestamps = offset // unit + np.cumsum([0, *([1] * len(steps) if video_format.rate else steps)])
    with av.open(str(path), "w") as file:
        tracks = []
        for kind in (*before, "main", *after):
            if kind == "sound":
                tracks.append(_add_audio(file, video_format, offset, sum(steps)))
            elif kind == "cover":
                tracks.append(_add_video(file, COVER, [BLANK], [0, 1], rate, Disposition.attached_pic))
            elif kind == "video":
                tracks.append(_add_video(file, video_format, [BLANK] * len(steps), timestamps, rate, Disposition(0)))
            else:
                tracks.append(
                    _add_video(file, video_format, numbers, timestamps, video_format.rate or rate, Disposition.default)
                )
        for stream, frames in tracks:
            for frame in (*frames, None):
                file.mux(stream.encode(frame))
    return path


def _add_video(
    file: OutputContainer,
    video_format: Format,
    numbers: Sequence[int],
    timestamps: Sequence[int],
    rate: int,
    disposition: Disposition,
) -> tuple[VideoStream, list[VideoFrame]]:
    stream = file.add_stream(video_format.codec, rate=rate, options=dict(video_format.options))
    stream.cctx.width, stream.cctx.height, stream.cctx.pix_fmt = WIDTH, HEIGHT, video_format.pixel_format
    stream.cctx.time_base = Fraction(1, video_format.rate or 1000)
    stream.cctx.flags |= Flags.frame_duration
    stream.disposition = disposition
    frames = []
    for number, (start, end) in zip(numbers, pairwise(timestamps), strict=True):
        frame = VideoFrame.from_ndarray(draw_number(number), "rgb24").reformat(
            format=video_format.pixel_format, threads=1
        )
        frame.pts, frame.duration, frame.time_base = int(start), int(end - start), stream.cctx.time_base
        frames.append(frame)
    return stream, frames


def _add_audio(
    file: OutputContainer, video_format: Format, offset: int, milliseconds: int
) -> tuple[AudioStream, list[AudioFrame]]:
    rate, block = 48_000, 1152 if video_format.audio_codec == "mp2" else 1024
    stream = file.add_stream(video_format.audio_codec, rate=rate, layout="mono")
    sample_format = "s16" if video_format.audio_codec == "mp2" else "fltp"
    frames = []
    for index in range(-(-milliseconds * rate // 1000 // block)):
        frame = AudioFrame.from_ndarray(
            np.zeros((1, block), np.int16 if sample_format == "s16" else np.float32), sample_format, "mono"
        )
        frame.sample_rate, frame.pts = rate, offset * rate // 1000 + index * block
        frames.append(frame)
    return stream, frames


def concatenate_files(path: Path, parts: Sequence[Path]) -> Path:
    """Concatenate files byte by byte, as with recordings and broadcasts."""
    path.write_bytes(b"".join(part.read_bytes() for part in parts))
    return path


def with_filter(path: Path, source: Path, bitstream_filter: str) -> Path:
    """Copy a video without audio, its packets through a bitstream filter of FFmpeg's."""
    with av.open(str(source)) as file, av.open(str(path), "w") as copy:
        stream = file.streams.video[0]
        target = copy.add_stream_from_template(stream)
        filter_context = BitStreamFilterContext(bitstream_filter, stream, target)
        for packet in file.demux(stream):
            for filtered in filter_context.filter(packet if packet.size else None):
                filtered.stream = target
                copy.mux(filtered)
    return path
