"""PyTorch backend for all devices; the other backends are tested against it."""

from collections.abc import Callable
from pathlib import Path

import numpy as np
import torch
from numpy.typing import NDArray

from isomer.errors import ArgumentError
from isomer.model.network import Isomer
from isomer.model.zoo import create_model
from isomer.runtime.backend import Backend
from isomer.runtime.machine import report_lack_of_memory
from isomer.runtime.uint8_network import Uint8Network


class TorchBackend(Backend):
    """The network in PyTorch, with bfloat16 on CUDA devices that support it, else float32; see `Backend`.

    A network in memory is set to evaluation mode and moved to the device.
    """

    def __init__(self, model: str | Path | Isomer, device: str = "auto"):
        self.network = model if isinstance(model, Isomer) else create_model(model)
        self.stride, self.encoder = self.network.stride, self.network.config.encoder
        self.workers = 1  # a call uses all cores, or the device
        self.device = _device(device)
        self._run = Uint8Network(self.network).eval().to(self.device)
        self._run.to(memory_format=torch.channels_last)
        self._bfloat16 = self.device.type == "cuda" and torch.cuda.is_bf16_supported(including_emulation=False)

    @torch.inference_mode()
    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`."""
        inputs = (torch.from_numpy(images).to(self.device) for images in (frames, flows))
        with report_lack_of_memory(), torch.autocast(self.device.type, torch.bfloat16, enabled=self._bfloat16):
            probabilities = self._run(*inputs)
        array: NDArray[np.float32] = probabilities.float().cpu().numpy()
        return lambda: array


def best_device() -> str:
    """Name the fastest kind of device here: cuda, mps or cpu."""
    reported = {"cuda": torch.cuda.is_available(), "mps": torch.backends.mps.is_available()}
    # Virtual Macs report MPS, but cannot allocate any of its memory.
    return next((name for name, is_reported in reported.items() if is_reported and _can_allocate(name)), "cpu")


def _can_allocate(name: str) -> bool:
    try:
        torch.zeros(1, device=name).cpu()
    except RuntimeError, AssertionError:
        return False
    return True


def _device(name: str) -> torch.device:
    if name != "auto" and not _can_allocate(name):
        raise ArgumentError("device", name, "not available here; use auto or cpu")
    return torch.device(best_device() if name == "auto" else name)
