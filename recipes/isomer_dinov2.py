"""Writes the files of `isomer_dinov2` for the package: a checkpoint in float16, and a graph that refers to its weights.

    python -m recipes.isomer_dinov2 runs/isomer_dinov2/best.safetensors src/isomer/weights

Unlike that of `isomer export`, the graph has no DINOv2 and takes its features. It needs the extra `export`.
"""

from pathlib import Path

import torch
from torch.export import Dim

from isomer.model.checkpoint import load_checkpoint, read_metadata, save_model
from isomer.model.encoders.dinov2 import WIDTH
from isomer.model.encoders.frozen import CELL
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.exporting.conversion import export_onnx, write_with_shared_weights
from isomer.runtime.uint8_network import Uint8Network
from isomer.weights import DEFAULT_MODEL


def export_fusion(checkpoint: Path, folder: Path) -> None:
    """Write both files to a folder."""
    weights = folder / f"{DEFAULT_MODEL}.safetensors"
    save_model(load_checkpoint(checkpoint), weights, read_metadata(checkpoint), half=True, overwrite=True)
    network = load_checkpoint(weights)
    sides = {axis: Dim(name, min=2, max=128) for axis, name in enumerate(("rows", "columns"), 1)}
    batch = {0: Dim("batch")}
    pixels, cells = (
        batch | {axis: step * side for axis, side in sides.items()} for step in (network.stride, network.stride // CELL)
    )
    frames, flows = torch.zeros(2, 2, 3 * network.stride, 5 * network.stride, 3, dtype=torch.uint8)
    features = torch.zeros(2, frames.shape[1] // CELL, frames.shape[2] // CELL, 2 * WIDTH)
    inputs = {"frames": frames, "flows": flows, "features": features}
    model = export_onnx(Uint8Network(network).eval(), inputs, (pixels, pixels, cells), "probabilities").model_proto
    write_with_shared_weights(model, weights, folder / f"{DEFAULT_MODEL}_fusion.onnx")


def main() -> None:
    """Write the files."""
    arguments = create_path_parser(__doc__, checkpoint="result of isomer train", out="output folder").parse_args()
    export_fusion(arguments.checkpoint, arguments.out)


if __name__ == "__main__":
    run_recipe(main)
