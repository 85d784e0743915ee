"""Pruning: removes the hidden channels of a block that the others can replace.

Only a linear projection combines the hidden channels of a block (`isomer.model.hidden`). So the best approximation
without some of them is the projection of the others that fits the outputs for real inputs by least squares (He et al.,
Channel Pruning for Accelerating Very Deep Neural Networks, ICCV 2017). The best channel to remove next has a closed
form (Hassibi and Stork, Second Order Derivatives for Network Pruning: Optimal Brain Surgeon, NeurIPS 1992).
"""

import copy
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

import torch
from torch import Tensor, nn

from isomer.errors import InputError
from isomer.model.hidden import HiddenBlock, hidden_blocks
from isomer.model.network import Isomer
from isomer.training.build import MicroBatches, build_loader, build_samples, count_workers
from isomer.training.config import TrainConfig
from isomer.training.validation import normalize

_MULTIPLE = 8  # processors compute this many channels at once
_BLOCK = 64  # channels to remove between two updates of the whole inverse
_RIDGE = 1e-3  # fraction of the mean variance, because some channels are constant or sums of others


def prune(
    model: Isomer, inputs: Iterable[tuple[Tensor, Tensor]], tolerance: float, parts: Sequence[str] | None = None
) -> Isomer:
    """Return a copy of a network without the hidden channels that others can replace.

    Args:
        model: The network in evaluation mode.
        inputs: Batches of normalized frames and flow images, [B, 3, H, W] each, to measure the covariances of the
            channels; hundreds of samples in total.
        tolerance: Maximum loss of variance in the output of a block, as a fraction in [0, 1].
        parts: Names of the modules to prune. Default: all except the frame's encoder, whose ImageNet features the
            inputs do not cover.

    Raises:
        InputError: One of `parts` has no hidden channels.
    """
    pruned = copy.deepcopy(model)
    blocks = hidden_blocks(pruned)
    tops = dict.fromkeys(name.partition(".")[0] for name in blocks)
    if parts is None:
        parts = [top for top in tops if top != "backbone_x"]
    selected: dict[str, HiddenBlock] = {}
    for part in parts:
        part_blocks = {name: block for name, block in blocks.items() if f"{name}.".startswith(f"{part}.")}
        if not part_blocks:
            raise InputError(f"{part}: has no hidden channels; give a part of {', '.join(tops)}")
        selected |= part_blocks
    original_widths = {name: block.width for name, block in selected.items()}
    prune_blocks(pruned, selected, inputs, tolerance)
    widths = {name: block.width for name, block in selected.items() if block.width < original_widths[name]}
    pruned.config = replace(model.config, hidden=model.config.hidden | widths)
    return pruned


def training_inputs(config: TrainConfig, model: Isomer, batches: int) -> Iterator[tuple[Tensor, Tensor]]:
    """Yield the normalized frames and flow images of the first batches of a config."""
    steps = config.optimizer.model_copy(update={"steps": batches, "accumulate": 1})
    for batch in build_loader(build_samples(config), MicroBatches(steps, 0, 0, 1), count_workers(config), pin=False):
        yield normalize(batch.frame, model), normalize(batch.flow, model)


@torch.no_grad()
def prune_blocks(
    network: nn.Module, blocks: dict[str, HiddenBlock], inputs: Iterable[Sequence[Tensor]], tolerance: float
) -> None:
    """Prune some blocks of any network in place; `inputs` are its arguments, `tolerance` is as for `prune`."""
    for name, moments in _measure(network, blocks, inputs).items():
        _prune_block(blocks[name], *moments.result(), tolerance)


class _Moments:
    """Sums up the hidden channels of a block and their products."""

    def __init__(self, block: HiddenBlock):
        self.count, self.sum, self.products = 0, torch.zeros(()), torch.zeros(())
        self.hook = block.register_forward_pre_hook(self._step)

    def _step(self, block: nn.Module, inputs: tuple[Tensor]) -> None:
        assert isinstance(block, HiddenBlock)
        hidden = block.hidden(*inputs).transpose(0, 1).flatten(1)  # [N, B H W]
        self.count += hidden.shape[1]
        self.sum = self.sum + hidden.double().sum(1)
        self.products = self.products + (hidden @ hidden.T).double()

    def result(self) -> tuple[Tensor, Tensor]:
        """Return the means [N] and the covariances [N, N] of the channels, float64."""
        mean = self.sum / self.count
        return mean, self.products / self.count - torch.outer(mean, mean)


@torch.inference_mode()
def _measure(
    model: nn.Module, blocks: Mapping[str, HiddenBlock], inputs: Iterable[Sequence[Tensor]]
) -> dict[str, _Moments]:
    moments = {name: _Moments(block) for name, block in blocks.items()}
    for arguments in inputs:
        model(*arguments)
    for block_moments in moments.values():
        block_moments.hook.remove()
    return moments


def _prune_block(block: HiddenBlock, mean: Tensor, covariance: Tensor, tolerance: float) -> None:
    covariance = covariance + _RIDGE * covariance.diagonal().mean().clamp_min(1e-9) * torch.eye(len(mean))
    project = block.hidden_layers()[2]
    weight = project.weight.detach().flatten(1).double()
    channels = channels_to_keep(weight, covariance, tolerance)
    # Solved again, because rounding can restore removed channels; the bias replaces the means of the removed ones.
    fitted = torch.linalg.solve(covariance[channels][:, channels], covariance[channels] @ weight.T).T
    block.keep(channels)
    assert project.bias is not None
    project.weight.flatten(1).copy_(fitted)
    project.bias += weight @ mean - fitted @ mean[channels]


def channels_to_keep(weight: Tensor, covariance: Tensor, tolerance: float) -> Tensor:
    """Remove the channel with the smallest loss, one after the other, up to a tolerance.

    Return the indices of the remaining channels in ascending order, int64 [N'], with N' a multiple of 8 or N.
    """
    budget = tolerance * float(((weight @ covariance) * weight).sum())
    weight, precision = weight.clone(), torch.linalg.inv(covariance)
    remaining, removed = torch.arange(len(covariance)), []
    while True:
        # Without channel i the precision P is P - p p' / P_ii, where p is its column i. Removals are collected in
        # P - V V' and applied in blocks, because large matrix products are fast.
        block: list[int] = []
        v, diagonal = precision.new_zeros(len(remaining), _BLOCK), precision.diagonal().clone()
        for k in range(min(_BLOCK, len(remaining) - 1)):
            losses = weight.square().sum(0) / diagonal
            losses[block] = torch.inf
            i = int(losses.argmin())
            if losses[i] > budget:
                break
            budget -= float(losses[i])
            column = precision[:, i] - v @ v[i]
            weight.addr_(weight[:, i].clone(), column / column[i], alpha=-1)  # the other channels replace it
            v[:, k] = column / column[i].sqrt()
            diagonal -= v[:, k].square()
            block.append(i)
        if not block:
            break
        removed += remaining[block].tolist()
        rest = torch.ones(len(remaining), dtype=torch.bool)
        rest[block] = False
        precision = (precision - v @ v.T)[rest][:, rest]
        weight, remaining = weight[:, rest], remaining[rest]
    restored = min(-len(remaining) % _MULTIPLE, len(removed))
    return torch.cat([remaining, torch.tensor(removed[len(removed) - restored :], dtype=torch.int64)]).sort().values
