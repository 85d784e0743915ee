"""Check the frames that a user passes to `Segmenter`."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, cast

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError, InputError
from isomer.masks import Window
from isomer.media import Frame
from isomer.media.frame import seek_frames
from isomer.media.images.decoded import YUVImage
from isomer.media.reading.pipe import find_pipe
from isomer.objects.cropping import crop_frames

if TYPE_CHECKING:
    from PIL.Image import Image

type AnyFrame = Frame | NDArray[np.uint8] | Image
type Frames = Iterable[AnyFrame] | cv2.VideoCapture

_EXPECTED = "pass RGB images, uint8 [H, W, 3]"
_TO_UINT8 = {
    "f": "(255 * image).round().astype(np.uint8) where 1 is white",
    "u": "(image // 257).astype(np.uint8) where 65535 is white",
}
"""Conversions by kind of the data type: floating point, and unsigned, which is mostly uint16."""


def open_capture(frames: Frames) -> Iterable[AnyFrame]:
    """Return the frames, those of an OpenCV capture as an iterator of RGB images."""
    return _read_capture(frames) if isinstance(frames, cv2.VideoCapture) else frames


def validate_frames(frames: Iterable[AnyFrame]) -> Iterator[Frame]:
    """Return the frames; images get their position as index.

    Every image is copied, so that the caller may reuse one array.

    Raises:
        InputError: The frames are no RGB images, differ in size or are fewer than two. An invalid later frame raises
            when it is reached.
    """
    if isinstance(frames, (str, Path)):
        raise ArgumentError("frames", frames, "a path; pass isomer.media.open_frames(path), or call segment_video")
    if isinstance(frames, np.ndarray) and frames.ndim != 4:
        raise InputError(f"frames: an array {_format_shape(frames)}; pass several images, uint8 [N, H, W, 3]")
    try:
        return _validate_each(iter(frames))
    except TypeError:
        raise InputError(f"frames: an object of type {type(frames).__name__}; {_EXPECTED}") from None


class CheckedFrames:
    """The validated frames of a video, or a window of each, as often as they are read; they seek if the source can."""

    def __init__(self, frames: Iterable[AnyFrame], window: Window | None = None) -> None:
        self._frames, self._window, self.path = frames, window, getattr(frames, "path", None)

    def __iter__(self) -> Iterator[Frame]:
        return self._crop(validate_frames(self._frames))

    def seek(self, index: int = 0, time: float = 0.0) -> Iterator[Frame]:
        """See `isomer.media.frame.seek_frames`; the frames have been read before."""
        if hasattr(self._frames, "seek"):
            return self._crop(seek_frames(cast("Iterable[Frame]", self._frames), index, time))
        items = ((n, item) for n, item in enumerate(self._frames) if getattr(item, "index", n) >= index)
        return self._crop(seek_frames((_copy_frame(item, position) for position, item in items), index, time))

    def read_from(self, position: int, index: int) -> Iterator[Frame]:
        """Return the frames from one on, given its position and its index; they have been read before."""
        items: Iterator[tuple[int, AnyFrame]]
        if hasattr(self._frames, "seek"):
            items = enumerate(seek_frames(cast("Iterable[Frame]", self._frames), index), position)
        else:
            items = islice(enumerate(self._frames), position, None)
        return self._crop(_copy_frame(item, number) for number, item in items)

    def _crop(self, frames: Iterator[Frame]) -> Iterator[Frame]:
        return frames if self._window is None else crop_frames(frames, self._window)


def can_read_ahead(frames: Frames) -> bool:
    """Whether a video is complete and can be read at several places. Any other iterable may be a camera."""
    if (path := getattr(frames, "path", None)) and (pipe := find_pipe(path)):
        return not pipe.is_streaming
    return isinstance(frames, (Sequence, np.ndarray, CheckedFrames)) or hasattr(frames, "seek")


def _read_capture(capture: cv2.VideoCapture) -> Iterator[NDArray[np.uint8]]:
    if not capture.isOpened():
        raise InputError("frames: this cv2.VideoCapture is not open; check its file or camera")
    while True:
        is_read, image = capture.read()
        if not is_read:
            return
        yield np.asarray(cv2.cvtColor(image, cv2.COLOR_BGR2RGB), np.uint8)


def _validate_each(frames: Iterator[AnyFrame]) -> Iterator[Frame]:
    size = None
    count = 0
    for item in frames:
        frame = _copy_frame(item, count)
        del item  # large frames fill the memory
        if size is not None and frame.size != size:
            shapes = [[height, width, 3] for width, height in (frame.size, size)]
            raise InputError(f"frames[{count}]: {shapes[0]}, but the frames before are {shapes[1]}; pass one size")
        size = frame.size
        count += 1
        yield frame
    if count < 2:
        raise InputError(f"frames: {'only one' if count else 'none'}; motion needs at least two")


def _copy_frame(item: AnyFrame, position: int) -> Frame:
    if isinstance(item, Frame) and isinstance(decoded := item.decoded, YUVImage) and not decoded.is_edited:
        return item.replace(image=YUVImage(decoded.planes, decoded.coding))  # users do not write into planes
    name = f"frames[{position}]"
    image: object = item.image if isinstance(item, Frame) else item
    if hasattr(image, "__array_interface__"):  # Pillow has it, PyTorch has not
        image = np.asarray(image)
    if not isinstance(image, np.ndarray):
        raise InputError(f"{name}: an object of type {type(image).__name__}; {_EXPECTED}, such as np.asarray(image)")
    if problem := _find_problem(image):
        raise InputError(f"{name}: {problem}")
    copied = np.array(image, np.uint8, order="C")
    if isinstance(item, Frame):
        return item.replace(image=copied)
    return Frame(position, copied, float(position), f"{position:05d}")


def _find_problem(image: NDArray[np.generic]) -> str:
    """Return why an array is no RGB image and how to convert it; an empty string if it is one."""
    if image.ndim == 2 or image.shape[2:] == (1,):
        return f"gray, {_format_shape(image)}; {_EXPECTED}, such as np.dstack([image] * 3)"
    if image.shape[2:] == (4,):
        return f"four channels, {_format_shape(image)}; {_EXPECTED}, such as image[..., :3]"
    if image.ndim == 3 and image.shape[0] == 3 != image.shape[2]:
        return f"channels first, {_format_shape(image)}; {_EXPECTED}, such as image.transpose(1, 2, 0)"
    if image.shape[2:] != (3,) or not image.size:
        return f"an array {_format_shape(image)}; {_EXPECTED}"
    if image.dtype == np.uint8:
        return ""
    return f"{image.dtype}; {_EXPECTED}, such as {_TO_UINT8.get(image.dtype.kind, 'image.astype(np.uint8)')}"


def _format_shape(image: NDArray[np.generic]) -> str:
    return f"[{', '.join(map(str, image.shape))}]"
