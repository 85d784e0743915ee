"""Frames of one shot in any order, with the optical flow between them."""

from abc import ABC, abstractmethod
from collections import OrderedDict

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import (
    Correspondence,
    FlowStep,
    IntermediateFrame,
    KeyFrameInterval,
    KeyFrameMatcher,
    match_interval,
)
from isomer.media import Frame
from isomer.media.images.resize import network_size

MAP_SIZE = 512
"""Maps of a shot have about as many pixels as a square of this side; its images have up to four times as many."""


def choose_map_shape(frame: Frame) -> tuple[int, int]:
    """Return the (height, width) of the tracker's maps of a frame."""
    width, height = frame.size
    return min((height, width), network_size(width, height, MAP_SIZE, 1)[::-1])


class FrameWindow(ABC):
    """Frames of one shot by their positions in the video.

    Args:
        cached_frames: Number of frames whose flow is kept, up to 2 MB each.
    """

    def __init__(self, cached_frames: int) -> None:
        self._cached_frames = cached_frames
        self._matches: OrderedDict[tuple[int, int], KeyFrameInterval] = OrderedDict()
        self._steps: dict[tuple[int, int], FlowStep] = {}  # the estimates that these are joined from
        self._grays: dict[int, NDArray[np.uint8]] = {}

    @abstractmethod
    def frame(self, position: int) -> Frame:
        """Return a frame."""

    @abstractmethod
    def __contains__(self, position: int) -> bool:
        """Whether it has a frame."""

    def image(self, position: int) -> NDArray[np.uint8]:
        """Return the RGB image of a frame, uint8 [H, W, 3], of at most about a megapixel."""
        decoded = self.frame(position).decoded
        size = min(decoded.size, network_size(*decoded.size, 2 * MAP_SIZE, 1))
        return decoded.compute() if size == decoded.size else decoded.resize(size)

    def map_shape(self, position: int) -> tuple[int, int]:
        """Return the (height, width) of a frame's maps; it is the same for all, but this frame is read."""
        return choose_map_shape(self.frame(position))

    def match(self, start: int, end: int) -> KeyFrameInterval:
        """Return the flow between a frame and a later one."""
        if (match := self._matches.pop((start, end), None)) is None:
            match = self._estimate(start, end)
        self._matches[start, end] = match
        while sum(last - first for first, last in self._matches) > self._cached_frames:
            self._matches.popitem(last=False)
            self._drop_unused()
        return match

    def between(self, start: int, position: int, end: int) -> IntermediateFrame:
        """Return a frame with its flow to an earlier and to a later one."""
        between = self.match(start, end).between[position - start - 1]
        return between._replace(key_images=[self.frame(start).decoded, self.frame(end).decoded])

    def link(self, position: int, other: int) -> Correspondence:
        """Return the correspondence from a frame to another one, earlier or later."""
        return self.match(position, other).forward if position < other else self.match(other, position).backward

    def _estimate(self, start: int, end: int) -> KeyFrameInterval:
        """Match two frames, with the steps that other intervals have estimated: the halves of one need few new."""
        matcher, frames = KeyFrameMatcher(MAP_SIZE), list(map(self.frame, range(start, end + 1)))
        self._grays |= {n: matcher.gray(frame) for n, frame in enumerate(frames, start) if n not in self._grays}

        def estimate(later: int, earlier: int) -> FlowStep:
            step = start + earlier, start + later
            if step not in self._steps:
                self._steps[step] = FlowStep(matcher.link(self._grays[step[1]], self._grays[step[0]]), reduction=2)
            return self._steps[step]

        return match_interval(frames[1:-1], [self._grays[n] for n in range(start, end + 1)], estimate, start)

    def _drop_unused(self) -> None:
        used = {position for start, end in self._matches for position in range(start, end + 1)}
        self._steps = {step: link for step, link in self._steps.items() if used.issuperset(step)}
        self._grays = {position: gray for position, gray in self._grays.items() if position in used}


class HeldFrames(FrameWindow):
    """The frames of a stream that wait for their maps; see `FrameWindow`."""

    def __init__(self, cached_frames: int) -> None:
        super().__init__(cached_frames)
        self._frames: dict[int, Frame] = {}

    def frame(self, position: int) -> Frame:
        """Return a frame that is held."""
        return self._frames[position]

    def __contains__(self, position: int) -> bool:
        return position in self._frames

    def add(self, position: int, frame: Frame) -> None:
        """Hold a frame."""
        self._frames[position] = frame

    def forget_before(self, position: int) -> None:
        """Free the earlier frames and their flow."""
        self._frames = {n: frame for n, frame in self._frames.items() if n >= position}
        self._matches = OrderedDict(item for item in self._matches.items() if item[0][0] >= position)
        self._drop_unused()
