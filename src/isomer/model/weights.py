"""Finding the files of a model, without PyTorch.

A model is given by its name, by a checkpoint for PyTorch, or by a graph: a file with the network and its weights, for
OpenVINO and ONNX Runtime.
"""

from __future__ import annotations

from pathlib import Path

from isomer.weights import NETWORKS

CHECKPOINTS = (".safetensors", ".pth", ".pth.tar", ".pt", ".ckpt")
GRAPHS = (".onnx", ".xml")


def is_path(model: str | Path) -> bool:
    """Whether a model is given by the path of a file, not by its name."""
    return isinstance(model, Path) or model.endswith(CHECKPOINTS + GRAPHS) or Path(model).is_file()


def find_checkpoint(model: str | Path) -> Path | None:
    """Return the checkpoint of a model given by its path, or by its name if its weights come with the package."""
    if not is_path(model):
        return _locate(str(model), ".safetensors")
    file = Path(model)
    return file if file.suffix not in GRAPHS and file.is_file() else None


def find_graph(model: str | Path) -> Path | None:
    """Return the graph of a model given by its path, even if the file is missing, or by its name if it has one."""
    if is_path(model):
        return Path(model) if str(model).endswith(GRAPHS) else None
    return _locate(str(model), f"{model}.onnx")


def _locate(name: str, ending: str) -> Path | None:
    return NETWORKS[name].locate(ending) if name in NETWORKS else None
