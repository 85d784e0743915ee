"""Cards of models: descriptions of files with weights, in Markdown."""

import re
import shlex
from collections.abc import Mapping
from pathlib import Path

from isomer.errors import InputError, format_command
from isomer.model.config import IsomerConfig
from isomer.weights.metadata import read_header

_NO_LICENSE = "Not stated. It depends on the terms of the training data and of the initial weights."
_SCORE = re.compile("[JF](/|&|$)")
_TITLES = {"init": "Initial weights", "data": "Training data", "step": "Training steps", "pruned": "Pruning"}


def read_metadata(path: str | Path) -> dict[str, str]:
    """Return the information on the weights in a file of `save_model`; nothing for a file of another kind."""
    return {str(name): str(value) for name, value in dict(read_header(Path(path)).get("metadata") or {}).items()}


def read_card(path: Path) -> str:
    """Return the card of a file with weights."""
    header = read_header(path)
    if "config" not in header:
        raise InputError(f"{path}: has no model card; give a .safetensors file written by Isomer")
    return create_card(path.stem, IsomerConfig.from_dict(header["config"]), read_metadata(path), path)


def create_card(name: str, config: IsomerConfig, metadata: Mapping[str, str], path: str | Path) -> str:
    """Write the card of a network; `path` is for the command that uses it."""
    scores = {key: value for key, value in metadata.items() if _SCORE.match(key)}
    training = {_TITLES.get(key, key): value for key, value in metadata.items() if key not in {*scores, "license"}}
    lines = [
        f"# {name}",
        "",
        f"Zero-shot video object segmentation with Isomer. Encoders: {config.encoder}. Fusion: {config.fusion}.",
        "",
        "    " + format_command(*shlex.split("isomer segment clip.mp4 --model"), path),
        "",
        *_table("Training", training),
        *_table("Scores in validation", scores),
        "## License",
        "",
        metadata.get("license") or _NO_LICENSE,
    ]
    return "\n".join(lines) + "\n"


def _table(title: str, entries: Mapping[str, str]) -> list[str]:
    rows = [f"| {name} | {value} |" for name, value in entries.items()]
    return [f"## {title}", "", "| | |", "| --- | --- |", *rows, ""] if rows else []
