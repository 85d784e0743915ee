"""The training loop."""

import json
import math
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from itertools import islice
from pathlib import Path
from typing import Any, NoReturn

import numpy as np
import torch
from lightning_fabric import Fabric
from torch import Tensor

from isomer.errors import InputError, brief
from isomer.media.annotations.mask_image import UNKNOWN
from isomer.model.checkpoint import save_model
from isomer.model.network import Isomer
from isomer.system.checksums import FileKind
from isomer.system.files import atomic_path, lock_folder
from isomer.system.replacing import Origin, find_recorded_origin, has_content
from isomer.training.batch_norm import share_batch_norm
from isomer.training.build import (
    MicroBatches,
    build_loader,
    build_model,
    build_optimizer,
    build_samples,
    count_steps,
    count_workers,
    learning_rate_factor,
)
from isomer.training.checkpoint import Checkpoint, create_network, keep_earlier_defaults, read_state
from isomer.training.config import HardwareConfig, LossConfig, OptimizerConfig, TrainConfig
from isomer.training.ema import MovingAverage
from isomer.training.interrupt import StopRequest
from isomer.training.log import Log
from isomer.training.loss import heat_map_loss, segmentation_loss
from isomer.training.samples import Batch, TrainingSamples, collate
from isomer.training.validation import Validator, normalize


def train(config: TrainConfig, *, resume: bool = False) -> bool:
    """Train a network.

    The output folder gets `last.pt`, from which `resume` goes on exactly, `last.safetensors` with the averaged weights,
    `best.safetensors` with those of the best J&F in validation, and the logs of TensorBoard. Step s depends only on the
    weights before it and on (seed, s), which determine samples, learning rate and random numbers.

    Returns:
        Whether the run is complete. After Ctrl-C, SIGTERM or SIGHUP it is not, but a checkpoint is written.

    Raises:
        InputError: Data or weights are missing, the folder contains another run, is in use or not writable, the loss is
            not finite, or a checkpoint cannot be written.
    """
    fabric = _create_fabric(config.hardware)
    with lock_folder(config.output) if fabric.is_global_zero else nullcontext(), _flush_subnormals():
        return _train(config, fabric, resume)


