"""The backend of `isomer_dinov2`, whose graph leaves out DINOv2: the package has room for one copy only."""

from collections import deque
from collections.abc import Callable

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.runtime.backend import Backend
from isomer.runtime.devices import Runtime
from isomer.runtime.network import load_network
from isomer.weights import DEFAULT_MODEL

_CELL, _PATCH = 16, 14  # stride of the features in the network's input, and in that of DINOv2
_KEPT = 4  # number of results; the network sees a frame in at most so many views


class FrameFeatures:
    """Runs DINOv2 on the frames that the main network reads; the last results are kept for the map of hair."""

    def __init__(self, runtime: Runtime, threads: int | None = None) -> None:
        self._dinov2 = load_network("dinov2", runtime, threads=threads)
        self._recent: deque[tuple[NDArray[np.uint8], NDArray[np.float32]]] = deque(maxlen=_KEPT)

    def __call__(self, frame: NDArray[np.uint8]) -> NDArray[np.float32]:
        """Return the features of an RGB frame, uint8 [H, W, 3], as the network takes them: [H / 16, W / 16, 768]."""
        height, width = frame.shape[:2]
        image = np.asarray(cv2.resize(frame, (width // _CELL * _PATCH, height // _CELL * _PATCH)), np.uint8)
        features = np.asarray(self._dinov2({"image": image[None]})[0][0], np.float32)
        self._recent.append((frame.copy(), features))
        return features

    def recall(self, frame: NDArray[np.uint8]) -> NDArray[np.float32]:
        """Return the features of a frame; DINOv2 runs only if the frame is not among the last few."""
        features = next((known for other, known in self._recent.copy() if np.array_equal(other, frame)), None)
        return self(frame) if features is None else features


class SharedDinov2Backend(Backend):
    """DINOv2 and the rest of the network, one after the other, in OpenVINO or ONNX Runtime; see `Backend`."""

    stride, workers = 2 * _CELL, 1

    def __init__(self, runtime: Runtime, threads: int | None = None) -> None:
        self.features = FrameFeatures(runtime, threads)
        self._fuse = load_network(DEFAULT_MODEL, runtime, threads=threads, is_light=True)

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`."""
        features = np.stack([self.features(frame) for frame in frames])
        (probabilities,) = self._fuse({"frames": frames, "flows": flows, "features": features})
        return lambda: probabilities
