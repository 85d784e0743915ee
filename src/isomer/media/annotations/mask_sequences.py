"""Masks as images, in a folder or a zip, and as videos."""

import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from pathlib import Path
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.media.annotations.color_objects import ColorObjects, is_colored
from isomer.media.annotations.mask_image import VOID, MaskImage, alpha_is_mask, decode_mask, is_lossy
from isomer.media.frame import Frame
from isomer.media.frame_names import parse_frame_names
from isomer.media.images.files import read_bytes, read_image
from isomer.media.labels import LabelMap, object_ids
from isomer.media.reading.video import VideoSource
from isomer.media.segmented_frame import SegmentedFrame

# most objects that gray values number: 1, 2, 3, ... or, with 16 bits, any values, such as 26001 in Cityscapes
_MAX_GRAY_IDS = 64
_MAX_WIDE_ID = 65_000  # largest ID with 16 bits; masks of black and white have 65,535


class VideoMasks:
    """Masks of a video: its alpha channel or, if that is constant, objects by color, or gray levels as probability."""

    names: Sequence[str] | None = None

    def __init__(self, path: Path, fps: Fraction | None, max_pixels: int) -> None:
        self._video = VideoSource(path, max_pixels, fps=fps)
        self.path = path
        self.size, self.fps, self.count = self._video.size, self._video.fps, self._video.count
        self.pixel_aspect = self._video.pixel_aspect
        self._in_alpha = self._video.has_alpha and alpha_is_mask(map(_read_alpha, self._video))
        self._colors = None if self._in_alpha else _find_colors(self._images, path, lossy=True)

    def __iter__(self) -> Iterator[SegmentedFrame]:
        for frame in self._video:
            yield SegmentedFrame.from_mask(frame.index, frame.name, frame.time, self._interpret(frame))

    def _interpret(self, frame: Frame) -> LabelMap | NDArray[np.float32]:
        """Return the label map of a frame or, if objects are not told apart, its probability map."""
        if self._colors:
            return self._colors.to_labels(frame.image)
        return _probability(_read_alpha(frame) if self._in_alpha else cv2.cvtColor(frame.image, cv2.COLOR_RGB2GRAY))

    def _images(self) -> Iterator[NDArray[np.uint8]]:
        return (frame.image for frame in self._video)


def _read_alpha(frame: Frame) -> NDArray[np.uint8]:
    return np.full(frame.size[::-1], 255, np.uint8) if frame.input_alpha is None else frame.input_alpha


