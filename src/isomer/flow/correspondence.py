"""Correspondences between frames: optical flow with its confidence."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import accumulate, pairwise
from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.flow import DISFlow, Flow
from isomer.flow.key_frames import CALM_DISTANCE
from isomer.flow.warp import resize_map, warp_backward, warp_flow
from isomer.masks import Mask
from isomer.media import Frame
from isomer.media.images.decoded import DecodedImage

_MIN_SHORT_SIDE, _MAX_SHORT_SIDE = 192, 256
"""Limits of the short side of the images on which the flow is estimated, in pixels."""

_CALM_STEP = 3
"""Frames that one estimate of the flow spans between calm key frames, see `CALM_DISTANCE`."""
_LOST_SIDE, _LOST_CONFIDENCE = 12, 0.3
"""Side in pixels and mean confidence of a square in which such an estimate has lost an object."""

_DIFFERENCE = 20.0
"""Gray levels, averaged over 3 x 3 pixels, at which the confidence is exp(-1).

Wrong flow and newly visible background mostly differ by more.
"""
_CONFIDENCE = np.exp(-np.square(np.arange(256) / _DIFFERENCE)).astype(np.float32)
_CHANGE_GAP, _CHANGE_SPECK = np.ones((7, 7), np.uint8), np.ones((5, 5), np.uint8)  # what a change bridges, and ignores


class Correspondence(NamedTuple):
    """Flow from a frame to another one.

    Attributes:
        flow: Flow, float32 [h, w, 2] in pixels of its own grid.
        confidence: Reliability of the flow, float32 [h, w] in [0, 1].
        images: The frame and the other one in gray, uint8 [h, w].
    """

    flow: Flow
    confidence: NDArray[np.float32]
    images: tuple[NDArray[np.uint8], ...] = ()


class IntermediateFrame(NamedTuple):
    """A frame between two key frames.

    Attributes:
        frame: The frame.
        position: Position in time between the key frames, in (0, 1).
        to_before: Correspondence to the key frame before.
        to_after: Correspondence to the key frame after.
        flows: The flows of both at the size at which they were computed, which is all that carrying a map needs.
        key_images: Images of both key frames, if they are at hand.
    """

    frame: Frame
    position: float
    to_before: Correspondence
    to_after: Correspondence
    flows: Sequence[Flow] = ()
    key_images: Sequence[DecodedImage] = ()

    def list_flows(self) -> Sequence[Flow]:
        """Return the flow to the key frame before and to the one after, in any size."""
        return self.flows or (self.to_before.flow, self.to_after.flow)

    def measure_reliability(self) -> NDArray[np.float32]:
        """Return the confidence of the flow to the better key frame, averaged over a few pixels."""
        return opencv.blur(np.maximum(self.to_before.confidence, self.to_after.confidence), (5, 5))


class IntermediateFrames:
    """The frames between two key frames, in order. Their flow is interpolated when it is read, which saves memory.

    Args:
        frames: The frames.
        grays: Their gray images, with those of the key frames at both ends.
        links: Reduced correspondences to both key frames, by the index in `grays`, of the frames at which a step ends.
    """

    def __init__(
        self, frames: Sequence[Frame], grays: list[NDArray[np.uint8]], links: Mapping[int, Sequence[Correspondence]]
    ) -> None:
        self._frames, self._grays, self._links = dict(enumerate(frames)), grays, links
        self._last: dict[int, IntermediateFrame] = {}  # several objects read a frame in turn

    def __len__(self) -> int:
        return len(self._grays) - 2

    def __getitem__(self, index: int) -> IntermediateFrame:
        if not 0 <= index < len(self):
            raise IndexError(index)
        if (item := self._last.get(index)) is None:  # another thread may read another frame meanwhile
            (to_before, to_after), flows = self._link(index + 1)
            item = IntermediateFrame(self._frames[index], (index + 1) / (len(self) + 1), to_before, to_after, flows)
            self._last = {index: item}
        return item

    def take(self, index: int) -> IntermediateFrame:
        """Return a frame for the last time, so that its image can leave the memory."""
        item, self._last = self[index], {}
        del self._frames[index]
        return item

    def _link(self, number: int) -> tuple[list[Correspondence], list[Flow]]:
        """Return the correspondences of a frame to both key frames, and their reduced flows."""
        if links := self._links.get(number):
            return list(map(_enlarge, links)), [link.flow for link in links]
        start, stop = max(n for n in self._links if n < number), min(n for n in self._links if n > number)
        weight, pairs = (number - start) / (stop - start), zip(self._links[start], self._links[stop], strict=True)
        flows = [opencv.add_weighted(a.flow, 1 - weight, b.flow, weight, 0) for a, b in pairs]
        ends = zip(flows, (self._grays[0], self._grays[-1]), strict=True)
        return [_add_confidence(_resize_flow(flow, end.shape), self._grays[number], end) for flow, end in ends], flows


class KeyFrameInterval(NamedTuple):
    """The interval between two key frames of a shot.

    Attributes:
        forward: Correspondence from the first key frame to the second.
        backward: Correspondence from the second key frame to the first.
        between: The intermediate frames.
    """

    forward: Correspondence
    backward: Correspondence
    between: IntermediateFrames


class KeyFrameMatcher:
    """Matches each key frame with the one before, and both with the frames between them.

    Args:
        size: Size of the network input, see `isomer.options.SegmenterOptions.size`.
    """

    def __init__(self, size: int) -> None:
        short_side = min(max(size // 2, _MIN_SHORT_SIDE), _MAX_SHORT_SIDE)  # maps are softer than frames
        self._dis = DISFlow(short_side=short_side, refinements=0, stride=5)
        self._previous: NDArray[np.uint8] | None = None

    def __call__(self, frames: Sequence[Frame], key: Frame, starts_shot: bool) -> KeyFrameInterval | None:
        """Return the interval from the key frame of the previous call to `key`; None at the start of a shot.

        Args:
            frames: Frames between the two, in order.
            key: Next key frame.
            starts_shot: Whether `key` is the first frame of a shot.
        """
        before, after = self._previous, self.gray(key)
        self._previous = after
        if before is None or starts_shot:
            return None
        grays = [before, *map(self.gray, frames), after]
        return match_interval(frames, grays, lambda later, earlier: FlowStep(self.link(grays[later], grays[earlier])))

    def gray(self, frame: Frame) -> NDArray[np.uint8]:
        """Return the gray image on which the flow is estimated, uint8 [h, w]."""
        return self._dis.to_gray(frame.decoded)

    def link(self, image: NDArray[np.uint8], other: NDArray[np.uint8]) -> Correspondence:
        """Return the correspondence from one `gray` image to another one of the same size."""
        return _add_confidence(self._dis.estimate_gray(image, other), image, other)


class FlowStep:
    """One estimate of the flow, of which those of longer intervals are joined.

    Args:
        link: Correspondence from a frame to an earlier one.
        reduction: Times by which it is made smaller. At half the size, joining takes a quarter of the time and memory,
            and the flow loses nothing. Its confidence gets coarser, with which the main network's maps flicker more.

    Attributes:
        backward: The same, reduced.
    """

    def __init__(self, link: Correspondence, reduction: int = 1) -> None:
        self.backward, self._lost_side = _reduce(link, reduction), _LOST_SIDE // reduction

    @cached_property
    def forward(self) -> Correspondence:
        """The opposite correspondence, reduced; estimating it takes longer and is no better."""
        flow, confidence, (later, earlier) = self.backward
        opposite, _ = warp_flow(-flow, confidence, -flow)  # faster than `warp_backward` of the flow alone
        confidence = _add_confidence(_resize_flow(opposite, later.shape), earlier, later).confidence
        return Correspondence(opposite, resize_map(confidence, *flow.shape[:2]), (earlier, later))

    @cached_property
    def is_reliable(self) -> bool:
        """Whether it has lost no object."""
        return bool(cv2.blur(self.backward.confidence, (self._lost_side,) * 2).min() > _LOST_CONFIDENCE)


def match_interval(
    frames: Sequence[Frame], grays: list[NDArray[np.uint8]], estimate: Callable[[int, int], FlowStep], start: int = 0
) -> KeyFrameInterval:
    """Return the interval between two key frames.

    Args:
        frames: The frames between them.
        grays: Their gray images, with those of the key frames at both ends.
        estimate: Returns the step from one of these to an earlier one, given their indices.
        start: Position of the first key frame. Intervals that overlap have their steps in common, if they give it.
    """
    stops, steps = zip(*_link_steps(len(grays) - 1, estimate, start), strict=True)
    flow, confidence, _ = steps[0].backward
    to_itself = Correspondence(np.zeros_like(flow), confidence)
    to_before = [to_itself, *accumulate((step.backward for step in steps), _join)]
    to_after = [*reversed(list(accumulate((step.forward for step in reversed(steps)), _join))), to_itself]
    links = dict(zip((0, *stops), zip(to_before, to_after, strict=True), strict=True))
    return KeyFrameInterval(_enlarge(to_after[0]), _enlarge(to_before[-1]), IntermediateFrames(frames, grays, links))


def _link_steps(last: int, estimate: Callable[[int, int], FlowStep], position: int) -> Iterator[tuple[int, FlowStep]]:
    """Yield the last frame of each step, as a number, and the step; long ones lose fast objects."""
    length = _CALM_STEP if last > CALM_DISTANCE else 1
    for start, stop in pairwise([0, *range(length - position % length, last, length), last]):
        step = estimate(stop, start)
        if stop - start == 1 or step.is_reliable:
            yield stop, step
        else:
            yield from ((n + 1, estimate(n + 1, n)) for n in range(start, stop))


def extend(link: Correspondence | None, step: Correspondence) -> Correspondence:
    """Return the correspondence of a step to a frame, and of the link from there, if there is one.

    Its confidence compares the two ends, so that noise on the way does not add up, and a slow change does.
    """
    return _add_confidence((_join(link, step) if link else step).flow, step.images[0], (link or step).images[1])


def find_changes(link: Correspondence) -> Mask:
    """Return the pixels that the flow cannot explain, with the gaps between them: a face may be as bright as a wall."""
    changed = opencv.morphology((link.confidence < 0.5).view(np.uint8), cv2.MORPH_CLOSE, _CHANGE_GAP)
    return opencv.morphology(changed, cv2.MORPH_OPEN, _CHANGE_SPECK) > 0


def _add_confidence(flow: Flow, image: NDArray[np.uint8], other: NDArray[np.uint8]) -> Correspondence:
    difference = opencv.blur(opencv.absdiff(image, warp_backward(other, flow)), (3, 3))
    return Correspondence(flow, opencv.apply_table(difference, _CONFIDENCE), (image, other))


def _reduce(link: Correspondence, reduction: int) -> Correspondence:
    """Return a correspondence that is so many times smaller than its images."""
    height, width = (side // reduction for side in link.confidence.shape)
    flow, confidence, images = link
    return Correspondence(_resize_flow(flow, (height, width)), resize_map(confidence, height, width), images)


def _enlarge(link: Correspondence) -> Correspondence:
    """Return a reduced correspondence at the size of its images."""
    flow, confidence, images = link
    return Correspondence(_resize_flow(flow, images[0].shape), resize_map(confidence, *images[0].shape), images)


def _resize_flow(flow: Flow, shape: tuple[int, ...]) -> Flow:
    if flow.shape[:2] == shape:
        return flow
    scaled = opencv.transform(flow, np.diag(np.divide(shape[::-1], flow.shape[1::-1])))
    return opencv.resize(scaled, shape[::-1])


def _join(rest: Correspondence, step: Correspondence) -> Correspondence:
    """Return the correspondence of a step to a frame, and of the rest of the way from there."""
    flow, confidence = warp_flow(rest.flow, rest.confidence, step.flow)
    return Correspondence(step.flow + flow, step.confidence * confidence, (step.images[0], rest.images[1]))
