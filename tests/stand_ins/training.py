"""Chance, faults and slow teachers in training and in the recipes."""

import itertools
from collections.abc import Callable
from typing import Any

import numpy as np

from stand_ins._patches import answer, record, replace, wrap

_COMPOSER = "isomer.datasets.synthetic.composer"
_SURROUNDINGS = {
    "held": "_HELD",
    "touched": "_TOUCHED",
    "foreground": "_FOREGROUND",
    "name bar": "_NAME_BAR",
    "petted": "_PETTED",
    "overgrown": "_OVERGROWN",
}


def keep_allocator() -> list[None]:
    """Leave out the change of the allocator, which would affect all tests; return a list with an item per call."""
    name = "isomer.system.process_settings.keep_freed_memory"
    answer(name, None)
    return record(name)


def after_each_step(action: Callable[[int], object]) -> None:
    """Call a function with the number of each step of a training, before the step's checkpoint."""

    def log_and_act(log_step: Callable[..., None], log: object, step: int, *arguments: object) -> None:
        log_step(log, step, *arguments)
        action(step)

    wrap("isomer.training.log.Log.step", log_and_act)


def spoil_loss(step: int) -> None:
    """Let the loss of a step be no number."""
    steps = itertools.count()
    wrap(
        "isomer.training.loop._losses",
        lambda compute, *inputs: compute(*inputs) * (np.nan if next(steps) == step else 1),
    )


def freeze_batch_norm() -> None:
    from torch import nn

    replace("torch.nn.BatchNorm2d.train", lambda module, mode=True: nn.Module.train(module, False))


def record_logit_types() -> set[Any]:
    """Return a set that gets the types in which the network computes."""
    types = set()

    def forward_and_note(forward: Callable[..., Any], *arguments: object) -> object:
        logits, heat_maps = forward(*arguments)
        types.add(logits.dtype)
        return logits, heat_maps

    wrap("isomer.model.network.Isomer.forward_with_heat_maps", forward_and_note)
    return types


def score_validation_as_perfect() -> None:
    answer("isomer.training.validation.measure", (1.0, 1.0))


def fix_augmentation(crop: np.ndarray, camera: np.ndarray) -> list[np.ndarray]:
    """Give all samples one crop and one motion of the camera; return a list that gets each sample's flow."""
    answer("isomer.training.augmentation.random_crop", crop)
    answer("isomer.datasets.synthetic.motion.Motion.__call__", camera)
    return record("isomer.flow.color.flow_to_image", lambda flow: flow)


def surround_people_only_with(kind: str | None) -> None:
    """Compose every person with one kind of `_SURROUNDINGS`, or with none."""
    for constant in _SURROUNDINGS.values():
        replace(f"{_COMPOSER}.{constant}", 0)
    if kind:
        replace(f"{_COMPOSER}.{_SURROUNDINGS[kind]}", 1)


def compose_only_slides() -> None:
    replace(f"{_COMPOSER}._SLIDES", 1)


def compose_only_pairs() -> None:
    """Give every leading object a companion, where one fits."""
    replace(f"{_COMPOSER}._ACCOMPANIED", 1)


def use_labeller(label: Callable[..., Any]) -> None:
    """Label with a function of the kind, the images and the review, instead of with networks."""
    name = "isomer.recipes.labels.labeller.Labeller"
    answer(f"{name}.__init__", None)
    replace(f"{name}.__call__", lambda _, *arguments: label(*arguments))
