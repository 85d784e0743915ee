"""Writes the ONNX graph behind `isomer.runtime.networks.detector`: DETR (Carion et al., 2020) without its weights.

    python -m recipes.detr src/isomer/weights/detr.onnx

The graph uses the tensors of the published `model.safetensors` by their names, so that users download that file and
nothing converts it. An exporter would merge and rename tensors; therefore the layers are listed here.
"""

from typing import Any

import numpy as np
import onnx
from onnx import TensorProto, helper, numpy_helper

from isomer.recipes.arguments import create_path_parser, run_recipe

_RESNET = "model.backbone.conv_encoder.model"
_BLOCKS = (3, 4, 6, 3)  # in each stage of ResNet-50
_LAYERS, _HEADS, _WIDTH = 6, 8, 256
_QUERIES, _CLASSES = 100, 92


class _Graph:
    """Collects the nodes of a graph. Values are their names; `layer` is the prefix of a layer's tensors."""

    def __init__(self) -> None:
        self.nodes: list[onnx.NodeProto] = []

    def add(self, operator: str, *inputs: str, output: str = "", **attributes: Any) -> str:
        output = output or str(len(self.nodes))
        self.nodes.append(helper.make_node(operator, inputs, [output], **attributes))
        return output

    def constant(self, values: object, dtype: type = np.float32) -> str:
        return self.add("Constant", value=numpy_helper.from_array(np.asarray(values, dtype)))

    def reshape(self, x: str, *shape: int) -> str:
        return self.add("Reshape", x, self.constant(shape, np.int64))

    def convolve(self, x: str, layer: str, norm: str, side: int = 1, stride: int = 1) -> str:
        x = self.add("Conv", x, f"{layer}.weight", strides=[stride] * 2, pads=[side // 2] * 4)
        tensors = (f"{norm}.{name}" for name in ("weight", "bias", "running_mean", "running_var"))
        return self.add("BatchNormalization", x, *tensors)

    def project(self, x: str, layer: str, output: str = "") -> str:
        return self.add("Gemm", x, f"{layer}.weight", f"{layer}.bias", transB=1, output=output)

    def normalize(self, x: str, layer: str) -> str:
        return self.add("LayerNormalization", x, f"{layer}.weight", f"{layer}.bias")

    def attend(self, x: str, places: str, memory: str, memory_places: str, layer: str) -> str:
        def split(values: str, name: str, order: list[int]) -> str:
            heads = self.reshape(self.project(values, f"{layer}.{name}_proj"), -1, _HEADS, _WIDTH // _HEADS)
            return self.add("Transpose", heads, perm=order)

        queries = self.add("Mul", split(self.add("Add", x, places), "q", [1, 0, 2]), self.constant(32**-0.5))
        keys, values = split(self.add("Add", memory, memory_places), "k", [1, 2, 0]), split(memory, "v", [1, 0, 2])
        heads = self.add("MatMul", self.add("Softmax", self.add("MatMul", queries, keys)), values)
        mixed = self.project(
            self.reshape(self.add("Transpose", heads, perm=[1, 0, 2]), -1, _WIDTH), f"{layer}.out_proj"
        )
        return self.normalize(self.add("Add", x, mixed), f"{layer}_layer_norm")

    def feed_forward(self, x: str, layer: str) -> str:
        hidden = self.add("Relu", self.project(x, f"{layer}.fc1"))
        return self.normalize(self.add("Add", x, self.project(hidden, f"{layer}.fc2")), f"{layer}.final_layer_norm")


def _add_resnet(graph: _Graph, x: str) -> str:
    x = graph.add("Relu", graph.convolve(x, f"{_RESNET}.conv1", f"{_RESNET}.bn1", 7, 2))
    x = graph.add("MaxPool", x, kernel_shape=[3, 3], strides=[2, 2], pads=[1] * 4)
    for stage, count in enumerate(_BLOCKS, 1):
        for number in range(count):
            block, stride = f"{_RESNET}.layer{stage}.{number}", 2 if stage > 1 and not number else 1
            y = graph.add("Relu", graph.convolve(x, f"{block}.conv1", f"{block}.bn1"))
            y = graph.add("Relu", graph.convolve(y, f"{block}.conv2", f"{block}.bn2", 3, stride))
            if not number:
                x = graph.convolve(x, f"{block}.downsample.0", f"{block}.downsample.1", 1, stride)
            x = graph.add("Relu", graph.add("Add", graph.convolve(y, f"{block}.conv3", f"{block}.bn3"), x))
    return x


def build_detr() -> onnx.ModelProto:
    """Return the graph from normalized `pixels` and the `places` of the cells to `logits` and `boxes`."""
    graph = _Graph()
    features = _add_resnet(graph, "pixels")
    features = graph.add("Conv", features, "model.input_projection.weight", "model.input_projection.bias")
    cells = graph.add("Transpose", graph.reshape(features, _WIDTH, -1), perm=[1, 0])
    for layer in (f"model.encoder.layers.{number}" for number in range(_LAYERS)):
        cells = graph.feed_forward(graph.attend(cells, "places", cells, "places", f"{layer}.self_attn"), layer)
    queries = "model.query_position_embeddings.weight"
    x = graph.add("Mul", queries, graph.constant(0))
    for layer in (f"model.decoder.layers.{number}" for number in range(_LAYERS)):
        x = graph.attend(x, queries, x, queries, f"{layer}.self_attn")
        x = graph.feed_forward(graph.attend(x, queries, cells, "places", f"{layer}.encoder_attn"), layer)
    x = graph.normalize(x, "model.decoder.layernorm")
    graph.project(x, "class_labels_classifier", "logits")
    for number in range(2):
        x = graph.add("Relu", graph.project(x, f"bbox_predictor.layers.{number}"))
    graph.add("Sigmoid", graph.project(x, "bbox_predictor.layers.2"), output="boxes")

    def describe(**shapes: list[int | str]) -> list[onnx.ValueInfoProto]:
        return [helper.make_tensor_value_info(name, TensorProto.FLOAT, shape) for name, shape in shapes.items()]

    inputs = describe(pixels=[1, 3, "height", "width"], places=["cells", _WIDTH])
    outputs = describe(logits=[_QUERIES, _CLASSES], boxes=[_QUERIES, 4])
    body = helper.make_graph(graph.nodes, "detr", inputs, outputs)
    return helper.make_model(body, ir_version=8, opset_imports=[helper.make_opsetid("", 17)])


def main() -> None:
    """Write the graph."""
    out = create_path_parser(__doc__, out="ONNX file").parse_args().out
    out.write_bytes(build_detr().SerializeToString(deterministic=True))


if __name__ == "__main__":
    run_recipe(main)
