"""Conversion of images with an ICC profile to sRGB, by Little CMS (Pillow)."""

import io
import re
import warnings
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from PIL import Image, ImageCms, ImageOps

from isomer.media.detection import detect_image
from isomer.media.images.profiles16 import convert_to_srgb

_SIGNS = (b"acsp", b"iCCP")  # the signature of a profile, and the chunk of a PNG in which it is compressed
_HEIF_PROFILE = re.compile(rb"colr(?:prof|rICC)(.{4})", re.DOTALL)  # the profile starts with its size
_SAME_LEVELS = 2  # levels by which variants of the profile of sRGB differ


def to_srgb(image: NDArray[np.uint8], data: bytes, path: str | Path) -> NDArray[np.uint8]:
    """Return an RGB image [H, W, 3] that was decoded from `data` in sRGB; the same array if it is in sRGB already."""
    profile = _read_profile(data)
    try:
        transform = _create_transform(profile) if profile else None
        if transform is None:
            return image
        if transform.input_mode == "RGB":
            return np.array(transform.apply(Image.fromarray(image)))
        with Image.open(io.BytesIO(data)) as stored:  # OpenCV has made RGB of the inks without the profile
            return np.array(transform.apply(ImageOps.exif_transpose(stored))) if stored.mode == "CMYK" else image
    except OSError, ValueError, ImageCms.PyCMSError:
        warnings.warn(f"{Path(path).parent}: a color profile is damaged; such images are read as sRGB", stacklevel=2)
        return image


def to_srgb16(image: NDArray[np.uint16], data: bytes) -> NDArray[np.uint16] | None:
    """Return a 16-bit RGB image [H, W, 3] that was decoded from `data` in sRGB; None if it was made of CMYK."""
    profile = _read_profile(data)
    with suppress(OSError, ImageCms.PyCMSError):  # `to_srgb` warns of a damaged profile
        if profile and (transform := _create_transform(profile)):
            return convert_to_srgb(image, profile, transform) if transform.input_mode == "RGB" else None
    return image


def _read_profile(data: bytes) -> bytes | None:
    if not any(sign in data for sign in _SIGNS):
        return None
    if detect_image(data[:64]) == "heif":
        match = _HEIF_PROFILE.search(data)
        return data[match.start(1) :][: int.from_bytes(match[1], "big")] if match else None
    try:
        with Image.open(io.BytesIO(data), formats=("JPEG", "PNG", "TIFF", "WEBP")) as stored:
            profile = stored.info.get("icc_profile")
    except OSError, ValueError, Image.DecompressionBombError:
        return None
    return profile if isinstance(profile, bytes) else None


@lru_cache(maxsize=4)
def _create_transform(profile: bytes) -> ImageCms.ImageCmsTransform | None:
    """Return the transform to sRGB; None for gray and for profiles that change no color."""
    mode = {b"RGB ": "RGB", b"CMYK": "CMYK"}.get(profile[16:20])
    if mode is None:
        return None
    transform = ImageCms.buildTransform(io.BytesIO(profile), ImageCms.createProfile("sRGB"), mode, "RGB")
    if mode == "CMYK":
        return transform
    colors = np.ascontiguousarray(np.mgrid[:256:51, :256:51, :256:51].reshape(3, 6, -1).T, np.uint8)
    change = np.abs(np.asarray(transform.apply(Image.fromarray(colors)), int) - colors).max()
    return transform if change > _SAME_LEVELS else None
