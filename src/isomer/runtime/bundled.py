"""Small networks in the package, run on the CPU by OpenVINO or ONNX Runtime."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache, partial
from importlib.util import find_spec
from pathlib import Path
from threading import Lock
from typing import Any, Literal

import numpy as np
from numpy.typing import NDArray

from isomer.errors import require
from isomer.model.weights import BUNDLED_WEIGHTS, find_int8_graph
from isomer.runtime.cache import get_network_folder

Runtime = Literal["openvino", "onnx"]

NetworkFunction = Callable[[dict[str, NDArray[Any]]], list[NDArray[np.float32]]]
"""Function from the inputs by name to the outputs; several threads may call it."""


def load_network(
    name: str,
    what: str,
    runtime: Runtime | None = None,
    threads: int | None = None,
    *,
    is_static: bool = True,
    precision: str = "float",
    bfloat16: bool = False,
) -> NetworkFunction:
    """Load a network from `weights/`.

    Args:
        name: Name of its file, without the suffix.
        what: What needs it, for error messages.
        runtime: By default OpenVINO, or ONNX Runtime if that is missing.
        threads: Number of threads; by default one per core.
        is_static: Whether to compile it for each shape of the inputs: a quarter faster, if these rarely change.
        precision: As for `isomer.runtime.create_backend`.
        bfloat16: Whether OpenVINO uses bfloat16 if the processor has it. Large Transformers then take half the time,
            but RAFT's flow would differ by 0.1 pixels.
    """
    if runtime is None:
        runtime = "onnx" if find_spec("onnxruntime") and not find_spec("openvino") else "openvino"
    path = BUNDLED_WEIGHTS / f"{name}.onnx"
    if runtime == "onnx":
        require(what, runtime, "onnxruntime")
        return _load_in_onnxruntime(path, threads)
    require(what, runtime, "openvino")
    return _load_in_openvino((precision == "int8" and find_int8_graph(name)) or path, threads, is_static, bfloat16)


def _load_in_openvino(path: Path, threads: int | None, is_static: bool, bfloat16: bool) -> NetworkFunction:
    from isomer.runtime.openvino_core import compile_model, core, fold_constants, ov

    bfloat16 = bfloat16 and "BF16" in core().get_property("CPU", "OPTIMIZATION_CAPABILITIES")
    settings: dict[str, object] = {"INFERENCE_PRECISION_HINT": "bf16" if bfloat16 else "f32"}
    if threads:
        # With pinning, all processes of a pool would use the first core.
        settings |= {"INFERENCE_NUM_THREADS": threads, "ENABLE_CPU_PINNING": False}
    lock = Lock()  # a request runs one inference at a time
    is_int8 = path.suffix == ".xml"
    cache_folder = get_network_folder(path, ("openvino",)) if is_int8 else None  # the others compile quickly

    @lru_cache(maxsize=4)
    def request_for(**shapes: tuple[int, ...]) -> ov.InferRequest:
        network = core().read_model(path) if is_int8 else fold_constants(core().read_model(path))
        if shapes:
            network.reshape({name: ov.PartialShape(list(shape)) for name, shape in shapes.items()})
        return compile_model(network, settings, cache_folder).create_infer_request()

    def run(inputs: dict[str, NDArray[Any]]) -> list[NDArray[np.float32]]:
        with lock:
            request = request_for(**{name: values.shape for name, values in inputs.items() if is_static})
            return list(request.infer(inputs, share_inputs=True).to_tuple())

    return run


def _load_in_onnxruntime(path: Path, threads: int | None) -> NetworkFunction:
    from isomer.runtime.onnx_core import ort

    options = ort.SessionOptions()
    options.intra_op_num_threads = threads or 0
    session = ort.InferenceSession(path, options, providers=["CPUExecutionProvider"])
    return partial(session.run, None)
