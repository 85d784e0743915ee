"""Image files: RGB, gray and RGBA through OpenCV, and palette PNGs whose values are object IDs.

All functions raise `InputError` if a file cannot be read or written, is no such image, or has more than `max_pixels`.
"""

import re
import struct
import warnings
from io import BytesIO
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.detection import ANIMATIONS, HEAD_BYTES, detect_image, may_be_targa
from isomer.media.images import png, tiff
from isomer.media.images.color import SRGB, ColorSpace, Image16
from isomer.media.images.ffmpeg import FFMPEG_FORMATS, decode_highlights, decode_with_ffmpeg, has_alpha_image
from isomer.media.images.profiles import to_srgb, to_srgb16
from isomer.options import VideoOptions
from isomer.system.replacing import allow_overwriting, save_file

WRITABLE_SUFFIXES = frozenset({".bmp", ".jpeg", ".jpg", ".png", ".webp"})
"""Suffixes of the formats that `write_image` writes."""
IMAGE_SUFFIXES = WRITABLE_SUFFIXES | {
    *(".avif", ".dpx", ".exr", ".heic", ".heif", ".j2c", ".j2k", ".jfif", ".jp2"),
    *(".jpe", ".jpf", ".jpx", ".pbm", ".pgm", ".pnm", ".ppm", ".tga", ".tif", ".tiff"),
}
"""Usual suffixes of images that can be read; the content of a file decides."""

MAX_PIXELS = VideoOptions.max_pixels
"""Default maximum number of pixels of an image or a frame: 8192 x 8192, 200 MB as RGB."""

_SLOW_FORMATS = FFMPEG_FORMATS | {"tiff"}
_PNG_ALPHA = 4  # bit of the color type
_ORIENTATION = 0x0112  # tag of EXIF

_BITS = np.arange(22)[:, None] >> np.arange(3)  # bits of each index, shifted for red, green and blue
DAVIS_PALETTE = np.repeat(np.arange(256, dtype=np.uint8)[:, None], 3, axis=1)
DAVIS_PALETTE[:22] = np.array((0, 64, 128, 191))[2 * (_BITS & 1) + (_BITS >> 3 & 1)]
"""Palette of the DAVIS annotations, uint8 RGB [256, 3]: black, 21 distinct colors, then gray levels."""


def read_bytes(path: str | Path, max_size: int = -1) -> bytes:
    """Read a file, or its first `max_size` bytes."""
    try:
        with Path(path).open("rb") as file:
            return file.read(max_size)
    except OSError as error:
        raise InputError(f"{path}: cannot be read ({error.strerror}); check the path") from error


