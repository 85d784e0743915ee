"""Writers of small animated images, GIF and WebP.

FFmpeg encodes each frame as it comes. Pillow would hold all of them in memory, 2 MB each for a sticker.
"""

import struct
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from fractions import Fraction
from pathlib import Path

import av
from av import Packet, VideoFormat, VideoFrame, VideoStream
from av.filter import Graph

from isomer.media.frame import Frame, Pixels, Source
from isomer.media.writing.own_files import sign_gif, sign_webp
from isomer.media.writing.video import Encoding, VideoWriter
from isomer.system.files import FileTransaction

_CUTOUT_SIDE, _CUTOUT_INTERVAL = 720, 1 / 30  # in pixels and seconds: a cutout is larger and smoother than a preview
_MAX_WEBP_DURATION = 2**24 - 1  # of an image, in milliseconds
_GIF_HEADER_BYTES = 13
_GIF_CONTROL = b"\x21\xf9\x04"  # begins the block with an image's flags, its delay and its transparent index
_GIF_CLEARED, _GIF_TRANSPARENT = 2 << 2, 1  # these flags
_TRANSPARENT_INDEX = 255  # which FFmpeg's palettegen keeps free


class _AnimationWriter(VideoWriter):
    """Writes an animated image that loops."""

    _has_even_sides = False
    _longer_side = 480  # maximum in pixels
    _min_interval = 0.1  # between images, in seconds
    _next_time = 0.0  # earliest time of the next image, in seconds

    def __init__(self, path: Path, source: Source, transaction: FileTransaction) -> None:
        super().__init__(path, source, transaction, self._encoding)

    def write(self, frame: Frame, render: Callable[[], Pixels]) -> None:
        """Add a frame, unless it follows the last one too soon; see `FrameWriter.write`."""
        if frame.time >= self._next_time - 1e-6:
            self._next_time = max(self._next_time + self._min_interval, frame.time)
            super().write(frame, render)
        else:
            self._extend(frame)

    def _frame_size(self) -> tuple[int, int]:
        size = super()._frame_size()
        if getattr(self._source, "has_fixed_size", False):
            return size
        scale = min(1.0, self._longer_side / max(size))
        width, height = (max(2, round(side * scale / 2) * 2) for side in size)
        return width, height


class WebPWriter(_AnimationWriter):
    """Writes an animated WebP."""

    _encoding = Encoding(
        "libwebp",  # image by image; libwebp_anim would hold the whole animation in memory
        "bgra",
        {"quality": "60", "compression_level": "2"},
        (".webp",),
        time_base=Fraction(1, 1000),
        stores_pixel_aspect=False,
        muxer_options={"loop": "0"},
    )

    def _finish(self) -> None:
        super()._finish()
        file = Path(self._file)
        _extend_last_image(file, self._ticks(self._end))
        file.write_bytes(sign_webp(file.read_bytes()))


def _extend_last_image(path: Path, end: int) -> None:
    """Let an animated WebP end at a time in milliseconds; libwebp gives its last image the mean time of the others."""
    position, start, duration, last = 12, 0, 0, None
    with path.open("r+b") as file:
        while file.seek(position) and len(header := file.read(23)) == 23:
            kind, length = struct.unpack_from("<4sI", header)
            if kind == b"ANMF":
                start, duration, last = start + duration, int.from_bytes(header[20:], "little"), position + 20
            position += 8 + length + length % 2
        if last is not None:  # equal images become a still one
            file.seek(last)
            file.write(min(max(1, end - start), _MAX_WEBP_DURATION).to_bytes(3, "little"))


class GIFWriter(_AnimationWriter):
    """Writes an animated GIF, each image with its own palette of 256 colors."""

    _encoding = Encoding("gif", "rgb24", {}, (".gif",), time_base=Fraction(1, 100), stores_pixel_aspect=False)

    def _add_stream(self) -> VideoStream:
        stream = super()._add_stream()
        stream.cctx.pix_fmt = "pal8"
        self._graph = Graph()
        source_node = self._graph.add_buffer(
            width=self._size[0],
            height=self._size[1],
            format=VideoFormat(self._encoding.pixel_format),
            time_base=self._time_base,
        )
        split, palette = self._graph.add("split"), self._graph.add("palettegen", "stats_mode=single")
        apply_palette, sink = self._graph.add("paletteuse", "new=1:dither=bayer"), self._graph.add("buffersink")
        split.link_to(palette, 1, 0)
        palette.link_to(apply_palette, 0, 1)
        self._graph.link_nodes(source_node, split, apply_palette, sink).configure()
        return stream

    def _encode(self, video_frame: VideoFrame | None) -> None:
        self._graph.push(video_frame)
        with suppress(av.error.BlockingIOError, av.error.EOFError):
            while True:
                super()._encode(self._graph.vpull())
        if video_frame is None:
            super()._encode(None)

    def _finish(self) -> None:
        super()._finish()
        file = Path(self._file)
        file.write_bytes(sign_gif(file.read_bytes()))


class WebPCutoutWriter(WebPWriter):
    """Writes an animated cutout as WebP."""

    # With single images, FFmpeg blends each into those before, and a transparent object leaves a trail.
    _encoding = replace(WebPWriter._encoding, codec="libwebp_anim", options={"quality": "75", "compression_level": "2"})
    _longer_side, _min_interval = _CUTOUT_SIDE, _CUTOUT_INTERVAL


class GIFCutoutWriter(GIFWriter):
    """Writes an animated cutout as GIF, whose pixels are opaque or transparent."""

    # Whole images, not differences: each is cleared before the next.
    _encoding = replace(GIFWriter._encoding, pixel_format="bgra", options={"gifflags": "0"})
    _longer_side, _min_interval = _CUTOUT_SIDE, _CUTOUT_INTERVAL

    def _mux(self, packets: list[Packet[VideoStream]]) -> None:
        for packet in packets:
            packet.update(_clear_afterward(bytearray(bytes(packet))))
        super()._mux(packets)


def _clear_afterward(image: bytearray) -> bytes:
    """Mark an image of a GIF to be cleared before the next; FFmpeg leaves one without transparent pixels in place."""
    has_palette = image.startswith(b"GIF") and image[10] & 0x80  # the first comes with the file's header
    control = image.index(_GIF_CONTROL, _GIF_HEADER_BYTES + (6 << (image[10] & 7)) if has_palette else 0)
    if not image[control + 3] & _GIF_TRANSPARENT:  # without this flag, some players clear to a color
        image[control + 6] = _TRANSPARENT_INDEX
    image[control + 3] = _GIF_CLEARED | _GIF_TRANSPARENT
    return bytes(image)
