"""The loop that trains the small networks for a given time, best on a GPU."""

import argparse
import time
from collections.abc import Callable, Sequence
from copy import deepcopy
from pathlib import Path
from typing import NamedTuple

import torch
from safetensors.torch import save_file
from torch import Tensor, nn

from isomer.errors import InputError
from isomer.system.files import atomic_path
from recipes.sample_pool import DrawSamples, SamplePool, draw_in_processes

_MINUTES = 8.3  # that the packaged weights got on an NVIDIA H200
_WARM_UP, _DECAY = 0.03, 0.6  # first fraction of the time, in which the rates rise, and the last, in which they fall
_AVERAGE = 0.998  # weight of the earlier steps in the moving average of the weights
_MAX_GRADIENT = 1.0  # norm to which the gradient is clipped
_STEPS = 5  # between two readings of the clock
_REPORTS = 10  # times that the loss is printed and the weights are written


class ParameterGroup(NamedTuple):
    """Parameters with their peak learning rate."""

    parameters: list[nn.Parameter]
    rate: float


class Trainer:
    """Trains one network with AdamW.

    Args:
        network: The network, on its device.
        groups: Its parameters.
        compute_loss: Returns the loss of a random batch, given the moving average of the network. On a GPU it runs
            as a CUDA graph, so it must not read tensors in Python, nor copy any to the device.
        weights: File for the moving average.
    """

    def __init__(
        self,
        network: nn.Module,
        groups: Sequence[ParameterGroup],
        compute_loss: Callable[[nn.Module], Tensor],
        weights: Path,
    ) -> None:
        self._network = network.train().to(memory_format=torch.channels_last)
        self._groups, self._compute_loss, self._weights = groups, compute_loss, weights
        self.average = deepcopy(network).eval().requires_grad_(False)
        device = groups[0].parameters[0].device
        settings = [{"params": group.parameters, "lr": torch.zeros((), device=device)} for group in groups]
        self._optimizer = torch.optim.AdamW(
            settings, betas=(0.9, 0.98), weight_decay=0.02, fused=True, capturable=device.type == "cuda"
        )
        self._loss_sum, self._steps, self._reported_steps = torch.zeros((), device=device), 0, 0
        self._step = self._capture_step() if device.type == "cuda" else self._take_step

    def advance(self, progress: float) -> None:
        """Take some steps at the rates for a fraction of the training's time."""
        for settings, group in zip(self._optimizer.param_groups, self._groups, strict=True):
            settings["lr"].fill_(group.rate * min(progress / _WARM_UP, 1, (1 - progress) / _DECAY))
        for _ in range(_STEPS):
            self._step()
        self._steps += _STEPS

    def save(self) -> None:
        """Write the weights, and print the mean loss since the last call."""
        loss = self._loss_sum.item() / max(self._steps - self._reported_steps, 1)
        print(f"{self._weights.stem}: step {self._steps}  loss {loss:.4f}", flush=True)
        self._loss_sum.zero_()
        self._reported_steps = self._steps
        with atomic_path(self._weights) as temporary:
            save_file({name: value.contiguous() for name, value in self.average.state_dict().items()}, temporary)

    def _take_step(self) -> None:
        self._optimizer.zero_grad()
        loss = self._compute_loss(self.average)
        loss.backward()  # type: ignore[no-untyped-call]
        nn.utils.clip_grad_norm_(self._network.parameters(), _MAX_GRADIENT)
        self._optimizer.step()
        with torch.no_grad():
            self._loss_sum += loss
            torch._foreach_lerp_(_list_values(self.average), _list_values(self._network), 1 - _AVERAGE)

    def _capture_step(self) -> Callable[[], None]:
        """Return a step as a CUDA graph: starting its small kernels one by one would take most of the time."""
        graph, stream = torch.cuda.CUDAGraph(), torch.cuda.Stream()  # type: ignore[no-untyped-call]
        torch.cuda.synchronize()
        with torch.cuda.stream(stream):
            for _ in range(3):  # at a rate of 0, so that the libraries choose their kernels
                self._take_step()
        self._loss_sum.zero_()
        with torch.cuda.graph(graph, stream=stream):
            self._take_step()
        return graph.replay


def _list_values(network: nn.Module) -> list[Tensor]:
    """Return the weights and the statistics of batch norm."""
    return [value for value in network.state_dict().values() if value.is_floating_point()]


def add_training_options(parser: argparse.ArgumentParser, workers: int, pool: int) -> None:
    """Add the options that `train` reads, and those for the weights."""
    parser.add_argument("weights", type=Path, help="output file, .safetensors")
    parser.add_argument("--init", type=Path, help="weights to start from")
    parser.add_argument("--minutes", type=float, default=_MINUTES, help="time of the training")
    parser.add_argument("--device", default="cuda", help="device that trains, such as cuda or cpu")
    parser.add_argument("--workers", type=int, default=workers, help="number of processes that draw samples")
    parser.add_argument("--pool", type=int, default=pool, help="number of samples in the device's memory")
    parser.add_argument("--seed", type=int, default=0, help="seed of the samples")


def train(draw: DrawSamples, create_trainer: Callable[[SamplePool], Trainer], arguments: argparse.Namespace) -> None:
    """Train until the time is over, while other processes draw samples; see `add_training_options`."""
    with draw_in_processes(draw, arguments.workers, arguments.seed) as source:
        if arguments.device.startswith("cuda") and not torch.cuda.is_available():
            raise InputError("PyTorch finds no GPU; give --device cpu, with a smaller --pool and more --minutes")
        torch.manual_seed(arguments.seed)
        torch.backends.cudnn.benchmark = True
        pool = SamplePool(arguments.pool, arguments.device)
        while pool.added <= pool.capacity // 200:
            pool.add(next(source))
        trainer = create_trainer(pool)
        with pool.refill(source):
            start, reports = time.monotonic(), 1
            while (progress := (time.monotonic() - start) / (60 * arguments.minutes)) < 1:
                trainer.advance(progress)
                pool.size.item()  # waits for the device, which would fall behind the clock
                if progress * _REPORTS > reports:
                    trainer.save()
                    reports += 1
        trainer.save()
        print(f"{pool.added} samples were drawn")
