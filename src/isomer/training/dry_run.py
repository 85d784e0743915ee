"""Description of a training run without running it."""

from collections.abc import Iterator

import torch
from torch import Tensor

from isomer.model.network import Isomer
from isomer.training.build import build_model, build_samples, count_steps
from isomer.training.config import TrainConfig
from isomer.training.samples import Batch, collate
from isomer.training.validation import Validator, normalize


def describe(config: TrainConfig) -> Iterator[str]:
    """Yield lines on network, data, steps and memory, after a test with one sample."""
    config = count_steps(config)
    model = build_model(config.model)
    counts = [sum(p.numel() for p in model.parameters() if p.requires_grad is grad) for grad in (True, False)]
    yield f"network     {config.model.encoder}, {config.model.fusion}"
    yield f"parameters  {counts[0]:,} trained, {counts[1]:,} frozen"
    samples = build_samples(config)
    if samples.scenes is not None:
        cutouts = ", ".join(
            f"{len(group)} from {entry.path}"
            for group, entry in zip(samples.scenes.cutouts, config.data.cutouts, strict=True)
        )
        yield f"cutouts     {cutouts}"
        yield f"backgrounds {len(samples.scenes.backgrounds)}"
    if samples.videos:
        unit = "frames with flow images" if config.data.as_published else "pairs of consecutive frames"
        yield f"videos      {len(samples.videos)} sequences, {samples.epoch_size} {unit}"
    if config.validation is not None:
        validator = Validator(config.validation, config.data.root, as_published=config.data.as_published)
        yield f"validation  {len(validator.sequences)} sequences, {len(validator)} frames"
    optimizer = config.optimizer
    total = optimizer.steps * optimizer.batch
    yield f"steps       {optimizer.steps} of {optimizer.batch} samples: {total:,} samples"
    memory = _memory(config, model, collate([samples[0]]), counts)
    yield f"memory      about {memory / 2**30:.1f} GiB of tensors, on one device"


def _memory(config: TrainConfig, model: Isomer, batch: Batch, counts: list[int]) -> float:
    """Estimate the memory in bytes: activations of one sample times the batch size, and copies of the weights."""
    model.train()
    side = max(config.data.sizes + config.data.finish_sizes)
    frame, flow = (
        torch.nn.functional.interpolate(normalize(x, model), (side, side)) for x in (batch.frame, batch.flow)
    )
    saved_bytes: dict[int, int] = {}  # by the address of the memory

    def record(tensor: Tensor) -> Tensor:
        storage = tensor.untyped_storage()
        saved_bytes[storage.data_ptr()] = storage.nbytes()
        return tensor

    with torch.autograd.graph.saved_tensors_hooks(record, lambda tensor: tensor):
        # The same sample twice, because batch norm needs more than one value per channel.
        logits = model(frame.expand(2, -1, -1, -1), flow.expand(2, -1, -1, -1))
    weights = {p.untyped_storage().data_ptr() for p in model.parameters()}
    activations = sum(size for pointer, size in saved_bytes.items() if pointer not in weights) / 2
    precision = 1.0 if config.hardware.precision == "32-true" else 0.5
    trained, frozen = counts
    del logits
    # Weights and average of all parameters; gradient and two moments of the trained ones.
    batch_size = config.optimizer.batch / config.optimizer.accumulate
    return 4.0 * (5 * trained + 2 * frozen) + activations * precision * batch_size
