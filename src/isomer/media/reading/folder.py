"""A folder of images as a source of frames."""

import math
import re
from collections import Counter
from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from pathlib import Path

from isomer.errors import InputError
from isomer.media.detection import detect_image
from isomer.media.frame import Frame
from isomer.media.images.color import SRGB
from isomer.media.images.files import (
    IMAGE_SUFFIXES,
    MAX_PIXELS,
    has_16_bits,
    image_size,
    read_alpha,
    read_bytes,
    read_highlights,
    read_image,
    read_image16,
)

DEFAULT_FPS = Fraction(24)
"""Frames per second of a folder if none are given: those of the DAVIS videos."""


class FolderSource:
    """The images of a folder in natural order, frame2 before frame10; see `open_frames`.

    Raises:
        InputError: There are no images, they differ in size or are too large, or two have the same stem.
    """

    tags = SRGB  # color space of `load_image16`

    def __init__(
        self, path: str | Path, fps: Fraction = DEFAULT_FPS, max_pixels: int = MAX_PIXELS, *, deep: bool = False
    ) -> None:
        self.path = Path(path)
        self.fps = fps
        self._max_pixels = max_pixels
        self._deep = deep
        self.files = _sort_naturally(list_images(self.path))
        if not self.files:
            raise InputError(f"{self.path}: contains no images; give a video or a folder of images")
        self.count: int | None = len(self.files)
        stem, count = Counter(file.stem for file in self.files).most_common(1)[0]
        if count > 1:
            raise InputError(f"{self.path}: two images are named {stem}; keep one of them")
        self.size = image_size(self.files[0], max_pixels)
        for file in self.files[1:]:
            self._check_size(file, image_size(file, max_pixels, otherwise=self.size))

    def __iter__(self) -> Iterator[Frame]:
        """Yield the images; raises InputError at one that cannot be decoded."""
        return self.seek()

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        """Yield the images from an index and a time on; see `seek_frames`."""
        for position in range(max(index, math.ceil(time * self.fps) - 1), len(self.files)):
            yield self._read(position)

    def _read(self, index: int) -> Frame:
        file = self.files[index]
        image = read_image(file, self._max_pixels)
        self._check_size(file, (image.shape[1], image.shape[0]))  # not all headers state it
        load_image16 = partial(read_image16, file, self._max_pixels) if self._deep and has_16_bits(file) else None
        is_exr = load_image16 is not None and detect_image(read_bytes(file, 64)) == "exr"
        return Frame(
            index,
            image,
            float(index / self.fps),
            file.stem,
            float(1 / self.fps),
            load_image16,
            input_alpha=read_alpha(file, image.shape, self._max_pixels),
            load_highlights=partial(read_highlights, file, self._max_pixels) if is_exr else None,
        )

    def _check_size(self, file: Path, size: tuple[int, int]) -> None:
        if size != self.size:
            first, other = (f"{width}x{height}" for width, height in (self.size, size))
            raise InputError(
                f"{self.path}: {file.name} is {other} but {self.files[0].name} is {first}; give frames of one size"
            )


def list_frame_files(video: Path) -> list[Path]:
    """Return the files that have the frames of a video: itself, or the images of a folder in their order."""
    return _sort_naturally(list_images(video)) if video.is_dir() else [video]


def _sort_naturally(files: list[Path]) -> list[Path]:
    return sorted(files, key=lambda file: natural_order(file.name))


def list_images(folder: Path) -> list[Path]:
    """Return the images in a folder, in any order.

    Raises:
        InputError: The folder cannot be read.
    """
    try:
        return [file for file in folder.iterdir() if _is_image(file)]
    except OSError as error:
        raise InputError(f"{folder}: cannot be read ({error.strerror}); check the path and its permissions") from error


def _is_image(file: Path) -> bool:
    """Whether a file is an image by its name or content; a broken link counts by its name, so that it is reported."""
    if file.name.startswith("."):
        return False
    if file.suffix.lower() in IMAGE_SUFFIXES:
        return file.is_file() or (file.is_symlink() and not file.exists())
    return file.is_file() and detect_image(read_bytes(file, 64)) is not None


def natural_order(name: str) -> list[str | tuple[int, str]]:
    """Return the sort key of a name that puts frame2 before frame10; numbers may have any length."""
    numbers_after_text = enumerate(re.split(r"([0-9]+)", name))
    return [(len(part.lstrip("0")), part.lstrip("0")) if index % 2 else part for index, part in numbers_after_text]
