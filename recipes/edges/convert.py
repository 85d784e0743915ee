"""Converts the weights of the edge network to the file of the package.

    python -m recipes.edges.convert checkpoints/edges.safetensors src/isomer/weights/edges.onnx

It needs the extra `export`.
"""

import torch

from isomer.model.checkpoint import load_weights
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.exporting.conversion import export_onnx, store_as_float16, write_onnx
from isomer.runtime.networks.edges import INPUT_CHANNELS, TILE
from recipes.edges.network import EdgeNetwork


def main() -> None:
    """Write the network as ONNX with float16 weights."""
    arguments = create_path_parser(__doc__, weights="result of the training", out="output file, .onnx").parse_args()
    network = EdgeNetwork().eval()
    load_weights(network, arguments.weights, "the weights of an edge network")
    inputs = {name: torch.zeros(2, TILE, TILE, size, dtype=torch.uint8) for name, size in INPUT_CHANNELS.items()}
    count = {0: torch.export.Dim("count")}
    model = export_onnx(network, inputs, (count,) * len(inputs), "alpha").model_proto
    store_as_float16(model)
    write_onnx(model, arguments.out)


if __name__ == "__main__":
    run_recipe(main)
