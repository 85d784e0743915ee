"""Reads the tensors of an ONNX file of the package, without the package `onnx`."""

from __future__ import annotations

from collections import defaultdict
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

# Numbers of fields in ONNX's protocol buffers.
_GRAPH, _INITIALIZER = 7, 5
_DIMS, _DATA_TYPE, _FLOAT_DATA, _NAME, _RAW_DATA = 1, 2, 4, 8, 9
_TYPES = {1: "<f4", 3: "i1"}


def read_onnx_tensors(path: Path) -> dict[str, NDArray[Any]]:
    """Return the tensors of float32, and those of int8 that are stored as bytes, by name and in the file's order."""
    tensors = {}
    for message in _read_fields(_read_fields(memoryview(path.read_bytes()))[_GRAPH][0])[_INITIALIZER]:
        fields = _read_fields(message)
        data, data_type = fields[_RAW_DATA] or fields[_FLOAT_DATA], _TYPES.get(fields[_DATA_TYPE][0])
        if data and data_type:
            tensors[bytes(fields[_NAME][0]).decode()] = np.frombuffer(data[0], data_type).reshape(fields[_DIMS])
    return tensors


def _read_fields(message: memoryview) -> dict[int, list[Any]]:
    """Return the values of each field of a message that has only integers and byte strings."""
    fields, position = defaultdict[int, list[Any]](list), 0
    while position < len(message):
        key, position = _read_varint(message, position)
        number, position = _read_varint(message, position)
        is_length = key & 7 == 2
        fields[key >> 3].append(message[position : position + number] if is_length else number)
        position += number if is_length else 0
    return fields


def _read_varint(message: memoryview, position: int) -> tuple[int, int]:
    """Return an integer of seven bits per byte, and the position after it."""
    number = shift = 0
    while True:
        byte = message[position]
        number, shift, position = number | (byte & 127) << shift, shift + 7, position + 1
        if byte < 128:
            return number, position
