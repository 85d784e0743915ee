"""Detail for the tracker's maps. It counts only where they are weak: elsewhere it would let parts blink."""

from __future__ import annotations

import cv2
import numpy as np

from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import Interpolator
from isomer.flow.warp import resize_map
from isomer.masks import Probability, label_regions, remove_regions
from isomer.objects.tracking.filling import Detail
from isomer.stream import map_memory
from isomer.stream.detail import DetailRefiner
from isomer.stream.interpolated_frames import measure_doubt
from isomer.system.timing import timed

_MIN_WEIGHT = 0.75  # of detail anywhere in a frame, below which it would change hardly any pixel of the mask
_NEAR = np.ones((7, 7), np.uint8)  # the pixels around a disagreement of two maps that get detail too
_SPECK, _SPECK_SHARE = 24, 0.01  # area of a speck, at most: in pixels, and as a fraction of that of all objects


class TrackedDetail(Detail):
    """Draws the frames of the tracker.

    Args:
        refiner: Adds the detail.
        key_weight: Its weight in key frames. Up to 0.5 it changes the mask only where SAM 2 is the less sure of both.
    """

    def __init__(self, refiner: DetailRefiner, key_weight: float) -> None:
        self._refiner, self._key_weight = refiner, key_weight

    @timed("detail")
    def draw_key(self, frames: FrameWindow, position: int, rough: Probability) -> Probability:
        """Return the map of a key frame. Its neighbors show what moves, such as a twig in front of the object."""
        if not (self._key_weight and self._refiner.is_on):
            return rough
        neighbors = [frames.link(position, other) for other in (position - 1, position + 1) if other in frames]
        detailed = resize_map(self._refiner(frames.frame(position).decoded, rough, neighbors), *rough.shape)
        return np.asarray(rough + np.float32(self._key_weight) * (detailed - rough), np.float32)

    def draw_small(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Probability:
        """Return the map of a frame that has a small close-up. Its outline is coarse, so detail counts everywhere."""
        return self._refine(interpolator, before, after, rough) if self._refiner.is_on else rough

    def draw_between(self, interpolator: Interpolator, before: Probability, after: Probability) -> Probability:
        """Return the map of a frame between two with maps, with detail where both disagree and the flow fails."""
        carried = interpolator.carry(before, after)
        rough, between = interpolator.draw_object(before, after, carried), interpolator.between
        if not self._refiner.is_on or measure_doubt(before, after, between) <= map_memory.RULES.max_outline_doubt:
            return rough
        rough = _remove_specks(rough)
        disagreement = cv2.blur(cv2.dilate(cv2.absdiff(*carried), _NEAR), _NEAR.shape)
        weight = 2 * disagreement * resize_map(1 - between.measure_reliability(), *rough.shape)
        if weight.max() < _MIN_WEIGHT:
            return rough
        detailed = self._refine(interpolator, before, after, rough)
        return np.asarray(rough + np.minimum(weight, 1) * (detailed - rough), np.float32)

    @timed("detail")
    def _refine(
        self, interpolator: Interpolator, before: Probability, after: Probability, rough: Probability
    ) -> Probability:
        frame, _, *links = interpolator.between
        known = list(zip((before, after), links, strict=True))
        return resize_map(self._refiner(frame.decoded, rough, links, known), *rough.shape)


def _remove_specks(probability: Probability) -> Probability:
    """Return a map without the dots that a failing flow scatters around an object."""
    _, labels = label_regions(probability)
    areas = np.bincount(labels[labels > 0], minlength=1)
    return remove_regions(probability, (areas > 0) & (areas < min(_SPECK, _SPECK_SHARE * areas.sum())))
