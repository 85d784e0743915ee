"""An animated AVIF as a source of frames. Its alpha is a second video, which FFmpeg does not join with the first."""

from collections.abc import Iterator
from contextlib import suppress
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
from av import VideoStream
from av.container import InputContainer

from isomer.errors import InputError
from isomer.media.frame import Frame
from isomer.media.images.color import RGBConverter
from isomer.media.reading.demux import open_container, warn_unused_fps
from isomer.media.reading.truncation import mean_rate


class AVIFSource:
    """The frames of an animated AVIF; see `FrameSource`.

    Raises:
        InputError: It has no video, or its frames have more than `max_pixels`; during iteration also: it is damaged.
    """

    def __init__(self, path: Path, max_pixels: int, *, fps: Fraction | None) -> None:
        self.path, self._max_pixels = path, max_pixels
        with open_container(path, max_pixels) as container:
            if not (streams := _list_animations(container)):
                raise InputError(f"{path}: no frame can be decoded; the file is damaged")
            self.size, self.fps = (streams[0].cctx.width, streams[0].cctx.height), mean_rate(container, streams[0])
            self.count: int | None = streams[0].frames
        if not 0 < self.size[0] * self.size[1] <= max_pixels:
            raise InputError(f"{path}: has frames of more than {max_pixels} pixels; make the video smaller")
        warn_unused_fps(path, self.fps, fps)

    def __iter__(self) -> Iterator[Frame]:
        to_rgb, (width, height), index = RGBConverter(*self.size), self.size, -1
        with (
            open_container(self.path, self._max_pixels) as colors,
            open_container(self.path, self._max_pixels) as others,
            suppress(av.error.FFmpegError),
        ):
            grays = [s for s in _list_animations(others)[1:] if (s.cctx.pix_fmt or "").startswith("gray")]
            alphas = others.decode(grays[0]) if grays else iter(())
            for index, picture in enumerate(colors.decode(_list_animations(colors)[0])):
                gray = next(alphas, None)
                alpha = gray and np.asarray(gray.to_ndarray(width=width, height=height, format="gray"), np.uint8)
                duration = float(picture.duration * (picture.time_base or 0))
                yield Frame(index, to_rgb(picture), picture.time or 0.0, f"{index:05d}", duration, input_alpha=alpha)
        if index + 1 != self.count:
            raise InputError(f"{self.path}: frame {index + 1} is damaged; save the file again")


def _list_animations(container: InputContainer) -> list[VideoStream]:
    """Return the videos of colors and alpha, without the still images that the file has for simple viewers."""
    streams = [stream for stream in container.streams.video if stream.cctx is not None]
    return [stream for stream in streams if stream.frames == max(other.frames for other in streams)]
