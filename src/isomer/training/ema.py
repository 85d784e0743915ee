"""Exponential moving average of a network's weights, and a short training that returns it."""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Sequence
from typing import Generic, TypeVar

import torch
from torch import Tensor, nn

_Module = TypeVar("_Module", bound=nn.Module)


class MovingAverage(Generic[_Module]):
    """Average of a network's weights over the steps, with its latest buffers, such as batch statistics.

    In the first steps the decay is lower, (step + 1) / (step + 10), to reduce the effect of the random initial weights.
    """

    def __init__(self, model: _Module, decay: float):
        self.model = copy.deepcopy(model).eval().requires_grad_(False)
        self.decay = decay
        saved = model.state_dict().keys()  # the other buffers are constant, such as the weights of DINOv2
        self._buffers = [name for name, _ in model.named_buffers() if name in saved]

    @torch.no_grad()
    def update(self, model: nn.Module, step: int) -> None:
        """Add the weights after `step`."""
        decay = min(self.decay, (step + 1) / (step + 10))
        parameters = [parameter.detach() for parameter in model.parameters()]
        torch._foreach_lerp_(list(self.model.parameters()), parameters, 1 - decay)
        for name in self._buffers:
            self.model.get_buffer(name).copy_(model.get_buffer(name))

    @torch.no_grad()
    def fit_batch_norm(self, batches: Iterable[Sequence[Tensor | None]]) -> None:
        """Give batch norm its mean statistics on some inputs, until the next update.

        PyTorch's `update_bn` takes only one input, and would turn dropout on.
        """
        layers = [layer for layer in self.model.modules() if isinstance(layer, nn.BatchNorm2d)]
        for count, inputs in enumerate(batches, 1):
            for layer in layers:
                layer.train().momentum = 1 / count
            self.model(*inputs)
        self.model.eval()


def train_average(
    model: _Module, compute_loss: Callable[[], Tensor], steps: int, rate: float, weight_decay: float
) -> _Module:
    """Train the small networks beside the main one, and return the average of the weights.

    `compute_loss` returns the loss of the next batch. The learning rate needs no decay, because of the average.
    """
    parameters = [parameter for parameter in model.parameters() if parameter.requires_grad]
    optimizer = torch.optim.AdamW(parameters, rate, betas=(0.9, 0.98), weight_decay=weight_decay)
    average = MovingAverage(model, 0.998)
    for step in range(steps):
        optimizer.param_groups[0]["lr"] = rate * min((step + 1) / 100, 1)
        loss = compute_loss()
        optimizer.zero_grad()
        loss.backward()  # type: ignore[no-untyped-call]
        torch.nn.utils.clip_grad_norm_(parameters, 2.0)
        optimizer.step()
        average.update(model, step)
        if (step + 1) % 100 == 0:
            print(f"step {step + 1}/{steps}  loss {loss.item():.3f}", flush=True)
    return average.model
