"""Finding the files of a model, without PyTorch.

A model is given by its name, by a checkpoint for PyTorch, or by a graph: a file with the network and its weights, for
OpenVINO and ONNX Runtime.
"""

from pathlib import Path

from isomer.errors import InputError
from isomer.weights import NETWORKS, REMOVED_MODELS
from isomer.weights.metadata import GRAPHS

CHECKPOINTS = (".safetensors", ".pth", ".pth.tar", ".pt", ".ckpt")


def is_path(model: str | Path) -> bool:
    """Whether a model is given by the path of a file, not by its name."""
    return isinstance(model, Path) or model.endswith(CHECKPOINTS + GRAPHS) or Path(model).is_file()


def find_checkpoint(model: str | Path) -> Path | None:
    """Return the checkpoint of a model given by its path, or by its name if its weights come with the package.

    Raises:
        InputError: The name is that of a model which has left the package.
    """
    if is_path(model):
        file = Path(model)
        return file if file.suffix not in GRAPHS and file.is_file() else None
    name = str(model)
    refuse_removed(name)
    return NETWORKS[name].locate(".safetensors") if name in NETWORKS else None


def find_graph(model: str | Path) -> Path | None:
    """Return the path of a model that is given as a graph, even if the file is missing."""
    return Path(model) if str(model).endswith(GRAPHS) else None


def refuse_removed(name: str) -> None:
    """Raise InputError with the way to go on, if a network of this name has left the package."""
    if name in REMOVED_MODELS:
        raise InputError(
            f"{name}: no longer comes with Isomer, as it rules out paid work; use the default model, or copy its "
            f"checkpoint from isomer/weights of version 0.7.0 and give that file: model={name}.safetensors"
        )
