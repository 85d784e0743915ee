"""Interpolate the probability maps of the frames between two key frames along the optical flow.

Where little moves, the average of two warped maps is about as good as a map of the network, and much cheaper.
"""

from collections.abc import Sequence
from functools import cached_property

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer import opencv
from isomer.flow.correspondence import IntermediateFrame
from isomer.flow.warp import locate_sources, look_up, resize_map, resize_part
from isomer.masks import WHOLE, Mask, Probability, Window, find_window

_MIN_CONFIDENCE = 1e-3
"""Confidence where there is none: then the nearer key frame decides."""
_RELIABLE = 0.5  # confidence above which the flow has found the same thing in a key frame
_COARSE = 4  # side in pixels of the cells in which the way of an object is found
_SAMPLE_STEP = 8  # pixels between the places at which the flow is read to find a window
_NEIGHBORS = np.ones((3, 3), np.uint8)


def interpolate_frame(before: Probability, after: Probability, between: IntermediateFrame) -> Probability:
    """Return the probability map of a frame between two key frames, at the size of their maps.

    It is the average of the two warped maps, weighted by nearness in time and by the confidence of the flow.

    Args:
        before: Probability map of the key frame before, float32 [h, w] in [0, 1].
        after: Probability map of the key frame after, of the same size.
        between: The intermediate frame.
    """
    interpolator = Interpolator(between, before.shape)
    return interpolator.blend(*interpolator.carry(before, after))


def find_way(between: IntermediateFrame, before: Mask, after: Mask) -> Window:
    """Return the part of a frame in which objects can be, given their masks in both key frames.

    That is around both masks, and wherever the flow leads into one: a shaking camera leaves the straight way.
    """
    way, sampled = before | after, np.s_[::_SAMPLE_STEP, ::_SAMPLE_STEP]
    for mask, flow in zip((before, after), between.list_flows(), strict=True):
        small = np.ascontiguousarray(mask[sampled]).view(np.uint8)
        way[sampled] |= look_up(small, locate_sources(flow, small.shape)) > 0
    return find_window(way, 2 * _SAMPLE_STEP)


class Interpolator:
    """Carries the maps of two key frames to one frame between them. All its maps share the work on the flow.

    Args:
        between: The frame.
        shape: Height and width of the maps.
        window: Part of the frame that is computed, see `find_way`. Its results are of this part, until `paste`.
    """

    def __init__(self, between: IntermediateFrame, shape: tuple[int, ...], window: Window = WHOLE) -> None:
        self.between, self.window, self._shape = between, window, shape
        self._sources = [locate_sources(flow, shape, window) for flow in between.list_flows()]
        before, after = between.to_before.confidence, between.to_after.confidence
        if shape[0] < len(before):  # the share is computed where that is faster
            before, after = resize_map(before, *shape), resize_map(after, *shape)
        position = between.position
        weight_after = opencv.add_weighted(after, position, after, 0, position * _MIN_CONFIDENCE)
        total = opencv.add_weighted(before, 1 - position, after, position, _MIN_CONFIDENCE)
        self._share = self.crop(np.divide(weight_after, total, out=total))

    def crop(self, values: NDArray[np.float32]) -> NDArray[np.float32]:
        """Return the window of a smooth map of any size."""
        return resize_part(values, self._shape, self.window)

    def paste(self, part: Probability) -> Probability:
        """Return the map of the frame for that of the window."""
        whole = np.zeros(self._shape, np.float32)
        whole[self.window] = part
        return whole

    def carry(self, before: Probability, after: Probability) -> tuple[Probability, Probability]:
        """Return the maps of both key frames as they lie in this frame."""
        return look_up(before, self._sources[0]), look_up(after, self._sources[1])

    def blend(self, before: Probability, after: Probability) -> Probability:
        """Return the average of two carried maps, weighted by nearness in time and by the confidence of the flow."""
        blended = after - before
        blended *= self._share
        blended += before
        return blended

    def draw_object(self, before: Probability, after: Probability, *, trusts_flow: bool = True) -> Probability:
        """Return the map of an object without its ghosts, given its maps in the key frames.

        The flow of a fast background leads into the object that hides it in a key frame, which smears the object over
        it. So off the object's straight way from one key frame to the other, both have to show it. But that way is
        only a guess, which a thing with a motion of its own leaves. With `trusts_flow`, a reliable flow overrules it.
        The tracker does without: it finds such things itself, and on plain ground any flow seems reliable.
        """
        from_before, from_after = self.carry(before, after)
        masks = _shrink(before[self.window]), _shrink(after[self.window])
        way = cv2.dilate(masks[0] | masks[1] | _move_to_middle(masks, self.between.position), _NEIGHBORS)
        is_on_way = cv2.resize(way, self._share.shape[::-1], interpolation=cv2.INTER_NEAREST)
        # Of the two key frames, the one that shows more of the object has to match this frame.
        if trusts_flow:
            is_on_way = is_on_way | np.where(from_before > from_after, *self._is_reliable)
        in_both = np.minimum(from_before, from_after)
        return opencv.copy_to(self.blend(from_before, from_after), is_on_way, in_both)

    @cached_property
    def _is_reliable(self) -> list[Mask]:
        """Where the flow to the key frame before is reliable, and where that to the one after is."""
        return [self.crop(link.confidence) > _RELIABLE for link in (self.between.to_before, self.between.to_after)]

    def find_middle(self, before: Probability, after: Probability) -> Mask:
        """Return where an object is in this frame if it moves on a straight line."""
        middle = _move_to_middle((_shrink(before[self.window]), _shrink(after[self.window])), self.between.position)
        return opencv.resize(middle, self._share.shape[::-1], interpolation=cv2.INTER_NEAREST) > 0


def _shrink(probability: Probability) -> NDArray[np.uint8]:
    height, width = probability.shape
    size = max(width // _COARSE, 1), max(height // _COARSE, 1)
    return (opencv.resize(probability, size, interpolation=cv2.INTER_AREA) > 0.1).view(np.uint8)


def _move_to_middle(masks: Sequence[NDArray[np.uint8]], position: float) -> NDArray[np.uint8]:
    """Return the masks of two frames in one, moved to where their center is at a position between them."""
    middle, moments = np.zeros_like(masks[0]), [cv2.moments(mask) for mask in masks]
    if all(values["m00"] for values in moments):
        first, last = (np.array([values["m10"], values["m01"]]) / values["m00"] for values in moments)
        for mask, fraction in zip(masks, (position, position - 1), strict=True):
            shift = np.column_stack([np.eye(2), fraction * (last - first)])
            middle |= opencv.warp_affine(mask, shift, mask.shape[::-1])
    return middle
