"""ONNX Runtime without telemetry; import `ort` from here only."""

from __future__ import annotations

import os
import sys
from contextlib import redirect_stdout
from functools import cache
from pathlib import Path

# Read once, on import. Otherwise ONNX Runtime stores an identifier of the device and sends events to its developers.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

import onnxruntime as ort

ort.disable_telemetry_events()  # for the builds on Windows that ignore the variable

__all__ = ["PROVIDERS", "open_session", "ort"]

PROVIDERS = {
    "cuda": "CUDAExecutionProvider",
    "coreml": "CoreMLExecutionProvider",
    "directml": "DmlExecutionProvider",
}
"""Devices of ONNX Runtime, with its names for them."""


def open_session(network: Path | bytes, device: str = "cpu", threads: int | None = None) -> ort.InferenceSession:
    """Open a file or a serialized network on the processor, or on a device of `PROVIDERS` such as `cuda:1`."""
    options = ort.SessionOptions()
    options.intra_op_num_threads = threads or 0
    if device == "cpu":
        return ort.InferenceSession(network, options, providers=["CPUExecutionProvider"])
    kind, _, number = device.partition(":")
    options.enable_mem_pattern = kind != "directml"  # which does not support it
    provider = PROVIDERS[kind]
    settings = {"device_id": number} if number else {}
    if kind == "coreml":
        settings = {"ModelFormat": "MLProgram"}  # the default format lacks LayerNorm and GELU
    elif kind == "cuda":
        _preload_cuda()
    providers = [(provider, settings), "CPUExecutionProvider"]
    session = ort.InferenceSession(network, options, providers=providers)
    if provider not in session.get_providers():  # it has fallen back to the processor
        raise RuntimeError(f"{provider} does not start")
    return session


@cache
def _preload_cuda() -> None:
    """Load the libraries of CUDA and cuDNN that pip has installed, which the system does not find by itself."""
    if hasattr(ort, "preload_dlls"):  # since version 1.21
        with redirect_stdout(sys.stderr):  # it prints what it misses, and standard output may be JSON
            ort.preload_dlls()
