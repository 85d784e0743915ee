"""The main network's maps: as votes for the tracker, as the maps of key frames without it, and for a camera."""

from collections.abc import Callable, Iterator
from functools import partial

import numpy as np
from numpy.typing import NDArray

from isomer.flow import ANCHOR_INTERVAL
from isomer.flow.frame_window import FrameWindow
from isomer.flow.network_input import View
from isomer.masks import Probability, probability_to_uint8
from isomer.objects.faint_objects import add_all_traces, add_faint_objects, add_twins
from isomer.objects.filling.detail_inputs import KnownMap
from isomer.objects.frame_maps import FrameMaps
from isomer.objects.main_object import keep_main_object
from isomer.pipeline.map_task import MapTask
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.pipeline.maps.live_frames import Request
from isomer.pipeline.maps.map_memory import MapMemory
from isomer.pipeline.maps.screen_text import leave_out_page
from isomer.pipeline.stream_networks import StreamNetworks
from isomer.tracking.votes import Vote


def prepare_vote(
    networks: StreamNetworks, is_for_hiding: bool, frames: FrameWindow, position: int, view: View
) -> Callable[[], Vote]:
    """Read a frame of a shot, and return what runs the main network on it."""
    inputs = networks.inputs.create_in_shot(frames, position, view)
    add_bystanders = _choose_bystanders(networks, is_for_hiding)
    return lambda: Vote(view.turn(leave_out_page(networks.predict(inputs), inputs.images[0])), add_bystanders)


def _choose_bystanders(networks: StreamNetworks, is_for_hiding: bool) -> Callable[[Probability], Probability]:
    """Return what adds the bystanders to a map of the main network."""
    if not networks.preset.has_faint_bystanders:
        return np.asarray
    return add_all_traces if is_for_hiding else add_faint_objects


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
            known.append(KnownMap(self._last_map, to_remembered))
        self._last_map = networks.detail(request.frame.decoded, self._choose_objects(rough), neighbors, known)
        return self._last_map

    def add_hair(self, maps: FrameMaps) -> FrameMaps:
        """Return the maps of a frame with the newest map of hair, which is coarse enough to hold for some frames."""
        return maps._replace(hair=self._hair)

    def _choose_objects(self, probability: Probability) -> Probability:
        if not (self._task.is_for_hiding or self._task.has_objects):
            return keep_main_object(probability)
        return _choose_bystanders(self._networks, self._task.is_for_hiding)(probability)
