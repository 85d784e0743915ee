"""Creation of the network, optimizer and samples of a config."""

import atexit
import math
import multiprocessing
import signal
import warnings
from collections.abc import Iterator
from fnmatch import fnmatchcase
from functools import partial
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any

import cv2
import torch
from torch import Tensor
from torch.utils.data import DataLoader

from isomer.datasets.flow_images import warn_of_flow_images
from isomer.datasets.layouts import find_sequences
from isomer.datasets.masks import MaskValues
from isomer.datasets.sequences import VideoSequence
from isomer.datasets.splits import select_sequences
from isomer.datasets.synthetic.scene_sampler import SceneSampler
from isomer.errors import InputError
from isomer.model.checkpoint import load_encoder
from isomer.model.config import IsomerConfig
from isomer.model.network import Isomer
from isomer.model.zoo import create_model
from isomer.runtime.download import fetch_weights
from isomer.runtime.machine import usable_cores
from isomer.system.processes import STOP_SIGNALS, exit_with_parent
from isomer.training.config import ModelConfig, OptimizerConfig, SequencesConfig, TrainConfig
from isomer.training.muon import Muon
from isomer.training.pool import PooledSamples
from isomer.training.published_samples import PublishedSamples
from isomer.training.samples import Batch, TrainingSamples, collate
from isomer.weights import HUB, HubFile

_SWIN_TINY = HubFile(
    "microsoft/swin-tiny-patch4-window7-224",
    "d00d478bfaf1f417d34a1186673ad4b4be264c51",
    "model.safetensors",
    113_412_768,
    "a941acf68a76b365d67738d6c6dce4f0db3ea5224b7cff856d3f8f3753502d29",
)
_MAX_WORKERS = 8  # of one GPU with `data.workers: auto`; each takes the memory of a Python with PyTorch


def build_model(config: ModelConfig) -> Isomer:
    """Build the network of a new run. Initial weights keep their own head, and pruned ones stay pruned."""
    model = Isomer(IsomerConfig(config.encoder, config.fusion, config.head_width, head=config.head))
    if config.encoder_weights is not None:
        path = _find_encoder_weights(config.encoder_weights, config.encoder)
        for encoder in (model.backbone_x, model.backbone_y):
            load_encoder(encoder, path)
    if config.init is not None:
        model = _load_initial_weights(config.init, config).train()
    return prepare_model(model, config)


def prepare_model(model: Isomer, config: ModelConfig) -> Isomer:
    """Make a network ready for training, in place: frozen parts get no gradients."""
    for parameter in _encoder_parameters(model, config.freeze):
        parameter.requires_grad_(False)
    # The fastest layout for convolutions on CPU and tensor cores.
    model.to(memory_format=torch.channels_last)
    return model


def _find_encoder_weights(path: Path, encoder: str) -> Path:
    """Return the file of `model.encoder_weights`; that of Swin-T is downloaded once."""
    if path.exists():
        return path
    if path.as_posix() == _SWIN_TINY.repository:
        return fetch_weights(_SWIN_TINY, folder_variable=None)[0]
    if encoder == "mit_b0":
        raise InputError(
            f"{path}: no such file; get mit_b0.pth from the authors' download, {HUB}/divenyuan/Isomer, "
            "and give model.encoder_weights=PATH"
        )
    return path


def _load_initial_weights(name: str, config: ModelConfig) -> Isomer:
    """Return the network of `model.init`."""
    model = create_model(name)
    start = model.config
    for key in "encoder", "fusion":
        if (value := getattr(start, key)) != getattr(config, key):
            raise InputError(f"model.{key}: {name} has {value}, not {getattr(config, key)}; correct it or model.init")
    if any(getattr(start, key) != getattr(config, key) for key in config.model_fields_set & {"head", "head_width"}):
        own = f"model.head={start.head} model.head_width={start.head_width}"
        warnings.warn(f"{name}: keeps its own head ({own}); leave both keys out", stacklevel=2)
    return model


def _encoder_parameters(model: Isomer, parts: tuple[str, ...]) -> Iterator[Tensor]:
    """Yield the parameters of the encoders below the named parts, of both unless the name begins with one."""
    for part in parts:
        pattern = f"{part}.*" if part.startswith("backbone_") else f"backbone_[xy].{part}.*"
        parameters = [p for name, p in model.named_parameters() if fnmatchcase(f"{name}.", pattern)]
        if not parameters:
            raise InputError(f"model.freeze: the encoder {model.config.encoder} has no part {part}; correct it")
        yield from parameters


def build_optimizer(model: Isomer, config: OptimizerConfig) -> torch.optim.AdamW:
    """Create the optimizer, with a lower learning rate for the encoders and weight decay for kernels and matrices only.

    The key `peak` of each parameter group is its peak learning rate.
    """
    groups = []
    for is_encoder, rate in ((True, config.encoder_learning_rate), (False, config.learning_rate)):
        parameters = [
            (name, p)
            for name, p in model.named_parameters()
            if p.requires_grad and name.startswith("backbone") == is_encoder
        ]
        for decays in (True, False):
            group = [p for name, p in parameters if _has_decay(name, p) == decays]
            decay = config.weight_decay if decays else 0.0
            if group:
                groups.append({"params": group, "lr": rate, "peak": rate, "weight_decay": decay})
    return Muon(groups) if config.name == "muon" else torch.optim.AdamW(groups)


