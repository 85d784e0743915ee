"""Fast products of 8-bit matrices on processors without VNNI. This is own code for speed.

There OpenVINO has no kernel for them, and falls back to a general one that is slower than floating point. It does have
one for convolutions of 1 x 1 pixels, which compute the same: with these DINOv2 and SAM 2 take half the time.
"""

import math
from collections.abc import Iterator
from functools import cache

import numpy as np
from numpy.typing import NDArray

from isomer.runtime.backends.openvino_core import core, ov, skip_rounding
from isomer.runtime.machine import is_x86

_DEQUANTIZATION = ("Convert", "Multiply", "Reshape", "Subtract")
_REARRANGEMENT = ("Concat", "Transpose", "Unsqueeze")
_PER_CHANNEL = -1, 1, 1, 1


def adapt_to_processor(model: ov.Model) -> ov.Model:
    """Return a model of ONNX with 8-bit matrices in the form that this processor runs fastest."""
    if not is_x86():
        return keep_attention_in_float(model)
    return model if _has_matrix_kernel() else to_convolutions(model)


def keep_attention_in_float(model: ov.Model) -> ov.Model:
    """Let products without 8-bit weights compute in floating point: among many cells, most attention rounds to 0."""
    for node in model.get_ordered_ops():
        if node.get_type_name() == "MatMul" and not _read_weights(node):
            for rounding in _find_roundings(node):
                skip_rounding(rounding)
    model.validate_nodes_and_infer_types()
    return model


def to_convolutions(model: ov.Model) -> ov.Model:
    """Replace products of rounded tokens with 8-bit weights by convolutions; others compute in floating point."""
    pixels: dict[str, ov.Node] = {}  # by the name of a rounding, its result as an image
    for node in model.get_ordered_ops():
        if node.get_type_name() == "MatMul":
            rounding = _find_source(node.input_value(0))
            if rounding.get_type_name() == "FakeQuantize" and (weights := _read_weights(node)):
                _replace_product(node, rounding, *weights, pixels)
    for node in model.get_ordered_ops():
        if node.get_type_name() == "MatMul":
            for rounding in _find_roundings(node):
                skip_rounding(rounding)
    model.validate_nodes_and_infer_types()
    return model


def _read_weights(product: ov.Node) -> tuple[NDArray[np.int8], NDArray[np.float32]] | None:
    """Return a product's 8-bit weights, [outputs, inputs], and the scale of each output; None if it has no such."""
    scaled, weights = product.input_value(1).get_node(), _find_source(product.input_value(1))
    if weights.get_type_name() != "Constant" or weights.data.dtype != np.int8 or weights.data.ndim != 2:
        return None
    if scaled.get_type_name() != "Multiply" or (shape := scaled.input_value(1).get_partial_shape()).is_dynamic:
        return None
    scales = np.asarray(_find_source(scaled.input_value(1)).data, np.float32).reshape(list(shape.to_shape()))
    matrix, scales = weights.data, np.atleast_2d(scales)
    if not product.get_attributes()["transpose_b"]:
        matrix, scales = matrix.T, scales.T
    return (matrix, scales) if scales.shape == (len(matrix), 1) else None


def _replace_product(
    product: ov.Node,
    rounding: ov.Node,
    weights: NDArray[np.int8],
    scales: NDArray[np.float32],
    pixels: dict[str, ov.Node],
) -> None:
    ops, (outputs, inputs) = ov.opset13, weights.shape
    tokens = rounding.input_value(0)
    if rounding.get_name() not in pixels:  # rounded first, tokens become pixels without a copy
        row = ops.reshape(_round_like(rounding, tokens), [1, 1, -1, inputs], False)
        pixels[rounding.get_name()] = ops.transpose(row, [0, 3, 1, 2])
    kernel = ops.convert(ops.constant(weights.reshape(outputs, inputs, 1, 1).copy()), "f32")
    kernel = ops.multiply(kernel, ops.constant(scales.reshape(_PER_CHANNEL).copy()))
    result = ops.convolution(pixels[rounding.get_name()], kernel, [1, 1], [0, 0], [0, 0], [1, 1])

    # What follows is computed in the same pass only if nothing lies between.
    last = product
    while (user := _find_user(last)) and (step := _apply_to_pixels(user, result, outputs)):
        last, result = user, step
    if user and user.get_type_name() == "FakeQuantize":
        pixels[user.get_name()] = _round_like(user, result)

    shape = ops.concat(
        [ops.slice(ops.shape_of(tokens), [0], [-1], [1]), ops.constant(np.array([outputs], np.int64))], 0
    )
    last.output(0).replace(ops.reshape(ops.transpose(result, [0, 2, 3, 1]), shape, False).output(0))


