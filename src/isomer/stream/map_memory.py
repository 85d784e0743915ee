"""The memory of a shot: what the slow networks returned, carried along the flow until the picture has changed.

It is renewed at every anchor, so it is never older than `ANCHOR_INTERVAL` frames, and a mistake does not last.
"""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import Executor
from dataclasses import dataclass
from functools import partial

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence, extend
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.warp import carry_map, resize_map, warp_backward
from isomer.masks import Logits, Probability
from isomer.networks.hair import find_hair_in_frame
from isomer.runtime.shared_dinov2 import FrameFeatures
from isomer.stream.network_input import NetworkInput
from isomer.stream.screen_text import leave_out_page
from isomer.stream.second_opinion import AppearanceFunction, add_logits, follow_logits
from isomer.system.timing import timed

PERSISTENCE = np.float32(0.6)
"""Factor by which the weight of an earlier map falls with each key frame, where nothing changes."""
_MAX_PICTURE_CHANGE = 0.1  # changed area, as a fraction of that of the object, above which the main network runs again
_MAX_OBJECT_CHANGE = 0.35  # changed fraction of the object above which the appearance network runs again


@dataclass
class _Recalled:
    """A network's result for an earlier key frame."""

    result: NDArray[np.float32]
    age: int = 0  # in frames
    link: Correspondence | None = None  # from the present key frame to that one

    def advance(self, backward: Correspondence, frames: int) -> Correspondence:
        """Go on to the next key frame, and return the link from there."""
        self.age, self.link = self.age + frames, extend(self.link, backward)
        return self.link


class MapMemory:
    """Gives the key frames of a video their probability maps, and runs the networks only where it is stale.

    Args:
        compute_appearance: Runs the appearance network; None for no second opinion.
        key_interval: Largest distance in frames between two runs of the main network.
        executor: Runs the appearance network beside the main network; None to run one after the other.
    """

    def __init__(
        self, compute_appearance: AppearanceFunction | None, key_interval: int, executor: Executor | None = None
    ) -> None:
        self._compute_appearance, self._key_interval = compute_appearance, key_interval
        self._executor = executor
        self._last_map: Probability = np.zeros((1, 1), np.float32)  # of the main network, in the key frame before
        self._map: _Recalled | None = None
        self._hair: Probability | None = None  # in the frame of that map
        self._opinion: _Recalled | None = None

    @timed("memory")
    def update(
        self, inputs: NetworkInput, predict: Callable[[], Probability], backward: Correspondence | None, frames: int
    ) -> Probability:
        """Return the map of the next key frame, float32 [h, w].

        Args:
            inputs: Input of the networks.
            predict: Runs the main network on it.
            backward: Correspondence to the key frame before; None to start anew, after a cut and at an anchor.
            frames: Distance to that key frame.
        """
        opinion = self._recall_opinion(backward, frames) if backward and self._opinion else None
        compute_appearance = self._start_appearance(inputs) if opinion is None else None
        probability = self._recall_map(backward, frames) if backward else None
        if probability is None:
            probability = predict()
            self._map = _Recalled(probability)
        self._last_map = probability
        if compute_appearance is not None:
            opinion = compute_appearance()
            self._opinion = _Recalled(opinion)
        if opinion is not None:
            probability = add_logits(probability, opinion)
        return leave_out_page(probability, inputs.images[0])

    def find_hair(self, inputs: NetworkInput, features: FrameFeatures) -> Probability:
        """Return the map of hair of the key frame of the last `update`; call it after each."""
        assert self._map is not None
        if self._map.link and self._hair is not None:
            return carry_map(self._hair, self._map.link.flow)
        self._hair = find_hair_in_frame(features.recall(inputs.images[0]), self._map.result)
        return self._hair

    def _start_appearance(self, inputs: NetworkInput) -> Callable[[], Logits] | None:
        """Return a function that waits for the appearance network; None if there is none."""
        if self._compute_appearance is None:
            return None
        compute = partial(self._compute_appearance, inputs.images[0], inputs.flows[0])
        return self._executor.submit(compute).result if self._executor else compute

    def _recall_map(self, backward: Correspondence, frames: int) -> Probability | None:
        """Return the main network's last map as it lies in this frame, or None if it is stale."""
        assert self._map is not None
        if self._map.age + frames + MAX_KEY_DISTANCE > self._key_interval:  # the next key frame may be too late
            return None
        link, probability = self._map.advance(backward, frames), self._map.result
        return None if has_changed(probability, link) else resize_map(carry(probability, link), *probability.shape)

    def _recall_opinion(self, backward: Correspondence, frames: int) -> Logits | None:
        """Return the appearance network's last result as it lies in this frame, or None if it is stale."""
        assert self._opinion is not None
        link, logits = self._opinion.advance(backward, frames), self._opinion.result
        is_object = (carry(logits, link) > 0) | (carry(self._last_map, backward) >= 0.5)
        is_stale = is_object.any() and 1 - link.confidence[is_object].mean() > _MAX_OBJECT_CHANGE
        return None if is_stale else follow_logits(logits, link)


def has_changed(probability: Probability, link: Correspondence) -> bool:
    """Return whether a map is stale. A change anywhere in the picture counts, because somebody may walk in."""
    return bool(1 - link.confidence.mean() > _MAX_PICTURE_CHANGE * (probability >= 0.5).mean())


def carry(values: NDArray[np.float32], link: Correspondence) -> NDArray[np.float32]:
    """Return a map of another frame as it lies in this one, at the resolution of the flow."""
    return warp_backward(resize_map(values, *link.confidence.shape), link.flow)
