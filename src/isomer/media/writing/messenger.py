"""Stickers for messengers: the best quality whose file is small enough."""

import io
import math
import struct
import warnings
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from fractions import Fraction
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import av
import cv2
import numpy as np
from av.codec.context import Flags
from av.video.reformatter import ColorRange
from numpy.typing import NDArray
from PIL import Image

from isomer.errors import ArgumentWarning, InputError
from isomer.media.frame import Frame, Pixels, Source
from isomer.media.images.color import ColorSpace
from isomer.media.images.yuv import to_planes, to_video_frame
from isomer.media.writing.frame_writer import FrameWriter
from isomer.media.writing.own_files import sign_gif, sign_webp
from isomer.options.messengers import Messenger
from isomer.system.files import FileTransaction
from isomer.system.spool import Spool
from isomer.system.steps import FITTING, advance

type _Images = Sequence[Callable[[], NDArray[np.uint8]]]
"""Functions that read the images of an animation, RGBA [H, W, 4]."""

_MAX_FPS = 30  # Telegram's limit; it also keeps each image above the 8 ms that WhatsApp requires
_MIN_FPS = 10  # images of a slower video are repeated, so that a sticker can end within a long frame
_FPS_TOLERANCE = 1.05  # factor by which a rate may miss these two, as the 30.02 of a phone does
_MIN_IMAGES = 2  # WhatsApp takes a single image for a still sticker, which may have only 100 KB
_SAMPLES = 6  # images from which the size of an animation, or its palette, is estimated
_TOLERANCE = 0.002  # seconds by which rounded time stamps may miss a time
_VP9_REALTIME_SIZE = 1.2  # usual size of a file in the mode for live video, relative to that in the good mode
_WEBP_ALPHA_QUALITY = 20  # gives six levels of alpha, which are enough for a smooth rim
_WEBP_ALPHA, _WEBP_ANIMATED, _WEBP_NO_BLENDING = 0x10, 0x02, 0x02  # flags


class _Setting(NamedTuple):
    """One way to encode a sticker."""

    max_fps: int
    level: int  # VP9's CRF, WebP's quality, or GIF's number of colors


class _Codec(NamedTuple):
    """How the stickers of one output format are encoded."""

    suffix: str
    encode: Callable[[_Images, Fraction, int], bytes]  # takes images, their rate, and a level
    estimate: Callable[[_Images, Fraction, int], float]  # takes the same, and returns the size in much less time
    estimates: int  # number of them that are worth their time
    relative_size: Callable[[int], float]  # of an image at a level; only the ratio of two values has a meaning
    settings: Sequence[_Setting]  # from the largest file to the smallest that still looks good


