"""Creating a backend by name, or the fastest one on this machine."""

import logging
import sys
from collections.abc import Callable
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

from isomer.errors import ArgumentError, how_to_use_cuda, require
from isomer.options import SegmenterOptions
from isomer.options.option_group import get_options
from isomer.runtime.backend import Backend, read_encoder
from isomer.runtime.devices import (
    ONNX_DEVICES,
    OPENVINO_DEVICES,
    Runtime,
    has_gpu_driver,
    list_onnx_devices,
    list_openvino_devices,
)
from isomer.weights import DEFAULT_MODEL

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

    from isomer.model.network import Isomer
    from isomer.runtime.self_test import NetworkFunction

_log = logging.getLogger(__name__)


def create_backend(
    model: str | Path | Isomer,
    name: str = "auto",
    device: str = "auto",
    workers: int = 1,
    precision: str = "float",
    threads: int | None = None,
) -> Backend:
    """Load a model into a backend.

    Args:
        model: Name of a model, path of a checkpoint, a network, or the path of a file from `isomer export`: `.onnx`, or
            `.xml` for OpenVINO only.
        name: One of `isomer.options.BACKENDS`. `auto` selects PyTorch for a GPU and for a network in memory, otherwise
            OpenVINO, the fastest on a CPU, or ONNX Runtime if only that is installed.
        device: `cpu`; `gpu` or `npu` for OpenVINO; `cuda`, `coreml` or `directml` for ONNX Runtime; a device of
            PyTorch; or `auto` for CUDA, else Apple's MPS, else the CPU.
        workers: Maximum number of batches to compute in parallel.
        precision: One of `isomer.options.PRECISIONS`. With `int8`, the default model uses 8-bit integers, and others
            floats of 16 bits where these are faster. `auto` is the fastest on this machine, `float` float32.
        threads: Number of OpenVINO's threads on the processor; by default one per core.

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
    return _load(model, Runtime(name, device, precision), workers, threads)


def _load(model: str | Path | Isomer, runtime: Runtime, workers: int, threads: int | None) -> Backend:
    if runtime.backend == "torch":
        require("backend torch", "torch", "torch", "safetensors")
        from isomer.runtime.backends.pytorch import TorchBackend

        return TorchBackend(model, runtime.device)
    require(f"backend {runtime.backend}", runtime.backend, runtime.package)
    target = runtime.on_device()
    if target is None:
        devices = list_onnx_devices() if runtime.backend == "onnx" else list_openvino_devices()
        choices = " or ".join(["cpu", *devices])
        problem = f"not available in {runtime.backend} here; use {choices}, or another backend"
        raise ArgumentError("device", runtime.device, problem)
    if model == DEFAULT_MODEL:
        from isomer.runtime.backends.shared_dinov2 import SharedDinov2Backend

        return SharedDinov2Backend(runtime, threads)
    on_cpu = _open(model, runtime.on_cpu(), workers, threads)
    return on_cpu if target.device == "cpu" else _DeviceBackend(model, target, on_cpu)


def _open(model: str | Path | Isomer, target: Runtime, workers: int = 1, threads: int | None = None) -> Backend:
    if target.backend == "onnx":
        from isomer.runtime.backends.onnx import OnnxBackend

        return OnnxBackend(model, target.device)
    from isomer.runtime.backends.openvino import OpenVINOBackend

    return OpenVINOBackend(model, workers, target.device, threads, target.precision)


def _to_function(backend: Backend) -> NetworkFunction:
    return lambda inputs: [backend(**inputs)]


class _DeviceBackend(Backend):
    """The network on a device of OpenVINO or ONNX Runtime, with the self-test that all networks have there."""

    def __init__(self, model: str | Path | Isomer, target: Runtime, on_cpu: Backend) -> None:
        from isomer.runtime.self_test import run_on_device

        self.stride, self.workers, self.encoder = on_cpu.stride, 1, read_encoder(on_cpu)
        self._run = run_on_device(
            "the main network", target.device, lambda: _to_function(_open(model, target)), lambda: _to_function(on_cpu)
        )

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`."""
        (probabilities,) = self._run({"frames": frames, "flows": flows})
        return lambda: probabilities


def _fastest(model: str | Path | Isomer, device: str) -> str:
    runtime = Runtime(device=device)
    if _is_openvino_file(model) or runtime.device_kind in OPENVINO_DEVICES:
        return "openvino"
    is_onnx_file = str(model).endswith(".onnx")
    if runtime.device_kind in ONNX_DEVICES and (runtime.device_kind != "cuda" or is_onnx_file):
        return "onnx"
    if not isinstance(model, (str, Path)) or (device == "auto" and not is_onnx_file and _gpu_is_usable()):
        return "torch"
    target = runtime.on_device()
    if target is None or not (find_spec("openvino") or find_spec("onnxruntime")):
        return "torch"
    if device not in ("auto", "cpu") and _gpu_is_usable():
        return "torch"  # which needs no conversion of checkpoints
    return target.backend


def _is_openvino_file(model: object) -> bool:
    """Whether a model is given by the path of an OpenVINO file."""
    return isinstance(model, (str, Path)) and str(model).endswith(".xml")


def _gpu_is_usable() -> bool:
    """Whether PyTorch can use a GPU. It is only imported if there is a driver, because that takes seconds."""
    if not has_gpu_driver():
        return False
    if find_spec("torch") is None:
        if sys.platform != "darwin" and "cuda" not in list_onnx_devices():
            _log.info("there is a GPU driver; to use an NVIDIA GPU, %s", how_to_use_cuda())
        return False
    from isomer.runtime.backends.pytorch import best_device

    if best_device() != "cpu":
        return True
    if sys.platform != "darwin":
        _log.info("PyTorch cannot use the GPU; run isomer doctor")
    return False
