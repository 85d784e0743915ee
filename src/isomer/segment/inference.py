"""Run the network on key frames, in batches."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterator
from itertools import islice
from threading import Lock

import numpy as np
from numpy.typing import NDArray

from isomer.masks import Probability
from isomer.runtime import Backend
from isomer.segment.key_frames import KeyFrame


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

    def run(self, key_frames: Iterator[KeyFrame], workers: int) -> Iterator[tuple[KeyFrame, Probability]]:
        """Yield the key frames with their probability maps, float32 [h, w], with up to `workers` calls in progress."""
        ahead = 0  # the first map shall not wait for other batches
        pending: deque[tuple[list[KeyFrame], Callable[[], NDArray[np.float32]]]] = deque()
        try:
            while batch := list(islice(key_frames, self._batch)):
                inputs = [key_frame.network_input for key_frame in batch if key_frame.network_input]
                images, flows = (np.concatenate(views) for views in zip(*inputs, strict=True))
                with self._lock:
                    pending.append((batch, self._backend.start(images, flows)))
                if len(pending) > ahead:
                    finished, get_result = pending.popleft()
                    yield from zip(finished, self._average_views(get_result()), strict=True)
                    ahead = workers if workers > 1 else 0
            while pending:
                finished, get_result = pending.popleft()
                yield from zip(finished, self._average_views(get_result()), strict=True)
        finally:
            for _, get_result in pending:  # the stream was closed early
                get_result()

    def warm_up(self, width: int, height: int) -> None:
        """Run the network once on blank input of this size, because backends compile at the first call."""
        blank = np.zeros((self._batch * self._views, height, width, 3), np.uint8)
        with self._lock:
            self._backend(blank, blank)

    def _average_views(self, maps: NDArray[np.float32]) -> NDArray[np.float32]:
        """Average the maps of each frame's views: from [B V, h, w] to [B, h, w]."""
        maps = maps.reshape(-1, self._views, *maps.shape[1:])
        unmirrored = [maps[:, view, :, :: -1 if view % 2 else 1] for view in range(self._views)]
        return np.asarray(np.mean(unmirrored, axis=0), np.float32)
