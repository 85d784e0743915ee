"""Cards of models: descriptions of files with weights, in Markdown."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from isomer.errors import InputError, format_command, reason
from isomer.model.config import IsomerConfig
from isomer.weights import NON_COMMERCIAL

HEADER = "isomer"
"""Entry of a safetensors header with all that Isomer stores; the order of several entries would vary."""

_LICENSES = {
    NON_COMMERCIAL.name: "For research and other non-commercial use, "
    "as the weights that this network was trained from; see `LICENSES/LicenseRef-Isomer-Weights.txt` of Isomer.",
    "": "Not stated. It depends on the terms of the training data and of the initial weights.",
}
_SCORE = re.compile("[JF](/|&|$)")
_TITLES = {"init": "Initial weights", "data": "Training data", "step": "Training steps", "pruned": "Pruning"}


def read_metadata(path: str | Path) -> dict[str, str]:
    """Return the information on the weights in a file of `save_model`; nothing for a file of another kind."""
    return {str(name): str(value) for name, value in dict(_read_header(Path(path)).get("metadata") or {}).items()}


def read_card(path: Path) -> str:
    """Return the card of a file with weights."""
    header = _read_header(path)
    if "config" not in header:
        raise InputError(f"{path}: has no model card; give a .safetensors file written by Isomer")
    return create_card(path.stem, IsomerConfig.from_dict(header["config"]), read_metadata(path), path)


def create_card(name: str, config: IsomerConfig, metadata: Mapping[str, str], path: str | Path) -> str:
    """Write the card of a network; `path` is for the command that uses it."""
    scores = {key: value for key, value in metadata.items() if _SCORE.match(key)}
    training = {_TITLES.get(key, key): value for key, value in metadata.items() if key not in {*scores, "license"}}
    terms = metadata.get("license", "")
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
        _LICENSES.get(terms, terms),
    ]
    return "\n".join(lines) + "\n"


def _table(title: str, entries: Mapping[str, str]) -> list[str]:
    rows = [f"| {name} | {value} |" for name, value in entries.items()]
    return [f"## {title}", "", "| | |", "| --- | --- |", *rows, ""] if rows else []


def _read_header(path: Path) -> dict[str, Any]:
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
