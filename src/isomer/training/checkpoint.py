"""State of a training run, from which it resumes exactly."""

import logging
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import torch
from lightning_fabric import Fabric
from pydantic import ValidationError

from isomer.errors import InputError, reason
from isomer.model.checkpoint import read_head_width
from isomer.model.config import HeadName, IsomerConfig
from isomer.model.hidden import hidden_blocks, narrow
from isomer.model.network import Isomer
from isomer.system.files import atomic_path
from isomer.system.stored_formats import TRAINING_STATE, made_later
from isomer.training.build import prepare_model
from isomer.training.config import PACKAGED, ModelConfig, OptimizerConfig, TrainConfig, create_config, load_config
from isomer.training.ema import MovingAverage
from isomer.weights.metadata import describe_model

# Config values that can change during a run without an effect on its weights.
_CHANGEABLE: dict[str, Any] = {
    "output": True,
    "log_every": True,
    "save_every": True,
    "data": {"root", "workers", "cache"},
    "validation": True,
    "optimizer": {"norm_batches", "steps", "decay"},  # for the last two see `_check_steps`
    "hardware": {"accelerator", "devices", "nodes", "threads"},
}

# Keys of packaged configs that an update has changed, by section.
_CHANGED_FOR_DINOV2 = {
    "model": "head head_width",
    "data": "cutouts sizes real still drop_motion workers",
    "optimizer": "name steps learning_rate encoder_learning_rate decay ema norm_batches",
    "loss": "boundary",
    "validation": "every",
}
_CHANGED_FOR_PAPER = {
    "model": "fusion",
    "data": "root videos as_published",
    "optimizer": "steps epochs clip",
    "validation": "path background",
}
_CHANGED_FOR_FINETUNE = {"model": "encoder init freeze"}

_KEYS = ("config", "stated", "step", "best", "license", "model", "average", "optimizer", "precision")

_log = logging.getLogger(__name__)


def read_state(path: Path) -> dict[str, Any]:
    """Return the content of a state's file, for `Checkpoint.restore`."""
    try:
        with path.open("rb") as file:
            state = torch.load(file, map_location="cpu", weights_only=True)
    except FileNotFoundError:
        raise InputError(f"{path}: no checkpoint to resume from; start a new run") from None
    except Exception as error:  # a damaged pickle may raise anything
        raise _unusable(path) from error
    if not isinstance(state, dict):
        raise _unusable(path)
    TRAINING_STATE.check(path, state, _KEYS)
    return state


def load_stored_config(path: Path, overrides: Sequence[str] = ()) -> TrainConfig:
    """Return the config in a state's file, with overrides, for a run that goes on in the folder of that file."""
    state = read_state(path)
    # A key that is left out may mean more than its default: the values of masks are then recognized.
    content = _read_config(state, path).model_dump(mode="json", exclude_defaults=True)
    if "stated" in state:
        content = _read_config({"config": state["stated"]}, path).model_dump(mode="json", exclude_unset=True)
    return create_config(content | {"output": str(path.parent)}, overrides, path)


def create_network(state: dict[str, Any], path: Path) -> Isomer:
    """Return a network that fits the weights of a state. The files that its run began with are not needed.

    The head and the pruned blocks are read from the weights, because those of `model.init` are not in the config.
    """
    config = _read_config(state, path).model
    try:
        weights = state["model"]
        head: HeadName = "pyramid" if any(".rungs." in name for name in weights) else "mlp"
        network = Isomer(IsomerConfig(config.encoder, config.fusion, read_head_width(weights, path, head), head=head))
        pruned = _find_pruned_blocks(network, weights)
        narrow(network, pruned)
    except (AttributeError, InputError, KeyError, TypeError, ValueError) as error:
        raise _unusable(path) from error
    network.config = replace(network.config, hidden=pruned)
    if terms := _find_license(state, path, config):
        network.metadata["license"] = terms
    return prepare_model(network, config)


def _find_pruned_blocks(network: Isomer, weights: dict[str, torch.Tensor]) -> dict[str, int]:
    """Return the number of hidden channels in some weights, for each block of a network that has more."""
    names = {module: name for name, module in network.named_modules()}
    pruned = {}
    for name, block in hidden_blocks(network).items():
        _, filters, _ = block.hidden_layers()
        width = len(weights[f"{names[filters]}.weight"])
        if width != block.width:
            pruned[name] = width
    return pruned


def _find_license(state: dict[str, Any], path: Path, config: ModelConfig) -> str:
    """Return the license that a run has from its initial weights. States up to 0.7.0 leave it to other files."""
    if "license" in state or config.init is None:
        return str(state.get("license", ""))
    return describe_model(path.with_suffix(".safetensors")).license or describe_model(config.init).license


