"""Parts of the Transformer encoders: patches and stochastic depth."""

import torch
from torch import Tensor, nn


class PatchEmbed(nn.Module):
    """Strided convolution, then a norm."""

    def __init__(self, inputs: int, outputs: int, kernel: int, stride: int, padding: int = 0) -> None:
        super().__init__()
        self.proj = nn.Conv2d(inputs, outputs, kernel, stride, padding)
        self.norm = nn.LayerNorm(outputs)

    def forward(self, x: Tensor) -> Tensor:
        """Convert [B, C, H, W] to [B, H / stride, W / stride, outputs]."""
        embedded: Tensor = self.norm(self.proj(x).permute(0, 2, 3, 1))
        return embedded


class DropPath(nn.Module):
    """Drops a residual branch for random samples during training.

    Huang et al., Deep Networks with Stochastic Depth, ECCV 2016.

    Args:
        rate: Probability that the branch of a sample is dropped, in [0, 1). The others are scaled by 1 / (1 - rate).
    """

    def __init__(self, rate: float) -> None:
        super().__init__()
        self.rate = rate

    def forward(self, branch: Tensor) -> Tensor:
        """Return the branch [B, ...] with some samples set to 0."""
        if not self.training or self.rate == 0.0:
            return branch
        keep = 1.0 - self.rate
        shape = (branch.shape[0],) + (1,) * (branch.ndim - 1)
        mask = torch.empty(shape, dtype=branch.dtype, device=branch.device).bernoulli_(keep)
        return branch * mask / keep


def drop_path_rates(depths: tuple[int, ...], last: float) -> list[list[float]]:
    """Return the rate of each block by stage, growing linearly with depth from 0 to `last`."""
    total = sum(depths)
    rates = iter([last * index / max(total - 1, 1) for index in range(total)])
    return [[next(rates) for _ in range(depth)] for depth in depths]
