"""Where networks run: the user's choice of backend and device, and what this machine offers."""

import re
import sys
from ctypes.util import find_library
from dataclasses import dataclass, replace
from functools import cache
from importlib.util import find_spec
from typing import TYPE_CHECKING

from isomer.errors import brief

if TYPE_CHECKING:
    from isomer.options import SegmenterOptions

OPENVINO_DEVICES = ("gpu", "npu")
ONNX_DEVICES = ("cuda", "coreml", "directml")


@dataclass(frozen=True)
class Runtime:
    """How all networks of a run are computed; see the options of the same names in `isomer.options`."""

    backend: str = "auto"
    device: str = "auto"
    precision: str = "auto"

    @classmethod
    def from_options(cls, options: SegmenterOptions) -> Runtime:
        """Return the runtime that options ask for."""
        backend = options.backend if isinstance(options.backend, str) else "auto"  # an object runs the main network
        return cls(backend, options.device, options.preset_values.precision)

    @property
    def device_kind(self) -> str:
        """The device without its number: `cuda` for `cuda:1`."""
        return self.device.partition(":")[0]

    @property
    def package(self) -> str:
        """The package that the backend needs; the extra that installs it has the backend's name."""
        return "onnxruntime" if self.backend == "onnx" else self.backend

    def on_cpu(self) -> Runtime:
        """Return the runtime for the processor, with OpenVINO unless ONNX Runtime is asked for or alone installed."""
        is_alone = self.backend != "openvino" and find_spec("onnxruntime") and not find_spec("openvino")
        return replace(self, backend="onnx" if self.backend == "onnx" or is_alone else "openvino", device="cpu")

    def on_device(self) -> Runtime | None:
        """Return the runtime in which OpenVINO or ONNX Runtime reach the device; None if neither does.

        For `auto` this is a CUDA device or the processor: other devices can be slower than the processor.
        """
        if self.device == "cpu":
            return self.on_cpu()
        if self.device == "auto":
            has_cuda = sys.platform != "darwin" and self.backend != "openvino" and has_gpu_driver()
            return (replace(self, device="cuda").on_device() if has_cuda else None) or self.on_cpu()
        if self.device_kind in OPENVINO_DEVICES:
            is_usable = self.backend != "onnx" and self.device in list_openvino_devices()
            return replace(self, backend="openvino") if is_usable else None
        target = replace(self, backend="onnx", device="coreml" if self.device == "mps" else self.device)
        number = target.device.partition(":")[2] or "0"
        is_usable = self.backend != "openvino" and number.isdecimal() and target.device_kind in list_onnx_devices()
        return target if is_usable else None


def describe_failure(error: Exception) -> str:
    """Return the cause in the error of a device. That of CUDA comes after several lines of C++."""
    cause = re.search(r"\b(?:CU[A-Z_]+ failure|CUDA error|Failed to load library)[^;\n]*", str(error))
    return brief(cause[0] if cause else error)


def list_openvino_devices() -> list[str]:
    """Return the devices beside the processor that OpenVINO finds, with and without their numbers."""
    if not find_spec("openvino"):
        return []
    from isomer.runtime.backends.openvino_core import core

    names = [name.lower().replace(".", ":") for name in core().available_devices if name != "CPU"]
    return sorted({*names, *(name.partition(":")[0] for name in names)})


def list_onnx_devices() -> list[str]:
    """Return the kinds of devices beside the processor for which the installed ONNX Runtime is built."""
    if not find_spec("onnxruntime"):
        return []
    from isomer.runtime.backends.onnx_core import PROVIDERS, ort

    return [kind for kind, provider in PROVIDERS.items() if provider in ort.get_available_providers()]


@cache
def has_gpu_driver() -> bool:
    """Whether there is a driver for a GPU that PyTorch supports; Macs always have one."""
    return sys.platform == "darwin" or any(map(find_library, ("cuda", "nvcuda", "amdhip64")))
