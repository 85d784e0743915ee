"""Progress of the passes before the last one, which take minutes and give no results to count."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import count

from isomer.media import Frame, FrameSource
from isomer.progress import Progress


class FramesWithProgress:
    """Frames that are counted on standard error while they are read, in all but the last of some passes."""

    def __init__(self, frames: FrameSource, passes: int, shown: bool) -> None:
        self.path = frames.path
        self._frames, self._passes, self._shown, self._numbers = frames, passes, shown, count(1)

    def __iter__(self) -> Iterator[Frame]:
        number = next(self._numbers)
        return self._count(number) if self._shown and number < self._passes else iter(self._frames)

    def _count(self, number: int) -> Iterator[Frame]:
        with Progress(self._frames.count, "frame", title=f"pass {number} of {self._passes}") as bar:
            for frame in self._frames:
                yield frame
                bar.step()
