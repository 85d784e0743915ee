"""Conversion from PyTorch to OpenVINO, ONNX and `torch.export`, for any batch and any multiple of the stride."""

import ast
import json
import logging
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import torch
from torch import Tensor, nn
from torch.export import Dim, ExportedProgram

from isomer.model.network import Isomer
from isomer.runtime.uint8_network import Uint8Network
from isomer.system.files import atomic_path

if TYPE_CHECKING:
    import numpy as np
    import onnx
    import openvino as ov
    from numpy.typing import NDArray
    from torch.onnx import ONNXProgram

INPUTS = ["frames", "flows"]

_OPSET = 20  # version of the ONNX operators

_LARGEST = 4096  # maximum height and width in pixels
_MIN_INT8 = 4096  # smaller tensors stay float32
_MIN_SHARED = 1024  # bytes; smaller tensors stay in the graph, where runtimes need the shapes


class Graph(NamedTuple):
    """A network to convert."""

    module: nn.Module  # module with two inputs
    # both inputs as different tensors, because the exporter would merge equal ones. All of their dimensions differ, and
    # none is 1
    examples: tuple[Tensor, Tensor]
    height: int  # index of the height's dimension; the width is the next one
    output: str
    stride: int  # height and width have to be multiples of it
    encoder: str  # see `IsomerConfig`


def create_graph(network: Isomer, *, processing: bool = True) -> Graph:
    """Prepare a network for conversion; see `isomer.runtime.exporting.export.export_network` for `processing`."""
    height, width = 2 * network.stride, 3 * network.stride
    metadata = network.stride, network.config.encoder
    if processing:
        images = torch.zeros(2, 2, height, width, 3, dtype=torch.uint8)
        return Graph(Uint8Network(network).eval(), (images[0], images[1]), 1, "probabilities", *metadata)
    images = torch.zeros(2, 2, 3, height, width)
    return Graph(network.eval(), (images[0], images[1]), 2, "logits", *metadata)


def to_openvino(graph: Graph) -> ov.Model:
    """Convert to OpenVINO."""
    from isomer.runtime.backends.openvino_core import ov

    shape = ov.PartialShape(list(graph.examples[0].shape))
    for dimension in (0, graph.height, graph.height + 1):
        shape[dimension] = -1
    sizes = _variable_sizes(graph) | {0: Dim("batch")}
    with _quiet(), torch.no_grad():
        exported = torch.export.export(graph.module, graph.examples, dynamic_shapes=(sizes, sizes))
        model = ov.convert_model(exported, input=[shape, shape])
    _name_after_modules(model, exported)
    for port, name in zip([*model.inputs, *model.outputs], [*INPUTS, graph.output], strict=True):
        port.get_tensor().set_names({name})
    model.set_rt_info(str(graph.stride), ["isomer", "stride"])
    model.set_rt_info(graph.encoder, ["isomer", "encoder"])
    return model


def _name_after_modules(model: ov.Model, exported: ExportedProgram) -> None:
    """Put the name of its module and a slash before the name of each node; quantization and timing select by these."""
    modules = {
        node.name: path for node in exported.graph.nodes for path, _ in node.meta.get("nn_module_stack", {}).values()
    }  # the innermost comes last
    for node in model.get_ops():
        name = node.get_friendly_name()
        if module := modules.get(name.partition("/")[0]):
            node.set_friendly_name(f"{module}/{name}")


def to_exported_program(graph: Graph) -> ExportedProgram:
    """Convert to a `torch.export` program for one image.

    One for any batch would refuse a batch of one, whose strides allow another memory layout. ONNX has no such check.
    """
    frames, flows = (example[:1].clone() for example in graph.examples)
    sizes = _variable_sizes(graph)
    with torch.no_grad():
        return torch.export.export(graph.module, (frames, flows), dynamic_shapes=(sizes, sizes))


def to_onnx(graph: Graph) -> ONNXProgram:
    """Convert to ONNX."""
    sizes = _variable_sizes(graph) | {0: Dim("batch")}
    program = export_onnx(graph.module, dict(zip(INPUTS, graph.examples, strict=True)), (sizes, sizes), graph.output)
    program.model.metadata_props.update(stride=str(graph.stride), encoder=graph.encoder)
    return program


