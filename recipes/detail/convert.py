"""Converts the weights of the detail network to the files of the package.

    python -m recipes.detail.convert checkpoints/free_detail.safetensors src/isomer/weights --images FOLDER ...

The data are those of the training; some samples of them determine the ranges of 8-bit integers. It needs the extras
`train`, `export` and `int8`.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import torch
from torch import Tensor
from torch.export import Dim

from isomer.recipes.arguments import run_recipe
from isomer.runtime.backends.openvino_core import core, fold_constants, ov
from isomer.runtime.exporting.conversion import export_onnx, store_as_float16, write_onnx
from isomer.runtime.exporting.quantization import quantize
from recipes.data_options import create_parser
from recipes.detail.network import DetailNetwork, load_detail_network
from recipes.detail.train import create_sampler, to_inputs

# Layers that read or write probabilities, which need more than 256 levels.
_FLOAT = [r"(guide|output)\w*[./].*", "logits"]
_CALIBRATION = 8  # draws of the sampler, with eight samples each


def export_detail(network: DetailNetwork, batches: Sequence[dict[str, Tensor]], folder: Path) -> None:
    """Write `free_detail.onnx` with float16 weights, and `free_detail_int8.xml`, calibrated on batches of inputs."""
    samples = [
        {name: values[row : row + 1] for name, values in batch.items()}
        for batch in batches
        for row in range(len(batch["image"]))
    ]
    rows, columns = (Dim(name, min=2, max=128) for name in ("rows", "columns"))
    whole, half = ({1: stride * rows, 2: stride * columns} for stride in (32, 16))
    sizes: tuple[dict[int, Any], ...] = whole, whole, half, half, {axis + 1: size for axis, size in half.items()}, {}
    model = export_onnx(network.eval(), samples[0], sizes, "logits").model_proto
    store_as_float16(model)
    write_onnx(model, folder / "free_detail.onnx")
    arrays = [{name: values.numpy() for name, values in sample.items()} for sample in samples]
    quantized = quantize(fold_constants(core().read_model(folder / "free_detail.onnx")), arrays, _FLOAT)
    ov.save_model(quantized, folder / "free_detail_int8.xml", compress_to_fp16=False)


def main() -> None:
    """Convert the weights."""
    parser = create_parser(__doc__)
    parser.add_argument("weights", type=Path, help="result of the training")
    parser.add_argument("out", type=Path, help="output folder")
    arguments = parser.parse_args()
    sampler, rng = create_sampler(parser, arguments), np.random.default_rng(0)
    draws = (sampler(rng) for _ in range(_CALIBRATION))
    batches = [to_inputs({name: torch.from_numpy(values) for name, values in draw.items()}) for draw in draws]
    export_detail(load_detail_network(arguments.weights), batches, arguments.out)


if __name__ == "__main__":
    run_recipe(main)
