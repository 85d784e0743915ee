"""The main network's maps: as votes for the tracker, as the maps of key frames without it, and for a camera."""

from collections.abc import Callable, Iterator
from functools import partial

import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.network_input import CandidateFrame
from isomer.masks import Probability, probability_to_uint8
from isomer.objects.faint_objects import add_all_traces, add_faint_objects, add_twins
from isomer.objects.filling.detail import KnownMap
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.main_object import keep_main_object
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.pipeline.maps.live_frames import Request
from isomer.pipeline.maps.map_memory import MapMemory
from isomer.pipeline.maps.screen_text import leave_out_page
from isomer.pipeline.stream_networks import StreamNetworks


class Voter:
    """Gives the tracker the main network's map of a frame, when it asks for a vote.

    Attributes:
        is_on: Whether the network runs. If not, every vote is empty, and only prompts tell the objects.
    """

    def __init__(self, networks: StreamNetworks) -> None:
        self._networks = networks
        self.is_on = True

    def __call__(self, candidate: CandidateFrame, is_mirrored: bool) -> Probability:
        """Return the vote of a frame, float32 [h, w]. The network may read its mirror image, for a second opinion."""
        if not self.is_on:
            return np.zeros((1, 1), np.float32)
        inputs = candidate.create_input(is_mirrored)
        vote = leave_out_page(self._networks.predict(inputs), inputs.images[0])
        return np.ascontiguousarray(vote[:, ::-1]) if is_mirrored else vote


def predict_key_frames(
    key_frames: Iterator[KeyFrame], networks: StreamNetworks
) -> Iterator[tuple[KeyFrame, Probability]]:
    """Yield each key frame, with `hair` set, and its map. While the picture stays the same, the last map is reused."""
    memory = MapMemory(networks.preset.key_interval)
    for key_frame, run_network in networks.main.run(key_frames):
        inputs = key_frame.network_input
        backward = None
        if key_frame.interval and not key_frame.is_anchor:
            backward = key_frame.interval.backward
        predict = partial(_predict_with_twins, run_network, inputs.images[0], networks)
        probability = memory.update(inputs, predict, backward, key_frame.distance)
        if networks.features:
            key_frame = key_frame._replace(hair=memory.find_hair(inputs, networks.features))
        yield key_frame, probability
        del key_frame  # its frames may be large


def _predict_with_twins(
    run_network: Callable[[], Probability], image: NDArray[np.uint8], networks: StreamNetworks
) -> Probability:
    probability = run_network()
    if networks.features:
        probability = add_twins(probability, networks.features.recall(image))
    return probability


class LivePredictor:
    """Runs the slow networks on those frames of a camera for which there is time."""

    def __init__(self, networks: StreamNetworks, task: MapTask) -> None:
        self._networks = networks
        self._task = task
        self._memory = MapMemory(networks.preset.key_interval)
        self._age = 0  # frames since the memory began anew
        self._last_map: Probability | None = None
        self._hair: NDArray[np.uint8] | None = None

    def __call__(self, request: Request) -> Probability:
        """Return the map of a frame, with detail."""
        networks = self._networks
        # The memory begins anew after a cut, and in time, so that a mistake does not last.
        self._age += request.distance
        if request.backward is None or self._age >= ANCHOR_INTERVAL:
            self._age = 0
        to_remembered = request.backward if self._age else None

        inputs = networks.inputs.create_input(request.frame, request.earlier)
        rough = self._memory.update(inputs, partial(networks.predict, inputs), to_remembered, request.distance)
        if networks.features:
            self._hair = probability_to_uint8(self._memory.find_hair(inputs, networks.features))

        neighbors = [request.backward] if request.backward else []
        known: list[KnownMap] = []
        if to_remembered and self._last_map is not None:
            known.append((self._last_map, to_remembered))
        self._last_map = networks.detail(request.frame.decoded, self._choose_objects(rough), neighbors, known)
        return self._last_map

    def add_hair(self, maps: FrameMaps) -> FrameMaps:
        """Return the maps of a frame with the newest map of hair, which is coarse enough to hold for some frames."""
        return maps._replace(hair=self._hair)

    def _choose_objects(self, probability: Probability) -> Probability:
        if not (self._task.is_for_hiding or self._task.has_objects):
            return keep_main_object(probability)
        if not self._networks.preset.has_faint_bystanders:
            return probability
        if self._task.is_for_hiding:
            return add_all_traces(probability)
        return add_faint_objects(probability)
