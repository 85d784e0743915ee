"""Batch norm over all processes on any device; that of PyTorch needs a GPU."""

import torch.distributed as dist
from torch import Tensor, nn
from torch.autograd import Function


class _Sum(Function):
    """Sum over all processes, with its gradient; PyTorch's is deprecated, and its successor private."""

    @staticmethod
    def forward(_: object, values: Tensor) -> Tensor:
        total = values.clone()
        dist.all_reduce(total)
        return total

    @staticmethod
    def backward(context: object, *gradients: Tensor) -> Tensor:
        return _Sum.forward(context, *gradients)


class SharedBatchNorm2d(nn.BatchNorm2d):
    """Batch norm with the statistics of all processes, whose batches need to have the same size."""

    def forward(self, x: Tensor) -> Tensor:
        """Normalize [B, C, H, W]."""
        if not self.training:
            return super().forward(x)
        assert self.running_mean is not None
        assert self.running_var is not None
        assert self.momentum is not None
        assert self.num_batches_tracked is not None
        dtype, x = x.dtype, x.float()  # float16 with autocast, which is too coarse for the statistics
        processes = dist.get_world_size()
        mean: Tensor = _Sum.apply(x.mean((0, 2, 3))) / processes
        centered = x - mean[:, None, None]
        variance: Tensor = _Sum.apply(centered.square().mean((0, 2, 3))) / processes
        count = processes * x.numel() / x.shape[1]
        self.running_mean.lerp_(mean.detach(), self.momentum)
        self.running_var.lerp_(variance.detach() * count / (count - 1), self.momentum)
        self.num_batches_tracked += 1
        scale = self.weight * (variance + self.eps).rsqrt()
        return (centered * scale[:, None, None] + self.bias[:, None, None]).to(dtype)


def share_batch_norm(module: nn.Module) -> None:
    """Replace each batch norm of a module by a `SharedBatchNorm2d` with the same weights."""
    for name, child in module.named_children():
        if isinstance(child, nn.BatchNorm2d):
            shared = SharedBatchNorm2d(child.num_features, child.eps, child.momentum)
            shared.load_state_dict(child.state_dict())
            setattr(module, name, shared)
        else:
            share_batch_norm(child)