def _has_decay(name: str, parameter: Tensor) -> bool:
    """Return whether weight decay applies to a parameter; position biases have none."""
    return parameter.ndim > 1 and not name.endswith("relative_position_bias_table")


def learning_rate_factor(config: OptimizerConfig, step: int) -> float:
    """Return the learning rate at a step, counted from 0, as a fraction of the peak."""
    warmup = min(1.0, (step + 1) / max(config.warmup, 1))
    if config.schedule == "cosine":
        decay = (1 + math.cos(math.pi * step / config.steps)) / 2
    else:
        decay = 1 - math.sqrt(max(step + 1 - config.steps_before_decay, 0) / max(config.decay, 1))
    return warmup * (config.final + (1 - config.final) * decay)


def count_steps(config: TrainConfig) -> TrainConfig:
    """Return the config with `optimizer.steps` in place of `optimizer.epochs`."""
    if config.optimizer.epochs is None:
        return config
    optimizer = config.optimizer.with_epoch_size(build_samples(config).epoch_size)
    return config.model_copy(update={"optimizer": optimizer})


def count_workers(config: TrainConfig, device: str = "cpu", processes: int = 1) -> int:
    """Return the number of workers for each of the training processes of a machine, which train on a kind of device.

    With `data.workers: auto`, a GPU gets its part of the cores. On the processor the training needs them itself, so it
    gets one worker, and none if there is only one core.
    """
    if config.data.workers != "auto":
        return config.data.workers
    if device != "cpu":
        return min(max(usable_cores() // processes - 1, 1), _MAX_WORKERS)
    return min(usable_cores() - 1, 1)


def build_samples(config: TrainConfig, device: str = "cpu") -> TrainingSamples:
    """Create the training samples of a config, for a network on a kind of device; images are read later."""
    data = config.data
    scenes = None
    if data.real < 1:
        scenes = SceneSampler(
            [data.root / group.path for group in data.cutouts],
            [data.root / path for path in data.backgrounds],
            [group.weight for group in data.cutouts],
        )
    videos, weights = list[VideoSequence](), list[float]()
    for entry in data.videos if data.real > 0 else ():
        sequences = find_config_sequences(entry, data.root)
        videos += sequences
        weights += [entry.weight] * len(sequences)
    if data.as_published:
        return PublishedSamples(videos, config)
    warn_of_flow_images((video.frames[0].parent for video in videos), "to train on them, use data.as_published=true")
    if data.reuse:
        # A GPU would wait for the features of a processor, and computes them faster itself.
        has_features = config.model.encoder == "dinov2" and device == "cpu"
        return PooledSamples(scenes, videos, weights, config, has_features=has_features)
    return TrainingSamples(scenes, videos, weights, config)


def find_config_sequences(config: SequencesConfig, root: Path) -> list[VideoSequence]:
    """Return the sequences of a config entry."""
    folder = root / config.path
    # The meaning of mask values is recognized unless the config states it.
    background, unknown = (
        getattr(config, name) if name in config.model_fields_set else None for name in ("background", "unknown")
    )
    sequences = find_sequences(folder, config.layout, MaskValues(background, unknown))
    by_name = {sequence.name: sequence for sequence in sequences}
    return list(select_sequences(folder, by_name, config.sequences, config.exclude).values())


class MicroBatches:
    """Sample indices of each forward pass of one process.

    Step s uses the samples s * batch to (s + 1) * batch - 1. They are divided evenly between the processes, and those
    of a process between the forward passes of the step (gradient accumulation).
    """

    def __init__(self, config: OptimizerConfig, start: int, rank: int, processes: int):
        if config.batch % (processes * config.accumulate):
            raise InputError(
                f"optimizer.batch: {config.batch} is not a multiple of {processes} processes x "
                f"{config.accumulate} passes; change one"
            )
        self.config, self.start, self.rank = config, start, rank
        self.size = config.batch // (processes * config.accumulate)

    def __iter__(self) -> Iterator[list[int]]:
        for step in range(self.start, self.config.steps):
            first = step * self.config.batch + self.rank * self.size * self.config.accumulate
            for number in range(self.config.accumulate):
                yield list(range(first + number * self.size, first + (number + 1) * self.size))


def build_loader(samples: TrainingSamples, indices: MicroBatches, workers: int, *, pin: bool) -> DataLoader[Batch]:
    """Create a loader whose worker processes prepare up to four batches each in advance."""
    receiver, sender = multiprocessing.Pipe(duplex=False)
    # Closing it ends the workers. They ignore SIGTERM, so multiprocessing, which sends it at exit, would wait forever.
    atexit.register(sender.close)
    loader: DataLoader[Any] = DataLoader(
        samples,
        batch_sampler=indices,
        num_workers=workers,
        collate_fn=collate,
        pin_memory=pin,
        worker_init_fn=partial(_start_worker, receiver),
        prefetch_factor=4 if workers else None,
        # Threads of OpenCV and CUDA do not survive a fork.
        multiprocessing_context="spawn" if workers else None,
    )
    return loader


def _start_worker(parent: Connection, worker_id: int) -> None:
    exit_with_parent(parent)
    cv2.setNumThreads(1)
    torch.set_num_threads(1)
    # A terminal and SLURM send these signals to all processes; the training loop handles them.
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
