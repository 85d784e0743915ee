"""Where the detail network counts in filled frames, with and without the tracker: only where their maps are weak."""

from itertools import zip_longest

import cv2
import numpy as np

from isomer.flow.correspondence import Correspondence, IntermediateFrame
from isomer.flow.frame_window import FrameWindow
from isomer.flow.interpolation import Interpolator
from isomer.flow.warp import locate_sources, look_up, resize_map
from isomer.masks import Probability, find_outline
from isomer.objects.filling.detail import DetailRefiner
from isomer.objects.filling.detail_inputs import KnownMap
from isomer.objects.filling.filler import Detail, PreviousFrame
from isomer.system.timing import timed

_MAX_OUTLINE_DOUBT = 0.2  # mean doubt of the flow on the outline above which a frame gets detail of its own
_INERTIA = np.float32(0.6)  # weight of the frame before in the detail, where the picture is the same


class NetworkDetail(Detail):
    """Adds the network's detail to the frames between key frames, and to the key frames of the tracker.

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
        return self._refine(interpolator.between, rough, before, after) if self._refiner.is_on else rough

    def draw_between(
        self, interpolator: Interpolator, before: Probability, after: Probability, previous: PreviousFrame | None
    ) -> Probability:
        """Return the map of a frame between two with maps, with detail if the flow fails on its outline."""
        rough = interpolator.draw_object(before, after, trusts_flow=previous is None)
        doubt = interpolator.crop(1 - interpolator.between.measure_reliability())
        if not self._refiner.is_on or cv2.mean(doubt, find_outline(rough >= 0.5))[0] <= _MAX_OUTLINE_DOUBT:
            return interpolator.paste(rough)

        # The main network's outlines are less exact than the detail, so they take all of it. SAM 2's are more exact,
        # so they take it only where the flow fails. Each way scores lower with the rule of the other.
        if previous is None:
            return self._refine(interpolator.between, interpolator.paste(rough), before, after)
        link = previous.estimate_link()
        detailed = self._refine(
            interpolator.between, interpolator.paste(rough), before, after, KnownMap(previous.drawn, link)
        )
        steady = _hold_steady(detailed, previous.drawn, link, interpolator)
        return interpolator.paste(rough + doubt * (steady - rough))

    @timed("detail")
    def _refine(
        self, between: IntermediateFrame, rough: Probability, before: Probability, after: Probability, *more: KnownMap
    ) -> Probability:
        links = between.to_before, between.to_after
        size = between.to_before.confidence.shape[::-1]  # that of the flow, as in the training
        pictures = [image.sample(size) for image in between.key_images]
        known = [KnownMap(*parts) for parts in zip_longest((before, after), links, pictures)]
        return resize_map(self._refiner(between.frame.decoded, rough, links, [*known, *more]), *rough.shape)


def _hold_steady(
    detailed: Probability, previous: Probability, link: Correspondence, interpolator: Interpolator
) -> Probability:
    """Return the window of a map, blended with the frame before: in the same picture, a change would be flicker."""
    carried = look_up(previous, locate_sources(link.flow, detailed.shape, interpolator.window))
    inertia = _INERTIA * cv2.blur(interpolator.crop(link.confidence), (5, 5))
    return np.asarray(cv2.blendLinear(carried, detailed[interpolator.window], inertia, 1 - inertia), np.float32)
