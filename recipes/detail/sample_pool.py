"""A pool of samples, each of which is used several times. Other processes draw new ones, which replace the oldest."""

import multiprocessing
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from itertools import count
from threading import Event, Thread
from typing import Any

import cv2
import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from isomer.system.process_settings import keep_freed_memory

type Samples = Mapping[str, NDArray[Any]]
"""Some samples: arrays by name, with one sample per row."""
type DrawSamples = Callable[[np.random.Generator], Samples]

_worker_state: dict[str, DrawSamples] = {}


class SamplePool:
    """The newest samples of a training.

    Attributes:
        tensors: Tensors by name, with `capacity` rows. Unused rows are 0.
        size: Number of used rows.
        added: Number of samples that it has ever had.
    """

    def __init__(self, capacity: int) -> None:
        self.capacity, self.size, self.added = capacity, 0, 0
        self.tensors: dict[str, Tensor] = {}

    def add(self, samples: Samples) -> None:
        """Store samples in place of the oldest ones."""
        amount = len(next(iter(samples.values())))
        rows = torch.arange(self.added, self.added + amount) % self.capacity
        for name, values in samples.items():
            tensor = torch.from_numpy(values)
            if name not in self.tensors:
                self.tensors[name] = tensor.new_zeros(self.capacity, *tensor.shape[1:])
            self.tensors[name][rows] = tensor
        self.added += amount
        self.size = min(self.added, self.capacity)

    @contextmanager
    def refill(self, source: Iterator[Samples]) -> Iterator[None]:
        """Add samples in another thread while the context lasts, and raise the error that may have ended that."""
        is_stopped, errors = Event(), list[Exception]()

        def run() -> None:
            try:
                for samples in source:
                    if is_stopped.is_set():
                        break
                    self.add(samples)
            except Exception as error:
                errors.append(error)

        thread = Thread(target=run)
        thread.start()
        try:
            yield
        finally:
            is_stopped.set()
            thread.join()
        if errors:
            raise errors[0]


@contextmanager
def draw_in_processes(draw: DrawSamples, workers: int, seed: int) -> Iterator[Iterator[Samples]]:
    """Give an endless source of samples."""
    cv2.setNumThreads(1)  # a fork would wait for the threads of OpenCV, which it lacks
    with multiprocessing.Pool(workers, _start_worker, [draw]) as processes:
        yield processes.imap_unordered(_draw, ((seed, number) for number in count()))


def _start_worker(draw: DrawSamples) -> None:
    cv2.setNumThreads(1)
    keep_freed_memory()
    _worker_state["draw"] = draw


def _draw(seed: tuple[int, int]) -> Samples:
    return _worker_state["draw"](np.random.default_rng(seed))
