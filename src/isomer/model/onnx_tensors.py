"""Reads the protocol buffers of the package's ONNX files; `runtime/onnx_file.py` says why `onnx` does not."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

# The numbers of fields, from onnx.proto
GRAPH = 7  # of a model
NODE, INITIALIZER = 1, 5  # of a graph
DIMS, DATA_TYPE, _FLOAT_DATA, NAME, RAW_DATA = 1, 2, 4, 8, 9  # of a tensor

FLOAT, _INT8 = 1, 3  # ONNX's numbers for types of data
NUMBER, BYTES = 0, 2  # kinds of fields; what is read here has no others

_TYPES = {FLOAT: "<f4", _INT8: "i1"}


def read_onnx_tensors(path: Path) -> dict[str, NDArray[Any]]:
    """Return the tensors of float32, and those of int8 that are stored as bytes, by name and in the file's order."""
    tensors = {}
    (graph,) = read_values(memoryview(path.read_bytes()), GRAPH)
    for tensor in read_values(graph, INITIALIZER):
        data = read_values(tensor, RAW_DATA) or read_values(tensor, _FLOAT_DATA)
        if data and (data_type := _TYPES.get(read_values(tensor, DATA_TYPE)[0])):
            name = bytes(read_values(tensor, NAME)[0]).decode()
            tensors[name] = np.frombuffer(data[0], data_type).reshape(read_values(tensor, DIMS))
    return tensors


def read_fields(message: memoryview) -> Iterator[tuple[int, Any, memoryview]]:
    """Yield for each field of a message its number, its value (an integer or a memoryview) and its encoded bytes."""
    start = 0
    while start < len(message):
        key, after_key = _read_varint(message, start)
        assert key & 7 in (NUMBER, BYTES)
        number, content = _read_varint(message, after_key)
        end = content + number if key & 7 == BYTES else content
        yield key >> 3, message[content:end] if key & 7 == BYTES else number, message[start:end]
        start = end


def read_values(message: memoryview, field: int) -> list[Any]:
    """Return all values of one field of a message."""
    return [value for number, value, _ in read_fields(message) if number == field]


def _read_varint(message: memoryview, start: int) -> tuple[int, int]:
    """Return an integer of seven bits per byte, and the position after it."""
    if message[start] < 128:
        return message[start], start + 1
    rest, end = _read_varint(message, start + 1)
    return rest << 7 | message[start] & 127, end