def keep_earlier_defaults(config: TrainConfig, state: dict[str, Any], path: Path) -> TrainConfig:
    """Return the config to resume with: the given one, without what an update has changed in a packaged config."""
    stored = _read_config(state, path)
    encoder = config.model.encoder
    if encoder == "dinov2" and config.optimizer.name == "muon" and stored.optimizer.name != "muon":
        return _restore_keys(config, stored, "isomer_dinov2", _CHANGED_FOR_DINOV2)
    if encoder in ("swin_tiny", "mit_b0") and config.data.as_published and not stored.data.as_published:
        name = f"isomer_{encoder}_stage{2 if config.model.init else 1}"
        return _restore_keys(config, stored, name, _CHANGED_FOR_PAPER)
    if stored.model.init and stored.model.encoder != "dinov2":
        return _restore_keys(config, stored, "finetune", _CHANGED_FOR_FINETUNE)
    return config


def _restore_keys(config: TrainConfig, stored: TrainConfig, packaged_name: str, changed: dict[str, str]) -> TrainConfig:
    """Give the changed keys their stored values, unless the user has overridden those of the packaged config."""
    packaged, sections, restored = load_config(PACKAGED / f"{packaged_name}.yaml"), {}, []
    for name, keys in changed.items():
        given, new, old = (getattr(values, name) for values in (config, packaged, stored))
        if given and old:
            untouched = [key for key in keys.split() if getattr(given, key) == getattr(new, key)]
            sections[name] = given.model_copy(update={key: getattr(old, key) for key in untouched})
            restored += [f"{name}.{key}" for key in untouched if getattr(given, key) != getattr(old, key)]
    if restored:
        _log.info("the run keeps the values that it began with: %s", ", ".join(restored))
    return config.model_copy(update=sections)


def _read_config(state: dict[str, Any], path: Path) -> TrainConfig:
    try:
        return TrainConfig.model_validate_json(state["config"])  # new keys get their defaults
    except (KeyError, TypeError, ValidationError) as error:
        if isinstance(error, ValidationError) and error.errors()[0]["type"] == "extra_forbidden":
            raise made_later(path) from error
        raise _unusable(path) from error


def _unusable(path: Path) -> InputError:
    return InputError(f"{path}: not readable as the state of a run; start the run again in another folder")


class Checkpoint:
    """Saves and restores weights, their average, optimizer, step and best score.

    Samples, learning rate and random numbers depend on (seed, step) alone, so there is no more state.
    """

    def __init__(
        self,
        path: Path,
        config: TrainConfig,
        fabric: Fabric,
        model: Isomer,
        average: MovingAverage[Isomer],
        optimizer: torch.optim.Optimizer,
    ):
        self.path, self.config = path, config
        self._fabric, self._model, self._average, self._optimizer = fabric, model, average, optimizer

    def save(self, step: int, best: float) -> None:
        """Write the state before `step`, atomically."""
        state = {
            **TRAINING_STATE.stamp,
            "config": self.config.model_dump_json(),
            "stated": self.config.model_dump_json(exclude_unset=True),
            "step": step,
            "best": best,
            "license": self._model.metadata.get("license", ""),
            "model": self._model.state_dict(),
            "average": self._average.model.state_dict(),
            "optimizer": self._optimizer.state_dict(),
            "precision": self._fabric.strategy.precision.state_dict(),
        }
        with atomic_path(self.path) as temporary:
            try:  # PyTorch itself accepts only names in UTF-8
                with temporary.open("wb") as file:
                    torch.save(state, file)
            except (OSError, RuntimeError) as error:
                raise InputError(f"{self.path}: cannot be written ({reason(error)}); make room and resume") from error

    def restore(self, state: dict[str, Any]) -> tuple[int, float]:
        """Restore a state, and return the next step and the best score, -1 if the validation has changed."""
        before = _read_config(state, self.path)
        self._check(before)
        try:
            self._model.load_state_dict(state["model"])
            self._average.model.load_state_dict(state["average"])
            self._optimizer.load_state_dict(state["optimizer"])
            self._fabric.strategy.precision.load_state_dict(state["precision"])
            step, best = int(state["step"]), float(state["best"])
        except (KeyError, TypeError, ValueError, RuntimeError) as error:
            raise _unusable(self.path) from error
        self._check_steps(before.optimizer, step)
        return step, best if before.validation == self.config.validation else -1.0

    def _check(self, config: TrainConfig) -> None:
        before, now = (c.model_dump(mode="json", exclude=_CHANGEABLE) for c in (config, self.config))
        for section in now:
            if now[section] == before[section]:
                continue
            changed = section
            if isinstance(now[section], dict):
                changed += "." + next(key for key in now[section] if now[section][key] != before[section][key])
            raise InputError(
                f"{self.path}: {changed} was different when the run began; set it back, or start a new run"
            )

    def _check_steps(self, before: OptimizerConfig, step: int) -> None:
        """Refuse another number of steps or another decay if the steps done depend on it."""
        now = self.config.optimizer
        is_same = (now.steps, now.decay) == (before.steps, before.decay)
        if is_same or step <= min(before.steps_before_decay, now.steps_before_decay):
            return
        raise InputError(
            f"{self.path}: optimizer.steps and decay were {before.steps} and {before.decay} when the run began, and "
            f"its {step} steps depend on them; set them back, or start a new run"
        )
