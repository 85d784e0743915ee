"""ONNX Runtime without telemetry; import `ort` from here only."""

import io
import os
from collections.abc import Mapping
from contextlib import redirect_stdout
from functools import cache, lru_cache
from pathlib import Path
from threading import Lock
from typing import Any

# Read once, on import. Otherwise ONNX Runtime stores an identifier of the device and sends events to its developers.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

import numpy as np
import onnxruntime as ort

from isomer.runtime.cache import derive_folder, get_network_folder, prune
from isomer.system.cache_folder import create_writable

ort.disable_telemetry_events()  # for the builds on Windows that ignore the variable

__all__ = ["PROVIDERS", "open_session", "ort"]

PROVIDERS = {
    "cuda": "CUDAExecutionProvider",
    "coreml": "CoreMLExecutionProvider",
    "directml": "DmlExecutionProvider",
}
"""Devices of ONNX Runtime, with its names for them."""

_DIRECTML_LOCK = Lock()  # it fails if two threads create or run sessions at once, even different ones
_PRELOAD_LOCK = Lock()
# Sessions of one network on a device. SAM 2's decoder alone alternates between a shape for each number of objects and
# of points. The limit is for servers, which meet ever new aspect ratios.
_MAX_SHAPES = 32


def open_session(
    network: Path | bytes, device: str = "cpu", threads: int | None = None, *, is_float: bool = False
) -> ort.InferenceSession:
    """Open a file or a serialized network. A device other than the processor starts with the first run.

    Args:
        network: The network.
        device: `cpu`, or a device of `PROVIDERS` such as `cuda:1`.
        threads: Number of threads on the processor; by default one per core.
        is_float: Whether to convert 8-bit weights to floats once, when it opens. Other devices always do.
    """
    if device == "cpu":
        return _create_session(network, device, threads, is_float)
    return _FixedShapes(network, device, threads)


def _create_session(
    network: Path | bytes, device: str, threads: int | None, is_float: bool, sides: Mapping[str, int] | None = None
) -> ort.InferenceSession:
    options = ort.SessionOptions()
    options.intra_op_num_threads = threads or 0
    if is_float:
        options.add_session_config_entry("session.disable_quant_qdq", "1")
    for name, side in (sides or {}).items():
        options.add_free_dimension_override_by_name(name, side)
    if device == "cpu":
        return ort.InferenceSession(network, options, providers=["CPUExecutionProvider"])
    kind, _, number = device.partition(":")
    options.enable_mem_pattern = kind != "directml"  # which does not support it
    provider, missing = PROVIDERS[kind], ""
    settings = {"device_id": number} if number else {}
    if kind == "coreml":
        settings = {"ModelFormat": "MLProgram"}  # the default format lacks LayerNorm and GELU
        # ONNX Runtime's own key has neither the weights nor the shapes, so each variant gets a folder.
        folder = derive_folder(get_network_folder(network, (), "coreml"), (ort.__version__, sides))
        if folder and create_writable(folder):
            settings["ModelCacheDirectory"] = str(folder)
            prune(newest=folder)
    elif kind == "cuda":
        settings["cudnn_conv_algo_search"] = "HEURISTIC"  # the default searches at length for each new shape
        settings["arena_extend_strategy"] = "kSameAsRequested"  # or each of the many sessions doubles its memory
        with _PRELOAD_LOCK:  # two threads that redirect the output at once would never restore it
            missing = _preload_cuda()
    providers = [(provider, settings), "CPUExecutionProvider"]
    # ONNX Runtime's own fallback prints the error to standard output, which may be JSON, and hides it from the caller.
    # Versions before 1.23 ignore this argument.
    session = ort.InferenceSession(network, options, providers=providers, enable_fallback=False)
    if provider not in session.get_providers():  # if a library is missing, it takes the processor all the same
        raise RuntimeError(missing or f"{provider} does not start")
    return session


class _FixedShapes:
    """One session for each shape of the inputs.

    With open shapes, CoreML leaves nodes out, DirectML is slow, and CUDA plans its convolutions again at each change.
    """

    def __init__(self, network: Path | bytes, device: str, threads: int | None) -> None:
        self._described = _create_session(network, "cpu", 1, is_float=False)  # it never runs
        self._open = lru_cache(_MAX_SHAPES)(lambda *sides: _create_session(network, device, threads, True, dict(sides)))
        self._lock = _DIRECTML_LOCK if device.startswith("directml") else Lock()
        self._allows_parallel_runs = device.startswith("cuda")

    def __getattr__(self, name: str) -> Any:
        return getattr(self._described, name)

    def run(self, outputs: list[str] | None, inputs: Mapping[str, Any]) -> Any:
        sides: dict[str, int] = {}  # by the name that an open axis has in the graph
        for declared in self._described.get_inputs():
            axes = zip(declared.shape, np.shape(inputs[declared.name]), strict=False)  # the session checks the rank
            sides |= {name: side for name, side in axes if isinstance(name, str)}
        with self._lock:
            session = self._open(*sides.items())
            if not self._allows_parallel_runs:
                return session.run(outputs, inputs)
        return session.run(outputs, inputs)


@cache
def _preload_cuda() -> str:
    """Load the libraries of CUDA and cuDNN that pip has installed, which the system does not find by itself.

    Returns:
        The message on the first library that cannot be loaded, or "".
    """
    with redirect_stdout(io.StringIO()) as output:
        ort.preload_dlls()
    return next((line for line in output.getvalue().splitlines() if line.startswith("Failed to load")), "")
