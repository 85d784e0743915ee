"""The ways in which this machine may compute a network: backend, device, number format and kind of shapes."""

from importlib.util import find_spec
from pathlib import Path
from typing import NamedTuple

from isomer.runtime.devices import Runtime
from isomer.runtime.machine import is_x86
from isomer.weights import NETWORKS

_BACKENDS = {"openvino": "OpenVINO", "onnx": "ONNX Runtime"}
_NO_FLOAT16 = ("sam2_encoder",)  # graphs whose results on Arm are a quarter off in it, far more than in integers


class BundledGraph(NamedTuple):
    """One graph of a network in `isomer.weights.NETWORKS`."""

    name: str
    part: str = ""  # the end of its file's name, if the network has several

    def __str__(self) -> str:
        return self.path.stem

    @property
    def path(self) -> Path:
        """Its ONNX file."""
        path = NETWORKS[self.name].locate(f"{self.part}.onnx")
        assert path, f"{self.name} has no part {self.part}"
        return path

    @property
    def int8_path(self) -> Path | None:
        """Its file that computes in 8-bit integers, which may be the same one; None if it has none."""
        spec = NETWORKS[self.name]
        return self.path if self.path.name in spec.quantized else spec.locate(f"{self.path.stem}_int8.xml")

    @property
    def allows_half(self) -> bool:
        """Whether floats of 16 bits are accurate enough."""
        spec = NETWORKS[self.name]
        return "bfloat16" in spec.precisions and self.path.name not in spec.float32_only


class Way(NamedTuple):
    """How a graph is computed."""

    backend: str  # `openvino` or `onnx`
    device: str
    precision: str  # `int8`, `bfloat16`, `float16` or `float32`
    has_open_shapes: bool = False  # whether OpenVINO compiles it once for all shapes, which is a quarter slower

    def __str__(self) -> str:
        if self.device != "cpu":
            return self.device
        return f"{_BACKENDS[self.backend]} in {self.precision}{' with open shapes' * self.has_open_shapes}"


def list_graphs() -> list[BundledGraph]:
    """Return the graphs of all networks."""
    return [
        BundledGraph(name, file.removesuffix(".onnx"))
        for name, spec in NETWORKS.items()
        for file in spec.files
        if file.endswith(".onnx")
    ]


def list_ways(graph: BundledGraph, runtime: Runtime) -> list[list[Way]]:
    """Return the ways on the processor, in groups. A group is tried only if all ways of the earlier ones fail.

    The ways of one group differ in their precision; the self-test times them and selects the fastest.
    """
    backend = runtime.on_cpu().backend
    has_open_shapes = backend == "openvino" and graph.path.name in NETWORKS[graph.name].open_shapes
    ways = [Way(backend, "cpu", name, has_open_shapes) for name in _list_precisions(graph, runtime, backend)]
    groups = [ways] if runtime.precision == "auto" and not is_x86() else [[way] for way in ways]
    if has_open_shapes:
        groups.append([Way(backend, "cpu", "float32")])
    other = Runtime("onnx" if backend == "openvino" else "openvino")
    return [*groups, [Way(other.backend, "cpu", "float32")]] if find_spec(other.package) else groups


def find_device_way(graph: BundledGraph, target: Runtime) -> Way:
    """Return the way on a device, which `Runtime.on_device` has found. Integers would only cost time there."""
    if target.backend == "onnx":
        return Way("onnx", target.device, "float32")
    is_half = target.precision != "float" and graph.allows_half
    has_open_shapes = graph.path.name in NETWORKS[graph.name].open_shapes and target.device_kind != "npu"
    return Way("openvino", target.device, "float16" if is_half else "float32", has_open_shapes)


def _list_precisions(graph: BundledGraph, runtime: Runtime, backend: str) -> list[str]:
    """Return the number formats that a runtime allows, in the order of their speed on Intel and AMD processors."""
    if runtime.precision == "float":
        return ["float32"]
    if backend == "onnx":
        return ["int8", "float32"] if graph.int8_path == graph.path else ["float32"]
    from isomer.runtime.backends.openvino_core import core

    # With PyTorch as the backend, results are the reference for the others.
    integers = ["int8"] if graph.int8_path and runtime.backend != "torch" else []
    half, capability = ("bfloat16", "BF16") if is_x86() else ("float16", "FP16")
    is_exact = graph.allows_half and (is_x86() or str(graph) not in _NO_FLOAT16)
    has_half = is_exact and capability in core().get_property("CPU", "OPTIMIZATION_CAPABILITIES")
    return [*integers, *[half] * has_half, "float32"]