def _variable_sizes(graph: Graph) -> dict[int, Any]:
    """Return the range of height and width by dimension, for `torch.export`."""
    sides = (graph.stride * Dim(name, min=2, max=_LARGEST // graph.stride) for name in ("rows", "columns"))
    return dict(enumerate(sides, graph.height))


def export_onnx(module: nn.Module, inputs: Mapping[str, Tensor], sizes: Any, *outputs: str) -> ONNXProgram:
    """Convert a module in evaluation mode to ONNX, given an example of each input and the names of the outputs.

    `sizes` has the variable dimensions of each input, as `dynamic_shapes` of `torch.export.export`.
    """
    with _quiet(), torch.no_grad():
        exported = torch.export.export(module, tuple(inputs.values()), dynamic_shapes=sizes)
        program = torch.onnx.export(
            exported, input_names=list(inputs), output_names=list(outputs), opset_version=_OPSET, verbose=False
        )
    assert program is not None
    return program


def write_onnx(model: onnx.ModelProto, path: str | Path) -> None:
    """Write a model; equal models give the same bytes."""
    with atomic_path(path) as temporary:
        temporary.write_bytes(model.SerializeToString(deterministic=True))


def name_nodes(graph: onnx.GraphProto) -> None:
    """Put the name of its module and a slash before the name of each node."""
    for node in graph.node:
        for entry in node.metadata_props:
            if entry.key == "pkg.torch.onnx.name_scopes":
                node.name = f"{ast.literal_eval(entry.value)[-2]}/{node.name}"


def store_as_float16(model: onnx.ModelProto) -> None:
    """Store kernels and matrices as float16, half the size; runtimes convert them to float32 when they read the file.

    Nodes are named after their modules, and other debug information is removed.
    """
    import numpy as np
    from onnx import TensorProto, helper, numpy_helper

    graph = model.graph
    name_nodes(graph)
    remove_debug_info(graph)
    casts = []
    for tensor in graph.initializer:
        values = numpy_helper.to_array(tensor)
        if values.dtype == np.float32 and values.ndim > 1:
            name = tensor.name
            tensor.CopyFrom(numpy_helper.from_array(values.astype(np.float16), f"{name}.half"))
            casts.append(helper.make_node("Cast", [tensor.name], [name], name, to=TensorProto.FLOAT))
    nodes = [*casts, *graph.node]
    del graph.node[:]
    graph.node.extend(nodes)


def write_with_shared_weights(model: onnx.ModelProto, checkpoint: Path, path: Path) -> None:
    """Write a model that reads its weights from a checkpoint in float16, which has to lie beside it."""
    from onnx import TensorProto

    store_as_float16(model)
    data = checkpoint.read_bytes()
    start = 8 + int.from_bytes(data[:8], "little")
    spans = (entry["data_offsets"] for name, entry in json.loads(data[8:start]).items() if name != "__metadata__")
    offsets = {data[start + begin : start + end]: start + begin for begin, end in spans if end - begin >= _MIN_SHARED}
    for tensor in model.graph.initializer:
        if offset := offsets.get(tensor.raw_data):
            for key, value in {"location": checkpoint.name, "offset": offset, "length": len(tensor.raw_data)}.items():
                tensor.external_data.add(key=key, value=str(value))
            tensor.data_location = TensorProto.EXTERNAL
            tensor.ClearField("raw_data")
    write_onnx(model, path)


def store_as_int8(model: onnx.ModelProto) -> None:
    """Store kernels and matrices as 8-bit integers with a scale per channel, a quarter of the size.

    Runtimes still compute in floating point. Debug information is removed.
    """
    import numpy as np
    from onnx import helper, numpy_helper

    graph = model.graph
    remove_debug_info(graph)
    # In a graph that computes in integers, OpenVINO before 2026.1 takes a matrix's scales for those of its columns.
    is_quantized = any(node.op_type == "QuantizeLinear" for node in graph.node)
    matrices = {node.input[1] for node in graph.node if is_quantized and node.op_type == "MatMul"}
    scales, nodes = [], []
    for tensor in graph.initializer:
        values = numpy_helper.to_array(tensor)
        if values.dtype != np.float32 or values.ndim < 2 or values.size < _MIN_INT8:
            continue
        ranges = [np.abs(values).max(_other_axes(values, axis)).mean() for axis in range(2)]
        axis = 1 if tensor.name in matrices else int(np.argmin(ranges))
        scale = np.abs(values).max(_other_axes(values, axis), keepdims=True) / 127 + 1e-12
        name = tensor.name
        tensor.CopyFrom(numpy_helper.from_array(np.rint(values / scale).astype(np.int8), f"{name}.int8"))
        scales.append(numpy_helper.from_array(scale.ravel().astype(np.float32), f"{name}.scale"))
        nodes.append(helper.make_node("DequantizeLinear", [tensor.name, scales[-1].name], [name], name, axis=axis))
    graph.initializer.extend(scales)
    nodes += graph.node
    del graph.node[:]
    graph.node.extend(nodes)


def _other_axes(values: NDArray[np.float32], axis: int) -> tuple[int, ...]:
    return tuple(other for other in range(values.ndim) if other != axis)


def remove_debug_info(graph: onnx.GraphProto) -> None:
    """Remove the exporter's debug information and intermediate shapes."""
    for part in (graph, *graph.input, *graph.output, *graph.initializer, *graph.node):
        part.ClearField("metadata_props")
        part.ClearField("doc_string")
    for node in graph.node:
        for attribute in node.attribute:
            if attribute.HasField("g"):
                remove_debug_info(attribute.g)
    del graph.value_info[:]


@contextmanager
def _quiet() -> Iterator[None]:
    """Suppress the exporter's messages on optional packages and constants."""
    loggers = [logging.getLogger(name) for name in ("torch.onnx", "onnxscript", "onnx_ir")]
    levels = [logger.level for logger in loggers]
    for logger in loggers:
        logger.setLevel(logging.ERROR)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            yield
    finally:
        for logger, level in zip(loggers, levels, strict=True):
            logger.setLevel(level)
