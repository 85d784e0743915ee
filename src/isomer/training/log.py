"""Progress of a training run: lines and a bar on the terminal, and TensorBoard."""

import sys
import time
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import torch
from torch import Tensor
from torch.utils.tensorboard import SummaryWriter

from isomer.model.network import Isomer
from isomer.system.progress import Progress, erase_bar
from isomer.training.config import TrainConfig
from isomer.training.samples import Batch
from isomer.training.validation import normalize


class Log:
    """Writes to the terminal and to `<output>/tensorboard`; a context manager.

    Args:
        config: Config of the run.
        first: Step at which it starts or resumes. What an interrupted run logged after it is removed.
        enabled: Whether this process writes; only one of several does.
    """

    def __init__(self, config: TrainConfig, first: int, *, enabled: bool):
        self.config, self.first = config, first
        self._writer = SummaryWriter(config.output / "tensorboard", purge_step=first + 1) if enabled else None
        self._progress = Progress(config.optimizer.steps - first, "step", shown=enabled)
        self._losses: list[Sequence[float]] = []
        self._skipped = 0
        self._start = time.perf_counter()

    def __enter__(self) -> Log:
        self._progress.__enter__()
        return self

    def __exit__(self, *error: Any) -> None:
        self._progress.__exit__(*error)
        if self._writer is not None:
            self._writer.close()

    def step(self, step: int, losses: Sequence[float], norm: float, rate: float, batches: Sequence[Batch]) -> None:
        """Log a step: losses [segmentation, heat maps], norm of the gradient, learning rate and skipped images."""
        for message in (message for batch in batches for message in batch.skipped):
            self._skipped += 1
            _print(f"skipped ({self._skipped} so far): {message}")
        if self._writer is None:
            return
        self._progress.step()
        self._losses.append(losses)
        is_logged = (step + 1) % self.config.log_every == 0
        if not is_logged and step > self.first:
            return
        seconds = time.perf_counter() - self._start
        segmentation, heat_maps = np.mean(self._losses, axis=0).tolist()
        speed = len(self._losses) * self.config.optimizer.batch / seconds
        steps = self.config.optimizer.steps
        loss = segmentation + heat_maps
        _print(f"step {step + 1}/{steps}  loss {loss:.4f}  norm {norm:.2f}  {speed:.1f} samples/s")
        if not is_logged:
            return
        scalars = {
            "loss/total": loss,
            "loss/segmentation": segmentation,
            "loss/heat_maps": heat_maps,
            "gradient_norm": norm,
            "learning_rate": rate,
            "samples_per_second": speed,
            "images_left_out": self._skipped,
        }
        for name, value in scalars.items():
            self._writer.add_scalar(name, value, step + 1)
        self._losses, self._start = [], time.perf_counter()

    def validation(self, step: int, scores: Mapping[str, float], batch: Batch, average: Isomer) -> None:
        """Log the scores, and images with predictions of the averaged network."""
        assert self._writer is not None
        for name, value in scores.items():
            self._writer.add_scalar(f"validation/{name}", value, step + 1)
        _print(f"step {step + 1}  " + "  ".join(f"{name} {value:.4f}" for name, value in scores.items()))
        assert self.config.validation is not None
        count = min(self.config.validation.images, len(batch.frame))
        if count:
            images = _draw_predictions(batch, count, average)
            self._writer.add_images("frame, flow, mask, prediction", images, step + 1)
        self._start = time.perf_counter()


def _print(line: str) -> None:
    """Print a line above the progress bar."""
    print(erase_bar(), end="", file=sys.stderr, flush=True)
    print(line, flush=True)


@torch.inference_mode()
def _draw_predictions(batch: Batch, count: int, model: Isomer) -> Tensor:
    """Return frame, flow, mask and prediction side by side for some samples, uint8 [count, 3, H, 4 W]."""
    device = next(model.parameters()).device
    frame, flow, mask = (x[:count].to(device) for x in (batch.frame, batch.flow, batch.mask))
    probability = model(normalize(frame, model), normalize(flow, model)).sigmoid()
    prediction = (probability * 255).round().to(torch.uint8)
    return torch.cat([frame, flow, mask.expand_as(frame), prediction.expand_as(frame)], -1).cpu()
