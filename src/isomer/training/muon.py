"""Muon (Jordan et al., 2024), with which a small network learns in fewer steps than with AdamW.

PyTorch's own takes no kernels of convolutions, and computes in bfloat16, which is slow on most processors.
"""

from collections.abc import Callable
from typing import Any

import torch
from torch import Tensor

_MOMENTUM = 0.95
_MIN_SIDE = 12  # of a matrix; thinner ones are inputs, outputs and depthwise kernels, for which AdamW is better
_ADAM_SIZE = 0.2  # root mean square of AdamW's usual update, so that both take the same learning rate
_POLYNOMIAL, _ITERATIONS = (3.4445, -4.7750, 2.0315), 5  # of Newton and Schulz, as published


class Muon(torch.optim.AdamW):
    """Moves each matrix and kernel equally far in all directions of its momentum; AdamW moves the other parameters."""

    @torch.no_grad()
    def step(self, closure: Callable[[], float] | None = None) -> Any:
        """Update the parameters. That uses up the gradients of the matrices."""
        for group in self.param_groups:
            for parameter in group["params"]:
                if parameter.grad is None or parameter.ndim < 2 or min(parameter.flatten(1).shape) < _MIN_SIDE:
                    continue
                state = self.state[parameter]
                if not state:  # AdamW loads no state without a step
                    state.update(step=torch.zeros(()), momentum=torch.zeros_like(parameter))
                state["momentum"].lerp_(parameter.grad, 1 - _MOMENTUM)
                update = _orthogonalize(parameter.grad.lerp(state["momentum"], _MOMENTUM).flatten(1))
                parameter.mul_(1 - group["lr"] * group["weight_decay"])
                parameter.sub_(update.reshape_as(parameter), alpha=group["lr"] * _ADAM_SIZE * max(update.shape) ** 0.5)
                parameter.grad = None
        return super().step(closure)


def _orthogonalize(matrix: Tensor) -> Tensor:
    """Return the matrix with all its singular values near 1."""
    if matrix.shape[0] > matrix.shape[1]:
        return _orthogonalize(matrix.T).T
    (a, b, c), matrix = _POLYNOMIAL, matrix / torch.linalg.norm(matrix).clamp(min=1e-7)
    for _ in range(_ITERATIONS):
        gram = matrix @ matrix.T
        matrix = a * matrix + (b * gram + c * gram @ gram) @ matrix
    return matrix