class MessengerWriter(FrameWriter):
    """Writes RGBA images as a sticker that a messenger accepts, with a constant frame rate and without audio.

    The images must have the messenger's size; see `isomer.media.drawing.sticker`.
    """

    def __init__(self, path: Path, source: Source, transaction: FileTransaction, messenger: Messenger) -> None:
        self._messenger, self._codec = messenger, _CODECS[messenger.format]
        self.suffixes = (self._codec.suffix,)
        self._repeated_fps = source.fps * math.ceil(_MIN_FPS / _FPS_TOLERANCE / source.fps)
        step = math.ceil(self._repeated_fps / _MAX_FPS / _FPS_TOLERANCE)  # a whole one, for even motion
        self._fps = min(self._repeated_fps / step, Fraction(_MAX_FPS))
        super().__init__(path, source, transaction)

    def _open(self, resources: ExitStack) -> None:
        self._file = self._transaction.file(self.path)
        self._file.touch()
        # It holds at most 300 images, and compressing them would take longer than encoding a WebP.
        self._spool = resources.enter_context(Spool(np.uint8, compress=False))
        self._images: list[Callable[[], NDArray[np.uint8]]] = []  # at the rate `_fps`
        self._end = 0.0

    def write(self, frame: Frame, render: Callable[[], Pixels]) -> None:
        """Add a frame, unless the sticker's rate leaves it out; see `FrameWriter.write`."""
        self._repeat_until(frame.time)
        self._end = frame.time + (frame.duration or float(1 / self._source.fps))
        if not self._images or len(self._images) < self._count_images(self._end):
            super().write(frame, render)
            self._repeat_until(self._end)

    def _write_image(self, frame: Frame, image: Pixels) -> None:
        self._images.append(self._spool.append(_extend_colors(np.asarray(image, np.uint8))))

    def _count_images(self, time: float) -> int:
        """Return the number of images before a time; each shows the nearest frame, since time stamps are not exact."""
        return math.ceil((min(time, self._messenger.max_seconds) - 0.5 / self._repeated_fps) * self._fps)

    def _repeat_until(self, time: float) -> None:
        self._images += self._images[-1:] * (self._count_images(time) - len(self._images))

    def _finish(self) -> None:
        limit = self._messenger.max_bytes
        seconds = whole = min(self._end, self._messenger.max_seconds)
        setting, data = self._encode_best(seconds)
        while len(data) > limit:
            if len(self._resample(setting, seconds)[0]) == _MIN_IMAGES:
                raise InputError(f"{self.path}: too detailed for {limit // 1000} KB; choose another part of the video")
            seconds *= 0.97 * limit / len(data)
            data = self._codec.encode(*self._resample(setting, seconds), setting.level)
        self._file.write_bytes(data)
        if seconds < whole or self._end > whole + _TOLERANCE:
            images, fps = self._resample(setting, seconds)
            self._warn_of_shortening(float(len(images) / fps), is_for_size=seconds < whole)

    def _encode_best(self, seconds: float) -> tuple[_Setting, bytes]:
        """Return the first setting whose file is small enough, or else the last, and that file.

        Encoding takes long, so the size at one setting predicts the others, and only the likely best is encoded.
        """
        codec, files = self._codec, dict[_Setting, bytes]()
        relative_sizes = {
            setting: len(self._resample(setting, seconds)[0]) * codec.relative_size(setting.level)
            for setting in codec.settings
        }

        def predict_best(measured: _Setting, size: float) -> _Setting:
            sizes = {setting: size * value / relative_sizes[measured] for setting, value in relative_sizes.items()}
            sizes |= {setting: len(file) for setting, file in files.items()}
            return next((key for key in sizes if sizes[key] <= self._messenger.max_bytes), codec.settings[-1])

        best = codec.settings[len(codec.settings) // 2]
        for _ in range(codec.estimates):
            estimated, best = best, predict_best(best, codec.estimate(*self._resample(best, seconds), best.level))
            if best == estimated:
                break
        while best not in files:
            advance(FITTING, len(files) + 1, len(files) + 2)
            files[best] = codec.encode(*self._resample(best, seconds), best.level)
            best = predict_best(best, len(files[best]))
        return best, files[best]

    def _resample(self, setting: _Setting, seconds: float) -> tuple[_Images, Fraction]:
        """Return the images of the first seconds at the rate of a setting, and that rate."""
        step = math.ceil(self._fps / setting.max_fps / _FPS_TOLERANCE)
        fps = self._fps / step
        count = min(round(seconds * fps), math.floor(self._messenger.max_seconds * fps))
        last = len(self._images) - 1
        return [self._images[min(number * step, last)] for number in range(max(count, _MIN_IMAGES))], fps

    def _warn_of_shortening(self, seconds: float, *, is_for_size: bool) -> None:
        messenger = self._messenger
        limit = f"{messenger.max_bytes // 1000} KB" if is_for_size else f"{messenger.max_seconds} s"
        problem = f"shortened to {seconds:.1f} s, because {messenger.name} takes at most {limit}"
        remedy = "for another part, segment with start=TIME"
        warnings.warn(ArgumentWarning("sticker_for", f"{problem}; {remedy}"), stacklevel=2)


def _sample(images: _Images) -> _Images:
    """Return a few evenly spaced images."""
    count = min(_SAMPLES, len(images))
    return [images[(2 * number + 1) * len(images) // (2 * count)] for number in range(count)]


def _estimate_from_samples(
    encode: Callable[[_Images, Fraction, int], bytes], images: _Images, fps: Fraction, level: int
) -> float:
    """Return the size of an animation whose images are stored independently."""
    samples = _sample(images)
    return len(encode(samples, fps, level)) * len(images) / len(samples)


def _list_durations(count: int, fps: Fraction, ticks: int) -> list[int]:
    """Return the durations of images in whole ticks, of which a second has so many; their errors do not add up."""
    return [end - start for start, end in pairwise(int(number * ticks / fps) for number in range(count + 1))]


def _estimate_vp9(images: _Images, fps: Fraction, crf: int) -> float:
    """Return the size of a video from its size in libvpx's mode for live video, which takes a third of the time."""
    return len(_encode_vp9(images, fps, crf, "realtime", 5)) / _VP9_REALTIME_SIZE


def _encode_vp9(images: _Images, fps: Fraction, crf: int, deadline: str = "good", speed: int = 4) -> bytes:
    # libvpx cannot encode alpha together with alternate reference frames.
    options = {"crf": str(crf), "b": "0", "deadline": deadline, "cpu-used": str(speed), "auto-alt-ref": "0"}
    file = io.BytesIO()
    with av.open(file, "w", "webm", container_options={"fflags": "+bitexact"}) as container:
        stream = container.add_stream("libvpx-vp9", rate=fps, options=options)
        assert isinstance(stream, av.VideoStream)
        stream.cctx.height, stream.cctx.width = images[0]().shape[:2]
        stream.cctx.pix_fmt = "yuva420p"
        context = stream.cctx
        context.color_primaries, context.color_trc, context.colorspace = ColorSpace()
        context.color_range, context.time_base, context.thread_count = ColorRange.MPEG, Fraction(1, 1000), 1
        context.flags |= Flags.frame_duration
        start = 0
        for read, duration in zip(images, _list_durations(len(images), fps, 1000), strict=True):
            frame = to_video_frame(to_planes(read()))
            frame.time_base, frame.pts, frame.duration = Fraction(1, 1000), start, duration
            container.mux(stream.encode(frame))
            start += duration
        container.mux(stream.encode(None))
    return file.getvalue()


def _extend_colors(image: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Give transparent pixels the mean color of the edge; a step to black would cost bytes and darken the rim."""
    is_visible = (image[..., 3] > 0).view(np.uint8)
    edge = is_visible - cv2.erode(is_visible, np.ones((3, 3), np.uint8))
    color = np.rint([*cv2.mean(image, edge)[:3], 0]).astype(np.uint8)
    pixels = np.ascontiguousarray(image).view(np.uint32)  # whole pixels are faster than single channels
    return np.where(is_visible[..., None], pixels, color.view(np.uint32)).view(np.uint8)


def _encode_webp(images: _Images, fps: Fraction, quality: int) -> bytes:
    """Join still images; libwebp's own animations merge equal ones, which can leave fewer than `_MIN_IMAGES`."""
    height, width = images[0]().shape[:2]
    size = (width - 1).to_bytes(3, "little") + (height - 1).to_bytes(3, "little")
    header = bytes([_WEBP_ALPHA | _WEBP_ANIMATED, 0, 0, 0]) + size
    chunks = [_to_chunk(b"VP8X", header), _to_chunk(b"ANIM", bytes(6))]  # no background, an endless loop
    for read, duration in zip(images, _list_durations(len(images), fps, 1000), strict=True):
        file = io.BytesIO()
        Image.fromarray(read()).save(file, "WEBP", quality=quality, alpha_quality=_WEBP_ALPHA_QUALITY, method=3)
        still = file.getvalue()[12:]
        still = still[len(chunks[0]) :] if still.startswith(b"VP8X") else still  # an opaque image has no such header
        timing = duration.to_bytes(3, "little") + bytes([_WEBP_NO_BLENDING])
        chunks.append(_to_chunk(b"ANMF", bytes(6) + size + timing + still))
    return sign_webp(_to_chunk(b"RIFF", b"".join([b"WEBP", *chunks])))


def _to_chunk(name: bytes, content: bytes) -> bytes:
    return struct.pack("<4sI", name, len(content)) + content + bytes(len(content) % 2)


def _encode_gif(images: _Images, fps: Fraction, colors: int) -> bytes:
    """Use one palette for all images, so that colors do not flicker, and no dithering, which compresses badly."""
    pixels = np.concatenate([image[image[..., 3] > 127][::3, :3] for image in (read() for read in _sample(images))])
    strip = Image.fromarray(pixels[None]) if len(pixels) else Image.new("RGB", (1, 1))
    palette = strip.quantize(colors, Image.Quantize.MAXCOVERAGE, kmeans=len(pixels) // 50)
    entries = palette.getpalette() or []
    transparent, frames = len(entries) // 3, []
    for read in images:
        image = read()
        smooth = cv2.bilateralFilter(cv2.cvtColor(image, cv2.COLOR_RGBA2RGB), 5, 24, 2)  # noise costs most bytes
        frame = Image.fromarray(smooth).quantize(palette=palette, dither=Image.Dither.NONE)
        frame.putpalette([*entries, 0, 0, 0])
        frame.paste(transparent, mask=Image.fromarray(image[..., 3] < 128))
        frames.append(frame)
    file, durations = io.BytesIO(), [10 * ticks for ticks in _list_durations(len(images), fps, 100)]
    options = {"duration": durations, "loop": 0, "disposal": 2, "transparency": transparent, "optimize": False}
    frames[0].save(file, "GIF", save_all=True, append_images=frames[1:], **options)
    return sign_gif(file.getvalue())


def _list_settings(*levels_by_fps: tuple[int, Sequence[int]]) -> list[_Setting]:
    return [_Setting(fps, level) for fps, levels in levels_by_fps for level in levels]


_CODECS = {
    "cutout": _Codec(
        ".webm",
        _encode_vp9,
        _estimate_vp9,
        1,
        lambda crf: math.exp(-0.057 * crf),
        _list_settings((_MAX_FPS, range(6, 58, 3)), (15, (54, 60))),
    ),
    "cutout-webp": _Codec(
        ".webp",
        _encode_webp,
        partial(_estimate_from_samples, _encode_webp),
        2,
        lambda quality: math.exp((0.04 if quality > 75 else 0.011) * (quality - 75)),  # libwebp's scale bends at 75
        _list_settings((_MAX_FPS, (90, 85, 80, 75, 60, 50)), (15, (80, 75, 60, 50, 40, 30)), (10, (40, 30, 20))),
    ),
    "cutout-gif": _Codec(
        ".gif",
        _encode_gif,
        partial(_estimate_from_samples, _encode_gif),
        2,
        lambda colors: math.pow(colors, 0.3),
        _list_settings((_MAX_FPS, (255, 127, 95)), (15, (191, 127, 95, 63, 47)), (10, (63, 47, 31))),
    ),
}
"""Codecs by the name of the output format."""
