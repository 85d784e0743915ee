"""Conversion of decoded frames to RGB: 8-bit BT.709 with HDR toned down, or 16 bits in their own color space."""

from functools import cache
from typing import Any, NamedTuple

import cv2
import numpy as np
from av import VideoFrame
from av.video.reformatter import Interpolation, VideoReformatter
from numpy.typing import NDArray

# Numbers of ITU-T H.273, which FFmpeg uses too
_BT709, _BT601, _BT2020, _P3 = 1, 6, 9, 12
_KNOWN_MATRICES = frozenset({_BT709, 4, 5, _BT601, 7, _BT2020})  # FFmpeg can convert these
_BT2020_CONSTANT_LUMINANCE = 10
_UNSPECIFIED = 2
_PRIMARIES, _TRANSFERS = frozenset({_BT709, *range(4, 13)}), frozenset({_BT709, *range(4, 19)})  # encoders accept these
_SRGB, _PQ, _HLG = 13, 16, 18

_HD_LINES = 720

_WHITE = 100.0  # luminance of HDR, in nits, that SDR shows as white
_PEAK = 1000.0 / _WHITE  # light that becomes the brightest white, relative to `_WHITE`
_KNEE = 0.85  # light up to which nothing changes, relative to `_WHITE`
_ROWS = 16  # number of rows that fit into the processor's cache

_CHROMATICITIES = {
    _BT709: ((0.640, 0.330), (0.300, 0.600), (0.150, 0.060)),
    _BT2020: ((0.708, 0.292), (0.170, 0.797), (0.131, 0.046)),
    _P3: ((0.680, 0.320), (0.265, 0.690), (0.150, 0.060)),
}
"""Chromaticities of red, green and blue (H.273, table 2). Other primaries are close to those of BT.709."""
_D65 = (0.3127, 0.3290)


class ColorSpace(NamedTuple):
    """Color space of a video: numbers of ITU-T H.273."""

    primaries: int = _BT709  # colors of red, green and blue
    transfer: int = _BT709  # function from stored values to light
    matrix: int = _BT709  # conversion from R'G'B' to the stored channels


SRGB = ColorSpace(transfer=_SRGB)
"""Color space of images, unlike that of videos."""


class Image16(NamedTuple):
    """A frame with 16 bits per channel."""

    image: NDArray[np.uint16]  # RGB [H, W, 3] from 0 to 65535, upright
    tags: ColorSpace  # color space of the image


def get_color_space(picture: VideoFrame) -> ColorSpace:
    """Return the color space of a decoded frame; missing values are those that players assume."""
    is_hdr = picture.color_trc in _HDR_LIGHT
    primaries, transfer = picture.color_primaries, picture.color_trc
    return ColorSpace(
        primaries if primaries in _PRIMARIES else _BT2020 if is_hdr else _BT709,
        transfer if transfer in _TRANSFERS else _BT709,
        _matrix(picture, is_hdr),
    )


def has_16_bits(picture: VideoFrame) -> bool:
    """Whether a decoded frame has more colors than 8 bits of BT.709 can store."""
    tags = get_color_space(picture)
    bits = max(component.bits for component in picture.format.components)
    return bits > 8 or _is_wide(tags)