class ImageMasks:
    """Masks of an image sequence; see `isomer.media.annotations.source.open_masks`."""

    def __init__(self, path: Path, images: Mapping[str, Callable[[], bytes]], fps: Fraction, max_pixels: int) -> None:
        self.path, self.fps = path, fps
        self.names = list(images)
        self.count: int | None = len(images)
        self._read_image = images  # by the name of the frame: a function that reads the file of its image
        self._max_pixels = max_pixels
        first = self._decode(self.names[0])
        self.size = (first.levels.shape[1], first.levels.shape[0])
        self._first_is_gray = first.alpha is None and first.palette is None

    def __iter__(self) -> Iterator[SegmentedFrame]:
        """Yield the masks, then warn of palettes and gray values that may have another meaning."""
        palette_ids: set[int] = set()
        not_black = 0
        for index, name in enumerate(self.names):
            image = self._decode(name)
            size = (image.levels.shape[1], image.levels.shape[0])
            if size != self.size:
                other, first = (f"{width}x{height}" for width, height in (size, self.size))
                raise InputError(f"{self.path}: {name} is {other}, the first {first}; give masks of one size")
            if image.palette is not None:
                palette_ids.update(object_ids(image.levels))
                not_black += not image.begins_with_black
            yield SegmentedFrame.from_mask(index, name, float(index / self.fps), self._interpret(image))
        if VOID in palette_ids and len(palette_ids) > 1:
            message = f"{self.path}: palette index {VOID} is read as an object; set unknown pixels to 0"
            warnings.warn(message, stacklevel=2)
        if self._first_is_gray and self._gray_ids is not None:
            listed = ", ".join(map(str, self._gray_ids[1:6])) + (", ..." if len(self._gray_ids) > 6 else "")
            warnings.warn(f"{self.path}: gray values ({listed}) are read as objects", stacklevel=2)
        if not_black:
            message = f"{self.path}: {not_black} palettes do not begin with black; index 0 is read as background"
            warnings.warn(message, stacklevel=2)

    def warn_of_clips(self) -> None:
        """Warn if the names tell several clips or objects apart, since each image is read as a frame."""
        clips = {name.clip: stem for stem, name in parse_frame_names(self.names).items()}
        if 1 < len(clips) <= len(self.names) / 2:
            examples = " and ".join(list(clips.values())[:2])
            message = f"{self.path}: each image is read as a frame, also {examples}; give the video if they are objects"
            warnings.warn(message, stacklevel=2)

    def _interpret(self, image: MaskImage) -> LabelMap | NDArray[np.float32]:
        """Return the label map of an image or, if objects are not told apart, its probability map."""
        if image.palette is not None:
            return image.levels
        if image.alpha is None:
            if self._gray_ids is None:
                return _probability(image.levels)
            return np.searchsorted(self._gray_ids, image.levels).astype(np.uint8)
        if self._colors:
            return self._colors.to_labels(_to_rgb(image))
        return _probability(image.alpha if self._in_alpha else cv2.cvtColor(image.levels, cv2.COLOR_BGR2GRAY))

    @cached_property
    def _in_alpha(self) -> bool:
        return alpha_is_mask(self._decode(name).alpha for name in self.names)

    @cached_property
    def _gray_ids(self) -> NDArray[np.int64] | None:
        """Gray values that are object IDs, after 0 for the background; None if gray is the probability."""
        values = {0}
        for name in self.names:
            levels = self._decode(name).levels
            is_wide = levels.dtype == np.uint16
            if levels.ndim > 2 or levels.max() > (_MAX_WIDE_ID if is_wide else _MAX_GRAY_IDS):
                return None
            values.update(np.unique(levels).tolist())
            if len(values) > _MAX_GRAY_IDS + 1:
                return None
        is_counted = values == set(range(len(values)))
        return np.array(sorted(values)) if len(values) > 1 and (is_wide or is_counted) else None

    @cached_property
    def _colors(self) -> ColorObjects | None:
        if self._in_alpha:
            return self._find_colors_on_transparent()
        lossy = is_lossy(self._read_image[self.names[0]]())
        return _find_colors(self._images, self.path, lossy=lossy)

    def _find_colors_on_transparent(self) -> ColorObjects | None:
        """Return the colors of objects on a transparent background; None for cutouts and for a single color."""
        first = next((image for image in self._images() if image.any()), None)
        try:
            if first is None or not is_colored(first, lossy=False):
                return None
            ColorObjects([first], lossy=False)  # a photograph fails here, before all images are read
            colors = ColorObjects(self._images(), lossy=False)
        except ValueError:  # too many colors: the images are cutouts
            return None
        return colors if colors.count > 1 else None

    def _images(self) -> Iterator[NDArray[np.uint8]]:
        images = (self._decode(name) for name in self.names)
        return (_to_rgb(image) for image in images if image.alpha is not None)

    def _decode(self, name: str) -> MaskImage:
        return decode_mask(self._read_image[name](), f"{self.path}: {name}", self._max_pixels)


def read_mask(path: Path, max_pixels: int) -> NDArray[np.bool_]:
    """Read all objects of one image as a mask [H, W]; unlike in a sequence, the brightest paint counts as white.

    Raises:
        InputError: The file is no image or a photograph.
    """
    data = read_bytes(path)
    image = decode_mask(data, path, max_pixels)
    alpha = image.alpha if alpha_is_mask([image.alpha]) else None
    brightness = read_image(path, max_pixels).max(-1) if alpha is None else alpha
    is_shaded = len(np.unique(brightness)) > _MAX_GRAY_IDS + 1  # by a soft brush, compression or a camera
    if is_shaded or is_lossy(data) or (image.palette is not None and not image.begins_with_black):
        values: NDArray[Any] = brightness / max(int(brightness.max()), 1)
        if is_shaded and np.count_nonzero((values > 0.1) & (values < 0.9)) > values.size / 2:
            raise InputError(f"{path}: is a photograph, not a mask; paint the object on black")
    else:
        values = next(iter(ImageMasks(path, {path.stem: lambda: data}, Fraction(1), max_pixels))).probability
    return np.asarray(values > values.max() / 2)


def _find_colors(
    read_images: Callable[[], Iterator[NDArray[np.uint8]]], path: Path, *, lossy: bool
) -> ColorObjects | None:
    """Return the colors of objects in a sequence, or None if it has gray levels only."""
    if not any(is_colored(image, lossy=lossy) for image in read_images()):
        return None
    try:
        return ColorObjects(read_images(), lossy=lossy)
    except ValueError as error:
        raise InputError(f"{path}: contains photographs, not masks ({error}); give masks") from error


def _to_rgb(image: MaskImage) -> NDArray[np.uint8]:
    """Return the colors, RGB uint8 [H, W, 3]; transparent pixels are black."""
    levels = image.levels if image.levels.dtype == np.uint8 else image.levels >> 8
    if image.alpha is not None:
        levels = levels * (image.alpha > 0)[..., None]
    return np.ascontiguousarray(levels[..., ::-1], np.uint8)


def _probability(levels: NDArray[Any]) -> NDArray[np.float32]:
    return np.asarray(levels / np.float32(np.iinfo(levels.dtype).max), np.float32)
