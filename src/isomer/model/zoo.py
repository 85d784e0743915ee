"""Models by name."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.errors import InputError, require, suggestion
from isomer.model import weights
from isomer.model.card import read_card
from isomer.model.config import FusionName, IsomerConfig
from isomer.weights import BUNDLED_WEIGHTS, DEFAULT_MODEL, NETWORKS
from isomer.weights.metadata import GRAPHS

if TYPE_CHECKING:
    from isomer.model.network import Isomer

type Network = Isomer  # so that `inspect.signature` works before PyTorch is imported

_MODELS: dict[str, IsomerConfig] = {
    "isomer_efficientnet_lite2": IsomerConfig("efficientnet_lite2"),
    "isomer_dinov2": IsomerConfig("dinov2", head_width=64, head="pyramid"),
    "isomer_mit_b0": IsomerConfig("mit_b0", head_width=64),
    "isomer_swin_tiny": IsomerConfig("swin_tiny", head_width=192),
}


def list_models() -> list[str]:
    """Return the names that `create_model` accepts."""
    return list(_MODELS)


def has_weights(name: str) -> bool:
    """Whether weights for a model come with the package."""
    return weights.find_checkpoint(name) is not None


def model_card(name: str) -> str:
    """Return the card of a model in Markdown: training data, config, scores, limits, license.

    Args:
        name: A network with weights in the package, also `edges` or `sam2`, or a `.safetensors` file of Isomer.

    Raises:
        InputError: The name is unknown or has no weights in the package, or the file has no card.
    """
    if weights.is_path(name):
        return read_card(Path(name))
    weights.refuse_removed(name)
    if name not in NETWORKS:
        raise InputError(_no_weights(name) if name in _MODELS else _unknown(name))
    return NETWORKS[name].card.read_text(encoding="utf-8")


def create_model(name_or_path: str | Path, pretrained: bool = True, fusion: FusionName | None = None) -> Network:
    """Build a network by its name, or read one from a file.

    Args:
        name_or_path: One of `list_models()`, or the path of a checkpoint.
        pretrained: With a name, load the weights in the package instead of random ones.
        fusion: How frame and flow are fused (see `IsomerConfig`). Default: as the weights need it, `isomer` for random
            ones.

    Returns:
        The network on the CPU, in evaluation mode.

    Raises:
        InputError: The name is unknown or has no weights in the package, the weights have another fusion, or the file
            is refused (see `load_checkpoint`).
        MissingPackageError: PyTorch is not installed.
    """
    name = str(name_or_path)
    if not weights.is_path(name_or_path):
        weights.refuse_removed(name)
        if name not in _MODELS:
            raise InputError(_unknown(name))
        if not pretrained:
            require(name, "torch", "torch", "safetensors")
            from isomer.model.network import Isomer

            config = _MODELS[name]
            return _accept_earlier_head(Isomer(replace(config, fusion=fusion or config.fusion)).eval(), name)
        if not has_weights(name):
            raise InputError(f"{_no_weights(name)}; give a path to weights, or pretrained=False for random ones")
    elif weights.find_graph(name):
        raise InputError(f"{name}: contains a network for other backends; give the checkpoint it was exported from")
    path = weights.find_checkpoint(name_or_path) or Path(name)
    require(path.name, "torch", "torch", "safetensors")
    from isomer.model.checkpoint import load_checkpoint

    model = load_checkpoint(path)
    if path.parent == BUNDLED_WEIGHTS:
        model.metadata |= {"license": NETWORKS[path.stem].license, "init": path.stem}
    if fusion is not None and model.config.fusion != fusion:
        raise InputError(
            f"{name}: its weights have the fusion '{model.config.fusion}', not '{fusion}'; "
            "leave the fusion out, or ask for a model by name with pretrained=False"
        )
    return _accept_earlier_head(model, name)


def _accept_earlier_head(model: Isomer, name: str) -> Isomer:
    """Let the default model load a `state_dict` that was saved from it when it had another head."""
    if name == DEFAULT_MODEL:
        model.register_load_state_dict_pre_hook(_fit_head)  # type: ignore[no-untyped-call]
    return model


def _fit_head(model: Isomer, state: Mapping[str, object], prefix: str, *_: object) -> None:
    if f"{prefix}decode_head.linear_fuse.conv.weight" in state and model.config.head != "mlp":
        model._replace_head("mlp", 32)


def _no_weights(name: str) -> str:
    with_weights = ", ".join(model for model in _MODELS if has_weights(model)) or "none"
    return f"{name}: no weights come with the package (those with weights: {with_weights})"


def _unknown(name: str) -> str:
    return (
        f"{name}: unknown model{suggestion(name, _MODELS)}; choose from {', '.join(_MODELS)}, or give the path of a "
        f"{', '.join(weights.CHECKPOINTS + GRAPHS)} file"
    )
