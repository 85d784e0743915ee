"""Runs networks in OpenVINO, ONNX Runtime and PyTorch, and exports them.

`create_backend` loads the main network, `network.load_network` each of the others, both as a `Runtime` says.
"""

from isomer.runtime.backend import Backend
from isomer.runtime.create import create_backend
from isomer.runtime.devices import Runtime

__all__ = ["Backend", "Runtime", "create_backend"]
