"""RAFT-small optical flow (Teed & Deng, ECCV 2020): better than DIS, and many times slower."""

import cv2
import numpy as np
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.flow.estimator import Flow
from isomer.media import Frame
from isomer.media.images.resize import network_size, resize_image
from isomer.runtime import Runtime
from isomer.runtime.network import load_network

_STRIDE, _MIN_CELLS = 8, 8  # cells of 8 x 8 pixels; with fewer than 8 per side the coarsest level would be empty

type _Image = NDArray[np.uint8]


class RAFTFlow:
    """Estimates flow with the authors' small network and weights.

    Args:
        iterations: Number of refinements; 4 take less than half the time of 12.
        size: Size of the flow: about `size` x `size` pixels with the aspect of the frame, such as 400x224 for 854x480.
        runtime: Backend and device, or the name of a backend; by default the fastest.
        threads: Number of cores to use; by default all, or one if OpenCV uses one, as in a pool of processes.

    Raises:
        InputError: An argument is out of range.
        MissingPackageError: The runtime is not installed.
    """

    def __init__(
        self, iterations: int = 12, size: int = 300, runtime: Runtime | str | None = None, threads: int | None = None
    ):
        if iterations < 1:
            raise ArgumentError("iterations", iterations, "must be 1 or more; the default is 12")
        if not 64 <= size <= 1024:  # its memory grows with the fourth power
            raise ArgumentError("size", size, "must be 64 to 1024 pixels; the default is 300")
        threads = threads or (1 if cv2.getNumThreads() == 1 else None)
        runtime = runtime if isinstance(runtime, Runtime) else Runtime(runtime or "auto")
        self._run = load_network("raft_small", runtime, threads=threads)
        self._iterations = iterations
        self._size = size

    def __call__(self, source: Frame, target: Frame) -> Flow:
        """Return the flow from `source` to `target`, float32 [h, w, 2]."""
        return self.estimate(source.image, target.image)

    def estimate(self, source: _Image, target: _Image) -> Flow:
        """Return the flow between two RGB images, uint8 [H, W, 3]."""
        height, width = source.shape[:2]
        size = network_size(width, height, self._size, _STRIDE, _MIN_CELLS)
        images = {"source": resize_image(source, size)[None], "target": resize_image(target, size)[None]}
        flow: Flow = self._run({**images, "iterations": np.array(self._iterations)})[0][0]
        return flow
