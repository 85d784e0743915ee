"""Conversion of 16-bit images with an ICC profile to sRGB. Pillow's Little CMS takes only 8 bits."""

import struct
from functools import lru_cache
from itertools import product

import cv2
import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageCms

from isomer.media.images.color import encode_srgb

_MAX_CODE = 65535
_CODES = np.linspace(0, 1, _MAX_CODE + 1)
_CHANNELS = b"r", b"g", b"b"
_GRID_STEP = 5  # levels of 8 bits between the colors that Little CMS converts; it divides 255
_MAX_BLACK = 0.184  # highest light that counts as a profile's black: L* = 50
_ROWS = 64  # number of rows that are converted at once, which limits memory


def convert_to_srgb(
    image: NDArray[np.uint16], profile: bytes, transform: ImageCms.ImageCmsTransform
) -> NDArray[np.uint16]:
    """Return an RGB image [H, W, 3] in sRGB, given its valid profile and the transform that does that with 8 bits."""
    shaper = _read_curves_and_matrix(profile)
    converted = np.empty_like(image)
    for top in range(0, len(image), _ROWS):
        rows = image[top : top + _ROWS]
        codes = _apply_curves_and_matrix(rows, *shaper) if shaper else _interpolate(rows, _sample_colors(transform))
        converted[top : top + _ROWS] = np.rint(codes * _MAX_CODE)
    return converted


def _apply_curves_and_matrix(
    image: NDArray[np.uint16], curves: NDArray[np.float32], matrix: NDArray[np.float64]
) -> NDArray[np.float32]:
    light = np.dstack([curve.take(image[..., channel]) for channel, curve in enumerate(curves)])
    return encode_srgb(np.asarray(np.clip(cv2.transform(light, matrix), 0, 1), np.float32))


@lru_cache(maxsize=4)
def _read_curves_and_matrix(profile: bytes) -> tuple[NDArray[np.float32], NDArray[np.float64]] | None:
    """Return the light of each code [3, 65536] and the matrix to the light of sRGB; None if the profile has tables."""
    tags = _read_tags(profile)
    if b"A2B0" in tags or b"D2B0" in tags:  # which take precedence
        return None
    srgb = _read_tags(ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes())
    curves = np.array([_read_curve(tags[channel + b"TRC"]) for channel in _CHANNELS], np.float32)
    black = min(float(curves[:, 0].mean()), _MAX_BLACK)  # it becomes that of sRGB, as in Little CMS
    return (curves - black) / np.float32(1 - black), np.linalg.solve(_read_primaries(srgb), _read_primaries(tags))


def _read_tags(profile: bytes) -> dict[bytes, memoryview]:
    """Return the content of a profile from the start of each tag on; see ICC.1:2022, section 7.3."""
    count = int.from_bytes(profile[128:132])
    table = struct.iter_unpack(">4sII", profile[132 : 132 + 12 * count])
    return {name: memoryview(profile)[start:] for name, start, _ in table}


def _read_numbers(tag: memoryview, start: int, count: int) -> NDArray[np.float64]:
    return np.frombuffer(tag, ">i4", count, start).astype(np.float64) / 2**16


def _read_primaries(tags: dict[bytes, memoryview]) -> NDArray[np.float64]:
    """Return the matrix from linear RGB to XYZ."""
    return np.column_stack([_read_numbers(tags[channel + b"XYZ"], 8, 3) for channel in _CHANNELS])


def _read_curve(tag: memoryview) -> NDArray[np.float64]:
    """Return the light of each code; see ICC.1:2022, sections 10.6 and 10.18, whose letters the parameters have."""
    if bytes(tag[:4]) == b"curv":
        points = np.frombuffer(tag, ">u2", int.from_bytes(tag[8:12]), 12)
        if len(points) > 1:
            return np.asarray(np.interp(_CODES, np.linspace(0, 1, len(points)), points / _MAX_CODE))
        gamma = points[0] / 256 if len(points) else 1
        return np.asarray(_CODES**gamma)
    kind = int.from_bytes(tag[8:10])
    stated = _read_numbers(tag, 12, (1, 3, 4, 5, 7)[kind])
    gamma, a, b, c, d, e, f = stated.tolist() + [1, 1, 0, 0, 0, 0, 0][len(stated) :]
    power = np.maximum(a * _CODES + b, 0) ** gamma
    return np.asarray(power + c if kind < 3 else np.where(d <= _CODES, power + e, c * _CODES + f))


@lru_cache(maxsize=4)
def _sample_colors(transform: ImageCms.ImageCmsTransform) -> NDArray[np.float32]:
    """Return the codes of sRGB in [0, 1] on a grid of colors, [red, green, blue, 3]."""
    grid = np.moveaxis(np.mgrid[:256:_GRID_STEP, :256:_GRID_STEP, :256:_GRID_STEP], 0, -1).astype(np.uint8)
    converted = transform.apply(Image.fromarray(grid.reshape(len(grid), -1, 3)))
    return np.asarray(converted, np.float32).reshape(grid.shape) / np.float32(255)


def _interpolate(image: NDArray[np.uint16], grid: NDArray[np.float32]) -> NDArray[np.float32]:
    """Return the mean of the eight colors of the grid around each pixel, weighted by how near they are."""
    position = image * np.float32((len(grid) - 1) / _MAX_CODE)
    lower = np.minimum(position.astype(np.intp), len(grid) - 2)
    codes = np.zeros(image.shape, np.float32)
    for corner in product((0, 1), repeat=3):
        node = np.asarray(lower + corner, np.intp)
        weight = np.prod(1 - np.abs(position - node), axis=2, keepdims=True)
        codes += weight * grid[node[..., 0], node[..., 1], node[..., 2]]
    return np.clip(codes, 0, 1)
