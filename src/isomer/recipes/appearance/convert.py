r"""Converts the network behind `isomer.segment.appearance_features` to ONNX.

    python -m isomer.recipes.appearance.convert dinov2-small/model.safetensors head.safetensors appearance.onnx \
        --images FOLDER

joins the published weights `facebook/dinov2-small` with a head of `train.py`. It needs the extras `export` and `int8`.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import torch
from numpy.typing import NDArray
from safetensors.torch import load_file
from torch.export import Dim

from isomer.networks.appearance import create_inputs
from isomer.recipes.appearance.network import DETAIL, PATCH, AppearanceNetwork, convert_published
from isomer.recipes.arguments import add_calibration_option, read_calibration_images, run_recipe
from isomer.runtime.conversion import export_onnx, name_nodes, store_as_int8, write_onnx
from isomer.runtime.quantization import quantize
from isomer.weights import NETWORKS

NOTICE = (
    "DINOv2 (facebook/dinov2-small), Copyright Meta Platforms, Inc. and affiliates, Apache License 2.0. "
    "Changed by the Isomer developers: converted to ONNX, with weights rounded to 8 bits, "
    "and joined with a head under LicenseRef-Isomer-Weights."
)
"""Stored in the converted files, as section 4b of the license demands."""

_FLOAT = [r"(?!encoder\.blocks\.).*"]  # nodes that take little time


def load_network(encoder: str | Path, head: str | Path) -> AppearanceNetwork:
    """Join the published encoder with a trained head, in evaluation mode."""
    network = AppearanceNetwork()
    network.encoder.load_state_dict(convert_published(load_file(encoder)))
    network.head.load_state_dict(load_file(head))
    return network.eval()


def export_appearance(network: AppearanceNetwork, path: str | Path, images: Sequence[NDArray[np.uint8]] = ()) -> None:
    """Write the network as an ONNX file from `image` and `details` to `patches`, with 8-bit weights.

    With some RGB images to calibrate on, the encoder also computes in 8-bit integers.
    """
    height, width = 6, 8
    inputs = {
        "image": torch.zeros(1, height * PATCH, width * PATCH, 3, dtype=torch.uint8),
        "details": torch.zeros(1, height * DETAIL, width * DETAIL, 6, dtype=torch.uint8),
    }
    rows, columns = Dim("rows", min=2, max=256), Dim("columns", min=2, max=256)
    sizes = ({1: PATCH * rows, 2: PATCH * columns}, {1: DETAIL * rows, 2: DETAIL * columns})
    model = export_onnx(network, inputs, sizes, "patches").model_proto
    if images:
        name_nodes(model.graph)
        samples = [create_inputs(image, np.full_like(image, 255), NETWORKS["appearance"].size) for image in images]
        model = quantize(model, samples, _FLOAT, is_transformer=True)
    store_as_int8(model)
    model.doc_string = NOTICE
    write_onnx(model, path)


def main() -> None:
    """Convert the weights."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("encoder", type=Path, help="published weights of DINOv2")
    parser.add_argument("head", type=Path, help="trained head")
    parser.add_argument("out", type=Path, help="output file")
    add_calibration_option(parser)
    arguments = parser.parse_args()
    images = read_calibration_images(arguments)
    export_appearance(load_network(arguments.encoder, arguments.head), arguments.out, images)


if __name__ == "__main__":
    run_recipe(main)