def _round_like(rounding: ov.Node, values: ov.Node | ov.Output) -> ov.Node:
    """Return values as a QuantizeLinear of ONNX and its DequantizeLinear leave them."""
    low, high = (np.float32(rounding.input_value(index).get_node().data.item()) for index in (1, 2))
    return ov.opset13.fake_quantize(values, low, high, low, high, 256)


def _apply_to_pixels(step: ov.Node, pixels: ov.Node, channels: int) -> ov.Node | None:
    """Return an image after a step for tokens; None unless that is an activation, a bias or a scale."""
    ops, kind = ov.opset13, step.get_type_name()
    if kind == "Relu":
        return ops.relu(pixels)
    if kind == "Gelu":
        return ops.gelu(pixels, step.get_attributes()["approximation_mode"])
    values = _read_constant(step.input_value(1)) if kind in ("Add", "Multiply") else None
    if values is None or values.shape[-1:] not in ((), (1,), (channels,)) or values.size > channels:
        return None
    return (ops.add if kind == "Add" else ops.multiply)(pixels, ops.constant(values.reshape(1, -1, 1, 1).copy()))


def _read_constant(value: ov.Output) -> NDArray[np.float32] | None:
    """Return a constant, or a product of two, as ONNX's Gemm has for its bias; None for anything else."""
    node = value.get_node()
    factors = [part.get_node() for part in node.input_values()] if node.get_type_name() == "Multiply" else [node]
    if any(factor.get_type_name() != "Constant" for factor in factors):
        return None
    return np.asarray(math.prod(factor.data for factor in factors), np.float32)


def _find_source(value: ov.Output) -> ov.Node:
    """Return the node whose values these are, before they were scaled and converted."""
    node = value.get_node()
    while node.get_type_name() in _DEQUANTIZATION:
        node = node.input_value(0).get_node()
    return node


def _find_roundings(node: ov.Node) -> Iterator[ov.Node]:
    """Yield the nodes that round the inputs of another one."""
    for source in map(_find_source, node.input_values()):
        if source.get_type_name() == "FakeQuantize":
            yield source
        elif source.get_type_name() in _REARRANGEMENT:
            yield from _find_roundings(source)


def _find_user(node: ov.Node) -> ov.Node | None:
    """Return the node that reads the result of another, if it is the only one."""
    users = [target.get_node() for target in node.output(0).get_target_inputs()]
    return users[0] if len(users) == 1 else None


@cache
def _has_matrix_kernel() -> bool:
    """Ask OpenVINO itself, because systems have no common way to name the instructions of a processor."""
    ops, low, high = ov.opset13, np.float32(0), np.float32(1)
    tokens = ops.parameter([1, 64, 64], np.float32)
    weights = ops.multiply(ops.convert(ops.constant(np.eye(64, dtype=np.int8)), "f32"), np.float32(0.5))
    product = ops.matmul(ops.fake_quantize(tokens, low, high, low, high, 256), weights, False, False)
    nodes = core().compile_model(ov.Model([product], [tokens]), "CPU").get_runtime_model().get_ops()
    return not any(node.get_rt_info()["primitiveType"].astype(str).startswith("jit_gemm") for node in nodes)
