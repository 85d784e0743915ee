"""Changes to the package's ONNX files, made in their protocol buffers: the package `onnx` would add 80 MB."""

from __future__ import annotations

import json
from collections.abc import Iterator

# The numbers of fields, from onnx.proto
_GRAPH = 7  # of a model
_NODE, _INITIALIZER = 1, 5  # of a graph
_INPUT, _OUTPUT, _OPERATOR = 1, 2, 4  # of a node
_NAME = 8  # of a tensor

_FLOAT = 1  # ONNX's number for float32
_NUMBER, _BYTES = 0, 2  # kinds of fields; what is read here has no others


def remove_rounding(model: bytes) -> bytes:
    """Return a model that does not round its activations to 8 bits; its weights stay as they are.

    ONNX Runtime can do this too, but only after it has divided the graph among the devices. CoreML takes no rounding,
    so it would get the graph in dozens of pieces.
    """
    return b"".join(
        _encode_bytes(field, _remove_from_graph(content)) if field == _GRAPH else whole
        for field, content, whole in _read_fields(memoryview(model))
    )


def _remove_from_graph(graph: memoryview) -> bytes:
    parts: list[bytes | memoryview] = []
    initializers: dict[bytes, memoryview] = {}
    unrounded: dict[bytes, bytes] = {}  # names of values, by the name of their rounded form
    used: set[bytes] = set()
    for field, content, whole in _read_fields(graph):
        if field == _INITIALIZER:
            initializers[_read_strings(content, _NAME)[0]] = whole
        elif field != _NODE:
            parts.append(whole)
        else:
            inputs, outputs, (operator,) = (_read_strings(content, number) for number in (_INPUT, _OUTPUT, _OPERATOR))
            if operator == b"QuantizeLinear":
                unrounded[outputs[0]] = inputs[0]
            elif operator == b"DequantizeLinear" and inputs[0] in unrounded:
                identity = {_INPUT: unrounded[inputs[0]], _OUTPUT: outputs[0], _OPERATOR: b"Identity"}
                parts.append(_encode_bytes(_NODE, b"".join(_encode_bytes(*item) for item in identity.items())))
                used.add(identity[_INPUT])
            else:
                parts.append(whole)
                used.update(inputs)
    # ONNX Runtime would print a warning for each scale that is left over.
    return b"".join([*parts, *(whole for name, whole in initializers.items() if name in used)])


def add_weights(graph: bytes, checkpoint: bytes) -> bytes:
    """Return an ONNX model with the float32 tensors of a safetensors file, under their names.

    Runtimes read external weights only from the graph's own folder, so neither from the cache nor from a user's.
    Protocol buffers merge when they are concatenated.
    """
    start = 8 + int.from_bytes(checkpoint[:8], "little")
    parts: list[bytes | memoryview] = [graph]
    for name, entry in json.loads(checkpoint[8:start]).items():
        if entry.get("dtype") == "F32":
            begin, end = entry["data_offsets"]
            # TensorProto: dims = 1, data_type = 2, name = 8, raw_data = 9
            head = b"".join(_encode_number(1, side) for side in entry["shape"]) + _encode_number(2, _FLOAT)
            head += _encode_length(8, len(name.encode())) + name.encode() + _encode_length(9, end - begin)
            for field in _INITIALIZER, _GRAPH:
                head = _encode_length(field, len(head) + end - begin) + head
            parts += [head, memoryview(checkpoint)[start + begin : start + end]]
    return b"".join(parts)


def _read_fields(message: memoryview) -> Iterator[tuple[int, memoryview, memoryview]]:
    """Yield the number of each field, its content, and all of it with its head."""
    start = 0
    while start < len(message):
        key, after_key = _read_varint(message, start)
        assert key & 7 in (_NUMBER, _BYTES)
        number, content = _read_varint(message, after_key)
        end = content + number if key & 7 == _BYTES else content
        yield key >> 3, message[content:end], message[start:end]
        start = end


def _read_strings(message: memoryview, field: int) -> list[bytes]:
    return [bytes(content) for number, content, _ in _read_fields(message) if number == field]


def _read_varint(message: memoryview, start: int) -> tuple[int, int]:
    """Return a number, and the position after it."""
    if message[start] < 128:
        return message[start], start + 1
    rest, end = _read_varint(message, start + 1)
    return rest << 7 | message[start] & 127, end


def _encode_bytes(field: int, content: bytes) -> bytes:
    return _encode_length(field, len(content)) + content


def _encode_number(field: int, number: int) -> bytes:
    return bytes([field << 3 | _NUMBER]) + _encode_varint(number)


def _encode_length(field: int, length: int) -> bytes:
    return _encode_varint(field << 3 | _BYTES) + _encode_varint(length)


def _encode_varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + _encode_varint(number >> 7)
