"""The state of a training of the small networks, from which a stopped run goes on."""

from __future__ import annotations

from pathlib import Path

import torch
from safetensors.torch import save_file
from torch import nn

from isomer.system.files import atomic_path


class TrainingProgress:
    """Writes the averaged weights of a training, and its whole state beside them with the suffix `.state`."""

    def __init__(self, network: nn.Module, average: nn.Module, optimizer: torch.optim.Optimizer, weights: Path) -> None:
        self._parts: tuple[nn.Module | torch.optim.Optimizer, ...] = network, average, optimizer
        self._average, self._weights, self._state = average, weights, weights.with_suffix(".state")

    def resume(self) -> int:
        """Load the state, if there is one, and return the number of finished steps."""
        if not self._state.exists():
            return 0
        step, *stored = torch.load(self._state, weights_only=True)
        for part, values in zip(self._parts, stored, strict=True):
            part.load_state_dict(values)
        return int(step)

    def save(self, step: int) -> None:
        """Write the state and the weights after a step."""
        with atomic_path(self._state) as temporary:
            torch.save([step, *(part.state_dict() for part in self._parts)], temporary)
        with atomic_path(self._weights) as temporary:
            save_file({name: value.contiguous() for name, value in self._average.state_dict().items()}, temporary)