class RGBConverter:
    """Converts the decoded frames of a video to RGB or, with `alpha`, RGBA of one size, uint8 [height, width, ...]."""

    def __init__(self, width: int, height: int, *, alpha: bool = False) -> None:
        self._size = (width, height)
        self._formats = ("rgba", "rgba64le") if alpha else ("rgb24", "rgb48le")
        self._reformatter = VideoReformatter()

    def __call__(self, picture: VideoFrame) -> NDArray[np.uint8]:
        """Return a frame as SDR of BT.709. This changes the color space that the frame states."""
        tags = get_color_space(picture)
        picture.colorspace = tags.matrix
        # Otherwise PyAV also converts primaries and transfer, which fails for rare ones.
        picture.color_trc = picture.color_primaries = _UNSPECIFIED
        if not _is_wide(tags):
            return np.asarray(self._reformat(picture, self._formats[0], Interpolation.BILINEAR), np.uint8)
        # With linear interpolation, this conversion overflows in FFmpeg 8.0.
        code = self._reformat(picture, self._formats[1], Interpolation.BICUBIC)
        alpha = np.asarray(code[..., 3:] >> 8, np.uint8)
        return np.concatenate((to_sdr(code[..., :3], tags), alpha), axis=2)

    def to_image16(self, picture: VideoFrame) -> NDArray[np.uint16]:
        """Return a frame in its own color space, uint16 RGB [height, width, 3]; convert it to SDR first."""
        return np.asarray(self._reformat(picture, "rgb48le", Interpolation.BICUBIC), np.uint16)

    def _reformat(self, picture: VideoFrame, pixel_format: str, interpolation: Interpolation) -> NDArray[Any]:
        rgb = self._reformatter.reformat(picture, *self._size, pixel_format, interpolation=interpolation, threads=1)
        return np.asarray(rgb.to_ndarray())


def is_high_range(tags: ColorSpace) -> bool:
    """Whether a color space is one of HDR, with light above the white of SDR."""
    return tags.transfer in _HDR_LIGHT


def _is_wide(tags: ColorSpace) -> bool:
    """Whether a color space has more light or colors than BT.709."""
    return is_high_range(tags) or _to_bt709(tags.primaries) is not None


def _matrix(picture: VideoFrame, is_hdr: bool) -> int:
    """Return the matrix that a frame states or, if FFmpeg cannot convert it, the one that players assume."""
    if picture.colorspace in _KNOWN_MATRICES:
        return picture.colorspace
    if is_hdr or picture.colorspace == _BT2020_CONSTANT_LUMINANCE:
        return _BT2020
    return _BT709 if picture.height >= _HD_LINES else _BT601


def to_sdr(code: NDArray[np.uint16], tags: ColorSpace) -> NDArray[np.uint8]:
    """Convert wide colors and HDR to SDR.

    Light up to `_KNEE` does not change, brighter light is compressed below white. The curve is that of Möbius, as in
    FFmpeg's `tonemap`. It is applied to the brightest channel and scales the others alike, which keeps the hue. SDR
    screens show light as the power 2.4 of the stored value (BT.1886).
    """
    curve, matrix = light_curve(tags.transfer), _to_bt709(tags.primaries)
    image = np.empty(code.shape, np.uint8)
    for top in range(0, len(code), _ROWS):
        linear = _linear(code[top : top + _ROWS], curve, matrix)
        if is_high_range(tags):
            red, green, blue = cv2.split(linear)
            linear *= _gain(np.asarray(cv2.max(cv2.max(red, green), blue), np.float32))[..., None]
        roots = np.sqrt(np.clip(linear, 0, 1))
        image[top : top + _ROWS] = _CODE_OF_ROOT.take((roots * 65535).astype(np.uint16))
    return image


def from_sdr(image: NDArray[np.uint8], tags: ColorSpace) -> NDArray[np.uint16]:
    """Convert an RGB image of BT.709, uint8 [H, W, 3], to another color space."""
    if not _is_wide(tags):
        return np.asarray(image * np.uint16(257), np.uint16)
    light = light_curve(_BT709)[::257].take(image)
    if (matrix := _to_bt709(tags.primaries)) is not None:
        light = np.clip(cv2.transform(light, np.linalg.inv(matrix)), 0, 1)
    roots = (np.sqrt(light) * 65535).astype(np.uint16)
    return np.asarray(_code_of_root(tags.transfer).take(roots), np.uint16)


def linear_light(code: NDArray[np.unsignedinteger[Any]], tags: ColorSpace) -> NDArray[np.float32]:
    """Convert an RGB image, uint8 or uint16 [H, W, 3], to linear light of BT.709, in which 1 is the white of SDR."""
    curve = _SRGB_LIGHT if tags.transfer == _SRGB else light_curve(tags.transfer)
    return _linear(code, curve[::257] if code.dtype == np.uint8 else curve, _to_bt709(tags.primaries))


