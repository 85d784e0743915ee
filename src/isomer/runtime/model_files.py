"""The files that make up a model: a graph may have its weights in others."""

import mmap
import os
import re
from functools import lru_cache
from pathlib import Path

from isomer.weights import BUNDLED_WEIGHTS

# The entry `location` of a tensor's `external_data`, up to the length of its value. Such a tensor may be anywhere in an
# ONNX file, also in a constant or a subgraph.
_LOCATION = re.compile(rb"\x0a\x08location\x12([\x80-\xff]?[\x00-\x7f])")


def list_model_files(file: Path) -> list[Path]:
    """Return the file of a model and those that loading it may read; missing ones are left out."""
    if not file.is_file():
        return []
    if file.suffix == ".xml":
        others = [file.with_suffix(".bin")]
    elif file.suffix == ".onnx":
        status = file.stat()
        names = _list_external_data(file, (status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns))
        others = [file.parent / name for name in names]
    else:  # a checkpoint leaves out the frozen encoder
        others = [BUNDLED_WEIGHTS / "dinov2.onnx"]
    return [file, *filter(os.path.isfile, others)]


@lru_cache
def _list_external_data(graph: Path, state: tuple[int, ...]) -> list[str]:
    """Return the names of the files in which an ONNX graph has tensors; it is read once in each `state` of its file."""
    if not graph.stat().st_size:  # which cannot be mapped
        return []
    names = set()
    with graph.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
        for match in _LOCATION.finditer(content):
            length = sum((byte & 127) << 7 * number for number, byte in enumerate(match[1]))
            names.add(content[match.end() : match.end() + length].decode(errors="replace"))
    return sorted(names)