def _train(config: TrainConfig, fabric: Fabric, resume: bool) -> bool:
    path = config.output / "last.pt"
    if path.exists() and not resume:
        raise InputError(f"{path}: belongs to an earlier run; use resume=True or another output")
    _check_weights(config.output, is_resumed=path.exists())

    with _report_hardware_errors(config.hardware):
        fabric.launch()
    torch.manual_seed(config.seed)
    state = read_state(path) if resume else None
    config = config if state is None else keep_earlier_defaults(config, state, path)
    config = count_steps(config)
    network = build_model(config.model) if state is None else create_network(state, path)
    average = MovingAverage(network, config.optimizer.ema)
    if fabric.world_size > 1:
        share_batch_norm(network)
        warnings.filterwarnings("ignore", "Grad strides do not match")  # of 1 x 1 kernels, where they mean nothing
    optimizer = build_optimizer(network, config.optimizer)
    model, fast_optimizer = fabric.setup(network, optimizer)
    model.mark_forward_method("forward_with_heat_maps")
    average.model.to(fabric.device)
    checkpoint = Checkpoint(path, config, fabric, network, average, optimizer)
    first, best = (0, -1.0) if state is None else checkpoint.restore(state)
    del state  # it has copies of the weights

    samples = build_samples(config, fabric.device.type)
    indices = MicroBatches(config.optimizer, first, fabric.global_rank, fabric.world_size)
    pin = fabric.device.type == "cuda"
    workers = count_workers(config, fabric.device.type, fabric.world_size // config.hardware.nodes)
    batches = iter(build_loader(samples, indices, workers, pin=pin))
    validator = None
    if config.validation is not None and fabric.is_global_zero:
        validator = Validator(config.validation, config.data.root, as_published=config.data.as_published)

    is_complete, must_stop = first == config.optimizer.steps, 0.0
    model.train()
    with StopRequest() as stop, Log(config, first, enabled=fabric.is_global_zero) as log:
        for step in range(first, config.optimizer.steps):
            torch.manual_seed(_step_seed(config.seed, step, fabric.global_rank))
            for group in optimizer.param_groups:
                group["lr"] = group["peak"] * learning_rate_factor(config.optimizer, step)

            passes = config.optimizer.accumulate
            step_batches = [next(batches) for _ in range(passes)]
            terms = []
            for number, batch in enumerate(step_batches, 1):
                with fabric.no_backward_sync(model, enabled=number < passes):
                    with fabric.autocast():  # Fabric itself applies it only to `forward`, unless it runs DDP
                        loss = _losses(model, network, batch, config.loss)
                    fabric.backward(loss.sum() / passes)
                terms.append(loss.detach())
            mean = torch.stack(terms).mean(0)
            *losses, must_stop = _mean_over_processes(fabric, torch.cat([mean, mean.new_tensor([float(stop.is_set)])]))
            norm = _clip(fabric, model, fast_optimizer, config.optimizer.clip or math.inf)
            is_scaled = config.hardware.precision == "16-mixed"  # its scaler skips steps whose gradient overflows
            if not all(map(math.isfinite, losses if is_scaled else [*losses, norm])):
                _stop_at(config.output, step, fabric.global_rank, step_batches)

            fast_optimizer.step()
            fast_optimizer.zero_grad()
            average.update(network, step)
            log.step(step, losses, norm, optimizer.param_groups[-1]["lr"], step_batches)

            is_complete = step + 1 == config.optimizer.steps
            is_validated = validator is not None and (is_complete or (step + 1) % validator.every == 0)
            if fabric.is_global_zero and (is_validated or is_complete):
                recent = _repeat_batches(samples, config.optimizer, step, fabric.world_size)
                average.fit_batch_norm(_to_inputs(network, batch) for batch in recent)
            if validator is not None and is_validated:
                scores = validator(average.model)
                log.validation(step, scores, step_batches[-1], average.model)
                if scores["J&F"] > best:
                    best = scores["J&F"]
                    _save_average(config, average.model, "best", step, scores)
            if fabric.is_global_zero and (is_complete or must_stop or (step + 1) % config.save_every == 0):
                checkpoint.save(step + 1, best)
                _save_average(config, average.model, "last", step, {})
            if must_stop:
                break
    fabric.barrier()
    return is_complete


def _create_fabric(config: HardwareConfig) -> Fabric:
    """Create the object that connects the processes of a run, even if there is only one."""
    if config.threads is not None:
        torch.set_num_threads(config.threads)
    with _report_hardware_errors(config):
        return Fabric(
            accelerator=config.accelerator,
            devices=config.devices,
            num_nodes=config.nodes,
            precision=config.precision,
        )


@contextmanager
def _flush_subnormals() -> Iterator[None]:
    """Round numbers below 1e-38 to zero in this thread, and in those that it starts.

    A trained softmax yields many of them. They are too small to change a sum, but some processors take twice as long
    for the backward pass with them.
    """
    torch.set_flush_denormal(True)
    try:
        yield
    finally:
        torch.set_flush_denormal(False)


@contextmanager
def _report_hardware_errors(config: HardwareConfig) -> Iterator[None]:
    """Turn errors of Fabric, whose types and texts vary, into one line."""
    try:
        yield
    except InputError:
        raise
    except Exception as error:
        is_missing = {"cuda": not torch.cuda.is_available(), "mps": not torch.backends.mps.is_available()}
        if is_missing.get(config.accelerator):
            raise InputError(f"hardware.accelerator: {config.accelerator} is not available; use auto or cpu") from error
        raise InputError(f"hardware: {brief(error)}; correct hardware.devices and hardware.nodes") from error


def _step_seed(seed: int, step: int, rank: int) -> int:
    """Return the seed for the random numbers of a step, such as those of drop path."""
    return int(np.random.SeedSequence((seed, 2, step, rank)).generate_state(1)[0])


def _repeat_batches(samples: TrainingSamples, config: OptimizerConfig, step: int, processes: int) -> Iterator[Batch]:
    """Yield the first process's part of the `norm_batches` batches up to a step again."""
    count = min(config.norm_batches, step + 1)
    for indices in islice(MicroBatches(config, step + 1 - count, 0, processes), count * config.accumulate):
        yield collate([samples[index] for index in indices])


def _to_inputs(network: Isomer, batch: Batch) -> tuple[Tensor, Tensor, Tensor | None]:
    """Return the frames, flow images and features of a batch as the network takes them."""
    device = next(network.parameters()).device
    frame, flow = (normalize(x.to(device, non_blocking=True), network) for x in (batch.frame, batch.flow))
    return frame, flow, None if batch.features is None else batch.features.to(device, non_blocking=True)


def _losses(model: Any, network: Isomer, batch: Batch, config: LossConfig) -> Tensor:
    """Return the two weighted terms of the loss, segmentation and heat maps, float32 [2]."""
    logits, heat_maps = model.forward_with_heat_maps(*_to_inputs(network, batch))
    mask = batch.mask.to(logits.device, non_blocking=True)
    known, target = (mask != UNKNOWN).float(), (mask == 255).float()
    segmentation = segmentation_loss(logits.float(), target, known, config.iou, config.boundary)
    heat = heat_map_loss([heat_map.float() for heat_map in heat_maps], target, known)
    return torch.stack([segmentation, config.heat_map * heat])


def _mean_over_processes(fabric: Fabric, values: Tensor) -> list[float]:
    mean = fabric.all_reduce(values)
    assert isinstance(mean, Tensor)
    return [float(value) for value in mean.tolist()]


def _clip(fabric: Fabric, model: torch.nn.Module, optimizer: torch.optim.Optimizer, max_norm: float) -> float:
    """Clip the norm of the gradient, and return the original norm."""
    norm = fabric.clip_gradients(model, optimizer, max_norm=max_norm, error_if_nonfinite=False)
    assert norm is not None
    return float(norm)


def _stop_at(folder: Path, step: int, rank: int, batches: Sequence[Batch]) -> NoReturn:
    """Write the names of the files in a batch whose loss or gradient is not finite, and raise an InputError."""
    path = folder / f"not_finite_{rank}.json"
    sources = [list(names) for batch in batches for names in batch.sources]
    with atomic_path(path) as temporary:
        temporary.write_text(json.dumps({"step": step, "sources": sources}, indent=2))
    raise InputError(
        f"{path}: lists the images of step {step}, whose loss is not finite; check them, or lower the learning rate"
    )


def _check_weights(folder: Path, *, is_resumed: bool) -> None:
    """Refuse a folder in which the run would replace weights that somebody else has written or changed."""
    allowed = {Origin.OWN, Origin.UNPROVEN} if is_resumed else {Origin.OWN}  # a run may go on on another machine
    for path in folder / "best.safetensors", folder / "last.safetensors":
        if has_content(path) and find_recorded_origin(path, FileKind.SAVED) not in allowed:
            raise InputError(f"{path}: exists, and is no output of Isomer, or may have been changed; move it away")


def _save_average(config: TrainConfig, average: Isomer, name: str, step: int, scores: dict[str, float]) -> None:
    metadata = {name: value for name, value in average.metadata.items() if name == "license"}
    metadata |= {"data": ", ".join(config.data.sources), "step": str(step + 1), "seed": str(config.seed)}
    if config.model.init is not None:
        metadata["init"] = config.model.init
    metadata |= {key: f"{value:.4f}" for key, value in scores.items()}
    save_model(average, config.output / f"{name}.safetensors", metadata, overwrite=True)  # checked at the start
