"""Exponential moving average of a network's weights."""

import copy
from collections.abc import Iterable, Sequence

import torch
from torch import Tensor, nn


class MovingAverage[Module: nn.Module]:
    """Average of a network's weights over the steps, with its latest buffers, such as batch statistics.

    In the first steps the decay is lower, (step + 1) / (step + 10), to reduce the effect of the random initial weights.
    """

    def __init__(self, model: Module, decay: float):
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
