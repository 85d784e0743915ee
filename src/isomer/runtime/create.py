"""Creating a backend by name, or the fastest one on this machine."""

from __future__ import annotations

import logging
import sys
from ctypes.util import find_library
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.errors import ArgumentError, how_to_install, require
from isomer.model.weights import find_int8_graph
from isomer.option_group import get_options
from isomer.options import SegmenterOptions
from isomer.runtime.backend import Backend

if TYPE_CHECKING:
    from isomer.model.network import Isomer

_log = logging.getLogger(__name__)


def create_backend(
    model: str | Path | Isomer, name: str = "auto", device: str = "auto", workers: int = 1, precision: str = "float"
) -> Backend:
    """Load a model into a backend.

    Args:
        model: Name of a model, path of a checkpoint, a network, or the path of a file from `isomer export`: `.onnx`, or
            `.xml` for OpenVINO only.
        name: One of `isomer.options.BACKENDS`. `auto` selects PyTorch for a GPU and for a network in memory, otherwise
            OpenVINO, the fastest on a CPU, or ONNX Runtime if only that is installed.
        device: A PyTorch device, or `auto` for CUDA, else Apple's MPS, else the CPU. OpenVINO and ONNX
            Runtime run on the CPU.
        workers: Maximum number of batches to compute in parallel.
        precision: One of `isomer.options.PRECISIONS`. With `int8`, OpenVINO uses 8-bit integers if the model has such a
            file and the processor is from Intel or AMD.

    Raises:
        InputError: The model, backend or device does not exist.
        MissingPackageError: The backend is not installed, or PyTorch is not, which converts checkpoints.
    """
    get_options(SegmenterOptions)["backend"].check("backend", name)
    if _is_openvino_file(model) and name not in ("auto", "openvino"):
        raise ArgumentError("backend", name, f"cannot run {model}, an OpenVINO file; use openvino")
    if name == "auto":
        name = _fastest(model, device)
        _log.debug("backend: %s", name)
    return _load(model, name, device, workers, precision)


def _load(model: str | Path | Isomer, name: str, device: str, workers: int, precision: str) -> Backend:
    if name == "torch":
        require(f"backend {name}", "torch", "torch", "safetensors")
        from isomer.runtime.pytorch import TorchBackend

        return TorchBackend(model, device)
    if device not in ("auto", "cpu"):
        raise ArgumentError("device", device, f"{name} runs on the CPU only; use the backend torch")
    if name == "openvino":
        require(f"backend {name}", "openvino", "openvino")
        from isomer.runtime.openvino import OpenVINOBackend

        return OpenVINOBackend((precision == "int8" and find_int8_graph(model)) or model, workers)
    require(f"backend {name}", "onnx", "onnxruntime")
    from isomer.runtime.onnx import OnnxBackend

    return OnnxBackend(model)


def _fastest(model: str | Path | Isomer, device: str) -> str:
    if not isinstance(model, (str, Path)):
        return "torch"
    if _is_openvino_file(model):
        return "openvino"
    if device not in ("auto", "cpu") or (device == "auto" and _gpu_is_usable()):
        return "torch"
    if find_spec("openvino"):
        return "openvino"
    return "onnx" if find_spec("onnxruntime") else "torch"


def _is_openvino_file(model: object) -> bool:
    """Whether a model is given by the path of an OpenVINO file."""
    return isinstance(model, (str, Path)) and str(model).endswith(".xml")


def has_gpu_driver() -> bool:
    """Whether there is a driver for a GPU that PyTorch supports; Macs always have one."""
    return sys.platform == "darwin" or any(map(find_library, ("cuda", "nvcuda", "amdhip64")))


def _gpu_is_usable() -> bool:
    """Whether PyTorch can use a GPU. It is only imported if there is a driver, because that takes seconds."""
    if not has_gpu_driver():
        return False
    if find_spec("torch") is None:
        if sys.platform != "darwin":
            _log.info("there is a GPU, but PyTorch is not installed; %s", how_to_install("torch"))
        return False
    from isomer.runtime.pytorch import best_device

    if best_device() != "cpu":
        return True
    if sys.platform != "darwin":
        _log.info("PyTorch cannot use the GPU; run isomer doctor")
    return False
