"""Interface of the backends."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:  # `isomer doctor` imports this module even if NumPy is broken
    import numpy as np
    from numpy.typing import NDArray


class Backend(Protocol):
    """Runs the network on a batch.

    Attributes:
        stride: Height and width of the images have to be multiples of it.
        workers: Number of batches to compute in parallel for the highest speed.
    """

    stride: int
    workers: int

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """Start a batch. Up to `workers` + 1 can be started, all from one thread, before their results are read.

        Args:
            frames: RGB images, uint8 [B, H, W, 3].
            flows: Their flow images, uint8 [B, H, W, 3].

        Returns:
            A function that waits for the probabilities of the main object, float32 [B, H, W] in [0, 1].
        """
        ...

    def __call__(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> NDArray[np.float32]:
        """Run a batch and return its probabilities."""
        return self.start(frames, flows)()


def read_encoder(backend: Backend) -> str:
    """Return the encoder of a backend's network: its attribute `encoder`, or without one that of the default model.

    It is empty for an exported file that does not state it.
    """
    return str(getattr(backend, "encoder", "dinov2"))
