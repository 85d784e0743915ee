"""The frames of a video in any order, for the tracker's passes. They are read again, so the memory stays flat."""

from collections import deque
from collections.abc import Callable, Container, Generator, Iterable, Iterator
from functools import lru_cache, partial
from threading import Lock
from weakref import WeakValueDictionary

from isomer.errors import InputError
from isomer.masks import Window
from isomer.media import Frame
from isomer.objects.cropping import crop_frames
from isomer.pipeline.frames.checked_frames import CheckedFrames
from isomer.pipeline.frames.shot_list import ShotList
from isomer.pipeline.frames.video_threads import VideoThreads
from isomer.system.once import RecentValues

_MAX_SKIP = 64  # frames of a video file that are decoded to reach a later one; seeking decodes about as many
_BEHIND = 5  # frames that a cursor keeps, because a frame is mostly needed with its neighbors
_KEPT_FRAMES = 32  # that were asked for last: the anchors, and the frames to which their flow goes


class KeptFrames:
    """The frames of a video that were used last, with a smaller image if they are very large."""

    def __init__(self, threads: VideoThreads) -> None:
        self._shrink, self._frames = threads.shrink, RecentValues[Frame](_KEPT_FRAMES)

    def get(self, position: int, read_frame: Callable[[], Frame]) -> Frame:
        """Return a frame; it is read only if it is not kept."""
        return self._frames.get(position, lambda: self._shrink(read_frame()))

    def pick(self, frames: Iterable[Frame], positions: Container[int]) -> Iterator[Frame]:
        """Yield all frames of the video, and keep those at some positions."""
        for position, frame in enumerate(frames):
            if position in positions:
                self.get(position, frame.replace)
            yield frame


class SeekingVideo:
    """Reads a video at two places: ahead at the anchors, and in order at the frames that are drawn.

    Args:
        frames: The video.
        shots: What a first reading has found.
        crop: The user's crop.
        threads: Exchanges large images for smaller ones.
        kept: What that reading has kept.
    """

    def __init__(
        self, frames: CheckedFrames, shots: ShotList, crop: Window | None, threads: VideoThreads, kept: KeptFrames
    ) -> None:
        ahead, in_order = _Cursor(frames, shots, crop), _Cursor(frames, shots, crop)
        threads.callback(ahead.close)
        threads.callback(in_order.close)
        self._ahead, self._kept = ahead, kept
        self._read_in_order = lru_cache(_BEHIND)(lambda position: threads.park(in_order.read(position)))
        self._held = WeakValueDictionary[int, Frame]()

    def take(self, position: int) -> Frame:
        """Return a frame to draw; `VideoThreads.fetch` has its full image. One thread asks for them in order."""
        frame = self._held[position] = self._read_in_order(position)
        return frame

    def peek(self, position: int) -> Frame:
        """Return any frame, in any thread."""
        return self._held.get(position) or self._kept.get(position, partial(self._ahead.read, position))


class _Cursor:
    """One reader of a video, which seeks only if a frame is far away."""

    def __init__(self, frames: CheckedFrames, shots: ShotList, crop: Window | None) -> None:
        self._frames, self._shots, self._crop = frames, shots, crop
        self._max_skip = 0 if frames.path is None or frames.path.is_dir() else _MAX_SKIP  # images seek at no cost
        self._lock = Lock()
        self._reader: Iterator[Frame] | None = None
        self._next = 0  # position of the frame that the reader yields next
        self._recent = deque[Frame](maxlen=_BEHIND)

    def read(self, position: int) -> Frame:
        with self._lock:
            if self._reader is None or not self._next - len(self._recent) <= position <= self._next + self._max_skip:
                self._seek(position)
            assert self._reader
            while self._next <= position:
                if (frame := next(self._reader, None)) is None:
                    raise InputError("frames: fewer than at their first reading; wait until the video is complete")
                self._recent.append(frame)
                self._next += 1
            frame = self._recent[position - self._next]
        return next(crop_frames([frame.replace(picture=self._shots.pictures[position])], self._crop))

    def close(self) -> None:
        with self._lock:
            self._stop_reading()

    def _seek(self, position: int) -> None:
        self._stop_reading()
        self._next = max(position - _BEHIND + 1, 0) if self._max_skip else position
        self._reader = self._frames.read_from(self._next, self._shots.indices[self._next])

    def _stop_reading(self) -> None:
        if isinstance(self._reader, Generator):
            self._reader.close()
        self._reader = None
        self._recent.clear()
