"""What a main network states about itself. It is read without PyTorch, and never guessed from a name."""

import json
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from isomer.errors import InputError, reason
from isomer.weights import NETWORKS

if TYPE_CHECKING:
    from isomer.model.network import Isomer

type Model = str | Path | Isomer
"""A model's name, its file, or a network. Signatures with this alias can be read without importing PyTorch."""

HEADER = "isomer"
"""Entry of a safetensors header with all that Isomer stores; the order of several entries would vary."""
GRAPHS = (".onnx", ".xml")
"""Suffixes of exported networks."""

_PAPER_ENCODERS = ("mit_b0", "swin_tiny")


class ModelMetadata(NamedTuple):
    """The facts about a model on which options depend."""

    license: str = ""  # SPDX expression; empty if the model states none
    is_from_paper: bool = False  # whether it is one of the two networks of the paper


def describe_model(model: Model) -> ModelMetadata:
    """Return the metadata of a model's name, file or network. An unreadable file has none: loading it reports why."""
    if not isinstance(model, (str, Path)):
        return ModelMetadata(model.metadata.get("license", ""), model.config.encoder in _PAPER_ENCODERS)
    if isinstance(model, str) and model in NETWORKS:
        return ModelMetadata(NETWORKS[model].license)
    if Path(model).suffix in GRAPHS:
        return ModelMetadata()
    try:
        header = read_header(Path(model))
        if not header:  # the only other checkpoints that load are those in the authors' layout
            return ModelMetadata(is_from_paper=True)
        terms = dict(header.get("metadata") or {}).get("license", "")
        return ModelMetadata(str(terms), header["config"]["encoder"] in _PAPER_ENCODERS)
    except InputError, KeyError, TypeError, ValueError:
        return ModelMetadata()


def read_header(path: Path) -> dict[str, Any]:
    """Return Isomer's entry in the header of a safetensors file; an empty dict if there is none."""
    try:
        with path.open("rb") as file:
            start = file.read(9)
            if start[8:] != b"{":
                return {}
            file.seek(8)
            header = json.loads(file.read(int.from_bytes(start[:8], "little")))
        return dict(json.loads((header.get("__metadata__") or {}).get(HEADER, "{}")))
    except OSError as error:
        raise InputError(f"{path}: cannot be read ({reason(error)}); check the path") from error
    except (ValueError, TypeError, AttributeError, RecursionError, OverflowError, MemoryError) as error:
        raise InputError(f"{path}: has an unreadable header; download or copy it again") from error