def read_image(path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
    """Read an image as contiguous uint8 sRGB [H, W, 3], turned upright by its EXIF orientation."""
    data = read_bytes(path)
    straight = _decode_transparent_tiff(data, path, max_pixels)
    mode = cv2.IMREAD_COLOR
    image = _decode(data, mode, path, max_pixels) if straight is None else _reduce(straight, mode)
    return to_srgb(swap_red_and_blue(np.asarray(image, np.uint8)), data, path)


def read_alpha(path: str | Path, shape: tuple[int, ...], max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8] | None:
    """Read the alpha of an image whose upright shape is known, uint8 [H, W]; None if it is opaque."""
    head = read_bytes(path, HEAD_BYTES)
    if header := png.read_header(head):
        if not header.color_type & _PNG_ALPHA and b"tRNS" not in head and b"IDAT" in head:
            return None
    elif not _may_have_alpha(head):
        return None
    data = read_bytes(path)
    stored = decode_unchanged(data, path, max_pixels)
    if header and header.color_type == png.GRAY:
        stored = _add_transparent_level(stored, data)
    elif stored.shape[2:] != (4,) and (codec := _find_alpha_codec(data)):
        stored = stored if (with_alpha := decode_with_ffmpeg(data, codec, max_pixels)) is None else with_alpha
    stored = turn_upright(stored, data)
    if stored.shape != (*shape[:2], 4) or stored.dtype.kind != "u":
        return None
    alpha = np.ceil(stored[..., 3] / (np.iinfo(stored.dtype).max // 255)).astype(np.uint8)  # 0 only if it is hidden
    return alpha if alpha.min() < 255 else None


def read_highlights(path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.float32]:
    """Read the linear light above 1 of an EXR image, which `read_image16` clips: RGB [H, W, 3]."""
    return decode_highlights(read_bytes(path), max_pixels)


def is_still_image(path: Path) -> bool:
    """Tell whether a file is an image that is not animated; one with the name of an image is, even if it is damaged."""
    kind = detect_image(read_bytes(path, HEAD_BYTES))
    return kind not in ANIMATIONS and (kind is not None or path.suffix.lower() in IMAGE_SUFFIXES)


def has_16_bits(path: str | Path) -> bool:
    """Whether an image may have more than 8 bits per channel."""
    head = read_bytes(path, HEAD_BYTES)
    if detect_image(head) in ("dpx", "exr", "jpeg2000", "tiff"):
        return True
    header = png.read_header(head)
    return header is not None and header.depth == 16


def read_image16(path: str | Path, max_pixels: int = MAX_PIXELS) -> Image16:
    """Read an image as sRGB with 16 bits per channel, turned upright by its EXIF orientation."""
    data = read_bytes(path)
    straight = _decode_transparent_tiff(data, path, max_pixels)
    stored = decode_unchanged(data, path, max_pixels) if straight is None else straight
    stored = turn_upright(stored, data)
    stored = stored if stored.dtype == np.uint16 else stored.astype(np.uint16) * np.uint16(257)
    rgb = np.broadcast_to(np.atleast_3d(stored)[..., 2::-1], (*stored.shape[:2], 3))
    image = to_srgb16(np.ascontiguousarray(rgb, np.uint16), data)
    if image is None:
        warnings.warn(f"{Path(path).parent}: CMYK images become sRGB with 8 bits", stacklevel=2)
        image = read_image(path, max_pixels) * np.uint16(257)
    return Image16(image, SRGB)


def read_gray(path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
    """Read an image, such as a mask or a probability map, as uint8 gray [H, W]; colors become luma."""
    return decode_gray(read_bytes(path), path, max_pixels)


def decode_gray(data: bytes, path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
    """Decode an image that was read from `path` to uint8 gray [H, W]; colors become luma."""
    return np.asarray(_decode(data, cv2.IMREAD_GRAYSCALE, path, max_pixels), np.uint8)


def decode_unchanged(data: bytes, path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[Any]:
    """Decode an image to uint8 or uint16, gray [H, W] or [H, W, channels] with blue first, not rotated."""
    return _decode(data, cv2.IMREAD_UNCHANGED, path, max_pixels)


def turn_upright(image: NDArray[Any], data: bytes) -> NDArray[Any]:
    """Turn the values of a PNG, JPEG or WebP, [H, W] or [H, W, channels], by the EXIF orientation in its data."""
    orientation = _read_orientation(data)
    if orientation not in range(2, 9):
        return image
    image = image.swapaxes(0, 1) if orientation > 4 else image
    rows, columns = (-1 if orientation in mirrored else 1 for mirrored in ((3, 4, 7, 8), (2, 3, 6, 7)))
    return np.ascontiguousarray(image[::rows, ::columns])


def swap_red_and_blue(image: NDArray[Any]) -> NDArray[Any]:
    """Return RGB or RGBA in OpenCV's order, or the other way; NumPy takes over ten times as long for this."""
    conversion = cv2.COLOR_RGB2BGR if image.shape[2] == 3 else cv2.COLOR_RGBA2BGRA
    return np.asarray(cv2.cvtColor(image, conversion), image.dtype)


def encode_image(image: NDArray[np.unsignedinteger[Any]], suffix: str = ".png") -> bytes:
    """Encode an image, gray [H, W], RGB [H, W, 3] or RGBA [H, W, 4], in the format of a suffix.

    Images are uint8; PNG can also store uint16.
    """
    _, data = cv2.imencode(suffix, swap_red_and_blue(image) if image.ndim == 3 else image)
    return data.tobytes()


def encode_image16(image: NDArray[np.unsignedinteger[Any]], tags: ColorSpace) -> bytes:
    """Encode an image, RGB [H, W, 3] or RGBA [H, W, 4], as a 16-bit PNG that states its color space."""
    image16 = image if image.dtype == np.uint16 else image * np.uint16(257)
    return png.add_color_space(encode_image(image16), tags.primaries, tags.transfer)


def write_image(path: str | Path, image: NDArray[np.uint8], *, overwrite: bool = False) -> None:
    """Write a uint8 image, gray [H, W], RGB [H, W, 3] or RGBA [H, W, 4], in the format of the suffix.

    Without `overwrite`, it replaces only a file that Isomer has written and that is unchanged.
    """
    check_image_suffix(path)
    with allow_overwriting(overwrite):
        save_file(Path(path), encode_image(image, Path(path).suffix))


def check_image_suffix(path: str | Path) -> None:
    """Raise InputError if the suffix of a path is not that of an image format."""
    if Path(path).suffix.lower() not in WRITABLE_SUFFIXES:
        raise InputError(f"{path}: not an image format; use one of {', '.join(sorted(WRITABLE_SUFFIXES))}")


def decode_palette(data: bytes, path: str | Path, max_pixels: int = MAX_PIXELS) -> NDArray[np.uint8]:
    """Decode a palette PNG that was read from `path` to its indices, uint8 [H, W]."""
    _check_stated_size(data, path, max_pixels)
    try:
        file = png.parse(data)
    except ValueError:
        raise InputError(f"{path}: is no complete PNG; give a palette PNG") from None
    if file.header.color_type != png.PALETTE:
        raise InputError(f"{path}: a PNG without a palette; give a palette PNG or read it as gray")
    indices = png.decode_samples(file)
    if indices is None:
        # Read as gray, whose levels of 1, 2 or 4 bits libpng stretches to 0..255.
        levels = _decode(png.replace_palette(file, png.GRAY), cv2.IMREAD_UNCHANGED, path, max_pixels)
        indices = np.asarray(levels // (255 // (2**file.header.depth - 1)), np.uint8)
    return indices


def encode_palette(indices: NDArray[np.uint8], palette: NDArray[np.uint8] = DAVIS_PALETTE) -> bytes:
    """Encode uint8 indices [H, W] as a palette PNG of 8 bits with `palette`, uint8 RGB [256, 3]."""
    return png.replace_palette(png.parse(encode_image(indices)), png.PALETTE, palette.tobytes())


def image_size(
    path: str | Path, max_pixels: int = MAX_PIXELS, otherwise: tuple[int, int] | None = None
) -> tuple[int, int]:
    """Return the size (width, height) of an image, upright; `otherwise` if only slow decoding tells it.

    A header states the size before the EXIF orientation, so an image with any EXIF is decoded.
    """
    head = read_bytes(path, HEAD_BYTES)
    size = _stored_size(head)
    if otherwise and size is None and (detect_image(head) in _SLOW_FORMATS or may_be_targa(head)):
        return otherwise
    if size is None or _may_be_turned(head):
        height, width = read_image(path, max_pixels).shape[:2]
        return width, height
    _check_stated_size(head, path, max_pixels)
    return size


def _decode(data: bytes, mode: int, path: str | Path, max_pixels: int) -> NDArray[Any]:
    """Decode an image by the fastest decoder that reads it, as OpenCV does in a mode."""
    _check_stated_size(data, path, max_pixels)
    levels = None if mode == cv2.IMREAD_COLOR else png.decode_gray(data)
    if levels is not None:
        return levels
    kind = detect_image(data[:64])
    try:
        # OpenCV raises an error for an empty buffer and for too many pixels, and returns None for other invalid data.
        image = cv2.imdecode(np.frombuffer(data, np.uint8), mode) if data and kind not in FFMPEG_FORMATS else None
    except cv2.error as error:
        raise InputError(f"{path}: an image of more pixels than OpenCV takes; make it smaller") from error
    if image is not None:
        return image
    if kind in FFMPEG_FORMATS or (kind is None and may_be_targa(data)):
        image = decode_with_ffmpeg(data, kind or "targa", max_pixels)
    if image is None:
        raise InputError(f"{path}: not an image that can be read; replace or remove it")
    return image if mode == cv2.IMREAD_UNCHANGED else _reduce(image, mode)


def _decode_transparent_tiff(data: bytes, path: str | Path, max_pixels: int) -> NDArray[Any] | None:
    """Return a TIFF with alpha as BGRA, not premultiplied; None for any other image."""
    is_premultiplied = tiff.has_premultiplied_alpha(data)
    stored = None if is_premultiplied is None else decode_unchanged(data, path, max_pixels)
    if stored is None or stored.shape[2:] != (4,) or stored.dtype not in (np.uint8, np.uint16):
        return None
    if is_premultiplied or stored.dtype == np.uint8:  # libtiff multiplies all colors of 8 bits by alpha
        colors = np.ascontiguousarray(stored[..., :3])
        stored[..., :3] = cv2.divide(colors, np.dstack([stored[..., 3]] * 3), scale=np.iinfo(stored.dtype).max)
    return stored


def _reduce(image: NDArray[Any], mode: int) -> NDArray[np.uint8]:
    """Return an image, BGR or BGRA, as OpenCV decodes it in a mode: uint8 gray or BGR."""
    levels = image if image.dtype == np.uint8 else np.asarray(image >> 8, np.uint8)
    bgr = np.ascontiguousarray(levels[..., :3])
    return np.asarray(cv2.cvtColor(bgr, cv2.COLOR_BGR2GRAY) if mode == cv2.IMREAD_GRAYSCALE else bgr, np.uint8)


def _check_stated_size(data: bytes, path: str | Path, max_pixels: int) -> None:
    width, height = _stored_size(data[:HEAD_BYTES]) or (0, 0)
    if width * height > max_pixels:
        size = f"{width} x {height}"
        raise InputError(f"{path}: an image of {size}, which is more than {max_pixels} pixels; make it smaller")


def _stored_size(head: bytes) -> tuple[int, int] | None:
    """Return the size (width, height) that the header of an image states, or None if it is not found.

    Pillow needs the whole file of a WebP, and takes ten times as long for a JPEG.
    """
    if header := png.read_header(head):
        return header.width, header.height
    readers = (_jpeg_size, _bmp_size, _webp_size, tiff.read_size, _netpbm_size)
    return next((size for read_size in readers if (size := read_size(head))), None)


def _may_have_alpha(head: bytes) -> bool:
    """Whether an image other than a PNG may have alpha, which only decoding it again tells."""
    kind = detect_image(head)
    if kind == "dpx":
        return head[800:801] in (b"\x33", b"\x34")  # the descriptor is 51 or 52: RGBA or ABGR (SMPTE 268M)
    if kind == "bmp":
        return head[28:29] == b"\x20"  # bits per pixel
    if kind == "heif":
        return has_alpha_image(head)
    return kind in ("exr", "jpeg2000", "tiff") or head[8:12] == b"WEBP" or may_be_targa(head)


def _add_transparent_level(levels: NDArray[Any], data: bytes) -> NDArray[Any]:
    """Return the levels of a gray PNG as BGRA if it calls one of them transparent, which OpenCV ignores."""
    try:
        file = png.parse(data)
    except ValueError:  # its end is damaged
        return levels
    if levels.ndim != 2 or b"tRNS" not in file.chunks:
        return levels
    white = np.iinfo(levels.dtype).max
    transparent = int.from_bytes(file.chunks[b"tRNS"][:2], "big") * (white // (2**file.header.depth - 1))
    return np.dstack([levels] * 3 + [np.where(levels == transparent, 0, white).astype(levels.dtype)])


def _find_alpha_codec(data: bytes) -> str | None:
    """Return FFmpeg's decoder for an image with alpha that OpenCV drops: that of gray TIFFs, and of some BMPs."""
    kind = detect_image(data[:64])
    return kind if kind == "bmp" or tiff.has_premultiplied_alpha(data) is not None else None


def _may_be_turned(head: bytes) -> bool:
    """Whether an image may have an EXIF orientation, which WebP stores at the end and announces in its header."""
    is_extended_webp = head[8:16] == b"WEBPVP8X"
    return b"Exif\0" in head or b"eXIf" in head or (is_extended_webp and bool(head[20] & 0x08))


def _read_orientation(data: bytes) -> Any:
    """Return the EXIF orientation, 1 to 8 if it is valid."""
    if not _may_be_turned(data):
        return 1
    from PIL import Image

    exif = Image.Exif()
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # of damaged EXIF, which viewers ignore too
        try:
            if png.read_header(data):
                exif.load(png.parse(data).chunks.get(b"eXIf", b""))
            else:
                exif.load(Image.open(BytesIO(data), formats=("JPEG", "WEBP")).info.get("exif", b""))
            return exif.get(_ORIENTATION, 1)
        except OSError, SyntaxError, ValueError, struct.error:
            return 1


def _jpeg_size(head: bytes) -> tuple[int, int] | None:
    if not head.startswith(b"\xff\xd8"):
        return None
    position = 2
    while position + 9 <= len(head) and head[position] == 0xFF:
        marker, length = head[position + 1], int.from_bytes(head[position + 2 : position + 4], "big")
        if 0xC0 <= marker <= 0xCF and marker not in (0xC4, 0xC8, 0xCC):  # a start of frame, of any coding
            height, width = struct.unpack_from(">HH", head, position + 5)
            return width, height
        position += 2 + length
    return None


def _bmp_size(head: bytes) -> tuple[int, int] | None:
    if not head.startswith(b"BM") or len(head) < 26 or int.from_bytes(head[14:18], "little") < 40:
        return None
    width, height = struct.unpack_from("<ii", head, 18)
    return width, abs(height)  # negative if the first row is at the top


def _netpbm_size(head: bytes) -> tuple[int, int] | None:
    """PBM, PGM and PPM state the size as text, after comments."""
    match = re.match(rb"P[1-6](?:\s|#[^\n]*\n)+(\d{1,9})(?:\s|#[^\n]*\n)+(\d{1,9})\s", head)
    return (int(match[1]), int(match[2])) if match else None


def _webp_size(head: bytes) -> tuple[int, int] | None:
    """See RFC 9649, section 2."""
    if head[:4] != b"RIFF" or head[8:12] != b"WEBP" or len(head) < 30:
        return None
    if head[12:16] == b"VP8X":
        return 1 + int.from_bytes(head[24:27], "little"), 1 + int.from_bytes(head[27:30], "little")
    if head[12:16] == b"VP8L":
        bits = int.from_bytes(head[21:25], "little")
        return 1 + (bits & 0x3FFF), 1 + (bits >> 14 & 0x3FFF)
    width, height = struct.unpack_from("<HH", head, 26)
    return width & 0x3FFF, height & 0x3FFF  # the other bits are scaling factors
