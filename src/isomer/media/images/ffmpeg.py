"""Images that OpenCV cannot decode, through FFmpeg (PyAV): EXR, DPX, JPEG 2000, TGA and HEIC."""

import io
import re
from typing import Any

import av
import numpy as np
from av import Packet, VideoCodecContext, VideoFrame
from av.container import InputContainer
from numpy.typing import NDArray

from isomer.media.images.color import RGBConverter, encode_srgb
from isomer.media.reading.demux import decoder_options, describe
from isomer.media.reading.geometry import Cropping, FrameGeometry

FFMPEG_FORMATS = frozenset({"dpx", "exr", "heif", "jpeg2000"})
"""Formats that OpenCV reads in part or not at all; all but HEIF have the names of FFmpeg's decoders."""
_TILE_GRID = re.compile(r"^  Stream group .*Tile Grid: .*?, (\d+)x(\d+).*((?:\n {4,}.*)*)", re.MULTILINE)


def decode_with_ffmpeg(data: bytes, codec: str, max_pixels: int) -> NDArray[Any] | None:
    """Return gray [H, W], BGR or BGRA, uint8 or uint16, as OpenCV does; None for damaged or large images.

    `codec` is the name of a decoder of FFmpeg, or `heif`.
    """
    try:
        if codec == "heif":
            return _decode_heif(data, max_pixels)
        return _to_array(_decode_picture(data, codec, max_pixels))
    except av.error.FFmpegError, IndexError, StopIteration, ValueError:  # also for a file without a stream or a frame
        return None


def _decode_picture(data: bytes, codec: str, max_pixels: int) -> VideoFrame:
    decoder = av.CodecContext.create(codec, "r")
    assert isinstance(decoder, VideoCodecContext)
    decoder.options = {**decoder_options(max_pixels)}
    pictures = [*decoder.decode(Packet(data)), *decoder.decode(None)]
    if not pictures or pictures[0].width * pictures[0].height > max_pixels:
        raise ValueError("no picture within the limit")
    return pictures[0]


def decode_highlights(data: bytes, max_pixels: int) -> NDArray[np.float32]:
    """Return the light above 1 of an EXR image that is known to decode, RGB [H, W, 3], not premultiplied."""
    picture = _decode_picture(data, "exr", max_pixels)
    if "f32" not in picture.format.name and "f16" not in picture.format.name:  # integers
        return np.zeros((picture.height, picture.width, 3), np.float32)
    return np.asarray(np.clip(_to_light(picture)[..., :3], 1, np.finfo(np.float16).max) - 1, np.float32)


def _to_light(picture: VideoFrame) -> NDArray[np.float32]:
    """Return a frame of planar floats as RGB or RGBA, not premultiplied. FFmpeg's conversions would clip it at 1."""
    dtype = np.dtype(np.float16 if "f16" in picture.format.name else np.float32)
    planes = [
        np.frombuffer(bytes(plane), dtype).reshape(-1, plane.line_size // dtype.itemsize) for plane in picture.planes
    ]
    planes = [plane[: picture.height, : picture.width] for plane in planes]
    order = (2, 0, 1, 3)[: len(planes)] if len(planes) > 2 else (0, 0, 0, 1)[: len(planes) + 2]  # GBRA, or gray
    light: NDArray[np.float32] = np.nan_to_num(np.dstack([planes[index] for index in order])).astype(np.float32)
    if light.shape[2] == 4:
        with np.errstate(over="ignore"):
            light[..., :3] /= np.maximum(light[..., 3:], 1e-6)
    return light


def _to_array(picture: VideoFrame) -> NDArray[Any]:
    components = picture.format.components
    has_alpha = any(component.is_alpha for component in components)
    if "f32" in picture.format.name or "f16" in picture.format.name:  # linear light, premultiplied
        codes = np.clip(_to_light(picture), 0, 1)
        codes[..., :3] = encode_srgb(codes[..., :3])
        image: NDArray[Any] = np.rint(codes * 65535).astype(np.uint16)
    else:
        depth = max(component.bits for component in components)
        formats = ("rgba", "rgb24") if depth <= 8 else ("rgba64le", "rgb48le")
        image = picture.reformat(format=formats[0 if has_alpha else 1], threads=1).to_ndarray()
    return np.ascontiguousarray(image[..., (2, 1, 0, 3)[: image.shape[2]]])


def _decode_heif(data: bytes, max_pixels: int) -> NDArray[np.uint8]:
    """Decode a HEIC or AVIF image, which is a video of one frame or, from most cameras, a grid of tiles."""
    with av.open(io.BytesIO(data), "r", format="mov", options=decoder_options(max_pixels)) as container:
        grids = list(_TILE_GRID.finditer(describe(container)))
        if not grids:
            picture = next(container.decode(container.streams.best("video") or container.streams.video[0]))
            assert isinstance(picture, VideoFrame)
            if picture.width * picture.height > max_pixels:
                raise ValueError("an image beyond the limit")
            bgr = RGBConverter(picture.width, picture.height)(picture)[..., ::-1]
            alpha = _decode_alpha(container, picture) if has_alpha_image(data) else None
            return FrameGeometry(picture, Cropping()).apply(bgr if alpha is None else np.dstack((bgr, alpha)))
        grid = next((grid for grid in grids if "(default)" in grid[0].splitlines()[0]), grids[0])
        return _join_tiles(container, grid, max_pixels)


def has_alpha_image(head: bytes) -> bool:
    """Whether an AVIF or HEIC file names an auxiliary image with alpha."""
    return b"cicp:systems:auxiliary:alpha\0" in head or b"hevc:2015:auxid:1\0" in head


def _decode_alpha(container: InputContainer, picture: VideoFrame) -> NDArray[np.uint8] | None:
    """Return the gray image that is stored behind a picture and has its size; None if there is none."""
    for stream in container.streams.video[1:]:
        if stream.cctx.format and stream.cctx.format.name.startswith("gray"):
            container.seek(0)
            gray = next(container.decode(stream))
            assert isinstance(gray, VideoFrame)
            if (gray.width, gray.height) == (picture.width, picture.height):
                return np.asarray(gray.to_ndarray(format="gray"), np.uint8)
    return None


def _join_tiles(container: InputContainer, grid: re.Match[str], max_pixels: int) -> NDArray[np.uint8]:
    width, height, description = int(grid[1]), int(grid[2]), grid[3]
    if not 0 < width * height <= max_pixels:
        raise ValueError("an image beyond the limit")
    image = np.zeros((height, width, 3), np.uint8)
    left = top = 0
    for index in re.findall(r"Stream #0:(\d+)", description):  # row by row
        container.seek(0)
        picture = next(container.decode(container.streams[int(index)]))
        assert isinstance(picture, VideoFrame)
        tile = RGBConverter(picture.width, picture.height)(picture)[..., ::-1]
        visible = image[top : top + picture.height, left : left + picture.width]
        visible[:] = tile[: visible.shape[0], : visible.shape[1]]
        left += picture.width
        if left >= width:
            left, top = 0, top + picture.height
    rotation = re.search(r"rotation of (-?[\d.]+) degrees", description)  # counterclockwise
    return np.ascontiguousarray(np.rot90(image, round(float(rotation[1]) / 90)) if rotation else image)
