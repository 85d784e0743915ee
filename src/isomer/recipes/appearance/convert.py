r"""Converts the networks behind `isomer.stream.second_opinion` to ONNX.

    python -m isomer.recipes.appearance.convert dinov2-small/model.safetensors head.safetensors appearance.onnx \
        --images FOLDER

writes a head of `train.py`, and beside it the published weights `facebook/dinov2-small` as `dinov2.onnx`. It needs the
extras `export` and `int8`.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import torch
from numpy.typing import NDArray
from safetensors.torch import load_file
from torch import Tensor, nn
from torch.export import Dim

from isomer.model.encoders.dinov2 import WIDTH
from isomer.networks.appearance import DETAIL
from isomer.networks.dinov2 import PATCH, create_input
from isomer.recipes.appearance.network import AppearanceNetwork, convert_published, scale_details
from isomer.recipes.arguments import add_calibration_option, read_calibration_images, run_recipe
from isomer.runtime.conversion import export_onnx, name_nodes, store_as_int8, write_onnx
from isomer.runtime.quantization import quantize
from isomer.weights import NETWORKS

NOTICE = (
    "DINOv2 (facebook/dinov2-small), Copyright Meta Platforms, Inc. and affiliates, Apache License 2.0. "
    "Changed by the Isomer developers: converted to ONNX, with weights rounded to 8 bits."
)
"""Stored in the converted files, as section 4b of the license demands."""

_FLOAT = [r"(?!encoder\.blocks\.).*"]  # nodes that take little time


class _Encoder(nn.Module):
    def __init__(self, network: AppearanceNetwork) -> None:
        super().__init__()
        self.encoder = network.encoder

    def forward(self, image: Tensor) -> Tensor:
        return torch.cat(self.encoder(image), -1)


class _Head(nn.Module):
    def __init__(self, network: AppearanceNetwork) -> None:
        super().__init__()
        self.head = network.head

    def forward(self, features: Tensor, details: Tensor) -> Tensor:
        logits: Tensor = self.head(features, scale_details(details.permute(0, 3, 1, 2)))
        return logits


def load_network(encoder: str | Path, head: str | Path) -> AppearanceNetwork:
    """Join the published encoder with a trained head, in evaluation mode."""
    network = AppearanceNetwork()
    network.encoder.load_state_dict(convert_published(load_file(encoder)))
    network.head.load_state_dict(load_file(head))
    return network.eval()


def export_appearance(network: AppearanceNetwork, path: str | Path, images: Sequence[NDArray[np.uint8]] = ()) -> None:
    """Write the head as an ONNX file and the encoder as `dinov2.onnx` beside it, both with 8-bit weights.

    With some RGB images to calibrate on, the encoder also computes in 8-bit integers.
    """
    height, width = 6, 8
    rows, columns = Dim("rows", min=2, max=256), Dim("columns", min=2, max=256)
    inputs = {
        "features": torch.zeros(1, height, width, 2 * WIDTH),
        "details": torch.zeros(1, height * DETAIL, width * DETAIL, 6, dtype=torch.uint8),
    }
    sizes = ({1: rows, 2: columns}, {1: DETAIL * rows, 2: DETAIL * columns})
    head = export_onnx(_Head(network).eval(), inputs, sizes, "logits").model_proto
    inputs = {"image": torch.zeros(1, height * PATCH, width * PATCH, 3, dtype=torch.uint8)}
    encoder = export_onnx(
        _Encoder(network).eval(), inputs, ({1: PATCH * rows, 2: PATCH * columns},), "features"
    ).model_proto
    if images:
        name_nodes(encoder.graph)
        samples = [{"image": create_input(image, NETWORKS["dinov2"].size)} for image in images]
        encoder = quantize(encoder, samples, _FLOAT, is_transformer=True)
    encoder.doc_string = NOTICE
    for model, file in (head, Path(path)), (encoder, Path(path).with_name("dinov2.onnx")):
        store_as_int8(model)
        write_onnx(model, file)


def main() -> None:
    """Convert the weights."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("encoder", type=Path, help="published weights of DINOv2")
    parser.add_argument("head", type=Path, help="trained head")
    parser.add_argument("out", type=Path, help="output file of the head")
    add_calibration_option(parser)
    arguments = parser.parse_args()
    images = read_calibration_images(arguments)
    export_appearance(load_network(arguments.encoder, arguments.head), arguments.out, images)


if __name__ == "__main__":
    run_recipe(main)
