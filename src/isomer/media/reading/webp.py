"""An animated WebP as a source of frames, decoded by Pillow; FFmpeg reads only its first image."""

from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

from isomer.errors import InputError
from isomer.media.frame import Frame
from isomer.media.images.files import image_size
from isomer.media.reading.demux import warn_unused_fps
from isomer.media.reading.pipe import find_pipe

if TYPE_CHECKING:
    from PIL.Image import Image

_DEFAULT_DURATION = 100  # milliseconds that browsers show an image without a duration


class WebPSource:
    """The frames of an animated WebP; see `FrameSource`.

    Raises:
        InputError: The file is damaged, or its frames have more than `max_pixels`.
    """

    def __init__(self, path: Path, max_pixels: int, *, fps: Fraction | None) -> None:
        self.path = path
        self._file = pipe.wait() if (pipe := find_pipe(path)) else path
        try:
            self.size = image_size(self._file, max_pixels)
        except InputError as error:
            raise InputError(str(error).replace(str(self._file), str(path))) from error
        durations = [duration for _, duration in self._decode()]
        self.count: int | None = len(durations)
        self.fps = Fraction(1000 * len(durations), sum(durations))
        warn_unused_fps(path, self.fps, fps)

    def __iter__(self) -> Iterator[Frame]:
        time = 0
        for index, (image, duration) in enumerate(self._decode()):
            rgba = np.array(image.convert("RGBA"))
            rgba[rgba[..., 3] == 0] = 0  # an encoder may leave any color there
            rgb = rgba[..., :3].copy()
            alpha = rgba[..., 3].copy() if rgba[..., 3].min() < 255 else None
            yield Frame(index, rgb, time / 1000, f"{index:05d}", duration / 1000, input_alpha=alpha)
            time += duration

    def _decode(self) -> Iterator[tuple[Image, int]]:
        """Yield each image, which is valid until the next, and its duration in milliseconds."""
        from PIL import Image, ImageSequence

        try:
            with Image.open(self._file, formats=["WEBP"]) as animation:
                for image in ImageSequence.Iterator(animation):
                    image.load()
                    yield image, image.info["duration"] or _DEFAULT_DURATION
        except (OSError, EOFError, Image.DecompressionBombError) as error:
            raise InputError(f"{self.path}: is damaged or incomplete; copy or save it again") from error
