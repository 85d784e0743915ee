"""Run the network on key frames, in batches."""

from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from itertools import groupby, islice
from threading import Lock

import numpy as np
from numpy.typing import NDArray

from isomer.flow.network_input import NetworkInput
from isomer.masks import Probability
from isomer.pipeline.maps.key_intervals import KeyFrame
from isomer.runtime import Backend
from isomer.system.timing import timed


class BatchRunner:
    """Runs a backend on batches of key frames; threads take turns.

    Args:
        backend: Runs the network.
        batch: Number of frames per network call.
        views: Number of views per frame.
    """

    def __init__(self, backend: Backend, batch: int, views: int) -> None:
        self._backend, self._lock = backend, Lock()
        self._batch, self._views = batch, views

    def run(self, key_frames: Iterator[KeyFrame]) -> Iterator[tuple[KeyFrame, Callable[[], Probability]]]:
        """Yield the key frames, each with a function that returns its probability map, float32 [h, w].

        The network runs on a batch when the first of its maps is requested.
        """
        for _, alike in groupby(key_frames, lambda key: key.network_input.images.shape):  # bars may change
            while batch := list(islice(alike, self._batch)):
                get_maps = cache(partial(self.predict, [key.network_input for key in batch]))
                for position in range(len(batch)):
                    yield batch.pop(0), partial(_pick, get_maps, position)

    def warm_up(self, width: int, height: int) -> None:
        """Run the network once on blank input of this size, because backends compile at the first call."""
        blank = np.zeros((self._views, height, width, 3), np.uint8)
        self.predict([NetworkInput(blank, blank)] * self._batch)

    @timed("network")
    def predict(self, inputs: Sequence[NetworkInput]) -> NDArray[np.float32]:
        """Return the average of the maps of each frame's views, [B, h, w]."""
        images, flows = (np.concatenate(views) for views in zip(*inputs, strict=True))
        with self._lock:
            maps = self._backend(images, flows)
        maps = maps.reshape(-1, self._views, *maps.shape[1:])
        unmirrored = [maps[:, view, :, :: -1 if view % 2 else 1] for view in range(self._views)]
        return np.asarray(np.mean(unmirrored, axis=0), np.float32)


def _pick(get_maps: Callable[[], NDArray[np.float32]], position: int) -> Probability:
    return np.asarray(get_maps()[position])
