"""OpenVINO backend, the fastest on Intel and AMD processors."""

from collections.abc import Callable
from functools import lru_cache, partial
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.model.weights import find_checkpoint, find_graph
from isomer.runtime.backend import Backend
from isomer.runtime.backends.openvino_core import choose_threads, compile_model, core, fold_constants, ov
from isomer.runtime.cache import get_network_folder, load_or_create
from isomer.runtime.machine import report_lack_of_memory

if TYPE_CHECKING:
    from isomer.model.network import Isomer

_CPU_FLAGS = Path("/proc/cpuinfo")
_MAX_WORKERS = 4  # each needs the memory of a forward pass
_SECTIONS = "isomer", "framework"  # of a network's metadata: from `to_openvino`, and from an ONNX file


class OpenVINOBackend(Backend):
    """The network in OpenVINO; see `Backend`, and `create_backend` for the models it runs.

    Batches that are computed in parallel, at most four, share the cores: each takes longer than alone, but no core
    waits for another.
    """

    def __init__(
        self,
        model: str | Path | Isomer,
        workers: int = 1,
        device: str = "cpu",
        threads: int | None = None,
        precision: str = "float",
    ):
        network, cache_folder = _load(model)
        self.stride, self.encoder = int(_read_metadata(network, "stride")), _read_metadata(network, "encoder")
        self.workers = min(workers, _MAX_WORKERS)
        # Compiles the network for one input shape, which is faster than dynamic shapes; takes options of OpenVINO too.
        compile_for = self.compile = partial(_compile, network, cache_folder, device, self.workers, threads, precision)

        @lru_cache(maxsize=4)
        def compiled_for(shape: tuple[int, ...]) -> tuple[ov.CompiledModel, list[ov.InferRequest]]:
            return compile_for(shape), []  # with the idle requests

        # Without a reference to `self` there is no cycle: the garbage collector could otherwise delete a network in one
        # thread while another thread calls OpenVINO.
        self._compiled_for = compiled_for

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`. Call it from one thread: OpenVINO's Python binding can deadlock with two."""
        inputs = [frames, flows]
        with report_lack_of_memory():
            compiled, idle = self._compiled_for(frames.shape)
            request = idle.pop() if idle else compiled.create_infer_request()
            request.start_async(inputs, share_inputs=True)

        def result() -> NDArray[np.float32]:
            with report_lack_of_memory():
                request.wait()
            inputs.clear()  # OpenVINO used their memory until now
            probabilities = np.array(request.get_output_tensor().data, np.float32)
            idle.append(request)
            return probabilities

        return result


def _compile(
    network: ov.Model,
    cache_folder: Path | None,
    device: str,
    streams: int,
    threads: int | None,
    precision: str,
    shape: tuple[int, ...],
    **options: object,
) -> ov.CompiledModel:
    def reshape() -> ov.Model:
        model = network.clone()
        model.reshape({port: ov.PartialShape(list(shape)) for port in model.inputs})
        return model

    settings: dict[str, object] = {}
    if device == "cpu":
        settings = {"NUM_STREAMS": streams, "INFERENCE_PRECISION_HINT": _choose_number_format(precision)}
        settings |= choose_threads(threads)
    elif precision == "float" and not device.startswith("npu"):  # which has no float32
        settings = {"INFERENCE_PRECISION_HINT": "f32"}
    return compile_model(reshape, shape, device, settings | options, cache_folder)


def _load(model: str | Path | Isomer) -> tuple[ov.Model, Path | None]:
    """Return the model, and the folder to cache the compiled one in, or None."""
    if not isinstance(model, (str, Path)):
        return _convert(model), None
    graph, checkpoint = find_graph(model), find_checkpoint(model)
    file, packages = (graph, ("openvino",)) if graph else (checkpoint, ("openvino", "torch"))
    folder = get_network_folder(file, packages) if file and file.is_file() else None
    if graph and graph.suffix == ".xml":
        return _read(graph), folder
    network = load_or_create(
        folder,
        lambda existing: core().read_model(existing / "network.xml"),
        lambda: fold_constants(_read(graph)) if graph else _convert(model),
        lambda network, new: ov.save_model(network, new / "network.xml", compress_to_fp16=False),
    )
    return network, folder


def _read(path: Path) -> ov.Model:
    if not path.is_file():
        raise InputError(f"{path}: no such file; check the path")
    try:
        model = core().read_model(path)
    except RuntimeError as error:
        expected = "an OpenVINO file with its .bin beside it" if path.suffix == ".xml" else "a readable ONNX file"
        raise InputError(f"{path}: not {expected}; export it again") from error
    if not _read_metadata(model, "stride") or model.inputs[0].element_type != ov.Type.u8:
        raise InputError(f"{path}: does not accept images; export it without raw=True")
    return model


def _read_metadata(model: ov.Model, key: str) -> str:
    """Return a value that the export has stored; empty if there is none."""
    for section in _SECTIONS:
        if model.has_rt_info([section, key]):
            return str(model.get_rt_info([section, key]).value)
    return ""


def _convert(model: str | Path | Isomer) -> ov.Model:
    from isomer.model.zoo import create_model

    network = create_model(model) if isinstance(model, (str, Path)) else model
    from isomer.runtime.exporting.conversion import create_graph, to_openvino

    return to_openvino(create_graph(network))


def _choose_number_format(precision: str) -> str:
    """Return OpenVINO's name of the floats for a user's precision, or for that of a `Way`.

    With AVX-512 alone, bfloat16 is slower than float32 for these networks.
    """
    if precision == "float16":
        return "f16"
    has_amx = _CPU_FLAGS.is_file() and "amx_bf16" in _CPU_FLAGS.read_text()
    return "bf16" if has_amx and precision not in ("float", "float32") else "f32"
