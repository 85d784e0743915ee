"""Converts the published weights `facebook/dinov2-small` (Oquab et al., TMLR 2024) to ONNX.

    python -m recipes.dinov2 dinov2-small/model.safetensors dinov2.onnx --images FOLDER

It needs the extras `export` and `int8`.
"""

from collections.abc import Mapping, Sequence
from pathlib import Path

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.export import Dim

from isomer.model.checkpoint import load_weights
from isomer.model.encoders.dinov2 import BLOCKS, TRAINED_GRID, WIDTH, DINOv2Small
from isomer.recipes.arguments import create_path_parser, run_recipe
from isomer.runtime.exporting.conversion import export_onnx, name_nodes, store_as_int8, write_onnx
from isomer.runtime.exporting.quantization import quantize
from isomer.runtime.networks.dinov2 import PATCH, create_input
from isomer.weights import NETWORKS
from recipes.data_options import read_calibration_images

NOTICE = (
    "DINOv2 (facebook/dinov2-small), Copyright Meta Platforms, Inc. and affiliates, Apache License 2.0. "
    "Changed by the Isomer developers: converted to ONNX, with weights rounded to 8 bits."
)
"""Stored in the converted files, as section 4b of the license demands."""

_FLOAT = [r"(?!encoder\.blocks\.).*"]  # nodes that take little time
_PUBLISHED = {  # the name of each layer in the published file
    "norm1": "norm1",
    "projection": "attention.output.dense",
    "norm2": "norm2",
    "hidden.0": "mlp.fc1",
    "hidden.2": "mlp.fc2",
}


class _Encoder(nn.Module):
    def __init__(self, encoder: DINOv2Small) -> None:
        super().__init__()
        self.encoder = encoder

    def forward(self, image: Tensor) -> Tensor:
        return torch.cat(self.encoder(image), -1)


def load_published(path: Path) -> DINOv2Small:
    """Return DINOv2 with the weights in the file of `facebook/dinov2-small`, in evaluation mode."""
    encoder = DINOv2Small().eval()
    load_weights(encoder, path, "model.safetensors of facebook/dinov2-small", convert_published)
    return encoder


def convert_published(tensors: Mapping[str, Tensor]) -> dict[str, Tensor]:
    """Return the state of `DINOv2Small` for the tensors of `facebook/dinov2-small` on the Hugging Face Hub.

    The scales of the residual branches are multiplied into the layers before them.
    """
    positions = tensors["embeddings.position_embeddings"]
    grid = positions[:, 1:].reshape(1, TRAINED_GRID, TRAINED_GRID, WIDTH).permute(0, 3, 1, 2)
    state = {
        "patches.weight": tensors["embeddings.patch_embeddings.projection.weight"],
        "patches.bias": tensors["embeddings.patch_embeddings.projection.bias"],
        "class_token": tensors["embeddings.cls_token"] + positions[:, :1],
        "positions": grid.contiguous(),
        "norm.weight": tensors["layernorm.weight"],
        "norm.bias": tensors["layernorm.bias"],
    }
    for number in range(BLOCKS):
        published, own = f"encoder.layer.{number}", f"blocks.{number}"
        for part in ("weight", "bias"):
            state |= {f"{own}.{name}.{part}": tensors[f"{published}.{old}.{part}"] for name, old in _PUBLISHED.items()}
            heads = [tensors[f"{published}.attention.attention.{name}.{part}"] for name in ("query", "key", "value")]
            state[f"{own}.attention.{part}"] = torch.cat(heads)
            for layer, scale in (("projection", "layer_scale1"), ("hidden.2", "layer_scale2")):
                factor = tensors[f"{published}.{scale}.lambda1"]
                values = state[f"{own}.{layer}.{part}"]
                state[f"{own}.{layer}.{part}"] = values * factor.view(-1, *[1] * (values.ndim - 1))
    return state


def export_dinov2(dinov2: DINOv2Small, path: Path, images: Sequence[NDArray[np.uint8]]) -> None:
    """Write an ONNX file with 8-bit weights. With some RGB images to calibrate on, it also computes in integers."""
    rows, columns = Dim("rows", min=2, max=256), Dim("columns", min=2, max=256)
    inputs = {"image": torch.zeros(1, 6 * PATCH, 8 * PATCH, 3, dtype=torch.uint8)}
    pixels = {1: PATCH * rows, 2: PATCH * columns}
    model = export_onnx(_Encoder(dinov2).eval(), inputs, (pixels,), "features").model_proto
    if images:
        name_nodes(model.graph)
        samples = [{"image": create_input(image, NETWORKS["dinov2"].size)} for image in images]
        model = quantize(model, samples, _FLOAT, is_transformer=True)
    model.doc_string = NOTICE
    store_as_int8(model)
    write_onnx(model, path)


def main() -> None:
    """Convert the weights."""
    parser = create_path_parser(__doc__, weights="published weights of DINOv2", out="ONNX file")
    parser.add_argument("--images", type=Path, help="folder with images and masks, to compute in 8-bit integers")
    arguments = parser.parse_args()
    export_dinov2(load_published(arguments.weights), arguments.out, read_calibration_images(arguments.images))


if __name__ == "__main__":
    run_recipe(main)
