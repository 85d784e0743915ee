"""The threads of one video, and how many frames may wait between them. They change the speed, never the maps."""

import math
from collections.abc import Iterator
from contextlib import closing
from itertools import chain, repeat

from isomer.masks import window_size
from isomer.media import Frame
from isomer.media.frame import HD_FRAME, LARGE_FRAME
from isomer.objects.cropping import CroppedFrame
from isomer.objects.frame_maps import FrameMaps
from isomer.options import SegmenterOptions
from isomer.pipeline.frames.parking import FrameParking
from isomer.pipeline.map_task import MapTask
from isomer.runtime.machine import usable_cores
from isomer.system.prefetch import Stages


class VideoThreads(Stages):
    """Lets the steps of a video work ahead of each other; leaving the context ends their threads.

    The larger the frames are, the fewer may wait. Very large ones wait on disk, and a smaller copy goes on.

    Args:
        options: Options of the stream.
        task: What is asked for the video.
        first_frame: Its first frame, for the size.
    """

    def __init__(self, options: SegmenterOptions, task: MapTask, first_frame: Frame) -> None:
        if options.window:
            size = window_size(options.window)
        elif isinstance(first_frame, CroppedFrame):
            size = first_frame.whole.size  # the bars may end
        else:
            size = first_frame.size
        self._pixels = math.prod(size)
        self._frames_ahead = 0 if task.is_live else options.ahead
        self._skipped_frames = task.start - task.first_position

        key_frames_ahead = self._frames_ahead
        if self._pixels > HD_FRAME:  # each key frame holds the frames before it
            key_frames_ahead = (key_frames_ahead + 1) // 2
        super().__init__(key_frames_ahead)

        preset = options.preset_values
        self._parking: FrameParking | None = None
        if self._pixels > LARGE_FRAME and not task.is_live:
            if isinstance(preset.flow, str):
                parking = FrameParking(preset.size, is_tracked=preset.tracking > 0)
                self._parking = self.enter_context(closing(parking))
            else:  # the estimators of users may need all pixels
                self.ahead = 0

    def read_ahead(self, frames: Iterator[Frame]) -> Iterator[Frame]:
        """Return the frames from a thread of their own; large ones are small until `fetch`."""
        if self._parking:
            is_fetched = chain(repeat(False, self._skipped_frames), repeat(True))
            frames = map(self._parking.park, frames, is_fetched, strict=False)
        return self._queue(frames, self._frames_ahead)

    def match_ahead[Item](self, key_frames: Iterator[Item]) -> Iterator[Item]:
        """Return key frames from a thread of their own, unless that would only hold more frames in memory."""
        if self._pixels > HD_FRAME and usable_cores() <= 2:
            return key_frames
        return self.prefetch(key_frames)

    def park(self, frame: Frame) -> Frame:
        """Return a frame that is small until `fetch`."""
        return self._parking.park(frame) if self._parking else frame

    def shrink(self, frame: Frame) -> Frame:
        """Return the same small frame, but drop its full image."""
        return self._parking.park(frame, False) if self._parking else frame

    def fetch(self, frame: Frame) -> Frame:
        """Return a frame of `read_ahead` with its full image."""
        return self._parking.fetch(frame) if self._parking else frame.replace()

    def fetch_frame_of(self, maps: FrameMaps) -> FrameMaps:
        """Return the maps of a frame with its full image."""
        return maps._replace(frame=self.fetch(maps.frame))

    def hand_over(self, maps: Iterator[FrameMaps]) -> Iterator[FrameMaps]:
        """Return the finished maps from a thread of their own."""
        return self._queue(maps, 2 * self._frames_ahead)

    def _queue[Item](self, items: Iterator[Item], ahead: int) -> Iterator[Item]:
        if self._pixels > LARGE_FRAME:
            ahead = min(ahead, 1)
        return self.prefetch(items, ahead)
