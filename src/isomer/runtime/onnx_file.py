"""Changes to the package's ONNX files, made in their protocol buffers.

The package `onnx` takes five times as long to add the detector's weights, in each run, and would add 36 MB.
"""

import json

from isomer.model import onnx_tensors as proto

_INPUT, _OUTPUT, _OPERATOR = 1, 2, 4  # the numbers of a node's fields, from onnx.proto


def remove_rounding(model: bytes) -> bytes:
    """Return a model that does not round its activations to 8 bits; its weights stay as they are.

    ONNX Runtime can do this too, but only after it has divided the graph among the devices. CoreML takes no rounding,
    so it would get the graph in dozens of pieces.
    """
    return b"".join(
        _encode_bytes(field, _remove_from_graph(content)) if field == proto.GRAPH else whole
        for field, content, whole in proto.read_fields(memoryview(model))
    )


def _remove_from_graph(graph: memoryview) -> bytes:
    parts: list[bytes | memoryview] = []
    initializers: dict[bytes, memoryview] = {}
    unrounded: dict[bytes, bytes] = {}  # names of values, by the name of their rounded form
    used: set[bytes] = set()
    for field, content, whole in proto.read_fields(graph):
        if field == proto.INITIALIZER:
            initializers[_read_strings(content, proto.NAME)[0]] = whole
        elif field != proto.NODE:
            parts.append(whole)
        else:
            inputs, outputs, (operator,) = (_read_strings(content, number) for number in (_INPUT, _OUTPUT, _OPERATOR))
            if operator == b"QuantizeLinear":
                unrounded[outputs[0]] = inputs[0]
            elif operator == b"DequantizeLinear" and inputs[0] in unrounded:
                identity = {_INPUT: unrounded[inputs[0]], _OUTPUT: outputs[0], _OPERATOR: b"Identity"}
                parts.append(_encode_bytes(proto.NODE, b"".join(_encode_bytes(*item) for item in identity.items())))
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
            head = b"".join(_encode_number(proto.DIMS, side) for side in entry["shape"])
            head += _encode_number(proto.DATA_TYPE, proto.FLOAT) + _encode_bytes(proto.NAME, name.encode())
            head += _encode_length(proto.RAW_DATA, end - begin)
            for field in proto.INITIALIZER, proto.GRAPH:
                head = _encode_length(field, len(head) + end - begin) + head
            parts += [head, memoryview(checkpoint)[start + begin : start + end]]
    return b"".join(parts)


def _read_strings(message: memoryview, field: int) -> list[bytes]:
    return [bytes(value) for value in proto.read_values(message, field)]


def _encode_bytes(field: int, content: bytes) -> bytes:
    return _encode_length(field, len(content)) + content


def _encode_number(field: int, number: int) -> bytes:
    return bytes([field << 3 | proto.NUMBER]) + _encode_varint(number)


def _encode_length(field: int, length: int) -> bytes:
    return _encode_varint(field << 3 | proto.BYTES) + _encode_varint(length)


def _encode_varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + _encode_varint(number >> 7)
