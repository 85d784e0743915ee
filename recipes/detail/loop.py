"""The loop that trains the detail network for a given time, on a pool of samples."""

import argparse
import time
from collections.abc import Callable, Sequence
from copy import deepcopy
from pathlib import Path
from statistics import fmean

import torch
from safetensors.torch import save_file
from torch import Tensor, nn

from isomer.system.files import atomic_path
from recipes.detail.sample_pool import DrawSamples, SamplePool, draw_in_processes
from recipes.training_loop import ParameterGroup

_WARM_UP, _DECAY = 0.03, 0.6  # first fraction of the time, in which the rates rise, and the last, in which they fall
_AVERAGE = 0.98  # weight of the earlier steps in the moving average of the weights
_MAX_GRADIENT = 1.0  # norm to which the gradient is clipped
_REPORTS = 10  # times that the loss is printed and the weights are written


class Trainer:
    """Trains one network with AdamW.

    Args:
        network: The network.
        groups: Its parameters.
        compute_loss: Returns the loss of a random batch.
        weights: File for the moving average.
    """

    def __init__(
        self,
        network: nn.Module,
        groups: Sequence[ParameterGroup],
        compute_loss: Callable[[], Tensor],
        weights: Path,
    ) -> None:
        # Batches are too small for new statistics of batch norm.
        self._network = network.eval().to(memory_format=torch.channels_last)
        self._groups, self._compute_loss, self._weights = groups, compute_loss, weights
        self.average = deepcopy(network).eval().requires_grad_(False)
        settings = [{"params": group.parameters} for group in groups]
        self._optimizer = torch.optim.AdamW(settings, betas=(0.9, 0.98), weight_decay=0.02, fused=True)
        self._losses: list[float] = []

    def advance(self, progress: float) -> None:
        """Take a step at the rates for a fraction of the training's time."""
        for settings, group in zip(self._optimizer.param_groups, self._groups, strict=True):
            settings["lr"] = group.rate * min(progress / _WARM_UP, 1, (1 - progress) / _DECAY)
        self._optimizer.zero_grad()
        loss = self._compute_loss()
        loss.backward()  # type: ignore[no-untyped-call]
        nn.utils.clip_grad_norm_(self._network.parameters(), _MAX_GRADIENT)
        self._optimizer.step()
        self._losses.append(loss.item())
        with torch.no_grad():
            torch._foreach_lerp_(list(self.average.parameters()), list(self._network.parameters()), 1 - _AVERAGE)

    def save(self) -> None:
        """Write the weights, and print the mean of the latest losses."""
        print(f"step {len(self._losses)}  loss {fmean(self._losses[-50:]):.4f}", flush=True)
        with atomic_path(self._weights) as temporary:
            save_file({name: value.contiguous() for name, value in self.average.state_dict().items()}, temporary)


def add_training_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `train` reads, and those for the weights."""
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    parser.add_argument("--init", type=Path, help="weights to start from, such as checkpoints/free_detail.safetensors")
    parser.add_argument("--minutes", type=float, default=15, help="time of the training")
    parser.add_argument("--workers", type=int, default=1, help="number of processes that draw samples")
    parser.add_argument("--pool", type=int, default=4000, help="number of samples that are kept, 0.5 MB each")
    parser.add_argument("--seed", type=int, default=0, help="seed of the samples")


def train(draw: DrawSamples, create_trainer: Callable[[SamplePool], Trainer], arguments: argparse.Namespace) -> None:
    """Train until the time is over, while other processes draw samples; see `add_training_options`."""
    with draw_in_processes(draw, arguments.workers, arguments.seed) as source:
        torch.manual_seed(arguments.seed)
        pool = SamplePool(arguments.pool)
        while pool.added <= pool.capacity // 200:
            pool.add(next(source))
        trainer = create_trainer(pool)
        with pool.refill(source):
            start, reports = time.monotonic(), 1
            while (progress := (time.monotonic() - start) / (60 * arguments.minutes)) < 1:
                trainer.advance(progress)
                if progress * _REPORTS > reports:
                    trainer.save()
                    reports += 1
        trainer.save()
        print(f"{pool.added} samples were drawn")
