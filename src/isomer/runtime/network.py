"""Loads a network of `isomer.weights` as a function, on any backend and device."""

from __future__ import annotations

import logging
from collections.abc import Callable
from functools import cache, lru_cache, partial
from pathlib import Path
from threading import Lock
from typing import Any

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, brief, require
from isomer.model.weights import find_int8_graph
from isomer.runtime.cache import get_network_folder
from isomer.runtime.devices import Runtime
from isomer.runtime.download import add_weights, fetch_weights
from isomer.runtime.machine import report_lack_of_memory
from isomer.weights import NETWORKS

Inputs = dict[str, NDArray[Any]]
NetworkFunction = Callable[[Inputs], list[NDArray[np.float32]]]
"""Function from the inputs by name to the outputs; several threads may call it."""

_TOLERANCE = 0.1  # mean difference between a device's output and the processor's, as a fraction of the mean value
_NOISE = 1e-3  # mean difference that is accepted in any case, for outputs that are nearly zero

_log = logging.getLogger(__name__)


def load_network(
    name: str, runtime: Runtime, part: str = "", *, threads: int | None = None, is_static: bool = True
) -> NetworkFunction:
    """Load a network. If the device is missing or fails its self-test, the processor runs it, with a note.

    Args:
        name: A key of `isomer.weights.NETWORKS`.
        runtime: Backend, device and precision. PyTorch runs only the main network; its device applies here too.
        part: Which file of a network that has several.
        threads: Number of threads on the processor; by default one per core.
        is_static: Whether to compile it for each shape of the inputs: a quarter faster, if these rarely change.

    Raises:
        InputError: The weights cannot be downloaded, or their license rules out the runtime's commercial use.
        MissingPackageError: The backend is not installed.
    """
    spec = NETWORKS[name]
    if runtime.commercial and not spec.license.allows_commercial_use:
        raise InputError(f"{name}: these weights are not for commercial use; leave out commercial=True")
    graph = spec.locate(f"{part}.onnx")
    assert graph, f"{name} has no part {part}"
    path = add_weights(graph.read_bytes(), fetch_weights(spec.hub)[1]) if spec.hub else graph
    int8 = find_int8_graph(name, part)

    def load(target: Runtime, is_reduced: bool = runtime.precision != "float") -> NetworkFunction:
        if target.backend == "onnx":
            require(f"the network {name}", "onnx", "onnxruntime")
            return _load_in_onnxruntime(path, target.device, threads, is_float=not is_reduced)
        require(f"the network {name}", "openvino", "openvino")
        # With PyTorch as the backend, results are the reference for the others.
        if int8 and is_reduced and target.device == "cpu" and runtime.backend != "torch":
            return _load_in_openvino(int8, "cpu", threads, is_static, is_half=False, is_int8=True)
        is_half = is_reduced and "bfloat16" in spec.precisions
        return _load_in_openvino(path, target.device, threads, is_static, is_half, is_int8=False)

    target = runtime.on_device()
    if target is None:
        _note_missing_device(runtime.device)
    if target is None or target.device == "cpu":
        return load(runtime.on_cpu())
    # In integers, the processor's results would differ too much from those of a sound device.
    on_cpu = partial(load, runtime.on_cpu())
    return SelfTest(name, target.device, partial(load, target), on_cpu, partial(on_cpu, is_reduced=False))


class SelfTest:
    """A network on a device, whose first result is compared with the processor's.

    If they differ, or the device ever raises an error, the processor takes over.

    Args:
        name: Name of the network, for the note.
        device: Name of the device.
        load: Loads the network on the device.
        load_on_cpu: Loads it on the processor.
        load_reference: Loads it there for the comparison, if that needs more precision.
    """

    def __init__(
        self,
        name: str,
        device: str,
        load: Callable[[], NetworkFunction],
        load_on_cpu: Callable[[], NetworkFunction],
        load_reference: Callable[[], NetworkFunction] | None = None,
    ) -> None:
        self._name, self._device = name, device
        self._load, self._load_on_cpu, self._load_reference = load, load_on_cpu, load_reference or load_on_cpu
        self._on_device: NetworkFunction | None = None
        self._on_cpu: NetworkFunction | None = None
        self._lock = Lock()

    def __call__(self, inputs: Inputs) -> list[NDArray[np.float32]]:
        """Return the outputs."""
        with self._lock:
            if self._on_cpu is None:
                try:
                    return self._on_device(inputs) if self._on_device else self._test(inputs)
                except Exception as error:  # drivers and runtimes have no common base class
                    self._on_device, self._on_cpu = None, self._load_on_cpu()
                    _log.warning(
                        "%s: fails with %s (%s); the processor runs it", self._device, self._name, brief(error)
                    )
            return self._on_cpu(inputs)

    def _test(self, inputs: Inputs) -> list[NDArray[np.float32]]:
        run = self._load()
        outputs = run(inputs)
        for actual, expected in zip(outputs, self._load_reference()(inputs), strict=True):
            limit = _TOLERANCE * np.abs(expected).mean() + _NOISE
            if actual.shape != expected.shape or not np.abs(actual - expected).mean() <= limit:  # also for NaN
                raise ValueError("its results differ from the processor's")
        self._on_device = run
        return outputs


@cache
def _note_missing_device(device: str) -> None:
    _log.warning("%s: not available in OpenVINO or ONNX Runtime; the processor runs the smaller networks", device)


def _load_in_openvino(
    path: Path | bytes, device: str, threads: int | None, is_static: bool, is_half: bool, is_int8: bool
) -> NetworkFunction:
    from isomer.runtime.integer_matrices import adapt_to_processor
    from isomer.runtime.openvino_core import compile_model, core, ov, to_float

    settings: dict[str, object] = {}
    if device == "cpu":
        is_half = is_half and "BF16" in core().get_property("CPU", "OPTIMIZATION_CAPABILITIES")
        settings["INFERENCE_PRECISION_HINT"] = "bf16" if is_half else "f32"
        if threads:
            # With pinning, all processes of a pool would use the first core.
            settings |= {"INFERENCE_NUM_THREADS": threads, "ENABLE_CPU_PINNING": False}
    elif device.startswith("npu"):
        is_static = True  # it takes no other
    else:
        settings["INFERENCE_PRECISION_HINT"] = "f16" if is_half else "f32"
    lock = Lock()  # a request runs one inference at a time
    cache_folder = get_network_folder(path, ("openvino",)) if isinstance(path, Path) else None

    @lru_cache(maxsize=4)
    def request_for(**shapes: tuple[int, ...]) -> ov.InferRequest:
        def read() -> ov.Model:
            network = core().read_model(path)
            if not is_int8:
                network = to_float(network)
            elif isinstance(path, Path) and path.suffix == ".onnx":
                network = adapt_to_processor(network)
            if shapes:
                network.reshape({name: ov.PartialShape(list(shape)) for name, shape in shapes.items()})
            return network

        return compile_model(read, shapes, device, settings, cache_folder).create_infer_request()

    def run(inputs: Inputs) -> list[NDArray[np.float32]]:
        with lock, report_lack_of_memory():
            request = request_for(**{name: values.shape for name, values in inputs.items() if is_static})
            return list(request.infer(inputs, share_inputs=True).to_tuple())

    return run


def _load_in_onnxruntime(path: Path | bytes, device: str, threads: int | None, is_float: bool) -> NetworkFunction:
    from isomer.runtime.onnx_core import open_session

    session = open_session(path, device, threads, is_float=is_float)

    def run(inputs: Inputs) -> list[NDArray[np.float32]]:
        with report_lack_of_memory():
            return list(session.run(None, inputs))

    return run
