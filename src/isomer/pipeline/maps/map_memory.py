"""The memory of a shot: what the main network returned, carried along the flow until the picture has changed.

It is renewed at every anchor, so it is never older than `ANCHOR_INTERVAL` frames, and a mistake does not last.
"""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from isomer.flow.correspondence import Correspondence, extend
from isomer.flow.key_frames import MAX_KEY_DISTANCE
from isomer.flow.network_input import NetworkInput
from isomer.flow.warp import carry_map, resize_map, warp_backward
from isomer.masks import Probability
from isomer.pipeline.maps.screen_text import leave_out_page
from isomer.runtime.backends.shared_dinov2 import FrameFeatures
from isomer.runtime.networks.hair import find_hair_in_frame
from isomer.system.timing import timed

PERSISTENCE = np.float32(0.6)
"""Factor by which the weight of an earlier map falls with each key frame, where nothing changes."""
_MAX_PICTURE_CHANGE = 0.1  # changed area, as a fraction of that of the object, above which the main network runs again


@dataclass
class _Recalled:
    """The main network's result for an earlier key frame."""

    result: NDArray[np.float32]
    age: int = 0  # in frames
    link: Correspondence | None = None  # from the present key frame to that one

    def advance(self, backward: Correspondence, frames: int) -> Correspondence:
        """Go on to the next key frame, and return the link from there."""
        self.age, self.link = self.age + frames, extend(self.link, backward)
        return self.link


class MapMemory:
    """Gives the key frames of a video their probability maps, and runs the main network only where it is stale.

    Args:
        key_interval: Largest distance in frames between two runs of the main network.
    """

    def __init__(self, key_interval: int) -> None:
        self._key_interval = key_interval
        self._map: _Recalled | None = None
        self._hair: Probability | None = None  # in the frame of that map

    @timed("memory")
    def update(
        self, inputs: NetworkInput, predict: Callable[[], Probability], backward: Correspondence | None, frames: int
    ) -> Probability:
        """Return the map of the next key frame, float32 [h, w].

        Args:
            inputs: Input of the main network.
            predict: Runs the main network on it.
            backward: Correspondence to the key frame before; None to start anew, after a cut and at an anchor.
            frames: Distance to that key frame.
        """
        probability = self._recall_map(backward, frames) if backward else None
        if probability is None:
            probability = predict()
            self._map = _Recalled(probability)
        return leave_out_page(probability, inputs.images[0])

    def find_hair(self, inputs: NetworkInput, features: FrameFeatures) -> Probability:
        """Return the map of hair of the key frame of the last `update`; call it after each."""
        assert self._map is not None
        if self._map.link and self._hair is not None:
            return carry_map(self._hair, self._map.link.flow)
        self._hair = find_hair_in_frame(features.recall(inputs.images[0]), self._map.result)
        return self._hair

    def _recall_map(self, backward: Correspondence, frames: int) -> Probability | None:
        """Return the main network's last map as it lies in this frame, or None if it is stale."""
        assert self._map is not None
        if self._map.age + frames + MAX_KEY_DISTANCE > self._key_interval:  # the next key frame may be too late
            return None
        link, probability = self._map.advance(backward, frames), self._map.result
        return None if has_changed(probability, link) else resize_map(carry(probability, link), *probability.shape)


def has_changed(probability: Probability, link: Correspondence) -> bool:
    """Return whether a map is stale. A change anywhere in the picture counts, because somebody may walk in."""
    return bool(1 - link.confidence.mean() > _MAX_PICTURE_CHANGE * (probability >= 0.5).mean())


def carry(values: NDArray[np.float32], link: Correspondence) -> NDArray[np.float32]:
    """Return a map of another frame as it lies in this one, at the resolution of the flow."""
    return warp_backward(resize_map(values, *link.confidence.shape), link.flow)
