"""Opening video files with FFmpeg (PyAV), which reads no other files, and selecting the video stream."""

import errno
import re
import warnings
from collections.abc import Mapping, Sequence
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
from av import VideoStream
from av.container import Flags, InputContainer
from av.format import Flags as FormatFlags
from av.stream import Disposition, Stream

from isomer.errors import ArgumentWarning, InputError
from isomer.media.reading.pipe import find_pipe

# A file may name other files and addresses (playlists, concat scripts, data references), which FFmpeg would
# open. Only these formats are read, each whole in its file, and only from the file system.
_FORMATS = (
    "apng,asf,av1,avi,dhav,dv,flv,gif,h261,h263,h264,hevc,ivf,m4v,matroska,mjpeg,mov,mpeg,mpegts,mpegvideo,mxf,nut,obu,"
    "ogg,rm,vc1,wtv,yuv4mpegpipe"
)
_IMAGE_PIPES = "bmp_pipe,jpeg_pipe,pam_pipe,pgm_pipe,png_pipe,ppm_pipe,webp_pipe"  # images one after the other

_MAX_LIMIT = 2**31 - 1  # highest number of pixels that FFmpeg accepts as a limit

ENCRYPTED = "is encrypted; give a copy without protection"
"""Message about encrypted videos."""


def open_container(path: Path, max_pixels: int) -> InputContainer:
    """Open a video file, a context manager. Decoders refuse frames with many more pixels than `max_pixels`."""
    pipe = find_pipe(path)
    options = {"protocol_whitelist": "file", "format_whitelist": f"{_FORMATS},{_IMAGE_PIPES}" if pipe else _FORMATS}
    file: Any = pipe.open() if pipe else str(path.absolute())  # which is never read as a protocol ("concat:...")
    try:
        container: InputContainer = av.open(file, container_options=options, options=decoder_options(max_pixels))
    except (av.error.FFmpegError, OSError) as error:
        if error.errno == errno.EINVAL and not pipe:  # FFmpeg recognizes the file, but its format is not allowed
            raise InputError(
                f"{path}: not a video, but an image, audio, a playlist or the like; give a video or a folder of images"
            ) from error
        if isinstance(error, PermissionError):
            raise InputError(f"{path}: cannot be read ({error.strerror}); check its permissions") from error
        is_document = path.suffix.lower() in (".json", ".xml", ".zip")
        remedy = "for masks, use isomer convert" if is_document else "if it is one, copy or download it again"
        remedy = "send Matroska, as ffmpeg does with -f matroska" if pipe else remedy
        raise InputError(f"{path}: not a video that can be read; {remedy}") from error
    # Otherwise FFmpeg creates missing time stamps, in the order of decoding.
    container.flags &= ~Flags.gen_pts.value
    return container


def decoder_options(max_pixels: int) -> dict[str, str]:
    """Return options with which a decoder allocates no frames with many more pixels than `max_pixels`."""
    with_borders = 2 * max_pixels + 2**20  # decoders count the borders that they add to a frame
    return {"max_pixels": str(min(with_borders, _MAX_LIMIT))}


def has_flag(container: InputContainer, flag: FormatFlags) -> bool:
    """Whether the format of a file has one of FFmpeg's flags."""
    return bool(container.format.flags & flag.value)


def lacks_times(container: InputContainer) -> bool:
    """Whether a format states no times of its frames, as raw H.264 and images in a pipe do not."""
    return has_flag(container, FormatFlags.no_timestamps) or container.format.name.endswith(("_pipe", "mpjpeg"))


def fraction(ratio: Any, otherwise: int = 0) -> Fraction:
    """Convert a ratio of PyAV, whose type depends on its version; return `otherwise` if it is unknown."""
    return Fraction(ratio or otherwise)


def read_tag(tags: Mapping[str, str], name: str) -> str | None:
    """Return a tag of a file or a stream by its name in lower case, which Matroska spells in capitals."""
    return next((value for key, value in tags.items() if key.lower() == name), None)


def select_video_stream(container: InputContainer, path: Path) -> VideoStream:
    """Select the video stream that players show; raises InputError if none can be decoded."""
    videos = [s for s in container.streams.video if not s.disposition & Disposition.attached_pic]
    if not videos:
        raise InputError(f"{path}: has no video stream; give a video file")
    decodable = [s for s in videos if s.cctx is not None]
    if not decodable:
        codec = next(iter(re.findall(r"Video: (\w+(?: \([^)]*\))*)", describe(container))), "none")
        problem = f"its codec, {codec}, cannot be decoded; convert the video to another first, such as H.264"
        raise InputError(f"{path}: {ENCRYPTED if 'encv' in codec else problem}")
    return select_stream(decodable, container.streams.best("video"))


def select_stream[StreamT: Stream](streams: Sequence[StreamT], best: Stream | None) -> StreamT:
    """Select the default stream or, of several, the one that FFmpeg finds best."""
    choice = [stream for stream in streams if stream.disposition & Disposition.default] or streams
    return next((stream for stream in choice if stream is best), choice[0])


def warn_unused_fps(path: Path, fps: Fraction, requested: Fraction | None) -> None:
    """Warn if a frame rate is requested for a video that states another."""
    if requested and requested != fps:
        unused = f"has no effect on {path.name}, which has {float(fps):.5g} frames/s"
        warnings.warn(ArgumentWarning("fps", f"{unused}; use it with folders of images"), stacklevel=3)


def describe_stream(container: InputContainer, stream: Stream) -> str:
    """Return FFmpeg's description of a stream, with facts for which PyAV has no other access."""
    sections = re.split(r"^ +Stream (?:group )?#0:", describe(container), flags=re.MULTILINE)
    return next((section for section in sections[1:] if re.match(rf"{stream.index}\b", section)), "")


def describe(container: InputContainer) -> str:
    """Return FFmpeg's description of a file, in which streams and groups of streams have a section each.

    Call it before decoding. At this log level the threads of a decoder log through Python and wait for its lock, which
    whoever closes the decoder holds while waiting for them.
    """
    level = av.logging.get_level()
    av.logging.set_level(av.logging.VERBOSE)  # the level decides what the description has
    try:
        return container.dumps_format()
    finally:
        av.logging.set_level(level)
