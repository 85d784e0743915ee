"""Loads a network of `isomer.weights` as a function, on any backend and device."""

import logging
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache, lru_cache, partial
from pathlib import Path
from threading import Lock, Semaphore

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError, brief, require
from isomer.runtime.cache import derive_folder, get_network_folder
from isomer.runtime.devices import Runtime
from isomer.runtime.download import fetch_weights
from isomer.runtime.machine import is_x86, report_lack_of_memory
from isomer.runtime.onnx_file import add_weights, remove_rounding
from isomer.runtime.probes import Inputs
from isomer.runtime.self_test import Fallback, NetworkFunction, no_way, run_on_device, select_way
from isomer.runtime.ways import BundledGraph, Way, find_device_way, list_ways
from isomer.weights import NETWORKS

__all__ = ["Inputs", "NetworkFunction", "load_network", "prepare_graph"]

_HINTS = {"bfloat16": "bf16", "float16": "f16"}  # OpenVINO's names; layers beside 8-bit integers stay in float32

_log = logging.getLogger(__name__)


def load_network(
    name: str,
    runtime: Runtime,
    part: str = "",
    *,
    threads: int | None = None,
    streams: int = 1,
    is_light: bool = False,
    has_one_shape: bool = False,
) -> NetworkFunction:
    """Load a network. Where it fails its self-test, another device, precision or backend runs it, with a note.

    Args:
        name: A key of `isomer.weights.NETWORKS`.
        runtime: Backend, device and precision. PyTorch runs only the main network; its device applies here too.
        part: Which file of a network that has several.
        threads: Number of threads on the processor; by default one per core.
        streams: Number of calls that OpenVINO computes at once, each with its share of these threads.
        is_light: Whether it has no attention among many cells. It then runs as fast without the kernels that OpenVINO
            joins from several layers, and these take half of the time and of the memory of loading it.
        has_one_shape: Whether it gets inputs of one shape, although others use it with many; see `Way.has_open_shapes`.

    Raises:
        InputError: The weights cannot be downloaded.
        MissingPackageError: The backend is not installed.
    """
    graph, target = BundledGraph(name, part), runtime.on_device()
    require(f"the network {name}", runtime.on_cpu().backend, runtime.on_cpu().package)
    load = prepare_graph(graph, threads, streams, is_light)

    def load_on_cpu(precision: str = runtime.precision) -> NetworkFunction:
        groups = list_ways(graph, replace(runtime, precision=precision))
        return _load_on_cpu(graph, [ways for ways in groups if not (has_one_shape and ways[0].has_open_shapes)], load)

    if target is None:
        _note_missing_device(runtime.device)
    if target is None or target.device == "cpu":
        return load_on_cpu()
    # In integers, the processor's results would differ too much from those of a sound device.
    way = find_device_way(graph, target)
    return run_on_device(name, target.device, partial(load, way), load_on_cpu, partial(load_on_cpu, "float"))


def prepare_graph(
    graph: BundledGraph, threads: int | None = None, streams: int = 1, is_light: bool = False
) -> Callable[[Way], NetworkFunction]:
    """Fetch the weights of a graph, and return a function that loads it in one way, without a test.

    Raises:
        InputError: The weights cannot be downloaded.
    """
    hub = NETWORKS[graph.name].hub
    source = add_weights(graph.path.read_bytes(), fetch_weights(hub)[1]) if hub else graph.path

    def load(way: Way) -> NetworkFunction:
        if way.backend == "onnx":
            has_rounding = graph.int8_path == graph.path and way.precision != "int8"
            return _load_in_onnxruntime(
                remove_rounding(graph.path.read_bytes()) if has_rounding else source, way, threads
            )
        path = (way.precision == "int8" and graph.int8_path) or source
        return _load_in_openvino(path, way, threads, streams, is_light)

    return load


def _load_on_cpu(
    graph: BundledGraph, groups: Sequence[Sequence[Way]], load: Callable[[Way], NetworkFunction]
) -> NetworkFunction:
    """Return the graph in the way that its test selects. A way can still fail later, for another shape."""
    select = cache(partial(select_way, graph, groups, load))

    def load_other(error: Exception) -> NetworkFunction:
        others = [rest for group in groups if (rest := [way for way in group if way != select()])]
        if not others:
            raise no_way(graph, f"{select()}: {brief(error)}", groups) from error
        return _load_on_cpu(graph, others, load)

    return Fallback(
        lambda: load(select()),
        load_other,
        lambda error: f"{graph}: fails on this processor ({select()}: {brief(error)}); it runs in another way",
        errors_to_pass=(MemoryError, InputError),
    )


@cache
def _note_missing_device(device: str) -> None:
    _log.warning("%s: not available in OpenVINO or ONNX Runtime; the processor runs the smaller networks", device)


def _load_in_openvino(
    path: Path | bytes, way: Way, threads: int | None, streams: int, is_light: bool
) -> NetworkFunction:
    from isomer.runtime.backends.integer_matrices import adapt_to_processor
    from isomer.runtime.backends.openvino_core import choose_threads, compile_model, core, ov, to_float
    from isomer.runtime.backends.openvino_faults import avoid_joined_conversions, remove_endless_limits

    settings: dict[str, object] = {}
    if not way.device.startswith("npu"):  # which has one number format
        settings["INFERENCE_PRECISION_HINT"] = _HINTS.get(way.precision, "f32")
    if way.device == "cpu":
        settings |= choose_threads(threads)
    if way.device == "cpu" and streams > 1:
        settings["NUM_STREAMS"] = streams
    if way.device == "cpu" and is_light and is_x86():  # it was measured only there
        settings["SNIPPETS_MODE"] = "DISABLE"
    lock, free_streams = Lock(), Semaphore(streams)
    # One ONNX file serves integers and floats, which the settings do not tell apart.
    folder = derive_folder(get_network_folder(path, ("openvino",)), way.precision) if isinstance(path, Path) else None

    @lru_cache(maxsize=4)
    def compile_for(**shapes: tuple[int, ...]) -> tuple[ov.CompiledModel, list[ov.InferRequest]]:
        def read() -> ov.Model:
            network = avoid_joined_conversions(remove_endless_limits(core().read_model(path)))
            if way.precision != "int8":
                network = to_float(network)
            elif isinstance(path, Path) and path.suffix == ".onnx":
                network = adapt_to_processor(network)
            if shapes:
                network.reshape({name: ov.PartialShape(list(shape)) for name, shape in shapes.items()})
            return network

        return compile_model(read, shapes, way.device, settings, folder), []  # with its idle requests

    def run(inputs: Inputs) -> list[NDArray[np.float32]]:
        with free_streams, report_lack_of_memory():
            with lock:
                compiled, idle = compile_for(**{name: x.shape for name, x in inputs.items() if not way.has_open_shapes})
                request = idle.pop() if idle else compiled.create_infer_request()
            outputs = list(request.infer(inputs, share_inputs=True).to_tuple())
            idle.append(request)
        if way.precision == "float16" and not all(np.isfinite(values).all() for values in outputs):
            raise OverflowError("its values are too large")
        return outputs

    return run


def _load_in_onnxruntime(path: Path | bytes, way: Way, threads: int | None) -> NetworkFunction:
    from isomer.runtime.backends.onnx_core import open_session

    session = open_session(path, way.device, threads, is_float=way.precision != "int8")

    def run(inputs: Inputs) -> list[NDArray[np.float32]]:
        with report_lack_of_memory():
            return list(session.run(None, inputs))

    return run
