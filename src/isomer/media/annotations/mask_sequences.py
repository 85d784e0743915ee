"""Masks as images, in a folder or a zip, and as videos."""

import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from pathlib import Path

import numpy as np

from isomer.errors import InputError
from isomer.media.annotations.mask_image import MaskImage, decode_mask, looks_inverted
from isomer.media.annotations.mask_interpreter import MaskInterpreter
from isomer.media.frame import Frame
from isomer.media.frame_names import parse_frame_names
from isomer.media.reading.video import VideoSource
from isomer.media.segmented_frame import SegmentedFrame


class VideoMasks:
    """Masks of a video; see `isomer.media.annotations.source.open_masks`."""

    names: Sequence[str] | None = None

    def __init__(self, path: Path, fps: Fraction | None, max_pixels: int) -> None:
        self._video = VideoSource(path, max_pixels, fps=fps)
        self.path = path
        self.size, self.fps, self.count = self._video.size, self._video.fps, self._video.count
        self.pixel_aspect = self._video.pixel_aspect
        self._interpreter = MaskInterpreter(lambda: map(self._to_image, self._video), path)
        next(iter(self), None)  # a video of a scene is refused at once

    def __iter__(self) -> Iterator[SegmentedFrame]:
        images = ((frame.name, frame.time, self._to_image(frame)) for frame in self._video)
        return _interpret(images, self._interpreter, self.path)

    def _to_image(self, frame: Frame) -> MaskImage:
        alpha = frame.input_alpha
        if alpha is None and self._video.has_alpha:
            alpha = np.full(frame.size[::-1], 255, np.uint8)
        return MaskImage(frame.image, alpha, is_lossy=True)


class ImageMasks:
    """Masks of an image sequence; see `isomer.media.annotations.source.open_masks`."""

    def __init__(self, path: Path, images: Mapping[str, Callable[[], bytes]], fps: Fraction, max_pixels: int) -> None:
        self.path, self.fps = path, fps
        self.names = list(images)
        self.count: int | None = len(images)
        self._read_image = images  # by the name of the frame: a function that reads the file of its image
        self._max_pixels = max_pixels
        height, width = self._decode(self.names[0]).levels.shape[:2]
        self.size = (width, height)
        self._interpreter = MaskInterpreter(lambda: map(self._decode, self.names), path)

    def __iter__(self) -> Iterator[SegmentedFrame]:
        images = (
            (name, float(index / self.fps), self._decode_same_size(name)) for index, name in enumerate(self.names)
        )
        return _interpret(images, self._interpreter, self.path)

    def warn_of_clips(self) -> None:
        """Warn if the names tell several clips or objects apart, since each image is read as a frame."""
        clips = {name.clip: stem for stem, name in parse_frame_names(self.names).items()}
        if 1 < len(clips) <= len(self.names) / 2:
            examples = " and ".join(list(clips.values())[:2])
            message = f"{self.path}: each image is read as a frame, also {examples}; give the video if they are objects"
            warnings.warn(message, stacklevel=2)

    def _decode_same_size(self, name: str) -> MaskImage:
        image = self._decode(name)
        size = (image.levels.shape[1], image.levels.shape[0])
        if size != self.size:
            other, first = (f"{width}x{height}" for width, height in (size, self.size))
            raise InputError(f"{self.path}: {name} is {other}, the first {first}; give masks of one size")
        return image

    def _decode(self, name: str) -> MaskImage:
        return decode_mask(self._read_image[name](), f"{self.path}: {name}", self._max_pixels)


def _interpret(
    images: Iterable[tuple[str, float, MaskImage]], interpreter: MaskInterpreter, path: Path
) -> Iterator[SegmentedFrame]:
    """Yield the masks of images that come with their names and times; then warn of what may have another meaning."""
    are_inverted = []
    for index, (name, time, image) in enumerate(images):
        frame = SegmentedFrame.from_mask(index, name, time, interpreter.to_objects(image))
        are_inverted.append(looks_inverted(frame.probability >= 0.5))
        yield frame
    interpreter.warn_of_guesses()
    if sum(are_inverted) > len(are_inverted) / 2:
        message = f"{path}: the objects cover the border of the frame; black is read as background"
        warnings.warn(message, stacklevel=2)