def encode_srgb(light: NDArray[np.float32]) -> NDArray[np.float32]:
    """Return the sRGB codes of linear light, both in [0, 1]."""
    return np.where(light <= 0.0031308, 12.92 * light, 1.055 * light ** np.float32(1 / 2.4) - 0.055).astype(np.float32)


def _linear(
    code: NDArray[np.unsignedinteger[Any]], curve: NDArray[np.float32], matrix: NDArray[np.float32] | None
) -> NDArray[np.float32]:
    light = curve.take(code)
    return light if matrix is None else np.asarray(cv2.transform(light, matrix), np.float32)


@cache
def _to_bt709(primaries: int) -> NDArray[np.float32] | None:
    """Return the matrix from linear RGB to that of BT.709; None if the primaries are close enough."""
    if primaries == _BT709 or primaries not in _CHROMATICITIES:
        return None
    return np.asarray(np.linalg.solve(_to_xyz(_BT709), _to_xyz(primaries)), np.float32)


def _to_xyz(primaries: int) -> NDArray[np.float64]:
    """Return the matrix from linear RGB to CIE XYZ (SMPTE RP 177)."""
    x, y = np.array(_CHROMATICITIES[primaries]).T
    columns = np.stack((x, y, 1 - x - y)) / y
    white = np.array([_D65[0], _D65[1], 1 - sum(_D65)]) / _D65[1]
    return np.asarray(columns * np.linalg.solve(columns, white))


def _gain(light: NDArray[np.float32]) -> NDArray[np.float32]:
    """Return the factor that tones down light."""
    a = -(_KNEE**2) * (_PEAK - 1) / (_KNEE**2 - 2 * _KNEE + _PEAK)
    b = (_KNEE**2 - 2 * _KNEE * _PEAK + _PEAK) / (_PEAK - 1)
    scale = (b**2 + 2 * b * _KNEE + _KNEE**2) / (b - a)
    bright = np.maximum(light, _KNEE)
    return np.asarray(scale * (bright + a) / ((bright + b) * bright), np.float32)


def _pq_light(code: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the light of stored values in [0, 1], in nits (SMPTE ST 2084, BT.2100 table 4)."""
    m1, m2, c1, c2, c3 = 2610 / 16384, 2523 / 32, 3424 / 4096, 2413 / 128, 2392 / 128
    root = code ** (1 / m2)
    return np.asarray(10_000 * (np.maximum(root - c1, 0) / (c2 - c3 * root)) ** (1 / m1))


def _hlg_light(code: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the light of stored values in [0, 1] on a screen of 1000 nits (BT.2100 table 5).

    The gamma of 1.2 is applied to each channel. Applied to the luminance alone, as in BT.2100, colors would be paler
    than those of the same camera in SDR.
    """
    a, b, c = 0.17883277, 0.28466892, 0.55991073
    scene = np.where(code <= 0.5, code**2 / 3, (np.exp((code - c) / a) + b) / 12)
    return np.asarray(1000 * scene**1.2)


_CODES = np.linspace(0, 1, 65536)
_CODE_OF_ROOT = np.rint(255 * _CODES ** (2 / 2.4)).astype(np.uint8)
_SRGB_LIGHT = np.where(_CODES <= 0.04045, _CODES / 12.92, ((_CODES + 0.055) / 1.055) ** 2.4).astype(np.float32)
_HDR_LIGHT = {_PQ: _pq_light, _HLG: _hlg_light}


@cache
def light_curve(transfer: int) -> NDArray[np.float32]:
    """Return the light of each 16-bit value, in which 1 is the white of SDR."""
    light = _HDR_LIGHT[transfer](_CODES) / _WHITE if transfer in _HDR_LIGHT else _CODES**2.4
    return np.asarray(light, np.float32)


@cache
def _code_of_root(transfer: int) -> NDArray[np.uint16]:
    """Return the 16-bit value for the square root of light, in 65536 steps from black to the white of SDR."""
    return np.rint(np.interp(_CODES**2, light_curve(transfer), 65535 * _CODES)).astype(np.uint16)
