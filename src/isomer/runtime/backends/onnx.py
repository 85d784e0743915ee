"""ONNX Runtime backend, for processors without OpenVINO and for CUDA, CoreML and DirectML."""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from isomer.errors import InputError
from isomer.model.weights import find_checkpoint, find_graph
from isomer.runtime.backend import Backend
from isomer.runtime.backends.onnx_core import open_session, ort
from isomer.runtime.cache import get_network_folder, load_or_create
from isomer.runtime.machine import report_lack_of_memory

if TYPE_CHECKING:
    from isomer.model.network import Isomer

_STRIDE = "stride"  # key in the metadata of the file


class OnnxBackend(Backend):
    """The network in ONNX Runtime; see `Backend`, and `create_backend` for the models it runs."""

    def __init__(self, model: str | Path | Isomer, device: str = "cpu"):
        self._session = _load(model, device)
        self.workers = 1  # a call uses all cores
        metadata = self._session.get_modelmeta().custom_metadata_map
        self.stride, self.encoder = int(metadata[_STRIDE]), metadata.get("encoder", "")

    def start(self, frames: NDArray[np.uint8], flows: NDArray[np.uint8]) -> Callable[[], NDArray[np.float32]]:
        """See `Backend`."""
        with report_lack_of_memory():
            (probabilities,) = self._session.run(None, {"frames": frames, "flows": flows})
        return lambda: np.asarray(probabilities)


def _load(model: str | Path | Isomer, device: str) -> ort.InferenceSession:
    if not isinstance(model, (str, Path)):
        return open_session(_convert(model), device)
    if graph := find_graph(model):
        return _read(graph) if device == "cpu" else open_session(graph, device)
    checkpoint = find_checkpoint(model)
    network = load_or_create(
        get_network_folder(checkpoint, ("onnx", "onnxscript", "torch")) if checkpoint else None,
        lambda folder: (folder / "network.onnx").read_bytes(),
        lambda: _convert(model),
        lambda network, folder: (folder / "network.onnx").write_bytes(network),
    )
    return open_session(network, device)


def _read(path: Path) -> ort.InferenceSession:
    if not path.is_file():
        raise InputError(f"{path}: no such file; check the path")
    try:
        # With a path it finds the weights beside the graph, but it takes only paths in UTF-8.
        session = open_session(path if path.with_suffix(".safetensors").is_file() else path.read_bytes())
    except Exception as error:  # the errors of ONNX Runtime have no common base class
        raise InputError(f"{path}: not a readable ONNX file; export it again") from error
    if _STRIDE not in session.get_modelmeta().custom_metadata_map or session.get_inputs()[0].type != "tensor(uint8)":
        raise InputError(f"{path}: does not accept images; export it without raw=True")
    return session


def _convert(model: str | Path | Isomer) -> bytes:
    from isomer.model.zoo import create_model

    network = create_model(model) if isinstance(model, (str, Path)) else model
    from isomer.runtime.exporting.conversion import create_graph, to_onnx

    serialized: bytes = to_onnx(create_graph(network)).model_proto.SerializeToString()
    return serialized
