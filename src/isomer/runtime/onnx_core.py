"""ONNX Runtime without telemetry; import `ort` from here only."""

from __future__ import annotations

import os

# Read once, on import. Otherwise ONNX Runtime stores an identifier of the device and sends events to its developers.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

import onnxruntime as ort

ort.disable_telemetry_events()  # for the builds on Windows that ignore the variable

__all__ = ["ort"]
