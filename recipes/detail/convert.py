"""Converts the detail network to the files of the package; `train.py` ends with it."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import torch
from numpy.typing import NDArray
from torch.export import Dim

from isomer.runtime.backends.openvino_core import core, fold_constants, ov
from isomer.runtime.exporting.conversion import export_onnx, store_as_float16, write_onnx
from isomer.runtime.exporting.quantization import quantize
from recipes.detail.network import DetailNetwork

# Layers that read or write probabilities, which need more than 256 levels.
_FLOAT = [r"(guide|output)\w*[./].*", "logits"]


def export_detail(network: DetailNetwork, samples: Sequence[dict[str, NDArray[Any]]], folder: Path) -> None:
    """Write `free_detail.onnx` with float16 weights, and `free_detail_int8.xml`, calibrated on samples of inputs."""
    cells = {axis: Dim(name, min=2, max=128) for axis, name in enumerate(("rows", "columns"), 1)}
    whole, half = ({axis: stride * count for axis, count in cells.items()} for stride in (32, 16))
    image, cues = torch.zeros(1, 64, 96, 3, dtype=torch.uint8), torch.zeros(1, 32, 48, 4, dtype=torch.uint8)
    rough, last = torch.zeros(1, 64, 96), torch.zeros(1, 32, 48)
    inputs = {"image": image, "rough": rough, "cues": cues, "last": last, "share": torch.ones(1)}
    model = export_onnx(network.eval(), inputs, (whole, whole, half, half, {}), "logits").model_proto
    store_as_float16(model)
    write_onnx(model, folder / "free_detail.onnx")
    quantized = quantize(fold_constants(core().read_model(folder / "free_detail.onnx")), samples, _FLOAT)
    ov.save_model(quantized, folder / "free_detail_int8.xml", compress_to_fp16=False)
