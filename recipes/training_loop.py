"""The loop that trains the edge network. A stopped training goes on from its last saved state."""

from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import torch
from safetensors.torch import save_file
from torch import Tensor, nn

from isomer.system.files import atomic_path
from isomer.training.ema import MovingAverage

_WARM_UP = 100  # steps in which the learning rates rise to their peaks


class Schedule(NamedTuple):
    """How a network is trained."""

    steps: int
    decay: float  # last fraction of the steps, in which the learning rates fall to 0
    max_gradient: float  # norm to which the gradient is clipped
    average: float  # weight of the earlier steps in the moving average of the weights
    save_every: int  # steps

    def remaining(self, step: int) -> float:
        """Return the steps that are left at a step, counted from 1, as a fraction of those of the decay."""
        return (self.steps + 1 - step) / (self.decay * self.steps)


class ParameterGroup(NamedTuple):
    """Parameters with their peak learning rate."""

    parameters: list[nn.Parameter]
    rate: float


def train_network[Network: nn.Module](
    network: Network,
    groups: Sequence[ParameterGroup],
    compute_loss: Callable[[int, Network], Tensor],
    schedule: Schedule,
    weights: Path,
) -> Network:
    """Train a network with AdamW, and return the moving average of its weights.

    Args:
        network: The network.
        groups: Its parameters.
        compute_loss: Returns the loss of a step, given its number from 1 and the average so far.
        schedule: Length and settings of the training.
        weights: File for the average. The whole state is written beside it, with the suffix `.state`.
    """
    # The fastest layout for convolutions.
    network.train().to(memory_format=torch.channels_last)
    parameters = [{"params": group.parameters} for group in groups]
    optimizer = torch.optim.AdamW(parameters, betas=(0.9, 0.98), weight_decay=0.02, fused=True)
    average = MovingAverage(network, schedule.average)
    parts: list[nn.Module | torch.optim.Optimizer] = [network, average.model, optimizer]
    state, finished = weights.with_suffix(".state"), 0
    if state.exists():
        finished, *stored = torch.load(state, weights_only=True)
        for part, values in zip(parts, stored, strict=True):
            part.load_state_dict(values)

    losses = []
    for step in range(finished + 1, schedule.steps + 1):
        for settings, group in zip(optimizer.param_groups, groups, strict=True):
            settings["lr"] = group.rate * min(step / _WARM_UP, 1, schedule.remaining(step))
        loss = compute_loss(step, average.model)
        optimizer.zero_grad()
        loss.backward()  # type: ignore[no-untyped-call]
        nn.utils.clip_grad_norm_(network.parameters(), schedule.max_gradient)
        optimizer.step()
        average.update(network, step)
        losses.append(loss.item())
        if step % schedule.save_every == 0 or step == schedule.steps:
            print(f"step {step}/{schedule.steps}  loss {fmean(losses):.4f}", flush=True)
            losses.clear()
            with atomic_path(state) as temporary:
                torch.save([step, *(part.state_dict() for part in parts)], temporary)
            with atomic_path(weights) as temporary:
                save_file({name: value.contiguous() for name, value in average.model.state_dict().items()}, temporary)
    return average.model
